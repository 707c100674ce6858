const OWN_VARIABLES = /^env:(TENURE|TEMPORAL)(_|$)/u;

/**
 * Whether a secret or credentials reference matches one of the patterns. `*` stays within one path segment, and matches
 * the server's own environment variables only if the pattern spells out their prefix.
 */
export function isAllowedReference(patterns: readonly string[], reference: string): boolean {
  if (reference.split(/[:/]/u).includes("..")) return false;
  return patterns.some((pattern) => {
    if (OWN_VARIABLES.test(reference) && !OWN_VARIABLES.test(pattern)) return false;
    const literals = pattern.split("*").map((part) => part.replace(/[$()+.?[\\\]^{|}]/gu, "\\$&"));
    return new RegExp(`^${literals.join("[^/]*")}$`, "u").test(reference);
  });
}

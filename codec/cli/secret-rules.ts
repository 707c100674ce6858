/** What a dialect says about the secrets of lines without a pattern. It adds to the usual keywords. */
import { broadSecretStart } from "./broad-secrets.ts";
import { secretStart } from "./secret-words.ts";

export interface SecretSource {
  readonly broadSecrets?: boolean;
  readonly secretLines?: readonly { readonly line: string; readonly within?: string }[];
  readonly opaqueSecrets?: readonly string[];
}

interface SecretLine {
  readonly line: RegExp;
  readonly within: RegExp | undefined;
}

export interface SecretRules {
  readonly isBroad: boolean;
  readonly lines: readonly SecretLine[];
  /** Lines whose secret the device encrypts again for each read. */
  readonly opaque: readonly RegExp[];
}

export function readSecretRules({ broadSecrets, secretLines = [], opaqueSecrets = [] }: SecretSource): SecretRules {
  return {
    isBroad: broadSecrets === true,
    lines: secretLines.map(({ line, within }) => ({
      line: new RegExp(line, "du"),
      within: within === undefined ? undefined : new RegExp(within, "u"),
    })),
    opaque: opaqueSecrets.map((each) => new RegExp(each, "u")),
  };
}

/** The offset at which the secret starts. `above` has the lines of the enclosing blocks, outermost first. */
export function hiddenStart(
  rules: SecretRules | undefined,
  text: string,
  above: readonly string[] = [],
): number | undefined {
  const usual = secretStart(text);
  if (rules === undefined || (!rules.isBroad && rules.lines.length === 0)) return usual;
  const guessed = rules.isBroad ? broadSecretStart(text, above) : undefined;
  const listed = rules.lines.map((each) => listedStart(each, text, above));
  const start = Math.min(...[usual, guessed, ...listed].map((each) => each ?? Infinity));
  // In `pre-shared-key {`, only the lines below hold a secret.
  return start >= text.length || text.slice(start) === "{" ? undefined : wordStart(text, start);
}

export function isOpaque(rules: SecretRules | undefined, text: string): boolean {
  return rules?.opaque.some((each) => each.test(text)) === true;
}

/** At the expression's first group, or without one, at the second word. */
function listedStart({ line, within }: SecretLine, text: string, above: readonly string[]): number | undefined {
  const match = line.exec(text);
  if (match === null || (within !== undefined && !above.some((each) => within.test(each)))) return undefined;
  return match.indices?.[1]?.[0] ?? /^\S+\s+/u.exec(text)?.[0].length ?? 0;
}

/** A line is printed with a space before its secret, so it can only be split after one. */
function wordStart(text: string, offset: number): number {
  return Math.max(text.lastIndexOf(" ", offset), text.lastIndexOf("\t", offset)) + 1;
}

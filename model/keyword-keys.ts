/**
 * Some lists of Junos have a keyword as one key, and its argument as the next: `route-filter 10.0.0.0/8 upto /24`. Neither the
 * CLI nor the device's XML shows the names of these keys, so people do not know them.
 */
export const KEYWORD_KEY = "choice-ident";
export const ARGUMENT_KEY = "choice-value";
/** After the other keywords, the argument is empty. */
export const KEYWORDS_WITH_ARGUMENT: readonly string[] = ["upto", "through", "prefix-length-range", "address-mask"];

export type NamedKey = readonly [name: string, value: string];

/** The keys that are written, in their order. Undefined if the entry has no keyword, or an argument that it does not take. */
export function writtenKeys(keys: readonly NamedKey[]): readonly NamedKey[] | undefined {
  const keyword = keys.find(([name]) => name === KEYWORD_KEY);
  if (keyword === undefined) return undefined;
  if (KEYWORDS_WITH_ARGUMENT.includes(keyword[1])) return keys;
  const hasArgument = keys.some(([name, value]) => name === ARGUMENT_KEY && value !== "");
  return hasArgument ? undefined : keys.filter(([name]) => name !== ARGUMENT_KEY);
}

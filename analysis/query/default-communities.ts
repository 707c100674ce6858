/** The only secrets that a rule may compare: the factory SNMP communities, which anybody can try on a device. */
import { itemsOf } from "../../codec/items.ts";
import type { DataTree } from "../../model/tree.ts";
import type { SealedValue } from "../../model/value.ts";

export const DEFAULT_COMMUNITIES: readonly string[] = ["public", "private"];

/** Whether an encrypted value of one device is this text. Undefined if its key cannot tell. */
export type SecretTest = (path: string, value: SealedValue, text: string) => boolean | undefined;

/** By the `hmac` of each community that could be tested: the defaults that it equals, so none or one. */
export type CommunityDefaults = ReadonlyMap<string, readonly string[]>;

export function namesDefaultCommunity(lines: string): boolean {
  return lines.split(/\s+/u).some((word) => DEFAULT_COMMUNITIES.includes(word));
}

export function communityDefaults(tree: DataTree, test: SecretTest | undefined): CommunityDefaults {
  const known = new Map<string, readonly string[]>();
  if (test === undefined) return known;
  for (const item of itemsOf(tree)) {
    if (item.kind !== "leaf" || item.value.kind !== "sealed") continue;
    const { path, value } = item;
    const answers = DEFAULT_COMMUNITIES.map((text) => test(path, value, text));
    if (answers.includes(undefined)) continue;
    known.set(
      value.hmac,
      DEFAULT_COMMUNITIES.filter((_, at) => answers[at] === true),
    );
  }
  return known;
}

/** Gives the entries of user-ordered lists the order in which a resource states them. */
import { grouped } from "../../model/grouped.ts";
import { listPathText, segmentKey } from "../../model/path.ts";
import { isUserOrdered } from "../../model/tree.ts";
import type { Yield } from "../compile/yield.ts";
import type { DesiredDevice, ServiceLink } from "../desired-state.ts";

/** Each entry follows the previous one. The positions must not depend on the present order, or a put would undo an override. */
export function inListedOrder(yields: readonly Yield[], isListed: (entry: Yield) => boolean): Yield[] {
  const entries = new Set(yields.filter((each) => !each.absent && isUserOrdered(each.schema) && isListed(each)));
  const positions = new Map<string, Pick<Yield, "insert" | "precedes">>();
  for (const list of grouped(entries, ({ text }) => listPathText(text)).values()) {
    // An entry that is yielded again keeps its position.
    const keys = new Map(list.map(({ text, path }) => [text, path.slice(-1).map(segmentKey).join()]));
    let anchor: string | undefined;
    for (const [text, key] of keys) {
      if (anchor !== undefined) positions.set(text, { insert: { where: "after", anchor } });
      else if (keys.size > 1) positions.set(text, { precedes: [...keys.values()].slice(1) });
      anchor = key;
    }
  }
  return yields.map((each) => (entries.has(each) ? { ...each, ...positions.get(each.text) } : each));
}

/** The entry existed before the submission, and the service does not own it whole. */
export type ForeignEntryTest = (entry: string, service: string) => boolean;

/** A service without a link to the entry takes it over from one that `isEnding`, as in a rename. */
export function foreignEntryTest(
  { items, links }: Pick<DesiredDevice, "items" | "links">,
  isEnding: (service: string) => boolean,
): ForeignEntryTest {
  let byPath: ReadonlyMap<string, readonly ServiceLink[]> | undefined;
  return (entry, service) => {
    const all = (byPath ??= grouped(links, ({ path }) => path)).get(entry) ?? [];
    const own = all.find((link) => link.service === service) ?? all.find((link) => isEnding(link.service));
    return items.has(entry) && own?.scope !== "subtree";
  };
}

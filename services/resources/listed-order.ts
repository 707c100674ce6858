/** Gives the entries of user-ordered lists the order in which a resource states them. */
import { grouped } from "../../model/grouped.ts";
import { listPathText, segmentKey } from "../../model/path.ts";
import { isUserOrdered } from "../../model/tree.ts";
import type { Yield } from "../compile/yield.ts";
import type { DesiredDevice, ServiceLink } from "../desired-state.ts";
import type { ExpandedResource } from "./resource-edit.ts";

/**
 * Each entry follows the previous one. The positions must not depend on the present order, or a put would undo an override.
 * A `fixed` entry gets no position, and only tells where to insert new entries.
 */
export function inListedOrder(
  yields: readonly Yield[],
  isListed: (entry: Yield) => boolean,
  fixed: ReadonlySet<string>,
): Yield[] {
  const entries = new Set(yields.filter((each) => !each.absent && isUserOrdered(each.schema) && isListed(each)));
  const positions = new Map<string, Pick<Yield, "insert" | "listing">>();
  for (const list of grouped(entries, ({ text }) => listPathText(text)).values()) {
    // An entry that is yielded again keeps its position.
    const keys = new Map(list.map(({ text, path }) => [text, path.slice(-1).map(segmentKey).join()]));
    const listing = {
      keys: [...keys.values()],
      fixed: new Set([...keys].flatMap(([text, key]) => (fixed.has(text) ? key : []))),
    };
    let anchor: string | undefined;
    for (const [text, key] of keys) {
      if (fixed.has(text)) continue;
      positions.set(text, { listing, ...(anchor !== undefined && { insert: { where: "after", anchor } }) });
      anchor = key;
    }
  }
  return yields.map((each) => (entries.has(each) ? { ...each, ...positions.get(each.text) } : each));
}

/** The entry existed before the submission, and the service does not own it whole. */
export type ForeignEntryTest = (entry: string, resource: ExpandedResource) => boolean;

export function foreignEntryTest(items: DesiredDevice["items"], links: readonly ServiceLink[]): ForeignEntryTest {
  const whole = grouped(
    links.filter(({ scope }) => scope === "subtree"),
    ({ path }) => path,
  );
  return (entry, { service, renamedFrom }) =>
    items.has(entry) && !whole.get(entry)?.some((link) => link.service === service || link.service === renamedFrom);
}

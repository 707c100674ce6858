/** Sets of ports or VLANs in the notation of an IOS mirror session: `Gi1/0/1 - 4 , Gi1/0/7`, or `10 , 20 - 29`. */
import { groupBy } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";

const ITEM = /^(?<stem>(?:\S*[^\d\s])?)(?<first>\d{1,4})(?: - (?<last>\d{1,4}))?$/u;
const LAST_NUMBER = /\d+$/u;

/** Empty if a list is malformed. */
export function listUnion(first: string, second: string): string {
  const present = membersOf(first);
  const added = membersOf(second);
  return present && added ? listText([...present, ...added]) : "";
}

/** A list that loses no member keeps its text. */
export function listDifference(all: string, unwanted: string): string {
  const removed = new Set(membersOf(unwanted));
  const members = membersOf(all) ?? [];
  const kept = members.filter((each) => !removed.has(each));
  return kept.length === members.length ? all : listText(kept);
}

function membersOf(list: string): readonly string[] | undefined {
  const members: string[] = [];
  for (const item of list.split(" , ").filter(Boolean)) {
    const { stem, first, last = first } = ITEM.exec(item)?.groups ?? {};
    if (stem === undefined || Number(last) < Number(first)) return undefined;
    for (let number = Number(first); number <= Number(last); number += 1) members.push(`${stem}${number}`);
  }
  return members;
}

/** Port-channels come last. */
function listText(members: readonly string[]): string {
  const sorted = sortNaturally(new Set(members), (name) => (name.startsWith("Po") ? `b${name}` : `a${name}`));
  // Within a run, the number and the position grow together.
  const placed = sorted.map((name, at) => ({ name, run: `${name.replace(LAST_NUMBER, "")} ${numberOf(name) - at}` }));
  return groupBy(placed, ({ run }) => run)
    .map(([{ name }, ...rest]) => (rest.length === 0 ? name : `${name} - ${numberOf(name) + rest.length}`))
    .join(" , ");
}

function numberOf(name: string): number {
  return Number(LAST_NUMBER.exec(name)?.[0]);
}

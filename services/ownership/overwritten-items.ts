/** The desired items with which a revert takes a device back to what it ran before a plan. */
import { compactItems } from "../../codec/packed-items.ts";
import type { Item } from "../../model/item.ts";
import { isWithin } from "../../model/path.ts";
import type { DesiredItem } from "../desired-state.ts";
import { sameValue } from "./revert.ts";

type DesiredItems = ReadonlyMap<string, DesiredItem>;

/** What a device ran when a plan was made, and what it was expected to run afterwards. */
export interface DeviceWrite {
  readonly running: ReadonlyMap<string, Item>;
  readonly written: ReadonlyMap<string, Item>;
}

/**
 * Starts from the desired items after the plan. An enforce plan has the same ones before.
 *
 *     desired before   running   desired after   result
 *     1500             1400      1500            1400   the plan overwrote drift
 *     none             1400      1400            1400   it adopted drift, and wrote nothing
 *     9000             9000      1500            9000
 *     9000             1400      1500            9000   as after any change of a desired value
 */
export function overwrittenItems(before: DesiredItems, after: DesiredItems, write: DeviceWrite): DesiredItems {
  const { running, written } = write;
  const created = new Set([...written.keys()].filter((path) => !running.has(path)));
  const items = new Map([...after].filter(([path]) => !isWithin(path, created)));
  for (const [path, item] of running)
    if (!isSame(item, written.get(path)))
      items.set(path, { item, setBy: { kind: "import" }, since: 0, retained: false });
  for (const path of new Set([...before.keys(), ...after.keys()])) {
    const earlier = before.get(path);
    if (!getsEarlierValue(earlier?.item, running.get(path), after.get(path)?.item)) continue;
    if (earlier === undefined) items.delete(path);
    else items.set(path, earlier);
  }
  return compactItems(items);
}

function getsEarlierValue(before: Item | undefined, running: Item | undefined, after: Item | undefined): boolean {
  if (isSame(before, after) || isSame(running, after)) return false;
  return (before === undefined) === (running === undefined);
}

function isSame(a: Item | undefined, b: Item | undefined): boolean {
  return a === undefined || b === undefined ? a === b : sameValue(a, b);
}

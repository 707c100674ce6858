/** Temporary copies of filters, which their users read while the originals are edited. */
import { hasSecret } from "../../../codec/cli/statements.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { type FilterName, type PolicyLine, filterId, renamed } from "../policy/policy-lines.ts";
import { freeName } from "./free-names.ts";
import type { Obstacle, Script } from "./script.ts";
import { type Step, rewordingStep, stepBeside, typed } from "./steps.ts";

/** Copies the filter as it is, and switches its users to the copy. */
export function switchToCopy(script: Script, filter: FilterName, name: string): Obstacle | undefined {
  const users = activeUsers(script, filter);
  if (users.length === 0) return { kind: "waits" };
  return script.allOrNone([
    () => addCopy(script, filter, name),
    () => switchUsers(script, users, filter, name),
    () => unlessUnused(script, filter),
  ]);
}

/**
 * IOS can exchange only the last name of `match ip address prefix-list A B` without a gap. So the maps that use the list
 * are copied too, with the name of its copy. Returns the ids of all originals and copies, or none if that fails.
 */
export function switchToCopiedMaps(script: Script, list: FilterName, name: string): readonly string[] {
  const users = activeUsers(script, list);
  const maps = mapsAmong(users).map((map) => ({ map, copy: freeName(script, map) }));
  if (maps.length === 0) return [];
  const obstacle = script.allOrNone([
    () => addCopy(script, list, name),
    ...maps.flatMap(({ map, copy }) => [
      () => addCopy(script, map, copy, (line) => renamedUses(line, list, name)),
      () => switchUsers(script, activeUsers(script, map), map, copy),
    ]),
    () => switchUsers(script, activeUsers(script, list), list, name),
    () => unlessUnused(script, list),
  ]);
  if (obstacle !== undefined) return [];
  return [{ map: list, copy: name }, ...maps].flatMap(({ map, copy }) => [map.id, filterId(map.source, copy)]);
}

export function mapsAmong(users: readonly PolicyLine[]): readonly FilterName[] {
  const maps = new Map(users.flatMap(({ part }) => (part === undefined ? [] : [[part.filter.id, part.filter]])));
  return sortNaturally(maps.values(), ({ id }) => id);
}

function activeUsers({ judge }: Script, { id }: FilterName): readonly PolicyLine[] {
  return judge.now.filters.usersOf(id).filter(({ part }) => part === undefined || judge.isInUse(part.filter.id));
}

/** A copy protects nothing while routes still reach the filter itself. */
function unlessUnused({ judge }: Script, { id }: FilterName): Obstacle | undefined {
  return judge.isInUse(id) ? { kind: "waits" } : undefined;
}

/** `textOf` gives the lines inside the entries of a map. */
export function addCopy(
  script: Script,
  filter: FilterName,
  name: string,
  textOf = ({ text }: PolicyLine): string => text,
): Obstacle | undefined {
  const entries = script.judge.now.filters.entriesOf(filter.id);
  const steps = entries.flatMap((lines) => copyOfEntry(script, lines, name, textOf));
  return script.allOrNone(steps.map((step) => () => script.add(step)));
}

function switchUsers(
  script: Script,
  users: readonly PolicyLine[],
  from: FilterName,
  name: string,
): Obstacle | undefined {
  if (users.some(({ line }) => hasSecret(line))) return { kind: "waits" };
  const steps = sortNaturally(users, ({ id }) => id).map((user) =>
    rewordingStep(script.state, user.line, user.text, renamedUses(user, from, name)),
  );
  return script.allOrNone(steps.map((step) => () => script.add(step)));
}

export function renamedUses({ text, uses }: PolicyLine, filter: FilterName, name: string): string {
  const places = uses.filter(({ id }) => id === filter.id).sort((a, b) => b.at - a.at);
  return places.reduce((result, use) => renamed(result, use, name), text);
}

function copyOfEntry(
  { state }: Script,
  lines: readonly PolicyLine[],
  name: string,
  textOf: (line: PolicyLine) => string,
): readonly Step[] {
  const head = lines.find(({ part }) => part?.role === "entry");
  if (head?.part === undefined) return [];
  const step = stepBeside(state, head.line, renamed(head.text, head.part.filter, name));
  const clauses = lines.filter((each) => each !== head && each.line.pattern.value?.type !== "note");
  clauses.sort((a, b) => a.line.pattern.rank - b.line.pattern.rank || (a.text < b.text ? -1 : 1));
  return [{ ...step, lines: [...step.lines, ...clauses.map(textOf).map(typed)] }];
}

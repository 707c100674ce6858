/**
 * A list that is deleted and written again matches every route meanwhile. So its users read a copy for that time:
 *
 *     ip as-path access-list 99 permit ^$              the copy
 *      neighbor 192.0.2.1 filter-list 99 out
 *     no ip as-path access-list 1
 *     ip as-path access-list 1 permit ^64500$
 *      neighbor 192.0.2.1 filter-list 1 out
 *
 * If a `match` line cannot be switched, its map is copied too, with the name of the list's copy.
 * The goal lacks the copy, so its removal is an ordinary edit, of the write and of any undo.
 */
import { sortNaturally } from "../../../model/natural-order.ts";
import { addCopy, mapsAmong, renamedUses } from "../order/filter-copies.ts";
import { freeName, isNameTaken } from "../order/free-names.ts";
import type { Obstacle, Script } from "../order/script.ts";
import { type Step, rewordingStep, typed } from "../order/steps.ts";
import { type FilterName, type PolicyLine, filterId, renamed } from "../policy/policy-lines.ts";

/** A community list with a lower number is a standard one, so its copy needs such a number too. */
const FIRST_EXPANDED = 100;

/** `entries` are the list's present lines. Adds nothing, and returns false, if a user cannot be switched. */
export function rewriteBehindCopy(script: Script, entries: readonly PolicyLine[], rewrite: Step): boolean {
  const filter = entries[0]?.unnumberedIn;
  const name = filter && copyName(script, filter);
  if (filter === undefined || name === undefined) return false;
  const behind = (maps: readonly FilterName[]): boolean => {
    const copy = named(filter, name);
    const copies = maps.map((map) => [map, named(map, freeName(script, map))] as const);
    const pairs = [...copies, [filter, copy] as const];
    const stays = new Set(copies.flat().map(({ id }) => id));
    const obstacle = script.allOrNone([
      () => script.add({ blocks: [], lines: entries.map(({ text }) => typed(renamed(text, filter, name))) }),
      ...copies.map(
        ([map, other]) =>
          () =>
            addCopy(script, map, other.name, (line) => renamedUses(line, filter, name)),
      ),
      ...pairs.map(
        ([from, to]) =>
          () =>
            switchUsers(script, from, to, stays),
      ),
      () => script.add(rewrite),
      ...pairs.map(
        ([to, from]) =>
          () =>
            switchUsers(script, from, to, stays),
      ),
    ]);
    return obstacle === undefined;
  };
  const maps = mapsAmong(script.judge.now.filters.usersOf(filter.id));
  return behind([]) || (maps.length > 0 && behind(maps));
}

function named(filter: FilterName, name: string): FilterName {
  return { ...filter, name, id: filterId(filter.source, name) };
}

function copyName(script: Script, filter: FilterName): string | undefined {
  if (!/^\d+$/u.test(filter.name)) return freeName(script, filter);
  const first = Number(filter.name) < FIRST_EXPANDED ? 1 : FIRST_EXPANDED;
  const numbers = Array.from({ length: FIRST_EXPANDED - 1 }, (_, at) => String(first + at));
  return numbers.reverse().find((name) => !isNameTaken(script, { ...filter, name }));
}

/** Except for the lines of the maps with the ids in `stays`. */
function switchUsers(
  script: Script,
  from: FilterName,
  to: FilterName,
  stays: ReadonlySet<string>,
): Obstacle | undefined {
  const users = (): readonly PolicyLine[] =>
    script.judge.now.filters.usersOf(from.id).filter(({ part }) => !stays.has(part?.filter.id ?? ""));
  for (const user of sortNaturally(users(), ({ id }) => id)) {
    const step = switchingStep(script, user, from, to.name);
    const obstacle: Obstacle | undefined = step ? script.add({ ...step, keepsPolicy: true }) : { kind: "waits" };
    if (obstacle !== undefined) return obstacle;
  }
  return users().length === 0 ? undefined : { kind: "waits" };
}

/** Undefined if the line would have to be removed first. A device appends a name, so only the last can be exchanged. */
function switchingStep({ state }: Script, user: PolicyLine, from: FilterName, name: string): Step | undefined {
  const { line, text, uses } = user;
  const use = uses.at(-1);
  return use?.id === from.id ? rewordingStep(state, line, text, renamed(text, use, name)) : undefined;
}

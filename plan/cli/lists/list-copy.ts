/**
 * A list that is deleted and written again matches every route meanwhile. So its users read a copy for that time:
 *
 *     ip as-path access-list 99 permit ^$              the copy
 *      neighbor 192.0.2.1 filter-list 99 out
 *     no ip as-path access-list 1
 *     ip as-path access-list 1 permit ^64500$
 *      neighbor 192.0.2.1 filter-list 1 out
 *
 * The goal lacks the copy, so its removal is an ordinary edit, of the write and of any undo.
 */
import { related } from "../../../codec/cli/predict/relations.ts";
import { valueText } from "../../../codec/cli/statements.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { freeName, isNameTaken } from "../order/free-names.ts";
import type { Obstacle, Script } from "../order/script.ts";
import { type Step, stepBeside, typed } from "../order/steps.ts";
import { wordChanges } from "../order/word-changes.ts";
import { pathOf } from "../placed-lines.ts";
import { type FilterName, type PolicyLine, filterId, renamed } from "../policy/policy-lines.ts";

/** A community list with a lower number is a standard one, so its copy needs such a number too. */
const FIRST_EXPANDED = 100;

/** `entries` are the list's present lines. Adds nothing, and returns false, if a user cannot be switched. */
export function rewriteBehindCopy(script: Script, entries: readonly PolicyLine[], rewrite: Step): boolean {
  const filter = entries[0]?.unnumberedIn;
  const name = filter && copyName(script, filter);
  if (filter === undefined || name === undefined) return false;
  const copy = { ...filter, name, id: filterId(filter.source, name) };
  const obstacle = script.allOrNone([
    () => script.add({ blocks: [], lines: entries.map(({ text }) => typed(renamed(text, filter, name))) }),
    () => switchUsers(script, filter, copy),
    () => script.add(rewrite),
    () => switchUsers(script, copy, filter),
  ]);
  return obstacle === undefined;
}

function copyName(script: Script, filter: FilterName): string | undefined {
  if (!/^\d+$/u.test(filter.name)) return freeName(script, filter);
  const first = Number(filter.name) < FIRST_EXPANDED ? 1 : FIRST_EXPANDED;
  const numbers = Array.from({ length: FIRST_EXPANDED - 1 }, (_, at) => String(first + at));
  return numbers.reverse().find((name) => !isNameTaken(script, { ...filter, name }));
}

function switchUsers(script: Script, from: FilterName, to: FilterName): Obstacle | undefined {
  const { filters } = script.judge.now;
  for (const user of sortNaturally(filters.usersOf(from.id), ({ id }) => id)) {
    const step = switchingStep(script, user, from, to.name);
    const obstacle: Obstacle | undefined = step ? script.add({ ...step, keepsPolicy: true }) : { kind: "waits" };
    if (obstacle !== undefined) return obstacle;
  }
  return filters.usersOf(from.id).length === 0 ? undefined : { kind: "waits" };
}

/** Undefined if the line would have to be removed first. A device appends a name, so only the last can be exchanged. */
function switchingStep({ state }: Script, user: PolicyLine, from: FilterName, name: string): Step | undefined {
  const { line, text, uses } = user;
  const use = uses.at(-1);
  if (use?.id !== from.id) return undefined;
  const step = stepBeside(state, line, renamed(text, use, name));
  if (related(state, pathOf(line), "additive").length === 0) return step;
  const names = valueText(line) ?? "";
  const switched = names.slice(0, -use.name.length) + name;
  return { ...step, lines: wordChanges(line, names, switched).map(typed) };
}

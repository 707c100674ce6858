/** Fields of a resource kind that a model family cannot read. An expression must not take them for absent. */
import { type StateValue, isList } from "../../services/compile/condition.ts";
import { type Selection, WHOLE_VALUE, isReadWhole } from "./selection.ts";
import type { Gap, UnreadFields } from "./subject.ts";

export function unreadFieldGaps(fields: UnreadFields | undefined, selection: Selection = WHOLE_VALUE): readonly Gap[] {
  return Object.entries(fields ?? {})
    .filter(([field]) => isReadWhole(selection, field) || selection.names.has(field.replace(/^.*\./u, "")))
    .map(([field, reason]) => ({ reason: "not-evaluated", message: `cannot read the field ${field}: ${reason}` }));
}

/**
 * Undefined if the result depends on an unread field. Selecting such a field is an error, which CEL ignores where the
 * other side of `&&` or `||` decides.
 */
export function unlessUnread<Outcome>(
  value: StateValue,
  fields: UnreadFields | undefined,
  { evaluate, selection }: { readonly evaluate: (value: StateValue) => Outcome; readonly selection: Selection },
  hasFailed: (outcome: Outcome) => boolean,
): Outcome | undefined {
  if (fields === undefined || typeof value !== "object" || isList(value)) return evaluate(value);
  if (Object.keys(fields).some((field) => isReadWhole(selection, field))) return undefined;
  const selected = new Set<string>();
  const paths = Object.keys(fields).map((field) => field.split("."));
  const outcome = evaluate(guarded(value, paths, selected));
  return selected.size > 0 && hasFailed(outcome) ? undefined : outcome;
}

/** A copy in which selecting one of the paths throws. A path continues in every item of a list. */
function guarded(value: StateValue, paths: readonly (readonly string[])[], selected: Set<string>): StateValue {
  if (paths.length === 0 || typeof value !== "object") return value;
  if (isList(value)) return value.map((item) => guarded(item, paths, selected));
  const below = (member: string): string[][] => paths.flatMap(([first, ...rest]) => (first === member ? [rest] : []));
  const own = paths.filter(({ length }) => length === 1).flat();
  const members = Object.entries(value).filter(([name]) => !own.includes(name));
  const copy = Object.fromEntries(members.map(([name, each]) => [name, guarded(each, below(name), selected)]));
  for (const field of own)
    Object.defineProperty(copy, field, {
      get: (): never => {
        selected.add(field);
        throw new RangeError(`${field} was not read`);
      },
    });
  return copy;
}

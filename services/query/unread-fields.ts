/** Fields of a resource kind that a model family cannot read. An expression must not take them for absent. */
import { type StateValue, isList } from "../health/condition.ts";
import type { Selection } from "./expression-names.ts";
import type { Gap, UnreadFields } from "./subject.ts";

export function unreadFieldGaps(fields: UnreadFields | undefined, selection: Selection = "all"): readonly Gap[] {
  return Object.entries(fields ?? {})
    .filter(([field]) => selection === "all" || selection.has(field))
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
  if (selection === "all" && Object.keys(fields).length > 0) return undefined;
  const guarded = { ...value };
  const selected = new Set<string>();
  for (const field of Object.keys(fields))
    Object.defineProperty(guarded, field, {
      get: (): never => {
        selected.add(field);
        throw new RangeError(`${field} was not read`);
      },
    });
  const outcome = evaluate(guarded);
  return selected.size > 0 && hasFailed(outcome) ? undefined : outcome;
}

/** Implied deletes as operations, for servers that do not delete by themselves what a `when` or a `choice` rules out. */
import { type Operation, impliedDeletes } from "../operation.ts";

export function explicitDeletes(operation: Operation): readonly Operation[] {
  return impliedDeletes(operation).map((gone) => ({ ...gone, op: "delete", causes: [], impact: "delete" }));
}

/** Each operation after its implied deletes. */
export function withExplicitDeletes(operations: readonly Operation[]): readonly Operation[] {
  return operations.flatMap((operation) => [...explicitDeletes(operation), operation]);
}

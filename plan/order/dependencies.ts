/** The order of operations by the uses that resource kinds know. */
import type { InstancePath } from "../../model/path.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import type { Operation } from "../operation.ts";
import type { ConditionOrder } from "./conditions.ts";

/** An object that the operations create or delete. */
export interface Dependency {
  readonly definition: readonly InstancePath[];
  /** The subtrees that use it. */
  readonly users: readonly InstancePath[];
  /** For a deleted object: the operations on its users that go first. The users of a new object wait for it. */
  readonly waitsFor: readonly Operation["op"][] | undefined;
}

/** A subtree may change for other reasons, so these orders are given up where they close a cycle. */
export function dependencyOrders(
  operations: readonly Operation[],
  dependencies: readonly Dependency[],
): readonly ConditionOrder[] {
  if (dependencies.length === 0) return [];
  const index = new PathIndex<number>();
  for (const [at, { path }] of operations.entries()) index.add(path, at);
  return dependencies.map(({ definition, users, waitsFor }) => {
    const own = new Set(definition.flatMap((path) => index.atOrAbove(path)));
    const kinds = new Set<string | undefined>(waitsFor ?? ["create", "replace"]);
    const others = [...new Set(users.flatMap((path) => [...index.atOrAbove(path), ...index.below(path)]))].filter(
      (at) => !own.has(at) && kinds.has(operations[at]?.op),
    );
    return { goes: waitsFor ? others : [], changes: [...own], comes: waitsFor ? [] : others };
  });
}

/** A port cannot be deleted. Where the goal lacks one, its lines are removed, but it is not brought up. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import type { Pattern } from "../../codec/cli/pattern.ts";
import { type Statement, keysIn, statementsIn } from "../../codec/cli/statements.ts";
import type { Schema } from "../../model/schema.ts";
import { childrenIn, segmentOf } from "../../model/tree.ts";
import type { Operation } from "../operation.ts";

export function isPermanent({ pattern: { has, kind }, node }: Statement): boolean {
  if (has.permanent === undefined || kind === "leaf") return false;
  return has.permanent === true || new RegExp(has.permanent, "u").test(keysIn(node).join(" "));
}

export function withEmptiedBlocks(schema: Schema, operations: readonly Operation[]): readonly Operation[] {
  const root = dialectOf(schema)?.root;
  if (root === undefined) return operations;
  return operations.flatMap((operation) => {
    const { path } = operation;
    const pattern = path.reduce<Pattern | undefined>((parent, { name }) => parent?.children.get(name), root);
    if (operation.op !== "delete" || pattern === undefined || !isPermanent({ pattern, node: operation.before }))
      return operation;
    return statementsIn(pattern, childrenIn(operation.before))
      .filter((each) => each.pattern.name !== "shutdown")
      .map(({ node }): Operation => ({ ...operation, path: [...path, segmentOf(node)], before: node }));
  });
}

import { type InstancePath, formatInstancePath } from "../../../model/path.ts";
import type { LeafListSchema, LeafSchema } from "../../../model/schema.ts";
import { type DataNode, hasChildren, segmentOf } from "../../../model/tree.ts";
import type { SealedValue } from "../../../model/value.ts";
import type { Operation } from "../../operation.ts";

export interface WrittenSecret {
  readonly sealed: SealedValue;
  readonly schema: LeafSchema | LeafListSchema;
  /** The leaf's path; of a leaf-list its own, for all its values: one would stand in its path otherwise. */
  readonly at: InstancePath;
  /** The same as text. */
  readonly path: string;
}

/** Every secret that the operations bring to the device. */
export function* writtenSecrets(operations: readonly Operation[]): Generator<WrittenSecret> {
  for (const operation of operations) {
    if (operation.op === "create" || operation.op === "replace")
      yield* secretsBelow(operation.after, operation.path.slice(0, -1));
  }
}

/** The same, and those that have to be named because they go: the value says which entry of a leaf-list. */
export function* sentSecrets(operations: readonly Operation[]): Generator<WrittenSecret> {
  yield* writtenSecrets(operations);
  for (const operation of operations) {
    if (operation.op === "delete" && operation.before.kind === "leaf-list-entry")
      yield* secretsBelow(operation.before, operation.path.slice(0, -1));
  }
}

function* secretsBelow(node: DataNode, above: InstancePath): Generator<WrittenSecret> {
  if (hasChildren(node)) {
    for (const child of node.children.values()) yield* secretsBelow(child, [...above, segmentOf(node)]);
  } else if ((node.kind === "leaf" || node.kind === "leaf-list-entry") && node.value.kind === "sealed") {
    const { schema, value: sealed } = node;
    const at: InstancePath = [...above, { kind: "node", module: schema.module, name: schema.name }];
    yield { sealed, schema, at, path: formatInstancePath(at) };
  }
}

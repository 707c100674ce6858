/** Secrets in what a renderer writes: nodes of plans hold fingerprints, a device needs clear texts, a reader must not see any. */
import type { InstancePath } from "../../model/path.ts";
import { type Children, type DataNode, hasChildren, segmentOf } from "../../model/tree.ts";
import { type SealedValue, type Value, displayValue, plainValue } from "../../model/value.ts";
import type { Operation } from "../operation.ts";

export interface SecretOptions {
  /**
   * Gives the clear text of a secret. Called for each sealed value that is sent, at this moment only: the result holds clear text and must not
   * be stored or logged. `fingerprint` is for showing: a short fingerprint stands in the place of each secret, and the result must not be sent.
   * Without it a sealed value is an error.
   */
  readonly reveal?: ((sealed: SealedValue, path: InstancePath) => string) | "fingerprint";
}

/** The node at a path with every secret in it as it is to be written; where nothing reveals them, they stay sealed. */
export function revealNode(node: DataNode, path: InstancePath, options: SecretOptions): DataNode {
  if (options.reveal === undefined) return node;
  if (hasChildren(node)) return { ...node, children: revealChildren(node.children, path, options) };
  if (node.kind === "leaf") return { ...node, value: revealValue(node.value, path, options) };
  if (node.kind === "leaf-list-entry") return { ...node, value: revealValue(node.value, path, options) };
  return node;
}

export function revealOperations(operations: readonly Operation[], options: SecretOptions): readonly Operation[] {
  return operations.map((each) =>
    "after" in each ? ({ ...each, after: revealNode(each.after, each.path, options) } as Operation) : each,
  );
}

export function revealChildren(children: Children, path: InstancePath, options: SecretOptions): Children {
  const revealed = new Map<string, DataNode>();
  for (const [key, child] of children) revealed.set(key, revealNode(child, [...path, segmentOf(child)], options));
  return revealed;
}

function revealValue(value: Value, path: InstancePath, { reveal }: SecretOptions): Value {
  if (value.kind === "plain" || reveal === undefined) return value;
  // A fingerprint is a text, whatever the type of the secret is.
  return reveal === "fingerprint"
    ? plainValue("string", displayValue(value))
    : plainValue(value.type, reveal(value, path));
}

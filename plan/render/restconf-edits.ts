/** Operations as RESTCONF edits, before they are encoded as a YANG Patch or as single requests. */
import { type WriteRestconfOptions, formatRestconfPath } from "../../codec/path/restconf-path.ts";
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import type { InstancePath } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import { type DataNode, segmentOf } from "../../model/tree.ts";
import type { Insert, Operation } from "../operation.ts";
import { type SecretOptions, revealNode } from "./reveal.ts";

export interface RestconfEdit {
  readonly source: Operation;
  /** The leafs of an `edit` (RFC 8072, 2.2), in schema order. Paths start below the datastore resource. */
  readonly fields: {
    readonly operation: "merge" | "replace" | "insert" | "move" | "remove";
    readonly target: string;
    readonly point?: string;
    readonly where?: Insert["where"];
  };
  readonly value?: DataNode;
}

/** One edit for each operation. Fails on a path that is not in the schema or lacks a key. */
export function restconfEdits(
  schema: Schema,
  operations: readonly Operation[],
  options: SecretOptions & WriteRestconfOptions,
): Result<readonly RestconfEdit[]> {
  const problems: Diagnostic[] = [];
  const format = (path: InstancePath): string => {
    const text = formatRestconfPath(schema, path, options);
    if (text.kind === "ok") return text.value;
    problems.push(...text.diagnostics);
    return "";
  };
  const edits = operations.map((operation) => editOf(operation, options, format));
  return problems.length > 0 ? failure(problems) : ok(edits);
}

function editOf(source: Operation, options: SecretOptions, format: (path: InstancePath) => string): RestconfEdit {
  const { path } = source;
  // The node's own keys or value name it: in a leaf-list of secrets, that is the clear text.
  const targetOf = (node: DataNode): string => format([...path.slice(0, -1), segmentOf(node)]);
  const insert = "insert" in source ? source.insert : undefined;
  const position = insert && { ...("anchor" in insert ? { point: format(insert.anchor) } : {}), where: insert.where };
  if (source.op === "move") return { source, fields: { operation: "move", target: format(path), ...position } };
  if (source.op === "delete") {
    const { before } = source;
    const node = before.kind === "leaf-list-entry" ? revealNode(before, path, options) : before;
    return { source, fields: { operation: "remove", target: targetOf(node) } };
  }
  const value = revealNode(source.after, path, options);
  const operation = insert !== undefined ? "insert" : value.kind === "anydata" ? "replace" : "merge";
  return { source, fields: { operation, target: targetOf(value), ...position }, value };
}

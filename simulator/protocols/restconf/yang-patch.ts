/** YANG Patch (RFC 8072). */
import { parseRestconfPath } from "../../../codec/path/restconf-path.ts";
import { formatInstancePath, isAtOrBelow } from "../../../model/path.ts";
import { type DataTree, findNode, hasChildren } from "../../../model/tree.ts";
import { applyEdit } from "../../datastore/apply-edit.ts";
import type { EditNode } from "../../datastore/edit.ts";
import { type PathEdit, editAt } from "../../datastore/path-edit.ts";
import type { RpcError } from "../../rpc-error.ts";
import {
  HttpRefusal,
  type Reply,
  type Request,
  type Writing,
  badRequest,
  builderOf,
  documentReply,
  errorsElement,
  statusOf,
  valid,
} from "./messages.ts";
import { positionOf } from "./plain-edits.ts";
import { type Content, leafOf, nodeAt, parseBody, partOf, partsOf } from "./request-body.ts";

export interface Patch {
  readonly id: string;
  readonly edits: readonly { readonly id: string; readonly path: string; readonly edit: EditNode }[];
}

export function readPatch(running: DataTree, request: Request, resource: string): Patch {
  const patch = partOf(parseBody(request), "ietf-yang-patch:yang-patch");
  // Each edit sees the result of those before it. The device reports their errors when it writes.
  let tree = running;
  const edits = partsOf(patch, "edit").flatMap((entry) => {
    const read = readEdit(tree, entry, resource);
    if (read.operation === "remove" && findNode(tree, read.path) === undefined) return [];
    const edit = editAt(tree.schema, read);
    tree = applyEdit(tree, [edit], { errorOption: "rollback-on-error", basicMode: "explicit" }).tree;
    return [{ id: required(entry, "edit-id"), path: formatInstancePath(read.path), edit }];
  });
  return { id: required(patch, "patch-id"), edits };
}

function readEdit(tree: DataTree, entry: Content, resource: string): PathEdit {
  const { schema } = tree;
  const operation = required(entry, "operation");
  const { path } = valid(parseRestconfPath(schema, resource + required(entry, "target").replace(/^\/$/u, "")));
  if (path.length === 0) throw badRequest("the target of an edit cannot be the datastore");
  if (operation === "delete" || operation === "remove") return { operation, path };
  const position = positionOf(schema, leafOf(entry, "where") ?? "last", resource + (leafOf(entry, "point") ?? ""));
  if (operation === "move") {
    const node = findNode(tree, path);
    if (node === undefined) throw new HttpRefusal(409, "data-missing", "the entry to move does not exist");
    return { operation: "merge", path, node: hasChildren(node) ? { ...node, children: new Map() } : node, ...position };
  }
  const node = nodeAt(schema, path, partOf(entry, "value"));
  if (operation === "insert") return { operation: "create", path, node, ...position };
  if (operation === "create" || operation === "merge" || operation === "replace") return { operation, path, node };
  throw badRequest("unknown edit operation");
}

function required(content: Content, name: string): string {
  const value = leafOf(content, name);
  if (value === undefined) throw new HttpRefusal(400, "missing-element", `${name} is missing`);
  return value;
}

/** An error belongs to the edit whose target covers its path; any other is global. */
export function patchStatus(writing: Writing, patch: Patch, errors: readonly RpcError[]): Reply {
  const element = builderOf("ietf-yang-patch");
  const at = formatInstancePath(errors[0]?.path ?? []);
  const failed = patch.edits.find(({ path }) => isAtOrBelow(at, path));
  const result = errors.length === 0 ? element("ok") : errorsElement(writing, errors, element);
  const status =
    failed === undefined ? result : element("edit-status", [element("edit", [element("edit-id", failed.id), result])]);
  const reply = documentReply(writing.encoding, element("yang-patch-status", [element("patch-id", patch.id), status]));
  return { ...reply, status: statusOf(errors), errors };
}

/** PUT, POST, DELETE and plain PATCH as edits of the datastore (RFC 8040, 4.4 to 4.7). */
import { formatRestconfPath, parseRestconfPath } from "../../../codec/path/restconf-path.ts";
import { type InstancePath, segmentKey } from "../../../model/path.ts";
import type { Schema } from "../../../model/schema.ts";
import { type DataTree, findNode, segmentOf } from "../../../model/tree.ts";
import type { PathEdit } from "../../datastore/path-edit.ts";
import { HttpRefusal, type Request, badRequest, notFound, valid } from "./messages.ts";
import { nodeAt, nodesBelow, parseBody, partOf } from "./request-body.ts";

export interface PlainEdit {
  readonly edits: readonly PathEdit[];
  /** The path of the resource that the request creates. */
  readonly created?: string;
}

export function plainEdit(running: DataTree, request: Request, resource: string): PlainEdit {
  const { schema } = running;
  const { method, query } = request;
  const { path } = valid(parseRestconfPath(schema, resource));
  const position = positionOf(schema, query.get("insert") ?? undefined, query.get("point") ?? undefined);
  if (method === "POST") return post(schema, request, path, position);
  if (path.length === 0) return { edits: datastoreEdits(running, request) };
  const exists = findNode(running, path) !== undefined;
  if (method === "DELETE") {
    if (!exists) throw notFound();
    return { edits: [{ operation: "delete", path }] };
  }
  const node = nodeAt(schema, path, parseBody(request));
  if (method === "PUT")
    return { edits: [{ operation: "replace", path, node, ...position }], ...(exists ? {} : { created: resource }) };
  if (!exists && (node.kind !== "container" || node.schema.presence)) throw notFound();
  return { edits: [{ operation: "merge", path, node }] };
}

export function positionOf(
  schema: Schema,
  where: string | undefined,
  point: string | undefined,
): Pick<PathEdit, "insert"> {
  if (where === undefined) return {};
  if (where === "first" || where === "last") return { insert: { kind: where } };
  const anchor = valid(parseRestconfPath(schema, point ?? "")).path.at(-1);
  if ((where !== "before" && where !== "after") || anchor === undefined)
    throw badRequest("the position must be first, last, or before or after a point");
  return { insert: { kind: where, anchor: segmentKey(anchor) } };
}

function post(schema: Schema, request: Request, parent: InstancePath, position: Pick<PathEdit, "insert">): PlainEdit {
  const [node, another] = nodesBelow(schema, parent, parseBody(request)).values();
  if (node === undefined || another !== undefined) throw badRequest("the body must hold exactly one new child");
  const path = [...parent, segmentOf(node)];
  return {
    edits: [{ operation: "create", path, node, ...position }],
    created: valid(formatRestconfPath(schema, path)),
  };
}

function datastoreEdits({ schema, roots }: DataTree, request: Request): readonly PathEdit[] {
  if (request.method === "DELETE")
    throw new HttpRefusal(405, "operation-not-supported", "the datastore cannot be deleted");
  const nodes = nodesBelow(schema, [], partOf(parseBody(request), "ietf-restconf:data"));
  const replaced = request.method === "PUT" ? [...roots.values()] : [];
  return [
    ...replaced.map((node): PathEdit => ({ operation: "remove", path: [segmentOf(node)] })),
    ...[...nodes.values()].map((node): PathEdit => ({ operation: "merge", path: [segmentOf(node)], node })),
  ];
}

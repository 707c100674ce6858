/** GET of the datastore or of a data resource. */
import { dataToJson } from "../../../codec/json/data-to-json.ts";
import { formatJson, jsonObject } from "../../../codec/json/json-value.ts";
import { parseRestconfPath } from "../../../codec/path/restconf-path.ts";
import { dataMediaType } from "../../../codec/restconf-names.ts";
import { type DataNode, type DataTree, childrenOf, findNode, hasChildren } from "../../../model/tree.ts";
import { type ReportMode, reported } from "../../datastore/with-defaults.ts";
import type { Device } from "../../device.ts";
import type { Fault } from "../../faults/faults.ts";
import { treeXml } from "../../report.ts";
import {
  type Reply,
  type Request,
  badRequest,
  builderOf,
  documentReply,
  notFound,
  textReply,
  valid,
} from "./messages.ts";

/** `resource` is the path below the datastore. */
export function readData(device: Device, request: Request, resource: string, faults: readonly Fault[]): Reply {
  const mode = reportModeOf(device, request.query.get("with-defaults"));
  const whole = contentOf(
    device,
    reported(device.read("running", faults), mode),
    request.query.get("content") ?? "all",
  );
  const tree = selected(whole, resource);
  if (resource !== "" && tree.roots.size === 0) throw notFound();
  if (request.method === "HEAD") return textReply(dataMediaType(request.encoding), "");
  if (request.encoding === "json") {
    const value = valid(dataToJson(tree, { defaults: mode === "report-all-tagged" ? "tag" : "write" }));
    const json = resource === "" ? jsonObject([{ name: "ietf-restconf:data", value }]) : value;
    return textReply(dataMediaType("json"), formatJson(json, { layout: "compact" }));
  }
  const elements = treeXml(tree, mode);
  const [root, another] = resource === "" ? [builderOf("ietf-restconf")("data", elements)] : elements;
  if (root === undefined || another !== undefined) throw badRequest("XML can hold only one instance (RFC 8040, 4.3)");
  return documentReply("xml", root);
}

/** The instances of a resource as the roots of a tree. A top-level list may be named without keys. */
export function selected(tree: DataTree, resource: string): DataTree {
  const { schema } = tree;
  if (resource === "") return tree;
  const root = schema.roots.get(resource.slice(1));
  if (root !== undefined) return { schema, roots: new Map([...tree.roots].filter(([, node]) => node.schema === root)) };
  const node = findNode(tree, valid(parseRestconfPath(schema, resource)).path);
  return { schema, roots: childrenOf(node === undefined ? [] : [node]) };
}

function reportModeOf({ offer: { withDefaults } }: Device, asked: string | null): ReportMode {
  if (asked === null) return withDefaults.basicMode;
  const mode = [withDefaults.basicMode, ...withDefaults.alsoSupported].find((each) => each === asked);
  if (mode === undefined) throw badRequest("this with-defaults mode is not supported");
  return mode;
}

function contentOf(device: Device, config: DataTree, content: string): DataTree {
  if (content === "config") return config;
  const all = device.withState(config);
  if (content === "all") return all;
  if (content !== "nonconfig") throw badRequest("content must be config, nonconfig or all");
  return { ...all, roots: childrenOf([...all.roots.values()].flatMap(stateOf)) };
}

function stateOf(node: DataNode): readonly DataNode[] {
  if (!node.schema.config) return [node];
  if (!hasChildren(node)) return [];
  const children = childrenOf([...node.children.values()].flatMap(stateOf));
  return children.size === 0 ? [] : [{ ...node, children }];
}

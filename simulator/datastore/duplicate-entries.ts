/** IOS-XE turns an edit into commands, deletions first and then by sequence number, and stores no entry that equals another. */
import type { InstancePath } from "../../model/path.ts";
import { type Children, type DataNode, type DataTree, hasChildren, pathText, segmentOf } from "../../model/tree.ts";
import { type RpcError, applicationError } from "../rpc-error.ts";

/** The nodes on the way to the entries. */
const HOLDERS = /^(?:native|ip|ipv6|access-list|standard|extended|named-acl|prefix-lists?|prefixes)$/u;
const ENTRIES = /:(?:access-list-seq-rule|seq)$|:prefix-lists\/(?:[\w-]+:)?prefixes$/u;
const COMMENTS = /^(?:remarks?|description)$/u;

export function duplicateEntries(before: DataTree, after: DataTree): RpcError[] {
  return below(before.roots, after.roots, []);
}

function below(before: Children | undefined, after: Children, path: InstancePath): RpcError[] {
  if (before === after) return [];
  const nodes = [...after].filter(([, { schema }]) => schema.module.startsWith("Cisco-IOS-XE-"));
  const entries = nodes.filter(([, { schema }]) => ENTRIES.test(schema.schemaPath));
  const stored = new Map<string, Set<string>>();
  const holders = (line: string): Set<string> => stored.get(line) ?? stored.set(line, new Set()).get(line) ?? new Set();
  for (const [key] of entries) holders(lineOf(before?.get(key))).add(key);
  for (const [key, node] of entries.sort(([, a], [, b]) => Number(keysOf(a).at(-1)) - Number(keysOf(b).at(-1)))) {
    const [old, line] = [lineOf(before?.get(key)), lineOf(node)];
    if (line === old) continue;
    holders(old).delete(key);
    if (holders(line).add(key).size > 1 && line !== "")
      return [applicationError("invalid-value", "duplicate entry", { path: [...path, segmentOf(node)] })];
  }
  return nodes.flatMap(([key, node]) => {
    if (!hasChildren(node) || !HOLDERS.test(node.schema.name)) return [];
    const old = before?.get(key);
    return below(old && hasChildren(old) ? old.children : undefined, node.children, [...path, segmentOf(node)]);
  });
}

function keysOf(node: DataNode): string[] {
  return node.kind === "entry" ? node.keys.map(pathText) : [];
}

/** The entry without its number, which is its last key. Empty for a remark. */
function lineOf(entry: DataNode | undefined): string {
  const words = (node: DataNode): string[] =>
    hasChildren(node)
      ? [...node.children.values()]
          .filter(({ schema }) => !COMMENTS.test(schema.name))
          .flatMap((child) => words(child).map((word) => `${child.schema.name} ${word}`))
      : ["value" in node ? pathText(node.value) : ""];
  const line = entry === undefined ? [] : words(entry).sort();
  return entry === undefined || line.length === 0 ? "" : [...keysOf(entry).slice(0, -1), ...line].join("\n");
}

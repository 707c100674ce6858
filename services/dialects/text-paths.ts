/** Paths that name a line by its text, in desired state. Such a path means the line only while it has those words. */
import { CLI_MODULE, UNMATCHED } from "../../codec/cli/pattern.ts";
import { valuePath } from "../../codec/cli/reread/move-line.ts";
import type { PlacedLine } from "../../codec/cli/reread/placed-line.ts";
import { firmLine, spelledList } from "../../codec/cli/reread/taken-line.ts";
import { type NamedLine, type NamedPath, namedPath } from "../../codec/cli/reread/text-path.ts";
import { ownText } from "../../codec/cli/statements.ts";
import type { DesiredItem } from "../../model/item.ts";
import { type InstancePath, formatInstancePath, listPath } from "../../model/path.ts";
import { parseInstancePath } from "../../model/paths/parse-path.ts";
import type { Schema } from "../../model/schema.ts";
import { walkNode } from "../../model/tree.ts";
import { sameText } from "../../model/value.ts";

export interface Nodes {
  readonly schema: Schema;
  item(path: string): DesiredItem | undefined;
}

/** The path of the node that holds the line. Any other path is returned as it is. */
export function storedPath(nodes: Nodes, path: string): string {
  if (nodes.item(path) !== undefined) return path;
  const named = namedPathOf(nodes.schema, path);
  if (named === undefined) return spelledListPath(nodes.schema, path);
  return named.lines.every((line) => hasWords(nodes, line)) ? formatInstancePath(named.path) : path;
}

/** The same, whatever value the node has. */
export function patternPath(schema: Schema, path: string): string {
  const named = namedPathOf(schema, path);
  return named === undefined ? path : formatInstancePath(named.path);
}

/** The list that has taken lines from this entry, or else the path itself. */
export function spelledListPath(schema: Schema, path: string): string {
  const parsed = path.startsWith(`/${CLI_MODULE}:`) && path.endsWith("]") ? parseInstancePath(schema, path) : undefined;
  const line = parsed?.kind === "ok" ? firmLine(schema, parsed.value.path) : undefined;
  const list = line && spelledList(line);
  return list === undefined ? path : formatInstancePath(list);
}

export function namedPathOf(schema: Schema, path: string): NamedPath | undefined {
  if (!path.includes(`${UNMATCHED}[text=`)) return undefined;
  const parsed = parseInstancePath(schema, path);
  return parsed.kind === "ok" ? namedPath(schema, parsed.value.path) : undefined;
}

function hasWords(nodes: Nodes, line: NamedLine): boolean {
  const { match, pattern, step, pathText } = line;
  if (match === undefined) return true;
  if (match.isAbsent) return nodes.item(pathText) === undefined;
  // The set may have other numbers too.
  if (pattern.kind === "numbers") return false;
  const path = valuePath(pattern, pathText);
  const stored = nodes.item(path)?.item;
  if (stored?.kind !== "leaf" || stored.value.kind === "sealed") return step.value === undefined;
  const stated = [...walkNode(line.path, line.node)].at(-1)?.node;
  return stated?.kind === "leaf" && sameText(stated.value, stored.value);
}

/** The path that must be absent if this line must. Its own path would also forbid every other value. */
export function absencePath(line: Pick<PlacedLine, "pattern" | "node" | "path">): InstancePath {
  const { pattern, path } = line;
  const hasValue = (pattern.value ?? pattern.has.toggle) !== undefined;
  if (!hasValue || pattern.name === UNMATCHED || pattern.value?.type === "secret") return path;
  const keys = [{ name: "text", value: ownText(line) }];
  return [...path.slice(0, -1), { kind: "entry", module: CLI_MODULE, name: UNMATCHED, keys }];
}

/** The innermost list of a line or of its groups. `depth` is the length of the path of its block. */
export function enclosingList(line: InstancePath, depth: number): InstancePath | undefined {
  const end = line.map(({ kind }) => kind).lastIndexOf("entry");
  return end < depth ? undefined : listPath(line.slice(0, end + 1));
}

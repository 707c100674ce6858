/** The goal after a few data nodes changed, from the text of the goal before. Only the touched subtrees are rendered. */
import { treeFromItems } from "../codec/items.ts";
import { compareText } from "../model/compare-text.ts";
import type { Item } from "../model/item.ts";
import { type InstancePath, formatInstancePath, listPath, segmentKey } from "../model/path.ts";
import { parseInstancePath } from "../model/paths/parse-path.ts";
import { type DataSchemaNode, type ListSchema, type Schema, childSchemas } from "../model/schema.ts";
import { renderGoal } from "./device-goal.ts";

export interface GoalEdit {
  /** The result of `renderGoal` for the items before the edit. */
  readonly text: string;
  readonly before: ReadonlyMap<string, { readonly item: Item }>;
  /** Removals come first. */
  readonly remove: readonly string[];
  readonly put: readonly Item[];
}

/** A top-level node, or an entry of an outermost list that exists before and after the edit. */
interface Subtree {
  readonly text: string;
  readonly path: InstancePath;
  readonly list?: ListSchema;
}

type JsonObject = Record<string, unknown>;

/** Each subtree costs one pass over the paths of all items. */
const MAX_SUBTREES = 32;

/** The text that `renderGoal` gives for the edited items. Undefined if it has to be rendered whole. */
export function editGoal(schema: Schema, edit: GoalEdit): string | undefined {
  const changed = new Map<string, Item | undefined>(edit.remove.map((path) => [path, undefined]));
  for (const item of edit.put) changed.set(item.path, item);
  const subtrees = new Map<string, Subtree>();
  for (const path of changed.keys()) {
    const subtree = subtreeOf(schema, path, (entry) => edit.before.has(entry) && !changed.has(entry));
    if (subtree === undefined || subtrees.set(subtree.text, subtree).size > MAX_SUBTREES) return undefined;
  }
  // Canonical text survives the built-in parser: numbers have 32 bits at most, and no name looks like an index.
  const goal = new Map(Object.entries(JSON.parse(edit.text) as JsonObject));
  for (const subtree of subtrees.values()) {
    const root = formatInstancePath(listPath(subtree.path.slice(0, 1)));
    if (subtree.list !== undefined && subtrees.has(root)) continue;
    const tree = treeFromItems(schema, itemsOf(subtree, edit.before, changed));
    if (tree.kind === "error") return undefined;
    const part = JSON.parse(renderGoal(tree.value)) as JsonObject;
    const name = root.slice(1);
    if (subtree.list !== undefined) replaceEntry(Object.fromEntries(goal), part, subtree.path, subtree.list);
    else if (part[name] === undefined) goal.delete(name);
    else goal.set(name, part[name]);
  }
  return JSON.stringify(Object.fromEntries([...goal].sort(([a], [b]) => compareText(a, b))));
}

function subtreeOf(schema: Schema, text: string, stays: (entry: string) => boolean): Subtree | undefined {
  const parsed = parseInstancePath(schema, text);
  const [first] = parsed.kind === "ok" ? parsed.value.path : [];
  if (parsed.kind === "error" || first === undefined) return undefined;
  let node: DataSchemaNode | undefined;
  for (const [depth, { kind, module, name }] of parsed.value.path.entries()) {
    node = childSchemas(schema, node?.kind === "container" ? node : undefined).get(`${module}:${name}`);
    if (node?.kind === "container") continue;
    const path = parsed.value.path.slice(0, depth + 1);
    const entry = formatInstancePath(path);
    if (kind === "entry" && node?.kind === "list" && stays(entry)) return { text: entry, path, list: node };
    break;
  }
  const path = [{ kind: "node", module: first.module, name: first.name }] as const;
  return { text: formatInstancePath(path), path };
}

/** The items of the subtree after the edit, and those that it needs above itself. */
function itemsOf(subtree: Subtree, before: GoalEdit["before"], changed: ReadonlyMap<string, Item | undefined>): Item[] {
  const { text, path, list } = subtree;
  // V8 compares a slice several times faster than it runs `startsWith`.
  const isInside = (each: string): boolean =>
    each.substring(0, text.length) === text && /^$|[/[]/u.test(each.charAt(text.length));
  const items: Item[] = [];
  for (const { item } of before.values()) if (isInside(item.path) && !changed.has(item.path)) items.push(item);
  for (const item of changed.values()) if (item !== undefined && isInside(item.path)) items.push(item);
  for (let depth = 1; depth < path.length; depth += 1) {
    const container = before.get(formatInstancePath(path.slice(0, depth)));
    if (container !== undefined) items.push(container.item);
  }
  if (list?.orderedBy === "user")
    items.push({ kind: "order", path: formatInstancePath(listPath(path)), order: path.slice(-1).map(segmentKey) });
  return items;
}

/** `part` is a goal that holds only the new entry. */
function replaceEntry(goal: JsonObject, part: JsonObject, path: InstancePath, { keys }: ListSchema): void {
  const entriesIn = (document: JsonObject): JsonObject[] =>
    path.reduce<unknown>(
      (parent, { module, name }, depth) =>
        (parent as JsonObject)[module === path[depth - 1]?.module ? name : `${module}:${name}`],
      document,
    ) as JsonObject[];
  const keyOf = (entry: JsonObject): string => JSON.stringify(keys.map(({ name }) => entry[name]));
  const entries = entriesIn(goal);
  for (const entry of entriesIn(part)) {
    const key = keyOf(entry);
    const at = entries.findIndex((each) => keyOf(each) === key);
    if (at < 0) throw new RangeError(`the goal has no entry ${formatInstancePath(path)}`);
    entries[at] = entry;
  }
}

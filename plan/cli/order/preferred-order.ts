/** The order of edits where nothing makes one wait: the author's, or else that of the patterns. */
import { type Pattern, UNMATCHED, isBlock } from "../../../codec/cli/pattern.ts";
import { grouped } from "../../../model/grouped.ts";
import { formatInstancePath } from "../../../model/path.ts";
import { findNode, nodeKey } from "../../../model/tree.ts";
import type { LineEdit } from "../line-edits.ts";
import { isListEntry } from "../lists/write-list.ts";
import { collidingKeys, collisionKey } from "./collisions.ts";
import type { Script, Task } from "./script.ts";

export interface TimedEdit extends LineEdit {
  /**
   * Most removals precede the additions in their block. These follow them:
   * - `opens`: a port or session comes up, or a trunk loses its list;
   * - `replaced`: a route or address that can exist beside its successor;
   * - `unused`: an object that other lines may refer to.
   */
  readonly late: "opens" | "replaced" | "unused" | undefined;
}

export function inPreferredOrder(script: Script, edits: readonly LineEdit[]): readonly TimedEdit[] {
  const keysOf = (edit: LineEdit): readonly string[] =>
    script.task.dialect.isComplete ? [collisionKey(edit)] : collidingKeys(edit);
  const added = new Set(
    edits.filter(({ action }) => action === "set").flatMap((edit) => [edit.pattern.name, ...keysOf(edit)]),
  );
  const timed = edits.map((edit) => ({
    ...edit,
    late: edit.action === "set" ? undefined : lateness(script, edit, added),
  }));
  const rankOf = (edit: TimedEdit): number => {
    if (edit.action === "remove" && edit.above.length === 0)
      return basePattern(script.task.dialect.root, edit.pattern).rank;
    return (edit.above[0] ?? edit).pattern.rank + (edit.late === "opens" ? 0.5 : 0);
  };
  const early = timed
    .filter(({ late }) => late === undefined || late === "opens")
    .sort((a, b) => rankOf(a) - rankOf(b));
  const ordered = inWrittenOrder(script.task, early);
  return [
    ...(script.task.dialect.keepsPatternOrder ? withShutdownsFirst(ordered) : ordered),
    ...timed.filter(({ late }) => late === "replaced"),
    ...timed.filter(({ late }) => late === "unused"),
  ];
}

/** A port is shut down before it loses its bundle, VLAN or filter, so that it never forwards without them. */
function withShutdownsFirst(edits: readonly TimedEdit[]): readonly TimedEdit[] {
  const blockOf = ({ path }: TimedEdit): string => formatInstancePath(path.slice(0, -1));
  const shutdowns = grouped(
    edits.filter(({ action, pattern }) => action === "set" && pattern.name === "shutdown"),
    blockOf,
  );
  const shutdownBefore = (edit: TimedEdit): readonly TimedEdit[] =>
    edit.action === "remove" && edit.pattern.name !== "description" ? (shutdowns.get(blockOf(edit)) ?? []) : [];
  return [...new Set(edits.flatMap((edit) => [...shutdownBefore(edit), edit]))];
}

/** A block that extends another, as `router bgp 1 vrf a` does, is removed just before that one. */
function basePattern(root: Pattern, pattern: Pattern): Pattern {
  const base = isBlock(pattern) ? root.children.get(pattern.name.replace(/-[^-]+$/u, "")) : undefined;
  return base ?? pattern;
}

/** A line that is added in another place or form would collide with itself, so it is removed first. */
function lateness({ task, reader }: Script, edit: LineEdit, added: ReadonlySet<string>): TimedEdit["late"] {
  const { pattern, path } = edit;
  const top = edit.above[0] ?? edit;
  const opens = pattern.name === "shutdown" || pattern.kind === "numbers";
  if (opens && findNode(task.after, path.slice(0, -1)) !== undefined) return "opens";
  if (pattern.has.overlaps === "any") return "replaced";
  if (pattern.has.overlaps !== undefined && added.has(pattern.name) && !added.has(collisionKey(edit)))
    return "replaced";
  if (task.after.roots.has(nodeKey(top.node))) return undefined;
  if (top.pattern.has.late === true || reader.read(edit)?.part !== undefined) return "unused";
  if (top.pattern.has.late === undefined || added.has(collisionKey(edit))) return undefined;
  return isBlock(top.pattern) ? "unused" : "replaced";
}

function inWrittenOrder({ written, dialect }: Task, edits: readonly TimedEdit[]): readonly TimedEdit[] {
  if (written.length === 0) return edits;
  const places = new Map([...new Set(written)].map((id, at) => [id, at]));
  const ranks = new Map<TimedEdit, number>();
  const mustPrecede = (chain: readonly TimedEdit[], isBound: (edit: TimedEdit) => boolean): void => {
    let lowest = written.length;
    for (const edit of [...chain].reverse()) {
      const own = ranks.get(edit) ?? places.get(edit.id) ?? written.length;
      lowest = Math.min(lowest, own);
      ranks.set(edit, isBound(edit) ? lowest : own);
    }
  };
  // An edit that the author did not place keeps its place before the others of its kind of block.
  const isUnplaced = ({ action, id, late, pattern }: TimedEdit): boolean =>
    late === undefined && (action === "remove" || !places.has(id) || pattern.name === "shutdown");
  for (const block of grouped(edits, (edit) => nodeKey((edit.above[0] ?? edit).node)).values())
    mustPrecede(block, isUnplaced);
  mustPrecede(
    edits,
    (edit) => ranks.get(edit) === written.length || (edit.action === "remove" && edit.above.length === 0),
  );
  if (dialect.keepsPatternOrder)
    mustPrecede(
      edits.filter((edit) => edit.pattern.name !== UNMATCHED || isListEntry(edit)),
      () => true,
    );
  return [...edits].sort((a, b) => (ranks.get(a) ?? 0) - (ranks.get(b) ?? 0));
}

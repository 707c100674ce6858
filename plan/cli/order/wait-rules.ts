/** The reasons for one edit to wait for another. */
import { UNMATCHED, hasAnyRule } from "../../../codec/cli/pattern.ts";
import { related } from "../../../codec/cli/predict/relations.ts";
import { type CliState, lineAt } from "../../../codec/cli/predict/state.ts";
import { keysIn } from "../../../codec/cli/statements.ts";
import { appendTo } from "../../../model/grouped.ts";
import { type InstancePath, formatInstancePath, isAtOrBelow } from "../../../model/path.ts";
import { type DataTree, findNode } from "../../../model/tree.ts";
import { type LineEdit } from "../line-edits.ts";
import { type PlacedLine, linesFrom, pathOf } from "../placed-lines.ts";
import { peerKey } from "../policy/channels.ts";
import { type PolicyLine, ownFilterId } from "../policy/policy-lines.ts";
import { waitForBundles } from "./bundle-rules.ts";
import type { TimedEdit } from "./preferred-order.ts";
import type { Script } from "./script.ts";
import { waitForSideEffects } from "./side-effects.ts";
import { waitForSubnets } from "./subnet-rules.ts";
import { Waits } from "./waits.ts";

export interface Progress {
  readonly script: Script;
  readonly goal: CliState;
  /** The filters whose users were switched to a copy. */
  readonly copied: Set<string>;
}

interface Context extends Progress {
  readonly waits: Waits;
}

export function waitsAmong(progress: Progress, edits: readonly TimedEdit[]): Waits {
  const context = { script: progress.script, goal: progress.goal, copied: progress.copied, waits: new Waits() };
  const outsideFilters: TimedEdit[] = [];
  for (const edit of edits) {
    const line = progress.script.reader.read(edit);
    forReferences(context, edit);
    waitForBundles(progress.script.state, progress.goal, context.waits, edit);
    forFilters(context, edit, line);
    if (line !== undefined) forFallbacks(context, edit, line);
    if (line?.part !== undefined) continue;
    forOwnAddresses(context, edit, line);
    waitForSubnets(progress.script.state, context.waits, edit, oldLinesOf(progress.script, edit));
    outsideFilters.push(edit);
    forLateRemovals(context, edit, line);
    if (line !== undefined && line.scope.peer !== "") forInheritance(context, edit, line);
  }
  waitForSideEffects(context.script, context.waits, outsideFilters);
  forUnmatchedLines(context, outsideFilters);
  return context.waits;
}

/** An object is complete before a line refers to it, and stays until no line does. */
function forReferences({ script, goal, waits }: Context, edit: LineEdit): void {
  const targetsOf = (state: CliState, line: PlacedLine): readonly InstancePath[] =>
    hasAnyRule(line.pattern, "refers")
      ? related(state, pathOf(line), "refers").flatMap(({ lines }) => lines.map(({ path }) => path))
      : [];
  const { before, after } = script.task;
  for (const target of oldLinesOf(script, edit).flatMap((line) => targetsOf(script.state, line)))
    for (const id of missingIn(after, target)) if (!isAtOrBelow(edit.id, id)) waits.holds(edit, `use ${id}`);
  if (edit.action === "remove") {
    for (const id of missingIn(after, edit.path)) waits.awaits(edit, `use ${id}`);
    return;
  }
  for (const id of missingIn(before, edit.path)) waits.holds(edit, `build ${id}`);
  for (const id of targetsOf(goal, edit).map(formatInstancePath))
    if (!isAtOrBelow(edit.id, id)) waits.awaits(edit, `build ${id}`);
}

/** The path and its ancestors, as far as the tree lacks them. */
function missingIn(tree: DataTree, path: InstancePath): readonly string[] {
  if (path.length === 0 || findNode(tree, path) !== undefined) return [];
  return [formatInstancePath(path), ...missingIn(tree, path.slice(0, -1))];
}

function oldLinesOf({ state }: Script, edit: LineEdit): readonly PlacedLine[] {
  if (edit.action === "remove") return linesFrom(edit);
  const old = lineAt(state, edit.path);
  return old === undefined ? [] : [old];
}

/** The same for whole filters. The users of a copy return when the original is complete. */
function forFilters({ script, copied, waits }: Context, edit: LineEdit, line: PolicyLine | undefined): void {
  for (const { uses } of script.reader.readAll(oldLinesOf(script, edit)))
    for (const { id } of uses) waits.holds(edit, `use ${id}`);
  if (edit.action === "set") for (const { id } of line?.uses ?? []) waits.awaits(edit, `build ${id}`);
  const filter = line && ownFilterId(line);
  if (filter === undefined) return;
  if (!script.judge.goal.filters.has(filter)) waits.awaits(edit, `use ${filter}`);
  const { judge } = script;
  const isSetAside = copied.has(filter) || (line?.unnumberedIn !== undefined && !judge.isInUse(filter));
  if (isSetAside || !judge.old.filters.has(filter)) waits.holds(edit, `build ${filter}`);
  // Its maps may have been copied with it.
  if (isSetAside && judge.goal.filters.has(filter))
    for (const id of judge.now.filters.withDependents([filter])) waits.holds(edit, `build ${id}`);
}

/** A peer gets its default route before its outbound filters are rebound, and keeps it until they are complete. */
function forFallbacks({ script, waits }: Context, edit: LineEdit, { part, scope, facts }: PolicyLine): void {
  if (part !== undefined && script.judge.goal.filters.has(part.filter.id)) waits.holds(edit, "kept filters");
  if (facts.length === 0) return;
  const peer = script.judge.goal.groupOf(scope) ?? scope.peer;
  const key = `${peerKey({ router: scope.router, peer })} ${scope.family}`;
  if (facts.some(({ role, value }) => role === "binding" && value === "out")) {
    waits.holds(edit, `rebind ${key}`);
    waits.awaits(edit, `fallback ${key}`);
  }
  if (!facts.some(({ role }) => role === "fallback")) return;
  if (edit.action === "set") waits.holds(edit, `fallback ${key}`);
  else for (const event of [`rebind ${key}`, "kept filters"]) waits.awaits(edit, event);
}

/** A router refuses its own address as a peer. This is no `%excludes`, because a port that keeps it may be in another VRF. */
function forOwnAddresses({ waits }: Context, edit: LineEdit, line: PolicyLine | undefined): void {
  if (edit.action === "set") {
    if (line?.facts.some(({ role }) => role === "peer") === true) waits.awaits(edit, `release ${line.scope.peer}`);
    return;
  }
  for (const { pattern, node } of linesFrom(edit))
    if (pattern.keys[0]?.type === "cidr") waits.holds(edit, `release ${keysIn(node)[0]?.split("/")[0] ?? ""}`);
}

function forLateRemovals({ waits }: Context, edit: TimedEdit, line: PolicyLine | undefined): void {
  const owner =
    line === undefined || line.scope.peer === "" ? formatInstancePath(edit.path.slice(0, -1)) : peerKey(line.scope);
  if (edit.action === "set") {
    waits.holds(edit, `complete ${owner}`);
    waits.holds(edit, `add ${edit.pattern.name}`);
  }
  if (edit.late === "unused") waits.awaits(edit, "possible users");
  else waits.holds(edit, "possible users");
  if (edit.late === "opens") waits.awaits(edit, `complete ${owner}`);
  if (edit.late === "replaced") waits.awaits(edit, `add ${edit.pattern.name}`);
}

/** A group is complete before a member joins it. A setting that moves between the two is added before it is removed. */
function forInheritance({ script: { judge }, waits }: Context, edit: LineEdit, { scope, facts }: PolicyLine): void {
  const keyOf = (peer: string | undefined): string => peerKey({ router: scope.router, peer: peer ?? "" });
  const own = keyOf(scope.peer);
  const oldGroup = keyOf(judge.old.groupOf(scope));
  const newGroup = keyOf(judge.goal.groupOf(scope));
  const setting = `${scope.family} ${edit.pattern.name}`;
  const isMembership = facts.some(({ role }) => role === "member");
  waits.holds(edit, `edit ${own}`);
  if (isMembership || edit.pattern.has.inline !== undefined) waits.holds(edit, `leave ${oldGroup}`);
  if (edit.action === "set") {
    for (const heir of [`members of ${own}`, oldGroup]) waits.holds(edit, `offer ${setting} to ${heir}`);
    if (isMembership) {
      waits.holds(edit, `join ${own}`);
      waits.awaits(edit, `edit ${newGroup}`);
    }
  } else if (edit.pattern.name !== UNMATCHED) {
    for (const heir of [`members of ${newGroup}`, own]) waits.awaits(edit, `offer ${setting} to ${heir}`);
    waits.awaits(edit, `join ${own}`);
    waits.awaits(edit, `leave ${own}`);
  }
}

/** Nothing is known about a line without a pattern, so it overtakes no addition and no other such line in its top-level block. */
function forUnmatchedLines({ waits }: Context, edits: readonly TimedEdit[]): void {
  const earlier = new Map<string, LineEdit[]>();
  for (const edit of edits) {
    const isUnmatched = edit.pattern.name === UNMATCHED;
    if (edit.late !== undefined || (edit.action === "remove" && !isUnmatched)) continue;
    const block = edit.above.length === 0 ? "" : formatInstancePath(edit.path.slice(0, 1));
    if (isUnmatched && edit.action === "set") {
      for (const other of earlier.get(block) ?? []) waits.follows(edit, other);
      earlier.delete(block);
    }
    appendTo(earlier, block, edit);
  }
}

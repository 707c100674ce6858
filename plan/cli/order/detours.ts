/**
 * Temporary lines that make an unsafe edit safe. Nothing here removes them: the goal lacks them, so their removal is an
 * ordinary edit, of the write and of any undo.
 */
import { isBlock } from "../../../codec/cli/pattern.ts";
import { filled } from "../../../codec/cli/patterns/template.ts";
import { type CodedText, coded } from "../../../model/coded-text.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import type { LineEdit } from "../line-edits.ts";
import { lineText } from "../placed-lines.ts";
import type { Channel } from "../policy/channels.ts";
import { ownFilterId } from "../policy/policy-lines.ts";
import { switchToCopy } from "./filter-copies.ts";
import { freeName } from "./free-names.ts";
import { shutdownGap } from "./gaps.ts";
import { makeEdit } from "./make-edit.ts";
import type { Obstacle, Script, Tolerance } from "./script.ts";
import { settingStep, stepBeside, typed } from "./steps.ts";

/**
 * A new route-map entry matches every route until it has a `match` line. With the opposite action it may do what the rest of
 * the map does anyway, as a last `deny` does. It gets its real action when it is complete.
 */
export function createInverted(script: Script, edit: LineEdit, tolerance: Tolerance): boolean {
  const line = script.reader.read(edit);
  if (line?.part?.role !== "entry" || !isBlock(edit.pattern) || script.judge.now.lines.has(edit.id)) return false;
  const text = lineText(edit, line.part.permits ? "deny" : "permit");
  return script.add(stepBeside(script.state, edit, text), tolerance) === undefined;
}

/** A device may refuse a filter for a member while it inherits the same one. So the group uses a copy meanwhile. */
export function bindBesideCopy(script: Script, edit: LineEdit): boolean {
  const [filter] = script.reader.read(edit)?.uses ?? [];
  if (edit.action === "remove" || filter === undefined) return false;
  const sent = script.preview(settingStep(script.task.dialect, script.state, edit));
  const blockers = script.reader.readAll(sent.kind === "sent" ? [] : sent.blockers);
  if (!blockers.some(({ uses }) => uses[0]?.id === filter.id)) return false;
  return (
    script.allOrNone([
      () => switchToCopy(script, filter, freeName(script, filter)),
      () => makeEdit(script, edit, ["early"]),
    ]) === undefined
  );
}

/**
 * If a peer's list and map both change, either order may leak. A temporary map that matches the old lists and calls the old
 * map does the work of all, so the lists can be switched behind it.
 */
export function rebindBehindGuard(script: Script, edit: LineEdit): boolean {
  const { policy } = script.task.dialect;
  const guard = policy?.peers?.guard;
  const source = policy?.filters.find(({ clauses }) => clauses !== undefined);
  const line = script.reader.read(edit);
  const binding = line?.facts.find(({ role }) => role === "binding");
  if (guard === undefined || source === undefined || binding === undefined || line?.uses[0]?.source === source)
    return false;
  const names = { name: freeName(script, { name: "guard", source }), peer: binding.peer, direction: binding.value };
  const clauses = script.judge.now
    .boundTo(binding, binding.value)
    .flatMap(({ name, source: { asClause } }) => (asClause === undefined ? [] : filled(asClause, { name })));
  const permitting = filled(guard.entry, names);
  // Without any filter, a strict peer passes no route.
  const entries = clauses.length > 0 ? [permitting] : [permitting, permitting.replace(" permit ", " deny ")];
  const rebindBehind = (entry: string): Obstacle | undefined =>
    script.allOrNone([
      () => script.add({ blocks: [{ ...typed(entry), exit: "exit" }], lines: clauses.sort().map(typed) }),
      () => script.add(stepBeside(script.state, edit, filled(guard.binding, names))),
      () => makeEdit(script, edit, ["early"]),
    ]);
  return entries.some((entry) => rebindBehind(entry) === undefined);
}

/** Explains the filters that the commands create and the goal lacks. */
export function detourNotes(script: Script): readonly CodedText[] {
  const added = script.commands.flatMap(({ changes }) => changes.filter(({ action }) => action === "set"));
  const filters = new Set(script.reader.readAll(added).flatMap((line) => ownFilterId(line) ?? []));
  return [...filters]
    .filter((id) => !script.judge.goal.filters.has(id) && !script.judge.old.filters.has(id))
    .map((id) =>
      coded(
        "temporary-filter",
        [id],
        `The temporary ${id} keeps the old policy in force, as a direct edit could leak or drop routes`,
      ),
    );
}

/** Creates a peer in the shut-down state. */
export function createHeld(script: Script, edit: LineEdit, tolerance: Tolerance): boolean {
  const { policy, negation } = script.task.dialect;
  const command = policy?.peers?.holdNew;
  const createsPeer =
    edit.action === "set" && script.reader.read(edit)?.facts.some(({ role }) => role === "peer") === true;
  if (command === undefined || !createsPeer) return false;
  const obstacle = script.allOrNone([
    () => script.add(stepBeside(script.state, edit, command)),
    () => makeEdit(script, edit, tolerance),
    () => script.add(stepBeside(script.state, edit, `${negation} ${command}`)),
  ]);
  return obstacle === undefined;
}

/** Shuts down the peers of these channels, for the sake of the edit. */
export function shutDown(script: Script, channels: readonly Channel[], edit: LineEdit): Obstacle | undefined {
  const command = script.task.dialect.policy?.peers?.hold;
  const distinct = new Map(channels.map((channel) => [channel.name, channel]));
  for (const channel of sortNaturally([...distinct.values()], ({ name }) => name)) {
    if (channel.peer === undefined || command === undefined) continue;
    script.gaps.push(shutdownGap(channel, edit));
    const hold = stepBeside(script.state, channel.line, filled(command, { peer: channel.peer.peer }));
    const obstacle = script.add(hold, ["loss"]);
    if (obstacle !== undefined) return obstacle;
  }
  return undefined;
}

/** What to do when no edit can be made, from the harmless to the harmful. */
import { lineAt } from "../../../codec/cli/predict/state.ts";
import { type LineEdit, editOf } from "../line-edits.ts";
import { type PlacedLine, pathOf } from "../placed-lines.ts";
import { filterId } from "../policy/policy-lines.ts";
import { bindBesideCopy, createHeld, createInverted, rebindBehindGuard, shutDown } from "./detours.ts";
import { switchToCopiedMaps, switchToCopy } from "./filter-copies.ts";
import { freeName } from "./free-names.ts";
import { makeEdit, removeLines } from "./make-edit.ts";
import { removeForFixedLine } from "./replace-block.ts";
import type { Obstacle, Script, Tolerance } from "./script.ts";
import { unreleasedSubnets } from "./subnet-rules.ts";
import type { Progress } from "./wait-rules.ts";

export interface Remedy {
  /** The obstacles that it is tried on. */
  readonly against: readonly Obstacle["kind"][];
  readonly opensGap?: true;
  /** Whether it added commands. */
  apply(progress: Progress, edit: LineEdit, obstacle: Obstacle): boolean;
}

const MAX_BLOCKER_DEPTH = 2;
const BLOCKING: Tolerance = ["early", "erasure", "loss"];
const ANY: Remedy["against"] = ["harm", "erasure", "refused", "waits"];

export const REMEDIES: readonly Remedy[] = [
  // Detours without a gap.
  { against: ["refused"], apply: clearEntry },
  { against: ["harm"], apply: ({ script }, edit, obstacle) => isUnsafe(obstacle) && createInverted(script, edit, []) },
  { against: ["harm"], apply: (progress, edit, obstacle) => isUnsafe(obstacle) && copy(progress, edit, "map") },
  {
    against: ["harm", "refused"],
    apply: (progress, edit, obstacle) => isUnsafe(obstacle) && copy(progress, edit, "list"),
  },
  { against: ["harm"], apply: tolerating(["early"]) },
  { against: ["harm", "refused"], apply: ({ script }, edit) => bindBesideCopy(script, edit) },
  { against: ["harm"], apply: ({ script }, edit) => createHeld(script, edit, []) },
  // The device needs this gap, and the waiting edits may be waiting for it.
  { against: ["refused"], opensGap: true, apply: ({ script }, edit) => removeForFixedLine(script, edit) },
  { against: ["erasure", "refused"], opensGap: true, apply: blocking },
  { against: ["waits"], opensGap: true, apply: releaseSubnet },
  // Waiting is only a preference.
  { against: ["waits"], apply: tolerating(["early"]) },
  { against: ["waits"], apply: ({ script }, edit) => createInverted(script, edit, []) || createHeld(script, edit, []) },
  { against: ["harm", "waits"], apply: ({ script }, edit) => rebindBehindGuard(script, edit) },
  // No safe order: block routes rather than leak them.
  { against: ANY, opensGap: true, apply: blocking },
  { against: ANY, opensGap: true, apply: ({ script }, edit) => withPeersDown(script, edit) },
  {
    against: ANY,
    opensGap: true,
    apply: ({ script }, edit) => force(script, edit, [...BLOCKING, "leak"]) === undefined,
  },
];

function blocking({ script }: Progress, edit: LineEdit): boolean {
  return (
    force(script, edit, BLOCKING) === undefined ||
    createHeld(script, edit, BLOCKING) ||
    createInverted(script, edit, BLOCKING)
  );
}

/** Two interfaces cannot swap their subnets until one has no address. */
function releaseSubnet({ script }: Progress, edit: LineEdit): boolean {
  const holders = unreleasedSubnets(script, edit);
  const removals = holders.map((line) => () => force(script, editOf("remove", line), BLOCKING));
  return holders.length > 0 && script.allOrNone(removals) === undefined;
}

function tolerating(tolerance: Tolerance): Remedy["apply"] {
  return ({ script }, edit) => makeEdit(script, edit, tolerance) === undefined;
}

function isUnsafe(obstacle: Obstacle): boolean {
  return obstacle.kind !== "harm" || obstacle.harms.some(({ kind }) => kind !== "early");
}

/** Two entries cannot swap their rules on a device that drops duplicates, until one is removed. */
function clearEntry({ script }: Progress, edit: LineEdit, obstacle: Obstacle): boolean {
  if (script.reader.read(edit)?.part === undefined) return false;
  const blockers = presentBlockers(script, obstacle);
  if (blockers.length === 0 || removeLines(script, blockers, ["early"]) !== undefined) return false;
  makeEdit(script, edit);
  return true;
}

function presentBlockers({ state }: Script, obstacle: Obstacle): readonly PlacedLine[] {
  return obstacle.kind === "refused" ? obstacle.blockers.flatMap((line) => lineAt(state, pathOf(line)) ?? []) : [];
}

/** Maps come first: they are short, and their lists may then need no copy. */
function copy({ script, copied }: Progress, edit: LineEdit, kind: "map" | "list"): boolean {
  const filter = script.reader.read(edit)?.part?.filter;
  if (filter === undefined || copied.has(filter.id) || (filter.source.clauses === undefined) !== (kind === "list"))
    return false;
  const name = freeName(script, filter);
  const isSwitched = switchToCopy(script, filter, name) === undefined;
  const ids = isSwitched ? [filter.id, filterId(filter.source, name)] : [];
  if (!isSwitched && kind === "list") ids.push(...switchToCopiedMaps(script, filter, name));
  for (const id of ids) copied.add(id);
  return ids.length > 0;
}

/** Also removes blockers that the goal has. They are written again. */
function force(script: Script, edit: LineEdit, tolerance: Tolerance, depth = 0): Obstacle | undefined {
  const obstacle = makeEdit(script, edit, tolerance);
  const blockers = obstacle === undefined ? [] : presentBlockers(script, obstacle);
  if (blockers.length === 0 || depth > MAX_BLOCKER_DEPTH) return obstacle;
  const removals = blockers.map((line) => () => force(script, editOf("remove", line), tolerance, depth + 1));
  return script.allOrNone([...removals, () => force(script, edit, tolerance, depth + 1)]);
}

function withPeersDown(script: Script, edit: LineEdit): boolean {
  const obstacle = force(script, edit, BLOCKING);
  if (obstacle?.kind !== "harm") return obstacle === undefined;
  const leaking = obstacle.harms.flatMap(({ kind, channels }) => (kind === "leak" ? channels() : []));
  return script.allOrNone([() => shutDown(script, leaking, edit), () => force(script, edit, BLOCKING)]) === undefined;
}

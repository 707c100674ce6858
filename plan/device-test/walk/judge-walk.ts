/** Compares each prediction with what the device then printed. It needs only the record, so a report replays. */
import type { Dialect } from "../../../codec/cli/dialect.ts";
import { UNMATCHED, hasAnyRule } from "../../../codec/cli/pattern.ts";
import { treeOf } from "../../../codec/cli/predict/state.ts";
import type { Schema } from "../../../model/schema.ts";
import type { Steps } from "../../../model/steps.ts";
import { childrenIn } from "../../../model/tree.ts";
import { isListEntry } from "../../cli/lists/write-list.ts";
import {
  type Printed,
  type PrintedLine,
  type TypedPrediction,
  isGroup,
  linesOf,
  loaded,
  predictTyped,
  printedLine,
  printedOf,
} from "./printed.ts";
import { profileRemoval } from "./remove-lines.ts";
import { type RecordedStep, type WalkFinding, type WalkPart, linesOfRows, withChange } from "./walk-record.ts";

export interface Observed {
  readonly step: RecordedStep;
  readonly before: Printed;
  readonly after: Printed;
}

export interface Mismatch extends Observed, Pick<WalkFinding, "kind"> {
  /** The index of the step in the whole walk. */
  readonly at: number;
  readonly typed: TypedPrediction;
  /** The line that the command states or removes. */
  readonly subject: PrintedLine | undefined;
  /** Predicted, and not printed. */
  readonly missing: readonly PrintedLine[];
  /** Printed, and not predicted. */
  readonly extra: readonly PrintedLine[];
  /** Of a failed removal: the command that then removed the line. */
  readonly instead?: string | undefined;
}

export function* judgeWalk(schema: Schema, dialect: Dialect, parts: readonly WalkPart[]): Steps<readonly Mismatch[]> {
  const found: Mismatch[] = [];
  /** The failed removal that the following trials are about. */
  let open: Mismatch | undefined;
  let at = 0;
  for (const observed of observations(schema, dialect, parts)) {
    yield;
    const { step, after } = observed;
    if (step.purpose !== "trial") open = undefined;
    if (open !== undefined && !after.keys.has(open.subject?.key ?? "")) {
      found[found.indexOf(open)] = { ...open, instead: step.command };
      open = undefined;
    }
    const mismatch = step.purpose === "restore" ? undefined : judged(dialect, observed, at);
    if (mismatch !== undefined) found.push(mismatch);
    if (mismatch?.kind === "removal") open = mismatch;
    at += 1;
  }
  return found;
}

function* observations(schema: Schema, dialect: Dialect, parts: readonly WalkPart[]): Iterable<Observed> {
  for (const { start, steps } of parts) {
    let rows = start;
    let before = printedOf(schema, dialect, linesOfRows(rows));
    for (const step of steps) {
      rows = step.change === undefined ? rows : withChange(rows, step.change);
      const after = step.change === undefined ? before : printedOf(schema, dialect, linesOfRows(rows));
      yield { step, before, after };
      before = after;
    }
  }
}

function judged(dialect: Dialect, observed: Observed, at: number): Mismatch | undefined {
  const { step, before } = observed;
  // A removal counts only if it is the one that this profile would send.
  const removed = step.purpose === "type" ? undefined : removedBy(step, before);
  if (step.purpose !== "type" && removed === undefined) return undefined;
  const typed = withListRules(dialect, observed, predictTyped(dialect, before.tree, step));
  const { prediction } = typed;
  const predicted = prediction.kind === "refused" ? before.lines : linesOf(dialect, treeOf(prediction.state));
  const [stated] = prediction.kind === "refused" ? [] : prediction.stated;
  const subject = removed ?? (stated && printedLine(dialect, stated));
  const compared = { ...observed, ...differences(predicted, observed), at, typed, subject };
  const kind = removed === undefined ? typedKind(dialect, compared) : removalKind(compared, removed);
  return kind && { ...compared, kind };
}

function withListRules(dialect: Dialect, { step, before }: Observed, typed: TypedPrediction): TypedPrediction {
  const { prediction } = typed;
  if (step.purpose !== "type" || prediction.kind === "refused" || !prediction.stated.some(isListEntry)) return typed;
  const text = [...step.blocks, step.command].map((row, depth) => " ".repeat(depth) + row).join("\n");
  return { ...typed, prediction: { ...prediction, kind: "accepted", state: loaded(dialect, before.tree, text).state } };
}

function removedBy({ blocks, command }: RecordedStep, printed: Printed): PrintedLine | undefined {
  const [, keyword = command] = command.split(" ");
  const isNear = (line: PrintedLine): boolean => line.blocks.every((block, at) => block === blocks[at]);
  const near = printed.lines.filter(isNear);
  const isMeant = (line: PrintedLine): boolean => {
    const removal = profileRemoval(printed, line);
    return removal?.command === command && removal.blocks.join() === blocks.join();
  };
  return near.filter(({ text }) => text.includes(keyword)).find(isMeant) ?? near.find(isMeant);
}

/** A block that differs as a whole counts as one line. */
function differences(
  predicted: readonly PrintedLine[],
  { before, after }: Observed,
): Pick<Mismatch, "missing" | "extra"> {
  const without = (lines: readonly PrintedLine[], others: readonly PrintedLine[]): readonly PrintedLine[] => {
    const shown = new Set(others.map((line) => line.shown));
    return lines.filter((line) => !isGroup(line) && !shown.has(line.shown));
  };
  const isDropped = ({ placed }: PrintedLine): boolean => placed === undefined;
  const kept = predicted.filter((line) => !isDropped(line));
  // With a condition on `%vanishes`, the prediction keeps the empty block, and no plan has one.
  const mayVanish = ({ placed }: PrintedLine): boolean =>
    placed !== undefined && hasAnyRule(placed.pattern, "vanishes") && childrenIn(placed.node).size === 0;
  return {
    missing: without(kept, after.lines).filter((line) => !mayVanish(line)),
    extra: without(after.lines, [...kept, ...before.lines.filter(isDropped)]),
  };
}

type Compared = Omit<Mismatch, "kind">;

function removalKind({ after, missing, extra }: Compared, removed: PrintedLine): Mismatch["kind"] | undefined {
  if (after.keys.has(removed.key)) return "removal";
  return missing.length + extra.length === 0 ? undefined : "effect";
}

function typedKind(dialect: Dialect, compared: Compared): Mismatch["kind"] | undefined {
  const { step, typed, before, missing, extra } = compared;
  const { prediction } = typed;
  const isEqual = missing.length + extra.length === 0;
  if (step.isRefused && step.change === undefined)
    return prediction.kind === "accepted" && !isEqual ? "refusal" : undefined;
  if (prediction.kind === "refused") return step.change === undefined ? "default" : "spelling";
  if (isEqual) {
    const isInKnownBlock = typed.before.modeChain.every(({ pattern }) => pattern.name !== UNMATCHED);
    return prediction.kind === "unknown" && isInKnownBlock && step.change !== undefined ? "pattern" : undefined;
  }
  const stated = new Set(prediction.stated.map((line) => printedLine(dialect, line).shown));
  const isStated = ({ shown }: PrintedLine): boolean => stated.has(shown);
  const isNew = ({ key }: PrintedLine): boolean => !before.keys.has(key);
  if (extra.some((line) => isNew(line) && (isStated(line) || line.placed === undefined))) return "default";
  if (missing.some(isStated)) return extra.some(isNew) ? "spelling" : "default";
  return extra.some(isNew) && prediction.stated.every(({ isAbsent }) => isAbsent) ? "spelling" : "effect";
}

/** What a CLI device stored instead of the planned lines, as a correction of the request. */
import { hasSecret } from "../../../codec/cli/statements.ts";
import { itemsOf } from "../../../codec/items.ts";
import { type Item, isConfigured } from "../../../model/item.ts";
import { isWithin } from "../../../model/path.ts";
import { type Operation, operationPath } from "../../operation.ts";
import { differingLines } from "../differences.ts";
import { type Live, type PlannedChange, changesSince, verifyExpected } from "../verify-change.ts";
import { type LineDifference, differenceText, parentKey } from "./line-differences.ts";
import { touchedBy } from "../touched.ts";

export interface ShownLines {
  /** The differences from the plan, for people. */
  readonly lines: readonly string[];
  /** The subtrees that differed, and all that the device had in them. */
  readonly paths: readonly string[];
  readonly items: readonly Item[];
  /** Why they cannot be planned. There are then no paths or items. */
  readonly obstacle?: string;
}

const FINGERPRINT = /secret [^\s:]+:[0-9a-f]{12}/u;

/** `written` is the read that failed verification, and `undone` the one after the undo. */
export function shownLines(change: PlannedChange, written: Live, undone: Live): ShownLines | undefined {
  const mismatches = ownMismatches(change, written, undone);
  const differing = differingLines(mismatches, written.tree);
  if (differing.length === 0) return undefined;
  const lines = differing.map(differenceText);
  const obstacle = obstacleOf(mismatches, differing);
  if (obstacle !== undefined) return { lines, paths: [], items: [], obstacle };
  const paths = new Set(mismatches.map(operationPath));
  const items = itemsOf(written.tree).filter((item) => isConfigured(item) && isWithin(item.path, paths));
  return { lines, paths: [...paths], items };
}

/**
 * A difference outside the plan that the undo kept may be another user's, and cannot fail the next plan. It stays drift,
 * unless it may be another spelling of a planned line that differs: it has the same block and the same first word.
 */
function ownMismatches(change: PlannedChange, written: Live, undone: Live): readonly Operation[] {
  const { mismatches } = verifyExpected(change, written);
  const isPlanned = touchedBy(change.operations);
  const isKept = touchedBy(changesSince(change, change.planned, undone));
  const starts = new Set(differingLines(mismatches.filter(isPlanned), written.tree).map(startOf));
  const isRespelled = (each: Operation): boolean =>
    differingLines([each], written.tree).some((line) => starts.has(startOf(line)));
  return mismatches.filter((each) => isPlanned(each) || !isKept(each) || isRespelled(each));
}

function startOf(line: LineDifference): string {
  const [word = ""] = (line.to ?? line.from)?.masked.split(" ") ?? [];
  return `${parentKey(line)} ${word}`;
}

function obstacleOf(mismatches: readonly Operation[], lines: readonly LineDifference[]): string | undefined {
  if (lines.some(isSecretLine)) return "a line that differs has a secret";
  if (mismatches.some(({ op }) => op === "move") || lines.some(({ pattern }) => pattern.isOrdered))
    return "a line that differs is in an ordered list";
  return undefined;
}

/** A value that only a rule of the profile hides shows as a fingerprint. */
function isSecretLine(line: LineDifference): boolean {
  return hasSecret(line) || [line.from, line.to].some((text) => FINGERPRINT.test(text?.exact ?? ""));
}

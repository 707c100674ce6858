/** A limit of a device is a warning only in a plan that it makes dangerous. */
import type { PlanSection } from "../documents/plan-document.ts";
import type { ImpactClass } from "../operation.ts";
import { DELETE_FIRST, NO_ROLLBACK, unknownManagement } from "../text/device-limits.ts";
import type { Change } from "./nested-diff.ts";
import { type Note, risk } from "./notes.ts";

/** Tenure may be connected in band, over the sessions that a change resets. */
const CUTTING_CLASSES: readonly ImpactClass[] = ["management-path", "whole-device", "session-reset"];

/** Returns a function that turns the notes of such limits into warnings. */
export function limitsAtStake(section: PlanSection, changes: readonly Change[]): (note: Note) => Note {
  const effective = changes.filter(({ path }) => !/[/:]description$/u.test(path));
  const isHarsh = effective.some((change) => change.risk !== undefined || change.op === "delete");
  const labels = new Set([
    ...(mayLockOut(section, isHarsh) ? [NO_ROLLBACK.label] : []),
    ...(isHarsh ? [unknownManagement([]).label] : []),
    ...(effective.some(({ op }) => op !== "create") ? [DELETE_FIRST.label] : []),
  ]);
  return (note) => (labels.has(note.limit ?? "") ? risk(note.text) : note);
}

/** Deleting unidentified management access has no impact class. */
function mayLockOut({ operations, effects = [], findings }: PlanSection, isHarsh: boolean): boolean {
  if (operations.some(({ impact }) => CUTTING_CLASSES.includes(impact))) return true;
  if (effects.some(({ kind }) => kind === "session" || kind === "login")) return true;
  return isHarsh && findings.some(({ kind }) => kind === "management-path-unknown");
}

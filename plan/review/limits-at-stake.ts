/** A limit of a device is a warning only in a plan that it makes dangerous. */
import type { PlanSection } from "../documents/plan-document.ts";
import { DELETE_FIRST, NO_ROLLBACK, unknownManagement } from "../text/device-limits.ts";
import type { Change } from "./nested-diff.ts";
import { type Note, risk } from "./notes.ts";

/** Returns a function that turns the notes of such limits into warnings. */
export function limitsAtStake({ impact, findings }: PlanSection, changes: readonly Change[]): (note: Note) => Note {
  const effective = changes.filter(({ path }) => !/[/:]description$/u.test(path));
  const isUnidentified = findings.some(({ kind }) => kind === "management-path-unknown");
  // Deleting unidentified management access has no impact class.
  const isHarsh = effective.some((change) => change.risk !== undefined || change.op === "delete");
  const mayLockOut = "management-path" in impact || (isUnidentified && isHarsh);
  const labels = new Set([
    ...(mayLockOut ? [NO_ROLLBACK.label] : []),
    ...(isHarsh ? [unknownManagement([]).label] : []),
    ...(effective.some(({ op }) => op !== "create") ? [DELETE_FIRST.label] : []),
  ]);
  return (note) => (labels.has(note.limit ?? "") ? risk(note.text) : note);
}

export const COMMIT_CLASSES = ["two-phase", "self-guarded", "direct"] as const;

/** Ways to send one change as several commits. `delete-first` also deletes nodes that it then writes again. */
export const WRITE_SEQUENCES = ["ordered", "delete-first"] as const;
export type WriteSequence = (typeof WRITE_SEQUENCES)[number];

/** A change may be sent in a safer way than approved, never in a riskier one. Undefined: one atomic commit. */
export function isSequenceApproved(used: WriteSequence | undefined, approved: WriteSequence | undefined): boolean {
  return used === undefined || used === approved || approved === "delete-first";
}

/** A put with a commit counts as that commit's apply. A put of single files must not stand in for a held directory. */
import type { Submission } from "../../../contract/workflows.ts";
import { FINAL_PLAN_STATES } from "../../../contract/plan-state.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { plannedPut } from "../../changes/newer-puts/last-files.ts";
import { storedSubmission } from "../../changes/stored-submission.ts";
import { refusedBecause } from "../../refused-error.ts";
import { planCommit } from "../stored-plan.ts";
import { unmetHolds } from "./holds.ts";

export async function refuseSkippedCommit(store: GraphStore, submission: Submission | undefined): Promise<void> {
  if (submission?.kind !== "put" || submission.commit === undefined) return;
  const { origins } = submission.commit;
  const open = (await unmetHolds(store)).filter(({ view }) => !FINAL_PLAN_STATES.has(view.state));
  if (open.length === 0) return;
  const { directories = [] } = await storedSubmission(store, submission.document);
  if (directories.length > 0) return;
  for (const { view } of open) {
    const origin = (await planCommit(store, view.plan))?.origins.find((each) => origins.includes(each));
    if (origin === undefined || (await plannedPut(store, view.plan))?.directories === undefined) continue;
    const { plan } = view.plan;
    const remedy = "put the files without --commit";
    const message = `plan ${plan} holds a commit of ${origin}, and a put of single files with a commit would supersede it; ${remedy}`;
    throw refusedBecause([{ code: "held-change", subject: { kind: "plan", name: plan }, message, remedy }]);
  }
}

/** The revert of a partial plan or of a fix may bring back `error` violations. */
import { PlanState } from "../../../contract/plan-state.ts";
import type { Submission } from "../../../contract/workflows.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { ComplianceFinding } from "../../../plan/documents/compliance-findings.ts";
import { submittedEdit } from "../../base/stored/stored-edit.ts";
import { planParts, unlessPruned } from "../../base/stored/stored-plan.ts";
import { fixServiceName } from "./fix-service-name.ts";

export async function isExemptRevert(
  store: GraphStore,
  submission: Submission | undefined,
  errors: readonly ComplianceFinding[],
): Promise<boolean> {
  const reverted = submission?.kind === "revert" ? await store.plan(submission.plan) : undefined;
  if (reverted === undefined) return false;
  if (reverted.state === PlanState.partial) return true;
  if (errors.length === 0) return false;
  const parts = await unlessPruned(planParts(store, reverted.plan));
  const edit = await submittedEdit(store, parts?.submission);
  if (edit?.kind === "fix") return true;
  const services = new Set(parts?.body?.services.map(({ name }) => name));
  return errors.some(({ rule, device }) => services.has(fixServiceName(rule, device)));
}

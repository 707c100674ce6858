/** The `error` violations that a revert may bring back: any after a partial plan, and after a fix those of its rule. */
import type { EditDocument } from "../../contract/documents.ts";
import { PlanState } from "../../contract/plan-state.ts";
import type { Submission } from "../../contract/workflows.ts";
import { readFormat } from "../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../graph/store.ts";
import type { ComplianceFinding } from "../../plan/documents/compliance-findings.ts";
import { SecretError } from "../../runtime/secrets/secrets.ts";
import type { StoredEdit } from "../changes/stored-edit.ts";
import { planParts, unlessPruned } from "../plans/stored-plan.ts";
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
  const fixedRule = await unlessPruned(ruleFixedBy(store, parts?.submission));
  const services = new Set(parts?.body?.services.map(({ name }) => name));
  return errors.every(({ rule, device }) => rule === fixedRule || services.has(fixServiceName(rule, device)));
}

async function ruleFixedBy({ documents }: GraphStore, submission: Submission | undefined): Promise<string | undefined> {
  if (submission?.kind !== "edit") return undefined;
  const read = (digest: string): Promise<string> => documents.getText(digest);
  const { edit: sealed } = await readFormat<EditDocument>(read, submission.document, "tenure-edit/1");
  try {
    const edit = JSON.parse(await documents.decrypt(sealed)) as StoredEdit;
    return edit.kind === "fix" ? edit.rule : undefined;
  } catch (error) {
    if (error instanceof SecretError) return undefined;
    throw error;
  }
}

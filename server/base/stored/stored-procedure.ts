/** The documents of a stored procedure. */
import type { ProcedureRequest } from "../../../contract/procedure.ts";
import { sharedDocument } from "../../../graph/documents/shared-documents.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { PlanHeader } from "../../../plan/documents/plan-document.ts";
import type { ProcedureTerms, Step } from "../../../plan/documents/procedure-terms.ts";
import { type StepLink, changeSteps } from "../../../plan/procedure/steps.ts";
import type { RevisionBody } from "../../../services/desired-state.ts";
import { planContents, revisionBody } from "./stored-plan.ts";

/** A running procedure reads its header at each action, so the form is not checked again. */
export function storedHeader({ documents }: GraphStore, digest: string): Promise<PlanHeader> {
  return sharedDocument((each) => documents.getText(each), digest);
}

export async function termsOf(store: GraphStore, { plan, digest }: PlanRecord): Promise<ProcedureTerms> {
  const { procedure } = await storedHeader(store, digest);
  if (procedure === undefined) throw new RangeError(`plan ${plan} is not a procedure`);
  return procedure;
}

export function storedRequest({ documents }: GraphStore, digest: string): Promise<ProcedureRequest> {
  return sharedDocument((each) => documents.getText(each), digest);
}

export async function requestOf(store: GraphStore, plan: PlanRecord): Promise<ProcedureRequest> {
  return storedRequest(store, (await planContents(store, plan)).request ?? "");
}

export function stepsOf({ rounds }: ProcedureTerms, round: number): readonly Step[] {
  return rounds[round]?.steps ?? [];
}

/** The header that was reviewed for the plan of a step. */
export function reviewedDigest(terms: ProcedureTerms, { round, index, isBack }: StepLink): string | undefined {
  const step = stepsOf(terms, round)[index];
  if (step?.kind !== "change") return undefined;
  return isBack ? step.back : step.plan;
}

/** Those of its previews, in order. */
export async function stepBodies(store: GraphStore, plan: PlanRecord): Promise<readonly RevisionBody[]> {
  const bodies: RevisionBody[] = [];
  for (const step of changeSteps(await termsOf(store, plan))) {
    const body = await revisionBody(store, (await storedHeader(store, step.plan)).revisionBody);
    if (body !== undefined) bodies.push(body);
  }
  return bodies;
}

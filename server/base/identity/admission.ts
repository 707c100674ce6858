/** Verifies the server's signature on workflow starts and decisions, and audits those that lack it. */
import type { Admission, AdmissionActivities, WorkflowRequest } from "../../../contract/activities/admission.ts";
import { UNVERIFIED } from "../../../contract/decision-source.ts";
import { Message } from "../../../contract/messages.ts";
import { workflowId } from "../../../contract/workflows.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { type AccessControl, unsignedRefusal } from "./access-control.ts";

const ADMITTED: Admission = { kind: "admitted" };

/** Allows for a difference between the clocks of Tenure and Temporal. A later copy of a signed start is refused. */
const START_WINDOW_MS = 15 * 60_000;

export function admissionSteps(store: GraphStore, { hasUsers, signer }: AccessControl): AdmissionActivities {
  async function refuse(action: string, { id, name }: WorkflowRequest): Promise<Admission> {
    const refusal = unsignedRefusal(name);
    const subject = id.replace(workflowId.planAndApply(""), "");
    await store.audit.record({
      action,
      result: "refused",
      actor: UNVERIFIED,
      subject,
      code: refusal.code,
      detail: refusal.message,
    });
    return refusal;
  }

  return {
    async admitStart(request) {
      if (!hasUsers()) return ADMITTED;
      const signedAt = Number(signer.verify(request));
      return Math.abs(request.startedAt - signedAt) <= START_WINDOW_MS ? ADMITTED : refuse("workflow.start", request);
    },

    async admitDecision(request) {
      if (!hasUsers()) return ADMITTED;
      const isValid =
        request.updateId === undefined
          ? await isReplacement(store, request)
          : signer.verify(request) === request.updateId;
      return isValid ? ADMITTED : refuse(`plan.${request.name}`, request);
    },
  };
}

/** A refreshed plan withdraws its predecessor by a signal, which a workflow cannot sign. */
async function isReplacement(store: GraphStore, { id, name, args }: WorkflowRequest): Promise<boolean> {
  if (name !== Message.withdraw || typeof args !== "object" || args === null || !("actor" in args)) return false;
  const prefix = workflowId.planAndApply("");
  if (!id.startsWith(prefix)) return false;
  return (await store.planIndex()).followers(id.slice(prefix.length)).some(({ plan }) => plan.author === args.actor);
}

/** Does a change still fit desired state? Asked right before it is applied, and by whoever reads the plan. */
import type { ProposalDocument } from "../../../contract/documents.ts";
import { checkBasis } from "../../../services/ownership/basis.ts";
import type { RevisionBody } from "../../../services/desired-state.ts";
import { entriesFor, sharedDocument } from "../../../graph/documents/shared-documents.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { GraphStore } from "../../../graph/store.ts";

/** What has moved since the revision body was computed, a reason each; none: it may become a revision. `on`: only these devices count. */
export async function movedBasis(store: GraphStore, body: string, on?: readonly string[]): Promise<readonly string[]> {
  const { basis: whole } = await sharedDocument<RevisionBody>((digest) => store.documents.getText(digest), body);
  const basis = on === undefined ? whole : { ...whole, devices: entriesFor(whole.devices, on) };
  const state = await store.desiredState({
    devices: basis.devices.map((each) => each.device),
    services: basis.services.map((each) => each.name),
  });
  return checkBasis(state, basis);
}

/**
 * The body of a change that desired state has already and that only devices lack. It never becomes a revision, but what it
 * asserts holds only as long as what it was computed from.
 */
export async function assertedBody(store: GraphStore, plan: PlanRecord): Promise<string | undefined> {
  if (plan.direction !== "change" || plan.proposal === undefined || plan.body !== undefined) return undefined;
  const read = (digest: string): Promise<string> => store.documents.getText(digest);
  return (await sharedDocument<ProposalDocument>(read, plan.proposal)).body;
}

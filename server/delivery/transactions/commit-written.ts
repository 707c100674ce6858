/** Commits the revision of a transaction that has written its devices, when it is too late to call the plan stale. */
import { servicesOf } from "../../../graph/journal/check-body.ts";
import { isStoreError } from "../../../graph/store-error.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { CommitRequest } from "../../../graph/writes.ts";
import { rebaseStatuses } from "../../../services/ownership/rebase-statuses.ts";

/** The transaction's locks leave only the devices that it does not write free to change. Each retry needs a newer revision. */
export async function commitWritten(store: GraphStore, request: CommitRequest): Promise<{ readonly revision: number }> {
  let attempt = request;
  for (;;) {
    try {
      return await store.commitRevision(attempt);
    } catch (error) {
      if (!isStoreError(error, "stale-basis")) throw error;
      const state = await store.desiredState({ devices: [], services: servicesOf(request.body) });
      if (state.revision === attempt.statusesAt) throw error;
      attempt = { ...request, body: rebaseStatuses(request.body, state), statusesAt: state.revision };
    }
  }
}

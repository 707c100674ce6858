/** When the secrets key was last rotated. It is a condition of each device, because conditions survive a prune. */
import type { GraphStore } from "../../../graph/store.ts";
import type { Reason } from "../../../plan/review/reason.ts";
import { isFoundAfter } from "../../../graph/reads/condition-reads.ts";
import type { Moment } from "../../../graph/plans/plan-view.ts";

const REKEYED = "Rekeyed";

export async function recordRekeyed(store: GraphStore, id: string, keyId: string): Promise<void> {
  await store.recordCondition({
    subject: { kind: "device", id },
    type: REKEYED,
    status: "true",
    reason: "KeyRotated",
    message: `secrets are encrypted with key ${keyId}`,
    path: undefined,
    revision: await store.currentRevision(),
    observation: undefined,
  });
}

export async function rekeyedAt(store: GraphStore, id: string): Promise<string | undefined> {
  return (await store.condition({ kind: "device", id }, REKEYED))?.time;
}

/** The keys that the last rotation retired, and any rotations directly before it. None once those revisions are pruned. */
export async function retiredKeyIds(store: GraphStore, id: string): Promise<readonly string[]> {
  const before = (await store.condition({ kind: "device", id }, REKEYED))?.revision;
  return before === undefined ? [] : retiredBy(store, before + 1);
}

async function retiredBy(store: GraphStore, revision: number): Promise<readonly string[]> {
  const cause = (await store.revision(revision))?.cause;
  return cause?.kind === "rekey" ? [...cause.from, ...(await retiredBy(store, revision - 1))] : [];
}

/** An earlier plan holds fingerprints that no longer compare. A rotation marks all devices, so any one of the plan tells. */
export async function rekeyStaleness(
  store: GraphStore,
  opened: Moment,
  device: string | undefined,
): Promise<readonly Reason[]> {
  const rekeyed = device === undefined ? undefined : await store.condition({ kind: "device", id: device }, REKEYED);
  return rekeyed !== undefined && isFoundAfter(rekeyed, opened)
    ? [{ code: "key-rotated", message: "the secrets key was rotated after the plan was made" }]
    : [];
}

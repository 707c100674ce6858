/** When the secrets key was last rotated. It is a condition of each device, because conditions survive a prune. */
import type { GraphStore } from "./store.ts";

const REKEYED = "Rekeyed";

export async function recordRekeyed(store: GraphStore, id: string, keyId: string): Promise<void> {
  await store.recordCondition({
    subject: { kind: "device", id },
    type: REKEYED,
    status: "true",
    reason: "KeyRotated",
    message: `secrets are encrypted with key ${keyId}`,
    path: undefined,
    revision: undefined,
    observation: undefined,
  });
}

export async function rekeyedAt(store: GraphStore, id: string): Promise<string | undefined> {
  return (await store.condition({ kind: "device", id }, REKEYED))?.time;
}

/** An earlier plan holds fingerprints that no longer compare. A rotation marks all devices, so any one of the plan tells. */
export async function rekeyStaleness(
  store: GraphStore,
  opened: string,
  device: string | undefined,
): Promise<readonly string[]> {
  const time = device === undefined ? undefined : await rekeyedAt(store, device);
  return time !== undefined && time >= opened ? ["the secrets key was rotated after the plan was made"] : [];
}

/** The fleet activities of workflow tests. Lists are the real ones, on documents in memory. */
import { listSteps } from "../../server/base/list-steps.ts";
import type { ListActivities, RolloutActivities } from "../../contract/activities/fleet.ts";
import type { RolloutSchedule } from "../../contract/workflows/fleet.ts";
import { type ListStore, storeList } from "../../graph/documents/stored-list.ts";
import { notApplied } from "../../contract/temporal/cut-outcomes.ts";
import type { TransactionRecord } from "../../contract/transaction-record.ts";
import { transactionResult } from "../../server/delivery/transactions/transaction-result.ts";
import { type FakeDevice, sectionOf } from "./workflow-device.ts";

/** Every revision body of these tests, which is named `body-PLAN`. It needs no locks of its own. */
const EMPTY_BODY = JSON.stringify({
  basis: { devices: [], services: [], definitions: [] },
  devices: [],
  services: [],
  statuses: [],
  definitions: [],
});

export function memoryDocuments(): ListStore["documents"] {
  const texts: string[] = [];
  return {
    put: (text) => Promise.resolve(String(texts.push(text) - 1)),
    getText: (digest) => Promise.resolve(digest.startsWith("body-") ? EMPTY_BODY : texts[Number(digest)]!),
  };
}

export function deviceIds(name: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => `${name}-r${index}`);
}

const changeOf = (device: string) => ({ device, name: device, section: sectionOf("before", "after"), operations: 1 });

export async function scheduleOf(store: ListStore, batches: readonly (readonly string[])[]): Promise<RolloutSchedule> {
  const queue = batches.flatMap((ids, batch) => ids.map((device) => ({ ...changeOf(device), batch })));
  return {
    queue: await storeList(store, queue),
    devices: queue.length,
    batches: batches.length,
    canary: false,
    waitSeconds: 0,
  };
}

interface SmallPlans {
  /** The devices that were read. Undefined for a large plan. */
  readonly planned: (plan: string) => readonly string[] | undefined;
  readonly record: (transaction: string) => TransactionRecord | undefined;
}

/** `devicesOf` gives the devices of a plan. The rollout of a large one is the first device, then the others. */
export function fleetActivities(
  store: ListStore,
  devicesOf: (plan: string) => readonly FakeDevice[],
  small: SmallPlans,
): ListActivities & RolloutActivities {
  const idsOf = (plan: string): string[] => devicesOf(plan).map(({ id }) => id);
  return {
    ...listSteps(store),
    attemptDevices: ({ plan }) => Promise.resolve(idsOf(plan).map(changeOf)),
    forgetFinished: () => Promise.resolve(),
    async scheduleRollout({ plan }) {
      const ids = idsOf(plan);
      const planned = small.planned(plan);
      if (planned !== undefined) return { schedule: await scheduleOf(store, [planned]), devices: ids };
      const schedule = await scheduleOf(store, [ids.slice(0, 1), ids.slice(1)]);
      return { schedule: { ...schedule, canary: true, waitSeconds: 1 }, devices: await storeList(store, ids) };
    },
    concludeRollout({ plan }) {
      const applied = devicesOf(plan).filter(({ running }) => running === "after").length;
      const outcomes = (small.planned(plan) ? idsOf(plan).sort() : []).flatMap((id) => {
        const record = small.record(`${plan}/${id}`);
        return record ? transactionResult(record).outcomes : notApplied(id, "not started");
      });
      return Promise.resolve({ applied, failed: idsOf(plan).length - applied, outcomes });
    },
  };
}

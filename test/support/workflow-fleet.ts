/** The fleet activities of workflow tests. Lists are the real ones, on documents in memory. */
import { listSteps } from "../../server/list-steps.ts";
import type { ListActivities, RolloutActivities } from "../../contract/activities/fleet.ts";
import type { RolloutSchedule } from "../../contract/workflows/fleet.ts";
import { type ListStore, storeList } from "../../graph/documents/stored-list.ts";
import { type FakeDevice, sectionOf } from "./workflow-device.ts";

export function memoryDocuments(): ListStore["documents"] {
  const texts: string[] = [];
  return {
    put: (text) => Promise.resolve(String(texts.push(text) - 1)),
    getText: (digest) => Promise.resolve(texts[Number(digest)]!),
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

/** `devicesOf` gives the devices of a plan. Its rollout is the first device, then the others. */
export function fleetActivities(
  store: ListStore,
  devicesOf: (plan: string) => readonly FakeDevice[],
): ListActivities & RolloutActivities {
  const idsOf = (plan: string): string[] => devicesOf(plan).map(({ id }) => id);
  return {
    ...listSteps(store),
    attemptDevices: ({ plan }) => Promise.resolve(idsOf(plan).map(changeOf)),
    forgetFinished: () => Promise.resolve(),
    async scheduleRollout({ plan }) {
      const ids = idsOf(plan);
      const schedule = await scheduleOf(store, [ids.slice(0, 1), ids.slice(1)]);
      return { schedule: { ...schedule, canary: true, waitSeconds: 1 }, devices: await storeList(store, ids) };
    },
    concludeRollout({ plan }) {
      const applied = devicesOf(plan).filter(({ running }) => running === "after").length;
      return Promise.resolve({ applied, failed: idsOf(plan).length - applied, outcomes: [] });
    },
  };
}

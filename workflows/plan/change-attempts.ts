/** The work of a change's workflow that contacts devices. */
import { proxyActivities } from "@temporalio/workflow";
import type { Attempt, ChangeActivities, Comparison } from "../../contract/activities/change.ts";
import type { DeviceReference } from "../../contract/device-reference.ts";
import { changeControl, control, readFrom } from "../activity-proxies.ts";
import { recordUnreachable } from "../devices/record-reach.ts";
import { named } from "../display/ui-text.ts";
import { readEach } from "../read/read-devices.ts";
import { readAndCompare } from "../read/second-comparison.ts";

const ONCE = { retry: { maximumAttempts: 1 } };

/** False if it failed. A device is probed first, because failed planning would leave a failed workflow. */
export async function tryToPlan(attempt: Attempt): Promise<boolean> {
  try {
    for (const device of await changeControl.beginAttempt(attempt)) await probe(attempt, device);
    await proxyActivities<ChangeActivities>({ ...control, ...ONCE, ...named(attempt.label) }).makeNextPlan(attempt);
    return true;
  } catch {
    await changeControl.failAttempt(attempt);
    return false;
  }
}

async function probe({ plan }: Attempt, device: DeviceReference): Promise<void> {
  try {
    await readFrom(`login to ${device.name} for ${plan}`, device, ONCE).observeDevice({ device });
  } catch (error) {
    await recordUnreachable(device.id, error);
    throw error;
  }
}

/** A device without a read is not compared, which fails a check. */
export async function compareState({ plan, submission, devices, prefixes }: Comparison): Promise<void> {
  const job = { kind: "state", submission, query: { tables: true, prefixes } } as const;
  const key = `${plan}/${submission}`;
  await readAndCompare({ plan, key, job, devices, read: (each, due) => readEach(each, due).catch(() => []) });
}

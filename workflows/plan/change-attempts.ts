/** The work of a change's workflow that contacts devices. */
import { proxyActivities } from "@temporalio/workflow";
import type { Attempt, ChangeActivities, Comparison } from "../../contract/activities/change.ts";
import type { DeviceReference } from "../../contract/device-reference.ts";
import { changeControl, control, readFrom, stateControl } from "../activity-proxies.ts";
import { recordUnreachable } from "../devices/record-reach.ts";
import { named } from "../display/ui-text.ts";
import { failureText } from "../failure-text.ts";
import { readEach } from "../read/read-devices.ts";

const ONCE = { retry: { maximumAttempts: 1 } };

/** Returns the error, if it failed. A device is probed first, because failed planning would leave a failed workflow. */
export async function tryToPlan(attempt: Attempt): Promise<string | undefined> {
  try {
    for (const device of await changeControl.beginAttempt(attempt)) await probe(attempt, device);
    await proxyActivities<ChangeActivities>({ ...control, ...ONCE, ...named(attempt.label) }).makeNextPlan(attempt);
    return undefined;
  } catch (error) {
    await changeControl.failAttempt(attempt);
    return failureText(error).message;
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
  const reads = await readEach(job, devices).catch(() => []);
  await stateControl.compareAgain({ plan, reads, key: `${plan}/${submission}` });
}

import { unmanagedChanges } from "../../../plan/device/scope/unmanaged-changes.ts";
import { readFingerprints } from "../../../server/inventory/devices/accepted-unmanaged.ts";
import type { DeviceAttempt, Snapshot } from "./device-attempt.ts";

/** Have the device's unmanaged nodes changed since the plan was made? */
export async function hasOtherUnmanaged(
  { approved, device, services }: DeviceAttempt,
  { read }: Snapshot,
): Promise<boolean> {
  const { documents } = services;
  const planned = await readFingerprints((digest) => documents.get(digest), approved.plannedScope);
  return unmanagedChanges(planned, await documents.unmanagedFingerprints(device, approved.profile, read)).length > 0;
}

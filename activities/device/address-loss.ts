/** Refuses a change after which a port would lack an address that the change does not remove. */
import type { DataTree } from "../../model/tree.ts";
import { lostSecondaries, removedAddresses } from "../../plan/cli/access/secondary-addresses.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { type DeviceConnection, canTraceSession } from "../../providers/capability.ts";
import { RefusedError } from "../../server/base/refused-error.ts";

export async function refuseAddressLoss(
  connection: DeviceConnection,
  { shell, options }: DeviceProfile,
  before: DataTree,
  after: DataTree,
): Promise<void> {
  if (shell?.access === undefined || !canTraceSession(connection) || options?.["promoteSecondaries"] === "true") return;
  const removed = removedAddresses(shell.access, before, after);
  if (removed.length === 0) return;
  const problems = lostSecondaries(removed, await connection.readPorts(shell.access));
  if (problems.length === 0) return;
  throw new RefusedError(
    `${problems.join("; ")}. Nothing was sent. Remove all addresses of that subnet, and add the desired ones in a second plan. ` +
      "Or set the sysctl net.ipv4.conf.all.promote_secondaries=1 on the device, and state that with tenure device set --provider-option promoteSecondaries=true",
    [],
  );
}

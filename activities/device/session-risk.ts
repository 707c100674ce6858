/** What a change to a CLI device means for the session that sends it. */
import type { DataTree } from "../../model/tree.ts";
import { NO_RISK, type SessionRisk, addressRisk, sessionRisk } from "../../plan/cli/access/session-guard.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { type DeviceConnection, canTraceSession } from "../../providers/capability.ts";

export async function readSessionRisk(
  connection: DeviceConnection,
  { shell }: DeviceProfile,
  before: DataTree,
  after: DataTree,
): Promise<SessionRisk> {
  if (!canTraceSession(connection)) return NO_RISK;
  if (shell?.access === undefined) return addressRisk(before, connection.address);
  return sessionRisk(shell.access, await connection.traceSession(shell.access), before, after);
}

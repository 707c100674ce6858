/** What a change to a CLI device means for the session that sends it. */
import type { DataTree } from "../../model/tree.ts";
import { inferredRisk } from "../../plan/cli/access/inferred-risk.ts";
import {
  NO_RISK,
  type SessionRisk,
  addressRisk,
  joinedRisks,
  sessionRisk,
} from "../../plan/cli/access/session-guard.ts";
import type { Gap } from "../../plan/cli/order/gaps.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { type DeviceConnection, canTraceSession } from "../../providers/capability.ts";
import { withOverrides } from "./device-session.ts";
import type { SectionRequest } from "./section-request.ts";

/** By the path that the device reports, and by the roles of its lines. */
export async function plannedRisk(
  { connection, knowledge, target, access, observed }: SectionRequest,
  expected: DataTree,
  gaps?: readonly Gap[],
): Promise<SessionRisk> {
  const profile = withOverrides(knowledge.profile, target.device);
  return joinedRisks(
    await readSessionRisk(connection, profile, observed.tree, expected),
    inferredRisk(profile, access, observed.tree, expected, gaps),
  );
}

export async function readSessionRisk(
  connection: DeviceConnection,
  profile: DeviceProfile,
  before: DataTree,
  after: DataTree,
): Promise<SessionRisk> {
  return (await sessionRiskOf(connection, profile))(before, after);
}

/** Asks the device for the session's path once, for any number of changes. */
export async function sessionRiskOf(
  connection: DeviceConnection,
  { shell: { access } = {} }: DeviceProfile,
): Promise<(before: DataTree, after: DataTree) => SessionRisk> {
  if (!canTraceSession(connection)) return () => NO_RISK;
  if (access === undefined) return (before) => addressRisk(before, connection.address);
  const route = await connection.traceSession(access);
  return (before, after) => sessionRisk(access, route, before, after);
}

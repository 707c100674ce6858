/** The capability of asking a device how the present session reaches it. */
import type { SessionRoute } from "../plan/cli/access/session-route.ts";
import type { AccessRules } from "../plan/device/profile/cli-access.ts";
import type { DeviceConnection } from "./capability.ts";

export interface TraceSession {
  readonly traceSession: (rules: AccessRules) => Promise<SessionRoute>;
}

export function canTraceSession(connection: DeviceConnection): connection is DeviceConnection & TraceSession {
  return "traceSession" in connection;
}

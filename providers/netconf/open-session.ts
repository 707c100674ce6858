/** Opens a NETCONF session on an endpoint. */
import type { ConnectRequest } from "../capability.ts";
import { type NetconfSession, openNetconfSession } from "./client/netconf-session.ts";

export function openSession({
  endpoint,
  credentials,
  profile,
  signal,
  deadline,
}: ConnectRequest): Promise<NetconfSession> {
  if (endpoint.kind !== "ssh") throw new RangeError("NETCONF needs an SSH endpoint");
  const { lineFeedAfterHello, timeouts } = profile;
  return openNetconfSession({ ssh: { ...endpoint, credentials }, lineFeedAfterHello, timeouts, signal, deadline });
}

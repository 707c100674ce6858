/**
 * The NETCONF provider: a device's announced modules, its running configuration, and - where it has a candidate and
 * confirmed commits with persist ids - the two-phase write that transactions are made of. Each connection is one
 * session that lives as long as one activity attempt.
 */
import type { ConnectRequest, DeviceConnection, FetchSchemas, Provider } from "../capability.ts";
import type { TwoPhaseWrite } from "../write.ts";
import type { ReadConfig } from "../read.ts";
import type { ProviderRegistry } from "../registry.ts";
import { openNetconfSession } from "./client/netconf-session.ts";
import { fetchModules } from "./fetch-modules.ts";
import { netconfProfiles } from "./profiles.ts";
import { twoPhaseWrite } from "./two-phase-write.ts";
import { readDatastore } from "./read-datastore.ts";

export const netconfProvider: Provider = {
  name: "netconf",
  profiles: netconfProfiles,
  connect: connectNetconf,
};

export function register(registry: ProviderRegistry): void {
  registry.register(netconfProvider);
}

async function connectNetconf(
  request: ConnectRequest,
): Promise<DeviceConnection & FetchSchemas & ReadConfig & Partial<TwoPhaseWrite>> {
  let hostKeySha256 = request.hostKey.kind === "pinned" ? request.hostKey.sha256 : "";
  const { hostKey } = request;
  const session = await openNetconfSession({
    ssh: {
      host: request.host,
      port: request.port,
      credentials: request.credentials,
      hostKey:
        hostKey.kind === "accept-new"
          ? {
              kind: "accept-new",
              onAccept: (sha256) => {
                hostKey.onAccept(sha256);
                hostKeySha256 = sha256;
              },
            }
          : hostKey,
    },
    lineFeedAfterHello: request.profile.lineFeedAfterHello,
    signal: request.signal,
    deadline: request.deadline,
  });
  const { capabilities } = session;
  const connection: DeviceConnection & FetchSchemas & ReadConfig = {
    target: session.target,
    address: session.address,
    hostKeySha256,
    announcement: [...capabilities.uris].sort(),
    close: () => session.close(),
    fetchSchemas: () => fetchModules(session),
    readConfig: (schema) => readDatastore(session, request.profile, "running", schema),
  };
  return capabilities.candidate && capabilities.confirmedCommit === "1.1"
    ? {
        ...connection,
        ...twoPhaseWrite(session, request.profile, (datastore, schema) =>
          readDatastore(session, request.profile, datastore, schema),
        ),
      }
    : connection;
}

/**
 * The NETCONF provider: a device's announced modules, its running configuration, and - where it has a candidate and
 * confirmed commits with persist ids - the two-phase write that transactions are made of. Each connection is one
 * session that lives as long as one activity attempt.
 */
import type { ConnectRequest, DeviceConnection, FetchModule, ListModules, Provider } from "../capability.ts";
import type { TwoPhaseWrite, WriteConfig } from "../write.ts";
import type { ReadConfig } from "../read.ts";
import type { ProviderRegistry } from "../registry.ts";
import { netconfDiscovery } from "./discovery.ts";
import { netconfWriter } from "./netconf-writer.ts";
import { openSession } from "./open-session.ts";
import { netconfProfiles } from "./profiles.ts";
import { twoPhaseWrite } from "./two-phase-write.ts";
import { readDatastore } from "./read-datastore.ts";

export const netconfProvider: Provider = {
  name: "netconf",
  defaultPorts: { ssh: 830 },
  profiles: netconfProfiles,
  connect: connectNetconf,
};

export function register(registry: ProviderRegistry): void {
  registry.register(netconfProvider);
}

type NetconfConnection = DeviceConnection & ListModules & FetchModule & ReadConfig & WriteConfig;

async function connectNetconf(request: ConnectRequest): Promise<NetconfConnection & Partial<TwoPhaseWrite>> {
  const session = await openSession(request);
  const { capabilities } = session;
  const connection: NetconfConnection = {
    target: session.target,
    address: session.address,
    ssh: session.ssh,
    announcement: [...capabilities.uris].sort(),
    close: () => session.close(),
    ...netconfDiscovery(session, request.profile),
    writer: (profile) => netconfWriter(session, profile),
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

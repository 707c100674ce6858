/** The NETCONF provider. Each connection is one session. */
import { EventEmitter } from "node:events";
import type { ConnectRequest, DeviceConnection, FetchModule, ListModules, Provider } from "../capability.ts";
import type { WriteConfig } from "../write.ts";
import type { ReadConfig } from "../read.ts";
import type { ReadState } from "../read-state.ts";
import type { ProviderRegistry } from "../registry.ts";
import { netconfDiscovery } from "./discovery.ts";
import { netconfWriter } from "./netconf-writer.ts";
import { openSession } from "./open-session.ts";
import { netconfProfiles } from "./profiles.ts";
import { readChangedRunning, readDatastore } from "./read-datastore.ts";
import { readState } from "./read-state.ts";
import type { WatchConfig } from "../subscribe.ts";
import { watchConfig } from "./watch-config.ts";

export const netconfProvider: Provider = {
  name: "netconf",
  defaultPorts: { ssh: 830, tls: 6513 },
  profiles: netconfProfiles,
  connect: connectNetconf,
};

export function register(registry: ProviderRegistry): void {
  registry.register(netconfProvider);
}

type NetconfConnection = DeviceConnection &
  ListModules &
  FetchModule &
  ReadConfig &
  ReadState &
  WriteConfig &
  WatchConfig;

async function connectNetconf(request: ConnectRequest): Promise<NetconfConnection> {
  const notifications = new EventEmitter();
  const session = await openSession(request, { onNotification: (message) => notifications.emit("message", message) });
  const { capabilities } = session;
  return {
    target: session.target,
    address: session.address,
    localAddress: session.localAddress,
    ssh: session.ssh,
    announcement: [...capabilities.uris].sort(),
    close: () => session.close(),
    ...netconfDiscovery(session, request.profile),
    writer: (profile) => netconfWriter(session, profile),
    readState: (schema, path) => readState(session, request.profile, schema, path),
    watchConfig: () => watchConfig(session, notifications),
    readConfig: (schema) => readDatastore(session, request.profile, "running", schema),
    readChangedConfig: (schema, known) => readChangedRunning(session, request.profile, schema, known),
  };
}

/** The NETCONF provider. Each connection is one session. */
import { EventEmitter } from "node:events";
import type { ConnectRequest, DeviceConnection, FetchModule, ListModules, Provider } from "../capability.ts";
import type { WriteConfig } from "../write.ts";
import type { ReadConfig } from "../read.ts";
import { type ReadState, stateRead, stateReadOptions } from "../read-state.ts";
import type { ProviderRegistry } from "../registry.ts";
import { netconfDiscovery } from "./discovery.ts";
import { netconfWriter } from "./netconf-writer.ts";
import { openSession } from "./open-session.ts";
import { netconfProfiles } from "./profiles.ts";
import { readChangedRunning, readDatastore } from "./read-datastore.ts";
import type { WatchConfig } from "../subscribe.ts";
import { watchConfig } from "./watch-config.ts";
import type { ReadTree } from "../../codec/data-scope.ts";
import { XmlDataReader } from "../../codec/xml/data-from-xml.ts";
import { type XmlElement, xmlElement, xmlTextElement } from "../../codec/xml/xml-element.ts";
import { type PathPattern, type PatternStep, keyOf, patternSteps } from "../../model/paths/path-pattern.ts";
import type { LeafSchema, Schema } from "../../model/schema.ts";
import { simpleTypesOf } from "../../model/values/canonical-value.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import type { NetconfSession } from "./client/netconf-session.ts";
import { getState } from "./client/operations.ts";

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

/** Reads operational state with `<get>` and a subtree filter (RFC 6241, 6 and 7.7). */
async function readState(
  session: NetconfSession,
  profile: DeviceProfile,
  schema: Schema,
  path: PathPattern,
): Promise<ReadTree> {
  const dataReader = new XmlDataReader(schema, stateReadOptions(profile));
  await getState(session, { filter: subtreeFilter(patternSteps(schema, path)), dataReader });
  return stateRead(dataReader.result(), session.target);
}

function subtreeFilter([step, ...below]: readonly PatternStep[]): readonly XmlElement[] {
  if (step === undefined) return [];
  const { node, segment } = step;
  const keys = (node.kind === "list" ? node.keys : []).flatMap((leaf) => {
    const name = { namespace: leaf.namespace, name: leaf.name };
    const value = hasPrefixes(leaf) ? "" : (keyOf(segment, leaf.name) ?? "");
    if (value.trim() !== "") return [xmlTextElement(name, value)];
    // A server need not return keys that were not selected. In the last step, selecting one would exclude the rest.
    return below.length === 0 ? [] : [xmlElement(name)];
  });
  return [xmlElement({ namespace: node.namespace, name: node.name, children: [...keys, ...subtreeFilter(below)] })];
}

/** Servers that match content as text miss a value with another XML prefix, so such a key is not filtered on. */
function hasPrefixes({ type }: LeafSchema): boolean {
  return simpleTypesOf(type).some(({ kind }) => kind === "identityref" || kind === "instance-identifier");
}

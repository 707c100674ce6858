/** The ports of a device's desired configuration, with their owners. */
import type { PortSettings, PortView } from "../../../contract/api/ports/routes.ts";
import { canonicalJson, digestOf } from "../../../graph/canonical-json.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { type InterfaceSpec, isRouted } from "../../../resources/kinds/interface.ts";
import { vlanRanges } from "../../../resources/kinds/notation.ts";
import { trunkOf } from "../../../resources/mapping/trunk-vlans.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import { type PortOwner, editObstacle, portOwners } from "../../../services/ports/port-owners.ts";
import {
  type DeviceVlan,
  type Port,
  type PortDevice,
  desiredSource,
  hasPorts,
  readPorts,
  readVlans,
} from "../../../services/ports/read-ports.ts";
import { parametersWithoutWhen } from "../../../services/ports/splits.ts";
import type { CacheKind } from "../../base/caches.ts";
import { desiredNow } from "../../inventory/devices/current-desired.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { providerConfigs } from "../changes/provider-configs.ts";
import { discoveryTargets } from "../services/discovery.ts";

export interface DesiredPorts {
  readonly unavailable?: "not-imported" | "no-kind";
  readonly ports: readonly PortView[];
  readonly vlans: readonly DeviceVlan[];
}

const PORTS: CacheKind<DesiredPorts> = { name: "desired-ports", bytes: ({ ports }) => 600 * ports.length };

/** Undefined if the device is not imported. */
export async function portDevice(context: ServerContext, { id }: DeviceRecord): Promise<PortDevice | undefined> {
  const target = await (await discoveryTargets(context))(id);
  return target && { target, providerConfigs: await providerConfigs(await desiredNow(context.store)) };
}

/** Differs whenever the device's desired ports may. */
export async function portsStamp({ store }: ServerContext, record: DeviceRecord): Promise<string> {
  return JSON.stringify([record.id, await store.currentRevision(), record.chosenProfile, record.providerConfigRef]);
}

export async function desiredPorts(context: ServerContext, record: DeviceRecord): Promise<DesiredPorts> {
  return context.caches.load(PORTS, await portsStamp(context, record), () => readDesired(context, record));
}

async function readDesired(context: ServerContext, record: DeviceRecord): Promise<DesiredPorts> {
  const device = await portDevice(context, record);
  if (device === undefined) return { unavailable: "not-imported", ports: [], vlans: [] };
  const source = desiredSource(device);
  if (!hasPorts(source)) return { unavailable: "no-kind", ports: [], vlans: [] };
  const ports = readPorts(source);
  const owners = portOwners(ports, device.target);
  const services = new Map((await context.store.services()).map((each) => [each.name, each]));
  return {
    ports: ports.map((port) => portView(port, owners.get(port.name) ?? [], services)),
    vlans: readVlans(source),
  };
}

function portView(port: Port, owners: readonly PortOwner[], services: ReadonlyMap<string, ServiceState>): PortView {
  const { name, spec } = port;
  const documents = owners.flatMap(({ service }) => services.get(service) ?? []);
  const stated = documents.map((each) => [each.name, parametersWithoutWhen(each)]);
  return {
    name,
    desired: settingsOf(port),
    owners,
    obstacle: editObstacle(port, owners),
    digest: digestOf(canonicalJson({ spec: JSON.stringify(spec ?? {}), stated })),
  };
}

export function settingsOf({ spec, unread, unreadFields, followsLag }: Port): PortSettings {
  if (spec === undefined) return { unread, addresses: [] };
  const { description, enabled, switchport, vrf } = spec;
  const trunk = trunkOf(spec);
  return {
    description,
    enabled,
    mode: modeOf(spec),
    accessVlan: switchport?.mode === "access" ? switchport.vlan : undefined,
    trunkVlans: Array.isArray(trunk?.vlans) ? vlanRanges(trunk.vlans) : trunk?.vlans,
    nativeVlan: trunk?.nativeVlan,
    tag: spec.vlan,
    addresses: [...spec.ipv4, ...spec.ipv6],
    vrf,
    unreadVlans: unreadFields["switchport"],
    unreadAddresses: unreadFields["ipv4"] ?? unreadFields["ipv6"],
    ...(followsLag && { followsLag }),
  };
}

function modeOf(spec: InterfaceSpec): PortSettings["mode"] {
  return spec.switchport?.mode ?? (isRouted(spec) ? "routed" : undefined);
}

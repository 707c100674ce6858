/** The ports of a configuration, as the Interface kind reads them. */
import { sortNaturally } from "../../model/natural-order.ts";
import { capabilitiesOf } from "../../resources/families.ts";
import type { InterfaceSpec } from "../../resources/kinds/interface.ts";
import type { ConfigView } from "../../resources/mapping/mapping.ts";
import { readResources } from "../../resources/read-resources.ts";
import { resourceSource } from "../discovery/discover-device.ts";
import type { ResourceSource } from "../discovery/resource-candidates.ts";
import type { DiscoveryTarget, ProofOptions } from "../discovery/trials.ts";
import type { DesiredDevice } from "../desired-state.ts";
import { SubmissionView } from "../resources/desired-view.ts";
import { idsOf, statedBridges } from "../resources/stated-bridges.ts";

export const INTERFACE = "Interface";

export interface Port {
  readonly name: string;
  /** Undefined if the kind cannot express the port. */
  readonly spec: InterfaceSpec | undefined;
  /** Why it has no `spec`. */
  readonly unread?: string;
  /** The fields that `spec` may lack or understate, each with the reason. */
  readonly unreadFields: Readonly<Record<string, string>>;
  /** The device copies its switchport settings from its LAG. */
  readonly followsLag: boolean;
  /** Paths of the subtrees that make it up. */
  readonly nodes: readonly string[];
}

export interface DeviceVlan {
  readonly id: number;
  readonly name?: string | undefined;
}

export interface PortDevice extends Pick<ProofOptions, "providerConfigs"> {
  readonly target: DiscoveryTarget;
}

export function desiredSource(device: PortDevice, desired: DesiredDevice = device.target.desired): ResourceSource {
  return sourceOf(device, new SubmissionView(device.target.schema, desired));
}

export function sourceOf(device: PortDevice, view: ConfigView): ResourceSource {
  const { schema, services } = device.target;
  return resourceSource(device.target, { schema, desired: view, bridgeIds: idsOf(statedBridges(services)) }, device);
}

export function hasPorts({ family }: ResourceSource): boolean {
  return capabilitiesOf(family).has(INTERFACE);
}

/** `PORT.0` means the port itself. */
export function portName(name: string): string {
  return name.replace(/\.0$/u, "");
}

/** In natural order. */
export function readPorts({ family, config, providerConfig }: ResourceSource): readonly Port[] {
  const { found, unread } = readResources(INTERFACE, family, config, providerConfig);
  const ports = new Map<string, Port>();
  for (const each of found.values()) {
    const spec = each.spec as InterfaceSpec;
    const name = portName(spec.name);
    const followsLag = each.redundant?.().includes("switchport") === true;
    const nodes = each.nodes.map(({ text }) => text);
    ports.set(name, { name, spec, unreadFields: each.unreadFields ?? {}, followsLag, nodes });
  }
  for (const each of unread) {
    const name = portName(each.name);
    const nodes = each.nodes.map(({ text }) => text);
    ports.set(name, { name, spec: undefined, unread: each.reason, unreadFields: {}, followsLag: false, nodes });
  }
  return sortNaturally([...ports.values()], ({ name }) => name);
}

export function readVlans({ family, config, providerConfig }: ResourceSource): readonly DeviceVlan[] {
  const { found } = readResources("VLAN", family, config, providerConfig);
  const vlans = [...found.values()].map(({ spec }) => spec as DeviceVlan);
  return vlans.map(({ id, name }) => ({ id, name })).sort((a, b) => a.id - b.id);
}

/** The names of a VLAN in a MAC-VRF, and the bridge of an IRB unit. */
import type { ResourceRequest } from "../../family.ts";
import type { VlanSpec } from "../../kinds/network.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { refuseRename } from "../../mapping/stated-names.ts";
import { grouped } from "../../../model/grouped.ts";
import {
  INSTANCE,
  VLAN_LISTS,
  allVlans,
  inLists,
  instancesOf,
  isKnownVlan,
  isMacVrf,
  macVrfOf,
  vlanEntriesNamed,
  vlansWithId,
} from "./network.ts";

export const DOMAIN_LISTS = ["configuration", INSTANCE].map((each) => `${each}/bridge-domains/domain`);

const domainsWithId = inLists(DOMAIN_LISTS, (domain) => [domain.value("vlan-id")]);
const bridgesWithGateway = inLists([...VLAN_LISTS, ...DOMAIN_LISTS], (bridge) => [gatewayLeaf(bridge).value("")]);

type Names = Pick<VlanSpec, "bridge" | "instance">;

export function usualNames(id: number): Readonly<Record<keyof Names, string>> {
  return { bridge: `vlan${String(id)}`, instance: `vlan-${String(id)}` };
}

/** An existing VLAN stays in its switch, under its name. */
export function refuseOtherNames({ root, spec }: ResourceRequest<Names>, vlan: ConfigNode): void {
  refuseRename(root, "bridge", { stated: spec.bridge, present: vlan.key });
  const instance = macVrfOf(vlan);
  refuseRename(root, "instance", { stated: spec.instance, present: instance });
  if (instance === undefined && spec.instance !== undefined)
    root.refuse(
      "InvalidArgument",
      "instance",
      `${vlan.key} is in the default switch; omit instance, or remove it first`,
    );
}

/** A new VLAN would renumber the one that has its name. In another switch, ports could not tell the two apart. */
export function refuseTakenName({ root, spec }: ResourceRequest<Names>, id: number): void {
  if (spec.bridge === undefined) return;
  for (const vlan of vlanEntriesNamed(root, spec.bridge)) {
    const other = vlan.value("vlan-id");
    if (other === undefined || other === String(id)) continue;
    root.refuse("InvalidArgument", "bridge", `${spec.bridge} is VLAN ${other}; give another name, or remove it first`);
  }
}

/** Waits for the MAC-VRF of a new VLAN. It does not depend on it, because the MAC-VRF's service depends on the VLAN. */
export function awaitMacVrf(instance: ConfigNode): boolean {
  if (!instance.exists("instance-type")) instance.for("instance").waitFor(`MAC-VRF ${instance.key}`);
  else if (!isMacVrf(instance)) instance.refuse("InvalidArgument", "instance", `${instance.key} is no MAC-VRF`);
  return isMacVrf(instance);
}

export function isVlanBased(instance: ConfigNode): boolean {
  return instance.value("service-type") === "vlan-based";
}

export function refuseSecondVlan(instance: ConfigNode, vlan: ConfigNode): void {
  const other = isVlanBased(instance) ? instance.entries("vlans/vlan").find(({ key }) => key !== vlan.key) : undefined;
  if (other !== undefined)
    instance.refuse("InvalidArgument", "instance", `the vlan-based MAC-VRF ${instance.key} already has ${other.key}`);
}

/** The leaf of a VLAN or bridge domain that names its IRB unit. */
export function gatewayLeaf(bridge: ConfigNode): ConfigNode {
  return bridge.at(bridge.name === "domain" ? "routing-interface" : "l3-interface");
}

function domainsOf(root: ConfigNode): ConfigNode[] {
  return instancesOf(root).flatMap(({ node }) => node.entries("bridge-domains/domain"));
}

/** The bridges that the `vlan` of an IRB unit can name: the VLANs, and the bridge domains whose ID no other has. */
export function routableBridges(root: ConfigNode): ConfigNode[] {
  const vlans = allVlans(root);
  const domains = domainsOf(root).filter((each) => each.number("vlan-id") !== undefined);
  if (domains.length === 0) return vlans;
  const byId = grouped([...vlans, ...domains], (each) => each.value("vlan-id") ?? "");
  return [...vlans, ...domains.filter((each) => byId.get(each.value("vlan-id") ?? "")?.length === 1)];
}

/** The last of the `routableBridges` with this ID. */
export function routableBridge(root: ConfigNode, id: number): ConfigNode | undefined {
  const domains = domainsWithId(root, id);
  return vlansWithId(root, id).at(-1) ?? (domains.length === 1 ? domains[0] : undefined);
}

/** It is one of the `routableBridges`, and has an ID. */
export function isRoutable(root: ConfigNode, bridge: ConfigNode): boolean {
  const id = bridge.number("vlan-id");
  if (id === undefined) return false;
  return bridge.name === "domain" ? routableBridge(root, id)?.text === bridge.text : isKnownVlan(root, bridge);
}

/** The VLAN or bridge domain that names the unit, in any instance. */
export function bridgeOfGateway(root: ConfigNode, unit: string): ConfigNode | undefined {
  return bridgesWithGateway(root, unit)[0];
}

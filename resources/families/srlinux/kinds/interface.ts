import { type Capability, type Found, type ResourceRequest, type Unread, ownedNodesOnly } from "../../../family.ts";
import { IP_VERSIONS, type IpVersion } from "../../../kinds/fields.ts";
import { type InterfaceSpec, carriedVlans, ianaTypeOf, isRouted, splitName, tagOf } from "../../../kinds/interface.ts";
import type { ConfigNode, EntryKeys } from "../../../mapping/config-node.ts";
import {
  markPrimary,
  primaryFirst,
  warnOfDynamicAddresses,
  warnOfVirtualAddresses,
} from "../../../mapping/interface-addresses.ts";
import { unreadFields } from "../../../mapping/unread-fields.ts";
import { plainFields, textLeaf } from "../../../mapping/plain-fields.ts";
import { configSchema } from "../config.ts";
import { type InterfaceLayout, interfaceLayout } from "../layout.ts";
import { PortMtu } from "../mtu.ts";
import { INTERFACE, Instances, TAG, joinBridge, joinVrf, subinterfaceName, vrfOf } from "../network.ts";
import { interfaceStatus } from "../status.ts";
import {
  UNTAGGED,
  dropBindings,
  enableTagging,
  isBridged,
  isTagging,
  nameIn,
  onlyBridged,
  readSwitchport,
  setSwitchport,
  trunkVlan,
  unusualIndexes,
} from "../switchport.ts";
import { adminState, isEnabled } from "../values.ts";
import { MEMBER_OF } from "./lag.ts";
import { hasVirtualRouter, readAnycast, setAnycast } from "../anycast.ts";

const PLAIN = plainFields({ description: textLeaf("description") });

export const interfaceCapability: Capability<InterfaceSpec> = {
  read({ root }) {
    const instances = new Instances(root);
    return root.entries(INTERFACE).flatMap((port) => readPort(port, new PortMtu(root, port), instances));
  },
  ensure(request) {
    const { root, spec, previous, providerConfig } = request;
    const { port: name, unit } = splitName(spec.name);
    const port = root.for("name").at(INTERFACE, name).share();
    const subinterface = port.at("subinterface", unit);
    const own = unit === 0 ? port : subinterface.share();
    PLAIN.write(own, spec);
    if (spec.enabled !== undefined) setEnabled(own.for("enabled"), request);
    if (unit === 0 && name.startsWith("ethernet-"))
      port.set("ethernet/port-speed", configSchema.parse(providerConfig).portSpeed);
    const lag = port.value(MEMBER_OF);
    if (lag !== undefined && !port.entries("subinterface")[0] && (unit > 0 || isRouted(spec) || spec.switchport))
      root.refuse("InvalidArgument", "name", `${name} is a member of ${lag}; configure that instead`);
    if (unit === 0) dropBindings(request, port);
    if (unit > 0) setVlan(port, request);
    const bridged = spec.switchport && setSwitchport(port.for("switchport"), request, new Instances(root));
    if (request.exclusive === true && spec.switchport?.mode === "trunk" && spec.switchport.vlans !== undefined)
      onlyBridged(port.for("switchport"), bridged ?? [], new Instances(root));
    new PortMtu(root, port).set(request, bridged ?? []);
    if (!isRouted(spec) && !isUnnumbered(port, request)) return;
    if (isSwitched(root, port, subinterface))
      root.refuse("InvalidArgument", "name", `${spec.name} is a switchport; delete its bridged subinterface first`);
    // With tagging, subinterface 0 would need a tag.
    if (unit === 0 && previous?.switchport?.mode === "trunk" && port.entries("subinterface").length === 0)
      port.drop("vlan-tagging");
    for (const version of IP_VERSIONS)
      setAddresses(request, subinterface.share().for(version).at(version), spec[version]);
    setAnycast(subinterface.for("anycastGateway"), request);
    warnOfVirtualAddresses(request);
    joinVrf(root, spec.vrf, nameIn(port, subinterface), previous?.vrf !== undefined);
  },
  exclusive(request, field) {
    const { root, spec } = request;
    warnOfDynamicAddresses(request, field);
    const { port: name, unit } = splitName(spec.name);
    const port = root.at(INTERFACE, name);
    if (field !== "switchport.vlans") port.at("subinterface", unit).exclusive([`${field}/address`]);
  },
  delete: ownedNodesOnly,
  layoutSchema: interfaceLayout,
  status: interfaceStatus,
  notes: { mtu: "ip-mtu or l2-mtu; port mtu + 14 (trunk: 18)", switchport: "bridged subinterfaces; not vlans: all" },
};

function readPort(port: ConfigNode, mtu: PortMtu, instances: Instances): (Found<InterfaceSpec> | Unread)[] {
  const subinterfaces = port.entries("subinterface");
  const memberships = (subinterface: ConfigNode): ConfigNode[] =>
    [instances.routed, instances.bridged].flatMap((members) => members.get(nameIn(port, subinterface))?.entry ?? []);
  const plain: InterfaceSpec = {
    name: port.key,
    ...PLAIN.read(port),
    enabled: isEnabled(port) && !isShutBelow(port),
    ...routing(port, port.at("subinterface", 0), instances),
  };
  const switchport = isRouted(plain) ? undefined : readSwitchport(port, instances);
  const isMixed = switchport !== undefined && subinterfaces.some((each) => each.key === "0" && !isBridged(each));
  const parts = subinterfaces.filter((each) => each.key === "0" || isBridged(each));
  const unknown = subinterfaces
    .filter(isBridged)
    .find((each) =>
      switchport?.mode === "access"
        ? switchport.vlan === undefined
        : switchport === undefined || trunkVlan(port, each, instances) === undefined,
    );
  const own = {
    spec: { ...plain, mtu: isMixed ? undefined : mtu.read(), switchport },
    nodes: [port, ...parts.flatMap(memberships)],
    layout: (): InterfaceLayout => ({
      subinterfaces: unusualIndexes(port, switchport, instances),
      routed: routedWithoutAddress(plain, instances),
    }),
    // A switchport without VLANs would ask a new port for all VLANs, or for the default one. The MTU depends on the mode.
    redundant: () => (switchport !== undefined && carriedVlans(switchport).length === 0 ? ["switchport", "mtu"] : []),
    ...unreadFields({
      ...otherAddresses(port.at("subinterface", 0)),
      enabled:
        plain.enabled === true && !isEnabled(port.at("subinterface", 0)) && "only its subinterface 0 is disabled",
      switchport: unknown && `${nameIn(port, unknown)} is bridged, but not as one VLAN of a switchport`,
    }),
  };
  const others = subinterfaces.flatMap((each): (Found<InterfaceSpec> | Unread)[] => {
    const name = nameIn(port, each);
    const nodes = [each, ...memberships(each)];
    if (each.key === "0") return [];
    const spec = { name, ...PLAIN.read(each), enabled: isEnabled(each), ...routing(port, each, instances) };
    const vlan = ianaTypeOf(port.key) === "l3ipvlan" ? instances.vlanOf(name) : each.number(TAG);
    const hasOtherTags = vlan === undefined && each.exists("vlan/encap") && !each.exists("vlan/encap/untagged");
    const unread = unreadFields({ ...otherAddresses(each), vlan: hasOtherTags && "it matches several tags, or two" });
    const layout = (): InterfaceLayout => ({
      routed: routedWithoutAddress(spec, instances),
      vlan: lackOfVlan(port, each, instances),
      virtualRouter: hasVirtualRouter(each),
    });
    if (!isBridged(each))
      return [
        {
          spec: { ...spec, mtu: mtu.readIp(each), vlan, anycastGateway: readAnycast(each, spec) },
          nodes,
          layout,
          ...unread,
        },
      ];
    if (switchport === undefined || (switchport.mode === "trunk" && trunkVlan(port, each, instances) === undefined))
      return [{ name, nodes, reason: "it is bridged, but not as one VLAN of a switchport" }];
    return spec.description === undefined && spec.enabled ? [] : [{ spec, nodes }];
  });
  return [own, ...others];
}

function routedWithoutAddress(spec: InterfaceSpec, instances: Instances): InterfaceLayout["routed"] {
  return !isRouted(spec) && instances.routed.has(subinterfaceName(spec.name)) ? true : undefined;
}

function lackOfVlan(port: ConfigNode, subinterface: ConfigNode, instances: Instances): InterfaceLayout["vlan"] {
  const type = ianaTypeOf(port.key);
  if (type === "softwareLoopback") return undefined;
  if (type === "l3ipvlan") return instances.bridged.has(nameIn(port, subinterface)) ? undefined : "none";
  if (subinterface.exists(UNTAGGED)) return "untagged";
  return subinterface.exists("vlan/encap") ? undefined : "none";
}

/** The layout asks for a routed subinterface, although the spec has no address. A switchport or LAG member has none. */
function isUnnumbered(port: ConfigNode, { spec, layout }: ResourceRequest<InterfaceSpec>): boolean {
  return interfaceLayout.parse(layout).routed === true && spec.switchport === undefined && !port.exists(MEMBER_OF);
}

function otherAddresses(subinterface: ConfigNode): Record<IpVersion, string | undefined> {
  const reason = (version: IpVersion): string | undefined =>
    subinterface.exists(`${version}/dhcp-client`) ? "it gets an address from DHCP" : undefined;
  const borrows = subinterface.value("ipv4/unnumbered/admin-state") === "enable";
  return { ipv4: borrows ? "it is unnumbered" : reason("ipv4"), ipv6: reason("ipv6") };
}

/** A port's name also stands for its subinterface 0. That is its only one, and is disabled. */
function isShutBelow(port: ConfigNode): boolean {
  const [first, second] = port.entries("subinterface");
  return first?.key === "0" && second === undefined && !isEnabled(first);
}

function setEnabled(own: ConfigNode, { spec, present, previous }: ResourceRequest<InterfaceSpec>): void {
  const [below, [before] = []] = [own.at("subinterface", 0), present?.nodes];
  // A trunk may get further subinterfaces, which would be up.
  const staysAlone = spec.switchport?.mode !== "trunk" || carriedVlans(spec.switchport).length < 2;
  const isOnlyShutBelow = isShutBelow(own) && staysAlone && before !== undefined && isEnabled(before);
  (spec.enabled === false && isOnlyShutBelow ? below : own).share("admin-state", adminState(spec.enabled));
  if (spec.enabled === true && isShutBelow(own))
    below.carryFor(previous?.enabled === true, () => below.carry("admin-state", "enable"));
}

/** Addresses have no effect on a bridged subinterface, outside a network instance, or while their IP version is disabled. */
function routing(
  port: ConfigNode,
  subinterface: ConfigNode,
  instances: Instances,
): Pick<InterfaceSpec, IpVersion | "vrf"> {
  const instance = isBridged(subinterface) ? undefined : instances.routed.get(nameIn(port, subinterface))?.instance;
  const active = (ip: ConfigNode): string[] =>
    instance !== undefined && isEnabled(ip) ? primaryFirst(ip).map(({ key }) => key) : [];
  return {
    ipv4: active(subinterface.at("ipv4")),
    ipv6: active(subinterface.at("ipv6")),
    vrf: instance && vrfOf(instance),
  };
}

const BRIDGED_BY_PORT: EntryKeys = {
  list: `${INTERFACE}/subinterface`,
  keysOf: (subinterface) => (isBridged(subinterface) ? [subinterface.parent.key] : []),
};

/** Without tagging, any bridged subinterface takes the whole port. An IRB port may have thousands of others. */
function isSwitched(root: ConfigNode, port: ConfigNode, subinterface: ConfigNode): boolean {
  const isFirst = subinterface.key === "0";
  if (isTagging(port) && (!isFirst || subinterface.exists())) return isBridged(subinterface);
  return isFirst ? port.entries("subinterface").some(isBridged) : root.entriesBy(BRIDGED_BY_PORT, port.key).length > 0;
}

function setVlan(port: ConfigNode, { root, spec, existing, previous, layout }: ResourceRequest<InterfaceSpec>): void {
  const { unit } = splitName(spec.name);
  const type = ianaTypeOf(port.key);
  const subinterface = port.at("subinterface", unit).for("vlan");
  if (type === "softwareLoopback" || (existing !== undefined && spec.vlan === undefined)) return;
  const isUnstated = (spec.vlan ?? previous?.vlan) === undefined;
  const lack = isUnstated ? interfaceLayout.parse(layout).vlan : undefined;
  if (type === "l3ipvlan") {
    const isInBridge = (): boolean => new Instances(root).bridged.has(spec.name);
    if (lack === undefined || isInBridge()) joinBridge(root, spec.vlan ?? unit, spec.name, isUnstated);
  } else if (lack !== undefined && !subinterface.exists(TAG)) setUntagged(port, subinterface, lack);
  // The untagged subinterface of a switchport stays so.
  else if (!isUnstated || !isBridged(subinterface) || subinterface.exists(TAG)) {
    enableTagging(port, "name", subinterface);
    subinterface.share(TAG, tagOf(spec, previous, subinterface.number(TAG)));
  }
}

/** A port has one subinterface for untagged frames. Without VLAN tagging, that is its only one. */
function setUntagged(port: ConfigNode, subinterface: ConfigNode, form: "none" | "untagged"): void {
  const others = port.entries("subinterface").filter(({ key }) => key !== subinterface.key);
  const rival = others.find((each) => form === "none" || each.exists(UNTAGGED));
  if (rival !== undefined)
    port.refuse("InvalidArgument", "vlan", `it cannot be untagged beside ${nameIn(port, rival)}; give vlan`);
  else if (form === "none" && isTagging(port))
    port.refuse("InvalidArgument", "vlan", `${port.key} has VLAN tagging; give vlan`);
  if (form === "none") return;
  enableTagging(port, "name", subinterface);
  subinterface.share(UNTAGGED);
}

function setAddresses(request: ResourceRequest<InterfaceSpec>, ip: ConfigNode, prefixes: readonly string[]): void {
  if (prefixes.length > 0 && ip.supports("admin-state")) ip.share("admin-state", "enable");
  const listed = prefixes.map((prefix) => ip.at("address", prefix).create().item());
  for (const address of listed)
    if (address.key.startsWith("fe80:") && !address.exists()) address.set("type", "link-local-unicast");
  if (ip.name === "ipv4") markPrimary(request, ip, listed);
}

import { type Capability, type Found, type ResourceRequest, ownedNodesOnly } from "../../../family.ts";
import { splitPrefix } from "../../../kinds/fields.ts";
import { type InterfaceSpec, isRouted, splitName, switchportObstacle } from "../../../kinds/interface.ts";
import { netmask, plainAddress } from "../../../kinds/notation.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { configSchema } from "../config.ts";
import { membersOf } from "./lag.ts";
import {
  allInterfaces,
  interfaceNamed,
  isSwitch,
  nameOf,
  native,
  plainPrefix,
  prefixesOf,
  typeAndNumber,
  vrfOf,
} from "../native.ts";
import { requireVrf } from "../network.ts";
import { interfaceStatus } from "../status.ts";
import { SWITCHPORT, hasSwitchportSettings, readSwitchport, setSwitchport, vlanSettings } from "../switchport.ts";
import { setUnlessDefault } from "../values.ts";

const TAG = "encapsulation/dot1Q/vlan-id";
const ETHERNET = /Ethernet$|GigE$|^Port-channel$/u;

export const interfaceCapability: Capability<InterfaceSpec> = {
  read: ({ root }) => allInterfaces(root).map((port) => readInterface(root, port)),
  ports: "/native/interface",
  ensure(request) {
    const { root, spec, existing } = request;
    const { unit } = splitName(spec.name);
    const port = interfaceNamed(root, spec.name, "name")?.share();
    if (port === undefined) return;
    port.set("description", spec.description, "description");
    if (spec.enabled === true) port.for("enabled").remove("shutdown");
    else if (spec.enabled === false) port.for("enabled").share("shutdown", true);
    if (spec.mtu !== undefined) setMtu(root, port.for("mtu"), spec.mtu, spec.ipv6.length > 0);
    if (unit === 0) port.set("load-interval", configSchema.parse(request.providerConfig).loadInterval);
    else if (spec.vlan !== undefined || existing === undefined || port.exists(TAG))
      port.for("vlan").share(TAG, spec.vlan ?? port.value(TAG) ?? unit);
    if (isRouted(spec) && ETHERNET.test(port.name)) makeRouted(request, port);
    const obstacle = switchportObstacle(spec, existing?.spec);
    if (obstacle !== undefined) root.refuse("InvalidArgument", "switchport", obstacle);
    if (spec.switchport !== undefined) setSwitchport(port.for("switchport"), spec.switchport);
    if (spec.vrf !== undefined) setVrf(root, port.for("vrf"), spec.vrf);
    setAddresses(port, spec);
  },
  exclusive({ root, spec }, field) {
    const port = interfaceNamed(root, spec.name, "name")?.for(field);
    // The VLANs of a trunk are one value, which the resource always replaces.
    if (field === "ipv6") port?.at("ipv6/address").exclusive(["prefix-list", "link-local-address"]);
    if (field !== "ipv4") return;
    port?.exclusive(["ip/address/secondary"]);
    if (spec.ipv4.length === 0) port?.remove("ip/address/primary");
  },
  delete: ownedNodesOnly,
  status: interfaceStatus,
};

function readInterface(root: ConfigNode, port: ConfigNode): Found<InterfaceSpec> {
  const linkLocal = port.entries("ipv6/address/link-local-address").map(({ key }) => `${plainAddress(key)}/64`);
  const ipv6 = [...prefixesOf(port, "ipv6"), ...linkLocal];
  const [mtu, ipv6Mtu] = ["ip/mtu", "ipv6/mtu"].map((path) => port.number(path) ?? linkMtu(root, port));
  const spec: InterfaceSpec = {
    name: nameOf(port),
    description: port.value("description"),
    enabled: !port.exists("shutdown"),
    mtu: mtu === ipv6Mtu || (ipv6.length === 0 && !port.exists("ipv6/mtu")) ? mtu : undefined,
    ipv4: prefixesOf(port, "ipv4"),
    ipv6,
    vrf: vrfOf(port),
    vlan: isSubinterface(port) ? port.number(TAG) : undefined,
  };
  if (isRouted(spec) || isSubinterface(port)) return { spec, nodes: [port] };
  const switchport = readSwitchport(port);
  return { spec: { ...spec, switchport }, nodes: [port], vlanNodes: switchport ? [] : vlanSettings(port) };
}

function isSubinterface(port: ConfigNode): boolean {
  return splitName(nameOf(port)).unit > 0;
}

/** The port of a subinterface, or the port itself. */
function portOf(root: ConfigNode, port: ConfigNode): ConfigNode {
  const [type, number] = typeAndNumber(splitName(nameOf(port)).port);
  return native(root).at(`interface/${type}`, number);
}

function systemMtu(root: ConfigNode): number {
  return native(root).number("system/mtu/size") ?? 1500;
}

/** The default of `ip mtu`. That of a loopback or tunnel depends on the platform. */
function linkMtu(root: ConfigNode, port: ConfigNode): number | undefined {
  const implied = ETHERNET.test(port.name) || port.name === "Vlan" ? systemMtu(root) : undefined;
  return port.number("mtu") ?? portOf(root, port).number("mtu") ?? implied;
}

function setMtu(root: ConfigNode, port: ConfigNode, mtu: number, getsIpv6: boolean): void {
  const isPort = ETHERNET.test(port.name) && !isSubinterface(port);
  const hasIpMtu = port.exists("ip/mtu") || port.exists("ipv6/mtu");
  const present = linkMtu(root, port);
  const setsLink = isPort && (!hasIpMtu || mtu > (present ?? 0) || port.at("mtu").isOwn);
  if (setsLink) setUnlessDefault(port.at("mtu"), mtu, systemMtu(root));
  if (isPort && !hasIpMtu) return;
  const link = setsLink ? mtu : present;
  setUnlessDefault(port.at("ip/mtu"), mtu, link);
  if (getsIpv6 || port.exists("ipv6/mtu") || prefixesOf(port, "ipv6").length > 0)
    setUnlessDefault(port.at("ipv6/mtu"), mtu, link);
}

/** `no switchport` for the port or the parent of a subinterface, and for the members of a port channel. */
function makeRouted(request: ResourceRequest<InterfaceSpec>, port: ConfigNode): void {
  const { root, existing } = request;
  const parent = portOf(root, port).for("name");
  const wasRouted = existing?.spec !== undefined && isRouted(existing.spec);
  if (isSubinterface(port) && !wasRouted && hasSwitchportSettings(parent)) {
    const message = `${nameOf(parent)} has switchport settings; delete them before adding a routed subinterface`;
    root.refuse("InvalidArgument", "name", message);
    return;
  }
  for (const each of [parent, ...(parent.name === "Port-channel" ? membersOf(root, parent) : [])]) {
    // The management port of a switch, 0/0, has no switchport command.
    const isSwitched = each.exists(SWITCHPORT) || (isSwitch(request) && each.key !== "0/0");
    if (wasRouted ? each.value(SWITCHPORT) === "false" : isSwitched) each.share().share(SWITCHPORT, false);
  }
}

function setVrf(root: ConfigNode, port: ConfigNode, vrf: string): void {
  const isLegacy = requireVrf(root, vrf).name === "vrf";
  const forms = ["vrf/forwarding", "ip-vrf/ip/vrf/forwarding", "ip/vrf/forwarding/word"];
  const used = forms.filter((path) => port.exists(path));
  const wanted = vrfOf(port) === vrf ? used : [isLegacy ? "ip-vrf/ip/vrf/forwarding" : "vrf/forwarding"];
  for (const path of wanted) port.set(path, vrf);
  for (const path of used) if (!wanted.includes(path)) port.remove(path);
}

function setAddresses(port: ConfigNode, spec: InterfaceSpec): void {
  const ipv4 = port.for("ipv4").at("ip/address");
  for (const [index, { address, length }] of spec.ipv4.map(splitPrefix).entries()) {
    const entry = index === 0 ? ipv4.at("primary") : ipv4.at("secondary", address).create();
    if (index === 0) entry.set("address", address);
    else entry.set("secondary", true);
    entry.set("mask", netmask(length));
    if (index === 0 && ipv4.at("secondary", address).exists()) ipv4.at("secondary", address).remove();
  }
  const ipv6 = port.for("ipv6").at("ipv6/address");
  for (const prefix of spec.ipv6) {
    if (prefix.startsWith("fe80:")) {
      const key = ipv6.spelledKey("link-local-address", splitPrefix(prefix).address, plainAddress);
      ipv6.at("link-local-address", key).create().set("link-local", true);
    }
    // The key is a plain string, and IOS prints addresses in upper case.
    else ipv6.at("prefix-list", ipv6.spelledKey("prefix-list", prefix.toUpperCase(), plainPrefix)).create();
  }
}

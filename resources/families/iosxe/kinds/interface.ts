import { type Capability, type Found, type ResourceRequest, type Unread, ownedNodesOnly } from "../../../family.ts";
import { IP_VERSIONS, splitPrefix } from "../../../kinds/fields.ts";
import {
  type InterfaceSpec,
  type Switchport,
  isRouted,
  splitName,
  startsRouting,
  switchportObstacle,
  switchportText,
  tagOf,
} from "../../../kinds/interface.ts";
import { netmask, plainAddress, plainPrefix } from "../../../kinds/notation.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import {
  MIXED_MTUS,
  keepsPrimary,
  warnOfMemberAddresses,
  warnOfUnreadAddresses,
  warnOfDynamicAddresses,
  warnOfVirtualAddresses,
} from "../../../mapping/interface-addresses.ts";
import { fromTemplate, unreadFields } from "../../../mapping/unread-fields.ts";
import { plainFields, textLeaf } from "../../../mapping/plain-fields.ts";
import { configSchema } from "../config.ts";
import { lagOf, membersOf } from "./lag.ts";
import {
  allInterfaces,
  interfaceNamed,
  isSwitch,
  nameOf,
  native,
  prefixesOf,
  typeAndNumber,
  vrfOf,
} from "../native.ts";
import { hasSwitchports, negotiatedMode } from "../negotiated-mode.ts";
import { requireVrf } from "../network.ts";
import { interfaceStatus } from "../status.ts";
import {
  SWITCHPORT,
  carrySwitchport,
  dropSwitchport,
  hasSwitchportSettings,
  readSwitchport,
  setSwitchport,
  settingsText,
  templateOf,
  unreadVlans,
  vlanSettings,
} from "../switchport.ts";
import { leavesOf, setUnlessDefault } from "../values.ts";

const TAG = "encapsulation/dot1Q/vlan-id";
const ETHERNET = /Ethernet$|GigE$|^Port-channel$/u;
const PLAIN = plainFields({ description: textLeaf("description") });

export const interfaceCapability: Capability<InterfaceSpec> = {
  read(request) {
    const { root } = request;
    const switches = hasSwitchports(request);
    return [...allInterfaces(root).map((port) => readInterface(root, port, switches)), ...otherSubinterfaces(root)];
  },
  ports: "/native/interface",
  ensure(request) {
    const { root, spec, existing, previous } = request;
    const { unit } = splitName(spec.name);
    const port = interfaceNamed(root, spec.name, "name")?.share();
    if (port === undefined) return;
    PLAIN.write(port, spec);
    if (spec.enabled === true) port.for("enabled").remove("shutdown");
    else if (spec.enabled === false) port.for("enabled").share("shutdown", true);
    if (spec.mtu !== undefined) setMtu(root, port.for("mtu"), spec.mtu, spec.ipv6.length > 0);
    if (unit === 0) port.set("load-interval", configSchema.parse(request.providerConfig).loadInterval);
    else if (spec.vlan !== undefined || existing === undefined || port.exists(TAG))
      port.for("vlan").share(TAG, tagOf(spec, previous, port.number(TAG)));
    if (isRouted(spec) && ETHERNET.test(port.name)) makeRouted(request, port);
    const obstacle = switchportObstacle(spec, existing?.spec);
    if (obstacle !== undefined) root.refuse("InvalidArgument", "switchport", obstacle);
    if (spec.switchport !== undefined) makeSwitched(request, port.for("switchport"));
    alignLag(request, port.for("switchport"), setSwitchport(port.for("switchport"), request));
    if (spec.vrf !== undefined) setVrf(request, port.for("vrf"), spec.vrf);
    setIpv4(request, port.for("ipv4").at("ip/address"));
    setIpv6(request, port.for("ipv6").at("ipv6/address"));
    const lag = lagOf(root, port);
    warnOfMemberAddresses(request, lag && nameOf(lag));
    warnOfVirtualAddresses(request, virtualAddresses);
  },
  exclusive(request, field) {
    const { root, spec } = request;
    const port = interfaceNamed(root, spec.name, "name")?.for(field);
    // The VLANs of a trunk are one value, which the service owns.
    if (field === "ipv6" && port !== undefined) {
      port.at("ipv6/address").exclusive(["prefix-list", "link-local-address"]);
      const known = [...prefixesOf(port, field), ...spec.ipv6];
      const others = port.entries("ipv6/address/prefix-list").filter(({ key }) => !known.includes(plainPrefix(key)));
      warnOfUnreadAddresses(root, field, others);
      if (others.length === 0) warnOfDynamicAddresses(request, field);
    }
    if (field !== "ipv4") return;
    warnOfDynamicAddresses(request, field);
    port?.exclusive(["ip/address/secondary"]);
    if (spec.ipv4.length === 0) port?.remove("ip/address/primary");
  },
  replaces: ({ ipv4 }, { ipv4: [primary] }) => [
    "switchport.vlans",
    ...(primary === undefined || ipv4.includes(primary) ? [] : ["ipv4"]),
  ],
  unsupported: { anycastGateway: "EVPN is not mapped for this family" },
  delete: ownedNodesOnly,
  status: interfaceStatus,
};

/** Those of Serial, ATM and other types, which have containers of their own. */
function otherSubinterfaces(root: ConfigNode): Unread[] {
  return native(root)
    .at("interface")
    .children()
    .filter(({ name }) => name.endsWith("subinterface") && name !== "Port-channel-subinterface")
    .flatMap((container) => container.entries(""))
    .map((port) => ({ name: nameOf(port), nodes: [port], reason: `the kind has no subinterfaces of ${port.name}` }));
}

function readInterface(root: ConfigNode, port: ConfigNode, switches: boolean): Found<InterfaceSpec> | Unread {
  const template = templateOf(root, port);
  if (template !== undefined)
    return { name: nameOf(port), nodes: [port], reason: fromTemplate(`source template ${template}`) };
  const linkLocal = port.entries("ipv6/address/link-local-address").map(({ key }) => `${plainAddress(key)}/64`);
  const ipv6 = [...prefixesOf(port, "ipv6"), ...linkLocal];
  const [mtu, ipv6Mtu] = ["ip/mtu", "ipv6/mtu"].map((path) => port.number(path) ?? linkMtu(root, port));
  const spec: InterfaceSpec = {
    name: nameOf(port),
    ...PLAIN.read(port),
    enabled: !port.exists("shutdown"),
    mtu: mtu === ipv6Mtu || (ipv6.length === 0 && !port.exists("ipv6/mtu")) ? mtu : undefined,
    ipv4: prefixesOf(port, "ipv4"),
    ipv6,
    vrf: vrfOf(port),
    vlan: isSubinterface(port) ? port.number(TAG) : undefined,
  };
  const isSwitched = !isRouted(spec) && !isSubinterface(port);
  const unread = unreadFields({
    mtu: spec.mtu === undefined && mtu !== ipv6Mtu && MIXED_MTUS,
    ipv4: otherAddress(port.at("ip"), /^(?:primary|secondary)\//u),
    ipv6: otherAddress(port.at("ipv6"), /^(?:prefix-list$|link-local-address)/u),
    vlan: port.exists("encapsulation/dot1Q/second-dot1q") ? "it has a second tag" : undefined,
    switchport: isSwitched ? (unreadVlans(port) ?? negotiatedMode(root, port, switches)) : undefined,
  });
  if (!isSwitched) return { spec, nodes: [port], ...unread };
  const switchport = readSwitchport(port);
  return { spec: { ...spec, switchport }, nodes: [port], vlanNodes: switchport ? [] : vlanSettings(port), ...unread };
}

/** Names an address that is not given as ADDRESS/LENGTH, such as one from DHCP. */
function otherAddress(ip: ConfigNode, known: RegExp): string | undefined {
  if (ip.exists("unnumbered")) return `it has ${ip.name} unnumbered`;
  const other = [...leavesOf(ip.at("address")).keys()].find((path) => path !== "" && !known.test(path));
  return other && `it has ${ip.name} address ${other.replaceAll("/", " ")}`;
}

/** The IPv4 addresses of the HSRP, VRRP and GLBP groups. */
function virtualAddresses(port: ConfigNode): string[] {
  return port
    .children()
    .filter(({ name }) => /^(?:standby|vrrp|glbp)/u.test(name))
    .flatMap((protocol) => [...leavesOf(protocol)])
    .flatMap(([path, values]) => (/(?:^|\/)(?:ip|address)(?:$|\/)/u.test(path) ? values : []))
    .filter((value) => /^\d+(?:\.\d+){3}$/u.test(value));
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
  const setsLink = isPort && (!hasIpMtu || mtu > (present ?? 0));
  if (setsLink) setUnlessDefault(port.at("mtu"), mtu, systemMtu(root));
  if (isPort && !hasIpMtu) return;
  const link = setsLink ? mtu : present;
  setUnlessDefault(port.at("ip/mtu"), mtu, link);
  if (getsIpv6 || port.exists("ipv6/mtu") || prefixesOf(port, "ipv6").length > 0)
    setUnlessDefault(port.at("ipv6/mtu"), mtu, link);
}

/** `no switchport` for the port or the parent of a subinterface, and for the members of a port channel. */
function makeRouted(request: ResourceRequest<InterfaceSpec>, port: ConfigNode): void {
  const { root, spec, existing, present } = request;
  const parent = portOf(root, port).for("name");
  const wasRouted = existing !== undefined && present?.spec !== undefined && isRouted(present.spec);
  if (isSubinterface(port) && !wasRouted && hasSwitchportSettings(parent)) {
    const message = `${nameOf(parent)} has switchport settings; delete them before adding a routed subinterface`;
    root.refuse("InvalidArgument", "name", message);
    return;
  }
  for (const each of [parent, ...(parent.name === "Port-channel" ? membersOf(root, parent) : [])]) {
    // The management port of a switch, 0/0, has no switchport command.
    const isSwitched = each.exists(SWITCHPORT) || (isSwitch(request) && each.key !== "0/0");
    if (wasRouted ? each.value(SWITCHPORT) === "false" : isSwitched) each.share().share(SWITCHPORT, false);
    if (startsRouting(spec, present?.spec)) dropSwitchport(each);
  }
}

/** The service's own `no switchport` is deleted instead, because the device does not show the default. */
function makeSwitched({ previous }: ResourceRequest<InterfaceSpec>, port: ConfigNode): void {
  const leaf = port.at(SWITCHPORT);
  if (leaf.exists() && (leaf.isUnowned || previous === undefined || !isRouted(previous))) leaf.share("", true);
}

/** IOS-XE bundles a port only if it has the settings of its port channel, and passes changes of that on to its members. */
function alignLag(request: ResourceRequest<InterfaceSpec>, port: ConfigNode, result: Switchport | undefined): void {
  const { root, spec, present } = request;
  const before = present?.spec?.switchport && switchportText(present.spec.switchport);
  if (result === undefined || switchportText(result) === before) return;
  const lag = lagOf(root, port);
  if (lag !== undefined && settingsText(root, lag) !== switchportText(result))
    root.warn("switchport", `${spec.name} is bundled only if ${nameOf(lag)} has the same switchport settings`);
  for (const member of port.name === "Port-channel" ? membersOf(root.for("switchport"), port) : []) {
    const settings = settingsText(root, member);
    if (settings === switchportText(result)) continue;
    const follows = settings === (before ?? "");
    if (follows) carrySwitchport(member, result);
    const outcome = follows
      ? "gets the same switchport settings; change any document of that port too"
      : `has ${settings || "no switchport settings"}, and is not bundled until it has ${switchportText(result)}`;
    if (!follows || settings !== "") root.warn("switchport", `its member ${nameOf(member)} ${outcome}`);
  }
}

function setVrf({ root, spec }: ResourceRequest<InterfaceSpec>, port: ConfigNode, vrf: string): void {
  const versions = IP_VERSIONS.filter((version) => spec[version].length > 0);
  const isLegacy = requireVrf(root, vrf, versions).name === "vrf";
  const forms = ["vrf/forwarding", "ip-vrf/ip/vrf/forwarding", "ip/vrf/forwarding/word"];
  const used = forms.filter((path) => port.exists(path));
  const wanted = vrfOf(port) === vrf ? used : [isLegacy ? "ip-vrf/ip/vrf/forwarding" : "vrf/forwarding"];
  for (const path of wanted) port.set(path, vrf);
  for (const path of used) if (!wanted.includes(path)) port.remove(path);
}

function setIpv4(request: ResourceRequest<InterfaceSpec>, ipv4: ConfigNode): void {
  const { root, spec, dropped } = request;
  const primary = ipv4.at("primary");
  const dynamic = spec.ipv4.length > 0 && !primary.exists() ? request.present?.unreadFields?.["ipv4"] : undefined;
  if (dynamic !== undefined && request.exclusive === false)
    root.refuse("InvalidArgument", "ipv4", `${dynamic}, which an address would replace; give exclusive: true`);
  else if (dynamic !== undefined) root.warn("ipv4", `${dynamic}, which the address replaces`);
  const isKept = keepsPrimary(request, primary.value("address"));
  for (const [index, { address, length }] of spec.ipv4.map(splitPrefix).entries()) {
    const secondary = ipv4.at("secondary", address);
    const entry = index === 0 && !isKept ? primary : secondary.create().item();
    if (entry === secondary) entry.set("secondary", true);
    else entry.set("address", address);
    entry.set("mask", netmask(length));
    if (entry === primary && secondary.exists()) secondary.remove();
    if (isKept) primary.dependOn("address", "mask");
  }
  const [other] = spec.ipv4.length === 0 && dropped("ipv4").length > 0 ? ipv4.entries("secondary") : [];
  if (other !== undefined && !primary.exists("address") && request.exclusive !== true)
    root.refuse("InvalidArgument", "ipv4", `the secondary address ${other.key} needs a primary one; list it in ipv4`);
}

function setIpv6({ root, spec }: ResourceRequest<InterfaceSpec>, ipv6: ConfigNode): void {
  for (const prefix of spec.ipv6) {
    if (prefix.startsWith("fe80:")) {
      const key = ipv6.spelledKey("link-local-address", splitPrefix(prefix).address, plainAddress);
      ipv6.at("link-local-address", key).create().item().set("link-local", true);
      // IOS-XE stores no length for it.
      if (!prefix.endsWith("/64")) root.deviates("ipv6");
    }
    // The key is a plain string, and IOS prints addresses in upper case.
    else
      ipv6
        .at("prefix-list", ipv6.spelledKey("prefix-list", prefix.toUpperCase(), plainPrefix))
        .create()
        .item();
  }
}

import { type Capability, type Found, type ResourceRequest, type Unread, ownedNodesOnly } from "../../../family.ts";
import { IP_VERSIONS, type IpVersion } from "../../../kinds/fields.ts";
import {
  type InterfaceSpec,
  anycastAddresses,
  ianaTypeOf,
  interfaceKind,
  isRouted,
  splitName,
  tagOf,
} from "../../../kinds/interface.ts";
import { named } from "../../../kinds/kind.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import {
  markPrimary,
  primaryFirst,
  warnOfDynamicAddresses,
  warnOfVirtualAddresses,
} from "../../../mapping/interface-addresses.ts";
import { fromTemplate, unreadFields, unreadIfAbsent } from "../../../mapping/unread-fields.ts";
import { plainFields, textLeaf } from "../../../mapping/plain-fields.ts";
import { frameSize } from "../../../mapping/port-frame.ts";
import { IP_MTUS, inheritedPortMtu } from "../inherited-fields.ts";
import {
  TAGS,
  inheritedMode,
  inheritedPortFields,
  inheritedUnitMtu,
  unitSource,
  warnOfInheritedFields,
  withInherited,
} from "../inherited-port-fields.ts";
import { bridgeOfGateway, gatewayLeaf, isRoutable, routableBridge, routableBridges } from "../bridge.ts";
import { INSTANCE, INTERFACE, VLAN, isVrf, routingInstance } from "../network.ts";
import {
  type Read,
  described,
  hasStatement,
  inGroups,
  inheritedFrom,
  keysOf,
  prefixWithLength,
  rangeOf,
  rangeOfUnit,
  unitName,
} from "../reading.ts";
import { interfaceStatus } from "../status.ts";
import {
  INET,
  SWITCHING,
  isInImplicitVlan,
  isTrunk,
  joinMacVrf,
  readSwitchport,
  removeFactoryUnit,
  setSwitchport,
  switchesOf,
} from "../switchport.ts";
import { leaveSpanningTree, memberEntries, warnOfProtocols } from "../unit-references.ts";
import { bundleOf } from "./lag.ts";
import { onlyInGroups } from "../system.ts";

const ETHERNET = /^(?:[fgx]e-|et-|mge-|ae|reth)/u;
const PORT_STATEMENTS = ["disable", "native-vlan-id"];
const PLAIN = plainFields({ description: textLeaf("description") });
const UNIT_STATEMENTS = [
  ...["disable", "vlan-id", "family/inet/address", "family/inet6/address"],
  ...["vlan", "interface-mode", "port-mode"].map((each) => `${SWITCHING}/${each}`),
];
const INHERITS_INSTANCE = fromTemplate("a group (apply-groups) that puts it into a routing instance");

type Request = ResourceRequest<InterfaceSpec>;

/** What refers to a unit, by its name. */
interface References {
  readonly instances: ReadonlyMap<string, { readonly instance: ConfigNode; readonly entry: ConfigNode }>;
  /** Units that a group puts into an instance. */
  readonly inherited: ReadonlySet<string>;
  readonly vlans: ReadonlyMap<string | undefined, ConfigNode>;
  /** The name of a VLAN that lists the unit itself, besides the members of the unit. */
  readonly listing: ReadonlyMap<string, string>;
}

export const interfaceCapability: Capability<InterfaceSpec> = {
  read({ root }) {
    const inherited = inGroups(root, root.at("configuration/routing-instances"))
      .flatMap((each) => each.entries("instance"))
      .flatMap((instance) => keysOf(instance, "interface").map(unitName));
    const listing = new Map(
      root.entries(VLAN).flatMap((vlan) => keysOf(vlan, "interface").map((name) => [unitName(name), vlan.key])),
    );
    const references = {
      instances: instancesByUnit(root),
      inherited: new Set(inherited),
      vlans: new Map(routableBridges(root).map((bridge) => [gatewayLeaf(bridge).value(""), bridge])),
      listing,
    };
    const own = root.entries(INTERFACE).flatMap((port) => {
      const units = port.entries("unit").filter(({ key }) => /^[1-9]\d*$/u.test(key));
      return [
        readPort(root, port, references),
        ...units.map((unit) => readUnit(root, port, unit, references)),
        ...onlyInGroups(root, [port, "unit"], ({ key }) => named(`${port.key}.${key}`)).filter(
          ({ name }) => !name.endsWith(".0"),
        ),
      ];
    });
    return [...own, ...withoutEntry(root)];
  },
  ports: "/configuration/interfaces/interface",
  ensure(request) {
    const { root, spec } = request;
    const { port: name, unit: number } = splitName(spec.name);
    const port = root.at("configuration/interfaces").for("name").at("interface", name);
    const unit = port.at("unit", number);
    if (number === 0) setPort(port, request);
    else setUnit(port, unit.share(), request);
    warnOfInheritedFields(root, port, unit, spec);
    const [bundle] = bundleOf(port);
    if (bundle !== undefined && !unit.exists() && (number > 0 || isRouted(spec) || spec.switchport !== undefined))
      root.refuse(
        "InvalidArgument",
        "name",
        `${name} is a member of ${bundle.value("") ?? ""}; configure that instead`,
      );
    if (number === 0) {
      setSwitchport(
        request,
        port.for("switchport"),
        spec.switchport !== undefined && inheritance(root, port, unit) !== undefined,
      );
      const wasSwitched = request.present?.nodes?.[0]?.at("unit", 0).exists(SWITCHING) === true;
      if (wasSwitched && spec.switchport === undefined && (isRouted(spec) || !unit.exists(SWITCHING)))
        leaveSpanningTree(root, name);
    }
    if (spec.switchport !== undefined || spec.vrf !== undefined) setVrf(request);
    if (spec.switchport !== undefined) joinMacVrf(request, membershipOf(root, unitName(spec.name)));
    if (!isRouted(spec)) return;
    // Switches ship with this family on every port, and it excludes all others.
    if (number === 0) unit.toggle(SWITCHING, false, "name");
    if (spec.vrf === undefined || unit.exists() || request.existing?.spec?.vrf !== spec.vrf) unit.share();
    setAddresses(unit, request);
    setAnycast(unit, spec);
  },
  exclusive(request, field) {
    const { root, spec } = request;
    warnOfDynamicAddresses(request, field);
    const { port, unit } = splitName(spec.name);
    const list = field === "ipv4" || field === "ipv6" ? `family/${INET[field]}/address` : `${SWITCHING}/vlan/members`;
    root.at(INTERFACE, port).at("unit", unit).exclusive([list]);
  },
  delete: ownedNodesOnly,
  status: interfaceStatus,
  overridable: ["mtu"],
  notes: {
    anycastGateway: "the mac of an IRB unit, for all its addresses",
    mtu: "port mtu + 14 (trunk: 18)",
    switchport: "ELS syntax, unless the port has port-mode",
  },
};

/** The ports and units that only a group or an interface range configures. */
function withoutEntry(root: ConfigNode): Unread[] {
  const interfaces = root.at("configuration/interfaces");
  const ranges = [interfaces, ...inGroups(root, interfaces)]
    .flatMap((each) => each.entries("interface-range"))
    .filter(
      (range) =>
        keysOf(range, "member-range").length > 0 ||
        keysOf(range, "unit").some((unit) => unit !== "0") ||
        keysOf(range, "member").some((name) => !root.at(INTERFACE, name).exists()),
    )
    .map((range) => ({
      name: `in range ${range.key}`,
      nodes: [range],
      reason: "it is configured by an interface-range",
    }));
  return [...onlyInGroups(root, [interfaces, "interface"]), ...ranges];
}

function instancesByUnit(root: ConfigNode): References["instances"] {
  return new Map(
    root
      .entries(INSTANCE)
      .flatMap((instance) => instance.entries("interface").map((entry) => [unitName(entry.key), { instance, entry }])),
  );
}

function membershipOf(root: ConfigNode, unit: string): Readonly<Record<"instance" | "entry", ConfigNode>> | undefined {
  const entry = memberEntries(root, unit).at(-1);
  return entry && { instance: entry.parent, entry };
}

/** A port that inherits any of these gets no implied mode or VLANs. */
function inheritance(root: ConfigNode, port: ConfigNode, unit: ConfigNode): string | undefined {
  return (
    inheritedFrom(root, port, PORT_STATEMENTS) ??
    inheritedFrom(root, unit, UNIT_STATEMENTS) ??
    rangeOf(root, port.key, [...PORT_STATEMENTS, "unit"])
  );
}

function headerOf(isTagged: boolean): number {
  return isTagged ? 18 : 14;
}

function ipMtuOf(unit: ConfigNode): number | undefined {
  return IP_MTUS.map((path) => unit.number(path)).find((mtu) => mtu !== undefined);
}

function addressesOf(unit: ConfigNode, version: IpVersion): string[] {
  return primaryFirst(unit.at(`family/${INET[version]}`)).map(({ key }) => prefixWithLength(key));
}

/** Statements that give a unit addresses or VLANs in ways for which the kind has no field. */
function unreadIn(unit: ConfigNode, listingVlan?: string): Pick<Found, "unreadFields"> {
  const first = (...paths: readonly string[]): string | undefined => {
    const path = paths.find((each) => hasStatement(unit, each));
    return path && `it has ${path.replaceAll("/", " ")}`;
  };
  return unreadFields({
    ipv4: first("family/inet/dhcp", "family/inet/unnumbered-address"),
    ipv6: first("family/inet6/dhcpv6-client", "family/inet6/unnumbered-address"),
    vlan: first("vlan-tags", "vlan-id-list", "vlan-id-range"),
    switchport: listingVlan === undefined ? first("family/bridge") : `VLAN ${listingVlan} lists it as an interface`,
  });
}

function readPort(
  root: ConfigNode,
  port: ConfigNode,
  { instances, inherited, listing }: References,
): Read<InterfaceSpec> {
  const unit = port.at("unit", 0);
  const member = instances.get(`${port.key}.0`);
  const vrf = member && isVrf(member.instance) ? member.instance.key : undefined;
  const sources = inheritedPortFields(root, port, unit);
  const switching = sources["switchport"] === undefined ? readSwitchport(root, port) : undefined;
  const isElsewhere =
    member !== undefined &&
    vrf === undefined &&
    typeof switching === "object" &&
    switchesOf(root, switching).join() !== member.instance.key;
  const switchport = isElsewhere ? `it is switched in instance ${member.instance.key}` : switching;
  const frame = port.number("mtu");
  const ipMtuSource = inheritedUnitMtu(root, port, unit);
  const mtu = ipMtuOf(unit) ?? (frame === undefined ? undefined : frame - headerOf(isTrunk(port)));
  // The header of a trunk is larger.
  const modeSource = mtu === undefined ? undefined : inheritedMode(root, port, unit);
  const obstacle =
    (typeof switchport === "string" ? switchport : undefined) ??
    (unit.exists("disable") && port.entries("unit").length > 1 ? "only its unit 0 is disabled" : undefined);
  const found = described(
    interfaceKind,
    { subject: named(port.key), nodes: [port, ...(member ? [member.entry] : [])], obstacle },
    {
      name: port.key,
      description: port.value("description") ?? unit.value("description"),
      enabled: sources["enabled"] === undefined ? !port.exists("disable") && !unit.exists("disable") : undefined,
      mtu: (ipMtuSource ?? modeSource) === undefined ? mtu : undefined,
      ipv4: addressesOf(unit, "ipv4"),
      ipv6: addressesOf(unit, "ipv6"),
      vrf,
      switchport,
    },
  );
  const vlanNodes = [unit.at(SWITCHING), port.at("native-vlan-id")];
  const object = {
    ...found,
    ...unreadIn(unit, listing.get(`${port.key}.0`)),
    ...(sources["switchport"] !== undefined && { vlanNodes }),
    redundant: () => (isInImplicitVlan(root, port) ? ["switchport.vlan"] : []),
  };
  const instanceSource = vrf === undefined && inherited.has(`${port.key}.0`) ? INHERITS_INSTANCE : undefined;
  return unreadIfAbsent(withInherited(object, { ...sources, vrf: instanceSource }), {
    description:
      inheritedFrom(root, port, ["description"]) ??
      rangeOf(root, port.key, ["description"]) ??
      rangeOfUnit(root, port, unit, ["description"]),
    mtu: ipMtuSource ?? modeSource ?? inheritedPortMtu(root, port),
  });
}

function readUnit(root: ConfigNode, port: ConfigNode, unit: ConfigNode, references: References): Read<InterfaceSpec> {
  const name = `${port.key}.${unit.key}`;
  const member = references.instances.get(name);
  const vrf = member && isVrf(member.instance) ? member.instance.key : undefined;
  const vlan = references.vlans.get(name);
  const addresses = IP_VERSIONS.flatMap((version) => addressesOf(unit, version));
  const nodes = [unit, member?.entry, vlan && gatewayLeaf(vlan)].filter((each) => each !== undefined);
  const mtuSource = inheritedUnitMtu(root, port, unit);
  const sources = inheritedPortFields(root, port, unit);
  const obstacle = unit.exists(SWITCHING) ? "it is switched, and not unit 0" : undefined;
  const found = described(
    interfaceKind,
    { subject: named(name), nodes, obstacle },
    {
      name,
      ...PLAIN.read(unit),
      enabled: sources["enabled"] === undefined ? !unit.exists("disable") : undefined,
      mtu: mtuSource === undefined ? ipMtuOf(unit) : undefined,
      ipv4: addressesOf(unit, "ipv4"),
      ipv6: addressesOf(unit, "ipv6"),
      vrf,
      vlan: (vlan ?? unit).number("vlan-id"),
      anycastGateway:
        port.key === "irb" && unit.exists("mac") && addresses.length > 0
          ? { mac: unit.value("mac"), addresses }
          : undefined,
    },
  );
  const instanceSource = vrf === undefined && references.inherited.has(name) ? INHERITS_INSTANCE : undefined;
  const gatewaySource = port.key === "irb" && unit.exists("mac") ? (sources["ipv4"] ?? sources["ipv6"]) : undefined;
  const inherited = { ...sources, vrf: instanceSource, anycastGateway: gatewaySource };
  return unreadIfAbsent(withInherited({ ...found, ...unreadIn(unit) }, inherited), {
    description: unitSource(root, port, unit, ["description"]),
    mtu: mtuSource,
  });
}

function setPort(port: ConfigNode, request: Request): void {
  const { root, spec } = request;
  const unit = port.at("unit", 0);
  const holderOf = (path: string): ConfigNode => (!port.exists(path) && unit.exists(path) ? unit : port);
  holderOf("description").set("description", spec.description, "description");
  if (spec.enabled === false)
    (port.entries("unit").length > 1 ? port : holderOf("disable")).for("enabled").share("disable", true);
  if (spec.enabled === true) {
    port.toggle("disable", false, "enabled");
    if (unit.exists("disable")) unit.toggle("disable", false, "enabled");
    const source = inheritedFrom(root, port, ["disable"]) ?? rangeOf(root, port.key, ["disable"]);
    if (source !== undefined && request.existing !== undefined)
      root.refuse("InvalidArgument", "enabled", `${source}, which may disable it; change it there`);
  }
  if (spec.mtu !== undefined) setPortMtu(port, spec.mtu, request);
}

function setPortMtu(port: ConfigNode, mtu: number, request: Request): void {
  const { root, spec, existing } = request;
  const unit = port.at("unit", 0);
  warnOfInheritedMtu(root, port, unit);
  const modeSource = spec.switchport === undefined ? inheritedMode(root, port, unit) : undefined;
  if (modeSource !== undefined) root.deviates("mtu", `${modeSource}; if that makes it a trunk, its IP MTU is 4 less`);
  const limits = spec.switchport === undefined ? IP_MTUS.filter((path) => unit.exists(path)) : [];
  const isSame = existing?.spec?.mtu === mtu;
  for (const path of limits) if (!isSame || unit.number(path) === mtu) unit.set(path, mtu, "mtu");
  const staysTrunk = isTrunk(port) && !isRouted(spec);
  const header = headerOf(spec.switchport === undefined ? staysTrunk : spec.switchport.mode === "trunk");
  const frame = limits.length > 0 ? mtu + header : frameSize(request, { leaf: port.at("mtu"), mtu, header });
  const isRaised = port.number("mtu") === frame && !port.at("mtu").isUnowned;
  if (limits.length > 0 && !isRaised && (isSame || (port.number("mtu") ?? 0) > frame)) {
    if (port.at("mtu").isNotation) port.set("mtu", port.number("mtu"), "mtu");
    return;
  }
  port.set("mtu", frame, "mtu");
  const larger = port.entries("unit").find((each) => each.key !== "0" && (ipMtuOf(each) ?? 0) > mtu);
  if (larger !== undefined && !isSame)
    root.refuse("InvalidArgument", "mtu", `${port.key}.${larger.key} has a larger MTU; lower that first`);
}

function warnOfInheritedMtu(root: ConfigNode, port: ConfigNode, unit: ConfigNode): void {
  const source = inheritedUnitMtu(root, port, unit);
  if (source !== undefined) root.deviates("mtu", `${source}, which sets the MTU of an address family`);
}

function setUnit(port: ConfigNode, unit: ConfigNode, request: Request): void {
  const { root, spec, existing } = request;
  PLAIN.write(unit, spec);
  if (spec.enabled === true) unit.for("enabled").remove("disable");
  else if (spec.enabled === false) unit.for("enabled").share("disable", true);
  if (spec.mtu !== undefined) setUnitMtu(port, unit, spec.mtu, request);
  if (existing !== undefined && spec.vlan === undefined) return;
  const id = tagOf(spec, request.previous, unit.number("vlan-id"));
  if (ianaTypeOf(port.key) === "l3ipvlan") setGateway(request, id);
  else if (spec.vlan !== undefined || ETHERNET.test(port.key)) {
    if (port.exists("vlan-tagging") || !unit.exists("vlan-id")) setTagging(root, port);
    unit.for("vlan").share("vlan-id", id);
  }
}

/** Without `vlan`, a unit stays in a bridge that no ID identifies. */
function setGateway({ root, spec, previous }: Request, id: number): void {
  const wanted = routableBridge(root.for("vlan"), id);
  const bridge = bridgeOfGateway(root.for("vlan"), spec.name);
  const present = bridge && gatewayLeaf(bridge);
  const hasId = bridge !== undefined && isRoutable(root, bridge);
  if (present !== undefined && !hasId && (spec.vlan ?? previous?.vlan) === undefined) {
    present.keepPresent("");
    return;
  }
  if (wanted === undefined) {
    root
      .for("vlan")
      .at(VLAN)
      .waitFor(`VLAN ${String(id)}`);
    return;
  }
  if (present !== undefined && present.text !== gatewayLeaf(wanted).text) present.remove();
  wanted.dependOn("vlan-id");
  checkOtherGateway(root, gatewayLeaf(wanted).value(""), spec.name, id);
  gatewayLeaf(wanted).share("", spec.name);
}

/** A VLAN has one IRB unit. One whose document the put removes or replaces shows no address here. */
function checkOtherGateway(root: ConfigNode, gateway: string | undefined, name: string, id: number): void {
  if (gateway === undefined || gateway === name) return;
  const { port, unit } = splitName(gateway);
  const [address] = IP_VERSIONS.flatMap((version) => addressesOf(root.at(INTERFACE, port).at("unit", unit), version));
  const vlan = `VLAN ${String(id)}`;
  if (address === undefined) root.warn("vlan", `${name} replaces ${gateway} as the gateway of ${vlan}`);
  else {
    const remedy = `add the addresses to ${gateway}, or remove that interface first`;
    root.refuse("InvalidArgument", "vlan", `${vlan} already has the gateway ${gateway} (${address}); ${remedy}`);
  }
}

/** A tagged port takes no untagged unit. A native setting may have given unit 0 a tag already. */
function setTagging(root: ConfigNode, port: ConfigNode): void {
  if (port.exists("flexible-vlan-tagging")) return;
  const untagged = port.at("unit", 0);
  const isTagged = port.exists("vlan-tagging") || TAGS.some((path) => hasStatement(untagged, path));
  if (!isTagged && untagged.exists() && !removeFactoryUnit(root, port, untagged, "name")) {
    const settings = untagged.exists(SWITCHING) ? "switchport settings" : "an untagged unit 0";
    port.refuse("InvalidArgument", "name", `${port.key} has ${settings}; delete that first`);
  }
  port.share("vlan-tagging", true);
}

function setUnitMtu(port: ConfigNode, unit: ConfigNode, mtu: number, { root, spec, existing }: Request): void {
  const isSame = existing?.spec?.mtu === mtu;
  const isIpv6Only = unit.exists("family/inet6") && !unit.exists("family/inet") && spec.ipv4.length === 0;
  if (isIpv6Only) warnOfInheritedMtu(root, port, unit);
  const hasIpv6 = addressesOf(unit, "ipv6").length > 0 || unit.at("family/inet6").isUnowned;
  const needs = [!isIpv6Only, spec.ipv6.length > 0 || hasIpv6];
  for (const [index, path] of IP_MTUS.entries())
    if (isSame ? unit.number(path) === mtu : needs[index] === true) unit.set(path, mtu, "mtu");
  if (isSame || !ETHERNET.test(port.key)) return;
  const frame = mtu + headerOf(true);
  const isInherited = inheritedPortMtu(root, port) !== undefined;
  if (frame > (port.number("mtu") ?? (isInherited ? frame : 1518)))
    port.for("mtu").waitFor(`an MTU of at least ${String(frame - headerOf(false))} on ${port.key}`);
}

/** A unit is in one instance. */
function setVrf({ root, spec, present: object }: Request): void {
  const name = unitName(spec.name);
  const present = membershipOf(root, name);
  if (present !== undefined && present.instance.key !== spec.vrf && (spec.vrf !== undefined || isVrf(present.instance)))
    present.entry.for("vrf").remove();
  if (spec.vrf === undefined) return;
  const before = object?.spec?.vrf;
  if (object?.spec !== undefined && before !== spec.vrf)
    warnOfProtocols(before === undefined ? root.at("configuration") : root.at(INSTANCE, before), name);
  const instance = routingInstance(root, spec.vrf);
  const listed = memberEntries(root, name).find(({ parent }) => parent.text === instance.text);
  instance
    .at("interface", listed?.key ?? name)
    .share()
    .item();
}

function setAddresses(unit: ConfigNode, request: Request): void {
  for (const version of IP_VERSIONS) {
    const ip = unit.for(version).at(`family/${INET[version]}`);
    const listed = request.spec[version].map((prefix) =>
      ip
        .at("address", ip.spelledKey("address", prefix, prefixWithLength))
        .create()
        .item(),
    );
    if (version === "ipv4") markPrimary(request, ip, listed);
  }
  warnOfVirtualAddresses(request);
}

function setAnycast(unit: ConfigNode, spec: InterfaceSpec): void {
  if (spec.anycastGateway === undefined) return;
  if (anycastAddresses(spec).length < spec.ipv4.length + spec.ipv6.length)
    unit.refuse(
      "UnsupportedField",
      "anycastGateway",
      "on Junos all addresses of the unit share its MAC address; omit addresses",
    );
  unit.set(
    "mac",
    unit.spelled("mac", spec.anycastGateway.mac, (text) => text.toLowerCase()),
    "anycastGateway",
  );
}

import { type Capability, type ResourceRequest, ownedNodesOnly } from "../../../family.ts";
import { compareText } from "../../../../model/compare-text.ts";
import { IP_VERSIONS, type IpVersion, splitPrefix } from "../../../kinds/fields.ts";
import { type InterfaceSpec, ianaTypeOf, interfaceKind, isRouted, splitName } from "../../../kinds/interface.ts";
import { named } from "../../../kinds/kind.ts";
import { addressBits } from "../../../kinds/notation.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { INSTANCE, INTERFACE, VLAN, isVrf, requireVlans, routingInstance } from "../network.ts";
import { type Read, described, inGroups, inheritedFrom, keysOf, plainPrefix, rangeOf, unitName } from "../reading.ts";
import { interfaceStatus } from "../status.ts";
import { INET, SWITCHING, isTrunk, readSwitchport, removeFactoryUnit, setSwitchport } from "../switchport.ts";

const ETHERNET = /^(?:[fgx]e-|et-|mge-|ae|reth)/u;
const IP_MTUS = ["family/inet/mtu", "family/inet6/mtu"];
const PORT_STATEMENTS = ["disable", "mtu", "native-vlan-id"];
const UNIT_STATEMENTS = [
  ...["disable", "vlan-id", "family/inet/address", "family/inet6/address", ...IP_MTUS],
  ...["vlan", "interface-mode", "port-mode"].map((each) => `${SWITCHING}/${each}`),
];
const INHERITS_INSTANCE = "it inherits its routing instance (apply-groups)";

type Request = ResourceRequest<InterfaceSpec>;

/** What refers to a unit, by its name. */
interface References {
  readonly instances: ReadonlyMap<string, { readonly instance: ConfigNode; readonly entry: ConfigNode }>;
  /** Units that a group puts into an instance. */
  readonly inherited: ReadonlySet<string>;
  readonly vlans: ReadonlyMap<string | undefined, ConfigNode>;
}

export const interfaceCapability: Capability<InterfaceSpec> = {
  read({ root }) {
    const inherited = inGroups(root, root.at("configuration/routing-instances"))
      .flatMap((each) => each.entries("instance"))
      .flatMap((instance) => keysOf(instance, "interface").map(unitName));
    const references = { instances: instancesByUnit(root), inherited: new Set(inherited), vlans: vlansByUnit(root) };
    return root.entries(INTERFACE).flatMap((port) => {
      const units = port.entries("unit").filter(({ key }) => /^[1-9]\d*$/u.test(key));
      return [readPort(root, port, references), ...units.map((unit) => readUnit(root, port, unit, references))];
    });
  },
  ports: "/configuration/interfaces/interface",
  ensure(request) {
    const { root, spec } = request;
    const { port: name, unit: number } = splitName(spec.name);
    const port = root.at("configuration/interfaces").for("name").at("interface", name);
    const unit = port.at("unit", number);
    if (number === 0) setPort(port, request);
    else setUnit(port, unit.share(), request);
    if (spec.switchport !== undefined) {
      const isInherited = inheritance(root, port, unit) !== undefined;
      setSwitchport(root.for("switchport"), port.for("switchport"), spec.switchport, {
        isInherited,
        isExclusive: request.isExclusive,
      });
    }
    if (spec.switchport !== undefined || spec.vrf !== undefined) setVrf(request);
    if (!isRouted(spec)) return;
    // Switches ship with this family on every port, and it excludes all others.
    if (number === 0) unit.toggle(SWITCHING, false, "name");
    if (spec.vrf === undefined || unit.exists() || request.existing?.spec?.vrf !== spec.vrf) unit.share();
    setAddresses(unit, spec);
  },
  exclusive({ root, spec }, field) {
    const { port, unit } = splitName(spec.name);
    const list = field === "ipv4" || field === "ipv6" ? `family/${INET[field]}/address` : `${SWITCHING}/vlan/members`;
    root.at(INTERFACE, port).at("unit", unit).exclusive([list]);
  },
  delete: ownedNodesOnly,
  status: interfaceStatus,
  notes: { mtu: "port mtu + 14 (trunk: 18)", switchport: "ELS syntax, unless the port has port-mode" },
};

function instancesByUnit(root: ConfigNode): References["instances"] {
  return new Map(
    root
      .entries(INSTANCE)
      .flatMap((instance) => instance.entries("interface").map((entry) => [unitName(entry.key), { instance, entry }])),
  );
}

function vlansByUnit(root: ConfigNode): References["vlans"] {
  return new Map(root.entries(VLAN).map((vlan) => [vlan.value("l3-interface"), vlan]));
}

function inheritance(root: ConfigNode, port: ConfigNode, unit: ConfigNode): string | undefined {
  const isPort = unit.key === "0";
  return (
    (isPort ? inheritedFrom(root, port, PORT_STATEMENTS) : undefined) ??
    inheritedFrom(root, unit, UNIT_STATEMENTS) ??
    rangeOf(root, port.key, isPort ? [...PORT_STATEMENTS, "unit"] : ["unit"])
  );
}

function headerOf(isTagged: boolean): number {
  return isTagged ? 18 : 14;
}

function ipMtuOf(unit: ConfigNode): number | undefined {
  return IP_MTUS.map((path) => unit.number(path)).find((mtu) => mtu !== undefined);
}

/** The primary address is the one so marked, else the lowest. */
function addressesOf(unit: ConfigNode, version: IpVersion): string[] {
  const rank = (entry: ConfigNode): string =>
    entry.exists("primary") ? "" : addressBits(splitPrefix(entry.key).address);
  return unit
    .entries(`family/${INET[version]}/address`)
    .sort((a, b) => compareText(rank(a), rank(b)))
    .map(({ key }) => plainPrefix(key));
}

function readPort(root: ConfigNode, port: ConfigNode, { instances, inherited }: References): Read<InterfaceSpec> {
  const unit = port.at("unit", 0);
  const member = instances.get(`${port.key}.0`);
  const vrf = member && isVrf(member.instance) ? member.instance.key : undefined;
  const switchport =
    member !== undefined && vrf === undefined && unit.exists(SWITCHING)
      ? `it is switched in instance ${member.instance.key}`
      : readSwitchport(root, port);
  const frame = port.number("mtu");
  const obstacle =
    inheritance(root, port, unit) ??
    (inherited.has(`${port.key}.0`) ? INHERITS_INSTANCE : undefined) ??
    (typeof switchport === "string" ? switchport : undefined) ??
    (unit.exists("disable") && port.entries("unit").length > 1 ? "only its unit 0 is disabled" : undefined);
  return described(
    interfaceKind,
    { subject: named(port.key), nodes: [port, ...(member ? [member.entry] : [])], obstacle },
    {
      name: port.key,
      description: port.value("description") ?? unit.value("description"),
      enabled: !port.exists("disable") && !unit.exists("disable"),
      mtu: ipMtuOf(unit) ?? (frame === undefined ? undefined : frame - headerOf(isTrunk(port))),
      ipv4: addressesOf(unit, "ipv4"),
      ipv6: addressesOf(unit, "ipv6"),
      vrf,
      switchport,
    },
  );
}

function readUnit(root: ConfigNode, port: ConfigNode, unit: ConfigNode, references: References): Read<InterfaceSpec> {
  const name = `${port.key}.${unit.key}`;
  const member = references.instances.get(name);
  const vlan = references.vlans.get(name);
  const nodes = [unit, member?.entry, vlan?.at("l3-interface")].filter((each) => each !== undefined);
  const obstacle =
    inheritance(root, port, unit) ??
    (references.inherited.has(name) ? INHERITS_INSTANCE : undefined) ??
    (unit.exists(SWITCHING) ? "it is switched, and not unit 0" : undefined);
  return described(
    interfaceKind,
    { subject: named(name), nodes, obstacle },
    {
      name,
      description: unit.value("description"),
      enabled: !unit.exists("disable"),
      mtu: ipMtuOf(unit),
      ipv4: addressesOf(unit, "ipv4"),
      ipv6: addressesOf(unit, "ipv6"),
      vrf: member && isVrf(member.instance) ? member.instance.key : undefined,
      vlan: (vlan ?? unit).number("vlan-id"),
    },
  );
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

function setPortMtu(port: ConfigNode, mtu: number, { root, spec, existing }: Request): void {
  const unit = port.at("unit", 0);
  const limits = spec.switchport === undefined ? IP_MTUS.filter((path) => unit.exists(path)) : [];
  const isSame = existing?.spec?.mtu === mtu;
  for (const path of limits) if (!isSame || unit.number(path) === mtu) unit.set(path, mtu, "mtu");
  const staysTrunk = isTrunk(port) && !isRouted(spec);
  const frame = mtu + headerOf(spec.switchport === undefined ? staysTrunk : spec.switchport.mode === "trunk");
  if (limits.length > 0 && !port.wasOwn("mtu") && (isSame || (port.number("mtu") ?? 0) > frame)) return;
  port.set("mtu", frame, "mtu");
  const larger = port.entries("unit").find((each) => each.key !== "0" && (ipMtuOf(each) ?? 0) > mtu);
  if (larger !== undefined && !isSame)
    root.refuse("InvalidArgument", "mtu", `${port.key}.${larger.key} has a larger MTU; lower that first`);
}

function setUnit(port: ConfigNode, unit: ConfigNode, request: Request): void {
  const { root, spec, existing } = request;
  unit.set("description", spec.description, "description");
  if (spec.enabled === true) unit.for("enabled").remove("disable");
  else if (spec.enabled === false) unit.for("enabled").share("disable", true);
  if (spec.mtu !== undefined) setUnitMtu(port, unit, spec.mtu, request);
  if (existing !== undefined && spec.vlan === undefined) return;
  const id = spec.vlan ?? unit.number("vlan-id") ?? Number(unit.key);
  if (ianaTypeOf(port.key) === "l3ipvlan") {
    const previous = vlansByUnit(root).get(spec.name);
    if (previous !== undefined && previous.number("vlan-id") !== id) previous.for("vlan").remove("l3-interface");
    for (const vlan of requireVlans(root.for("vlan"), [id])) vlan.share("l3-interface", spec.name);
  } else if (spec.vlan !== undefined || ETHERNET.test(port.key)) {
    if (port.exists("vlan-tagging") || !unit.exists("vlan-id")) setTagging(port);
    unit.for("vlan").share("vlan-id", id);
  }
}

/** A tagged port takes no untagged unit. */
function setTagging(port: ConfigNode): void {
  if (port.exists("flexible-vlan-tagging")) return;
  const untagged = port.at("unit", 0);
  if (!port.exists("vlan-tagging") && untagged.exists() && !removeFactoryUnit(untagged)) {
    const settings = untagged.exists(SWITCHING) ? "switchport settings" : "an untagged unit 0";
    port.refuse("InvalidArgument", "name", `${port.key} has ${settings}; delete that first`);
  }
  port.share("vlan-tagging", true);
}

function setUnitMtu(port: ConfigNode, unit: ConfigNode, mtu: number, { root, spec, existing }: Request): void {
  const isSame = existing?.spec?.mtu === mtu;
  const isIpv6Only = unit.exists("family/inet6") && !unit.exists("family/inet") && spec.ipv4.length === 0;
  const needs = [!isIpv6Only, spec.ipv6.length > 0 || unit.exists("family/inet6")];
  for (const [index, path] of IP_MTUS.entries())
    if (isSame ? unit.number(path) === mtu || unit.wasOwn(path) : needs[index] === true) unit.set(path, mtu, "mtu");
  if (isSame || !ETHERNET.test(port.key)) return;
  const frame = mtu + headerOf(true);
  const isInherited = (inheritedFrom(root, port, ["mtu"]) ?? rangeOf(root, port.key, ["mtu"])) !== undefined;
  if (frame > (port.number("mtu") ?? (isInherited ? frame : 1518)))
    port.for("mtu").waitFor(`an MTU of at least ${String(frame - headerOf(false))} on ${port.key}`);
}

/** A unit is in one instance. */
function setVrf({ root, spec }: Request): void {
  const name = unitName(spec.name);
  const present = instancesByUnit(root).get(name);
  if (present !== undefined && present.instance.key !== spec.vrf && (spec.vrf !== undefined || isVrf(present.instance)))
    present.entry.for("vrf").remove();
  if (spec.vrf === undefined) return;
  const instance = routingInstance(root, spec.vrf);
  instance.at("interface", instance.spelledKey("interface", name, unitName)).share();
}

function setAddresses(unit: ConfigNode, spec: InterfaceSpec): void {
  const [present] = addressesOf(unit, "ipv4");
  const isComplete = spec.ipv4.every((prefix) => addressesOf(unit, "ipv4").includes(prefix));
  for (const version of IP_VERSIONS) {
    const list = `family/${INET[version]}/address`;
    for (const [index, prefix] of spec[version].entries()) {
      const address = unit
        .for(version)
        .at(list, unit.spelledKey(list, prefix, plainPrefix))
        .create();
      if (version !== "ipv4" || index > 0 || spec.ipv4.length === 1) continue;
      if (prefix === present && isComplete && !address.exists("primary") && !address.wasOwn("primary")) continue;
      address.set("primary", true);
      for (const other of unit.entries(list))
        if (other.key !== address.key && other.exists("primary")) other.for(version).remove("primary");
    }
  }
}

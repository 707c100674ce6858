import { type Capability, type Found, type ResourceRequest, type Unread, ownedNodesOnly } from "../../../family.ts";
import { IP_VERSIONS } from "../../../kinds/fields.ts";
import {
  type InterfaceSpec,
  isRouted,
  splitName,
  switchportObstacle,
  switchportText,
  tagOf,
} from "../../../kinds/interface.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { warnOfMemberAddresses, warnOfVirtualAddresses } from "../../../mapping/interface-addresses.ts";
import { trunkOf } from "../../../mapping/trunk-vlans.ts";
import { fromTemplate, unreadFields } from "../../../mapping/unread-fields.ts";
import { claimAddresses, otherAddress, prefixesOf, setIpv4, setIpv6 } from "../addresses.ts";
import { words } from "../../../mapping/line-words.ts";
import { type Platform, unmatchedLines, unmatchedReason } from "../lines.ts";
import { readMtu, setMtu, statesMtu } from "../mtu.ts";
import { ignoresAddresses, isSwitched, makeRouted, makeSwitched } from "../port-layer.ts";
import { allPorts, bundleOf, isSwitchable, portNamed, setVrf, vrfOf } from "../ports.ts";
import {
  claimVlans,
  hasSwitchportSettings,
  readSwitchport,
  setSwitchport,
  sharedLines,
  unportableTrunk,
  unreadVlans,
} from "../switchport.ts";

type Request = ResourceRequest<InterfaceSpec>;

/** On IOS, options such as `native` may follow the number. */
const TAG_LEAFS = { ios: "encapsulation-dot1Q", eos: "encapsulation-dot1q-vlan" } as const;
/** The lines of a template that a field would read. */
const INHERITED = /^(?:description|source.template|switchport.(?:mode|access|trunk.(?:native|allowed)))/u;
const IGNORED_ADDRESSES = "it is a switchport, so the device ignores its addresses and VRF";

export function interfaceCapability(platform: Platform): Capability<InterfaceSpec> {
  return {
    read: ({ root }) => [
      ...allPorts(root).map((port) => readInterface(root, port, platform)),
      ...otherInterfaces(root),
    ],
    ensure(request) {
      const port = portNamed(request.root, request.spec.name, "name", platform);
      if (port !== undefined) ensureInterface(request, port.share(), platform);
    },
    exclusive(request, field) {
      const port = portNamed(request.root, request.spec.name, "name", platform)?.for(field);
      if (port === undefined) return;
      if (field === "ipv4" || field === "ipv6") claimAddresses(request, port, field);
      else claimVlans(request, port);
    },
    replaces: ({ ipv4 }, present) => [
      ...(Array.isArray(trunkOf(present)?.vlans) ? [] : ["switchport.vlans"]),
      ...(present.ipv4[0] === undefined || ipv4.includes(present.ipv4[0]) ? [] : ["ipv4"]),
    ],
    delete: ownedNodesOnly,
    unsupported: { anycastGateway: "EVPN is not mapped for this family" },
  };
}

/** Such as `interface Serial0/0.1 point-to-point`. */
function otherInterfaces(root: ConfigNode): Unread[] {
  return unmatchedLines(root, /^interface \S+\d /u).map((line) => ({
    name: line.key.split(" ")[1] ?? "",
    nodes: [line],
    reason: "the profile has no pattern for it",
  }));
}

function readInterface(root: ConfigNode, port: ConfigNode, platform: Platform): Found<InterfaceSpec> | Unread {
  const template = templateOf(root, port);
  if (template !== undefined) return { name: port.key, nodes: [port], reason: fromTemplate(template) };
  const ignored = ignoresAddresses(root, port, platform) ? IGNORED_ADDRESSES : undefined;
  const { mtu, reason: unreadMtu } = readMtu(root, port, platform);
  const { tag, options } = readTag(port, platform);
  const spec: InterfaceSpec = {
    name: port.key,
    description: port.value("description"),
    enabled: !port.exists("shutdown"),
    mtu,
    ipv4: prefixesOf(port, "ipv4"),
    ipv6: prefixesOf(port, "ipv6"),
    vrf: vrfOf(port, platform),
    vlan: tag,
  };
  const unread = unreadFields({
    mtu: unreadMtu,
    ipv4: ignored ?? otherAddress(port, "ipv4"),
    ipv6: ignored ?? otherAddress(port, "ipv6"),
    vrf: ignored ?? unmatchedReason(port, /^(?:ip )?vrf /u),
    vlan: options.includes("second-dot1q") ? "it has a second tag" : unmatchedReason(port, /^encapsulation /u),
    switchport: ignored ?? unreadVlans(root, port, platform),
  });
  const whole = { ...spec, switchport: isRouted(spec) ? undefined : readSwitchport(root, port, platform) };
  const isIosMember = platform === "ios" && bundleOf(port, platform) !== undefined;
  const ofTag = options === "" ? undefined : `no field has the option "${options}" of its encapsulation`;
  return {
    spec: whole,
    nodes: [port],
    redundant: () => impliedFields(whole, port, isIosMember),
    copiedNodes: () => (isIosMember ? copiedLines(root, port) : []),
    unportable: ignored ?? ofTag ?? (isIosMember ? undefined : unportableTrunk(trunkOf(whole))),
    ...unread,
  };
}

/** IOS copies the switchport settings of a port-channel to its members. A stated native VLAN would join a new trunk. */
function impliedFields(spec: InterfaceSpec, port: ConfigNode, isIosMember: boolean): string[] {
  return [
    ...(statesMtu(port) ? [] : ["mtu"]),
    ...(isIosMember ? ["switchport"] : []),
    ...(trunkOf(spec)?.nativeVlan === 1 ? ["switchport.nativeVlan"] : []),
  ];
}

/** The lines that an IOS member has from its port-channel. */
function copiedLines(root: ConfigNode, member: ConfigNode): ConfigNode[] {
  const bundle = root.at("interface", bundleOf(member, "ios") ?? "");
  return sharedLines(member).filter(({ name }) => name.startsWith("switchport") && bundle.exists(name));
}

/** Names a template or profile from which the port may get a field that it does not state itself. */
function templateOf(root: ConfigNode, port: ConfigNode): string | undefined {
  const [unmatched] = unmatchedLines(port, /^(?:profile|source template) /u);
  const name = port.value("source-template");
  if (unmatched !== undefined || name === undefined) return unmatched?.key;
  // The device has built-in templates that its configuration does not show.
  const template = root.at("template", name);
  const givesField = (line: ConfigNode): boolean =>
    line.name === "line" ? INHERITED.test(line.key) : INHERITED.test(line.name) && !port.exists(line.name);
  return !template.exists() || template.children().some(givesField) ? `source template ${name}` : undefined;
}

function readTag(port: ConfigNode, platform: Platform): { readonly tag: number | undefined; readonly options: string } {
  const text = splitName(port.key).unit > 0 ? port.value(TAG_LEAFS[platform]) : undefined;
  const [, tag, options = ""] = /^(\d+)(?: (.+))?$/u.exec(text ?? "") ?? [];
  return { tag: tag === undefined ? undefined : Number(tag), options };
}

function ensureInterface(request: Request, port: ConfigNode, platform: Platform): void {
  const { root, spec } = request;
  port.set("description", spec.description, "description");
  if (spec.enabled === true) port.for("enabled").remove("shutdown");
  if (spec.enabled === false) port.for("enabled").share("shutdown", true);
  if (spec.mtu !== undefined)
    setMtu(root, port.for("mtu"), { mtu: spec.mtu, getsIpv6: spec.ipv6.length > 0, platform });
  if (splitName(spec.name).unit > 0) ensureSubinterface(request, port, platform);
  else if (isRouted(spec)) makeRouted(request, port, platform);
  ensureSwitchport(request, port.for("switchport"), platform);
  if (spec.vrf !== undefined) {
    const versions = IP_VERSIONS.filter((version) => spec[version].length > 0);
    setVrf(root, port.for("vrf"), { vrf: spec.vrf, versions }, platform);
  }
  setIpv4(request, port.for("ipv4"), platform);
  setIpv6(request, port.for("ipv6"), platform);
  warnOfMemberAddresses(request, bundleOf(port, platform));
  warnOfVirtualAddresses(request, virtualAddresses);
}

function ensureSubinterface(request: Request, port: ConfigNode, platform: Platform): void {
  const { root, spec, previous, existing } = request;
  const { tag, options } = readTag(port, platform);
  if (spec.vlan !== undefined || existing === undefined || tag !== undefined)
    port.for("vlan").share(TAG_LEAFS[platform], words(String(tagOf(spec, previous, tag)), options));
  const parent = root.for("name").at("interface", splitName(spec.name).port);
  if (existing === undefined && isSwitched(root, parent, platform) && hasSwitchportSettings(parent))
    root.refuse("InvalidArgument", "name", `${parent.key} has switchport settings; delete them first`);
  else if (existing === undefined || isRouted(spec)) makeRouted(request, parent, platform);
}

function ensureSwitchport(request: Request, port: ConfigNode, platform: Platform): void {
  const { root, spec, existing } = request;
  if (spec.switchport !== undefined) {
    const obstacle = isSwitchable(port)
      ? switchportObstacle(spec, existing?.spec)
      : `${spec.name} cannot be a switchport`;
    if (obstacle !== undefined) root.refuse("InvalidArgument", "switchport", obstacle);
    makeSwitched(request, port, platform);
  }
  setSwitchport(request, port, platform);
  const bundle = bundleOf(port, platform);
  const before = request.present?.spec?.switchport;
  if (platform === "ios" && bundle !== undefined && spec.switchport !== undefined && before !== undefined)
    if (switchportText(before) !== switchportText({ ...before, ...spec.switchport }))
      root.warn("switchport", `${spec.name} is bundled only if ${bundle} has the same switchport settings`);
}

/** The IPv4 addresses of HSRP, VRRP, GLBP and VARP. */
function virtualAddresses(port: ConfigNode): string[] {
  const valuesIn = (node: ConfigNode): string[] => [
    node.value("") ?? "",
    ...node.keys,
    ...node.children().flatMap(valuesIn),
  ];
  const groups = port.children().filter(({ name }) => /^(?:standby|vrrp|glbp|ip-virtual-router)/u.test(name));
  return groups.flatMap(valuesIn).filter((value) => /^\d+(?:\.\d+){3}$/u.test(value));
}

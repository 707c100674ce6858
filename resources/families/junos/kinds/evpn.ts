/** A VLAN-based instance is a MAC-VRF. A VLAN-aware one is a VLAN of the default switch, or of an existing MAC-VRF. */
import { type Capability, type ResourceRequest, type Unread, ownedNodesOnly } from "../../../family.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { DIRECTIONS } from "../../../kinds/bgp.ts";
import { type EvpnSpec, evpnKind } from "../../../kinds/evpn.ts";
import { INSTANCE, VLAN_LISTS, allVlans, findVlan, inLists, isMacVrf, macVrfOf, routingInstance } from "../network.ts";
import { type Read, inGroups, inheritedFrom } from "../reading.ts";
import { checked, obstacles } from "../../../mapping/whole-objects.ts";
import { community, plainCommunity, setTarget, shareCommunity, targetOf } from "./vrf.ts";
import { instancesWithInherited } from "../system.ts";
import { portRange } from "../../../kinds/acl.ts";
import { refuseUsedVni } from "../../../mapping/fabric-objects.ts";
import { unreadIfAbsent } from "../../../mapping/unread-fields.ts";
import { withNames } from "../../../mapping/stated-names.ts";
import {
  DOMAIN_LISTS,
  awaitMacVrf,
  isVlanBased,
  refuseOtherNames,
  refuseSecondVlan,
  refuseTakenName,
  usualNames,
} from "../bridge.ts";
import {
  RD,
  SOURCE,
  SWITCH,
  addressOf,
  hasVtep,
  holdDefaultSwitch,
  requireDefaultSwitch,
  requireSource,
  requireVtep,
  strandedVni,
} from "./vtep.ts";
import { strandedPort } from "../remnants.ts";

const DOMAINS = "bridge-domains";
const ROUTES = "protocols/evpn/ip-prefix-routes";
const VNI_LIST = "protocols/evpn/extended-vni-list";
const SYMMETRIC = "protocols/evpn/irb-symmetric-routing";

type Request = ResourceRequest<EvpnSpec>;

function switchOf(root: ConfigNode, vlan: ConfigNode): ConfigNode {
  const name = macVrfOf(vlan);
  return name === undefined ? root.at("configuration") : root.at(INSTANCE, name);
}

const RANGE = "range";

/** By their instance and their one VNI, or else `RANGE`. */
const vniListEntries = inLists([`configuration/${VNI_LIST}`, `${INSTANCE}/${VNI_LIST}`], ({ parent, key }) => [
  `${parent.text} ${/^[1-9]\d*$/u.test(key) ? key : RANGE}`,
]);

function listedVnis(root: ConfigNode, instance: ConfigNode, vni: number | typeof RANGE): string[] {
  return vniListEntries(root, `${instance.at("protocols/evpn").text} ${String(vni)}`).map(({ key }) => key);
}

function carries(root: ConfigNode, instance: ConfigNode, vni: number): boolean {
  if (instance.value("protocols/evpn/encapsulation") !== "vxlan") return false;
  const covers = (text: string): boolean =>
    text === "all" || (portRange(text).from <= vni && vni <= portRange(text).to);
  if (listedVnis(root, instance, vni).length > 0) return true;
  if (!isMacVrf(instance)) return listedVnis(root, instance, RANGE).some(covers);
  const ranges = instance.values(VNI_LIST);
  return ranges.length === 0 || ranges.some(covers);
}

function vniTarget(instance: ConfigNode, vni: number): ConfigNode {
  return instance.at("protocols/evpn/vni-options/vni", vni);
}

interface VniLeaf {
  readonly holder: ConfigNode;
  readonly leaf: ConfigNode;
}

/** Also those that no EVPNInstance expresses: of bridge domains, of a whole instance, and from apply-groups. */
function vniLeafs(root: ConfigNode): VniLeaf[] {
  const withGroups = (node: ConfigNode): ConfigNode[] => [node, ...inGroups(root, node)];
  return instancesWithInherited(root)
    .flatMap(({ node }) => [
      ...[
        ...withGroups(node.at("vlans")).flatMap((each) => each.entries("vlan")),
        ...(node.supports(DOMAINS) ? withGroups(node.at(DOMAINS)) : []).flatMap((each) => each.entries("domain")),
      ].map((holder) => ({ holder, leaf: holder.at("vxlan/vni") })),
      ...withGroups(node).flatMap((holder) =>
        ["vxlan", ROUTES].map((each) => ({ holder, leaf: holder.at(`${each}/vni`) })),
      ),
    ])
    .filter(({ leaf }) => leaf.exists());
}

const VNI_HOLDERS = [...VLAN_LISTS, ...DOMAIN_LISTS, INSTANCE];
const IN_GROUPS = ["configuration", ...VNI_HOLDERS].map((list) =>
  list.replace(/^configuration/u, "configuration/groups"),
);

/** Also in the groups that are not applied. */
const holdersOfVni = inLists([...VNI_HOLDERS, ...IN_GROUPS], vnisOf);

function vnisOf(holder: ConfigNode): (number | undefined)[] {
  return [holder.number("vxlan/vni"), holder.number(`${ROUTES}/vni`)];
}

/** Saves the search for all `vniLeafs` in the usual case. */
function mayHaveOtherUse(root: ConfigNode, vni: number, own: ConfigNode): boolean {
  return vnisOf(root.at("configuration")).includes(vni) || holdersOfVni(root, vni).some(({ key }) => key !== own.key);
}

export const evpnCapability: Capability<EvpnSpec> = {
  version: 3,
  read({ root }) {
    const known = new Set(allVlans(root).map(({ text }) => text));
    return vniLeafs(root).map(({ holder, leaf }) => {
      const vni = leaf.number("") ?? 0;
      const unread = (reason: string, node = holder): Unread => ({ name: `VNI ${String(vni)}`, nodes: [node], reason });
      if (holder.name === "domain") return unread("it is in a bridge domain");
      if (holder.name !== "vlan") {
        if (holder.text !== root.at(INSTANCE, holder.key).text)
          return unread("it comes from apply-groups, or is outside a routing instance", leaf);
        if (leaf.path.at(-2)?.name === "vxlan") return unread("its instance has no VLAN list", holder.at("vxlan"));
        const isVxlan =
          holder.value(`${ROUTES}/encapsulation`) === "vxlan" && (holder.number(`${SYMMETRIC}/vni`) ?? vni) === vni;
        return checked(
          evpnKind,
          { vrf: holder.key, vni },
          [holder.at("protocols/evpn")],
          obstacles(!isVxlan && "it has another encapsulation, or two VNIs"),
        );
      }
      return known.has(holder.text) && holder.number("vlan-id") !== undefined
        ? readBridged(root, holder, vni)
        : unread("its VLAN cannot be read");
    });
  },
  ensure(request) {
    const { root, spec } = request;
    const own = spec.vlan === undefined ? setRouted(request) : setBridged(request, spec.vlan);
    const leafs = mayHaveOtherUse(root, spec.vni, own) ? vniLeafs(root) : [];
    refuseUsedVni(
      request,
      leafs.map(({ holder, leaf }) => ({ name: holder.key, vni: leaf.number("") })),
      own.key,
    );
  },
  delete: ownedNodesOnly,
  stranded: (change) => strandedPort(change) ?? strandedVni(change),
  lacks: { evi: "Junos has no EVI number" },
  notes: {
    bridge: "the VLAN's name; default vlanID",
    instance: "a MAC-VRF; default vlan-ID; vlan-aware: it must exist",
    service: "vlan-based: a MAC-VRF, from 20.4",
    importTarget: "vlan-aware: equal to exportTarget",
    routeDistinguisher: "vlan-based only",
  },
};

function readBridged(root: ConfigNode, vlan: ConfigNode, vni: number): Read<EvpnSpec> {
  const instance = switchOf(root, vlan);
  const [isBased, options] = [isVlanBased(instance), vniTarget(instance, vni)];
  const [importTarget, exportTarget] = DIRECTIONS.map((each) =>
    isBased ? targetOf(instance, each) : plainCommunity(options.value("vrf-target/community")),
  );
  const routeDistinguisher = isBased ? plainCommunity(instance.value(RD)) : undefined;
  const spec = {
    vni,
    vlan: vlan.number("vlan-id"),
    service: isBased ? "vlan-based" : "vlan-aware",
    importTarget,
    exportTarget,
    routeDistinguisher,
  } as const;
  const obstacle = obstacles(
    !carries(root, instance, vni) && "EVPN does not carry its VNI",
    isBased && options.exists() && "it has vni-options",
    inheritedFrom(root, vlan, ["vxlan"]),
  );
  const nodes = isBased ? [instance, vlan.at("vxlan")] : [vlan.at("vxlan"), ...(options.exists() ? [options] : [])];
  const reason = "its switch or a policy decides";
  const found = unreadIfAbsent(checked(evpnKind, spec, nodes, obstacle), {
    importTarget: reason,
    exportTarget: reason,
    routeDistinguisher: reason,
  });
  const names = { bridge: vlan.key, instance: macVrfOf(vlan) };
  // In the default switch, the VLAN's document has the name.
  if (names.instance === undefined) return withNames(found, names, names);
  const usual = usualNames(spec.vlan ?? 0);
  return withNames(found, names, isBased ? usual : { bridge: usual.bridge });
}

function setRouted({ root, spec, existing }: Request): ConfigNode {
  const vrf = routingInstance(root, spec.vrf);
  const routes = vrf.for("vni").at(ROUTES).create("subtree");
  // Without a VTEP, Junos sends from the primary address of lo0.
  if (existing === undefined && hasVtep(root)) requireVtep(root);
  if (existing === undefined && vrf.exists() && !vrf.exists("vrf-target"))
    vrf.waitFor(`a route target of VRF ${vrf.key}`);
  routes.set("advertise", existing ? routes.value("advertise") : "direct-nexthop");
  routes.set("encapsulation", "vxlan");
  routes.set("vni", spec.vni);
  // Older releases route between VNIs with the prefix routes alone.
  if (existing === undefined ? vrf.supports(SYMMETRIC) : vrf.exists(SYMMETRIC))
    vrf.at(SYMMETRIC).create("subtree").set("vni", spec.vni);
  return vrf;
}

function setBridged(request: Request, id: number): ConfigNode {
  const { root, spec, existing } = request;
  const present = findVlan(root, id);
  if (present === undefined) refuseTakenName(request, id);
  const instance = present ? switchOf(root, present) : newSwitch(request, id);
  const vlan = present ?? instance.for("vlan").at("vlans/vlan", spec.bridge ?? usualNames(id).bridge);
  const isInDefaultSwitch = instance.keys.length === 0;
  const createsMacVrf = !isInDefaultSwitch && !instance.exists() && spec.service !== "vlan-aware";
  if (present !== undefined) refuseOtherNames(request, present);
  else if (!isInDefaultSwitch && !createsMacVrf && !mayJoin(request, instance, vlan)) return vlan;
  const isBased = createsMacVrf || isVlanBased(instance);
  if (spec.service !== undefined && isBased !== (spec.service === "vlan-based"))
    root.refuse(
      "InvalidArgument",
      "service",
      `VLAN ${String(id)} exists in a ${isBased ? "vlan-based" : "vlan-aware"} switch; give that as service, or remove the VLAN first`,
    );
  // A VLAN resource chooses the name in the default switch.
  if (!isInDefaultSwitch) vlan.share().share("vlan-id", id);
  else if (present === undefined) vlan.for("vlan").waitFor(`VLAN ${String(id)}`);
  else present.for("vlan").dependOn("", "vlan-id");
  vlan.set("vxlan/vni", spec.vni, "vni");
  if (isBased) setMacVrf(request, instance);
  else {
    if (isInDefaultSwitch && existing === undefined) requireDefaultSwitch(root);
    else if (isInDefaultSwitch) holdDefaultSwitch(root);
    else if (existing === undefined) requireSource(root, instance);
    setVniOptions(request, instance);
  }
  return vlan;
}

/** For a new VLAN in a MAC-VRF that the document names. False while that is missing. */
function mayJoin({ root, spec }: Request, instance: ConfigNode, vlan: ConfigNode): boolean {
  if (spec.service === "vlan-aware" && !awaitMacVrf(instance)) return false;
  if (instance.exists("instance-type") && !isMacVrf(instance))
    root.refuse("InvalidArgument", "instance", `${instance.key} is no MAC-VRF`);
  if (vlan.at("vlan-id").isUnowned && vlan.number("vlan-id") !== spec.vlan)
    root.refuse("InvalidArgument", "bridge", `${vlan.key} is VLAN ${vlan.value("vlan-id") ?? ""}`);
  refuseSecondVlan(instance, vlan);
  return true;
}

function newSwitch({ root, spec }: Request, id: number): ConfigNode {
  if (spec.instance !== undefined) return root.for("instance").at(INSTANCE, spec.instance);
  if (spec.service !== "vlan-aware") return root.for("service").at(INSTANCE, usualNames(id).instance);
  const [only, second] = root.entries(INSTANCE).filter((each) => each.value("service-type") === "vlan-aware");
  return only && !second && !root.at(SWITCH).exists(SOURCE) ? only : root.at("configuration");
}

function setMacVrf({ root, spec, existing, previous }: Request, instance: ConfigNode): void {
  const source = existing ? instance.value(SOURCE) : requireVtep(root);
  if (!instance.supports("service-type"))
    root.refuse("UnsupportedField", "service", "the device's modules have no MAC-VRF; give service: vlan-aware");
  else if (source !== undefined) {
    instance
      .create()
      .share("instance-type", "mac-vrf")
      .share("service-type", "vlan-based")
      .share(SOURCE, source)
      .share("protocols/evpn/encapsulation", "vxlan");
    if (existing === undefined) instance.set("protocols/evpn/default-gateway", "no-gateway-community");
    const address =
      spec.routeDistinguisher !== undefined || (existing && previous?.routeDistinguisher === undefined)
        ? undefined
        : addressOf(root, source);
    const rd = spec.routeDistinguisher ?? (address && `${address}:${String(spec.vlan)}`);
    if (rd !== undefined) shareCommunity(instance.for("routeDistinguisher"), RD, community(rd));
    else instance.keepPresent(RD);
  }
  if (instance.exists() && !carries(root, instance, spec.vni)) instance.carry(VNI_LIST, spec.vni);
  for (const direction of DIRECTIONS) {
    const [field, target] = [`${direction}Target`, spec[`${direction}Target`]];
    if (target !== undefined)
      setTarget(instance.for(field), direction, target, spec.importTarget === spec.exportTarget);
  }
}

function setVniOptions({ root, spec }: Request, instance: ConfigNode): void {
  const list = instance.for("vni").at(VNI_LIST);
  if (!carries(root, instance, spec.vni) || listedVnis(root, instance, spec.vni).length > 0) list.set("", spec.vni);
  if (spec.routeDistinguisher !== undefined)
    root.refuse(
      "UnsupportedField",
      "routeDistinguisher",
      "the VLANs of a vlan-aware switch share its route distinguisher",
    );
  if (spec.importTarget !== spec.exportTarget)
    root.refuse(
      "UnsupportedField",
      "exportTarget",
      "a VNI of a vlan-aware switch has one target; give the same in both fields",
    );
  if (spec.importTarget === undefined) return;
  const options = vniTarget(instance.for("importTarget"), spec.vni).create().item();
  options.set(
    "vrf-target/community",
    options.spelled("vrf-target/community", `target:${community(spec.importTarget)}`, plainCommunity),
  );
}

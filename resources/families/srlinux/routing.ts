/** StaticRoute and OSPF. */
import { type Capability, type Found, type Unread, ownedNodesOnly } from "../../family.ts";
import { ipVersionOf } from "../../kinds/fields.ts";
import { named } from "../../kinds/kind.ts";
import type { OspfSpec, RouteSpec } from "../../kinds/routing.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { INSTANCE, networkInstance, referredName, subinterfaceName, subinterfaceOf, vrfOf } from "./network.ts";
import { isEnabled, unknownLeaf } from "./values.ts";

const ROUTE = "static-routes/route";
const GROUP = "next-hop-groups/group";
const HOP_LEAFS = /^(?:index|ip-address|admin-state|resolve|failure-detection\/.*)$/u;
const OSPF = "protocols/ospf/instance";

type Target = Pick<RouteSpec, "nextHops" | "discard">;

/** Routes may share a next-hop group. So a route whose next hops change gets a group of its own. */
export const routeCapability: Capability<RouteSpec> = {
  read: ({ root }) =>
    root.entries(INSTANCE).flatMap((instance) => instance.entries(ROUTE).map((route) => readRoute(instance, route))),
  ensure({ root, spec, isExclusive }) {
    const instance = networkInstance(root, spec.vrf).for("");
    const route = instance.for("prefix").at(ROUTE, spec.prefix).create();
    if (spec.nextHops?.some((hop) => hop.interface !== undefined) === true)
      root.refuse("UnsupportedField", "nextHops", "an SR Linux next hop is an address; omit interface");
    if (!isEnabled(instance.at("static-routes")))
      root.refuse("InvalidArgument", "prefix", `static routes are disabled in ${instance.key}; enable them first`);
    if (route.exists("admin-state")) route.set("admin-state", "enable");
    route.set("preference", spec.preference, "preference");
    const group = nextHopGroup(instance.for("nextHops"), route, spec);
    route.set("next-hop-group", group.key);
    if (isExclusive) group.exclusive(["nexthop"]);
  },
  delete: ownedNodesOnly,
  unsupported: { description: "an SR Linux static route has no description" },
  notes: { nextHops: "addresses only; group tenure-PREFIX" },
};

function readRoute(instance: ConfigNode, route: ConfigNode): Found<RouteSpec> | Unread {
  const [prefix, vrf] = [route.key, vrfOf(instance)];
  const group = groupOf(instance, route);
  const nodes = group === undefined ? [route] : [route, group];
  const target =
    isEnabled(route) && isEnabled(instance.at("static-routes")) ? readTarget(group, prefix) : "it is disabled";
  if (typeof target === "string") return { ...named(prefix, vrf), nodes, reason: target };
  const preference = Number(route.effective("preference"));
  return { spec: { prefix, vrf, ...target, preference: preference > 0 ? preference : undefined }, nodes };
}

function groupOf(instance: ConfigNode, route: ConfigNode): ConfigNode | undefined {
  const name = route.value("next-hop-group");
  return name === undefined ? undefined : instance.at(GROUP, name);
}

/** Where a group sends traffic, or why the kind cannot express that. */
function readTarget(group: ConfigNode | undefined, prefix: string): Target | string {
  if (group === undefined || !isEnabled(group)) return "it has no enabled next-hop group";
  if (group.exists("blackhole")) return { discard: true };
  const hops = group.entries("nexthop").filter(isEnabled);
  const [extra] = hops.flatMap((hop) => unknownLeaf(hop, HOP_LEAFS) ?? []);
  if (extra !== undefined) return `a next hop has ${extra}`;
  const addresses = [...new Set(hops.flatMap((hop) => hop.value("ip-address") ?? []))];
  if (addresses.some((each) => each.includes("%") || ipVersionOf(each) !== ipVersionOf(prefix)))
    return "a next hop has a zone or another IP version";
  return addresses.length > 0 ? { nextHops: addresses.map((address) => ({ address })) } : "it has no enabled next hop";
}

function targetKey(target: Target | string): string | undefined {
  return typeof target === "string"
    ? undefined
    : (target.nextHops ?? [])
        .map(({ address }) => address)
        .sort()
        .join();
}

function nextHopGroup(instance: ConfigNode, route: ConfigNode, spec: RouteSpec): ConfigNode {
  const present = groupOf(instance, route);
  const own = instance.at(GROUP, `tenure-${spec.prefix}`);
  if (present !== undefined && targetKey(readTarget(present, spec.prefix)) === targetKey(spec)) {
    present.share();
    if (present.exists("blackhole")) present.share("blackhole");
    for (const hop of present.entries("nexthop").filter(isEnabled))
      if (hop.exists("ip-address")) hop.share().share("ip-address", hop.value("ip-address"));
    return present;
  }
  const isUser = (other: ConfigNode): boolean => other.key !== route.key && other.value("next-hop-group") === own.key;
  const user = own.exists() ? instance.entries(ROUTE).find(isUser) : undefined;
  if (user !== undefined)
    own.refuse(
      "InvalidArgument",
      "nextHops",
      `the route ${user.key} also uses the group ${own.key}; give it another group first`,
    );
  own.create().only();
  if (spec.discard) own.for("discard").at("blackhole").create();
  for (const [index, { address }] of (spec.nextHops ?? []).entries())
    own
      .at("nexthop", index + 1)
      .create()
      .set("ip-address", address);
  return own;
}

export const ospfCapability: Capability<OspfSpec> = {
  read: ({ root }) =>
    root.entries(INSTANCE).flatMap((instance) => ospfProcesses(instance).map((ospf) => readOspf(instance, ospf))),
  ensure({ root, spec }) {
    const instance = networkInstance(root, spec.vrf).for("");
    const processes = ospfProcesses(instance);
    const ospf = (processes[0] ?? instance.at(OSPF, "tenure")).share();
    if (processes.filter(isEnabled).length > 1)
      root.refuse("UnsupportedField", "areas", "the VRF has several OSPF processes; use a service definition");
    if (ospf.value("admin-state") === "disable")
      root.refuse("InvalidArgument", "areas", `OSPF instance ${ospf.key} is disabled; enable it first`);
    ospf.share("version", "ospf-v2").share("admin-state", "enable");
    const routerId = spec.routerId ?? routerIdOf(instance, ospf);
    if (routerId === undefined) root.refuse("InvalidArgument", "routerId", "SR Linux needs a router ID");
    else if (ospf.exists("router-id") || routerId !== instance.value("router-id"))
      ospf.for("routerId").share("router-id", routerId);
    else instance.dependOn("router-id");
    const areas = ospf.for("areas").entries("area");
    const present = new Map(
      areas.flatMap((area) =>
        area.entries("interface").map((entry) => [referredName(entry), { area: area.key, entry }]),
      ),
    );
    for (const { id, interfaces } of spec.areas)
      for (const { name, passive, cost, pointToPoint } of interfaces) {
        const full = subinterfaceName(name);
        subinterfaceOf(root.for("areas"), full).require(`subinterface ${full}`);
        const old = present.get(full);
        if (old !== undefined && old.area !== id)
          root.refuse("InvalidArgument", "areas", `${full} is in area ${old.area}; remove it from that area first`);
        const entry = ospf
          .for("areas")
          .at("area", id)
          .share()
          .at("interface", old?.entry.key ?? full)
          .create();
        if (entry.exists("admin-state")) entry.set("admin-state", "enable");
        entry.set("metric", cost);
        entry.set("passive", passive);
        if (pointToPoint !== undefined) entry.set("interface-type", pointToPoint ? "point-to-point" : "broadcast");
      }
  },
  delete: ownedNodesOnly,
  notes: { routerId: "required, unless the network instance has one" },
};

/** Enabled ones first. */
function ospfProcesses(instance: ConfigNode): ConfigNode[] {
  return instance
    .entries(OSPF)
    .filter((ospf) => ospf.effective("version") === "ospf-v2")
    .sort((a, b) => Number(isEnabled(b)) - Number(isEnabled(a)));
}

function routerIdOf(instance: ConfigNode, ospf: ConfigNode): string | undefined {
  return ospf.value("router-id") ?? instance.value("router-id");
}

function readOspf(instance: ConfigNode, ospf: ConfigNode): Found<OspfSpec> | Unread {
  const vrf = vrfOf(instance);
  const flag = (value: string | undefined, yes: string): boolean | undefined =>
    value === undefined ? undefined : value === yes;
  const areas = ospf
    .entries("area")
    .map((area) => ({
      id: area.key,
      interfaces: area
        .entries("interface")
        .filter(isEnabled)
        .map((entry) => ({
          name: referredName(entry).replace(/\.0$/u, ""),
          passive: flag(entry.value("passive"), "true"),
          cost: entry.number("metric") === 0 ? undefined : entry.number("metric"),
          pointToPoint: flag(entry.value("interface-type"), "point-to-point"),
        })),
    }))
    .filter(({ interfaces }) => interfaces.length > 0);
  if (isEnabled(ospf) && areas.length > 0)
    return { spec: { vrf, routerId: routerIdOf(instance, ospf), areas }, nodes: [ospf] };
  return { ...named("", vrf), nodes: [ospf], reason: "it is disabled, or has no interfaces" };
}

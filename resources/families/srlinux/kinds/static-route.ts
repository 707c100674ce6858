import { type Capability, type Found, type Unread, ownedNodesOnly } from "../../../family.ts";
import { ipVersionOf } from "../../../kinds/fields.ts";
import { named } from "../../../kinds/kind.ts";
import type { RouteSpec } from "../../../kinds/routing.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { INSTANCE, networkInstance, vrfOf } from "../network.ts";
import { isEnabled, unknownLeaf } from "../values.ts";

const ROUTE = "static-routes/route";
const GROUP = "next-hop-groups/group";
const HOP_LEAFS = /^(?:index|ip-address|admin-state|resolve|failure-detection\/.*)$/u;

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

import type { Capability, ResourceRequest } from "../../../family.ts";
import { IP_VERSIONS, type IpVersion, ipVersionOf } from "../../../kinds/fields.ts";
import { named } from "../../../kinds/kind.ts";
import { plainAddress } from "../../../kinds/notation.ts";
import { type RouteSpec, routeKind } from "../../../kinds/routing.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { type Instance, instancesOf, routingInstance } from "../network.ts";
import { type Read, described, inheritedFrom, keysOf, plainPrefix, resourceName, unitName } from "../reading.ts";
import { INET } from "../switchport.ts";

const PREFERENCE = "preference/metric-value";
const DEFAULT_PREFERENCE = 5;
const OTHER_TARGETS = ["reject", "receive", "next-table"];
const OTHER_HOPS = ["lsp-next-hop", "static-lsp-next-hop", "p2mp-lsp-next-hop"];

export const routeCapability: Capability<RouteSpec> = {
  read: ({ root }) =>
    instancesOf(root).flatMap((instance) =>
      IP_VERSIONS.flatMap((version) => tablesOf(instance, version)).flatMap((table) =>
        table.entries("route").map((route) => readRoute(root, table, route, instance.vrf)),
      ),
    ),
  ensure(request) {
    const { spec, existing } = request;
    const route = routeEntry(request);
    setNextHops(route.for("nextHops"), spec);
    if (spec.discard) route.set("discard", true, "discard");
    if (route.exists(PREFERENCE) || spec.preference !== existing?.spec?.preference)
      route.set(PREFERENCE, spec.preference, "preference");
    route.set("description", spec.description, "description");
  },
  delete: (request) => [routeEntry(request)],
  notes: { nextHops: "directly connected ones" },
};

/** The `static` containers for an IP version. New routes go into the first. */
function tablesOf({ node, vrf }: Instance, version: IpVersion): readonly [ConfigNode, ...ConfigNode[]] {
  const rib = node.at("routing-options/rib", `${vrf === undefined ? "" : `${vrf}.`}${INET[version]}.0`).at("static");
  return version === "ipv4" ? [node.at("routing-options/static"), rib] : [rib];
}

function routeEntry({ root, spec: { vrf, prefix } }: ResourceRequest<RouteSpec>): ConfigNode {
  const tables = tablesOf({ node: routingInstance(root, vrf).for(""), vrf }, ipVersionOf(prefix));
  const routeIn = (table: ConfigNode): ConfigNode => {
    const route = table.for("prefix").at("route", prefix);
    return route.exists() ? route : table.for("prefix").at("route", table.spelledKey("route", prefix, plainPrefix));
  };
  return tables.map(routeIn).find((route) => route.exists()) ?? routeIn(tables[0]);
}

function isAddress(hop: string): boolean {
  return /^[\d.]+$|^[\da-f:.]*:[\da-f.]*$/iu.test(hop) && !/^ae\d+:/u.test(hop);
}

function plainHop(hop: string): string {
  return isAddress(hop) ? plainAddress(hop) : unitName(hop);
}

function readRoute(root: ConfigNode, table: ConfigNode, route: ConfigNode, vrf: string | undefined): Read<RouteSpec> {
  const prefix = plainPrefix(route.key);
  const qualified = route.entries("qualified-next-hop");
  const nextHops = [...route.entries("next-hop"), ...qualified].map((hop) => {
    const port = isAddress(hop.key) ? hop.value("interface") : hop.key;
    return { address: isAddress(hop.key) ? hop.key : undefined, interface: port && resourceName(port) };
  });
  const other =
    OTHER_TARGETS.find((each) => route.exists(each)) ?? OTHER_HOPS.find((each) => keysOf(route, each).length > 0);
  const isRanked = qualified.some((hop) => hop.exists("preference") || hop.exists("metric"));
  const obstacle =
    inheritedFrom(root, route) ??
    inheritedFrom(root, table, ["defaults"]) ??
    (other && `the kind has no field for "${other}"`) ??
    (isRanked ? "a next hop has its own preference or metric" : undefined);
  return described(
    routeKind,
    { subject: named(prefix, vrf), nodes: [route], obstacle },
    {
      prefix,
      vrf,
      nextHops: nextHops.length > 0 ? nextHops : undefined,
      discard: route.exists("discard") || undefined,
      preference: route.number(PREFERENCE) ?? table.number(`defaults/${PREFERENCE}`) ?? DEFAULT_PREFERENCE,
      description: route.value("description"),
    },
  );
}

/** A next hop with both an address and an interface is a qualified one. */
function setNextHops(route: ConfigNode, { nextHops = [], discard }: RouteSpec): void {
  const kept = new Set<string>();
  for (const { address, interface: port } of nextHops) {
    const hop = address ?? unitName(port ?? "");
    const qualified = route.at("qualified-next-hop", route.spelledKey("qualified-next-hop", hop, plainHop));
    const unit = address === undefined || port === undefined ? undefined : unitName(port);
    if (unit === undefined && !qualified.exists()) {
      route.set("next-hop", route.spelledKey("next-hop", hop, plainHop));
      continue;
    }
    if (kept.has(qualified.key))
      route.refuse("UnsupportedField", "nextHops", "Junos takes an address as a next hop on one interface only");
    kept.add(qualified.create().key);
    if (unit !== undefined) qualified.set("interface", qualified.spelled("interface", unit, unitName));
    else if (qualified.exists("interface")) qualified.remove("interface");
  }
  route.at("next-hop").only();
  for (const hop of route.entries("qualified-next-hop")) if (!kept.has(hop.key)) hop.remove();
  for (const list of OTHER_HOPS) route.at(list).only();
  for (const other of [...OTHER_TARGETS, ...(discard ? [] : ["discard"])]) if (route.exists(other)) route.remove(other);
}

import { type Capability, type Found, type Unread, ownedNodesOnly } from "../../../family.ts";
import { type IpVersion, ipVersionOf, splitPrefix } from "../../../kinds/fields.ts";
import { named } from "../../../kinds/kind.ts";
import { maskLength, netmask, plainAddress } from "../../../kinds/notation.ts";
import type { RouteSpec } from "../../../kinds/routing.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { interfaceNamed, native, plainPrefix } from "../native.ts";
import { requireVrf } from "../network.ts";
import { common } from "../../../mapping/common-value.ts";
import { leavesOf, setUnlessDefault } from "../values.ts";

type NextHop = NonNullable<RouteSpec["nextHops"]>[number];

const MODELS = {
  ipv4: { routes: "ip/route", list: "ip-route-interface-forwarding-list", hops: "fwd-list", distance: "metric" },
  ipv6: { routes: "ipv6/route", list: "ipv6-route-list", hops: "ipv6-fwd-list", distance: "distance" },
} as const;
const VIA = "interface-next-hop";
const DISCARD = "Null0";
const UNDERSTOOD =
  /^(?:prefix|mask|(?:ipv6-)?fwd-list(?:\/interface-next-hop)?(?:\/(?:fwd|ip(?:v6)?-address|metric|distance|name|tag|permanent|unicast))?)$/u;

export const routeCapability: Capability<RouteSpec> = {
  read: ({ root }) =>
    (["ipv4", "ipv6"] as const).flatMap((version) => {
      const { routes, list } = MODELS[version];
      const all = native(root).at(routes);
      return [all, ...all.entries("vrf")].flatMap((table) =>
        table.entries(list).map((route) => readRoute(route, version, table === all ? undefined : table.key)),
      );
    }),
  ensure({ root, spec, existing, stored }) {
    const version = ipVersionOf(spec.prefix);
    const route = routeEntry(root, spec)
      .create()
      .for(spec.discard ? "discard" : "nextHops");
    const present = hopsOf(route, version);
    const wanted = spec.nextHops ?? [{ interface: DISCARD }];
    const name = spec.description;
    if (name?.includes(" ") === true && name !== existing?.spec?.description)
      root.refuse("UnsupportedField", "description", "IOS-XE takes one word as the name of a route");
    for (const hop of wanted) {
      const known = present.find((each) => isSameHop(each.hop, hop))?.node;
      if (hop.interface !== undefined && hop.interface !== DISCARD && known === undefined)
        interfaceNamed(root, hop.interface, "nextHops")?.require(`interface ${hop.interface}`);
      const node = (known ?? newHop(route, version, hop)).create();
      // A new next hop takes over the route's settings. On a second put, the hops that had them may be gone.
      const inherited = (leaf: string, field: "preference" | "description"): string | undefined => {
        if (known !== undefined || existing === undefined) return undefined;
        return present.length === 0
          ? stored()?.[field]?.toString()
          : common(present.map((each) => each.node.value(leaf)));
      };
      const { distance } = MODELS[version];
      const preference = inherited(distance, "preference");
      if (spec.preference === undefined) node.set(distance, preference === "1" ? undefined : preference);
      else setUnlessDefault(node.for("preference").at(distance), spec.preference, 1);
      node.set("name", name ?? inherited("name", "description"), "description");
    }
    removeOtherHops(route, version, wanted);
  },
  exclusive({ root, spec }) {
    const { hops } = MODELS[ipVersionOf(spec.prefix)];
    const route = routeEntry(root, spec);
    route.exclusive([hops]);
    for (const hop of spec.nextHops ?? [])
      if (hop.interface !== undefined) route.at(hops, hop.interface).exclusive([VIA]);
  },
  delete: ownedNodesOnly,
  notes: { description: "one word" },
};

function routeEntry(root: ConfigNode, { prefix, vrf }: RouteSpec): ConfigNode {
  const version = ipVersionOf(prefix);
  const { routes, list } = MODELS[version];
  const all = native(root).for("prefix").at(routes);
  const table = vrf === undefined ? all : all.at("vrf", requireVrf(root, vrf).key).share();
  if (version === "ipv6") return table.at(list, table.spelledKey(list, prefix.toUpperCase(), plainPrefix));
  const { address, length } = splitPrefix(prefix);
  return table.at(list, address, netmask(length));
}

function hopsOf(route: ConfigNode, version: IpVersion): { readonly hop: NextHop; readonly node: ConfigNode }[] {
  return route.entries(MODELS[version].hops).flatMap((node): { hop: NextHop; node: ConfigNode }[] => {
    if (/^[\d.]+$|^[\da-f]*:[\da-f:.]*$/iu.test(node.key)) return [{ hop: { address: plainAddress(node.key) }, node }];
    const via = node
      .entries(VIA)
      .map((each) => ({ hop: { address: plainAddress(each.key), interface: node.key }, node: each }));
    return via.length > 0 ? via : [{ hop: { interface: node.key }, node }];
  });
}

function isSameHop(a: NextHop, b: NextHop): boolean {
  return a.address === b.address && a.interface === b.interface;
}

function newHop(route: ConfigNode, version: IpVersion, hop: NextHop): ConfigNode {
  const address = hop.address?.toUpperCase();
  const entry = route.at(MODELS[version].hops, hop.interface ?? address ?? "");
  return hop.interface === undefined || address === undefined ? entry : entry.at(VIA, address);
}

function removeOtherHops(route: ConfigNode, version: IpVersion, wanted: readonly NextHop[]): void {
  const { hops } = MODELS[version];
  const ports = wanted.flatMap((hop) => hop.interface ?? []);
  if (wanted.some((hop) => hop.address === undefined && ports.filter((port) => port === hop.interface).length > 1))
    route.refuse("UnsupportedField", "nextHops", "the model cannot list an interface both with and without an address");
  for (const { hop, node } of hopsOf(route, version)) {
    if (wanted.some((each) => isSameHop(each, hop))) continue;
    if (hop.interface === undefined) node.remove();
    else if (!ports.includes(hop.interface)) route.at(hops, hop.interface).remove();
    else if (hop.address === undefined) node.only();
    else node.remove();
  }
  for (const other of route.children()) if (![hops, "prefix", "mask"].includes(other.name)) other.only();
}

function readRoute(route: ConfigNode, version: IpVersion, vrf: string | undefined): Found<RouteSpec> | Unread {
  const length = maskLength(route.keys[1]);
  const prefix = version === "ipv6" ? plainPrefix(route.key) : `${route.key}/${String(length ?? route.keys[1])}`;
  const unread = (reason: string): Unread => ({ ...named(prefix, vrf), nodes: [route], reason });
  const unknown = [...leavesOf(route).keys()].find((path) => !UNDERSTOOD.test(path));
  const hops = hopsOf(route, version);
  if (hops.length === 0 || unknown !== undefined)
    return unread(hops.length === 0 ? "it has no plain next hop" : `it has ${unknown ?? ""}`);
  const preference = common(hops.map(({ node }) => node.number(MODELS[version].distance) ?? 1));
  if (preference === undefined) return unread("its next hops have different distances");
  const discards = hops.some(({ hop }) => hop.interface === DISCARD);
  if (discards && hops.length > 1) return unread("it both forwards and discards");
  const target = discards ? { discard: true as const } : { nextHops: hops.map(({ hop }) => hop) };
  const description = common(hops.map(({ node }) => node.value("name")));
  return { spec: { prefix, vrf, ...target, preference, description }, nodes: [route] };
}

import type { Capability, ResourceRequest } from "../../../family.ts";
import { IP_VERSIONS, ipVersionOf } from "../../../kinds/fields.ts";
import { type NextHop, type RouteSpec, routeKind } from "../../../kinds/routing.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { stateRank } from "../../../mapping/distances.ts";
import { type PresentHop, editHops, inheritLeaf, keepsOtherHops, takeIndex } from "../../../mapping/next-hops.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import { requireInterface } from "../interface.ts";
import { unsupported, protocols, protocolEntry } from "../routing.ts";

const HOPS = "next-hop-list/next-hop";
const TARGET = [
  ["address", "next-hop-address"],
  ["interface", "outgoing-interface"],
] as const;
const FIELD_LEAFS = ["next-hop-address", "outgoing-interface", "preference", "special-next-hop", "next-hop-list"];

export const routeCapability: Capability<RouteSpec> = {
  read: ({ root }) =>
    protocols(root, "static")
      .flatMap((protocol) => IP_VERSIONS.flatMap((version) => protocol.entries(`static-routes/${version}/route`)))
      .map((route) => {
        const special = route.value("next-hop/special-next-hop");
        const hops = hopsOf(route);
        const preferences = new Set(hops.map((each) => each.number("preference")));
        const spec = {
          prefix: route.key,
          ...(special === undefined ? { nextHops: hops.map(readHop) } : { discard: true as const }),
          preference: hops[0]?.number("preference"),
          description: route.value("description"),
        };
        if (preferences.size > 1) return checked(routeKind, spec, [route], "its next hops differ in preference");
        return checked(
          routeKind,
          spec,
          [route],
          special === "blackhole" ? undefined : special && `its next hop is ${special}`,
        );
      }),
  ensure(request) {
    const { root, spec } = request;
    const route = routeEntry(request).share();
    route.set("description", spec.description, "description");
    const parent = route.for(spec.discard ? "discard" : "nextHops").at("next-hop");
    if (spec.discard) parent.only().set("special-next-hop", "blackhole");
    else setNextHops(request, route.for("nextHops"));
    if (spec.discard && spec.preference !== undefined)
      root.refuse("UnsupportedField", "preference", "the IETF modules give a discard route no preference");
    stateRank(request);
  },
  exclusive(request) {
    routeEntry(request)
      .for("nextHops")
      .exclusive([`next-hop/${HOPS}`]);
  },
  delete: (request) => (keepsOtherHops(request) ? [] : [routeEntry(request)]),
  replaces: () => ["nextHops"],
  unsupported,
  notes: { preference: "needs ietf-rib-extension" },
};

function setNextHops(request: ResourceRequest<RouteSpec>, route: ConfigNode): void {
  const { root, spec, previous, present, exclusive } = request;
  const parent = route.at("next-hop");
  const withHops = (of: ConfigNode): PresentHop[] => hopsOf(of).map((node) => ({ hop: readHop(node), node }));
  const [now, before] = [withHops(route), present?.nodes?.flatMap(withHops) ?? []];
  const edit = editHops(request, { now, before });
  const taken = new Set([...now, ...before].map(({ node }) => node.key));
  // A route that others may add to starts as a list.
  const isList =
    parent.entries(HOPS).length > 0 || edit.wanted.length > 1 || (exclusive === false && before.length === 0);
  const stated = edit.wanted.map((wanted) => {
    const { hop, was, isListed } = wanted;
    const entry = isList ? parent.at(HOPS, was?.keys[0] ?? takeIndex(taken)).succeeds(was) : parent;
    if (isList && isListed) entry.create().item();
    else if (isList && !entry.exists()) entry.carry();
    for (const [field, leaf] of TARGET) {
      if (hop[field] === undefined && was?.exists(leaf) === true) entry.remove(leaf);
      else if (isListed) entry.set(leaf, hop[field]);
      else if (hop[field] !== undefined && !entry.exists()) entry.carry(leaf, hop[field]);
    }
    if (isListed && hop.interface !== undefined) requireInterface(root.for("nextHops"), hop.interface);
    entry.set("preference", spec.preference, "preference");
    if ((spec.preference ?? previous?.preference) === undefined) inheritLeaf(entry, "preference", wanted, edit);
    if (!entry.exists()) inheritLeaf(entry, "tag", wanted, edit);
    for (const setting of entry.children()) if (!FIELD_LEAFS.includes(setting.name)) setting.disown();
    return entry.text;
  });
  for (const { node } of edit.unwanted) if (node.keys.length > 0 && !stated.includes(node.text)) node.remove();
  // The other cases of the choice.
  for (const other of parent.children())
    if (other.name === "special-next-hop" || (isList && other.name !== "next-hop-list")) other.remove();
}

function routeEntry({ root, spec }: ResourceRequest<RouteSpec>): ConfigNode {
  const list = `static-routes/${ipVersionOf(spec.prefix)}/route`;
  const holder = protocols(root, "static").find((each) => each.at(list, spec.prefix).exists());
  return protocolEntry(root, "static", holder).at(list, spec.prefix);
}

/** A single next hop can stand directly in the container. */
function hopsOf(route: ConfigNode): ConfigNode[] {
  const parent = route.at("next-hop");
  return parent.exists("next-hop-address") || parent.exists("outgoing-interface") ? [parent] : parent.entries(HOPS);
}

function readHop(entry: ConfigNode): NextHop {
  return { address: entry.value("next-hop-address"), interface: entry.value("outgoing-interface") };
}

import type { Capability, ResourceRequest } from "../../../family.ts";
import { IP_VERSIONS, ipVersionOf } from "../../../kinds/fields.ts";
import { type NextHop, type RouteSpec, routeKind } from "../../../kinds/routing.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { stateRank } from "../../../mapping/distances.ts";
import {
  type PresentHop,
  editHops,
  hopValue,
  inheritLeaf,
  keepsOtherHops,
  rankedHops,
  takeIndex,
} from "../../../mapping/next-hops.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import { requireInterface } from "../interface.ts";
import { unsupported, protocols, protocolEntry } from "../routing.ts";
import { keyWith } from "../../../mapping/policy-fields.ts";

const HOPS = "next-hop-list/next-hop";
const DROPS = { discard: "blackhole", reject: "unreachable" } as const;
const TARGET = [
  ["address", "next-hop-address"],
  ["interface", "outgoing-interface"],
] as const;
const FIELD_LEAFS = [
  "next-hop-address",
  "outgoing-interface",
  "preference",
  "tag",
  "special-next-hop",
  "next-hop-list",
];

export const routeCapability: Capability<RouteSpec> = {
  read: ({ root }) =>
    protocols(root, "static")
      .flatMap((protocol) => IP_VERSIONS.flatMap((version) => protocol.entries(`static-routes/${version}/route`)))
      .map((route) => {
        const special = route.value("next-hop/special-next-hop");
        const hops = hopsOf(route).map((each) => ({
          ...readHop(each),
          preference: each.number("preference"),
          tag: each.number("tag") === 0 ? undefined : each.number("tag"),
        }));
        const drop = keyWith(DROPS, special);
        const spec = {
          prefix: route.key,
          ...(drop === undefined ? rankedHops(hops) : { [drop]: true }),
          description: route.value("description"),
        };
        return checked(routeKind, spec, [route], drop ? undefined : special && `its next hop is ${special}`);
      }),
  ensure(request) {
    const { root, spec } = request;
    const route = routeEntry(request).share();
    route.set("description", spec.description, "description");
    const parent = route.for(spec.discard ? "discard" : "nextHops").at("next-hop");
    if (spec.nextHops === undefined) parent.only().set("special-next-hop", DROPS[spec.reject ? "reject" : "discard"]);
    else setNextHops(request, route.for("nextHops"));
    if (spec.nextHops === undefined && spec.preference !== undefined)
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
  const { root, present, exclusive } = request;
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
    for (const field of ["preference", "tag"] as const) {
      const { value, isInherited } = hopValue(request, wanted, field);
      entry.set(field, value, field === "tag" ? "nextHops" : field);
      if (isInherited && (field === "preference" || !entry.exists() || entry.exists(field)))
        inheritLeaf(entry, field, wanted, edit);
    }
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

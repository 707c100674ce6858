import type { Capability, ResourceRequest } from "../../../family.ts";
import { plainAddress, plainPrefix } from "../../../kinds/notation.ts";
import { type NextHop, type RouteSpec, routeKind } from "../../../kinds/routing.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { stateRank } from "../../../mapping/distances.ts";
import {
  type PresentHop,
  type WantedHop,
  editHops,
  hopValue,
  inheritLeaf,
  keepsOtherHops,
  rankedHops,
  refuseHopFields,
  takeIndex,
} from "../../../mapping/next-hops.ts";
import { checked, isSameSpec, localValue } from "../../../mapping/whole-objects.ts";
import { ownedEntry, sharedEntry } from "../entries.ts";
import { networkInstance } from "../network.ts";
import { platformOf } from "../platforms.ts";
import { referToInterface, referredInterface, requireInterface } from "../references.ts";
import { allProtocols, protocolsIn, staticName } from "../protocols.ts";
import { unreadIfAbsent } from "../../../mapping/unread-fields.ts";
import { common } from "../../../mapping/common-value.ts";

const ROUTES = "static-routes/static";
const HOPS = "next-hops/next-hop";
const TAG = "config/set-tag";
const DROP = "DROP";

export const routeCapability: Capability<RouteSpec> = {
  read: (request) => [
    ...allProtocols(request, "STATIC").flatMap(({ protocol, vrf }) =>
      protocol.entries(ROUTES).map((route) => {
        const entries = route.entries(HOPS);
        const hops = entries.map(readHop);
        const { nextHops, preference } = rankedHops(
          entries.map((each) => ({
            ...readHop(each),
            preference: each.number("config/preference"),
            tag: route.number(TAG) === 0 ? undefined : route.number(TAG),
          })),
        );
        const description = route.value("config/description");
        const spec = {
          prefix: plainPrefix(route.key),
          vrf,
          ...(isSameSpec(hops, [{ address: DROP }]) ? { discard: true as const } : { nextHops }),
          preference,
          description: description === "" ? undefined : description,
        };
        return unreadIfAbsent(checked(routeKind, spec, [route], problemOf(entries)), {
          preference: !route.supports(`${HOPS}/config/preference`) && "the device's modules have none",
        });
      }),
    ),
    ...request.root.entries(`openconfig-local-routing:local-routes/${ROUTES}`).map((route) => ({
      name: `${route.key} in local-routes`,
      nodes: [route],
      reason: "it is outside the network instances",
    })),
  ],
  ensure(request) {
    const { root, spec, present } = request;
    const route = routeEntry(request);
    route.set("config/description", spec.description, "description");
    const parent = route.for(spec.discard ? "discard" : "nextHops");
    const [now, before] = [hopsOf(parent), present?.nodes?.flatMap(hopsOf) ?? []];
    const edit = editHops(request, { now, before, discard: { address: DROP } });
    const tag = common(edit.wanted.map(({ hop, isListed }) => (isListed ? hop.tag : route.number(TAG))));
    if (tag === undefined) refuseHopFields(request, "tag");
    else if (keepsOtherHops(request)) parent.share(TAG, tag);
    else parent.set(TAG, tag);
    const taken = new Set([...now, ...before].map(({ node }) => node.key));
    const stated = edit.wanted.map((wanted) => {
      const { hop, node, was, isListed } = wanted;
      // A new next hop takes the entry of the one that it replaces. EOS derives AUTO_ indexes from the address.
      const index = node?.key ?? (was === undefined || was.key.startsWith("AUTO_") ? takeIndex(taken) : was.key);
      const entry = isListed ? ownedEntry(parent, HOPS, { index }).item().succeeds(was) : parent.at(HOPS, index);
      if (isListed) setHop(root, entry, wanted);
      if (node === undefined && hop.address === DROP) entry.only();
      const preference = hopValue(request, wanted, "preference");
      entry.set("config/preference", preference.value, spec.preference === undefined ? "nextHops" : "preference");
      if (preference.isInherited) inheritLeaf(entry, "config/preference", wanted, edit);
      for (const leaf of ["config/metric", "config/recurse"]) inheritLeaf(entry, leaf, wanted, edit);
      return entry.key;
    });
    for (const { node } of edit.unwanted) if (!stated.includes(node.key)) node.remove();
    stateRank(request, platformOf(root));
  },
  exclusive(request) {
    routeEntry(request).for("nextHops").exclusive([HOPS]);
  },
  delete: (request) => (keepsOtherHops(request) ? [] : [routeEntry(request)]),
  replaces: () => ["nextHops"],
  lacks: { reject: "OpenConfig has no such next hop; use discard" },
  notes: {
    nextHops: "one tag for all",
    preference: "not in older modules",
    description: "not in older modules or on EOS",
  },
};

function setHop(root: ConfigNode, entry: ConfigNode, { hop, node, was }: WantedHop): void {
  const target = node === undefined ? hop.address : node.value("config/next-hop");
  if (target !== undefined) entry.set("config/next-hop", target);
  else if (was?.exists("config/next-hop") === true) entry.remove("config/next-hop");
  if (node === undefined) entry.at("interface-ref").only();
  if (hop.interface === undefined) {
    if (was?.exists("interface-ref") === true) entry.remove("interface-ref");
    return;
  }
  requireInterface(root.for("nextHops"), hop.interface);
  referToInterface(root, entry, hop.interface);
}

function routeEntry(request: ResourceRequest<RouteSpec>): ConfigNode {
  const { root, spec } = request;
  const instance = networkInstance(request, spec.vrf).for("");
  const holder = protocolsIn(instance, "STATIC").find((each) =>
    each.entries(ROUTES).some(({ key }) => plainPrefix(key) === spec.prefix),
  );
  const protocol = sharedEntry(instance, "protocols/protocol", {
    identifier: "STATIC",
    name: holder?.keys[1] ?? staticName(root, instance),
  });
  return (keepsOtherHops(request) ? sharedEntry : ownedEntry)(protocol, ROUTES, {
    prefix: protocol.spelledKey(ROUTES, spec.prefix, plainPrefix),
  });
}

function hopsOf(route: ConfigNode): PresentHop[] {
  return route.entries(HOPS).map((node) => ({ hop: readHop(node), node }));
}

function readHop(entry: ConfigNode): NextHop {
  const text = entry.value("config/next-hop");
  const name =
    text?.endsWith(`:${DROP}`) === true || text?.endsWith(":LOCAL_LINK") === true
      ? localValue(entry, "config/next-hop")
      : text;
  return {
    address: name === undefined || name === "LOCAL_LINK" ? undefined : plainAddress(name),
    interface: referredInterface(entry),
  };
}

function problemOf(hops: readonly ConfigNode[]): string | undefined {
  const ranks = new Set(hops.map((each) => each.number("config/metric") ?? 0));
  if (ranks.size > 1) return "its next hops differ in metric";
  const leaks = hops.some((each) =>
    each
      .at("config")
      .children()
      .some(({ name }) => name.endsWith("network-instance")),
  );
  return leaks ? "a next hop is in another VRF" : undefined;
}

import type { Capability, ResourceRequest } from "../../../family.ts";
import { IP_VERSIONS, ipVersionOf } from "../../../kinds/fields.ts";
import { type RouteSpec, routeKind } from "../../../kinds/routing.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { checked, isSameSpec, restate } from "../../../mapping/whole-objects.ts";
import { requireInterface } from "../interface.ts";
import { unsupported, protocols, protocolEntry } from "../routing.ts";

const HOPS = "next-hop-list/next-hop";

type Hop = NonNullable<RouteSpec["nextHops"]>[number];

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
    const { root, spec, existing } = request;
    const route = routeEntry(request);
    route.set("description", spec.description, "description");
    const parent = route
      .for(spec.discard ? "discard" : "nextHops")
      .at("next-hop")
      .only();
    if (spec.discard) parent.set("special-next-hop", "blackhole");
    if (spec.discard && spec.preference !== undefined)
      root.refuse("UnsupportedField", "preference", "the IETF modules give a discard route no preference");
    const { nextHops = [] } = spec;
    const present = hopsOf(route);
    const isSimple = nextHops.length === 1 && parent.entries(HOPS).length === 0;
    const taken = new Set(present.map(({ key }) => key));
    const reusable = parent.entries(HOPS).filter((each) => !nextHops.some((hop) => isSameSpec(readHop(each), hop)));
    const becomesList = nextHops.length > 1 && parent.entries(HOPS).length === 0;
    if (becomesList && spec.preference === undefined && (existing?.spec?.preference ?? 1) !== 1)
      root.refuse("InvalidArgument", "preference", "the route's next hop becomes a list; state its preference");
    let index = 1;
    for (const hop of nextHops) {
      const kept = present.find((each) => (isSimple || each.keys.length > 0) && isSameSpec(readHop(each), hop));
      while (taken.has(String(index))) index++;
      const entry = isSimple ? parent : parent.at(HOPS, (kept ?? reusable.shift())?.key ?? index++).create();
      if (kept !== undefined) for (const leaf of entry.children()) if (leaf.name !== "preference") restate(leaf);
      if (kept === undefined) entry.set("next-hop-address", hop.address);
      if (kept === undefined) entry.set("outgoing-interface", hop.interface);
      if (hop.interface !== undefined) requireInterface(root.for("nextHops"), hop.interface);
      entry.set(
        "preference",
        spec.preference ?? kept?.number("preference") ?? existing?.spec?.preference,
        "preference",
      );
    }
  },
  delete: (request) => [routeEntry(request)],
  unsupported,
  notes: { preference: "needs ietf-rib-extension" },
};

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

function readHop(entry: ConfigNode): Hop {
  return { address: entry.value("next-hop-address"), interface: entry.value("outgoing-interface") };
}

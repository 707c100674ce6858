import type { Capability, ResourceRequest } from "../../../family.ts";
import { plainAddress } from "../../../kinds/notation.ts";
import { type RouteSpec, routeKind } from "../../../kinds/routing.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { checked, isSameSpec, localValue } from "../../../mapping/whole-objects.ts";
import { ownedEntry, sharedEntry } from "../entries.ts";
import { networkInstance } from "../network.ts";
import { referToInterface, referredInterface, requireInterface } from "../references.ts";
import { allProtocols, protocolsIn, staticName } from "../protocols.ts";

const ROUTES = "static-routes/static";
const HOPS = "next-hops/next-hop";
const DROP = "DROP";

type Hop = NonNullable<RouteSpec["nextHops"]>[number];

export const routeCapability: Capability<RouteSpec> = {
  read: (request) =>
    allProtocols(request, "STATIC").flatMap(({ protocol, vrf }) =>
      protocol.entries(ROUTES).map((route) => {
        const entries = route.entries(HOPS);
        const hops = entries.map(readHop);
        const description = route.value("config/description");
        const spec = {
          prefix: plainPrefix(route.key),
          vrf,
          ...(isSameSpec(hops, [{ address: DROP }]) ? { discard: true as const } : { nextHops: hops }),
          preference: entries[0]?.number("config/preference"),
          description: description === "" ? undefined : description,
        };
        return checked(routeKind, spec, [route], problemOf(entries));
      }),
    ),
  ensure(request) {
    const { root, spec, existing } = request;
    const route = routeEntry(request);
    route.set("config/description", spec.description, "description");
    const parent = route.for(spec.discard ? "discard" : "nextHops");
    const present = parent.entries(HOPS);
    const taken = new Set(present.map(({ key }) => key));
    const hops = spec.nextHops ?? [{ address: DROP }];
    const others = present.filter((each) => !hops.some((hop) => isSameSpec(readHop(each), hop)));
    // A new next hop takes the entry of a replaced one, with its preference. EOS derives AUTO_ indexes from the address.
    const reusable = others.filter(({ key }) => !key.startsWith("AUTO_"));
    const inherited = existing?.spec?.preference === 1 ? undefined : existing?.spec?.preference;
    if (
      spec.preference === undefined &&
      inherited !== undefined &&
      others.length === present.length &&
      reusable.length === 0
    )
      root.refuse(
        "InvalidArgument",
        "preference",
        `all next hops are replaced; state the preference, now ${String(inherited)}`,
      );
    const stated = hops.map((hop) => {
      const kept = present.find((each) => isSameSpec(readHop(each), hop));
      const old = kept ?? reusable.shift();
      const entry = ownedEntry(parent, HOPS, { index: old?.key ?? takeIndex(taken) });
      if (kept === undefined) entry.only();
      entry.set("config/next-hop", kept === undefined ? hop.address : kept.value("config/next-hop"));
      if (hop.interface !== undefined) {
        requireInterface(root.for("nextHops"), hop.interface);
        referToInterface(root, entry, hop.interface);
      }
      const model = old ?? present[0];
      if (kept === undefined)
        for (const leaf of ["config/metric", "config/recurse"]) entry.set(leaf, model?.value(leaf));
      entry.set(
        "config/preference",
        spec.preference ?? (kept ? undefined : (old?.value("config/preference") ?? inherited)),
        "preference",
      );
      return entry.key;
    });
    for (const other of others) if (!stated.includes(other.key)) other.remove();
  },
  delete: (request) => [routeEntry(request)],
  notes: { preference: "not in older modules", description: "not in older modules or on EOS" },
};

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
  return ownedEntry(protocol, ROUTES, { prefix: protocol.spelledKey(ROUTES, spec.prefix, plainPrefix) });
}

function plainPrefix(prefix: string): string {
  return prefix.replace(/^[^/]+/u, plainAddress);
}

function readHop(entry: ConfigNode): Hop {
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
  const ranks = new Set(
    hops.map((each) => [each.value("config/preference"), each.number("config/metric") ?? 0].join()),
  );
  if (ranks.size > 1) return "its next hops differ in preference or metric";
  const leaks = hops.some((each) =>
    each
      .at("config")
      .children()
      .some(({ name }) => name.endsWith("network-instance")),
  );
  return leaks ? "a next hop is in another VRF" : undefined;
}

function takeIndex(taken: Set<string>): string {
  let index = 1;
  while (taken.has(String(index))) index++;
  taken.add(String(index));
  return String(index);
}

import { type Capability, type ResourceRequest, ownedNodesOnly } from "../../../family.ts";
import type { BgpSpec } from "../../../kinds/bgp.ts";
import { IP_VERSIONS } from "../../../kinds/fields.ts";
import { processFamilies, unreadLimit, withdrawnSources } from "../../../mapping/bgp-families.ts";
import { common } from "../../../mapping/common-value.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { addsSource, warnOfBypass } from "../../../mapping/export-guard.ts";
import { inexpressible } from "../../../mapping/unread-fields.ts";
import {
  SOURCES,
  exportPolicy,
  exportRoutes,
  guardPolicy,
  isExported,
  passRoutes,
  takesGuard,
} from "../export-policies.ts";
import { activeFamilies, addressFamily, chainOf, levelsOf } from "../neighbor.ts";
import { INSTANCE, networkInstance, vrfOf } from "../network.ts";

const PATH_LIMITS = ["ebgp/maximum-paths", "maximum-paths", "max-paths-level-1"] as const;

export const bgpCapability: Capability<BgpSpec> = {
  read: ({ root }) =>
    root.entries(INSTANCE).flatMap((instance) => {
      const bgp = instance.at("protocols/bgp");
      const asn = bgp.number("autonomous-system");
      if (asn === undefined) return [];
      const vrf = vrfOf(instance);
      const families = activeFamilies([bgp]);
      const limits = families.map((version) => {
        const multipath = addressFamily(bgp, version).at("multipath");
        return multipath.value("allow-multiple-as") === "false" ? undefined : pathLimit(multipath).number("");
      });
      const spec = {
        asn,
        routerId: /^[\d.]+$/u.exec(bgp.value("router-id") ?? "")?.[0],
        vrf,
        addressFamilies: families.length > 0 ? families : undefined,
        maximumPaths: common(limits),
        redistribute: (["connected", "static"] as const).filter((source) =>
          SOURCES[source].every((protocol) => isExported(root, vrf, protocol)),
        ),
      };
      const nodes = [bgp, ...(spec.redistribute.length > 0 ? [exportPolicy(root, vrf)] : [])];
      const hasLimit = families.some((version) => pathLimit(addressFamily(bgp, version).at("multipath")).exists());
      const isConnected = instance
        .entries("table-connections/table-connection")
        .some(({ keys }) => keys[1]?.endsWith("bgp"));
      const unreadFields = {
        ...inexpressible(spec, { maximumPaths: hasLimit }),
        ...unreadLimit(limits),
        ...(isConnected && { redistribute: "a table connection redistributes too" }),
      };
      return [{ spec, nodes, unreadFields }];
    }),
  ensure(request) {
    const { root, spec } = request;
    const bgp = networkInstance(root, spec.vrf).for("").at("protocols/bgp").share();
    bgp.for("asn").share("autonomous-system", spec.asn);
    const routerId = spec.routerId ?? bgp.value("router-id");
    if (routerId === undefined) root.refuse("InvalidArgument", "routerId", "SR Linux needs a router ID");
    else bgp.for("routerId").share("router-id", routerId);
    const byDefault = IP_VERSIONS.filter((each) => addressFamily(bgp, each).defaultOf("admin-state") === "enable");
    const { listed, deleted } = processFamilies(request, activeFamilies([bgp]), byDefault);
    for (const version of spec.addressFamilies ?? []) addressFamily(bgp, version).share("admin-state", "enable");
    for (const version of deleted) addressFamily(bgp, version).drop();
    // The default is not written.
    if (spec.maximumPaths === 1) root.deviates("maximumPaths");
    if (spec.maximumPaths !== undefined)
      for (const version of listed) {
        const multipath = addressFamily(bgp, version).for("maximumPaths").at("multipath");
        pathLimit(multipath).set("", spec.maximumPaths);
        if (multipath.exists("allow-multiple-as")) multipath.set("allow-multiple-as", true);
      }
    setRedistribution(request, bgp);
  },
  delete: ownedNodesOnly,
  subtreesOf: (nodes) => nodes.slice(0, 1),
  notes: { routerId: "required", redistribute: "not to adopted peers outside group tenure" },
};

function setRedistribution(request: ResourceRequest<BgpSpec>, bgp: ConfigNode): void {
  const { vrf, redistribute } = request.spec;
  const root = request.root.for("redistribute");
  const [policy, guard, isNew] = [exportPolicy(root, vrf), guardPolicy(root, vrf), addsSource(request)];
  for (const protocol of redistribute.flatMap((source) => SOURCES[source])) {
    exportRoutes(root, vrf, protocol);
    if (guard.exists() || (isNew && takesGuard(root))) passRoutes(root, vrf, protocol);
  }
  for (const protocol of withdrawnSources(request).flatMap((source) => SOURCES[source]))
    for (const each of [policy, guard]) each.at("statement", protocol).drop();
  const bypassing = (isNew ? bgp.entries("neighbor") : []).filter((peer) => {
    const levels = levelsOf(bgp, peer);
    const chains = activeFamilies(levels).map((version) => chainOf(levels, version, "export"));
    return chains.some((chain) => !chain.includes(policy.key) && !chain.includes(guard.key));
  });
  warnOfBypass(
    root,
    bypassing.map(({ key }) => `neighbor ${key}`),
  );
}

function pathLimit(multipath: ConfigNode): ConfigNode {
  const present = PATH_LIMITS.find((path) => multipath.exists(path));
  return present === undefined ? multipath.firstOf(...PATH_LIMITS) : multipath.at(present);
}

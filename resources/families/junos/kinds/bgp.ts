import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { type BgpSpec, bgpKind } from "../../../kinds/bgp.ts";
import { IP_VERSIONS } from "../../../kinds/fields.ts";
import { named } from "../../../kinds/kind.ts";
import { asPlain } from "../../../kinds/notation.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { INET } from "../switchport.ts";
import { type Instance, instancesOf, policyStatement, routingInstance } from "../network.ts";
import { type Read, described, inheritedFrom, keysOf } from "../reading.ts";
import { SOURCES } from "./routing-policy.ts";

export const AS_NUMBER = "routing-options/autonomous-system/as-number";
export const ROUTER_ID = "routing-options/router-id";

export const bgpCapability: Capability<BgpSpec> = {
  read: ({ root }) =>
    instancesOf(root)
      .filter(({ node }) => node.exists(AS_NUMBER) || node.exists("protocols/bgp"))
      .map((instance) => readBgp(root, instance)),
  ensure({ root, spec, existing }) {
    const instance = routingInstance(root, spec.vrf);
    if (!instance.exists(AS_NUMBER) && existing?.spec?.asn === spec.asn) root.at("configuration").dependOn(AS_NUMBER);
    else instance.for("asn").share(AS_NUMBER, instance.spelled(AS_NUMBER, spec.asn, asPlain));
    if (spec.routerId !== undefined) instance.for("routerId").share(ROUTER_ID, spec.routerId);
    if (spec.redistribute.length > 0) {
      const policy = policyStatement(root.for("redistribute"), redistributionPolicy(spec.vrf)).create();
      for (const version of spec.addressFamilies ?? existing?.spec?.addressFamilies ?? ["ipv4" as const]) {
        const term = policy.at("term", version).create();
        term.set("from/family", INET[version]);
        for (const source of spec.redistribute) term.set("from/protocol", SOURCES[source]);
        term.set("then/accept", true);
      }
      instance.set("protocols/bgp/export", policy.key, "redistribute");
    }
    if (spec.maximumPaths === undefined) return;
    root.deviates("maximumPaths");
    if (spec.maximumPaths > 1) setMultipath(root.for("maximumPaths"), instance);
    else if (instance.exists("protocols/bgp/multipath")) instance.for("maximumPaths").remove("protocols/bgp/multipath");
  },
  delete: ownedNodesOnly,
  notes: {
    addressFamilies: "limits redistribute",
    maximumPaths: "above 1: multipath, up to the chassis limit",
    redistribute: "to peers without an export policy",
  },
};

export function redistributionPolicy(vrf: string | undefined): string {
  return `tenure-export-${vrf ?? "default"}`;
}

/** A leaf of the instance, or else of the default instance. */
export function instanceLeaf(root: ConfigNode, instance: ConfigNode, leaf: string): ConfigNode {
  const global = root.at("configuration").at(leaf);
  return instance.exists(leaf) || !global.exists() ? instance.at(leaf) : global;
}

function setMultipath(root: ConfigNode, instance: ConfigNode): void {
  instance.set("protocols/bgp/multipath/multiple-as", true, "maximumPaths");
  // Without this policy the forwarding table gets only one of the next hops.
  const ecmp = policyStatement(root, "tenure-ecmp").share().share("then/load-balance/per-packet", true);
  root.share("configuration/routing-options/forwarding-table/export", ecmp.key);
}

function readBgp(root: ConfigNode, { node, vrf }: Instance): Read<BgpSpec> {
  const asn = asPlain(instanceLeaf(root, node, AS_NUMBER).value(""));
  const policy = policyStatement(root, redistributionPolicy(vrf));
  const isExported = keysOf(node, "protocols/bgp/export").includes(policy.key);
  const versions = IP_VERSIONS.filter((version) => isExported && policy.at("term", version).exists("then/accept"));
  const redistribute = Object.entries(SOURCES).filter(
    ([, protocol]) =>
      versions.length > 0 &&
      versions.every((each) => keysOf(policy.at("term", each), "from/protocol").includes(protocol)),
  );
  const obstacle = node.exists(AS_NUMBER)
    ? undefined
    : (inheritedFrom(root, node, [AS_NUMBER]) ??
      (asn === undefined ? "it has no routing-options autonomous-system" : undefined));
  const nodes = [node.at(AS_NUMBER), node.at("protocols/bgp"), node.at(ROUTER_ID)].filter((each) => each.exists());
  return described(
    bgpKind,
    { subject: named(String(asn ?? ""), vrf), nodes, obstacle },
    {
      asn,
      vrf,
      routerId: node.value(ROUTER_ID),
      addressFamilies: versions.length > 0 ? versions : undefined,
      redistribute: redistribute.map(([source]) => source),
    },
  );
}

/** SR Linux redistributes only through export policies, so each network instance gets one for its new peers. */
import { type Capability, ownedNodesOnly } from "../../../family.ts";
import type { BgpSpec } from "../../../kinds/bgp.ts";
import { IP_VERSIONS, type IpVersion } from "../../../kinds/fields.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { INSTANCE, networkInstance, vrfOf } from "../network.ts";
import { common } from "../../../mapping/common-value.ts";
import { isEnabled } from "../values.ts";
import { POLICY } from "./routing-policy.ts";

/** A /32 on a loopback is a host route. */
const SOURCES = { connected: ["local", "host"], static: ["static"] } as const;
const PATH_LIMITS = ["ebgp/maximum-paths", "maximum-paths", "max-paths-level-1"] as const;

export const bgpCapability: Capability<BgpSpec> = {
  read: ({ root }) =>
    root.entries(INSTANCE).flatMap((instance) => {
      const bgp = instance.at("protocols/bgp");
      const asn = bgp.number("autonomous-system");
      if (asn === undefined) return [];
      const vrf = vrfOf(instance);
      const families = activeFamilies(bgp);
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
      return [{ spec, nodes: [bgp, ...(spec.redistribute.length > 0 ? [exportPolicy(root, vrf)] : [])] }];
    }),
  ensure({ root, spec }) {
    const bgp = networkInstance(root, spec.vrf).for("").at("protocols/bgp").share();
    bgp.for("asn").share("autonomous-system", spec.asn);
    const routerId = spec.routerId ?? bgp.value("router-id");
    if (routerId === undefined) root.refuse("InvalidArgument", "routerId", "SR Linux needs a router ID");
    else bgp.for("routerId").share("router-id", routerId);
    for (const version of spec.addressFamilies ?? []) addressFamily(bgp, version).share("admin-state", "enable");
    if (spec.maximumPaths !== undefined)
      for (const version of spec.addressFamilies ?? activeFamilies(bgp)) {
        const multipath = addressFamily(bgp, version).for("maximumPaths").at("multipath");
        pathLimit(multipath).set("", spec.maximumPaths);
        if (multipath.exists("allow-multiple-as")) multipath.set("allow-multiple-as", true);
      }
    for (const source of spec.redistribute)
      for (const protocol of SOURCES[source]) exportRoutes(root.for("redistribute"), spec.vrf, protocol);
  },
  delete: ownedNodesOnly,
  notes: { routerId: "required", redistribute: "to BGPPeers in group tenure without exportPolicy" },
};

export function addressFamily(parent: ConfigNode, version: IpVersion): ConfigNode {
  return parent.for("addressFamilies").at("afi-safi", `${version}-unicast`);
}

function activeFamilies(bgp: ConfigNode): IpVersion[] {
  return IP_VERSIONS.filter((version) => isEnabled(addressFamily(bgp, version)));
}

function pathLimit(multipath: ConfigNode): ConfigNode {
  const present = PATH_LIMITS.find((path) => multipath.exists(path));
  return present === undefined ? multipath.firstOf(...PATH_LIMITS) : multipath.at(present);
}

export function exportPolicy(root: ConfigNode, vrf: string | undefined): ConfigNode {
  return root.at(POLICY, `tenure-export-${vrf ?? "default"}`);
}

export function isExported(root: ConfigNode, vrf: string | undefined, protocol: string): boolean {
  const statement = exportPolicy(root, vrf).at("statement", protocol);
  return statement.effective("match/protocol") === protocol && statement.value("action/policy-result") === "accept";
}

/** Adds a protocol to the export policy of a network instance, and returns the policy. */
export function exportRoutes(root: ConfigNode, vrf: string | undefined, protocol: string): ConfigNode {
  const policy = exportPolicy(root, vrf).share();
  policy.at("statement", protocol).share().share("match/protocol", protocol).share("action/policy-result", "accept");
  return policy;
}

import { type Capability, type ResourceRequest, ownedNodesOnly } from "../../family.ts";
import {
  type BgpSpec,
  type PeerSpec,
  instanceLabel,
  keepaliveOf,
  peerFamilies,
  peerPolicies,
} from "../../kinds/bgp.ts";
import type { IpVersion } from "../../kinds/fields.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { configSchema } from "./config.ts";
import { ownedEntry, sharedEntry } from "./entries.ts";
import { networkInstance } from "./network.ts";
import { peerStatus } from "./status.ts";

const POLICY = "openconfig-routing-policy:routing-policy/policy-definitions/policy-definition";
const SOURCES = { connected: "DIRECTLY_CONNECTED", static: "STATIC" } as const;

export const bgpCapability: Capability<BgpSpec> = {
  ensure(request) {
    const { spec } = request;
    const instance = networkInstance(request, spec.vrf).for("");
    const global = bgpGlobal(instance, request);
    global.for("asn").share("config/as", spec.asn);
    if (spec.routerId !== undefined) global.for("routerId").share("config/router-id", spec.routerId);
    if (spec.maximumPaths !== undefined)
      setMultipath(global.for("maximumPaths").at("use-multiple-paths"), spec.maximumPaths);
    for (const version of spec.addressFamilies) {
      enableFamily(global, version);
      // An augmentation of EOS, which does not route by default.
      const routing = `config/${version}-routing-enabled`;
      if (instance.supports(routing)) instance.share(routing, true);
      for (const source of spec.redistribute)
        tableConnection(instance.for("redistribute"), SOURCES[source], version).set(
          "config/import-policy",
          acceptAll(request.root.for("redistribute")),
        );
    }
  },
  delete: ownedNodesOnly,
};

export const peerCapability: Capability<PeerSpec> = {
  ensure(request) {
    const { root, spec } = request;
    const peer = neighbor(request);
    setSession(peer, spec);
    for (const version of peerFamilies(spec)) {
      const policies = enableFamily(peer, version).for("").at("apply-policy/config");
      const config = policies.supports("") ? policies : peer.at("apply-policy/config");
      for (const { direction, field, policy } of peerPolicies(spec)) {
        root.for(field).at(POLICY, policy).require(`policy ${policy}`);
        config.set(`${direction}-policy`, policy, field);
      }
      // The model's default is to reject every route.
      for (const direction of ["import", "export"] as const) {
        const leaf = `default-${direction}-policy`;
        if (spec[`${direction}Policy`] === undefined && config.supports(leaf)) config.set(leaf, "ACCEPT_ROUTE");
      }
    }
    acceptAtNeighbor(request, peer);
  },
  delete: (request) => [neighbor(request)],
  status: peerStatus,
};

/** Some devices read default policies only at the neighbor. EOS, known by its augmentation, reads those of the family. */
function acceptAtNeighbor(request: ResourceRequest<PeerSpec>, peer: ConfigNode): void {
  const { spec } = request;
  if (networkInstance(request, spec.vrf).supports("protocols/protocol/bgp/global/vpn-ipv4")) return;
  const own = peerFamilies(spec).map((version) => `:${version.toUpperCase()}_UNICAST`);
  // An address family that the resource does not manage would inherit the policy.
  if (peer.entries("afi-safis/afi-safi").some(({ key }) => !own.some((name) => key.endsWith(name)))) return;
  for (const direction of ["import", "export"] as const) {
    const leaf = `apply-policy/config/default-${direction}-policy`;
    if (spec[`${direction}Policy`] === undefined && peer.supports(leaf)) peer.set(leaf, "ACCEPT_ROUTE");
  }
}

function neighbor(request: ResourceRequest<PeerSpec>): ConfigNode {
  const instance = networkInstance(request, request.spec.vrf).for("");
  const protocol = instance.at("protocols/protocol", "BGP", bgpName(instance, request));
  protocol.at("bgp/global/config/as").require(instanceLabel(request.spec));
  protocol.dependOn("config/identifier", "config/name");
  return ownedEntry(protocol.at("bgp").for("address"), "neighbors/neighbor", {
    "neighbor-address": request.spec.address,
  });
}

function setSession(peer: ConfigNode, spec: PeerSpec): void {
  peer.set("config/peer-as", spec.peerAs, "peerAs");
  peer.set("config/description", spec.description, "description");
  peer.set("config/enabled", spec.enabled, "enabled");
  peer.set("config/auth-password", spec.password, "password");
  peer.set("transport/config/local-address", spec.localAddress, "localAddress");
  peer.set("timers/config/hold-time", spec.holdTime, "holdTime");
  peer.set("timers/config/keepalive-interval", keepaliveOf(spec), "holdTime");
  if (spec.multihop !== undefined) peer.set("ebgp-multihop/config/enabled", true, "multihop");
  peer.set("ebgp-multihop/config/multihop-ttl", spec.multihop, "multihop");
  if (spec.routeReflectorClient)
    peer.set("route-reflector/config/route-reflector-client", true, "routeReflectorClient");
}

export function bgpGlobal(instance: ConfigNode, request: ResourceRequest<unknown>): ConfigNode {
  const keys = { identifier: "BGP", name: bgpName(instance, request) };
  return sharedEntry(instance, "protocols/protocol", keys).at("bgp/global");
}

export function bgpName(instance: ConfigNode, { providerConfig }: ResourceRequest<unknown>): string {
  return configSchema.parse(providerConfig).bgpName ?? protocolName(instance, "BGP");
}

function protocolName(instance: ConfigNode, identifier: string): string {
  const existing = instance.entries("protocols/protocol").find(({ key }) => key.endsWith(`:${identifier}`));
  return existing?.value("config/name") ?? identifier;
}

function enableFamily(parent: ConfigNode, version: IpVersion): ConfigNode {
  const keys = { "afi-safi-name": `${version.toUpperCase()}_UNICAST` };
  return sharedEntry(parent.for("addressFamilies"), "afi-safis/afi-safi", keys).share("config/enabled", true);
}

function setMultipath(multipath: ConfigNode, maximumPaths: number): void {
  multipath.set("ebgp/config/maximum-paths", maximumPaths);
  for (const leaf of ["config/enabled", "ebgp/config/allow-multiple-as"])
    if (multipath.supports(leaf)) multipath.set(leaf, maximumPaths > 1);
}

/** A table connection refers to two tables, and each table to its protocol. */
function tableConnection(instance: ConfigNode, source: string, version: IpVersion): ConfigNode {
  const family = { "address-family": version.toUpperCase() };
  sharedEntry(instance, "protocols/protocol", { identifier: source, name: protocolName(instance, source) });
  if (instance.supports("tables/table"))
    for (const protocol of [source, "BGP"]) sharedEntry(instance, "tables/table", { protocol, ...family });
  const keys = { "src-protocol": source, "dst-protocol": "BGP", ...family };
  return ownedEntry(instance, "table-connections/table-connection", keys);
}

/** A table connection rejects routes by default, and EOS does not let that default be changed. */
function acceptAll(root: ConfigNode): string {
  const policy = sharedEntry(root, POLICY, { name: "tenure-accept" });
  const actions = sharedEntry(policy, "statements/statement", { name: "10" }).at("actions/config");
  if (actions.supports("policy-result")) actions.share("policy-result", "ACCEPT_ROUTE");
  else actions.share("accept-route", true);
  return policy.key;
}

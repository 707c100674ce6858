/**
 * SR Linux rejects all eBGP routes that no policy accepts, and redistributes only through export policies. Peers get
 * both from a group of their own. `ebgp-default-policy` is not changed, because that would open other sessions too.
 */
import { type Capability, type ResourceRequest, ownedNodesOnly } from "../../family.ts";
import {
  type BgpSpec,
  type PeerSpec,
  instanceLabel,
  keepaliveOf,
  peerFamilies,
  peerPolicies,
} from "../../kinds/bgp.ts";
import { IP_VERSIONS, type IpVersion } from "../../kinds/fields.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { configSchema } from "./config.ts";
import { adminState, networkInstance } from "./network.ts";
import { peerStatus } from "./status.ts";

const POLICY = "srl_nokia-routing-policy:routing-policy/policy";
/** A /32 on a loopback is a host route. */
const SOURCES = { connected: ["local", "host"], static: ["static"] } as const;

export const bgpCapability: Capability<BgpSpec> = {
  ensure({ root, spec }) {
    const bgp = networkInstance(root, spec.vrf).for("").at("protocols/bgp").share();
    bgp.for("asn").share("autonomous-system", spec.asn);
    const routerId = spec.routerId ?? bgp.value("router-id");
    if (routerId === undefined) root.refuse("InvalidArgument", "routerId", "SR Linux needs a router ID");
    else bgp.for("routerId").share("router-id", routerId);
    for (const version of spec.addressFamilies) {
      const multipath = addressFamily(bgp, version).share("admin-state", "enable").for("maximumPaths").at("multipath");
      multipath.firstOf("ebgp/maximum-paths", "maximum-paths", "max-paths-level-1").set("", spec.maximumPaths);
    }
    for (const source of spec.redistribute)
      for (const protocol of SOURCES[source]) exportRoutes(root.for("redistribute"), spec.vrf, protocol);
  },
  delete: ownedNodesOnly,
  notes: { routerId: "required", redistribute: "to BGPPeers without exportPolicy" },
};

export const peerCapability: Capability<PeerSpec> = {
  ensure(request) {
    const { root, spec } = request;
    const peer = neighbor(request);
    peer.set("peer-group", peerGroup(request).key);
    setSession(peer, spec);
    // A neighbor inherits every address family of the instance that it does not disable.
    for (const version of IP_VERSIONS)
      addressFamily(peer, version).set("admin-state", adminState(peerFamilies(spec).includes(version)));
    for (const { direction, field, policy } of peerPolicies(spec)) {
      root.for(field).at(POLICY, policy).require(`policy ${policy}`);
      peer.set(`${direction}-policy`, policy, field);
    }
  },
  delete: (request) => [neighbor(request)],
  status: peerStatus,
};

function bgpOf({ root, spec }: ResourceRequest<PeerSpec>): ConfigNode {
  const bgp = networkInstance(root, spec.vrf).for("").at("protocols/bgp");
  for (const version of peerFamilies(spec)) addressFamily(bgp, version).dependOn("admin-state");
  return bgp.require(instanceLabel(spec), "autonomous-system", "router-id");
}

function neighbor(request: ResourceRequest<PeerSpec>): ConfigNode {
  return bgpOf(request).for("address").at("neighbor", request.spec.address);
}

function addressFamily(parent: ConfigNode, version: IpVersion): ConfigNode {
  return parent.for("addressFamilies").at("afi-safi", `${version}-unicast`);
}

/** An existing neighbor stays in its group, and so keeps that group's policies. */
function peerGroup(request: ResourceRequest<PeerSpec>): ConfigNode {
  const { root, spec, providerConfig } = request;
  const name = configSchema.parse(providerConfig).peerGroup ?? neighbor(request).value("peer-group") ?? "tenure";
  const group = bgpOf(request).at("group", name);
  if (name !== "tenure") return group.require(`BGP group ${name}`);
  const acceptAll = root.at(POLICY, "tenure-import").share().share("default-action/policy-result", "accept");
  return group
    .share()
    .share("import-policy", acceptAll.key)
    .share("export-policy", exportRoutes(root, spec.vrf, "bgp").key);
}

/** Adds a protocol to the export policy of a network instance, and returns the policy. */
function exportRoutes(root: ConfigNode, vrf: string | undefined, protocol: string): ConfigNode {
  const policy = root.at(POLICY, `tenure-export-${vrf ?? "default"}`).share();
  policy.at("statement", protocol).share().share("match/protocol", protocol).share("action/policy-result", "accept");
  return policy;
}

function setSession(peer: ConfigNode, spec: PeerSpec): void {
  peer.set("peer-as", spec.peerAs, "peerAs");
  peer.set("description", spec.description, "description");
  peer.set("admin-state", adminState(spec.enabled), "enabled");
  peer.set("authentication/password", spec.password, "password");
  peer.set("transport/local-address", spec.localAddress, "localAddress");
  peer.set("timers/hold-time", spec.holdTime, "holdTime");
  peer.set("timers/keepalive-interval", keepaliveOf(spec), "holdTime");
  if (spec.multihop !== undefined) peer.set("multihop/admin-state", "enable", "multihop");
  peer.set("multihop/maximum-hops", spec.multihop, "multihop");
  if (spec.routeReflectorClient) peer.set("route-reflector/client", true, "routeReflectorClient");
}

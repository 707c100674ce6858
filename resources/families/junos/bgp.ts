import { type Capability, type ResourceRequest, ownedNodesOnly } from "../../family.ts";
import { type BgpSpec, type PeerSpec, instanceLabel, peerFamilies, peerPolicies } from "../../kinds/bgp.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { configSchema } from "./config.ts";
import { INET } from "./interface.ts";
import { policyStatement, routingInstance } from "./network.ts";
import { peerStatus } from "./status.ts";

const AS_NUMBER = "routing-options/autonomous-system/as-number";
const ROUTER_ID = "routing-options/router-id";
const SOURCES = { connected: "direct", static: "static" } as const;

export const bgpCapability: Capability<BgpSpec> = {
  ensure({ root, spec }) {
    const instance = routingInstance(root, spec.vrf);
    instance.for("asn").share(AS_NUMBER, spec.asn);
    if (spec.routerId !== undefined) instance.for("routerId").share(ROUTER_ID, spec.routerId);
    if (spec.redistribute.length > 0)
      instance.set("protocols/bgp/export", redistribution(root.for("redistribute"), spec).key, "redistribute");
    if ((spec.maximumPaths ?? 1) === 1) return;
    instance.set("protocols/bgp/multipath/multiple-as", true, "maximumPaths");
    // Without this policy the forwarding table gets only one of the next hops.
    const ecmp = policyStatement(root.for("maximumPaths"), "tenure-ecmp")
      .share()
      .share("then/load-balance/per-packet", true);
    root.for("maximumPaths").share("configuration/routing-options/forwarding-table/export", ecmp.key);
  },
  delete: ownedNodesOnly,
  notes: {
    addressFamilies: "limits redistribute",
    maximumPaths: "above 1: multipath, up to the chassis limit",
    redistribute: "to peers without an export policy",
  },
};

function redistribution(root: ConfigNode, spec: BgpSpec): ConfigNode {
  const policy = policyStatement(root, `tenure-export-${spec.vrf ?? "default"}`).create();
  for (const version of spec.addressFamilies) {
    const term = policy.at("term", version).create();
    term.set("from/family", INET[version]);
    for (const source of spec.redistribute) term.set("from/protocol", SOURCES[source]);
    term.set("then/accept", true);
  }
  return policy;
}

export const peerCapability: Capability<PeerSpec> = {
  ensure(request) {
    const { root, spec } = request;
    const peer = neighbor(request);
    setSession(peer, request);
    for (const version of peerFamilies(spec))
      peer.for("addressFamilies").at(`family/${INET[version]}/unicast`).create();
    if (spec.routeReflectorClient) {
      const routerId = inherited(request, ROUTER_ID).for("routeReflectorClient").require("a router ID");
      peer.set("cluster", routerId.value(""), "routeReflectorClient");
    }
    for (const { direction, field, policy } of peerPolicies(spec)) {
      policyStatement(root.for(field), policy).require(`policy ${policy}`);
      peer.set(direction, policy, field);
    }
  },
  delete: (request) => [neighbor(request)],
  status: peerStatus,
  notes: { routeReflectorClient: "the cluster ID is the router ID" },
};

/** A leaf of the peer's routing instance, or else of the default instance. */
function inherited({ root, spec }: ResourceRequest<PeerSpec>, leaf: string): ConfigNode {
  const own = routingInstance(root, spec.vrf).for("").at(leaf);
  const global = routingInstance(root, undefined).at(leaf);
  return own.exists() || !global.exists() ? own : global;
}

/** Every neighbor is in one group, and a group is either internal or external. */
function neighbor(request: ResourceRequest<PeerSpec>): ConfigNode {
  const { root, spec, providerConfig } = request;
  const bgp = routingInstance(root, spec.vrf).for("").at("protocols/bgp");
  const present = bgp.entries("group").find((each) => each.at("neighbor", spec.address).exists());
  const { peerGroup = present?.key } = configSchema.parse(providerConfig);
  if (present !== undefined && peerGroup !== present.key)
    root.refuse("InvalidArgument", "address", `the neighbor exists in group ${present.key}; remove it there first`);
  const asn = inherited(request, AS_NUMBER).require(instanceLabel(spec)).value("");
  const type = asn === String(spec.peerAs) ? "internal" : "external";
  const group = bgp.at("group", peerGroup ?? `tenure-${type}`).share();
  return group
    .share("type", group.value("type") ?? type)
    .for("address")
    .at("neighbor", spec.address);
}

function setSession(peer: ConfigNode, { spec, providerConfig }: ResourceRequest<PeerSpec>): void {
  peer.set("peer-as", spec.peerAs, "peerAs");
  peer.set("description", spec.description, "description");
  peer.toggle("shutdown", !spec.enabled, "enabled");
  peer.set("authentication-key", spec.password, "password");
  peer.set("local-address", spec.localAddress, "localAddress");
  peer.set("hold-time", spec.holdTime, "holdTime");
  peer.set("multihop/ttl", spec.multihop, "multihop");
  const { bfd } = configSchema.parse(providerConfig);
  peer.set("bfd-liveness-detection/minimum-interval", bfd?.minimumInterval);
  peer.set("bfd-liveness-detection/multiplier", bfd?.multiplier);
}

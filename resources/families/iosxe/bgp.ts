import { type Capability, type ResourceRequest, ownedNodesOnly } from "../../family.ts";
import { type BgpSpec, type PeerSpec, keepaliveOf, peerFamilies, peerPolicies } from "../../kinds/bgp.ts";
import type { IpVersion } from "../../kinds/fields.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { configSchema } from "./config.ts";
import { interfaceWith, isSwitch, native, typeAndNumber } from "./native.ts";
import { requireVrf } from "./network.ts";
import { peerStatus } from "./status.ts";

export const bgpCapability: Capability<BgpSpec> = {
  ensure(request) {
    const { root, spec } = request;
    const other = native(root)
      .entries("router/bgp")
      .find(({ key }) => key !== String(spec.asn));
    if (other !== undefined)
      root.refuse("InvalidArgument", "asn", `IOS-XE runs one BGP process, and this device has AS ${other.key}`);
    const bgp = native(root).at("router/bgp", spec.asn).share();
    requireBgpVrf(root, spec.vrf);
    enableRouting(request);
    if ((spec.maximumPaths ?? 1) > 1 && bgp.supports("bgp/bestpath/as-path", "multipath-relax"))
      bgp.share("bgp/bestpath/as-path", "multipath-relax");
    for (const version of spec.addressFamilies) {
      const family = addressFamily(bgp, version, spec.vrf);
      if (spec.routerId !== undefined)
        (spec.vrf === undefined ? bgp : family).for("routerId").share("bgp/router-id/ip-id", spec.routerId);
      family.set("maximum-paths/ebgp", spec.maximumPaths, "maximumPaths");
      for (const source of spec.redistribute)
        family.for("redistribute").at(`redistribute-v6|redistribute-vrf|redistribute/${source}`).create();
    }
  },
  delete: ownedNodesOnly,
  notes: { vrf: "the VRF needs a route distinguisher", maximumPaths: "16.9: from one AS only" },
};

function enableRouting(request: ResourceRequest<BgpSpec>): void {
  const config = native(request.root);
  if (request.spec.addressFamilies.includes("ipv6")) config.for("addressFamilies").share("ipv6/unicast-routing", true);
  if (!isSwitch(request)) return;
  if (config.supports("ip/routing-conf")) config.share("ip/routing-conf/routing", true);
  else config.share("ip/routing");
}

function addressFamily(bgp: ConfigNode, version: IpVersion, vrf: string | undefined): ConfigNode {
  const family = bgp
    .for("addressFamilies")
    .at(`address-family/${vrf === undefined ? "no-vrf" : "with-vrf"}/${version}`, "unicast")
    .share();
  return (vrf === undefined ? family : family.at("vrf", vrf).share()).at(`${version}-unicast`);
}

export const peerCapability: Capability<PeerSpec> = {
  ensure(request) {
    const { root, spec } = request;
    const { sessions, activations } = neighborEntries(request);
    for (const session of sessions) setSession(session, request);
    for (const peer of activations) {
      peer.set("activate", true);
      if (spec.routeReflectorClient) peer.set("route-reflector-client", true, "routeReflectorClient");
      for (const { direction, field, policy } of peerPolicies(spec)) {
        native(root).for(field).at("route-map", policy).require(`route map ${policy}`);
        peer
          .for(field)
          .at("route-map", direction === "import" ? "in" : "out")
          .set("route-map-name", policy);
      }
    }
  },
  delete: (request) => Object.values(neighborEntries(request)).flat(),
  status: peerStatus,
  notes: { localAddress: "as its interface" },
};

/** A global neighbor has one entry for the session and one in each address family. A VRF neighbor has only the latter. */
function neighborEntries({ root, spec }: ResourceRequest<PeerSpec>): Record<"sessions" | "activations", ConfigNode[]> {
  requireBgpVrf(root, spec.vrf);
  const [bgp] = native(root).entries("router/bgp");
  if (bgp === undefined) {
    native(root).at("router/bgp").waitFor("BGP");
    return { sessions: [], activations: [] };
  }
  bgp.dependOn("");
  const neighborIn = (parent: ConfigNode): ConfigNode => parent.for("address").at("neighbor", spec.address);
  const activations = peerFamilies(spec).map((version) => neighborIn(addressFamily(bgp, version, spec.vrf)));
  return { sessions: spec.vrf === undefined ? [neighborIn(bgp)] : activations, activations };
}

function setSession(peer: ConfigNode, { root, spec, providerConfig }: ResourceRequest<PeerSpec>): void {
  peer.set("remote-as", spec.peerAs, "peerAs");
  peer.set("description", spec.description, "description");
  peer.toggle("shutdown", !spec.enabled, "enabled");
  peer.set("password/text", spec.password, "password");
  // With a type of 7 left in place, the device would read the new password as ciphertext.
  if (spec.password !== undefined && peer.exists("password/enctype")) peer.set("password/enctype", 0, "password");
  peer.set("timers/keepalive-interval", keepaliveOf(spec), "holdTime");
  peer.set("timers/holdtime", spec.holdTime, "holdTime");
  peer.set("ebgp-multihop/max-hop", spec.multihop, "multihop");
  if (configSchema.parse(providerConfig).bfd) peer.at("fall-over/bfd").create();
  const source = interfaceWith(root, spec.localAddress, "localAddress");
  if (source !== undefined)
    peer
      .for("localAddress")
      .firstOf("update-source/interface", "update-source")
      .set(...typeAndNumber(source));
}

function requireBgpVrf(root: ConfigNode, vrf: string | undefined): void {
  if (vrf !== undefined) requireVrf(root, vrf).at("rd").require(`the route distinguisher of VRF ${vrf}`);
}

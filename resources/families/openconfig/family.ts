import type { ModelFamily } from "../../family.ts";
import { bgpCapability } from "./kinds/bgp.ts";
import { peerCapability } from "./kinds/bgp-peer.ts";
import { configSchema } from "./config.ts";
import { aclCapability } from "./kinds/acl.ts";
import { policyCapability } from "./kinds/routing-policy.ts";
import { prefixListCapability } from "./kinds/prefix-list.ts";
import { bannerCapability } from "./kinds/banner.ts";
import { lldpCapability } from "./kinds/lldp.ts";
import { userCapability } from "./kinds/user.ts";
import { ospfCapability } from "./kinds/ospf.ts";
import { routeCapability } from "./kinds/static-route.ts";
import { dnsCapability } from "./kinds/dns.ts";
import { ntpCapability } from "./kinds/ntp.ts";
import { syslogCapability } from "./kinds/syslog.ts";
import { lagCapability } from "./kinds/lag.ts";
import { interfaceCapability } from "./kinds/interface.ts";
import { vlanCapability } from "./kinds/vlan.ts";
import { vrfCapability } from "./kinds/vrf.ts";
import { FAMILY_NAMES } from "./protocols.ts";
import { INSTANCES } from "./network.ts";
import { asPathListCapability, communityListCapability } from "./kinds/bgp-lists.ts";
import { dynamicPeerCapability, groupCapability } from "./kinds/bgp-group.ts";
import { isisCapability } from "./kinds/isis.ts";
import { peerDocuments } from "../../mapping/peer-documents.ts";

export const openconfig: ModelFamily = {
  name: "openconfig",
  version: 8,
  recognises: ({ module }) => /^openconfig-(interfaces|network-instance|system|vlan)$/u.test(module),
  kinds: {
    VRF: vrfCapability,
    VLAN: vlanCapability,
    Interface: interfaceCapability,
    BGP: bgpCapability,
    BGPGroup: groupCapability,
    BGPPeer: peerDocuments({ peers: peerCapability, groups: groupCapability, vpnNames: FAMILY_NAMES }),
    BGPDynamicPeer: dynamicPeerCapability,
    CommunityList: communityListCapability,
    ASPathList: asPathListCapability,
    ISIS: isisCapability,
    NTP: ntpCapability,
    DNS: dnsCapability,
    Syslog: syslogCapability,
    PrefixList: prefixListCapability,
    RoutingPolicy: policyCapability,
    StaticRoute: routeCapability,
    OSPF: ospfCapability,
    LAG: lagCapability,
    ACL: aclCapability,
    User: userCapability,
    LLDP: lldpCapability,
    Banner: bannerCapability,
  },
  nativeFeatures: {
    EVPN: [`${INSTANCES}/network-instance/evpn`],
    Multihoming: ["ethernet-segments/ethernet-segment"],
    Multicast: ["pim", "igmp"].map((each) => `${INSTANCES}/network-instance/protocols/protocol/${each}`),
    MPLS: [`${INSTANCES}/network-instance/mpls`],
    TagSet: ["openconfig-routing-policy:routing-policy/defined-sets/tag-sets/tag-set"],
    NeighborSet: ["openconfig-routing-policy:routing-policy/defined-sets/neighbor-sets/neighbor-set"],
  },
  partLists: {
    Interface:
      /^\/(?:network-instances\/network-instance\/(?:protocols|mpls)|acl|qos|lldp|lacp|stp|relay-agent)\/(?:.+\/)?interfaces\/interface$/u,
  },
  addressPaths: [
    "interfaces/interface/subinterfaces/subinterface/ipv[46]/addresses/address",
    "interfaces/interface/routed-vlan/ipv[46]/addresses/address",
  ],
  configSchema,
};

import type { ModelFamily } from "../../family.ts";
import { bridgesOf } from "./bridge.ts";
import { configSchema } from "./config.ts";
import { aclCapability } from "./kinds/acl.ts";
import { bannerCapability } from "./kinds/banner.ts";
import { interfaceCapability } from "./kinds/interface.ts";
import { lagCapability } from "./kinds/lag.ts";
import { vlanCapability } from "./kinds/vlan.ts";
import { vrfCapability } from "./kinds/vrf.ts";
import { peerCapability } from "./kinds/bgp-peer.ts";
import { bgpCapability } from "./kinds/bgp.ts";
import { dnsCapability } from "./kinds/dns.ts";
import { lldpCapability } from "./kinds/lldp.ts";
import { ntpCapability } from "./kinds/ntp.ts";
import { ospfCapability } from "./kinds/ospf.ts";
import { prefixListCapability } from "./kinds/prefix-list.ts";
import { policyCapability } from "./kinds/routing-policy.ts";
import { snmpCapability } from "./kinds/snmp.ts";
import { routeCapability } from "./kinds/static-route.ts";
import { syslogCapability } from "./kinds/syslog.ts";
import { userCapability } from "./kinds/user.ts";
import { PEER_STATEMENTS } from "./session.ts";
import { FAMILY_NAMES } from "./values.ts";
import { INSTANCE } from "./network.ts";
import { asPathListCapability, communityListCapability } from "./kinds/bgp-lists.ts";
import { dynamicPeerCapability, groupCapability } from "./kinds/bgp-group.ts";
import { evpnCapability, vtepCapability } from "./kinds/evpn.ts";
import { isisCapability } from "./kinds/isis.ts";
import { peerDocuments } from "../../mapping/peer-documents.ts";

export const srlinux: ModelFamily = {
  name: "srlinux",
  version: 7,
  exportsRoutingTable: true,
  recognises: ({ module }) => module.startsWith("srl_nokia-"),
  kinds: {
    VRF: vrfCapability,
    VLAN: vlanCapability,
    LAG: lagCapability,
    Interface: interfaceCapability,
    ACL: aclCapability,
    StaticRoute: routeCapability,
    OSPF: ospfCapability,
    PrefixList: prefixListCapability,
    RoutingPolicy: policyCapability,
    BGP: bgpCapability,
    BGPGroup: groupCapability,
    BGPPeer: peerDocuments({
      peers: peerCapability,
      groups: groupCapability,
      vpnNames: FAMILY_NAMES,
      statements: PEER_STATEMENTS,
    }),
    BGPDynamicPeer: dynamicPeerCapability,
    CommunityList: communityListCapability,
    ASPathList: asPathListCapability,
    ISIS: isisCapability,
    VTEP: vtepCapability,
    EVPNInstance: evpnCapability,
    NTP: ntpCapability,
    DNS: dnsCapability,
    Syslog: syslogCapability,
    User: userCapability,
    SNMP: snmpCapability,
    LLDP: lldpCapability,
    Banner: bannerCapability,
  },
  bridges: bridgesOf,
  filterLists:
    /^\/(?:routing-policy\/[\w-]+|acl\/(?:[\w-]+\/)*[\w-]*(?:filter|prefix-list)|qos\/(?:[\w-]+\/)*[\w-]+-policy)$/u,
  nativeFeatures: {
    Multihoming: [
      "srl_nokia-system:system/network-instance/protocols/evpn/ethernet-segments/bgp-instance/ethernet-segment",
    ],
    Multicast: ["pim", "igmp", "igmp-snooping", "mld", "mld-snooping"].map((name) => `${INSTANCE}/protocols/${name}`),
    MPLS: ["srl_nokia-system:system/mpls", `${INSTANCE}/mpls`, `${INSTANCE}/protocols/ldp`],
  },
  partLists: {
    Interface:
      /^\/(?:network-instance\/protocols\/(?:isis|ospf|ldp|pim|igmp|mld)|acl|qos|bfd|system\/lldp)\/(?:.+\/)?(?:sub)?interface$/u,
  },
  addressPaths: ["interface/subinterface/ipv[46]/address"],
  configSchema,
};

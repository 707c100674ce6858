import type { ModelFamily } from "../../family.ts";
import { refuseCommitFailures } from "./commit-rules.ts";
import { configSchema } from "./config.ts";
import { aclCapability } from "./kinds/acl.ts";
import { bannerCapability } from "./kinds/banner.ts";
import { interfaceCapability } from "./kinds/interface.ts";
import { lagCapability } from "./kinds/lag.ts";
import { vlanCapability } from "./kinds/vlan.ts";
import { vrfCapability } from "./kinds/vrf.ts";
import { PEER_STATEMENTS, peerCapability } from "./kinds/bgp-peer.ts";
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
import { INSTANCE } from "./network.ts";
import { asPathListCapability, communityListCapability } from "./kinds/bgp-lists.ts";
import { dynamicPeerCapability, groupCapability } from "./kinds/bgp-group.ts";
import { evpnCapability } from "./kinds/evpn.ts";
import { vtepCapability } from "./kinds/vtep.ts";
import { isisCapability } from "./kinds/isis.ts";
import { peerDocuments } from "../../mapping/peer-documents.ts";

export const junos: ModelFamily = {
  name: "junos",
  version: 8,
  exportsRoutingTable: true,
  recognises: ({ module }) => /^junos-.*conf-root$/u.test(module),
  kinds: {
    VRF: vrfCapability,
    VLAN: vlanCapability,
    Interface: interfaceCapability,
    BGP: bgpCapability,
    BGPGroup: groupCapability,
    BGPPeer: peerDocuments({
      peers: peerCapability,
      groups: groupCapability,
      vpnNames: { evpn: "evpn", vpnv4: "inet-vpn", vpnv6: "inet6-vpn" },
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
    PrefixList: prefixListCapability,
    RoutingPolicy: policyCapability,
    StaticRoute: routeCapability,
    OSPF: ospfCapability,
    LAG: lagCapability,
    ACL: aclCapability,
    User: userCapability,
    SNMP: snmpCapability,
    LLDP: lldpCapability,
    Banner: bannerCapability,
  },
  filterLists:
    /^\/configuration\/(?:policy-options\/(?:[\w-]+-list|policy-statement|community|as-path(?:-group)?)|firewall\/(?:[\w-]+\/)*[\w-]*filter)$/u,
  nativeFeatures: {
    Multihoming: ["configuration/interfaces/interface/esi"],
    Multicast: inProtocols("pim", "igmp", "igmp-snooping", "mld", "mld-snooping", "msdp"),
    MPLS: inProtocols("mpls", "ldp", "rsvp", "l2circuit"),
  },
  templates: ["configuration/groups", "configuration/interfaces/interface-range"],
  unorderedLists: [
    "logical-systems",
    "instance",
    "domain",
    "interface-range",
    "policer",
    "three-color-policer",
    "route",
    "rib",
    "schedulers",
    "scheduler-maps",
    "key-chain",
  ],
  partLists: {
    Interface:
      /^\/configuration(?:\/routing-instances\/instance)?\/(?:protocols\/(?:isis|ospf3?|ldp|mpls|rsvp|pim|igmp|mld|lldp|router-advertisement|[mrv]?stp)|class-of-service|forwarding-options\/dhcp-relay|switch-options|vlans|bridge-domains)\/(?:.+\/)?interface(?:\/unit)?$/u,
  },
  refuseCommitFailures,
  requiredNodes: /\]\/vlan-tagging$/u,
  addressPaths: ["configuration/interfaces/interface/unit/family/inet6?/address"],
  configSchema,
};

function inProtocols(...names: readonly string[]): string[] {
  return ["configuration", INSTANCE].flatMap((instance) => names.map((name) => `${instance}/protocols/${name}`));
}

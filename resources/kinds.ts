import { aclKind } from "./kinds/acl.ts";
import { lagKind } from "./kinds/lag.ts";
import { bannerKind, lldpKind, snmpKind, userKind } from "./kinds/management.ts";
import { policyKind, prefixListKind } from "./kinds/policy.ts";
import { ospfKind, routeKind } from "./kinds/routing.ts";
import { bgpKind, peerDocumentKind } from "./kinds/bgp.ts";
import { interfaceKind } from "./kinds/interface.ts";
import { vlanKind, vrfKind } from "./kinds/network.ts";
import { dnsKind, ntpKind, syslogKind } from "./kinds/system.ts";
import { asPathListKind, communityListKind } from "./kinds/bgp-lists.ts";
import { dynamicPeerKind, groupKind } from "./kinds/bgp-group.ts";
import { evpnKind, vtepKind } from "./kinds/evpn.ts";
import { isisKind } from "./kinds/isis.ts";

/** The vendor-neutral kinds in compile order. A resource that needs one of a later kind is mapped again after it. */
export const CORE_KINDS = {
  VRF: vrfKind,
  VTEP: vtepKind,
  EVPNInstance: evpnKind,
  VLAN: vlanKind,
  LAG: lagKind,
  Interface: interfaceKind,
  ACL: aclKind,
  StaticRoute: routeKind,
  OSPF: ospfKind,
  ISIS: isisKind,
  BGP: bgpKind,
  PrefixList: prefixListKind,
  CommunityList: communityListKind,
  ASPathList: asPathListKind,
  RoutingPolicy: policyKind,
  BGPGroup: groupKind,
  BGPPeer: peerDocumentKind,
  BGPDynamicPeer: dynamicPeerKind,
  NTP: ntpKind,
  DNS: dnsKind,
  Syslog: syslogKind,
  User: userKind,
  SNMP: snmpKind,
  LLDP: lldpKind,
  Banner: bannerKind,
} as const;

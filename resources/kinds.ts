import { aclKind } from "./kinds/acl.ts";
import { lagKind } from "./kinds/lag.ts";
import { bannerKind, lldpKind, snmpKind, userKind } from "./kinds/management.ts";
import { policyKind, prefixListKind } from "./kinds/policy.ts";
import { ospfKind, routeKind } from "./kinds/routing.ts";
import { bgpKind, peerKind } from "./kinds/bgp.ts";
import { interfaceKind } from "./kinds/interface.ts";
import { vlanKind, vrfKind } from "./kinds/network.ts";
import { dnsKind, ntpKind, syslogKind } from "./kinds/system.ts";

/** The vendor-neutral kinds in compile order. A resource that needs one of a later kind is mapped again after it. */
export const CORE_KINDS = {
  VRF: vrfKind,
  VLAN: vlanKind,
  LAG: lagKind,
  Interface: interfaceKind,
  ACL: aclKind,
  StaticRoute: routeKind,
  OSPF: ospfKind,
  BGP: bgpKind,
  PrefixList: prefixListKind,
  RoutingPolicy: policyKind,
  BGPPeer: peerKind,
  NTP: ntpKind,
  DNS: dnsKind,
  Syslog: syslogKind,
  User: userKind,
  SNMP: snmpKind,
  LLDP: lldpKind,
  Banner: bannerKind,
} as const;

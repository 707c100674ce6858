import type { ModelFamily } from "../../family.ts";
import { aclCapability } from "./kinds/acl.ts";
import { bgpCapability } from "./kinds/bgp.ts";
import { configSchema } from "./config.ts";
import { interfaceCapability } from "./interface.ts";
import { lagCapability } from "./lag.ts";
import { bannerCapability, lldpCapability, snmpCapability, userCapability } from "./management.ts";
import { vlanCapability, vrfCapability } from "./network.ts";
import { peerCapability } from "./kinds/bgp-peer.ts";
import { prefixListCapability } from "./kinds/prefix-list.ts";
import { policyCapability } from "./kinds/routing-policy.ts";
import { ospfCapability, routeCapability } from "./routing.ts";
import { dnsCapability, ntpCapability, syslogCapability } from "./system.ts";

export const junos: ModelFamily = {
  name: "junos",
  version: 2,
  recognises: ({ module }) => /^junos-.*conf-root$/u.test(module),
  kinds: {
    VRF: vrfCapability,
    VLAN: vlanCapability,
    Interface: interfaceCapability,
    BGP: bgpCapability,
    BGPPeer: peerCapability,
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
  configSchema,
};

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

export const openconfig: ModelFamily = {
  name: "openconfig",
  version: 4,
  recognises: ({ module }) => /^openconfig-(interfaces|network-instance|system|vlan)$/u.test(module),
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
    LLDP: lldpCapability,
    Banner: bannerCapability,
  },
  configSchema,
};

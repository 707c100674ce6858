import type { ModelFamily } from "../../family.ts";
import { configSchema } from "./config.ts";
import { aclCapability } from "./kinds/acl.ts";
import { dnsCapability } from "./kinds/dns.ts";
import { ntpCapability } from "./kinds/ntp.ts";
import { ospfCapability } from "./kinds/ospf.ts";
import { interfaceCapability } from "./kinds/interface.ts";
import { prefixListCapability } from "./kinds/prefix-list.ts";
import { policyCapability } from "./kinds/routing-policy.ts";
import { snmpCapability } from "./kinds/snmp.ts";
import { routeCapability } from "./kinds/static-route.ts";
import { syslogCapability } from "./kinds/syslog.ts";
import { userCapability } from "./kinds/user.ts";

/** No VRF: a network instance of RFC 8529 must hold schema-mounted data, which Tenure cannot write. */
export const ietf: ModelFamily = {
  name: "ietf",
  version: 6,
  recognises: ({ module }) => /^ietf-(interfaces|system|ntp|syslog)$/u.test(module),
  kinds: {
    Interface: interfaceCapability,
    NTP: ntpCapability,
    DNS: dnsCapability,
    Syslog: syslogCapability,
    ACL: aclCapability,
    StaticRoute: routeCapability,
    OSPF: ospfCapability,
    PrefixList: prefixListCapability,
    RoutingPolicy: policyCapability,
    User: userCapability,
    SNMP: snmpCapability,
  },
  partLists: {
    Interface: /^\/(?:routing\/control-plane-protocols\/.+\/interfaces|acls\/attachment-points)\/interface$/u,
  },
  addressPaths: ["interfaces/interface/ipv[46]/address"],
  configSchema,
};

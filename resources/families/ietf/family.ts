import type { ModelFamily } from "../../family.ts";
import { aclCapability } from "./kinds/acl.ts";
import { configSchema } from "./config.ts";
import { interfaceCapability } from "./interface.ts";
import { snmpCapability, userCapability } from "./management.ts";
import { prefixListCapability } from "./kinds/prefix-list.ts";
import { policyCapability } from "./kinds/routing-policy.ts";
import { ospfCapability, routeCapability } from "./routing.ts";
import { dnsCapability, ntpCapability, syslogCapability } from "./system.ts";

/** No VRF: a network instance of RFC 8529 must hold schema-mounted data, which Tenure cannot write. */
export const ietf: ModelFamily = {
  name: "ietf",
  version: 2,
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
  configSchema,
};

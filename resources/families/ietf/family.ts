import type { ModelFamily } from "../../family.ts";
import { configSchema } from "./config.ts";
import { interfaceCapability } from "./interface.ts";
import { dnsCapability, ntpCapability, syslogCapability } from "./system.ts";

/** No VRF: a network instance of RFC 8529 must hold schema-mounted data, which Tenure cannot write. */
export const ietf: ModelFamily = {
  name: "ietf",
  version: 1,
  recognises: ({ module }) => /^ietf-(interfaces|system|ntp|syslog)$/u.test(module),
  kinds: {
    Interface: interfaceCapability,
    NTP: ntpCapability,
    DNS: dnsCapability,
    Syslog: syslogCapability,
  },
  configSchema,
};

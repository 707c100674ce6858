import type { ModelFamily } from "../../family.ts";
import { configSchema } from "./config.ts";
import { interfaceCapability } from "./interface.ts";
import { vrfCapability } from "./network.ts";
import { dnsCapability, ntpCapability, syslogCapability } from "./system.ts";

export const ietf: ModelFamily = {
  name: "ietf",
  version: 1,
  recognises: ({ module }) => /^ietf-(interfaces|system|ntp|syslog)$/u.test(module),
  kinds: {
    VRF: vrfCapability,
    Interface: interfaceCapability,
    NTP: ntpCapability,
    DNS: dnsCapability,
    Syslog: syslogCapability,
  },
  configSchema,
};

import type { ModelFamily } from "../../family.ts";
import { bgpCapability, peerCapability } from "./bgp.ts";
import { configSchema } from "./config.ts";
import { interfaceCapability } from "./interface.ts";
import { vlanCapability } from "./network.ts";
import { dnsCapability, ntpCapability, syslogCapability } from "./system.ts";
import { vrfCapability } from "./vrf.ts";

export const openconfig: ModelFamily = {
  name: "openconfig",
  version: 2,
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
  },
  configSchema,
};

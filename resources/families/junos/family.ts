import type { ModelFamily } from "../../family.ts";
import { bgpCapability, peerCapability } from "./bgp.ts";
import { configSchema } from "./config.ts";
import { interfaceCapability } from "./interface.ts";
import { vlanCapability, vrfCapability } from "./network.ts";
import { dnsCapability, ntpCapability, syslogCapability } from "./system.ts";

export const junos: ModelFamily = {
  name: "junos",
  version: 1,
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
  },
  configSchema,
};

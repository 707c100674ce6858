import type { ModelFamily } from "../../family.ts";
import { bgpCapability, peerCapability } from "./bgp.ts";
import { cdpKind } from "./cdp.ts";
import { configSchema } from "./config.ts";
import { interfaceCapability } from "./interface.ts";
import { vlanCapability, vrfCapability } from "./network.ts";
import { dnsCapability, ntpCapability, syslogCapability } from "./system.ts";

export const iosxe: ModelFamily = {
  name: "iosxe",
  version: 2,
  recognises: ({ module }) => module === "Cisco-IOS-XE-native",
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
  vendorKinds: { CDP: cdpKind },
  configSchema,
};

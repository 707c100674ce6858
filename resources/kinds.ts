import { bgpKind, peerKind } from "./kinds/bgp.ts";
import { interfaceKind } from "./kinds/interface.ts";
import { vlanKind, vrfKind } from "./kinds/network.ts";
import { dnsKind, ntpKind, syslogKind } from "./kinds/system.ts";

/** The vendor-neutral kinds in compile order. A resource that needs one of a later kind is mapped again after it. */
export const CORE_KINDS = {
  VRF: vrfKind,
  VLAN: vlanKind,
  Interface: interfaceKind,
  BGP: bgpKind,
  BGPPeer: peerKind,
  NTP: ntpKind,
  DNS: dnsKind,
  Syslog: syslogKind,
} as const;

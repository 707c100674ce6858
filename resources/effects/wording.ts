/** The parts that the sentences of effects share. */
import { type CodedText, coded } from "../../model/coded-text.ts";
import type { StatusSubject } from "../status.ts";
import type { KindName } from "./config-change.ts";

const NOUNS: Readonly<Partial<Record<KindName, string>>> = {
  Interface: "interface",
  StaticRoute: "static route",
  PrefixList: "prefix list",
  RoutingPolicy: "routing policy",
  CommunityList: "community list",
  ASPathList: "AS path list",
  ISIS: "IS-IS",
  VTEP: "the VTEP",
  EVPNInstance: "EVPN instance",
  BGPGroup: "BGP group",
  BGPDynamicPeer: "dynamic peer",
  BGPPeer: "peer",
  Syslog: "syslog",
  User: "user",
  Banner: "the banner",
};

/** Such as `peer 192.0.2.1 in VRF red`. */
export function labelOf(kind: KindName, { name, vrf }: StatusSubject): string {
  // A bridge without a VLAN ID has its noun in its name.
  if (kind === "VLAN" && name.startsWith("MAC-VRF ")) return name;
  const noun = NOUNS[kind] ?? kind;
  return `${name === "" || kind === "BGP" ? noun : `${noun} ${name}`}${vrf === undefined ? "" : ` in VRF ${vrf}`}`;
}

export const IP_NAMES = { ipv4: "IPv4", ipv6: "IPv6", evpn: "EVPN", vpnv4: "VPNv4", vpnv6: "VPNv6" } as const;

export function when<Sentence>(condition: boolean, sentence: Sentence): Sentence[] {
  return condition ? [sentence] : [];
}

export function missing<Item>(items: readonly Item[] = [], from: readonly Item[] = []): Item[] {
  const kept = new Set(from);
  return items.filter((each) => !kept.has(each));
}

/** Nothing for a value that was not set before. */
export function replaced(label: string, what: string, before?: string | number, after?: string | number): CodedText[] {
  if (before === undefined || before === after) return [];
  return after === undefined
    ? [coded("lost-setting", [label, what, before], `${label} loses ${what} ${String(before)}`)]
    : [
        coded(
          "changed-setting",
          [label, what, before, after],
          `${label} changes its ${what} from ${String(before)} to ${String(after)}`,
        ),
      ];
}

export function shutdown(label: string, before?: boolean, after?: boolean): CodedText[] {
  return [
    ...when(before !== false && after === false, coded("shut-down", [label], `${label} is shut down`)),
    ...when(before === false && after === true, coded("enabled", [label], `${label} is no longer shut down`)),
  ];
}

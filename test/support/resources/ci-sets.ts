/** The module sets that CI tests each model family on. */
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { peerPath } from "../peer-folder.ts";
import type { FamilyCase } from "./family-suite.ts";
import { RESOURCE_MODULES } from "./module-set.ts";
import { type CliFamilyName, type FamilyName, IETF_LACKS, IOSXE_LACKS } from "./samples.ts";

const published = (...names: readonly string[]): string[] => names.map((name) => peerPath("yang-sets", name));
const own = (family: FamilyName): string[] => [fileURLToPath(new URL(`modules/${family}`, import.meta.url))];

const cases: readonly Omit<FamilyCase, "implement">[] = [
  {
    title: "openconfig-2018",
    family: "openconfig",
    paths: published("openconfig", "ietf"),
    lacks: [
      "ACL.neighborDiscovery",
      "VRF.importTarget",
      "VRF.exportTarget",
      "NTP.vrf",
      "DNS.vrf",
      "Syslog.vrf",
      "StaticRoute.preference",
      "StaticRoute.description",
      "OSPF",
      "SNMP",
    ],
    // These `when` expressions have wrong paths or lack the prefix of an identity.
    moduleFaults: [
      /^when (?:oc-if:type|interface-mode) =/u,
      /^when .* = '(?:BGP|STATIC|L3VRF|ISIS)'/u,
      /^when \S*method=/u,
    ],
    yanglint: "getconfig",
  },
  {
    title: "iosxe-16.9",
    family: "iosxe",
    paths: published("ios-xe", "ietf"),
    lacks: [...IOSXE_LACKS, "DNS.vrf", "LLDP.interval"],
    // The modules do not order these lists.
    lossy: ["DNS.servers", "DNS.searchDomains"],
    // The route map module has an illegal escape sequence.
    yanglintModules: new RegExp(RESOURCE_MODULES.iosxe.source.replace("route-map|", ""), "u"),
    yanglintLacks: ["RoutingPolicy"],
  },
  {
    title: "ietf-2019",
    family: "ietf",
    paths: published("pyang"),
    lacks: [
      ...IETF_LACKS,
      "NTP.sourceAddress",
      "Syslog",
      "StaticRoute.preference",
      "OSPF",
      "PrefixList",
      "RoutingPolicy",
    ],
  },
  {
    title: "junos-small",
    golden: "junos-24.4",
    family: "junos",
    paths: own("junos"),
    lacks: ["SNMP.communities"],
    // Multipath has no number of paths.
    lossy: ["BGP.maximumPaths", "ISIS.maximumPaths"],
  },
  {
    title: "srlinux-small",
    golden: "srlinux-24.10",
    family: "srlinux",
    paths: own("srlinux"),
    lacks: ["StaticRoute.description"],
  },
];

/** One for each family with YANG modules. */
export const CI_SETS: readonly FamilyCase[] = cases.map((each) => ({
  ...each,
  implement: RESOURCE_MODULES[each.family],
}));

export const CLI_SETS: readonly FamilyCase[] = [
  { family: "ios-cli", profile: "cisco-ios-cli", lacks: ["User.sshKeys"] },
  { family: "eos-cli", profile: "arista-eos-cli" },
  { family: "frr", profile: "frr", lacks: ["VLAN", "Interface", "StaticRoute.description"] },
].map((each) => ({ ...each, title: each.family, paths: [], implement: /^tenure-cli$/u }));

export function ciSet(family: FamilyName | CliFamilyName): FamilyCase {
  return [...CI_SETS, ...CLI_SETS].find((each) => each.family === family)!;
}

/** For `describePeer`. */
export function missingSet({ paths }: FamilyCase): string | undefined {
  return paths.every((path) => existsSync(path)) ? undefined : "run scripts/install-peers yang-sets";
}

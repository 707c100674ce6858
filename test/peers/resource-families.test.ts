/** The OpenConfig, IETF and IOS-XE families on the public module sets. */
import { existsSync } from "node:fs";
import { peerPath } from "../support/peer-folder.ts";
import { describePeer } from "../support/peer-suite.ts";
import { type FamilyCase, familySuite } from "../support/resources/family-suite.ts";
import { RESOURCE_MODULES } from "../support/resources/module-set.ts";
import { IETF_LACKS, IOSXE_LACKS } from "../support/resources/samples.ts";

const sets = (...names: readonly string[]): string[] => names.map((name) => peerPath("yang-sets", name));
const missing = existsSync(peerPath("yang-sets", "pyang")) ? undefined : "run scripts/install-peers yang-sets";

const cases: readonly Omit<FamilyCase, "implement">[] = [
  {
    title: "openconfig-2018",
    family: "openconfig",
    paths: sets("openconfig", "ietf"),
    lacks: [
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
    moduleFaults: [/^when (?:oc-if:type|interface-mode) =/u, /^when .* = '(?:BGP|STATIC|L3VRF)'/u],
    yanglint: "getconfig",
  },
  {
    title: "iosxe-16.9",
    family: "iosxe",
    paths: sets("ios-xe", "ietf"),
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
    paths: sets("pyang"),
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
];

for (const each of cases) {
  describePeer(each.title, missing, () => {
    familySuite({ ...each, implement: RESOURCE_MODULES[each.family] });
  });
}

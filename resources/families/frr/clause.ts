/** One entry of a route map as a statement of a RoutingPolicy. */
import { IP_VERSIONS, type IpVersion, allOf } from "../../kinds/fields.ts";
import { asPlain } from "../../kinds/notation.ts";
import type { PolicyStatement } from "../../kinds/policy.ts";
import { common } from "../../mapping/common-value.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import type { Changes, Match } from "../../mapping/policy-fields.ts";
import { nameList, unlessEmpty } from "../../mapping/whole-objects.ts";
import { membersIn, membersText, plainMembers } from "./communities.ts";
import { communityListNamed, pathListNamed } from "./kinds/bgp-lists.ts";
import { listVersions, prefixListNamed } from "./kinds/prefix-list.ts";
import { isRelease8, linesIn, requireRules } from "./lines.ts";
import { sequenceOf } from "./route-map.ts";

/** A statement whose name is its sequence number. */
export type Clause = Omit<PolicyStatement, "name"> & { readonly sequence?: number };

const MATCH_LIST = { ipv4: "match-ip-address-prefix-list", ipv6: "match-ipv6-address-prefix-list" } as const;
const SOURCE = "match-source-protocol";
const PREPEND = "set-as-path-prepend";
const REMOVAL = "set-comm-list-delete";
const NEXT = "on-match-next";
const ADDITIVE = " additive";
/** The others have another name for each IP version, or do not match on import. */
export const SOURCES = ["connected", "static", "isis"] as const;

const ANY = /^/u;
const NUMBER = /^\d+$/u;
/** The lines that a statement can express, each with the values that it can. */
const UNDERSTOOD: Readonly<Record<string, RegExp>> = {
  action: ANY,
  description: ANY,
  [MATCH_LIST.ipv4]: ANY,
  [MATCH_LIST.ipv6]: ANY,
  [SOURCE]: new RegExp(`^(?:${SOURCES.join("|")})$`, "u"),
  "match-as-path": ANY,
  "match-community": /^\S+$/u,
  "set-local-preference": NUMBER,
  "set-metric": NUMBER,
  "set-community": /^(?!none)/u,
  [PREPEND]: /^[\d. ]+$/u,
  [REMOVAL]: ANY,
  [NEXT]: ANY,
};

export const IGNORED_SOURCE = "bgpd of FRR 8 ignores match source-protocol";
export const UNORDERED_COMMUNITIES = "FRR removes and sets communities in the order in which the lines were typed";

/** The clause, or the setting that the kind cannot express. */
export function readClause(root: ConfigNode, node: ConfigNode): Clause | string {
  const obstacle = unknownLines(node) ?? conflictIn(root, node);
  if (obstacle !== undefined) return obstacle;
  const match = readMatch(node);
  const set = readChanges(node);
  const permit = node.exists(NEXT) ? "continue" : "accept";
  return {
    sequence: sequenceOf(node),
    ...(unlessEmpty(match) && { match }),
    ...(unlessEmpty(set) && { set }),
    action: node.value("action") === "deny" ? "reject" : permit,
  };
}

function unknownLines(node: ConfigNode): string | undefined {
  const unknown = linesIn(node).filter((line) => UNDERSTOOD[line.name]?.test(line.value("") ?? "") !== true);
  return nameList(unknown.map(({ name }) => name));
}

function conflictIn(root: ConfigNode, node: ConfigNode): string | undefined {
  const [version, other] = IP_VERSIONS.filter((each) => node.exists(MATCH_LIST[each]));
  const list = version && node.value(MATCH_LIST[version]);
  if (other !== undefined) return "an IPv4 and an IPv6 prefix list";
  if (list !== undefined && listVersions(root, list).join() !== version)
    return `prefix list ${list}, which is missing, empty or ambiguous`;
  if (node.exists(SOURCE) && isRelease8(root)) return `${SOURCE}, and ${IGNORED_SOURCE}`;
  if (node.exists(REMOVAL) && node.exists("set-community")) return `both ${REMOVAL} and set-community`;
  return node.exists(PREPEND) && prependOf(node.value(PREPEND)) === undefined
    ? "different AS numbers to prepend"
    : undefined;
}

function readMatch(node: ConfigNode): Match {
  return {
    prefixList: node.value(MATCH_LIST.ipv4) ?? node.value(MATCH_LIST.ipv6),
    protocol: SOURCES.find((each) => each === node.value(SOURCE)),
    communityList: node.value("match-community"),
    asPathList: node.value("match-as-path"),
  };
}

function readChanges(node: ConfigNode): Changes {
  const text = node.value("set-community");
  const members = text === undefined ? undefined : membersIn(text.replace(ADDITIVE, ""));
  return {
    localPreference: node.number("set-local-preference"),
    med: node.number("set-metric"),
    prepend: prependOf(node.value(PREPEND)),
    removeCommunityList: node.value(REMOVAL),
    ...(text?.endsWith(ADDITIVE) === true ? { addCommunities: members } : { communities: members }),
  };
}

function prependOf(text: string | undefined): Changes["prepend"] {
  const path = text?.split(" ").map(asPlain) ?? [];
  const asn = common(path);
  return asn === undefined ? undefined : { asn, count: path.length };
}

/** `old` is the present entry that the clause continues. Its description stays. */
export function writeClause(root: ConfigNode, node: ConfigNode, clause: Clause, old: ConfigNode | undefined): void {
  node.create().item();
  node.set("action", clause.action === "reject" ? "deny" : "permit");
  node.set("description", old?.value("description"));
  if (clause.action === "continue") node.set(NEXT, true);
  writeMatch(root, node, clause.match ?? {});
  writeChanges(root, node, clause.set ?? {});
}

function writeMatch(root: ConfigNode, node: ConfigNode, match: Match): void {
  const version = match.prefixList === undefined ? undefined : requirePrefixList(root, match.prefixList);
  if (version !== undefined) node.set(MATCH_LIST[version], match.prefixList);
  node.set(SOURCE, allOf(match.protocol)[0]);
  for (const name of allOf(match.communityList)) {
    requireRules(communityListNamed(root, name), `community list ${name}`);
    node.set("match-community", name);
  }
  for (const name of allOf(match.asPathList)) {
    requireRules(pathListNamed(root, name), `AS path list ${name}`);
    node.set("match-as-path", name);
  }
}

function writeChanges(root: ConfigNode, node: ConfigNode, set: Changes): void {
  node.set("set-local-preference", set.localPreference);
  node.set("set-metric", set.med);
  if (set.prepend !== undefined) {
    const path = Array<number>(set.prepend.count).fill(set.prepend.asn).join(" ");
    node.set(PREPEND, node.spelled(PREPEND, path, prependOf));
  }
  for (const name of allOf(set.removeCommunityList)) {
    requireRules(communityListNamed(root, name), `community list ${name}`);
    node.set(REMOVAL, name);
  }
  const members = set.communities ?? set.addCommunities;
  if (members === undefined) return;
  const text = membersText(plainMembers(root, root.field, members));
  node.set("set-community", text + (set.addCommunities === undefined ? "" : ADDITIVE));
}

function requirePrefixList(root: ConfigNode, name: string): IpVersion | undefined {
  const [version, other] = listVersions(root, name);
  if (other === undefined) requireRules(prefixListNamed(root, version ?? "ipv4", name), `prefix list ${name}`);
  else root.refuse("InvalidArgument", root.field, `the device has an IPv4 and an IPv6 prefix list named ${name}`);
  return version;
}

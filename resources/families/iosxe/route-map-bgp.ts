/** The communities and AS paths of one route map entry. Paths are listed newest first; a release may show several forms. */
import { type Changes, type Match, plainMember, refuseOtherCommunities } from "../../mapping/policy-fields.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import type { PolicyStatement } from "../../kinds/policy.ts";
import { allOf, oneOrList } from "../../kinds/fields.ts";
import {
  communityListNamed,
  iosMember,
  pathListNamed,
  warnOfJointMembers,
  warnOfOldFormat,
} from "./kinds/bgp-lists.ts";
import { isStandardCommunity } from "../../kinds/bgp-lists.ts";
import { requireList } from "../../mapping/list-members.ts";

const MATCHES = {
  communityList: ["match/bgp-route-map-match/bgp-community/community-list", "match/community/name"],
  asPathList: ["match/bgp-route-map-match/as-path/access-list", "match/as-path/access-list"],
} as const;
const SETS = [
  "set/bgp-route-map-set/bgp-community/community-well-known",
  "set/community/community-well-known",
] as const;
const MEMBERS = ["community-list-v2", "community-list"] as const;
const DELETES = ["set/bgp-route-map-set/comm-list", "set/comm-list"] as const;

export const BGP_FEATURES = [
  ...Object.keys(MATCHES).flatMap((each) => [`match.${each}`, `several match.${each}`]),
  "set.communities",
  "set.addCommunities",
  "set.removeCommunityList",
];

export function isBgpNode(path: string, values: readonly string[]): boolean {
  return (
    !values.includes("exact-match") &&
    [...Object.values(MATCHES).flat(), ...SETS, ...DELETES].some((each) => `${path}/`.startsWith(`${each}/`))
  );
}

export function readBgpFields(clause: ConfigNode): { readonly match: Match; readonly set: Changes } {
  const words = (paths: readonly string[]): string[] => [
    ...new Set(paths.flatMap((path) => clause.values(path)).flatMap((text) => text.split(" "))),
  ];
  const all = words(SETS.flatMap((set) => MEMBERS.map((list) => `${set}/${list}`)));
  const members = all.filter((each) => each !== "additive").map(plainMember);
  const isAdditive = all.includes("additive") || SETS.some((set) => clause.exists(`${set}/additive`));
  const [removeCommunityList] = words(
    DELETES.flatMap((each) => ["standard", "expanded", "name"].map((type) => `${each}/comm-list-${type}`)),
  );
  return {
    match: { communityList: oneOrList(words(MATCHES.communityList)), asPathList: oneOrList(words(MATCHES.asPathList)) },
    set: {
      removeCommunityList,
      ...(members.length > 0 && (isAdditive ? { addCommunities: members } : { communities: members })),
    },
  };
}

/** `old` is the entry that the clause continues. */
export function writeBgpFields(
  root: ConfigNode,
  clause: ConfigNode,
  { match = {}, set = {} }: Pick<PolicyStatement, "match" | "set">,
  old: ConfigNode = clause,
): void {
  const forms = (paths: readonly string[]): string[] => {
    const used = paths.filter((path) => old.exists(path) || old.values(path).length > 0);
    return used.length > 0 ? used : [paths.find((path) => clause.supports(path)) ?? paths[0] ?? ""];
  };
  for (const name of [...allOf(match.communityList), ...allOf(set.removeCommunityList)])
    requireList(communityListNamed(root, name), `community list ${name}`);
  for (const name of allOf(match.asPathList)) requireList(pathListNamed(root, name), `AS path list ${name}`);
  for (const field of ["communityList", "asPathList"] as const)
    for (const name of allOf(match[field])) for (const path of forms(MATCHES[field])) clause.set(path, name);
  for (const name of allOf(set.removeCommunityList))
    for (const path of forms(DELETES)) {
      clause.set(
        `${path}/comm-list-${!/^\d+$/u.test(name) ? "name" : Number(name) < 100 ? "standard" : "expanded"}`,
        name,
      );
      clause.set(`${path}/delete`, true);
    }
  for (const name of allOf(set.removeCommunityList)) warnOfJointMembers(root, name);
  const members = set.communities ?? set.addCommunities;
  if (members === undefined) return;
  refuseOtherCommunities(root, "statements", members);
  if (!SETS.some((each) => old.exists(each))) warnOfOldFormat(root, "statements", members);
  for (const holder of forms(SETS))
    for (const list of forms(MEMBERS.map((each) => `${holder}/${each}`))) {
      for (const member of members.filter(isStandardCommunity))
        clause.set(list, old.spelledKey(list, iosMember(member), plainMember));
      if (set.addCommunities === undefined) continue;
      if (clause.supports(`${holder}/additive`)) clause.set(`${holder}/additive`, true);
      else clause.set(list, "additive");
    }
}

export function setsCommunities(map: ConfigNode): boolean {
  return map.entries("route-map-without-order-seq").some((clause) => SETS.some((each) => clause.exists(each)));
}

export const UNSENT_COMMUNITIES =
  "IOS-XE sends communities only with send-community; add it with a rule, or use a new BGPGroup";

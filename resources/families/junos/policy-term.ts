/** The matches and community actions of one policy term. */
import { type Changes, type Match, keyWith } from "../../mapping/policy-fields.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { LISTS, OPTIONS, hiddenEntry, listNamed, readPrefixes, routeFilter } from "./kinds/prefix-list.ts";
import { PATH_LISTS, addCommunity, addedMembers, communityNamed, pathListNamed } from "./kinds/bgp-lists.ts";
import type { PrefixEntry, Protocol } from "../../kinds/policy.ts";
import { allOf, oneOrList } from "../../kinds/fields.ts";
import { policyStatement } from "./network.ts";
import { requireList } from "../../mapping/list-members.ts";
import { isExpression } from "./reading.ts";

const PROTOCOL_NAMES: Readonly<Partial<Record<Protocol, string>>> = {
  connected: "direct",
  static: "static",
  bgp: "bgp",
  ospf: "ospf",
  isis: "isis",
  aggregate: "aggregate",
  evpn: "evpn",
  local: "local",
};
export const FAMILY_NAMES = {
  ipv4: "inet",
  ipv6: "inet6",
  evpn: "evpn",
  vpnv4: "inet-vpn",
  vpnv6: "inet6-vpn",
} as const;
const FILTER = "from/prefix-list-filter";

export const TERM_FEATURES = [
  ...["orLonger", "prefixes", "family", "policy", ...Object.keys(PROTOCOL_NAMES).map((each) => `protocol ${each}`)].map(
    (each) => `match.${each}`,
  ),
  ...["nextHopSelf", "communities", "communityList", "addCommunities"].map((each) => `set.${each}`),
  ...[
    "match.protocol",
    "match.communityList",
    "match.asPathList",
    "set.addCommunityList",
    "set.removeCommunityList",
  ].flatMap((each) => [each, `several ${each}`]),
  ...["action continue", "action next-policy"],
];

/** Adds what the kind cannot express to `problems`. */
export function readMatch(root: ConfigNode, term: ConfigNode, problems: string[]): Match {
  const [list, ...more] = [...LISTS.flatMap((each) => term.entries(`from/${each}`)), ...term.entries(FILTER)];
  const type = list?.name === "prefix-list-filter" ? "prefix-list" : list?.name;
  const { entries, obstacle } = readPrefixes(term.entries("from/route-filter"));
  const [policies, [paths = [], groups = []]] = [
    term.values("from/policy"),
    PATH_LISTS.map((each) => term.values(`from/${each}`)),
  ];
  const known = <Name extends string>(
    leaf: string,
    names: Readonly<Partial<Record<Name, string>>>,
  ): Name | Name[] | undefined =>
    oneOrList(
      term.values(`from/${leaf}`).flatMap((text): Name[] => {
        const name = keyWith(names, text);
        if (name === undefined) problems.push(`matches ${leaf} ${text}`);
        return allOf(name);
      }),
    );
  if (more.length > 0) problems.push("matches several prefix lists");
  if (list !== undefined && LISTS.some((each) => root.at(OPTIONS).at(each, list.key).exists() !== (each === type)))
    problems.push(`matches ${list.key}, which is not defined exactly once`);
  if (list?.keys[1] === "longer") problems.push("matches only the longer prefixes of a list");
  if (obstacle !== undefined) problems.push(`has route filters: ${obstacle}`);
  if (policies.length > 1 || policies.some(isExpression)) problems.push("calls several policies");
  if (paths.length > 0 && groups.length > 0) problems.push("matches an as-path and an as-path-group");
  return {
    prefixList: list?.key,
    orLonger: list?.keys[1] === "orlonger" || undefined,
    prefixes: entries.length === 0 ? undefined : entries.map(({ prefix, ge, le }) => ({ prefix, ge, le })),
    family: known("family", FAMILY_NAMES),
    protocol: known("protocol", PROTOCOL_NAMES),
    communityList: oneOrList(term.values("from/community")),
    asPathList: oneOrList([...paths, ...groups]),
    policy: policies[0],
  };
}

export function setMatch(root: ConfigNode, term: ConfigNode, match: Match): void {
  const refuse = (message: string): void => {
    root.refuse("UnsupportedField", "statements", `statement ${term.key}: ${message}`);
  };
  const list =
    match.prefixList === undefined
      ? undefined
      : listNamed(root.at(OPTIONS), match.prefixList).require(`prefix list ${match.prefixList}`);
  if (list?.exists() === true) {
    const filter = term.at(FILTER, list.key, match.orLonger ? "orlonger" : "exact", "");
    if (match.orLonger && list.name !== "prefix-list")
      refuse("orLonger needs a list with forPackets; or give le in the list");
    (match.orLonger || filter.exists() ? filter : term.at(`from/${list.name}`, list.key)).create().item();
  }
  const prefixes = (match.prefixes ?? []).map((each): PrefixEntry => ({ ...each, action: "permit" }));
  const hidden = hiddenEntry(prefixes);
  if (hidden !== undefined) refuse(`${hidden}; use two statements`);
  for (const entry of prefixes) routeFilter(term.at("from"), entry).create().item();
  for (const family of allOf(match.family)) term.set("from/family", FAMILY_NAMES[family]);
  for (const protocol of allOf(match.protocol)) term.set("from/protocol", PROTOCOL_NAMES[protocol]);
  for (const name of allOf(match.communityList)) term.set("from/community", requireCommunity(root, name));
  const paths = allOf(match.asPathList).map((name) => requireList(pathListNamed(root, name), `AS path list ${name}`));
  if (new Set(paths.filter((each) => each.exists()).map(({ name }) => name)).size > 1)
    refuse("an as-path and an as-path-group need two statements");
  for (const { name, key } of paths) term.set(`from/${name}`, key);
  for (const name of allOf(match.policy))
    term.set("from/policy", policyStatement(root, name).require(`policy ${name}`).key);
}

function requireCommunity(root: ConfigNode, name: string): string {
  return requireList(communityNamed(root, name), `community list ${name}`).key;
}

export function readCommunities(root: ConfigNode, term: ConfigNode, problems: string[]): Changes {
  const actions = term
    .entries("then/community")
    .map(({ keys: [verb = "", , name = ""] }) => ({ verb, name, members: addedMembers(communityNamed(root, name)) }));
  const sequence = actions.map(({ verb, members }) => `${verb}${members ? "!" : ""} `).join("");
  if (!/^(?:set!? |(?:delete )*(?:add )*(?:add! )?)$/u.test(sequence))
    problems.push("changes communities in another order than delete, add");
  const lists = (wanted: string): string[] =>
    actions.flatMap(({ verb, name, members }) => (verb === wanted && !members ? name : []));
  const values = (wanted: string): string[] | undefined =>
    actions.find(({ verb, members }) => verb === wanted && members)?.members;
  return {
    communities: values("set"),
    communityList: lists("set")[0],
    removeCommunityList: oneOrList(lists("delete")),
    addCommunityList: oneOrList(lists("add")),
    addCommunities: values("add"),
  };
}

export function setCommunities(root: ConfigNode, term: ConfigNode, set: Changes): void {
  const write = (verb: string, lists: Changes["addCommunityList"], members?: readonly string[]): void => {
    for (const name of [
      ...allOf(lists).map((each) => requireCommunity(root, each)),
      ...allOf(members && addCommunity(root, members)),
    ])
      term.at("then/community", verb, "", name).create().item();
  };
  write("set", set.communityList, set.communities);
  write("delete", set.removeCommunityList);
  write("add", set.addCommunityList, set.addCommunities);
}

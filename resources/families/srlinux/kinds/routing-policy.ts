import { type Capability, type Found, type Unread, ownedNodesOnly } from "../../../family.ts";
import { type PolicySpec, type PolicyStatement, type Protocol, policyKind } from "../../../kinds/policy.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { type Obstacles, checked, isObstacles, obstacles, unlessEmpty } from "../../../mapping/whole-objects.ts";
import { warnOfHiddenStatements } from "../../../mapping/hidden-rules.ts";
import { FAMILY_NAMES, leafsOf, unknownLeaf } from "../values.ts";
import { PREFIX_SET } from "./prefix-list.ts";
import { COMMUNITY_SET, PATH_SET, addCommunitySet, addedMembers } from "./bgp-lists.ts";
import { type Changes, type Match, hasOnly, keyWith } from "../../../mapping/policy-fields.ts";
import { allOf, oneOrList } from "../../../kinds/fields.ts";
import { LIST_MEMBER, requireList } from "../../../mapping/list-members.ts";
import { withLostAction } from "../../../mapping/final-actions.ts";

export const POLICY = "srl_nokia-routing-policy:routing-policy/policy";
const OTHERWISE = "default-action/policy-result";
/** Of a statement, and of the policy. Older releases have a container for each result. */
const FINAL_ACTIONS = ["action", "default-action"].flatMap((parent) =>
  ["policy-result", "accept", "reject"].map((name) => `${parent}/${name}`),
);
const PREPEND = "action/bgp/as-path/prepend";
const PREFIX_MATCHES = ["match/prefix-set", "match/prefix/prefix-set"] as const;
const STATEMENT_LEAFS =
  /^(?:name|match\/(?:protocol|family|call-policy|(?:prefix\/)?prefix-set|bgp\/(?:community-set|(?:as-path\/)?as-path-set))|action\/(?:policy-result|bgp\/(?:(?:local-preference|med)\/(?:set|value|operation)|next-hop\/set|communities\/\w+|as-path\/prepend\/.*)))$/u;

const PATH_MATCHES = ["match/bgp/as-path-set", "match/bgp/as-path/as-path-set"] as const;
const COMMUNITIES = "action/bgp/communities";
const LOCAL_PREFERENCE = "action/bgp/local-preference";
const MED = "action/bgp/med";
const NEXT_HOP = "action/bgp/next-hop/set";
const RESULTS = {
  accept: "accept",
  reject: "reject",
  continue: "next-statement",
  "next-policy": "next-policy",
} as const;
const PROTOCOL_NAMES: Readonly<Partial<Record<Protocol, string>>> = {
  static: "static",
  bgp: "bgp",
  ospf: "ospfv2",
  isis: "isis",
  aggregate: "aggregate",
  evpn: "bgp-evpn",
  "connected-subnet": "local",
  "connected-host": "host",
};
const FEATURES = [
  ...[
    "family",
    "communityList",
    "asPathList",
    "policy",
    ...Object.keys(PROTOCOL_NAMES).map((each) => `protocol ${each}`),
  ].map((each) => `match.${each}`),
  ...["communities", "communityList", "addCommunities", "addCommunityList", "removeCommunityList"].map(
    (each) => `set.${each}`,
  ),
  "several match.family",
];
/** Each is a value of a statement's leaf that older releases do not accept. */
const NEWER_FEATURES = [
  { feature: "set.nextHopSelf", leaf: NEXT_HOP, value: "self" },
  { feature: "action continue", leaf: "action/policy-result", value: RESULTS.continue },
  { feature: "action next-policy", leaf: "action/policy-result", value: RESULTS["next-policy"] },
] as const;

function featuresOn(root: ConfigNode): string[] {
  const newer = NEWER_FEATURES.filter(({ leaf, value }) => root.supports(`${POLICY}/statement/${leaf}`, value));
  return [...FEATURES, ...newer.map(({ feature }) => feature)];
}

export const policyCapability: Capability<PolicySpec> = {
  read: ({ root }) => root.entries(POLICY).map((policy) => readPolicy(root, policy)),
  ensure(request) {
    const { root, spec, exclusive } = request;
    if (!hasOnly(request, featuresOn(root))) return;
    warnOfHiddenStatements(request);
    const policy = root.for("name").at(POLICY, spec.name).create().for("statements").only();
    const names: string[] = [];
    for (const statement of spec.statements) {
      const { name, match } = statement;
      const parts =
        match?.protocol === "connected"
          ? ([
              [name, "local"],
              [hostName(name), "host"],
            ] as const)
          : ([[name, allOf(match?.protocol).map((each) => PROTOCOL_NAMES[each])[0]]] as const);
      for (const [key, protocol] of parts) {
        names.push(key);
        setStatement(root.for("statements"), policy.at("statement", key).create().item(), statement).set(
          "match/protocol",
          protocol,
        );
      }
    }
    if (new Set(names).size < names.length)
      root.refuse(
        "InvalidArgument",
        "statements",
        "a statement for connected routes also uses the name NAME-host; rename one",
      );
    if (exclusive === true && names.length === 0) policy.exclusive(["statement"]);
    const present = policy.value(OTHERWISE);
    if (spec.otherwise !== "continue") policy.set(OTHERWISE, spec.otherwise, "otherwise");
    else if (present?.startsWith("next-") === true) policy.set(OTHERWISE, present, "otherwise");
  },
  needsAnyEntry: LIST_MEMBER,
  delete: ownedNodesOnly,
  missingActions(change) {
    const statements = change.filter.entries("statement");
    const reachable = statements.some(decidesAll) ? statements : [...statements, change.filter];
    return withLostAction(reachable, FINAL_ACTIONS, change);
  },
  notes: { statements: "connected is two statements, for local and host routes" },
};

/** No route gets past it to the default action. */
function decidesAll(statement: ConfigNode): boolean {
  return !statement.exists("match") && ["accept", "reject"].includes(statement.value("action/policy-result") ?? "");
}

/** A leaf that has no effect without its siblings, or none at all. */
function isQualifier([path, value]: readonly [string, string]): boolean {
  return /\/(?:method|operator|unique)$/u.test(path) || (path.endsWith("/match-set-options") && value === "any");
}

function hostName(name: string): string {
  return `${name}-host`;
}

function readPolicy(root: ConfigNode, policy: ConfigNode): Found<PolicySpec> | Unread {
  const unread = (reason: string): Unread => ({ name: policy.key, nodes: [policy], reason });
  if (!policy.supports(OTHERWISE)) return unread("the modules have no policy-result");
  const extra = unknownLeaf(policy.at("default-action"), /^policy-result$|\/method$/u);
  const problems: (Obstacles | undefined)[] = [extra && `its default action has ${extra}`];
  const statements: PolicyStatement[] = [];
  const entries = policy.entries("statement");
  for (const [index, entry] of entries.entries()) {
    if (isConnectedPair(entries[index - 1], entry)) continue;
    const statement = readStatement(root, entry, isConnectedPair(entry, entries[index + 1]));
    if (isObstacles(statement)) problems.push(statement);
    else statements.push(statement);
  }
  const result = policy.value(OTHERWISE);
  const otherwise = result === "accept" || result === "reject" ? result : "continue";
  return checked(policyKind, { name: policy.key, statements, otherwise }, [policy], obstacles(...problems));
}

/** Connected routes are `local`, but those of loopback addresses are `host`. */
function isConnectedPair(local: ConfigNode | undefined, host: ConfigNode | undefined): boolean {
  const rest = (entry: ConfigNode): string =>
    JSON.stringify(
      leafsOf(entry)
        .filter((leaf) => leaf[0] !== "name" && leaf[0] !== "match/protocol" && !isQualifier(leaf))
        .sort(),
    );
  return (
    local?.effective("match/protocol") === "local" &&
    host?.effective("match/protocol") === "host" &&
    host.key === hostName(local.key) &&
    rest(local) === rest(host)
  );
}

/** The statement, or why the kind cannot express it. */
function readStatement(root: ConfigNode, entry: ConfigNode, isConnected: boolean): PolicyStatement | Obstacles {
  const action = keyWith(RESULTS, entry.value("action/policy-result"));
  const source = entry.effective("match/protocol");
  const families = entry.values("match/family").map((each) => keyWith(FAMILY_NAMES, each.replace(/^.*:/u, "")));
  const [prefixLists = [], pathLists = []] = [PREFIX_MATCHES, PATH_MATCHES].map((paths) =>
    paths.flatMap((path) => entry.values(path)),
  );
  const asn = entry.number(`${PREPEND}/as-number`);
  const [replaced, added] = ["replace", "add"].map((verb) => {
    const list = entry.value(`${COMMUNITIES}/${verb}`);
    const members = list === undefined ? undefined : addedMembers(root.at(COMMUNITY_SET, list));
    return members ? { members } : { list };
  });
  const match: Match = {
    prefixList: prefixLists[0],
    family: oneOrList(families.filter((each) => each !== undefined)),
    protocol: isConnected ? "connected" : keyWith(PROTOCOL_NAMES, source),
    communityList: entry.value("match/bgp/community-set"),
    asPathList: pathLists[0],
    policy: entry.values("match/call-policy")[0],
  };
  const set: Changes = {
    localPreference: attributeOf(entry.at(LOCAL_PREFERENCE)),
    med: attributeOf(entry.at(MED)),
    prepend: asn === undefined ? undefined : { asn, count: entry.number(`${PREPEND}/repeat-n`) ?? 1 },
    nextHopSelf: entry.value(NEXT_HOP) === "self" || undefined,
    communities: replaced?.members,
    communityList: replaced?.list,
    removeCommunityList: entry.value(`${COMMUNITIES}/remove`),
    addCommunityList: added?.list,
    addCommunities: added?.members,
  };
  const problems = [
    ...leafsOf(entry).flatMap((leaf) => (STATEMENT_LEAFS.test(leaf[0]) || isQualifier(leaf) ? [] : `has ${leaf[0]}`)),
    action === undefined && "neither accepts nor rejects",
    source !== undefined && match.protocol === undefined && `matches the protocol ${source}`,
    families.includes(undefined) && "matches another address family",
    (prefixLists.length > 1 || pathLists.length > 1) && "matches two sets of one type",
    set.med === undefined && entry.exists(MED) && "sets the MED from the IGP or from its previous value",
    set.localPreference === undefined &&
      entry.exists(LOCAL_PREFERENCE) &&
      "adds to or subtracts from the local preference",
    asn === undefined && entry.exists(`${PREPEND}/as-number`) && "prepends the AS number auto",
    !set.nextHopSelf && entry.exists(NEXT_HOP) && "sets the address of the next hop",
  ];
  return (
    obstacles(...problems.map((each) => each && `statement ${entry.key} ${each}`)) ?? {
      name: entry.key,
      match: unlessEmpty(match),
      set: unlessEmpty(set),
      action: action ?? "reject",
    }
  );
}

/** Newer releases have `operation` and `value` in place of `set`. Undefined unless the action sets a fixed number. */
function attributeOf(action: ConfigNode): number | undefined {
  return action.value("operation") === "set" ? action.number("value") : action.number("set");
}

function setAttribute(action: ConfigNode, value: number | undefined): void {
  if (value === undefined) return;
  if (action.supports("set")) action.set("set", value);
  else {
    action.set("operation", "set");
    action.set("value", value);
  }
}

function setReferences(root: ConfigNode, entry: ConfigNode, match: Match, set: Changes): void {
  const refer = (leaf: ConfigNode, names: Match["communityList"], list: string, label: string): void => {
    for (const name of allOf(names)) leaf.set("", requireList(root.at(list, name), `${label} ${name}`).key);
  };
  refer(entry.at("match/bgp/community-set"), match.communityList, COMMUNITY_SET, "community list");
  refer(
    entry.exists(PATH_MATCHES[1]) ? entry.at(PATH_MATCHES[1]) : entry.firstOf(...PATH_MATCHES),
    match.asPathList,
    PATH_SET,
    "AS path list",
  );
  refer(entry.at("match/call-policy"), match.policy, POLICY, "policy");
  if (set.addCommunities && set.addCommunityList)
    root.refuse("UnsupportedField", "statements", "SR Linux takes either addCommunities or addCommunityList");
  for (const [verb, names] of Object.entries({
    replace: set.communityList,
    remove: set.removeCommunityList,
    add: set.addCommunityList,
  }))
    refer(entry.at(`${COMMUNITIES}/${verb}`), names, COMMUNITY_SET, "community list");
  for (const [verb, members] of Object.entries({ replace: set.communities, add: set.addCommunities }))
    entry.set(`${COMMUNITIES}/${verb}`, members && addCommunitySet(root, members));
}

function setStatement(root: ConfigNode, entry: ConfigNode, { match, set, action }: PolicyStatement): ConfigNode {
  if (match?.prefixList !== undefined) {
    root.at(PREFIX_SET, match.prefixList).require(`prefix list ${match.prefixList}`);
    const present = PREFIX_MATCHES.find((path) => entry.exists(path));
    (present === undefined ? entry.firstOf(...PREFIX_MATCHES) : entry.at(present)).set("", match.prefixList);
  }
  for (const [path, value] of leafsOf(entry).filter(isQualifier)) {
    const losesSet =
      path.startsWith("match/prefix/") && match?.prefixList === undefined && entry.exists(PREFIX_MATCHES[1]);
    if (value !== entry.defaultOf(path) && !losesSet) entry.set(path, value);
  }
  entry.set("action/policy-result", RESULTS[action]);
  setReferences(root, entry, match ?? {}, set ?? {});
  for (const family of allOf(match?.family)) entry.set("match/family", FAMILY_NAMES[family]);
  entry.set(NEXT_HOP, set?.nextHopSelf && "self");
  setAttribute(entry.at(LOCAL_PREFERENCE), set?.localPreference);
  setAttribute(entry.at(MED), set?.med);
  const isOnceByDefault = set?.prepend?.count === 1 && entry.exists(PREPEND) && !entry.exists(`${PREPEND}/repeat-n`);
  entry.set(`${PREPEND}/as-number`, set?.prepend?.asn);
  if (!isOnceByDefault) entry.set(`${PREPEND}/repeat-n`, set?.prepend?.count);
  return entry;
}

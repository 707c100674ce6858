/** The communities, AS paths and address families of one policy statement. Paths are listed newest first. */
import { COMMUNITY_SETS, PATH_SETS, setMembers } from "./kinds/bgp-lists.ts";
import { type Changes, type Match, keyWith, plainMember } from "../../mapping/policy-fields.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { FAMILY_NAMES } from "./protocols.ts";
import type { PolicyStatement } from "../../kinds/policy.ts";
import { allOf, oneOrList } from "../../kinds/fields.ts";
import { withoutModule } from "./found.ts";
import { requireList } from "../../mapping/list-members.ts";

const CONDITIONS = "conditions/bgp-conditions";
const COMMUNITY = [
  `${CONDITIONS}/match-community-set/config/community-set`,
  `${CONDITIONS}/config/community-set`,
] as const;
const AS_PATH = `${CONDITIONS}/match-as-path-set/config/as-path-set`;
const FAMILIES = `${CONDITIONS}/config/afi-safi-in`;
const SET = "actions/bgp-actions/set-community";
const INLINE = [`${SET}/inline/config/communities`, `${SET}/inline/config/arista-communities`] as const;
const REFERENCE = [`${SET}/reference/config/community-set-refs`, `${SET}/reference/config/community-set-ref`] as const;
const OPTIONS = {
  communities: "REPLACE",
  addCommunities: "ADD",
  communityList: "REPLACE",
  addCommunityList: "ADD",
  removeCommunityList: "REMOVE",
} as const;

export const BGP_FEATURES = [
  "match.communityList",
  "match.asPathList",
  "match.family",
  "several match.family",
  ...Object.keys(OPTIONS).map((each) => `set.${each}`),
];

export const BGP_NODES = [
  ...[...COMMUNITY, AS_PATH, ...INLINE, ...REFERENCE, `${SET}/config/method`, `${SET}/config/options`],
  ...["community", "as-path"].map((each) => `${CONDITIONS}/match-${each}-set/config/match-set-options=ANY`),
  ...Object.values(FAMILY_NAMES).map((each) => `${FAMILIES}=${each.toUpperCase()}`),
];

export function readBgpFields(entry: ConfigNode): {
  readonly match: Match;
  readonly set: Changes;
  readonly problem: string | undefined;
} {
  const values = (paths: readonly string[]): string[] => [...new Set(paths.flatMap((path) => entry.values(path)))];
  const [members, [list, second], option] = [
    values(INLINE).map(plainMember),
    values(REFERENCE),
    entry.value(`${SET}/config/options`),
  ];
  const fields =
    members.length > 0
      ? (["communities", "addCommunities"] as const)
      : (["communityList", "addCommunityList", "removeCommunityList"] as const);
  const field = fields.find((each) => OPTIONS[each] === option);
  const isKnown = field !== undefined && second === undefined && members.length > 0 === (list === undefined);
  return {
    match: {
      family: oneOrList(
        entry.values(FAMILIES).flatMap((each) => keyWith(FAMILY_NAMES, withoutModule(each).toLowerCase()) ?? []),
      ),
      communityList: values(COMMUNITY)[0],
      asPathList: entry.value(AS_PATH),
    },
    set: isKnown ? { [field]: list ?? members } : {},
    problem: entry.exists(SET) && !isKnown ? SET : undefined,
  };
}

/** `was` is the statement before the put. */
export function writeBgpFields(
  root: ConfigNode,
  entry: ConfigNode,
  was: ConfigNode,
  { match = {}, set = {} }: PolicyStatement,
): void {
  const forms = (paths: readonly [string, string]): ConfigNode[] => {
    const used = paths.filter((path) => was.values(path).length > 0);
    return used.length > 0 ? used.map((path) => entry.at(path)) : [entry.firstOf(...paths)];
  };
  const refer = (paths: readonly [string, string], name: string): void => {
    requireList(root.at(COMMUNITY_SETS, name), `community list ${name}`, "config/community-set-name");
    for (const leaf of forms(paths)) leaf.set("", name);
  };
  for (const name of allOf(match.communityList)) refer(COMMUNITY, name);
  for (const name of allOf(match.asPathList))
    entry.set(AS_PATH, requireList(root.at(PATH_SETS, name), `AS path list ${name}`, "config/as-path-set-name").key);
  for (const family of allOf(match.family)) entry.set(FAMILIES, FAMILY_NAMES[family].toUpperCase());
  const [field, second] = (Object.keys(OPTIONS) as (keyof typeof OPTIONS)[]).filter((each) => set[each] !== undefined);
  if (field === undefined) return;
  if (second !== undefined)
    root.refuse("UnsupportedField", "statements", `an OpenConfig statement takes either ${field} or ${second}`);
  const value = set[field] ?? [];
  entry.set(`${SET}/config/options`, OPTIONS[field]);
  entry.set(`${SET}/config/method`, typeof value === "string" ? "REFERENCE" : "INLINE");
  if (typeof value === "string") refer(REFERENCE, value);
  else for (const list of forms(INLINE)) setMembers(list, value, "statements");
  if (!was.exists(SET) && field !== "removeCommunityList")
    root.warn("statements", "communities reach only the peers with send-community, which a new BGPGroup has");
}

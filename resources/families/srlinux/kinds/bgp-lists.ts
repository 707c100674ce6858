/** Community sets and AS path sets. */
import {
  type AsPathListSpec,
  type CommunityListSpec,
  asPathListKind,
  communityListKind,
} from "../../../kinds/bgp-lists.ts";
import type { Capability } from "../../../family.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { addedListName, plainMember } from "../../../mapping/policy-fields.ts";
import { checked, obstacles } from "../../../mapping/whole-objects.ts";

const SETS = "srl_nokia-routing-policy:routing-policy";
export const COMMUNITY_SET = `${SETS}/community-set`;
export const PATH_SET = `${SETS}/as-path-set`;

function membersOf(set: ConfigNode): string[] {
  return set
    .values("member")
    .map((text) => (/^\d+$/u.test(text) ? text : plainMember(text).replace(/^(?=\d+:\d+:\d+$)/u, "large:")));
}

function spelledMember(set: ConfigNode, member: string): string {
  return (
    set.values("member")[membersOf(set).indexOf(member)] ??
    member.replace(/^large:/u, "").replace(/^no-/u, "srl_nokia-policy-types:no-")
  );
}

/** The members, if the mapping of a policy added this set. */
export function addedMembers(set: ConfigNode): string[] | undefined {
  return set.key === addedListName(membersOf(set)) ? membersOf(set) : undefined;
}

export function addCommunitySet(root: ConfigNode, members: readonly string[]): string {
  const set = root.at(COMMUNITY_SET, addedListName(members)).share();
  for (const member of members) set.share("member", spelledMember(set, member));
  return set.key;
}

export const communityListCapability: Capability<CommunityListSpec> = {
  read: ({ root }) => [
    ...root
      .entries(COMMUNITY_SET)
      .filter((set) => !addedMembers(set))
      .map((set) => {
        const option = set.value("match-set-options");
        return checked<CommunityListSpec>(
          communityListKind,
          { name: set.key, members: membersOf(set), match: option === "any" ? "any" : "all" },
          [set],
          obstacles(option === "invert" && "it is inverted"),
        );
      }),
    ...["standard", "extended"].flatMap((type) =>
      root
        .entries(`${SETS}/${type}-community-set`)
        .map((set) => ({ name: `${set.key} (${type})`, nodes: [set], reason: `it is a ${set.name}` })),
    ),
  ],
  ensure({ root, spec }) {
    const set = root.for("name").at(COMMUNITY_SET, spec.name).only();
    for (const member of spec.members) set.set("member", spelledMember(set, member), "members");
    if (spec.match === "any" || set.exists("match-set-options")) set.set("match-set-options", spec.match, "match");
  },
  delete: ({ root, spec }) => [root.for("name").at(COMMUNITY_SET, spec.name)],
};

const PATTERN_NODES = ["expression", "as-path-set-member"] as const;

function patternOf(text: string): string {
  return text === "null" ? "()" : text;
}

export const asPathListCapability: Capability<AsPathListSpec> = {
  read: ({ root }) =>
    root
      .entries(PATH_SET)
      .map((set) =>
        checked(
          asPathListKind,
          { name: set.key, patterns: PATTERN_NODES.flatMap((each) => set.values(each)).map(patternOf) },
          [set],
          obstacles(set.value("regex-mode") === "character" && "it matches characters"),
        ),
      ),
  ensure({ root, spec, present }) {
    const set = root.for("name").at(PATH_SET, spec.name).only().for("patterns");
    const staysSingle = spec.patterns.length === 1 && present?.nodes?.[0]?.exists("expression") === true;
    (staysSingle ? set.at("expression") : set.firstOf("as-path-set-member", "expression")).setAll(
      spec.patterns.map((each) => each.replace("()", "null")),
    );
  },
  exclusive({ root, spec }) {
    root.at(PATH_SET, spec.name).exclusive(["as-path-set-member"]);
  },
  delete: ({ root, spec }) => [root.for("name").at(PATH_SET, spec.name)],
  notes: { patterns: "23.3: one" },
};

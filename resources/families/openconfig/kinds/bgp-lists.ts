/** Community sets and AS path sets. */
import {
  type AsPathListSpec,
  type CommunityListSpec,
  asPathListKind,
  communityListKind,
  isStandardCommunity,
} from "../../../kinds/bgp-lists.ts";
import type { Capability } from "../../../family.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { checked, obstacles } from "../../../mapping/whole-objects.ts";
import { fromTextPattern, plainMember, refuseOtherCommunities, textPattern } from "../../../mapping/policy-fields.ts";
import { ownedEntry } from "../entries.ts";
import { platformOf } from "../platforms.ts";

const SETS = "openconfig-routing-policy:routing-policy/defined-sets/bgp-defined-sets";
export const COMMUNITY_SETS = `${SETS}/community-sets/community-set`;
export const PATH_SETS = `${SETS}/as-path-sets/as-path-set`;
const OPTION = "config/match-set-options";

export function setMembers(list: ConfigNode, members: readonly string[], field: string): void {
  refuseOtherCommunities(list, field, members);
  for (const member of members.filter(isStandardCommunity)) {
    // A plain name would pass as a regular expression.
    const text = member.startsWith("no-")
      ? `openconfig-bgp-types:${member.toUpperCase().replaceAll("-", "_")}`
      : member;
    list.set("", list.spelledKey("", text, plainMember), field);
  }
}

export const communityListCapability: Capability<CommunityListSpec> = {
  read: ({ root }) => [
    ...root.entries(COMMUNITY_SETS).map((set) => {
      const members = set.values("config/community-member").map(plainMember);
      const match = members.length === 1 ? "all" : "any";
      return checked<CommunityListSpec>(
        communityListKind,
        { name: set.key, members, match },
        [set],
        obstacles((set.value(OPTION) ?? "ANY") !== "ANY" && `it has ${OPTION}`),
      );
    }),
    ...root
      .entries(`${SETS}/ext-community-sets`)
      .map((set) => ({ name: `${set.key} (extended)`, nodes: [set], reason: "it is an ext-community-set" })),
  ],
  ensure({ root, spec }) {
    const set = ownedEntry(root, COMMUNITY_SETS, { "community-set-name": spec.name }).only();
    if (spec.match === "all" && spec.members.length > 1)
      root.refuse("UnsupportedField", "match", "an OpenConfig set matches any of its members; give match: any");
    setMembers(set.at("config/community-member"), spec.members, "members");
  },
  delete: ({ root, spec }) => [root.at(COMMUNITY_SETS, spec.name)],
  notes: { members: "standard ones", match: "any" },
};

export const asPathListCapability: Capability<AsPathListSpec> = {
  read: ({ root }) =>
    root
      .entries(PATH_SETS)
      .map((set) =>
        checked(
          asPathListKind,
          { name: set.key, patterns: set.values("config/as-path-set-member").map(fromTextPattern) },
          [set],
        ),
      ),
  ensure({ root, spec }) {
    ownedEntry(root, PATH_SETS, { "as-path-set-name": spec.name })
      .for("patterns")
      .at("config/as-path-set-member")
      .setAll(spec.patterns.map(textPattern));
    if (platformOf(root) === undefined)
      root.warn(
        "patterns",
        "the patterns are written in the syntax of IOS and EOS; check that this device reads _ as a separator",
      );
  },
  delete: ({ root, spec }) => [root.at(PATH_SETS, spec.name)],
  notes: { patterns: "in the syntax of IOS and EOS" },
};

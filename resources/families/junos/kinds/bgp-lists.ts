/** Named communities and AS paths. */
import {
  type AsPathListSpec,
  type CommunityListSpec,
  asPathListKind,
  communityListKind,
} from "../../../kinds/bgp-lists.ts";
import type { Capability } from "../../../family.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { OPTIONS } from "./prefix-list.ts";
import { addedListName, plainPattern } from "../../../mapping/policy-fields.ts";
import { checked, obstacles } from "../../../mapping/whole-objects.ts";
import { community } from "./vrf.ts";
import { definedElsewhere } from "../other-filters.ts";
import { inheritedFrom, refuseInherited, unknownStatement } from "../reading.ts";
import { takeIndex } from "../../../mapping/next-hops.ts";

export function communityNamed(root: ConfigNode, name: string): ConfigNode {
  return root.at("configuration/policy-options/community", name);
}

function plainValue(member: string): string {
  return member.replace(/^(target:\d+)L/u, "$1");
}

function spelledMember(member: string): string {
  return member.startsWith("target:") ? `target:${community(member.slice("target:".length))}` : member;
}

/** The members, if the mapping of a policy added this community. */
export function addedMembers(list: ConfigNode): string[] | undefined {
  const members = list.values("members").map(plainValue);
  return list.key === addedListName(members) ? members : undefined;
}

export function addCommunity(root: ConfigNode, members: readonly string[]): string {
  const list = communityNamed(root, addedListName(members)).share();
  for (const member of [...members].sort()) list.share("members", spelledMember(member));
  return list.key;
}

export const communityListCapability: Capability<CommunityListSpec> = {
  read: ({ root }) => [
    ...root
      .entries(`${OPTIONS}/community`)
      .filter((list) => !addedMembers(list))
      .map((list) =>
        checked<CommunityListSpec>(
          communityListKind,
          { name: list.key, members: list.values("members").map(plainValue), match: "all" },
          [list],
          obstacles(inheritedFrom(root, list), unknownStatement(list, /^members$/u)),
        ),
      ),
    ...definedElsewhere(root, "policy-options", ["community"]),
  ],
  ensure({ root, spec }) {
    const list = communityNamed(root.for("name"), spec.name).only();
    refuseInherited(root, list);
    if (spec.match === "any" && spec.members.length > 1)
      root.refuse(
        "UnsupportedField",
        "match",
        "a Junos community matches all its members; make a list for each, and name them all in the policy",
      );
    for (const member of spec.members)
      list.set("members", list.spelledKey("members", spelledMember(member), plainValue), "members");
  },
  delete: ({ root, spec }) => [communityNamed(root.for("name"), spec.name)],
  notes: { match: "all" },
};

export const PATH_LISTS = ["as-path", "as-path-group"] as const;

/** A new list is a group, so that it can grow without a change to the policies that use it. */
export function pathListNamed(root: ConfigNode, name: string): ConfigNode {
  const single = root.at(`${OPTIONS}/as-path`, name);
  return single.exists() ? single : root.at(`${OPTIONS}/as-path-group`, name);
}

function patternOf(path: ConfigNode): string {
  return plainPattern(path.value("path") ?? "?");
}

export const asPathListCapability: Capability<AsPathListSpec> = {
  read: ({ root }) => [
    ...PATH_LISTS.flatMap((each) => root.entries(`${OPTIONS}/${each}`)).map((list) => {
      const patterns = (list.name === "as-path" ? [list] : list.entries("as-path")).map(patternOf);
      return checked(
        asPathListKind,
        { name: list.key, patterns },
        [list],
        obstacles(inheritedFrom(root, list), unknownStatement(list, /^(?:as-path\/)?path$/u)),
      );
    }),
    ...definedElsewhere(root, "policy-options", PATH_LISTS),
  ],
  ensure({ root, spec, present }) {
    const list = pathListNamed(root.for("name"), spec.name).only().for("patterns");
    refuseInherited(root, list);
    if (list.name === "as-path" && spec.patterns.length > 1)
      root.refuse(
        "UnsupportedField",
        "patterns",
        `${spec.name} exists as an as-path, which has one pattern; choose another name`,
      );
    const before = present?.nodes?.[0]?.entries("as-path") ?? [];
    const taken = new Set(before.map(({ key }) => key));
    for (const pattern of spec.patterns) {
      const key = before.find((each) => patternOf(each) === pattern)?.key ?? takeIndex(taken);
      const path = list.name === "as-path" ? list : list.at("as-path", key).create().item();
      path.set("path", path.spelled("path", pattern, plainPattern));
    }
  },
  exclusive({ root, spec }) {
    pathListNamed(root, spec.name).exclusive(["as-path"]);
  },
  delete: ({ root, spec }) => [pathListNamed(root.for("name"), spec.name)],
  notes: { patterns: "an as-path-group" },
};

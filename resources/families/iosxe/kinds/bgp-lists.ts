/** Standard community lists and AS path access lists, with only permitting entries. */
import {
  type AsPathListSpec,
  type CommunityListSpec,
  asPathListKind,
  communityListKind,
  isStandardCommunity,
} from "../../../kinds/bgp-lists.ts";
import type { Capability } from "../../../family.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { asShown } from "./bgp.ts";
import { checked, obstacles } from "../../../mapping/whole-objects.ts";
import { fromTextPattern, plainMember, refuseOtherCommunities, textPattern } from "../../../mapping/policy-fields.ts";
import { native } from "../native.ts";

const LINES = "action-community-list";
const PATH_ENTRIES = "extended-grouping|expanded-grouping/extended_grouping";

export function iosMember(member: string): string {
  return member === "no-export-subconfed" ? "local-AS" : member;
}

function communityLists(root: ConfigNode): ConfigNode {
  return native(root).firstOf("ip/ip-community-list/community-list", "ip/community-list");
}

/** An existing list of any type, else a standard one. */
export function communityListNamed(root: ConfigNode, name: string): ConfigNode {
  const lists = communityLists(root);
  return (
    lists.entries("").find(({ key }) => key === name) ??
    lists.at(/^\d+$/u.test(name) ? "number-standard" : "standard", name)
  );
}

/** Such as `permit 1:1 2:2`. A release may show them in two forms. */
function linesOf(list: ConfigNode): string[] {
  const older = ["deny", "permit"].flatMap((action) =>
    [...list.values(`${action}/${action}-list`), ...list.at("action", action).values("bgp-community")].map(
      (each) => `${action} ${each}`,
    ),
  );
  return list.values(LINES).length > 0 ? list.values(LINES) : older;
}

function membersIn(text: string): string[] {
  return text
    .replace(/^permit ?/u, "")
    .split(" ")
    .map(plainMember);
}

/** `set comm-list delete` needs one community in each entry of a standard list. */
export function warnOfJointMembers(root: ConfigNode, name: string): void {
  const list = communityListNamed(root, name);
  if (list.name.endsWith("standard") && linesOf(list).some((line) => membersIn(line).length > 1))
    root.warn("statements", `IOS-XE may not remove communities that share an entry; give list ${name} match: any`);
}

export const communityListCapability: Capability<CommunityListSpec> = {
  read: ({ root }) => [
    ...communityLists(root)
      .entries("")
      .map((list) => {
        const lines = linesOf(list);
        const members = lines.flatMap(membersIn);
        const obstacle = obstacles(
          list.name.endsWith("expanded") && "it has regular expressions",
          lines.some((line) => line.startsWith("deny")) && "it denies",
          lines.length > 1 && members.length > lines.length && "it has alternatives with several members",
        );
        return checked<CommunityListSpec>(
          communityListKind,
          { name: list.key, members, match: lines.length > 1 ? "any" : "all" },
          [list],
          obstacle,
        );
      }),
    ...native(root)
      .entries("ip/extcommunity-list")
      .map((list) => ({ name: `${list.key} (extended)`, nodes: [list], reason: "it is an extcommunity-list" })),
  ],
  ensure({ root, spec, present }) {
    const list = communityListNamed(root.for("name"), spec.name).only().for("members");
    const before = present?.nodes?.[0] ?? list;
    refuseOtherCommunities(root, "members", spec.members);
    const meaning = (text: string): string[] => membersIn(text).sort();
    const members = spec.members.filter(isStandardCommunity).map(iosMember);
    for (const line of spec.match === "any" ? members : [members.join(" ")]) {
      const hasOlder = before.entries("action").length > 0 || (list.supports("action") && !list.supports(LINES));
      const permit = list.at("action", "permit");
      if (hasOlder)
        permit
          .create()
          .at("bgp-community", permit.spelledKey("bgp-community", line, meaning))
          .create()
          .item();
      if (list.supports(LINES) && (!hasOlder || before.values(LINES).length > 0))
        list
          .at(LINES, list.spelledKey(LINES, `permit ${line}`, meaning))
          .create()
          .item();
      else if (!hasOlder && line.includes(" "))
        root.refuse(
          "UnsupportedField",
          "match",
          "the device's modules have one community in each entry; give match: any",
        );
      else if (!hasOlder) list.set("permit/permit-list", list.spelledKey("permit/permit-list", line, meaning));
    }
    if (present === undefined) warnOfOldFormat(root, "members", spec.members);
  },
  delete: ({ root, spec }) => [communityListNamed(root.for("name"), spec.name)],
  notes: { members: "standard ones", match: "16.x: any" },
};

export function warnOfOldFormat(root: ConfigNode, field: string, members: readonly string[]): void {
  if (members.some((each) => each.includes(":")) && !native(root).exists("ip/bgp-community/new-format"))
    root.warn(
      field,
      "without ip bgp-community new-format, the device may show a community as one number, and the change would then be undone",
    );
}

export function pathListNamed(root: ConfigNode, name: string): ConfigNode {
  return native(root).at("ip/as-path/access-list", name);
}

export const asPathListCapability: Capability<AsPathListSpec> = {
  read: ({ root }) =>
    native(root)
      .entries("ip/as-path/access-list")
      .map((list) => {
        const entries = list.entries(PATH_ENTRIES);
        return checked(
          asPathListKind,
          { name: list.key, patterns: entries.map(({ keys }) => fromTextPattern(keys[1] ?? "")) },
          [list],
          obstacles(entries.some(({ key }) => key === "deny") && "it denies"),
        );
      }),
  ensure({ root, spec }) {
    const list = pathListNamed(root.for("name"), spec.name).only().for("patterns");
    for (const pattern of spec.patterns) {
      if (pattern.match(/\d+/gu)?.some((asn) => asShown(root, Number(asn)) !== asn) === true)
        root.refuse(
          "UnsupportedField",
          "patterns",
          "the device matches large AS numbers in dotted notation; use a Native resource",
        );
      list.at(PATH_ENTRIES, "permit", textPattern(pattern)).create().item();
    }
  },
  delete: ({ root, spec }) => [pathListNamed(root.for("name"), spec.name)],
  notes: { name: "a number" },
};

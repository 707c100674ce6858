/** Standard community lists and AS path access lists, with only permitting entries. */
import type { Capability, Found, Unread } from "../../../family.ts";
import {
  type AsPathListSpec,
  type CommunityListSpec,
  asPathListKind,
  communityListKind,
} from "../../../kinds/bgp-lists.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { fromTextPattern, textPattern } from "../../../mapping/policy-fields.ts";
import { checked, obstacles } from "../../../mapping/whole-objects.ts";
import { membersIn, membersText, plainMembers } from "../communities.ts";
import { instancesOf } from "../instances.ts";
import { rulesOf, shownEntries } from "../lines.ts";

const NAMED = "bgp-community-list";
const NUMBERED = "bgp-numbered-community-list";
const PATH_LISTS = "bgp-as-path-access-list";
const LAST_STANDARD = 99;
/** FRR numbers entries in these steps. */
const STEP = 5;
const PERMIT = "permit ";

/** An existing list of any type, else a standard one. */
export function communityListNamed(root: ConfigNode, name: string): ConfigNode {
  if (/^\d+$/u.test(name)) return root.at(NUMBERED, name);
  const expanded = root.at(NAMED, "expanded", name);
  return rulesOf(expanded).length > 0 ? expanded : root.at(NAMED, "standard", name);
}

export function pathListNamed(root: ConfigNode, name: string): ConfigNode {
  return root.at(PATH_LISTS, name);
}

export const communityListCapability: Capability<CommunityListSpec> = {
  read: ({ root }) => [
    ...[...shownEntries(root, NAMED), ...shownEntries(root, NUMBERED)].map(readCommunityList),
    ...otherLists(root, "large-community"),
    ...otherLists(root, "extcommunity"),
  ],
  ensure({ root, spec, present }) {
    const list = communityListNamed(root.for("name"), spec.name).for("members");
    if (isExpanded(list))
      root.refuse("InvalidArgument", "name", `${spec.name} names a list of regular expressions; choose another name`);
    const members = plainMembers(root, "members", spec.members);
    const entries = spec.match === "any" ? members.map((member) => [member]) : [members];
    setRules(list, entries.map(membersText), present?.nodes?.[0]);
  },
  delete: ({ root, spec }) => [communityListNamed(root.for("name"), spec.name)],
  notes: { members: "standard ones" },
};

export const asPathListCapability: Capability<AsPathListSpec> = {
  read: ({ root }) =>
    shownEntries(root, PATH_LISTS).map((list) => {
      const patterns = permitted(list).map(fromTextPattern);
      const isDotted = patterns.some((pattern) => needsDots(root, pattern));
      const problem = obstacles(denies(list), isDotted && DOTTED);
      return checked(asPathListKind, { name: list.key, patterns }, [list], problem);
    }),
  ensure({ root, spec, present }) {
    if (spec.patterns.some((pattern) => needsDots(root, pattern)))
      root.refuse("UnsupportedField", "patterns", `${DOTTED}; use a Native resource`);
    const list = pathListNamed(root.for("name"), spec.name).for("patterns");
    setRules(list, spec.patterns.map(textPattern), present?.nodes?.[0]);
  },
  delete: ({ root, spec }) => [pathListNamed(root.for("name"), spec.name)],
};

const DOTTED = "the router matches AS numbers in dotted notation";

function needsDots(root: ConfigNode, pattern: string): boolean {
  const isLarge = pattern.split(" ").some((asn) => Number(asn) > 65_535);
  return instancesOf(root).some(({ node }) => {
    const notation = node.value("notation") ?? (node.key.includes(".") ? "as-notation dot" : "");
    return notation.endsWith("dot+") ? /\d/u.test(pattern) : notation.endsWith("dot") && isLarge;
  });
}

function isExpanded(list: ConfigNode): boolean {
  return list.key === "expanded" || Number(list.key) > LAST_STANDARD;
}

function permitted(list: ConfigNode): string[] {
  const rules = rulesOf(list).map((node) => node.value("rule") ?? "");
  return rules.filter((rule) => rule.startsWith(PERMIT)).map((rule) => rule.slice(PERMIT.length));
}

function denies(list: ConfigNode): string | false {
  return permitted(list).length < rulesOf(list).length && "it denies";
}

function readCommunityList(list: ConfigNode): Found<CommunityListSpec> | Unread {
  const entries = permitted(list);
  const members = entries.flatMap(membersIn);
  const problem = obstacles(
    isExpanded(list) && "it has regular expressions",
    denies(list),
    entries.length > 1 && members.length > entries.length && "it has alternatives with several members",
  );
  const spec: CommunityListSpec = { name: list.keys.at(-1) ?? "", members, match: entries.length > 1 ? "any" : "all" };
  return checked(communityListKind, spec, [list], problem);
}

function otherLists(root: ConfigNode, type: string): Unread[] {
  const lists = [...shownEntries(root, `bgp-${type}-list`), ...shownEntries(root, `bgp-numbered-${type}-list`)];
  return lists.map((list) => ({
    name: `${list.keys.at(-1) ?? ""} (${type})`,
    nodes: [list],
    reason: `it is in a ${type}-list`,
  }));
}

/** The order of permitting entries has no effect. A present one keeps its number, and a new one gets a number that was free. */
function setRules(list: ConfigNode, texts: readonly string[], before: ConfigNode | undefined): void {
  const present = [...rulesOf(list), ...(before === undefined ? [] : rulesOf(before))];
  const numbers = new Map(present.map((node) => [node.value("rule"), Number(node.key)]));
  let last = Math.max(0, ...numbers.values());
  list.only();
  for (const rule of texts.map((text) => PERMIT + text)) {
    if (!numbers.has(rule)) last += STEP;
    list
      .at("seq", numbers.get(rule) ?? last)
      .create()
      .item()
      .set("rule", rule);
  }
}

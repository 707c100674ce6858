/** What the mappings of policies and of their lists share. */
import type { ConfigNode } from "./config-node.ts";
import { PROTOCOLS, type PolicySpec, type PolicyStatement } from "../kinds/policy.ts";
import type { ResourceRequest } from "../family.ts";
import { WELL_KNOWN, isStandardCommunity } from "../kinds/bgp-lists.ts";
import { allOf } from "../kinds/fields.ts";
import { nameList } from "./whole-objects.ts";

export type Match = NonNullable<PolicyStatement["match"]>;
export type Changes = NonNullable<PolicyStatement["set"]>;

const EVERYWHERE = [
  "match.prefixList",
  "match.protocol",
  ...PROTOCOLS.map((each) => `match.protocol ${each}`),
  "set.localPreference",
  "set.med",
  "set.prepend",
  "action accept",
  "action reject",
];
const ALWAYS_LISTS = ["prefixes", "communities", "addCommunities"];

/** Such as `set.med`, `several set.addCommunityList`, `match.protocol ospf` and `action continue`. */
function featuresOf({ match = {}, set = {}, action }: PolicyStatement): string[] {
  const fields = Object.entries({ match, set }).flatMap(([part, all]) =>
    Object.entries<unknown>(all).flatMap(([name, value]) => {
      if (value === undefined) return [];
      return Array.isArray(value) && !ALWAYS_LISTS.includes(name)
        ? [`${part}.${name}`, `several ${part}.${name}`]
        : `${part}.${name}`;
    }),
  );
  return [...fields, ...allOf(match.protocol).map((each) => `match.protocol ${each}`), `action ${action}`];
}

/** Refuses each statement with a feature that the family does not list. Tells whether all can be mapped. */
export function hasOnly({ root, spec }: ResourceRequest<PolicySpec>, supported: readonly string[]): boolean {
  const lacking = spec.statements.map((each) =>
    nameList(featuresOf(each).filter((one) => !EVERYWHERE.includes(one) && !supported.includes(one))),
  );
  for (const [index, features] of lacking.entries())
    if (features !== undefined)
      root.refuse("UnsupportedField", `statements.${String(index)}`, `the device's model cannot express ${features}`);
  return lacking.every((each) => each === undefined);
}

/** The key that has this value. */
export function keyWith<Name extends string>(
  table: Readonly<Partial<Record<Name, string>>>,
  value: string | undefined,
): Name | undefined {
  return (Object.keys(table) as Name[]).find((name) => table[name] === value);
}

/** Where a policy can set only named communities, the mapping adds a list that is named after its members. */
export function addedListName(members: readonly string[]): string {
  return `tenure-${[...members].sort().join("_").replaceAll(":", "-")}`;
}

/** From an identity, a 32-bit number or the name that IOS-XE and EOS use. */
export function plainMember(text: string): string {
  const name = text
    .replace(/^.*:(?=no[_-])/iu, "")
    .replaceAll("_", "-")
    .toLowerCase();
  if (/^\d+$/u.test(text)) return [Math.floor(Number(text) / 65_536), Number(text) % 65_536].join(":");
  return name === "local-as" ? "no-export-subconfed" : (WELL_KNOWN.find((each) => each === name) ?? text);
}

export function refuseOtherCommunities(root: ConfigNode, field: string, members: readonly string[]): void {
  const other = members.find((each) => !isStandardCommunity(each));
  if (other !== undefined)
    root.refuse(
      "UnsupportedField",
      field,
      `${other} is not a standard community; the device's model keeps those apart`,
    );
}

/** From an expression whose terms are AS numbers and that matches the whole path, as on Junos. */
export function plainPattern(text: string): string {
  return text.replace(/^"?\^?\s*|\s*\$?"?$/gu, "").replace(/\s+/gu, " ") || "()";
}

/** An expression that is searched in the text of the path, as on IOS. */
export function textPattern(pattern: string): string {
  if (pattern === ".*") return pattern;
  return `^${pattern.replace("()", "")}$`.replace(/^\^\.\*|\.\*\$$/gu, "").replaceAll(" ", "_");
}

/** An expression without an equivalent gives a pattern that the kind refuses. */
export function fromTextPattern(text: string): string {
  const pattern = plainPattern(text.replace(/^_/u, ".* ").replace(/_$/u, " .*").replaceAll("_", " "));
  return textPattern(pattern) === text ? pattern : `/${text}/`;
}

/** Prepares the policy lines of a configuration for an exact comparison, which needs more than the order of commands does. */
import type { PeerFact, PolicyLine } from "../../cli/policy/policy-lines.ts";
import { nestedText } from "../../cli/placed-lines.ts";
import type { Attribute } from "../conditions.ts";
import type { Platform } from "./platforms.ts";

const ENTRY = /(?: (?<seq>\d+))? (?<action>permit|deny) +(?<rule>.*)$/u;
const NO_CLAUSE = /^(?:description\b|remark\b|!)/u;

/** The settings of one attribute may have several keywords. */
const ATTRIBUTES: readonly (readonly [RegExp, Attribute])[] = [
  [/^set (?:community|comm-list) /u, "communities"],
  [/^set large-?comm/u, "largeCommunities"],
  [/^set ext(?:ended-)?comm/u, "extendedCommunities"],
  [/^set as-path /u, "asPath"],
];

/** Each gets a number: an entry by its place, if the profile finds none. */
export function exactLines(platform: Platform, lines: readonly PolicyLine[]): readonly PolicyLine[] {
  const places = new Map<string, number>();
  const exact = lines.flatMap((line) => {
    if (line.text.startsWith("no route-map ")) return [];
    return line.unnumberedIn === undefined ? asClauses(line) : [numbered(line, places)];
  });
  return platform === "eos" ? withEosInheritance(exact) : exact;
}

function numbered(line: PolicyLine, places: Map<string, number>): PolicyLine {
  const { unnumberedIn: filter } = line;
  if (filter === undefined) return line;
  const afterName = nestedText(line.line).slice(filter.at + filter.name.length);
  const { seq, action, rule = "" } = ENTRY.exec(afterName)?.groups ?? {};
  const place = Number(seq ?? (places.get(filter.id) ?? 0) + 1);
  places.set(filter.id, place);
  const part = { filter, seq: place, role: "entry", permits: action === "permit", value: rule } as const;
  return { ...line, part, unnumberedIn: undefined, uses: [] };
}

/** A line of a map that is no known clause may both select and change routes. */
function asClauses(line: PolicyLine): readonly PolicyLine[] {
  const { part, text } = line;
  if (part?.seq === undefined) return [line];
  if (part.role === "set") {
    const value = ATTRIBUTES.find(([keywords]) => keywords.test(text))?.[1] ?? part.value;
    return [{ ...line, part: { ...part, value } }];
  }
  if (part.role !== undefined || NO_CLAUSE.test(text)) return [line];
  return [
    { ...line, part: { ...part, role: "match" } },
    { ...line, id: `${line.id} set`, part: { ...part, role: "set", value: text } },
  ];
}

/**
 * On EOS, a filter that is bound outside an address family applies to all families, and the peer groups and defaults of the
 * router apply in its VRFs. The more specific line comes later, so that it wins.
 */
function withEosInheritance(lines: readonly PolicyLine[]): readonly PolicyLine[] {
  const facts = lines.flatMap((line) => line.facts);
  const families = [...new Set(["ipv4", ...facts.map(({ family }) => family)])].filter(Boolean);
  const routers = [...new Set(facts.map(({ router }) => router))];
  const groups = new Set(facts.flatMap(({ role, peer }) => (role === "group" ? peer : [])));
  const inFamilies = (fact: PeerFact, { scope }: PolicyLine): readonly PeerFact[] =>
    fact.role === "binding" && scope.family === "" ? families.map((family) => ({ ...fact, family })) : [fact];
  const inVrfs = (fact: PeerFact): readonly PeerFact[] => {
    const isShared = fact.peer === "" || groups.has(fact.peer);
    const vrfs = isShared ? routers.filter((router) => router.startsWith(`${fact.router} > `)) : [];
    return [fact, ...vrfs.map((router) => ({ ...fact, router }))];
  };
  const rank = ({ scope }: PolicyLine): number =>
    2 * Number(scope.router.includes(" > ")) + Number(scope.family !== "");
  return lines
    .map((line) => ({ ...line, facts: line.facts.flatMap((fact) => inFamilies(fact, line)).flatMap(inVrfs) }))
    .sort((a, b) => rank(a) - rank(b));
}

/** The lines of either side that the other lacks, or has at another place of its filter. */
export function changedPolicyLines(old: readonly PolicyLine[], next: readonly PolicyLine[]): readonly PolicyLine[] {
  const identity = (line: PolicyLine): string => `${line.id}\n${String(line.part?.seq)}\n${line.text}`;
  const lacking = (own: readonly PolicyLine[], other: readonly PolicyLine[]): readonly PolicyLine[] => {
    const known = new Set(other.map(identity));
    return own.filter((line) => !known.has(identity(line)));
  };
  return [...lacking(old, next), ...lacking(next, old)];
}

/** Prepares the policy lines of a configuration for an exact comparison, which needs more than the order of commands does. */
import type { PolicySource } from "../../../codec/cli/policy-source.ts";
import { singleSpaced } from "../../../codec/cli/single-spaced.ts";
import { type FilterName, type PeerFact, type PolicyLine } from "../../cli/policy/policy-lines.ts";
import { groupBy } from "../../../model/grouped.ts";
import { type PlacedLine, nestedText } from "../../cli/placed-lines.ts";
import { attributeOf } from "./attribute-clauses.ts";
import type { Platform } from "./platforms.ts";

const ENTRY = /(?: (?<seq>\d+))? (?<action>permit|deny) +(?<rule>.*)$/u;
const IN_BLOCK = String.raw`(?<name>\S+) (?:> )?(?:\d+ )?(?<action>permit|deny) `;
const NEXT_HOP = /^set (?:ip (?:default )?next-hop(?= \d)|(?:default )?interface)/u;
const NO_CLAUSE = /^(?:description\b|remark\b|!)/u;

/**
 * The order of commands needs only the lines that a router prints. A file that a person wrote may also have list entries
 * without a number or in a block, and FRR's lists under their earlier `ip` keyword.
 */
export function lenientSource(source: PolicySource): PolicySource {
  const filters = source.filters.map((filter) => ({
    ...filter,
    entry: filter.entry
      .replace(String.raw` seq (?<seq>\d+)`, String.raw`(?: seq \d+)?`)
      .replace(/^\^bgp /u, "^(?:bgp|ip) ")
      .replace(String.raw`(?<name>\S+) (?<action>permit|deny) `, filter.clauses ? "$&" : IN_BLOCK),
  }));
  return { ...source, filters };
}

/** Each entry gets a number, and each address family the name that the platform prints. */
export function exactLines(platform: Platform, lines: readonly PolicyLine[]): readonly PolicyLine[] {
  const places = new Map<string, number>();
  const exact = lines.flatMap((line) => {
    if (line.text.startsWith("no route-map ")) return [];
    const filter = line.unnumberedIn ?? (isStrange(line) ? line.part?.filter : undefined);
    return filter === undefined ? asClauses(withPrintedFamily(platform, line)) : [numbered(line, filter, places)];
  });
  const joined = withJoinedValues(exact);
  if (platform === "ios") return withDoubtfulHops(withJoinedMatches(joined));
  return platform === "eos" ? withEosInheritance(joined) : joined;
}

/** IOS joins the `match` lines of one type in an entry, and one of their lists must match. */
function withJoinedMatches(lines: readonly PolicyLine[]): readonly PolicyLine[] {
  const typeOf = ({ uses: [use] }: PolicyLine): string | undefined =>
    use?.isVariant === false ? use.source.kind : undefined;
  return joinedBy(lines, typeOf, (same) => ({ uses: same.flatMap(({ uses }) => uses) }));
}

/** IOS tries the next hops of an entry in the order of their lines, which a configuration does not keep. */
function withDoubtfulHops(lines: readonly PolicyLine[]): readonly PolicyLine[] {
  const hops = lines.filter(({ part, text }) => part?.role === "set" && NEXT_HOP.test(text));
  const entries = groupBy(hops, ({ part, text }) => [part?.filter.id, part?.seq, NEXT_HOP.exec(text)].join());
  const repeated = entries.flatMap(([, ...later]) => later);
  const asCondition = (line: PolicyLine): PolicyLine => ({
    ...line,
    id: `${line.id} match`,
    part: line.part && { ...line.part, role: "match" },
  });
  return [...lines, ...repeated.map(asCondition)];
}

/** `match tag 1` and `match tag 2` in one entry become `match tag 1 2`. */
function withJoinedValues(lines: readonly PolicyLine[]): readonly PolicyLine[] {
  return joinedBy(
    lines,
    ({ text }) => attributeOf(text),
    (same) => ({ text: same.map(({ text }, at) => (at === 0 ? text : text.replace(/^match \S+ /u, ""))).join(" ") }),
  );
}

/** Of the `match` lines of one entry and type, the first stands for all. */
function joinedBy(
  lines: readonly PolicyLine[],
  typeOf: (line: PolicyLine) => string | undefined,
  join: (same: readonly PolicyLine[]) => Partial<PolicyLine>,
): readonly PolicyLine[] {
  const matches = lines.filter((line) => line.part?.role === "match" && typeOf(line) !== undefined);
  const joined = new Map<PolicyLine, PolicyLine>();
  for (const same of groupBy(matches, (line) => [line.part?.filter.id, line.part?.seq, typeOf(line)].join())) {
    const [first, ...others] = same;
    joined.set(first, { ...first, ...join(same) });
    for (const line of others) joined.set(line, { ...line, part: line.part && { ...line.part, role: undefined } });
  }
  return lines.map((line) => joined.get(line) ?? line);
}

/** A line of a list that is neither an entry, a remark nor the list's header. */
function isStrange({ part, line }: PolicyLine): boolean {
  if (part === undefined || part.seq !== undefined) return false;
  const rest = afterName(line, part.filter).replace(/^ (?:> )?/u, "");
  return rest !== "" && !NO_CLAUSE.test(rest);
}

/** An entry without a number follows all others. A rule that cannot be read keeps the line's text, and is not modelled. */
function numbered(line: PolicyLine, filter: FilterName, highest: Map<string, number>): PolicyLine {
  const { seq, action, rule = line.text } = ENTRY.exec(afterName(line.line, filter))?.groups ?? {};
  const last = highest.get(filter.id) ?? 0;
  const place = Number(seq ?? last + 1);
  highest.set(filter.id, Math.max(last, place));
  const part = { filter, seq: place, role: "entry", permits: action !== "deny", value: rule } as const;
  return { ...line, part, unnumberedIn: undefined, uses: [] };
}

function afterName(line: PlacedLine, { at, name }: FilterName): string {
  return singleSpaced(nestedText(line)).slice(at + name.length);
}

/** `ipv4` and `ipv4 unicast` are one family. */
function withPrintedFamily(platform: Platform, line: PolicyLine): PolicyLine {
  if (platform === "other" || line.facts.length === 0) return line;
  const printed = (family: string): string =>
    family.replace(/^(ipv[46])(?: unicast)?$/u, platform === "frr" ? "$1 unicast" : "$1");
  return { ...line, facts: line.facts.map((fact) => ({ ...fact, family: printed(fact.family) })) };
}

/** A line of a map that is no known clause may both select and change routes. */
function asClauses(line: PolicyLine): readonly PolicyLine[] {
  const { part, text } = line;
  if (part?.seq === undefined) return [line];
  if (part.role === "set") {
    const value = attributeOf(text) ?? part.value;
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

import { z } from "zod";
import { grouped } from "../../../../model/grouped.ts";
import { type Capability, type Found, type ResourceRequest, type Unread, ownedNodesOnly } from "../../../family.ts";
import { integer } from "../../../kinds/fields.ts";
import { type PolicySpec, type PolicyStatement, policyKind } from "../../../kinds/policy.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { meaningOf, numberEntries } from "../../../mapping/entry-places.ts";
import { warnOfHiddenStatements } from "../../../mapping/hidden-rules.ts";
import { hasOnly } from "../../../mapping/policy-fields.ts";
import { checked, obstacles } from "../../../mapping/whole-objects.ts";
import { type Clause, IGNORED_SOURCE, UNORDERED_COMMUNITIES, readClause, writeClause } from "../clause.ts";
import { RULE_PATH, isRelease8 } from "../lines.ts";
import { ROUTE_MAP, inSequence, sequenceOf } from "../route-map.ts";

type Request = ResourceRequest<PolicySpec>;

const MAX_SEQUENCE = 65_535;
const ACCEPT_ALL: Clause = { action: "accept" };
const REJECT_ALL: Clause = { action: "reject" };
const FEATURES = [
  "match.protocol isis",
  "match.communityList",
  "match.asPathList",
  "set.communities",
  "set.addCommunities",
  "set.removeCommunityList",
  "action continue",
];
const OPEN_END = "FRR accepts a route that continues past the last entry";
/** Without a layout, `otherwise: accept` follows the last statement at this distance. */
const STEP = 10;

const layoutSchema = z.strictObject({ lastEntry: integer(1, MAX_SEQUENCE).optional() });

export const policyCapability: Capability<PolicySpec> = {
  read: ({ root, names }) =>
    [...grouped(root.entries(ROUTE_MAP), ({ key }) => key)]
      .filter(([name]) => names?.has(name) !== false)
      .map(([name, nodes]) => readMap(root, name, inSequence(nodes))),
  ensure(request) {
    const clauses = hasOnly(request, FEATURES) ? wantedClauses(request) : undefined;
    if (clauses === undefined) return;
    warnOfHiddenStatements(request);
    refuseStatements(request);
    writeClauses(request, clauses);
  },
  exclusive({ root, spec }) {
    root.exclusive([ROUTE_MAP], { leaf: "name", values: [spec.name] });
  },
  needsAnyEntry: RULE_PATH,
  layoutSchema,
  delete: ownedNodesOnly,
  notes: { statements: "names are ascending numbers", otherwise: "accept is a last entry; no continue" },
};

function wantedClauses(request: Request): Clause[] | undefined {
  const { root, spec } = request;
  if (spec.otherwise === "continue")
    root.refuse("UnsupportedField", "otherwise", "a route map accepts or rejects every route");
  const clauses = spec.statements.map(({ name, ...rest }) => ({
    ...rest,
    sequence: /^[1-9]\d*$/u.test(name) ? Number(name) : 0,
  }));
  if (!clauses.every(({ sequence }, at) => sequence > (clauses[at - 1]?.sequence ?? 0) && sequence <= MAX_SEQUENCE)) {
    const message = "FRR needs ascending numbers from 1 to 65535 as the names of statements, such as 10, 20";
    root.refuse("UnsupportedField", "statements", message);
    return undefined;
  }
  if (spec.otherwise === "accept")
    return means(clauses.at(-1), ACCEPT_ALL) ? clauses : [...clauses, openEnd(request, clauses)];
  if (clauses.at(-1)?.action === "continue")
    root.refuse("UnsupportedField", "statements", `${OPEN_END}; add a last statement that rejects`);
  // A route map without entries does not exist.
  return clauses.length === 0 ? [REJECT_ALL] : clauses;
}

/** The layout numbers it only in a map whose entries the resource chose. */
function openEnd({ layout, existing }: Request, clauses: readonly Clause[]): Clause {
  const { lastEntry = 0 } = layoutSchema.parse(layout);
  const isFree = existing === undefined && lastEntry > (clauses.at(-1)?.sequence ?? 0);
  return isFree ? { ...ACCEPT_ALL, sequence: lastEntry } : ACCEPT_ALL;
}

function refuseStatements({ root, spec }: Request): void {
  for (const [index, statement] of spec.statements.entries()) {
    const problem = problemOf(root, statement);
    if (problem !== undefined) root.refuse("UnsupportedField", `statements.${String(index)}`, problem);
  }
}

function problemOf(root: ConfigNode, { match, set }: PolicyStatement): string | undefined {
  if (match?.protocol !== undefined && isRelease8(root))
    return `${IGNORED_SOURCE}, so every route would match; match a prefix list, or upgrade to FRR 10`;
  if (match?.protocol === "bgp") return "FRR does not match protocol bgp on import; reject the other protocols instead";
  if (set?.removeCommunityList !== undefined && set.addCommunities !== undefined)
    return `${UNORDERED_COMMUNITIES}; remove them in an earlier statement with action continue`;
  return undefined;
}

function writeClauses({ root: device, spec, present }: Request, wanted: readonly Clause[]): void {
  const root = device.for("statements");
  const before = new Map(present?.nodes?.map((node) => [sequenceOf(node), node]));
  for (const node of before.values()) node.sameIn(root).only();
  const read = [...before.values()].map((node) => readClause(root, node));
  const known = read.filter((clause) => typeof clause !== "string");
  const { places, refusal } = numberEntries<Clause>(known, wanted, { max: MAX_SEQUENCE });
  if (refusal !== undefined)
    root.refuse("InvalidArgument", "statements", "otherwise: accept needs an entry after 65535; choose lower names");
  const moved = new Set(places.map(({ was }) => was?.sequence));
  const lost = new Set([...before].flatMap(([sequence, node]) => (node.exists("description") ? sequence : [])));
  for (const { entry, key, was, isSame } of places) {
    // An entry that cannot be read is continued by the statement with its number.
    const continues = entry.sequence === undefined ? isSame : was !== undefined || !moved.has(key);
    const old = continues ? before.get(was?.sequence ?? key) : undefined;
    const node = root.at(ROUTE_MAP, spec.name, key);
    if (old !== undefined) lost.delete(sequenceOf(old));
    writeClause(root, node, entry, old ?? (node.at("description").isNotation ? node : undefined));
  }
  if (lost.size > 0) root.warn("statements", `deletes the description of entry ${[...lost].join(", ")}`);
}

function means(clause: Clause | undefined, other: Clause): boolean {
  return clause !== undefined && meaningOf(clause) === meaningOf(other);
}

function readMap(root: ConfigNode, name: string, nodes: readonly ConfigNode[]): Found<PolicySpec> | Unread {
  const clauses: Clause[] = [];
  const problems: string[] = [];
  for (const node of nodes) {
    const clause = readClause(root, node);
    if (typeof clause === "string") problems.push(`entry ${String(sequenceOf(node))} has ${clause}`);
    else clauses.push(clause);
  }
  const continuesAtEnd = nodes.at(-1)?.exists("on-match-next") === true;
  const endsOpen = means(clauses.at(-1), ACCEPT_ALL) && !means(clauses.at(-2), ACCEPT_ALL);
  const statements = (endsOpen ? clauses.slice(0, -1) : clauses).map(({ sequence, ...rest }) => ({
    name: String(sequence),
    ...rest,
  }));
  const spec: PolicySpec = { name, statements, otherwise: endsOpen ? "accept" : "reject" };
  const map = checked(policyKind, spec, nodes, obstacles(...problems, continuesAtEnd && OPEN_END));
  const last = clauses.at(-1)?.sequence;
  const isUsual = !endsOpen || last === (clauses.at(-2)?.sequence ?? 0) + STEP;
  return "reason" in map ? map : { ...map, layout: () => ({ lastEntry: isUsual ? undefined : last }) };
}

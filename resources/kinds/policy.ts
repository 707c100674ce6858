/** PrefixList and RoutingPolicy. */
import { z } from "zod";
import {
  type IpVersion,
  asNumber,
  integer,
  ipVersionOf,
  isAscending,
  listOf,
  name,
  network,
  oneOrMany,
  sequence,
  splitPrefix,
} from "./fields.ts";
import { type Kind, named } from "./kind.ts";
import { ADDRESS_FAMILIES } from "./bgp.ts";
import { communities, listName } from "./bgp-lists.ts";

const prefixEntry = z.strictObject(
  {
    sequence,
    action: z.enum(["permit", "deny"]).default("permit"),
    prefix: network,
    ge: integer(0, 128).optional(),
    le: integer(0, 128).optional(),
  },
  "expected a map such as { prefix: 192.0.2.0/24, le: 32 }",
);

export type PrefixEntry = z.output<typeof prefixEntry>;

/** The prefix lengths that an entry matches. */
export function lengthRange({ prefix, ge, le }: Omit<PrefixEntry, "action">): { from: number; to: number } {
  const { length } = splitPrefix(prefix);
  return { from: ge ?? length, to: le ?? (ge === undefined ? length : longest(prefix)) };
}

/** The shortest `ge` and `le` for a range of lengths. */
export function lengthBounds(prefix: string, from: number, to: number): Pick<PrefixEntry, "ge" | "le"> {
  const hasGe = from !== splitPrefix(prefix).length;
  return { ...(hasGe && { ge: from }), ...(to !== (hasGe ? longest(prefix) : from) && { le: to }) };
}

export function longest(prefix: string): number {
  return ipVersionOf(prefix) === "ipv4" ? 32 : 128;
}

type Bounds = Pick<PrefixEntry, "prefix" | "ge" | "le">;
const BOUNDS = "expected prefix length <= ge <= le <= the length of an address";

function hasValidBounds(entry: Bounds): boolean {
  const { from, to } = lengthRange(entry);
  return splitPrefix(entry.prefix).length <= from && from <= to && to <= longest(entry.prefix);
}

function shortestBounds(entry: Bounds): Bounds {
  const { from, to } = lengthRange(entry);
  return { prefix: entry.prefix, ...lengthBounds(entry.prefix, from, to) };
}

function haveOneVersion(entries: readonly Bounds[]): boolean {
  return new Set(entries.map(({ prefix }) => ipVersionOf(prefix))).size < 2;
}

const checkedEntry = prefixEntry
  .refine(hasValidBounds, BOUNDS)
  .transform(({ prefix, ge, le, ...rest }): PrefixEntry => ({ ...rest, ...shortestBounds({ prefix, ge, le }) }));
const inlineEntry = prefixEntry
  .omit({ sequence: true, action: true })
  .refine(hasValidBounds, BOUNDS)
  .transform(shortestBounds);

const prefixList = z.strictObject({
  name,
  entries: listOf(checkedEntry, ({ prefix, ge, le }) => [prefix, ge, le].join())
    .min(1)
    .refine(isAscending, "expected ascending sequence numbers")
    .refine(haveOneVersion, "expected one IP version")
    .describe("List of { prefix, ge, le, action, sequence }. Without ge and le, an entry matches only its prefix."),
  forPackets: z.literal(true).optional().describe("true makes a list for ACL entries, without ge and le."),
});

/** Every family with BGP has these. */
export const PROTOCOLS = ["connected", "static", "bgp"] as const;
const ALL_PROTOCOLS = [
  ...PROTOCOLS,
  "ospf",
  "isis",
  "aggregate",
  "evpn",
  "local",
  "connected-subnet",
  "connected-host",
] as const;
export type Protocol = (typeof ALL_PROTOCOLS)[number];

const names = oneOrMany(listName, "expected a name or a list of names").optional();

const match = z
  .strictObject({
    prefixList: name.optional(),
    orLonger: z.literal(true).optional(),
    prefixes: listOf(inlineEntry, ({ prefix, ge, le }) => [prefix, ge, le].join())
      .min(1)
      .refine(haveOneVersion, "expected one IP version")
      .optional(),
    family: oneOrMany(z.enum(ADDRESS_FAMILIES), `expected ${ADDRESS_FAMILIES.join(", ")}`).optional(),
    protocol: oneOrMany(z.enum(ALL_PROTOCOLS), `expected ${ALL_PROTOCOLS.join(", ")}`).optional(),
    communityList: names,
    asPathList: names,
    policy: name.optional(),
  })
  .refine(
    (each) => each.prefixList === undefined || each.prefixes === undefined,
    "expected either prefixList or prefixes",
  )
  .refine((each) => each.prefixList !== undefined || each.orLonger === undefined, "orLonger needs prefixList");

const set = z
  .strictObject({
    localPreference: integer(0, 4_294_967_295).optional(),
    med: integer(0, 4_294_967_295).optional(),
    prepend: z.strictObject({ asn: asNumber, count: integer(1, 10) }).optional(),
    nextHopSelf: z.literal(true).optional(),
    communities: communities.optional(),
    communityList: listName.optional(),
    removeCommunityList: names,
    addCommunityList: names,
    addCommunities: communities.optional(),
  })
  .refine(
    (each) =>
      [
        each.communities,
        each.communityList,
        each.removeCommunityList ?? each.addCommunityList ?? each.addCommunities,
      ].filter(Boolean).length < 2,
    "communities and communityList replace all communities, so each must be the only change to them",
  );

const statementName = z.string().regex(/^[!-~](?:[ -~]{0,253}[!-~])?$/u, "expected a name without outer spaces");

const statement = z.strictObject({
  name: z.union([statementName, integer(0, 65_535)]).transform(String),
  match: match.optional(),
  set: set.optional(),
  action: z.enum(["accept", "reject", "continue", "next-policy"]),
});

const policy = z.strictObject({
  name,
  statements: listOf(statement, (each) => each.name).describe(
    "List of [statements](resources.md#policy-statements). The first that accepts or rejects a route decides.",
  ),
  otherwise: z
    .enum(["reject", "accept", "continue"])
    .optional()
    .describe("For routes that match nothing: reject (default), accept, or continue with the next policy or default."),
});

export type PrefixListSpec = z.output<typeof prefixList>;
export type PolicySpec = z.output<typeof policy>;
export type PolicyStatement = z.output<typeof statement>;

export function listVersion({ entries }: PrefixListSpec): IpVersion {
  return ipVersionOf(entries[0]?.prefix ?? "");
}

export const prefixListKind: Kind<PrefixListSpec> = {
  lists: { entries: { key: ["prefix", "ge", "le"], isWatched: true, isWhole: ["sequence"] } },
  schema: prefixList.refine(
    ({ forPackets, entries }) => !forPackets || entries.every(({ ge, le }) => (ge ?? le) === undefined),
    { path: ["entries"], error: "a list for packets has no ge or le" },
  ),
  isFilter: true,
  identify: (spec) => named(spec.name),
};

/** A statement that matches every route and sets nothing is the last rule, and no later statement has an effect. */
function normalPolicy(spec: PolicySpec): PolicySpec {
  const last = spec.statements.findIndex(
    ({ match, set, action }) =>
      action !== "continue" && Object.values<unknown>({ ...match, ...set }).every((each) => each === undefined),
  );
  const action = spec.statements[last]?.action;
  return last < 0
    ? spec
    : {
        ...spec,
        statements: spec.statements.slice(0, last),
        otherwise: action === "next-policy" ? "continue" : action,
      };
}

export const policyKind: Kind<PolicySpec> = {
  lists: {
    statements: { isWatched: true, isWhole: [] },
    "statements.match.prefixes": { key: ["prefix", "ge", "le"], onlyAdds: true, isGroup: true },
  },
  normal: normalPolicy,
  schema: policy,
  isFilter: true,
  isOrdered: true,
  endsOpen: ({ statements }) =>
    statements
      .slice(-1)
      .some(
        ({ match, set, action }) =>
          action === "accept" && Object.values<unknown>({ ...match, ...set }).every((each) => each === undefined),
      ),
  defaults: () => ({ otherwise: "reject" }),
  identify: (spec) => named(spec.name),
};

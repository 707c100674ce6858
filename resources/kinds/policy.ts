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
  sequence,
  splitPrefix,
} from "./fields.ts";
import { type Kind, named } from "./kind.ts";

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

const checkedEntry = prefixEntry
  .refine((entry) => {
    const { from, to } = lengthRange(entry);
    return splitPrefix(entry.prefix).length <= from && from <= to && to <= longest(entry.prefix);
  }, "expected prefix length <= ge <= le <= the length of an address")
  .transform(({ ge, le, ...entry }): PrefixEntry => {
    const { from, to } = lengthRange({ ...entry, ge, le });
    return { ...entry, ...lengthBounds(entry.prefix, from, to) };
  });

const prefixList = z.strictObject({
  name,
  entries: listOf(checkedEntry, ({ prefix, ge, le }) => [prefix, ge, le].join())
    .min(1)
    .refine(isAscending, "expected ascending sequence numbers")
    .refine((entries) => new Set(entries.map(({ prefix }) => ipVersionOf(prefix))).size < 2, "expected one IP version")
    .describe("List of { prefix, ge, le, action, sequence }. Without ge and le, an entry matches only its prefix."),
});

export const PROTOCOLS = ["connected", "static", "bgp"] as const;

const statement = z.strictObject({
  name: z.union([name, integer(0, 65_535)]).transform(String),
  match: z.strictObject({ prefixList: name.optional(), protocol: z.enum(PROTOCOLS).optional() }).optional(),
  set: z
    .strictObject({
      localPreference: integer(0, 4_294_967_295).optional(),
      med: integer(0, 4_294_967_295).optional(),
      prepend: z.strictObject({ asn: asNumber, count: integer(1, 10) }).optional(),
    })
    .optional(),
  action: z.enum(["accept", "reject"]),
});

const policy = z.strictObject({
  name,
  statements: listOf(statement, (each) => each.name).describe(
    "List of { name, match: { prefixList, protocol }, set: { localPreference, med, prepend: { asn, count } }, action }. " +
      "The protocol is connected, static or bgp. The first match decides: accept or reject.",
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
  schema: prefixList,
  isFilter: true,
  identify: (spec) => named(spec.name),
};

/** A statement that matches every route and sets nothing is the last rule, and no later statement has an effect. */
function normalPolicy(spec: PolicySpec): PolicySpec {
  const last = spec.statements.findIndex(({ match, set }) =>
    Object.values<unknown>({ ...match, ...set }).every((each) => each === undefined),
  );
  return last < 0
    ? spec
    : { ...spec, statements: spec.statements.slice(0, last), otherwise: spec.statements[last]?.action };
}

export const policyKind: Kind<PolicySpec> = {
  lists: { statements: { isWatched: true, isWhole: [] } },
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

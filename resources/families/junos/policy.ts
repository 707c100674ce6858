/** PrefixList and RoutingPolicy. */
import { grouped } from "../../../model/grouped.ts";
import type { Capability, ResourceRequest } from "../../family.ts";
import { splitPrefix } from "../../kinds/fields.ts";
import { named } from "../../kinds/kind.ts";
import { addressBits, asPlain } from "../../kinds/notation.ts";
import {
  type PolicySpec,
  type PolicyStatement,
  type PrefixEntry,
  type PrefixListSpec,
  lengthBounds,
  lengthRange,
  longest,
  policyKind,
  prefixListKind,
} from "../../kinds/policy.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { policyStatement } from "./network.ts";
import {
  type Read,
  described,
  inheritedFrom,
  keysOf,
  plainPrefix,
  refuseInherited,
  unknownStatement,
} from "./reading.ts";
import { common } from "../../mapping/common-value.ts";

export const SOURCES = { connected: "direct", static: "static" } as const;
const OPTIONS = "configuration/policy-options";
/** A `prefix-list` has no ranges of lengths, so a new list is a `route-filter-list`. */
const LISTS = ["route-filter-list", "prefix-list"] as const;

export const prefixListCapability: Capability<PrefixListSpec> = {
  read: ({ root }) => LISTS.flatMap((list) => root.at(OPTIONS).entries(list)).map((list) => readPrefixList(root, list)),
  ensure(request) {
    const { root, spec } = request;
    const list = prefixListEntry(request).only().for("entries");
    const refuse = (message: string): void => {
      root.refuse("UnsupportedField", "entries", message);
    };
    refuseInherited(root, list);
    if (spec.entries.some(({ action }) => action === "deny"))
      refuse("a Junos prefix list cannot deny; reject those prefixes in an earlier statement of the policy");
    const hidden = hiddenEntry(spec.entries);
    if (hidden !== undefined) refuse(`${hidden}; put them into two lists`);
    const isPlain = list.name === "prefix-list";
    const items = list.entries(isPlain ? "prefix-list-item" : "rf_list");
    const present = new Map(items.map((item) => [meaningOf(readEntry(item)), item]));
    for (const entry of spec.entries) {
      const [type, value] = matchTypeOf(entry);
      if (isPlain && type !== "exact") refuse(`${spec.name} exists as a prefix-list, which has no ge or le`);
      const item = isPlain ? list.at("prefix-list-item", entry.prefix) : list.at("rf_list", entry.prefix, type, value);
      (present.get(meaningOf(entry)) ?? item).create();
    }
  },
  delete: (request) => [prefixListEntry(request)],
  notes: {
    entries: "a route-filter-list; permit only; sequence is not stored; no entry may hide part of a shorter one",
  },
};

function prefixListEntry({ root, spec }: ResourceRequest<PrefixListSpec>): ConfigNode {
  return listNamed(root.at(OPTIONS).for("name"), spec.name);
}

function listNamed(parent: ConfigNode, name: string): ConfigNode {
  return LISTS.map((list) => parent.at(list, name)).find((list) => list.exists()) ?? parent.at(LISTS[0], name);
}

function meaningOf(entry: PrefixEntry | undefined): string {
  return entry === undefined ? "" : JSON.stringify([entry.prefix, lengthRange(entry)]);
}

function matchTypeOf(entry: PrefixEntry): readonly [type: string, value: string] {
  const { from, to } = lengthRange(entry);
  if (from !== splitPrefix(entry.prefix).length) return ["prefix-length-range", `/${String(from)}-/${String(to)}`];
  if (to === from) return ["exact", ""];
  return to === longest(entry.prefix) ? ["orlonger", ""] : ["upto", `/${String(to)}`];
}

function readEntry(item: ConfigNode): PrefixEntry | undefined {
  const [address = "", type = "exact", value = ""] = item.keys;
  const prefix = plainPrefix(address);
  const { length } = splitPrefix(prefix);
  const numbers = (value.match(/\d+/gu) ?? []).map(Number);
  const ranges: Readonly<Record<string, readonly number[]>> = {
    exact: [length, length],
    orlonger: [length, longest(prefix)],
    longer: [length + 1, longest(prefix)],
    upto: [length, ...numbers],
    "prefix-length-range": numbers,
  };
  const [from, to] = ranges[type] ?? [];
  if (from === undefined || to === undefined) return undefined;
  return { action: "permit", prefix, ...lengthBounds(prefix, from, to) };
}

/** Junos tries only the entries with the longest prefix that contains a route, even if their lengths do not match. */
function hiddenEntry(entries: readonly PrefixEntry[]): string | undefined {
  const byBits = grouped(entries, (entry) => {
    const { address, length } = splitPrefix(entry.prefix);
    return addressBits(address).slice(0, length);
  });
  for (const [bits, inner] of byBits) {
    const ranges = inner.map(lengthRange);
    for (let shorter = 0; shorter < bits.length; shorter++) {
      for (const outer of byBits.get(bits.slice(0, shorter)) ?? []) {
        const { from, to } = lengthRange(outer);
        for (let length = Math.max(from, bits.length); length <= to; length++)
          if (!ranges.some((range) => range.from <= length && length <= range.to))
            return `by longest match, ${inner[0]?.prefix ?? ""} hides routes that ${outer.prefix} matches`;
      }
    }
  }
  return undefined;
}

function readPrefixList(root: ConfigNode, list: ConfigNode): Read<PrefixListSpec> {
  const items = [...list.entries("rf_list"), ...list.entries("prefix-list-item")];
  const entries = items.flatMap((item) => readEntry(item) ?? []);
  const obstacle =
    inheritedFrom(root, list) ??
    unknownStatement(list, /^(?:rf_list|prefix-list-item)$/u) ??
    (entries.length < items.length ? "it matches by through or address-mask" : hiddenEntry(entries));
  return described(prefixListKind, { subject: named(list.key), nodes: [list], obstacle }, { name: list.key, entries });
}

const ACTIONS = ["accept", "reject"] as const;
const LOCAL_PREFERENCE = "then/local-preference/local-preference";
const MED = "then/metric/metric";
const PREPEND = "then/as-path-prepend";
const KNOWN = new RegExp(
  `^(?:(?:term/)?then/(?:accept|reject)|term/(?:from/(?:protocol|${LISTS.join("|")})|${LOCAL_PREFERENCE}|${MED}|${PREPEND}))$`,
  "u",
);

export const policyCapability: Capability<PolicySpec> = {
  read: ({ root }) => root.entries(`${OPTIONS}/policy-statement`).map((policy) => readPolicy(root, policy)),
  ensure({ root, spec }) {
    const policy = policyStatement(root.for("name"), spec.name).only();
    refuseInherited(root, policy);
    const last = finalTerm(policy);
    const { otherwise = "reject" } = spec;
    for (const statement of spec.statements)
      setTerm(root.for("statements"), policy.for("statements").at("term", statement.name).create(), statement);
    if (otherwise === "continue") return;
    const keepsLast = last !== undefined && spec.statements.every(({ name }) => name !== last.key);
    (keepsLast ? last.create() : policy).set(`then/${otherwise}`, true, "otherwise");
  },
  delete: ({ root, spec }) => [policyStatement(root.for("name"), spec.name)],
};

function actionOf(term: ConfigNode): (typeof ACTIONS)[number] | undefined {
  return ACTIONS.find((action) => term.exists(`then/${action}`) || term.wasOwn(`then/${action}`));
}

/** A last term that only accepts or rejects everything takes the place of the policy's own `then`. */
function finalTerm(policy: ConfigNode): ConfigNode | undefined {
  const last = policy.entries("term").at(-1);
  if (last === undefined || policy.exists("then") || actionOf(last) === undefined) return undefined;
  return unknownStatement(last, /^then\/(?:accept|reject)$/u) === undefined ? last : undefined;
}

function setTerm(root: ConfigNode, term: ConfigNode, { match, set, action }: PolicyStatement): void {
  if (match?.prefixList !== undefined) {
    const list = listNamed(root.at(OPTIONS), match.prefixList).require(`prefix list ${match.prefixList}`);
    if (list.exists()) term.at(`from/${list.name}`, list.key).create();
  }
  term.set("from/protocol", match?.protocol && SOURCES[match.protocol]);
  term.set(LOCAL_PREFERENCE, set?.localPreference);
  term.set(MED, set?.med);
  if (set?.prepend !== undefined)
    term.set(PREPEND, term.spelled(PREPEND, `${String(set.prepend.asn)} `.repeat(set.prepend.count).trim(), asPath));
  term.set(`then/${action}`, true);
}

function asPath(text: string): (number | undefined)[] {
  return (text.match(/[^\s"]+/gu) ?? []).map(asPlain);
}

/** A string says why the kind cannot express the term. */
function readTerm(root: ConfigNode, term: ConfigNode): object | string {
  const [list, ...moreLists] = LISTS.flatMap((each) => term.entries(`from/${each}`));
  const protocols = keysOf(term, "from/protocol");
  const protocol = Object.entries(SOURCES).find(([, each]) => each === protocols.join())?.[0];
  const action = actionOf(term);
  const path = asPath(term.value(PREPEND) ?? "");
  const prepend = path.length > 0 ? { asn: common(path), count: path.length } : undefined;
  const set = { localPreference: term.number(LOCAL_PREFERENCE), med: term.number(MED), prepend };
  if (action === undefined) return `term ${term.key} neither accepts nor rejects`;
  if (moreLists.length > 0) return `term ${term.key} matches several prefix lists`;
  if (list !== undefined && LISTS.some((each) => root.at(OPTIONS).at(each, list.key).exists() !== (each === list.name)))
    return `term ${term.key} matches ${list.key}, which is not defined exactly once`;
  if (protocols.length > 0 && protocol === undefined)
    return `term ${term.key} matches protocol ${protocols.join(", ")}`;
  return {
    name: term.key,
    match: (list ?? protocol) === undefined ? undefined : { prefixList: list?.key, protocol },
    set: Object.values(set).some((each) => each !== undefined) ? set : undefined,
    action,
  };
}

function readPolicy(root: ConfigNode, policy: ConfigNode): Read<PolicySpec> {
  const last = finalTerm(policy);
  const terms = policy.entries("term").filter(({ key }) => key !== last?.key);
  const statements = terms.map((term) => readTerm(root, term));
  const obstacle =
    inheritedFrom(root, policy) ??
    unknownStatement(policy, KNOWN) ??
    statements.find((each) => typeof each === "string");
  return described(
    policyKind,
    { subject: named(policy.key), nodes: [policy], obstacle },
    { name: policy.key, statements, otherwise: actionOf(last ?? policy) ?? "continue" },
  );
}

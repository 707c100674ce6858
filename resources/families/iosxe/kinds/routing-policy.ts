import { type Capability, type Found, type Unread, ownedNodesOnly } from "../../../family.ts";
import type { IpVersion } from "../../../kinds/fields.ts";
import { asPlain } from "../../../kinds/notation.ts";
import { PROTOCOLS, type PolicySpec, type PolicyStatement } from "../../../kinds/policy.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { meaningOf, numberEntries } from "../../../mapping/entry-places.ts";
import { nameList, obstacles, unlessEmpty, unreadBecause } from "../../../mapping/whole-objects.ts";
import { native } from "../native.ts";
import { asShown } from "../kinds/bgp.ts";
import { familyChain, readPeers } from "../neighbor.ts";
import { common } from "../../../mapping/common-value.ts";
import { warnOfHiddenStatements } from "../../../mapping/hidden-rules.ts";
import { leavesOf } from "../values.ts";
import { ENTRY_PATH, dependOnList, listVersions } from "./prefix-list.ts";
import { BGP_FEATURES, UNSENT_COMMUNITIES, isBgpNode, readBgpFields, writeBgpFields } from "../route-map-bgp.ts";
import { hasOnly } from "../../../mapping/policy-fields.ts";
import { LIST_MEMBER } from "../../../mapping/list-members.ts";

/** A statement whose name is its sequence number. */
type Clause = Omit<PolicyStatement, "name"> & { readonly sequence?: number };

const CLAUSES = "route-map-without-order-seq";
const MATCH_LIST = {
  ipv4: ["match/ip/address/prefix-list-ordered", "match/ip/address/prefix-list"],
  ipv6: ["match/ipv6/address/prefix-list"],
} as const;
const SOURCE = "match/source-protocol";
const MED = "set/metric/values/value";
const BGP_SETS = ["set/bgp-route-map-set", "set"] as const;
const PREPEND = "as-path/prepend/as-container/as-number";
const ACCEPT_ALL: Clause = { action: "accept" };
const REJECT_ALL: Clause = { action: "reject" };
const UNDERSTOOD = new RegExp(
  `^(?:|seq_no|operation|description.*|match/(?:ip(?:v6)?/address/prefix-list(?:-ordered)?|source-protocol/(?:connected|static|bgp))|${MED}|set/(?:bgp-route-map-set/)?(?:local-preference|${PREPEND}))$`,
  "u",
);

export const policyCapability: Capability<PolicySpec> = {
  read: ({ root }) =>
    native(root)
      .entries("route-map")
      .map((map) => readMap(root, map)),
  ensure(request) {
    const { root, spec, present } = request;
    if (!hasOnly(request, BGP_FEATURES)) return;
    warnOfHiddenStatements(request);
    const map = native(root).for("name").at("route-map", spec.name).create().for("statements").only();
    const { otherwise } = spec;
    if (otherwise === "continue")
      root.refuse("UnsupportedField", "otherwise", "a route map accepts or rejects every route");
    const clauses = spec.statements.map(({ name, ...rest }) => ({
      ...rest,
      sequence: /^(?:0|[1-9]\d*)$/u.test(name) ? Number(name) : -1,
    }));
    if (!clauses.every(({ sequence }, index) => sequence > (clauses[index - 1]?.sequence ?? -1))) {
      root.refuse(
        "UnsupportedField",
        "statements",
        "IOS-XE needs ascending numbers as the names of statements, such as 10, 20",
      );
      return;
    }
    const before = present?.nodes?.[0] ?? map;
    // A route map without entries does not exist.
    const last = otherwise === "accept" ? ACCEPT_ALL : clauses.length === 0 ? REJECT_ALL : undefined;
    const wanted = last === undefined || means(clauses.at(-1), last) ? clauses : [...clauses, last];
    const { places, warning, refusal } = numberEntries<Clause>(clausesOf(root, before).clauses, wanted, {
      max: 65_535,
    });
    if (refusal !== undefined)
      root.refuse("InvalidArgument", "statements", "otherwise: accept needs an entry after 65535; choose lower names");
    if (warning !== undefined) root.warn("statements", warning);
    const moved = new Set(places.map(({ was }) => was?.sequence));
    const added = new Set<IpVersion | undefined>();
    const lost = new Set(
      before
        .entries(CLAUSES)
        .filter(hasDescription)
        .map(({ key }) => key),
    );
    for (const { entry, key, was, isSame } of places) {
      const version = requirePrefixList(root.for("statements"), entry.match?.prefixList);
      const old = before.at(CLAUSES, was?.sequence ?? key);
      // An entry that cannot be read is continued by the statement with its number.
      const continues = old.exists() && (entry.sequence === undefined ? isSame : was !== undefined || !moved.has(key));
      if (continues) lost.delete(old.key);
      writeClause(root, map.at(CLAUSES, key), entry, { version, old: continues ? old : undefined });
      if (was?.match?.prefixList !== entry.match?.prefixList) added.add(version);
    }
    if (lost.size > 0) root.warn("statements", `deletes the description of entry ${[...lost].join(", ")}`);
    for (const version of added) if (version !== undefined) refuseOtherVersion(root, spec.name, version);
    if (spec.statements.some(({ set }) => set?.prepend !== undefined)) warnOfInternalPeers(root, spec.name);
    if (spec.statements.some(({ set }) => set?.communities ?? set?.addCommunities))
      warnOfUnsentCommunities(root, spec.name);
  },
  needsAnyEntry: new RegExp(`${ENTRY_PATH.source}|${LIST_MEMBER.source}`, "u"),
  delete: ownedNodesOnly,
  notes: {
    statements: "names are ascending numbers; with a prefix list, only for peers of its IP version",
    otherwise: "accept is a last entry; no continue",
  },
};

export const IGNORED_MATCH =
  "IOS-XE skips a prefix list for routes of the other IP version, so all of them would match";

export function matchesOtherVersion(map: ConfigNode, version: IpVersion): boolean {
  const other = version === "ipv4" ? "match/ipv6/address" : "match/ip/address";
  return map.entries(CLAUSES).some((clause) => leavesOf(clause.at(other)).size > 0);
}

function refuseOtherVersion(root: ConfigNode, name: string, version: IpVersion): void {
  for (const peer of readPeers(root)) {
    if ("reason" in peer) continue;
    const use = peer.filters?.find(({ family, policies }) => family !== version && policies.includes(name));
    if (use === undefined) continue;
    const message = `peer ${peer.spec.address} uses ${name} for ${use.family}, and ${IGNORED_MATCH}; use a policy for each version`;
    root.refuse("UnsupportedField", "statements", message);
  }
}

/** `match source-protocol bgp` names the process. */
function localAs(root: ConfigNode): string | undefined {
  return native(root).entries("router/bgp")[0]?.key;
}

export const IGNORED_PREPEND = "IOS-XE does not prepend to the AS path on an iBGP session, unlike other families";

export function prepends(map: ConfigNode): boolean {
  return map.entries(CLAUSES).some((clause) => BGP_SETS.some((set) => clause.exists(`${set}/${PREPEND}`)));
}

function warnOfInternalPeers(root: ConfigNode, name: string): void {
  for (const peer of readPeers(root)) {
    if ("reason" in peer || peer.spec.peerAs !== asPlain(localAs(root))) continue;
    if (peer.filters?.some(({ policies }) => policies.includes(name)) === true)
      root.warn("statements", `peer ${peer.spec.address} uses ${name}, and ${IGNORED_PREPEND}`);
  }
}

function warnOfUnsentCommunities(root: ConfigNode, name: string): void {
  const [bgp] = native(root).entries("router/bgp");
  for (const peer of readPeers(root)) {
    if ("reason" in peer || bgp === undefined) continue;
    const { address, vrf } = peer.spec;
    const uses =
      peer.filters?.filter(({ direction, policies }) => direction === "export" && policies.includes(name)) ?? [];
    if (
      uses.some(
        ({ family }) => !familyChain({ bgp, address, vrf }, family).some((each) => each.exists("send-community")),
      )
    )
      root.warn("statements", `peer ${address} uses ${name}, and ${UNSENT_COMMUNITIES}`);
  }
}

function requirePrefixList(root: ConfigNode, name: string | undefined): IpVersion | undefined {
  if (name === undefined) return undefined;
  const [version, other] = listVersions(root, name);
  if (version === undefined) native(root).waitFor(`prefix list ${name}`);
  else if (other === undefined) dependOnList(root, version, name);
  else root.refuse("InvalidArgument", "statements", `the device has an IPv4 and an IPv6 prefix list named ${name}`);
  return version;
}

function hasDescription(clause: ConfigNode): boolean {
  return clause.children().some(({ name }) => name.startsWith("description"));
}

function means(clause: Clause | undefined, other: Clause): boolean {
  return clause !== undefined && meaningOf(clause) === meaningOf(other);
}

/** `old` is the present entry that the clause continues. Its descriptions and its notation stay. */
function writeClause(
  root: ConfigNode,
  node: ConfigNode,
  { match, set, action }: Clause,
  { version, old }: { readonly version: IpVersion | undefined; readonly old: ConfigNode | undefined },
): void {
  const used = old === undefined ? new Map<string, string[]>() : leavesOf(old);
  const write = (
    paths: readonly string[],
    value: string | number | undefined,
    meaning: (text: string) => unknown = String,
  ): void => {
    if (value === undefined) return;
    const forms = paths.filter((path) => used.has(path));
    for (const path of forms.length > 0 ? forms : [paths.find((each) => node.supports(each)) ?? paths[0] ?? ""]) {
      const [text] = used.get(path) ?? [];
      const isSame = text !== undefined && JSON.stringify(meaning(text)) === JSON.stringify(meaning(String(value)));
      node.set(path, isSame ? text : value);
    }
  };
  node.create().item();
  if (old === undefined || used.has("operation") || action === "reject")
    node.setExplicitly("operation", action === "accept" ? "permit" : "deny");
  node.set("description", old?.value("description"));
  for (const { key } of old?.entries("descriptions") ?? []) node.at("descriptions", key).create();
  if (version !== undefined) write(MATCH_LIST[version], match?.prefixList);
  writeBgpFields(root.for("statements"), node, { match, set }, old);
  if (typeof match?.protocol === "string") {
    const source = node.at(SOURCE).create();
    if (match.protocol !== "bgp") source.set(match.protocol, true);
    else if (localAs(root) === undefined) native(root).for("statements").waitFor("BGP");
    else write([`${SOURCE}/bgp`], localAs(root), asPlain);
  }
  write([MED], set?.med, Number);
  const inBgp = (leaf: string): string[] => BGP_SETS.map((each) => `${each}/${leaf}`);
  write(inBgp("local-preference"), set?.localPreference, Number);
  if (set?.prepend !== undefined)
    write(inBgp(PREPEND), Array<string>(set.prepend.count).fill(asShown(root, set.prepend.asn)).join(" "), asPath);
}

function asPath(text: string): (number | undefined)[] {
  return text.trim().split(/\s+/u).map(asPlain);
}

/** The clause, or the setting that the kind cannot express. */
function readClause(root: ConfigNode, node: ConfigNode): Clause | string {
  const leaves = [...leavesOf(node)];
  const unknown = nameList(
    leaves.flatMap(([path, values]) => (UNDERSTOOD.test(path) || isBgpNode(path, values) ? [] : path)),
  );
  if (unknown !== undefined) return unknown;
  const valuesAt = (pattern: RegExp): string[] => [
    ...new Set(leaves.flatMap(([path, values]) => (pattern.test(path) ? values : []))),
  ];
  const lists = valuesAt(/prefix-list/u).flatMap((names) => names.split(" "));
  const protocols = PROTOCOLS.filter((each) => leaves.some(([path]) => path === `${SOURCE}/${each}`));
  const foreign = valuesAt(/source-protocol\/bgp$/u).find((each) => asPlain(each) !== asPlain(localAs(root)));
  if (foreign !== undefined) return `source-protocol bgp ${foreign}, which is not the device's AS`;
  if (lists.length > 1 || protocols.length > 1) return "several alternatives in one match";
  const [prefixList] = lists;
  const version = valuesAt(/^match\/ipv6/u).length > 0 ? "ipv6" : "ipv4";
  if (prefixList !== undefined && listVersions(root, prefixList).join() !== version)
    return `prefix list ${prefixList}, which is missing, empty or ambiguous`;
  const path = valuesAt(/as-number$/u).flatMap(asPath);
  const asn = common(path);
  if (path.length > 0 && asn === undefined) return "different AS numbers to prepend";
  const [preference] = valuesAt(/local-preference$/u);
  const bgp = readBgpFields(node);
  const match = { prefixList, protocol: protocols[0], ...bgp.match };
  const set = {
    ...bgp.set,
    localPreference: preference === undefined ? undefined : Number(preference),
    med: node.number(MED),
    prepend: asn === undefined ? undefined : { asn, count: path.length },
  };
  return {
    sequence: Number(node.key),
    ...(unlessEmpty(match) && { match }),
    ...(unlessEmpty(set) && { set }),
    action: node.value("operation") === "deny" ? "reject" : "accept",
  };
}

function clausesOf(root: ConfigNode, map: ConfigNode): { clauses: Clause[]; problems: string[] } {
  const clauses: Clause[] = [];
  const problems = map.entries("route-map-seq").length > 0 ? ["it has entries in route-map-seq"] : [];
  for (const node of map.entries(CLAUSES).sort((a, b) => Number(a.key) - Number(b.key))) {
    const clause = readClause(root, node);
    if (typeof clause === "string") problems.push(`entry ${node.key} has ${clause}`);
    else clauses.push(clause);
  }
  return { clauses, problems };
}

function readMap(root: ConfigNode, map: ConfigNode): Found<PolicySpec> | Unread {
  const { clauses, problems } = clausesOf(root, map);
  const reason = obstacles(...problems) ?? (clauses.length === 0 ? "it has no entries" : undefined);
  if (reason !== undefined) return { name: map.key, nodes: [map], ...unreadBecause(reason) };
  const endsOpen = means(clauses.at(-1), ACCEPT_ALL) && !means(clauses.at(-2), ACCEPT_ALL);
  const statements = (endsOpen ? clauses.slice(0, -1) : clauses).map(({ sequence, ...rest }) => ({
    name: String(sequence),
    ...rest,
  }));
  return { spec: { name: map.key, statements, otherwise: endsOpen ? "accept" : "reject" }, nodes: [map] };
}

import { type Capability, type Found, type Unread, ownedNodesOnly } from "../../../family.ts";
import { IP_VERSIONS, type IpVersion } from "../../../kinds/fields.ts";
import { asPlain } from "../../../kinds/notation.ts";
import { PROTOCOLS, type PolicySpec, type PolicyStatement } from "../../../kinds/policy.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { native } from "../native.ts";
import { asShown } from "../kinds/bgp.ts";
import { readPeers } from "../neighbor.ts";
import { common } from "../../../mapping/common-value.ts";
import { keep, leavesOf } from "../values.ts";
import { dependOnList, prefixListNodes } from "./prefix-list.ts";
import {
  type Numbered,
  type Present,
  type Sequenced,
  bySequence,
  isSameEntry,
  numbered,
  presentNode,
  withoutFinal,
} from "../filters/sequence.ts";

/** A statement whose name is its sequence number. */
type Clause = Omit<PolicyStatement, "name"> & Sequenced;

const CLAUSES = "route-map-without-order-seq";
const MATCH_LIST = {
  ipv4: "match/ip/address/prefix-list-ordered|prefix-list",
  ipv6: "match/ipv6/address/prefix-list",
} as const;
const SOURCE = "match/source-protocol";
const MED = "set/metric/values/value";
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
  ensure({ root, spec }) {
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
    const { present } = clausesOf(root, map);
    // A route map without entries does not exist.
    const last = otherwise === "accept" ? ACCEPT_ALL : clauses.length === 0 ? REJECT_ALL : undefined;
    const added = new Set<IpVersion | undefined>();
    for (const clause of numbered<Clause>(clauses, present, isSameEntry(clauses.at(-1), last) ? undefined : last)) {
      const version = requirePrefixList(root.for("statements"), clause.match?.prefixList);
      const node = presentNode<Clause>(clause, present);
      if (node === undefined) writeClause(root, map.at(CLAUSES, clause.sequence), clause, version);
      else keep(node);
      if (node === undefined) added.add(version);
    }
    for (const version of added) if (version !== undefined) refuseOtherVersion(root, spec.name, version);
  },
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

function versionsWith(root: ConfigNode, name: string): IpVersion[] {
  return IP_VERSIONS.filter((version) => prefixListNodes(root, version, name).length > 0);
}

function requirePrefixList(root: ConfigNode, name: string | undefined): IpVersion | undefined {
  if (name === undefined) return undefined;
  const [version, other] = versionsWith(root, name);
  if (version === undefined) native(root).waitFor(`prefix list ${name}`);
  else if (other === undefined) dependOnList(prefixListNodes(root, version, name));
  else root.refuse("InvalidArgument", "statements", `the device has an IPv4 and an IPv6 prefix list named ${name}`);
  return version;
}

function writeClause(
  root: ConfigNode,
  node: ConfigNode,
  { match, set, action }: Clause,
  version: IpVersion | undefined,
): void {
  node.create().setExplicitly("operation", action === "accept" ? "permit" : "deny");
  if (version !== undefined) node.set(MATCH_LIST[version], match?.prefixList);
  if (match?.protocol !== undefined) {
    const value = match.protocol === "bgp" ? localAs(root) : true;
    if (value === undefined) native(root).for("statements").waitFor("BGP");
    node.at(SOURCE).create().set(match.protocol, value);
  }
  node.set(MED, set?.med);
  const bgp = node.firstOf("set/bgp-route-map-set", "set");
  bgp.set("local-preference", set?.localPreference);
  if (set?.prepend !== undefined)
    bgp.set(PREPEND, Array<string>(set.prepend.count).fill(asShown(root, set.prepend.asn)).join(" "));
}

/** The clause, or the setting that the kind cannot express. */
function readClause(root: ConfigNode, node: ConfigNode): Numbered<Clause> | string {
  const leaves = [...leavesOf(node)];
  const unknown = leaves.find(([path]) => !UNDERSTOOD.test(path));
  if (unknown !== undefined) return unknown[0];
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
  if (prefixList !== undefined && versionsWith(root, prefixList).join() !== version)
    return `prefix list ${prefixList}, which is missing or ambiguous`;
  const path = valuesAt(/as-number$/u).flatMap((text) => text.trim().split(/\s+/u));
  const asn = common(path.map(asPlain));
  if (path.length > 0 && asn === undefined) return "different AS numbers to prepend";
  const [preference] = valuesAt(/local-preference$/u);
  const match = { prefixList, protocol: protocols[0] };
  const set = {
    localPreference: preference === undefined ? undefined : Number(preference),
    med: node.number(MED),
    prepend: asn === undefined ? undefined : { asn, count: path.length },
  };
  return {
    sequence: Number(node.key),
    ...(!isSameEntry(match, undefined) && { match }),
    ...(!isSameEntry(set, undefined) && { set }),
    action: node.value("operation") === "deny" ? "reject" : "accept",
  };
}

function clausesOf(root: ConfigNode, map: ConfigNode): { present: Present<Clause>[]; problems: string[] } {
  const present: Present<Clause>[] = [];
  const problems = map.entries("route-map-seq").length > 0 ? ["it has entries in route-map-seq"] : [];
  for (const node of map.entries(CLAUSES)) {
    const entry = readClause(root, node);
    if (typeof entry === "string") problems.push(`entry ${node.key} has ${entry}`);
    else present.push({ node, entry });
  }
  return { present: bySequence(present), problems };
}

function readMap(root: ConfigNode, map: ConfigNode): Found<PolicySpec> | Unread {
  const { present, problems } = clausesOf(root, map);
  const reason = problems[0] ?? (present.length === 0 ? "it has no entries" : undefined);
  if (reason !== undefined) return { name: map.key, nodes: [map], reason };
  const all = present.map(({ entry }) => entry);
  const clauses = withoutFinal(all, ACCEPT_ALL);
  const statements = clauses.map(({ sequence, ...rest }) => ({ name: String(sequence), ...rest }));
  return {
    spec: { name: map.key, statements, otherwise: clauses.length < all.length ? "accept" : "reject" },
    nodes: [map],
  };
}

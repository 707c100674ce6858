import { type Capability, type Found, type Unread, ownedNodesOnly } from "../../../family.ts";
import { type PolicySpec, type PolicyStatement, policyKind } from "../../../kinds/policy.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import { warnOfHiddenStatements } from "../../../mapping/hidden-rules.ts";
import { leafsOf, unknownLeaf } from "../values.ts";
import { PREFIX_SET } from "./prefix-list.ts";

export const POLICY = "srl_nokia-routing-policy:routing-policy/policy";
const OTHERWISE = "default-action/policy-result";
const PREPEND = "action/bgp/as-path/prepend";
const PREFIX_MATCHES = ["match/prefix-set", "match/prefix/prefix-set"] as const;
const STATEMENT_LEAFS =
  /^(?:name|match\/(?:protocol|prefix-set|prefix\/prefix-set)|action\/(?:policy-result|bgp\/(?:(?:local-preference|med)\/set|as-path\/prepend\/.*)))$/u;

export const policyCapability: Capability<PolicySpec> = {
  read: ({ root }) => root.entries(POLICY).map(readPolicy),
  ensure(request) {
    const { root, spec, exclusive } = request;
    warnOfHiddenStatements(request);
    const policy = root.for("name").at(POLICY, spec.name).create().for("statements").only();
    const names: string[] = [];
    for (const statement of spec.statements) {
      const { name, match } = statement;
      const parts =
        match?.protocol === "connected"
          ? ([
              [name, "local"],
              [hostName(name), "host"],
            ] as const)
          : ([[name, match?.protocol]] as const);
      for (const [key, protocol] of parts) {
        names.push(key);
        setStatement(root.for("statements"), policy.at("statement", key).create().item(), statement).set(
          "match/protocol",
          protocol,
        );
      }
    }
    if (new Set(names).size < names.length)
      root.refuse(
        "InvalidArgument",
        "statements",
        "a statement for connected routes also uses the name NAME-host; rename one",
      );
    if (exclusive === true && names.length === 0) policy.exclusive(["statement"]);
    const present = policy.value(OTHERWISE);
    if (spec.otherwise !== "continue") policy.set(OTHERWISE, spec.otherwise, "otherwise");
    else if (present?.startsWith("next-") === true) policy.set(OTHERWISE, present, "otherwise");
  },
  delete: ownedNodesOnly,
  notes: { statements: "connected is two statements, for local and host routes" },
};

/** A leaf that has no effect without its siblings, or none at all. */
function isQualifier([path, value]: readonly [string, string]): boolean {
  return /\/(?:method|operator|unique)$/u.test(path) || (path.endsWith("/match-set-options") && value === "any");
}

function hostName(name: string): string {
  return `${name}-host`;
}

function readPolicy(policy: ConfigNode): Found<PolicySpec> | Unread {
  const unread = (reason: string): Unread => ({ name: policy.key, nodes: [policy], reason });
  if (!policy.supports(OTHERWISE)) return unread("the modules have no policy-result");
  const extra = unknownLeaf(policy.at("default-action"), /^policy-result$|\/method$/u);
  if (extra !== undefined) return unread(`its default action has ${extra}`);
  const statements: PolicyStatement[] = [];
  const entries = policy.entries("statement");
  for (const [index, entry] of entries.entries()) {
    if (isConnectedPair(entries[index - 1], entry)) continue;
    const statement = readStatement(entry, isConnectedPair(entry, entries[index + 1]));
    if (typeof statement === "string") return unread(`statement ${entry.key} ${statement}`);
    statements.push(statement);
  }
  const result = policy.value(OTHERWISE);
  const otherwise = result === "accept" || result === "reject" ? result : "continue";
  return checked(policyKind, { name: policy.key, statements, otherwise }, [policy]);
}

/** Connected routes are `local`, but those of loopback addresses are `host`. */
function isConnectedPair(local: ConfigNode | undefined, host: ConfigNode | undefined): boolean {
  const rest = (entry: ConfigNode): string =>
    JSON.stringify(
      leafsOf(entry)
        .filter((leaf) => leaf[0] !== "name" && leaf[0] !== "match/protocol" && !isQualifier(leaf))
        .sort(),
    );
  return (
    local?.effective("match/protocol") === "local" &&
    host?.effective("match/protocol") === "host" &&
    host.key === hostName(local.key) &&
    rest(local) === rest(host)
  );
}

/** The statement, or why the kind cannot express it. */
function readStatement(entry: ConfigNode, isConnected: boolean): PolicyStatement | string {
  const extra = leafsOf(entry).find((leaf) => !STATEMENT_LEAFS.test(leaf[0]) && !isQualifier(leaf));
  if (extra !== undefined) return `has ${extra[0]}`;
  const action = entry.value("action/policy-result");
  if (action !== "accept" && action !== "reject") return "neither accepts nor rejects";
  const source = entry.effective("match/protocol");
  const protocol = isConnected ? "connected" : source === "static" || source === "bgp" ? source : undefined;
  if (source !== undefined && protocol === undefined) return `matches the protocol ${source}`;
  const [prefixList, second] = PREFIX_MATCHES.flatMap((path) => entry.value(path) ?? []);
  if (second !== undefined) return "matches two prefix sets";
  const [med, asn] = [entry.number("action/bgp/med/set"), entry.number(`${PREPEND}/as-number`)];
  const count = entry.number(`${PREPEND}/repeat-n`) ?? 1;
  if (med === undefined && entry.exists("action/bgp/med/set")) return "sets the MED from the IGP";
  if (asn === undefined && entry.exists(`${PREPEND}/as-number`)) return "prepends the AS number auto";
  const localPreference = entry.number("action/bgp/local-preference/set");
  const prepend = asn === undefined ? undefined : { asn, count };
  return {
    name: entry.key,
    ...((prefixList ?? protocol) !== undefined && { match: { prefixList, protocol } }),
    ...((localPreference ?? med ?? prepend) !== undefined && { set: { localPreference, med, prepend } }),
    action,
  };
}

function setStatement(root: ConfigNode, entry: ConfigNode, { match, set, action }: PolicyStatement): ConfigNode {
  if (match?.prefixList !== undefined) {
    root.at(PREFIX_SET, match.prefixList).require(`prefix list ${match.prefixList}`);
    const present = PREFIX_MATCHES.find((path) => entry.exists(path));
    (present === undefined ? entry.firstOf(...PREFIX_MATCHES) : entry.at(present)).set("", match.prefixList);
  }
  for (const [path, value] of leafsOf(entry).filter(isQualifier)) {
    const losesSet =
      path.startsWith("match/prefix/") && match?.prefixList === undefined && entry.exists(PREFIX_MATCHES[1]);
    if (value !== entry.defaultOf(path) && !losesSet) entry.set(path, value);
  }
  entry.set("action/policy-result", action);
  entry.set("action/bgp/local-preference/set", set?.localPreference);
  entry.set("action/bgp/med/set", set?.med);
  const isOnceByDefault = set?.prepend?.count === 1 && entry.exists(PREPEND) && !entry.exists(`${PREPEND}/repeat-n`);
  entry.set(`${PREPEND}/as-number`, set?.prepend?.asn);
  if (!isOnceByDefault) entry.set(`${PREPEND}/repeat-n`, set?.prepend?.count);
  return entry;
}

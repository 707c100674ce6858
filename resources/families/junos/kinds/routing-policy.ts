import type { Capability, ResourceRequest } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import { asPlain } from "../../../kinds/notation.ts";
import { type PolicySpec, type PolicyStatement, policyKind } from "../../../kinds/policy.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { instancesOf, policyStatement } from "../network.ts";
import { type Read, described, inheritedFrom, keysOf, refuseInherited, unknownStatement } from "../reading.ts";
import { common } from "../../../mapping/common-value.ts";
import { warnOfHiddenStatements } from "../../../mapping/hidden-rules.ts";
import { definedElsewhere } from "../other-filters.ts";
import { levelsBelow } from "../export-policies.ts";
import { LISTS, OPTIONS, listNamed } from "./prefix-list.ts";

export const SOURCES = { connected: "direct", static: "static" } as const;
const PROTOCOLS = { ...SOURCES, bgp: "bgp" } as const;
const ACTIONS = ["accept", "reject"] as const;
const LOCAL_PREFERENCE = "then/local-preference/local-preference";
const MED = "then/metric/metric";
/** Junos puts these numbers before its own, so a peer refuses the path unless they are the local AS. */
const PREPEND = "then/as-path-prepend";
/** These follow the local AS, as on other families. */
const EXPAND = "then/as-path-expand/aspath";
const KNOWN = new RegExp(
  `^(?:(?:term/)?then/(?:accept|reject)|term/(?:from/(?:protocol|${LISTS.join("|")})|${LOCAL_PREFERENCE}|${MED}|${PREPEND}|${EXPAND}))$`,
  "u",
);

export const policyCapability: Capability<PolicySpec> = {
  read: ({ root }) => [
    ...root.entries(`${OPTIONS}/policy-statement`).map((policy) => readPolicy(root, policy)),
    ...definedElsewhere(root, "policy-options", ["policy-statement"]),
  ],
  ensure(request) {
    const { root, spec, present, exclusive } = request;
    warnOfHiddenStatements(request);
    const policy = policyStatement(root.for("name"), spec.name).only();
    refuseInherited(root, policy);
    const before = present?.nodes?.[0] ?? policy;
    const last = finalTerm(before)?.key;
    const { otherwise = "reject" } = spec;
    for (const statement of spec.statements) {
      const term = policy.for("statements").at("term", statement.name).create().item();
      setTerm(root.for("statements"), term, statement);
      setPrepend(request, term, before.at("term", statement.name), statement.set?.prepend);
    }
    if (exclusive === true && spec.statements.length === 0) policy.for("statements").exclusive(["term"]);
    if (otherwise === "continue") return;
    const keepsLast = last !== undefined && spec.statements.every(({ name }) => name !== last);
    (keepsLast ? policy.at("term", last).create() : policy).set(`then/${otherwise}`, true, "otherwise");
  },
  delete: ({ root, spec }) => [policyStatement(root.for("name"), spec.name)],
  notes: { statements: "prepend is as-path-expand, except for the local AS" },
};

function actionOf(term: ConfigNode): (typeof ACTIONS)[number] | undefined {
  return ACTIONS.find((action) => term.exists(`then/${action}`));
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
  term.set("from/protocol", match?.protocol && PROTOCOLS[match.protocol]);
  term.set(LOCAL_PREFERENCE, set?.localPreference);
  term.set(MED, set?.med);
  term.set(`then/${action}`, true);
}

/** `was` is the term before the put. An adopted one keeps its notation, even where that is wrong. */
function setPrepend(
  { root, spec, existing }: ResourceRequest<PolicySpec>,
  term: ConfigNode,
  was: ConfigNode,
  prepend: NonNullable<PolicyStatement["set"]>["prepend"],
): void {
  if (prepend === undefined) return;
  const { asn, count } = prepend;
  const levels = bgpLevels(root);
  const locals = [
    ...instancesOf(root).map(({ node }) => node.value("routing-options/autonomous-system/as-number")),
    ...levels.map((level) => level.value("local-as/as-number")),
  ].flatMap((text) => asPlain(text) ?? []);
  const isWrong = !locals.includes(asn) && levels.some((level) => keysOf(level, "export").includes(spec.name));
  const stays = common(asPath(was.value(PREPEND) ?? "")) === asn && (existing !== undefined || !isWrong);
  const leaf = stays || (common(locals) === asn && !was.exists(EXPAND)) ? PREPEND : EXPAND;
  term.set(leaf, was.spelled(leaf, `${String(asn)} `.repeat(count).trim(), asPath));
  if (stays && isWrong)
    root.warn(
      "statements",
      `term ${term.key} keeps its as-path-prepend, which puts ${String(asn)} before the local AS; most peers refuse ` +
        "such a path. Rename the statement to get as-path-expand",
    );
}

function bgpLevels(root: ConfigNode): ConfigNode[] {
  return instancesOf(root).flatMap(({ node }) => [node.at("protocols/bgp"), ...levelsBelow(node.at("protocols/bgp"))]);
}

function asPath(text: string): (number | undefined)[] {
  return (text.match(/[^\s"]+/gu) ?? []).map(asPlain);
}

/** A string says why the kind cannot express the term. */
function readTerm(root: ConfigNode, term: ConfigNode): object | string {
  const [list, ...moreLists] = LISTS.flatMap((each) => term.entries(`from/${each}`));
  const protocols = keysOf(term, "from/protocol");
  const protocol = Object.entries(PROTOCOLS).find(([, each]) => each === protocols.join())?.[0];
  const action = actionOf(term);
  const path = asPath(term.value(PREPEND) ?? term.value(EXPAND) ?? "");
  const prepend = path.length > 0 ? { asn: common(path), count: path.length } : undefined;
  const set = { localPreference: term.number(LOCAL_PREFERENCE), med: term.number(MED), prepend };
  if (action === undefined) return `term ${term.key} neither accepts nor rejects`;
  if (term.exists(PREPEND) && term.exists(EXPAND)) return `term ${term.key} has as-path-prepend and as-path-expand`;
  if (path.length > 0 && prepend?.asn === undefined) return `term ${term.key} prepends different AS numbers`;
  const variable = [LOCAL_PREFERENCE, MED].find((leaf) => term.exists(leaf) && term.number(leaf) === undefined);
  if (variable !== undefined) return `term ${term.key} has no number in ${variable}`;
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

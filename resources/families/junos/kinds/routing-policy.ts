import type { Capability } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import { asPlain } from "../../../kinds/notation.ts";
import { type PolicySpec, type PolicyStatement, policyKind } from "../../../kinds/policy.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { policyStatement } from "../network.ts";
import { type Read, described, inheritedFrom, keysOf, refuseInherited, unknownStatement } from "../reading.ts";
import { common } from "../../../mapping/common-value.ts";
import { LISTS, OPTIONS, listNamed } from "./prefix-list.ts";

export const SOURCES = { connected: "direct", static: "static" } as const;
const PROTOCOLS = { ...SOURCES, bgp: "bgp" } as const;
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
  term.set("from/protocol", match?.protocol && PROTOCOLS[match.protocol]);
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
  const protocol = Object.entries(PROTOCOLS).find(([, each]) => each === protocols.join())?.[0];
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

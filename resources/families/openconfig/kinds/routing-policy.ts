import type { Capability, ResourceRequest } from "../../../family.ts";
import { isAscending } from "../../../kinds/fields.ts";
import { PROTOCOLS, type PolicySpec, type PolicyStatement, policyKind } from "../../../kinds/policy.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import {
  checked,
  isSameSpec,
  localValue,
  restate,
  unknownSetting,
  unlessEmpty,
} from "../../../mapping/whole-objects.ts";
import { ownedEntry } from "../entries.ts";
import { isEos } from "../network.ts";
import { PREFIX_SETS } from "./prefix-list.ts";

const POLICIES = "openconfig-routing-policy:routing-policy/policy-definitions/policy-definition";
const STATEMENTS = "statements/statement";
/** The statement that holds `otherwise`. EOS takes names as sequence numbers. */
const LAST = "65535";
const SOURCES = { connected: "DIRECTLY_CONNECTED", static: "STATIC", bgp: "BGP" } as const;
const PREFIX_SET = "conditions/match-prefix-set/config/prefix-set";
const PROTOCOL = "conditions/config/install-protocol-eq";
const INSTANCE = "conditions/match-protocol-instance/config";
const RESULT = "actions/config/policy-result";
const BGP = "actions/bgp-actions";
const PREPEND = `${BGP}/set-as-path-prepend/config`;
const KNOWN = [
  "config/name",
  PREFIX_SET,
  "conditions/match-prefix-set/config/match-set-options=ANY",
  ...Object.values(SOURCES).flatMap((source) => [
    `${PROTOCOL}=${source}`,
    `${INSTANCE}/protocol-identifier=${source}`,
    `${INSTANCE}/protocol-name=${source}`,
  ]),
  RESULT,
  `${BGP}/config/set-local-pref`,
  `${BGP}/config/set-med`,
  `${BGP}/config/set-med-action=SET`,
  `${BGP}/set-as-path-prepend-type/config/asn-prepend-type=SINGLE`,
  `${PREPEND}/asn`,
  `${PREPEND}/repeat-n`,
];

export const policyCapability: Capability<PolicySpec> = {
  read: ({ root }) =>
    root.entries(POLICIES).map((policy) => {
      const entries = policy.entries(STATEMENTS);
      const last = lastAction(policy);
      const statements = (last === undefined ? entries : entries.slice(0, -1)).map(readStatement);
      const unknown = unknownSetting(policy, ["config/name", "config/policy-type=ROUTE_MAP", "statements"]);
      const [problem] =
        unknown === undefined ? entries.flatMap((each) => problemOf(each) ?? []) : [`it has ${unknown}`];
      return checked(policyKind, { name: policy.key, statements, otherwise: last ?? implied(root) }, [policy], problem);
    }),
  ensure(request) {
    const { root, spec, existing } = request;
    const policy = definition(request).for("statements").only();
    const { otherwise = "reject" } = spec;
    const statements = [...spec.statements];
    // EOS has no route map without statements, and accepts all routes for a missing one.
    const isEmptied = statements.length === 0 && policy.entries(STATEMENTS).length > 0;
    const hasLast = lastAction(policy) !== undefined || policy.at(STATEMENTS, LAST).wasOwn();
    const staysImplied = existing !== undefined && !hasLast && otherwise === implied(root) && !isEmptied;
    if (otherwise === "continue") {
      if (isEos(root))
        root.refuse("UnsupportedField", "otherwise", "an EOS route map cannot continue with the next policy");
    } else if (!staysImplied) {
      if (statements.some(({ name }) => name === LAST))
        root.refuse("InvalidArgument", "statements", `statement ${LAST} holds otherwise; choose another name`);
      else statements.push({ name: LAST, action: otherwise });
    }
    const names = statements.map(({ name }) => name);
    const isReordered = !isSameSpec(
      names,
      policy.entries(STATEMENTS).map(({ key }) => key),
    );
    if (isEos(root) && isReordered && !isAscending(names.map((name) => ({ sequence: Number(name) + 1 }))))
      root.refuse("UnsupportedField", "statements", "EOS orders statements by name; name them with ascending numbers");
    for (const statement of statements) setStatement(request, policy, statement);
  },
  delete: (request) => [definition(request)],
  notes: { statements: "on EOS, named with ascending numbers", otherwise: `statement ${LAST}; no continue on EOS` },
};

function definition({ root, spec }: ResourceRequest<PolicySpec>): ConfigNode {
  return ownedEntry(root, POLICIES, { name: spec.name });
}

function implied(root: ConfigNode): "reject" | "continue" {
  return isEos(root) ? "reject" : "continue";
}

function lastAction(policy: ConfigNode): PolicyStatement["action"] | undefined {
  const entry = policy.entries(STATEMENTS).at(-1);
  if (entry?.key !== LAST || problemOf(entry) !== undefined) return undefined;
  const { match, set, action } = readStatement(entry);
  return (match ?? set) === undefined ? action : undefined;
}

function problemOf(entry: ConfigNode): string | undefined {
  const med = `${BGP}/config/set-med`;
  // A MED can also be relative, or the IGP metric.
  const unknown = entry.exists(med) && entry.number(med) === undefined ? med : unknownSetting(entry, KNOWN);
  if (unknown !== undefined) return `statement ${entry.key} has ${unknown}`;
  return /^(?:ACCEPT|REJECT)_ROUTE$/u.test(entry.value(RESULT) ?? "")
    ? undefined
    : `statement ${entry.key} neither accepts nor rejects`;
}

function readStatement(entry: ConfigNode): PolicyStatement {
  const source =
    localValue(entry, PROTOCOL) ??
    localValue(entry, `${INSTANCE}/protocol-identifier`) ??
    entry.value(`${INSTANCE}/protocol-name`);
  const [asn, count] = [entry.number(`${PREPEND}/asn`), entry.number(`${PREPEND}/repeat-n`)];
  return {
    name: entry.key,
    match: unlessEmpty({
      prefixList: entry.value(PREFIX_SET),
      protocol: PROTOCOLS.find((each) => SOURCES[each] === source),
    }),
    set: unlessEmpty({
      localPreference: entry.number(`${BGP}/config/set-local-pref`),
      med: entry.number(`${BGP}/config/set-med`),
      // Without a number the device prepends its own, which the kind cannot say: it refuses AS 0.
      prepend: (asn ?? count) === undefined ? undefined : { asn: asn ?? 0, count: count ?? 1 },
    }),
    action: entry.value(RESULT) === "ACCEPT_ROUTE" ? "accept" : "reject",
  };
}

function setStatement(
  { root, existing }: ResourceRequest<PolicySpec>,
  policy: ConfigNode,
  statement: PolicyStatement,
): void {
  const { name, match: { prefixList, protocol } = {}, set = {}, action } = statement;
  const entry = ownedEntry(policy, STATEMENTS, { name });
  if (prefixList !== undefined)
    root.for("statements").at(PREFIX_SETS, prefixList).require(`prefix list ${prefixList}`, "config/name");
  if (existing !== undefined && problemOf(entry) === undefined && isSameSpec(readStatement(entry), statement)) {
    restate(entry);
    return;
  }
  entry.set(PREFIX_SET, prefixList);
  const source = protocol && SOURCES[protocol];
  if (entry.supports(PROTOCOL)) entry.set(PROTOCOL, source);
  else for (const leaf of ["identifier", "name"]) entry.set(`${INSTANCE}/protocol-${leaf}`, source);
  entry.set(`${BGP}/config/set-local-pref`, set.localPreference);
  entry.set(`${BGP}/config/set-med`, set.med);
  if (set.med !== undefined && entry.supports(`${BGP}/config/set-med-action`))
    entry.set(`${BGP}/config/set-med-action`, "SET");
  entry.set(`${PREPEND}/asn`, set.prepend?.asn);
  entry.set(`${PREPEND}/repeat-n`, set.prepend?.count);
  entry.set(RESULT, `${action.toUpperCase()}_ROUTE`);
}

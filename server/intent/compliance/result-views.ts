/** Adds the owners and the origin to the violations of a check. */
import type { DeviceResultView, ViolationView } from "../../../contract/api/compliance/views.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { compareNatural, sortNaturally } from "../../../model/natural-order.ts";
import { RULE_PREFIX, type Violation } from "../../../services/documents/rules/rule-types.ts";
import { ownersOf } from "../queries/query-rows.ts";
import { type DeviceCheck, type FleetCheck, type RuleCheck, violationId } from "./check-fleet.ts";
import type { ComplianceChecks } from "./compliance-checks.ts";
import { revisionFacts } from "../history/revision-facts.ts";
import { OriginFinder } from "./violation-origins.ts";
import { waiverViewer } from "./waiver-views.ts";

interface ListedViolation extends Violation {
  readonly device: { readonly id: string };
  readonly node: { readonly subtrees: readonly string[] };
}

interface ListedResult extends DeviceCheck {
  readonly violations: readonly ListedViolation[];
  readonly omitted: number | undefined;
}

const MAX_LISTED = 20_000;

/** For each rule of the check, in its order. Only a violation that `desired` has too can be traced to a revision. */
export async function resultViews(
  checks: ComplianceChecks,
  check: FleetCheck,
  desired: FleetCheck,
): Promise<readonly (readonly DeviceResultView[])[]> {
  const { store } = checks.context;
  const { revision } = check;
  const most = listedEach(check.rules);
  const rules = check.rules.map(({ rule, results }) => ({ rule, results: results.map((each) => listed(each, most)) }));
  const owners = await ownersOf(
    store,
    revision,
    rules.flatMap(({ results }) => results.flatMap(({ violations }) => violations)),
  );
  const ruleRevisions = new Map((await store.definitions({ revision })).map((each) => [each.name, each.revision]));
  const finder = new OriginFinder(checks, desired);
  const reads = new Map(check.devices.map(({ record, running }) => [record.id, running?.read]));
  const facts = new Map<number, Introduced>();
  const all: DeviceResultView[][] = [];
  for (const { rule, results } of rules) {
    const origins = await finder.origins(rule, alsoIn(desired, rule, results));
    for (const origin of origins.values())
      if ("revision" in origin && !facts.has(origin.revision))
        facts.set(origin.revision, await introduced(store, origin.revision));
    const ruleRevision = ruleRevisions.get(RULE_PREFIX + rule.name) ?? 0;
    const waiverView = await waiverViewer(checks.context, rule, revision);
    const viewOf = (violation: ListedViolation): ViolationView => {
      const { device, path, text, message, waiver } = violation;
      const origin = origins.get(violationId(device.id, violation));
      const known = origin && "revision" in origin ? facts.get(origin.revision) : undefined;
      return {
        ...{ path, text, message, owners: [...(owners.get(violation) ?? [])].sort(compareNatural) },
        introduced: known && { ...known, ...(known.revision < ruleRevision && { beforeRule: true }) },
        untraced: origin && "reason" in origin ? origin : undefined,
        waiver: waiver && waiverView(waiver),
      };
    };
    all.push(
      results.map(({ id, device, result, reason, violations, omitted }) => ({
        device,
        version: reads.get(id)?.version,
        readAt: reads.get(id)?.readAt,
        result,
        reason,
        violations: violations.map(viewOf),
        omitted,
      })),
    );
  }
  return all;
}

/** Keeps the violations that `desired` has with the same value. */
function alsoIn(
  desired: FleetCheck,
  rule: RuleCheck["rule"],
  results: readonly ListedResult[],
): readonly ListedResult[] {
  const keyOf = (device: string, violation: Violation): string => violationId(device, violation) + violation.message;
  const found = desired.rules.find((each) => each.rule.name === rule.name)?.results ?? [];
  const keys = new Set(found.flatMap(({ id, violations }) => violations.map((each) => keyOf(id, each))));
  return results.map((result) => ({
    ...result,
    violations: result.violations.filter((each) => keys.has(keyOf(result.id, each))),
  }));
}

/** How many violations one result may list. */
function listedEach(rules: readonly RuleCheck[]): number {
  const counts = rules
    .flatMap(({ results }) => results.map(({ violations }) => violations.length))
    .sort((a, b) => a - b);
  let left = MAX_LISTED;
  for (const [index, count] of counts.entries()) {
    const share = Math.floor(left / (counts.length - index));
    if (count > share) return Math.max(1, share);
    left -= count;
  }
  return Infinity;
}

/** Those without a waiver come first. */
function listed(check: DeviceCheck, most: number): ListedResult {
  const sorted = sortNaturally(check.violations, ({ path }) => path).sort(
    (a, b) => Number(a.waiver !== undefined) - Number(b.waiver !== undefined),
  );
  const violations = sorted.slice(0, most).map((each) => {
    const subtrees = each.kind === "missing" ? [] : (check.subtrees.get(each.path) ?? [each.path]);
    return { ...each, device: { id: check.id }, node: { subtrees } };
  });
  return { ...check, violations, omitted: sorted.length > most ? sorted.length - most : undefined };
}

type Introduced = NonNullable<ViolationView["introduced"]>;

async function introduced(store: GraphStore, revision: number): Promise<Introduced> {
  const { time, plan, author, agent, requestedBy, title, approvers = [] } = await revisionFacts(store, revision);
  return {
    revision,
    time,
    cause: (await store.revision(revision))?.cause.kind,
    plan,
    author,
    agent,
    requestedBy,
    title,
    approvers,
  };
}

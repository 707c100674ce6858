/** What each rule says of a revision body. */
import type { ComplianceFinding } from "../../../plan/documents/compliance-findings.ts";
import { compareNatural } from "../../../model/natural-order.ts";
import { addedViolations, newDoubt } from "../../../analysis/compliance/added-violations.ts";
import { noWrites } from "../../../analysis/compliance/device-change.ts";
import { appliesTo } from "../../../analysis/compliance/evaluate-rule.ts";
import type { DesiredState, RevisionBody } from "../../../services/desired-state.ts";
import { definitionsAfter } from "../../../services/ownership/basis.ts";
import { CONFIG_PREFIX } from "../../../services/resources/resource-documents.ts";
import { judgedChanges } from "./plan-gate-devices.ts";
import { type RuleContext, judgedDevices } from "./rule-readers.ts";
import { rulesAmong } from "./stored-rules.ts";
import { inTurns } from "../../../runtime/in-turns.ts";

export interface RuleVerdict {
  readonly rule: string;
  readonly findings: readonly ComplianceFinding[];
  /** Those of `findings` whose node has a field that the rule needs and Tenure cannot read. */
  readonly unread: readonly ComplianceFinding[];
  /** The rule is `unique`, and the body gives a node a value that it did not have. */
  readonly takesValues: boolean;
}

/**
 * Applies the rules as they are after the body, and leaves out those with nothing to say. `state` may lack devices.
 * `now` is in epoch milliseconds.
 */
export async function ruleVerdicts(
  context: RuleContext,
  state: DesiredState,
  body: RevisionBody,
  now: number,
): Promise<readonly RuleVerdict[]> {
  const { store } = context;
  const configs = [...body.definitions.map(({ name }) => name), ...(body.removedDefinitions ?? [])]
    .filter((name) => name.startsWith(CONFIG_PREFIX))
    .map((name) => name.slice(CONFIG_PREFIX.length));
  const writes = new Map(
    body.devices.flatMap((each) => (each.put.length + each.remove.length > 0 ? [[each.device, each]] : [])),
  );
  const definitions = writes.size + configs.length === 0 ? [] : [...definitionsAfter(state, body).values()];
  const rules = await rulesAmong(context, definitions);
  if (rules.length === 0) return [];
  const records = new Map((await store.devices()).map((each) => [each.id, each]));
  // A providerConfig decides how the resources of its devices are read.
  if (rules.some(({ subject }) => "kind" in subject))
    for (const { id, providerConfigRef = "" } of records.values())
      if (configs.includes(providerConfigRef) && !writes.has(id)) writes.set(id, noWrites(id));
  for (const id of body.removedDevices ?? []) writes.delete(id);
  const written = [...writes.values()];
  const changes = await judgedChanges(context, { state, rules, definitions, written, records });
  const verdicts: RuleVerdict[] = [];
  for (const rule of rules) {
    const judged = changes.get(rule) ?? [];
    const takesValues = judged.some(({ taken }) => taken.length > 0);
    const changed = new Set(judged.map(({ after }) => after.device.name));
    const rest = takesValues
      ? [...records.values()].filter((each) => !changed.has(each.name) && appliesTo(rule, each))
      : [];
    const others = rest.length === 0 ? [] : await judgedDevices(context, rule, rest, state.revision);
    const findings = [
      ...(await inTurns(addedViolations(rule, judged, others, now))).map(
        ({ device, path, message, kind }): ComplianceFinding => ({
          ...{ rule: rule.name, severity: rule.severity, device, path: kind === "missing" ? "/" : path, message },
          ...(kind === "unknown" && { unknown: true }),
        }),
      ),
      ...judged.flatMap((each): readonly ComplianceFinding[] => {
        const message = newDoubt(rule, each, now);
        const device = each.after.device.name;
        return message === undefined
          ? []
          : [{ rule: rule.name, severity: "warning", device, path: "/", message, unknown: true }];
      }),
    ].sort((a, b) => compareNatural(a.device, b.device) || compareNatural(a.path, b.path));
    const undecided = new Set(
      judged.flatMap(({ after: { device, answer } }) =>
        answer.kind === "nodes" ? answer.undecided.map(({ path }) => device.name + path) : [],
      ),
    );
    const unread = findings.filter(({ device, path, unknown }) => unknown && undecided.has(device + path));
    if (takesValues || findings.length > 0) verdicts.push({ rule: rule.name, findings, unread, takesValues });
  }
  return verdicts;
}

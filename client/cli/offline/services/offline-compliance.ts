/** Applies the compliance rules of a submission to offline devices, as the server does to a plan. */
import type { Diagnostic } from "../../../../model/diagnostic.ts";
import { getOrCreate } from "../../../../model/grouped.ts";
import { withoutPauses } from "../../../../model/steps.ts";
import type { DataTree } from "../../../../model/tree.ts";
import { verdictText } from "../../../../plan/review/services/compliance-warnings.ts";
import { addedViolations, judgeChange, newDoubt } from "../../../../analysis/compliance/added-violations.ts";
import { DeviceChange, noWrites } from "../../../../analysis/compliance/device-change.ts";
import { appliesTo, evaluateRule, judgeDevice } from "../../../../analysis/compliance/evaluate-rule.ts";
import { readerOf } from "../../../../analysis/compliance/rule-answer.ts";
import { ruleErrors } from "../../../../analysis/compliance/rule-errors.ts";
import type { ComplianceRule, DeviceResult } from "../../../../services/documents/rules/rule-types.ts";
import type { DesiredState, DeviceWrites } from "../../../../services/desired-state.ts";
import type { DefinitionDocument } from "../../../../services/documents/document-types.ts";
import type { DeviceData, QueryModel } from "../../../../analysis/query/subject.ts";
import { providerConfigsOf } from "../../../../services/resources/resource-documents.ts";
import type { DeviceProfile } from "../../../../plan/device/device-profile.ts";
import type { DeviceMetadata } from "../../../../model/device-metadata.ts";

interface CompiledDevice extends Pick<DeviceData, "unmanaged"> {
  readonly name: string;
  readonly base: DataTree;
  readonly profile: DeviceProfile | undefined;
  readonly metadata: DeviceMetadata;
  readonly writes: DeviceWrites | undefined;
}

export interface OfflineRuleCheck {
  readonly rule: string;
  /** On the configuration after the services. */
  readonly results: readonly DeviceResult[];
  /** Faults of the rule, the violations that the services add, and results that are unknown. */
  readonly diagnostics: readonly Diagnostic[];
}

interface Target {
  readonly record: { readonly name: string } & Pick<DeviceMetadata, "labels">;
  readonly model: QueryModel;
  readonly change: DeviceChange;
}

/** `now` is in epoch milliseconds. */
export function offlineCompliance(
  definitions: readonly DefinitionDocument[],
  state: DesiredState,
  devices: readonly CompiledDevice[],
  now: number,
): readonly OfflineRuleCheck[] {
  const rules = definitions.flatMap(({ compliance }) => compliance ?? []);
  if (rules.length === 0) return [];
  const configs = providerConfigsOf(definitions);
  const models = new Map<DataTree, QueryModel>();
  const targets = devices.map(({ name, base, unmanaged, profile, metadata, writes }): Target => {
    const model = getOrCreate(models, base, () => ({ schema: base.schema, profile }));
    const config = configs.get(metadata.providerConfigRef ?? "")?.spec;
    const change = new DeviceChange({
      items: state.devices.get(name)?.items ?? new Map(),
      writes: writes ?? noWrites(name),
      models: { before: model, after: model },
      unmanaged,
      providerConfigs: { before: config, after: config },
    });
    return { record: { name, labels: metadata.labels }, model, change };
  });
  return rules.map((rule) =>
    checkRule(
      rule,
      targets.filter(({ record }) => appliesTo(rule, record)),
      now,
    ),
  );
}

function checkRule(rule: ComplianceRule, targets: readonly Target[], now: number): OfflineRuleCheck {
  const faults = faultsOf(rule, targets);
  if (faults.length > 0) return { rule: rule.name, results: [], diagnostics: faults };
  const changes = targets.map(({ record, change }) => withoutPauses(judgeChange(rule, record, change)));
  const whole = targets.map(({ record, change }) =>
    withoutPauses(judgeDevice(rule, record, withoutPauses(change.whole(rule.subject)).after)),
  );
  const results = evaluateRule(rule, whole, now);
  const diagnostic = (place: string, message: string, unknown: boolean, severity = rule.severity): Diagnostic => ({
    code: unknown ? "compliance-unknown" : "compliance-violation",
    severity,
    message: `${place}: ${verdictText({ rule: rule.name, ...(unknown && { unknown }) })}: ${message}`,
    places: [],
  });
  const others = whole.filter((_, index) => changes[index] === undefined);
  const added = withoutPauses(
    addedViolations(
      rule,
      changes.filter((each) => each !== undefined),
      others,
      now,
    ),
  );
  const reported = new Set(added.filter(({ kind }) => kind === "unknown").map(({ device }) => device));
  const doubts = results.flatMap(({ device, result, reason }, index) => {
    const change = changes[index];
    const doubt = result === "unknown" && !reported.has(device) ? reason : change && newDoubt(rule, change, now);
    return doubt === undefined ? [] : [diagnostic(device, doubt, true, "warning")];
  });
  const violations = added.map(({ device, kind, path, message }) =>
    diagnostic(kind === "missing" ? device : `${device} ${path}`, message, kind === "unknown"),
  );
  return { rule: rule.name, results, diagnostics: [...violations, ...doubts] };
}

/** These devices are only a sample, so a device or model family that the rule names may be absent. */
function faultsOf(rule: ComplianceRule, targets: readonly Target[]): readonly Diagnostic[] {
  const isReadable = targets.some(({ model }) => "read" in readerOf(rule.subject, model));
  if (targets.length === 0 || ("kind" in rule.subject && !isReadable)) return [];
  const devices = ["*"];
  const waivers = rule.waivers.map((each) => {
    const { path, ...rest } = each;
    return targets.some(({ record }) => appliesTo(each, record)) && path !== undefined
      ? { ...each, devices }
      : { ...rest, devices };
  });
  return ruleErrors({ ...rule, devices, waivers }, targets);
}

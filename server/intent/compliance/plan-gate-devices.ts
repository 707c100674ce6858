/** Judges the devices that a revision body writes, before and after it. */
import { digestOf } from "../../../graph/canonical-json.ts";
import { canonicalText } from "../../../graph/documents/typed-documents.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { appendTo } from "../../../model/grouped.ts";
import { inTurns } from "../../../runtime/in-turns.ts";
import { type JudgedChange, judgeChange } from "../../../analysis/compliance/added-violations.ts";
import { DeviceChange, type Sides } from "../../../analysis/compliance/device-change.ts";
import { appliesTo } from "../../../analysis/compliance/evaluate-rule.ts";
import type { DefinitionWrite, DesiredState, DeviceWrites } from "../../../services/desired-state.ts";
import type { ProviderConfig } from "../../../services/documents/document-types.ts";
import { providerConfigs } from "../changes/provider-configs.ts";
import { deviceScope } from "../../inventory/devices/import/device-scope.ts";
import { secretTestFor } from "../../inventory/secrets/secret-test.ts";
import { JudgedCache, judgedBytes } from "./judged-cache.ts";
import { type RuleContext, modelOf } from "./rule-readers.ts";
import type { StoredRule } from "./stored-rules.ts";
import type { CacheKind } from "../../base/caches.ts";
import { FleetBudget } from "../../../services/documents/rules/rule-budget.ts";

export interface GatedChange {
  readonly state: DesiredState;
  readonly rules: readonly StoredRule[];
  /** All of them, after the change. */
  readonly definitions: readonly DefinitionWrite[];
  readonly written: readonly DeviceWrites[];
  /** By id. */
  readonly records: ReadonlyMap<string, DeviceRecord>;
}

type Configs = ReadonlyMap<string, ProviderConfig>;

/** Reading resources is slow, and preflight mostly finds a device as it was when the change was compiled. */
const CHANGES: CacheKind<JudgedChange> = {
  name: "judged-changes",
  bytes: ({ before, after }) => judgedBytes(before) + judgedBytes(after),
};

/** Leaves out the devices on which the change cannot affect a rule. */
export async function judgedChanges(
  context: RuleContext,
  gated: GatedChange,
): Promise<ReadonlyMap<StoredRule, readonly JudgedChange[]>> {
  const { caches } = context;
  const { state, rules, written, records } = gated;
  const resources = rules.some(({ subject }) => "kind" in subject) ? await resourceInputs(context, gated) : undefined;
  const stored = new JudgedCache(context);
  const changes = new Map<StoredRule, JudgedChange[]>();
  const budgets = new Map(rules.map((rule) => [rule, new FleetBudget()]));
  for (const writes of written) {
    const record = records.get(writes.device);
    const applying = rules.filter((rule) => record !== undefined && appliesTo(rule, record));
    if (record === undefined || applying.length === 0) continue;
    const ref = record.providerConfigRef ?? "";
    const config = { before: resources?.configs.before.get(ref)?.spec, after: resources?.configs.after.get(ref)?.spec };
    const change = await deviceChange(context, state, { record, writes, config, rules: applying });
    const profile = context.profileOf?.(record).name;
    const stamp = resources?.stamps.get(record.id);
    const inputs = resources && digestOf(canonicalText({ stamp, record, profile, config, writes }));
    for (const rule of applying) {
      if (change?.affects(rule.subject, stored.dependsOn(rule, profile, stamp)) !== true) continue;
      const key = inputs !== undefined && "kind" in rule.subject ? `${rule.document} ${inputs}` : undefined;
      const judged =
        (key === undefined ? undefined : caches.get(CHANGES, key)) ??
        (await inTurns(judgeChange(rule, record, change, budgets.get(rule))));
      if (judged === undefined) continue;
      const isAtLimit = [judged.before, judged.after].some(({ answer }) => "limit" in answer);
      if (key !== undefined && !isAtLimit) caches.set(CHANGES, key, judged);
      appendTo(changes, rule, judged);
    }
  }
  return changes;
}

async function resourceInputs(
  context: RuleContext,
  { state, definitions, written, records }: GatedChange,
): Promise<{ readonly configs: Sides<Configs>; readonly stamps: ReadonlyMap<string, string> }> {
  const { revision } = state;
  const configsAmong = (all: Iterable<DefinitionWrite>): Promise<Configs> => {
    const stored = [...all].map((each) => ({ ...each, revision }));
    return providerConfigs({ documents: context.store.documents, definitions: () => Promise.resolve(stored) });
  };
  const devices = written.flatMap(({ device }) => records.get(device) ?? []);
  return {
    configs: { before: await configsAmong(state.definitions.values()), after: await configsAmong(definitions) },
    stamps: await new JudgedCache(context).stamps(devices, revision),
  };
}

interface WrittenDevice {
  readonly record: DeviceRecord;
  readonly writes: DeviceWrites;
  readonly config: Sides<unknown>;
  readonly rules: readonly StoredRule[];
}

async function deviceChange(
  context: RuleContext,
  { devices, revision }: DesiredState,
  { record, writes, config, rules }: WrittenDevice,
): Promise<DeviceChange | undefined> {
  const { store } = context;
  const desired = devices.get(record.id) ?? (await store.desiredDevice(record.id, { revision }));
  if (desired === undefined) return undefined;
  const subjects = rules.map(({ subject }) => subject);
  return new DeviceChange({
    items: desired.items,
    writes,
    models: {
      before: await modelOf(context, record, desired.moduleSet),
      after: await modelOf(context, record, writes.moduleSet ?? desired.moduleSet),
    },
    unmanaged: (await deviceScope(store, record.id))?.unmanaged,
    providerConfigs: config,
    secretTest: await secretTestFor(store, record.id, subjects),
  });
}

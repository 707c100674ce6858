/** Reads the nodes of a rule on stored devices. */
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import type { Schema } from "../../../model/schema.ts";
import type { JudgedDevice } from "../../../analysis/compliance/evaluate-rule.ts";
import type { QueryModel } from "../../../analysis/query/subject.ts";
import type { CompileContext } from "../../inventory/compile-context.ts";
import type { Fleet, FleetDevice } from "../queries/fleet-at.ts";
import { JudgedCache } from "./judged-cache.ts";
import type { StoredRule } from "./stored-rules.ts";

export type RuleContext = Pick<CompileContext, "store" | "caches" | "schemaOf" | "profileOf">;

const models = new WeakMap<Schema, WeakMap<object, Map<Schema | undefined, QueryModel>>>();

/** The same object for the same modules and profile, because resolved paths are cached by it. */
export async function modelOf(context: RuleContext, record: DeviceRecord, moduleSet: string): Promise<QueryModel> {
  const [schema, profile] = [await context.schemaOf(moduleSet), context.profileOf?.(record)];
  const firstSchema = record.firstModuleSet === undefined ? undefined : await context.schemaOf(record.firstModuleSet);
  const byProfile = getOrCreate(models, schema, () => new WeakMap());
  const known = getOrCreate(byProfile, profile ?? schema, () => new Map<Schema | undefined, QueryModel>());
  return getOrCreate(known, firstSchema, () => ({ schema, firstSchema, profile }));
}

export async function fleetOf(
  context: RuleContext,
  records: readonly DeviceRecord[],
  revision: number,
): Promise<Fleet> {
  const moduleSets = await context.store.moduleSetsAt({ revision });
  const devices: FleetDevice[] = [];
  for (const record of records) {
    const moduleSet = moduleSets.get(record.id)?.moduleSet;
    devices.push({ record, model: moduleSet === undefined ? undefined : await modelOf(context, record, moduleSet) });
  }
  return { revision, devices };
}

export async function judgedDevices(
  context: RuleContext,
  rule: StoredRule,
  records: readonly DeviceRecord[],
  revision: number,
): Promise<readonly JudgedDevice[]> {
  const cache = new JudgedCache(context);
  return cache.judged(rule, await fleetOf(context, records, revision), await cache.stamps(records, revision));
}

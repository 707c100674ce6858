/** The warnings that are true of every plan for a device. */
import type { DeviceDetail } from "../../../contract/api/devices/views.ts";
import { isStoreError } from "../../../graph/store-error.ts";
import {
  NOT_SAVED,
  NO_LOCK,
  NO_ROLLBACK,
  UNGUARDED_WRITE,
  WEAK_TRANSPORTS,
  lacksLocks,
  unknownManagement,
} from "../../../plan/text/device-limits.ts";
import type { CacheContext } from "../../base/caches.ts";
import { readHeader, sectionFacts } from "../../base/stored/plan-document.ts";
import { planSubject } from "../../base/stored/plan-subject.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { PlanClass } from "../../../graph/plans/plan-index.ts";

const SEARCHED_PLANS = 200;
/** Of the device. Some of them wrote nothing to it. */
const SEARCHED_WRITES = 3;

export async function withDeviceWarnings(context: CacheContext, detail: DeviceDetail): Promise<DeviceDetail> {
  const { commitClass, discovery, tls } = detail;
  const warnings = [
    ...(commitClass === "direct" ? [NO_ROLLBACK.text] : []),
    ...(commitClass !== "read-only" && discovery?.saved === false ? [NOT_SAVED.text] : []),
    ...(commitClass === "read-only" ? [] : await lockWarnings(context, detail).catch(unlessDamaged)),
    ...WEAK_TRANSPORTS.flatMap(([mode, text]) => (tls?.mode === mode ? text : [])),
    ...(await managementWarnings(context, detail).catch(unlessDamaged)),
  ];
  return warnings.length === 0 ? detail : { ...detail, warnings };
}

/** Newest first. Only the latest plans of the network are searched. */
async function* plansFor(context: CacheContext, device: string, planClass: PlanClass): AsyncIterable<PlanRecord> {
  let searched = 0;
  for (const { plan } of (await context.store.planIndex()).classes.newestFirst(planClass)) {
    searched += 1;
    if (searched > SEARCHED_PLANS) return;
    if ((await planSubject(context, plan)).devices.includes(device)) yield plan;
  }
}

/** Where the protocol has locks or entity-tags, only a write shows whether they work. */
async function lockWarnings(context: CacheContext, { id, name, provider }: DeviceDetail): Promise<readonly string[]> {
  if (lacksLocks(provider)) return [NO_LOCK];
  let searched = 0;
  for await (const { plan, operations } of plansFor(context, name, "written")) {
    const outcomes = operations === 0 ? [] : await context.store.outcomes(plan);
    const outcome = outcomes.find(({ device }) => device === id)?.outcome;
    if (outcome?.kind === "applied") return outcome.warnings?.includes(UNGUARDED_WRITE) === true ? [NO_LOCK] : [];
    searched += 1;
    if (searched === SEARCHED_WRITES) break;
  }
  return [];
}

/** Only planning knows the session's address and user, so this is the finding of the last plan with operations for the device. */
async function managementWarnings(context: CacheContext, { id, name }: DeviceDetail): Promise<readonly string[]> {
  for await (const plan of plansFor(context, name, "with-operations")) {
    const section = (await readHeader(context.store, plan.digest)).sections[name];
    const facts = section === undefined ? undefined : await sectionFacts(context, section);
    if (facts?.device !== id || facts.operations === 0) continue;
    const { text } = unknownManagement(facts.unidentified);
    return facts.unidentified.length === 0
      ? []
      : [`${text}; check that each plan keeps management access (found by plan ${plan.plan})`];
  }
  return [];
}

/** A pruned or damaged plan must not hide the device. */
function unlessDamaged(error: unknown): readonly string[] {
  if (isStoreError(error) && error.code.startsWith("document-")) return [];
  throw error;
}

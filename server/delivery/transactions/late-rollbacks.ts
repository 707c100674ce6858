/**
 * A device can acknowledge a confirm and keep its timer. Nothing shows that during the transaction, so the first
 * comparison after the timer's end looks for it.
 */
import { loadTree } from "../../../graph/documents/content-trees.ts";
import { entriesFor, sharedDocument } from "../../../graph/documents/shared-documents.ts";
import { readObservation } from "../../../graph/documents/typed-documents.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import { deviceOfPlan, endFact, recordFact } from "../../../graph/plans/plan-facts.ts";
import { writeFacts } from "../../../graph/plans/write-facts.ts";
import { touchedBy } from "../../../plan/apply/touched.ts";
import { heldState } from "../../../plan/apply/verify-change.ts";
import { storedSection } from "../../base/stored/plan-document.ts";
import { type PlanContents, appliedDevices, unlessPruned } from "../../base/stored/stored-plan.ts";
import { compareStoredRead } from "../../inventory/devices/comparable-goal.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { rollbackDeadline } from "../../inventory/transactions/device-progress.ts";
import { loadSectionBase } from "../../inventory/transactions/section-base.ts";

const SEARCHED_PLANS = 1000;

/** For a read that shows drift. Call it before the result of the comparison is recorded. */
export async function noteRollbacks(
  context: ServerContext,
  device: string,
  observation: string | undefined,
): Promise<void> {
  const { store } = context;
  if (observation === undefined) return;
  const known = (await writeFacts(store, "RolledBack")).filter((each) => each.device === device);
  for (const id of new Set([...known.map(({ plan }) => plan), ...(await plansToCheck(context, device))])) {
    const plan = (await store.plan(id))?.plan;
    const name = plan && (await unlessPruned(rolledBackDevice(context, plan, device, observation)));
    if (name === undefined) await endFact(store, deviceOfPlan(id, device), "RolledBack");
    else await recordFact(store, deviceOfPlan(id, device), "RolledBack", rollbackText(name));
  }
}

function rollbackText(name: string): string {
  return `it has lost the change since its confirm, perhaps to its rollback timer. To send it again, run: tenure plan create --device ${name} --direction enforce`;
}

/** The plans whose timers have ended since the device was last compared. */
async function plansToCheck({ store, timing }: ServerContext, device: string): Promise<readonly string[]> {
  const comparedAt = store.running.reads.all.get(device)?.comparedAt;
  if (comparedAt === undefined) return [];
  const { now } = store.clock.history();
  const plans: string[] = [];
  for (const { plan, latest } of (await store.planIndex()).classes.newestFirst("written").take(SEARCHED_PLANS)) {
    const timerEnd = rollbackDeadline(timing, Date.parse(latest.time));
    const hasJustEnded = Date.parse(comparedAt) < timerEnd && timerEnd <= now;
    if (hasJustEnded && plan.operations > 0 && plan.isProcedure !== true) plans.push(plan.plan);
  }
  return plans;
}

/** The device's name, if it applied the plan under a timer, and is back in its previous state against desired state. */
async function rolledBackDevice(
  context: ServerContext,
  plan: PlanRecord,
  device: string,
  observation: string,
): Promise<string | undefined> {
  const { store } = context;
  const { sections = [], options } = await sharedDocument<Partial<PlanContents>>(context.read, plan.contents);
  const [own] = entriesFor(sections, [device]);
  if (own === undefined || own.operations === 0 || options?.test !== undefined) return undefined;
  const section = await storedSection(store, own.section);
  const read = await readObservation(context.read, observation);
  if (section.write?.commitClass === "direct" || section.moduleSet !== read.moduleSet) return undefined;
  const base = await loadSectionBase(context.read, await context.schemaOf(read.moduleSet), section);
  const tree = await loadTree(context.read, base.schema, read.content, base.planned);
  if (heldState(base, { tree, basicMode: read.basicMode }) !== "previous") return undefined;
  const drift = (await compareStoredRead(context, observation, await store.currentRevision()))?.operations ?? [];
  const isLost = drift.some(touchedBy(base.operations)) && (await appliedDevices(store, plan.plan)).has(device);
  return isLost ? (await context.device(device)).name : undefined;
}

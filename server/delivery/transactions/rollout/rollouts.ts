/** The server's part of a rollout: its schedule at the start, and the outcomes of skipped devices at the end. */
import type { PlanAttempt, RolloutActivities, RolloutEnd } from "../../../../contract/activities/fleet.ts";
import { cutOutcomes, notApplied } from "../../../../contract/temporal/cut-outcomes.ts";
import { chunksOf } from "../../../../contract/list.ts";
import { unreadMessage } from "../../../../contract/planned-devices.ts";
import type { TransactionRecord } from "../../../../contract/transaction-record.ts";
import { DEFAULT_MAX_DEVICES, attemptId } from "../../../../contract/workflows.ts";
import type { NamedDevice } from "../../../../contract/workflows/fleet.ts";
import { loadList, storeList } from "../../../../graph/documents/stored-list.ts";
import { planScope } from "../../../base/stored/plan-scope.ts";
import { planContents, revisionBody } from "../../../base/stored/stored-plan.ts";
import { storedRollout } from "./stored-rollout.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { recordOutcomes } from "../record-outcomes.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import { POLL_MS, type StepRuntime } from "../../../base/step-runtime.ts";
import { CALENDAR_PREFIX } from "../../../../services/documents/calendars/calendar-types.ts";
import { storedCalendars } from "../../calendars/stored-calendars.ts";

export function rolloutSteps(context: ServerContext, runtime: StepRuntime): RolloutActivities {
  const { store } = context;
  return {
    attemptDevices: (attempt) => attemptDevices(store, attempt),
    scheduleRollout: (attempt) => scheduleRollout(store, attempt),

    forgetFinished: ({ plan }) => forgetFinished(store, plan),

    async concludeRollout({ reason, ...attempt }) {
      while (transactionsOf(store, attempt.plan).some(({ concluded }) => concluded !== true))
        await runtime.sleep(POLL_MS);
      await recordSkipped(context, attempt, reason);
      await forgetFinished(store, attempt.plan);
      return rolloutEnd(store, attempt);
    },
  };
}

function transactionsOf(store: GraphStore, plan: string): readonly TransactionRecord[] {
  return store.transactions.list().filter((record) => record.plan === plan);
}

/** One stays, so that the supervisor can end the plan if its workflow is terminated. */
async function forgetFinished(store: GraphStore, plan: string): Promise<void> {
  const finished = transactionsOf(store, plan).filter(isFinished).slice(0, -1);
  await Promise.all(finished.map(({ transaction }) => store.transactions.forget(transaction)));
}

function isFinished({ concluded, recovered, devices }: TransactionRecord): boolean {
  return concluded === true && recovered !== true && Object.values(devices).every(({ recorded }) => recorded === true);
}

async function planOf(store: GraphStore, { plan }: PlanAttempt): Promise<PlanView> {
  const view = await store.plan(plan);
  if (view === undefined) throw new RefusedError(`there is no plan ${plan}`, []);
  return view;
}

export async function attemptDevices(store: GraphStore, attempt: PlanAttempt): Promise<readonly NamedDevice[]> {
  const { sections } = await planContents(store, (await planOf(store, attempt)).plan);
  const retried = attempt.retry && new Set(await loadList(store, attempt.retry.devices));
  const names = new Map((await store.everyDevice()).map(({ id, name }) => [id, name]));
  return sections
    .filter(({ device }) => retried?.has(device) ?? true)
    .map((each) => ({ ...each, name: names.get(each.device) ?? each.device }));
}

async function scheduleRollout(
  store: GraphStore,
  attempt: PlanAttempt,
): ReturnType<RolloutActivities["scheduleRollout"]> {
  const { plan } = await planOf(store, attempt);
  const rollout = await storedRollout(store, plan);
  const { batches = [[]], canary = false, waitSeconds = 0, maxFailures } = rollout ?? {};
  const places = new Map(batches.flatMap((ids, batch) => ids.map((id, place) => [id, { batch, place }] as const)));
  const devices = await attemptDevices(store, attempt);
  // Devices without changes are only checked, at the end.
  const last = { batch: batches.length - 1, place: places.size };
  const queue = devices
    .map((device) => ({ device, ...(places.get(device.device) ?? last) }))
    .sort((a, b) => a.batch - b.batch || a.place - b.place)
    .map(({ device, batch }) => ({ ...device, batch }));
  const terms = { devices: queue.length, batches: batches.length, canary, waitSeconds, maxFailures };
  return {
    schedule: {
      ...terms,
      queue: await storeList(store, queue),
      ...((await meetsCalendars(store, plan)) && { hasCalendars: true }),
    },
    devices: await storeList(
      store,
      planScope(await planContents(store, plan)).map(({ device }) => device),
    ),
  };
}

/** The plan's own calendars count, because its revision is committed before its first write. */
async function meetsCalendars(store: GraphStore, { body }: PlanView["plan"]): Promise<boolean> {
  if ((await storedCalendars(store)).length > 0) return true;
  const { definitions = [] } = (await revisionBody(store, body)) ?? {};
  return definitions.some(({ name }) => name.startsWith(CALENDAR_PREFIX));
}

/** A device that a retry did not reach keeps the outcome of its earlier transaction. */
async function recordSkipped(context: ServerContext, attempt: PlanAttempt, reason: string): Promise<void> {
  const { store } = context;
  const view = await planOf(store, attempt);
  const { unreachable } = await planContents(store, view.plan);
  const known = await store.outcomes(attempt.plan);
  const reached = new Set(known.filter(({ transaction }) => transaction !== undefined).map(({ device }) => device));
  const skipped = (await attemptDevices(store, attempt)).filter(({ device }) => !reached.has(device));
  const remedy = `tenure plan retry ${attempt.plan}`;
  const outcomes = [
    ...skipped.map(({ device }) => notApplied(device, `not started: ${reason}`, { code: "not-started", remedy })),
    ...(attempt.retry === undefined
      ? unreachable.map((each) => notApplied(each.device, unreadMessage(each), { code: "unreachable" }))
      : []),
  ];
  await recordOutcomes(context, view, { outcomes, revision: undefined, retry: attempt.retry?.id });
}

async function rolloutEnd(store: GraphStore, attempt: PlanAttempt): Promise<RolloutEnd> {
  const retried = attempt.retry && new Set(await loadList(store, attempt.retry.devices));
  // An outcome that names a transaction is not journalled again with the state of the plan.
  const outcomes = (await store.outcomes(attempt.plan))
    .filter(({ device }) => retried?.has(device) ?? true)
    .map(({ device, outcome, transaction = attemptId(attempt) }) => ({ ...outcome, device, transaction }));
  const applied = outcomes.filter(({ kind }) => kind === "applied");
  const failed = outcomes.filter(({ kind }) => kind !== "applied");
  const [first = []] = chunksOf(cutOutcomes([...failed, ...applied].slice(0, DEFAULT_MAX_DEVICES)));
  return { applied: applied.length, failed: failed.length, outcomes: first };
}

/** Opens a transaction in the transaction journal: a new one, or one that version 0.1 left unfinished. */
import type { BeginResult, Participant } from "../../../contract/activities/transaction.ts";
import type { DeviceProgress } from "../../../contract/transaction-record.ts";
import { workflowId } from "../../../contract/workflows.ts";
import type {
  ApplyTransactionInput,
  TransactionDevice,
  TransactionTiming,
} from "../../../contract/workflows/transaction.ts";
import { rollbackDeadline } from "../../inventory/transactions/device-progress.ts";
import { approvalRefusal } from "./fence.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { LegacyTransaction } from "../../../graph/transactions/legacy-locks.ts";
import { longestTiming } from "../../../plan/documents/health-check.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import { isPrefixStatement } from "../../../plan/state/stated-losses.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { withLinkGroups } from "./link-groups.ts";
import { contentsOf } from "./record-outcomes.ts";
import { entriesFor } from "../../../graph/documents/shared-documents.ts";
import { planContents } from "../../base/stored/stored-plan.ts";
import { isAlreadyOnDevice } from "../../../plan/finding.ts";
import { storedSection } from "../../base/stored/plan-document.ts";
import { updateIfPossible } from "../../inventory/dialects/update-dialect.ts";
import { sectionsInUse } from "../../inventory/dialects/present-section.ts";
import {
  type OpenedDevice,
  type PlanTerms,
  earlierOutcomes,
  withStateReports,
} from "../../intent/state/state-subjects.ts";

export function participantOf(progress: DeviceProgress): Participant {
  const { device, reference, commitClass, operations, health, stateTiming, stateReport, witnessReports } = progress;
  const witnesses = witnessReports?.map((each) => ({
    device: each.device,
    name: each.name,
    checked: each.checked,
    prefixes: each.prefixes,
    isDefault: each.isDefault,
  }));
  return {
    device,
    name: reference.name,
    commitClass,
    operations,
    health,
    linkGroup: progress.linkGroup,
    ...(stateTiming && {
      stateTiming,
      checksState: stateReport?.checked,
      statePrefixes: stateReport?.prefixes,
      witnesses,
      ...(stateReport?.reach && { hasReach: true as const }),
      ...(stateReport?.expectLoss?.every(isPrefixStatement) === false && {
        sharesLosses: true as const,
      }),
    }),
    timeouts: reference.timeouts,
    site: reference.site,
  };
}

/** Anybody who reaches Temporal can start a workflow, so its input is checked against the approved plan. */
export async function beginTransaction(
  context: ServerContext,
  input: ApplyTransactionInput,
  parent: string,
): Promise<BeginResult> {
  const { store } = context;
  const { transaction } = input;
  const refusal = await approvalRefusal(store, input, input.timing.zone);
  if (refusal !== undefined)
    return { kind: refusal.code === "expired" ? "expired" : "aborted", reason: refusal.message };
  if (!(await isPartOfPlan(context, input)))
    return { kind: "aborted", reason: `transaction ${transaction} is not part of plan ${input.plan}` };
  for (const { device } of input.devices) await updateIfPossible(context, device);
  await openTransaction(context, input, { parent });
  if ((await store.decision(transaction)) !== undefined)
    await store.transactions.decide({ transaction, value: "abort", deadline: undefined });
  const { devices } = store.transactions.get(transaction);
  const participants = input.devices.flatMap(({ device }) => devices[device] ?? []).map(participantOf);
  const tested = input.test === undefined ? undefined : input.devices[0];
  if (tested === undefined) return { kind: "open", participants };
  const { write } = JSON.parse(await context.read(tested.section)) as Pick<PlanSection, "write">;
  return { kind: "open", participants: participants.map((each) => ({ ...each, isSaved: write?.saving === "saved" })) };
}

async function isPartOfPlan(context: ServerContext, input: ApplyTransactionInput): Promise<boolean> {
  const view = await context.store.plan(input.plan);
  if (view === undefined || (input.body !== undefined && input.body !== view.plan.body)) return false;
  const { sections, options } = await contentsOf(context, view.plan.contents);
  const identity = ({ device, section, operations }: TransactionDevice): string => `${device} ${section} ${operations}`;
  const planned = new Set(
    entriesFor(
      sections,
      input.devices.map(({ device }) => device),
    ).map(identity),
  );
  return (
    (input.test === undefined) === (options.test === undefined) &&
    (input.unrelated === "refuse" || options.unrelated === "allow") &&
    input.devices.every((each) => planned.has(identity(each)))
  );
}

interface Opening {
  readonly parent: string;
  readonly known?: (device: TransactionDevice) => Partial<DeviceProgress>;
}

async function openTransaction(
  context: ServerContext,
  input: ApplyTransactionInput,
  { parent, known }: Opening,
): Promise<void> {
  const { devices: targets, keys: _keys, ...header } = input;
  const opened: OpenedDevice[] = [];
  const walk = input.test === "walk" ? await approvedWalk(context, input.plan) : undefined;
  for (const target of await sectionsInUse(context, targets)) {
    const { device, section, operations } = target;
    const stored = await storedSection(context.store, section);
    const { write, checks, state, takesDown, deletedPrefixes } = stored;
    const savesOnly = input.direction === "change" && write?.saving === "saved" && isAlreadyOnDevice(stored);
    const reference = await context.referenceOf(await context.device(device));
    // No command of a walk has a rollback timer.
    const commitClass = walk === undefined ? (write?.commitClass ?? "two-phase") : "direct";
    const baseline = checks && (await earlierOutcomes(context.store, input.plan)).get(device)?.baseline;
    const progress: DeviceProgress = {
      device,
      section,
      operations,
      reference,
      commitClass,
      ...(savesOnly && { savesOnly }),
      ...(walk !== undefined && { walk }),
      ...(checks && { health: longestTiming(checks) }),
      ...(baseline !== undefined && { baseline }),
      state: "intended",
      commits: 0,
      ...known?.(target),
    };
    opened.push({
      progress,
      ...(takesDown && { takesDown }),
      ...(checks && { checks }),
      ...(state && { state }),
      ...(deletedPrefixes && { deletedPrefixes }),
    });
  }
  // Neither a device test nor recovery compares state.
  const terms = input.test === undefined && known === undefined ? await planTerms(context, input) : undefined;
  const all =
    terms === undefined
      ? opened.map(({ progress }) => progress)
      : withLinkGroups(await withStateReports(context.store, input.plan, opened, terms), terms.neighborhood);
  const devices = Object.fromEntries(all.map((progress) => [progress.device, progress]));
  const decided = known === undefined ? undefined : await context.store.decision(input.transaction);
  await context.store.transactions.open({
    ...header,
    parent,
    devices,
    openedAfter: context.store.journal.last.n,
    ...(decided && { decision: decided.value }),
  });
}

async function approvedWalk({ store }: ServerContext, plan: string): Promise<string | undefined> {
  const view = await store.plan(plan);
  return view && (await planContents(store, view.plan)).options.test?.walk?.document;
}

async function planTerms({ store }: ServerContext, { plan, timing }: ApplyTransactionInput): Promise<PlanTerms> {
  const view = await store.plan(plan);
  const { options, neighborhood } = view === undefined ? {} : await planContents(store, view.plan);
  const decisionMs = timing.confirmWindowMs - timing.reserveMs;
  const { expectLoss, expectGain } = options ?? {};
  return { expectLoss, expectGain, ...(neighborhood && { neighborhood }), decisionMs };
}

/** Opens a transaction whose workflow ended without having opened it, so that recovery can finish it. */
export async function adoptTransaction(
  context: ServerContext,
  input: ApplyTransactionInput,
  { parent, commits }: Pick<Opening, "parent"> & Pick<LegacyTransaction, "commits">,
): Promise<void> {
  const isConfirmed = (await context.store.decision(input.transaction))?.value === "confirm";
  const rollbackBy = rollbackDeadline(input.timing, context.store.transactions.now());
  const latest = new Map(commits.map(({ device, persistId }) => [device, persistId]));
  const known = ({ device, operations }: TransactionDevice): Partial<DeviceProgress> => {
    const commitId = latest.get(device);
    const pending = commitId === undefined ? undefined : { commitId, rollbackBy, edited: true };
    if (isConfirmed && operations > 0)
      return { ...pending, state: "verified", commits: 1, commit: "effective", confirm: "unanswered" };
    return pending === undefined ? {} : { ...pending, state: "sent", commits: 1, commit: "unanswered" };
  };
  await openTransaction(context, input, { parent, known });
}

/** Version 0.1 named a transaction `PLAN` (all-or-nothing) or `PLAN/DEVICE` (per-device). */
export async function adoptLegacyTransaction(
  context: ServerContext,
  { transaction, commits }: LegacyTransaction,
  timing: TransactionTiming,
): Promise<void> {
  const [plan = "", only] = transaction.split("/");
  const view = await context.store.plan(plan);
  if (view === undefined) return;
  const { sections } = await contentsOf(context, view.plan.contents);
  const devices = sections.filter(({ device }) => only === undefined || device === only);
  const input = await inputOf(context, view, { transaction, timing, devices });
  const body = only === undefined ? view.plan.body : undefined;
  await adoptTransaction(context, { ...input, body }, { parent: workflowId.planAndApply(plan), commits });
}

type PlanPart = Pick<ApplyTransactionInput, "transaction" | "timing" | "devices">;

/** Opens a transaction that no workflow began. It does not change desired state. */
export async function adoptPlanDevices(
  context: ServerContext,
  view: PlanView,
  part: PlanPart,
  known: NonNullable<Opening["known"]>,
): Promise<void> {
  const parent = workflowId.planAndApply(view.plan.plan);
  await openTransaction(context, await inputOf(context, view, part), { parent, known });
}

async function inputOf(context: ServerContext, view: PlanView, part: PlanPart): Promise<ApplyTransactionInput> {
  const { plan, digest, author: actor, direction, contents } = view.plan;
  const { unrelated } = (await contentsOf(context, contents)).options;
  return { ...part, plan, digest, actor, direction, unrelated, keys: [], body: undefined };
}

/** Picks up addresses, credentials and profiles that changed since the transaction was opened. */
export async function refreshReferences(context: ServerContext, transaction: string): Promise<void> {
  const devices: Record<string, Partial<DeviceProgress>> = {};
  const { concluded, devices: open } = context.store.transactions.get(transaction);
  for (const { device, recorded, reference: known } of Object.values(open)) {
    if (recorded === true) continue;
    const present = await context.referenceOf(await context.device(device));
    // A quarantined device may have moved to another dialect. Recovery still reads it with that of its section.
    const { moduleSet, announcement } = present.provider === "cli" && concluded === true ? known : present;
    const reference = { ...present, moduleSet, announcement };
    if (JSON.stringify(reference) !== JSON.stringify(known)) devices[device] = { reference };
  }
  if (Object.keys(devices).length > 0) await context.store.transactions.update(transaction, { devices });
}

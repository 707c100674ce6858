/**
 * Whether a device still holds the changes that it has applied. It loses an unsaved change in a reboot. It can also
 * acknowledge a confirm and keep its timer, which only a read after the timer's end shows.
 */
import { itemsOf } from "../../../codec/items.ts";
import type { ObservationDocument } from "../../../contract/documents.ts";
import type { TransactionTiming } from "../../../contract/workflows/transaction.ts";
import { loadTree } from "../../../graph/documents/content-trees.ts";
import { readObservation } from "../../../graph/documents/typed-documents.ts";
import { deviceOfPlan, endFact, recordFact } from "../../../graph/plans/plan-facts.ts";
import { plansWithFact } from "../../../graph/plans/write-facts.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { type Item, itemsEqualButTypes } from "../../../model/item.ts";
import type { DataTree } from "../../../model/tree.ts";
import { touchedBy } from "../../../plan/apply/touched.ts";
import { heldState, verifyExpected } from "../../../plan/apply/verify-change.ts";
import { writtenSecrets } from "../../../plan/device/secrets/written-secrets.ts";
import { operationsFromDocuments } from "../../../plan/documents/operation-json.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import { isAdoptedDrift } from "../../../plan/finding.ts";
import { appliedDevices, unlessPruned } from "../../base/stored/stored-plan.ts";
import { compareStoredRead } from "../../inventory/devices/comparable-goal.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { rollbackDeadline } from "../../inventory/transactions/device-progress.ts";
import { inheritUnsaved } from "../../inventory/transactions/save-state.ts";
import { loadSectionBase } from "../../inventory/transactions/section-base.ts";
import { type DeviceSection, loadBeside, meets, placeOf, placesOf, sectionFor } from "./section-read.ts";

const SEARCHED_PLANS = 1000;
const ROLLED_BACK = "since its confirm, perhaps to its rollback timer";
const NEVER_SAVED = "before it was saved, perhaps in a reboot";
const NOT_KEPT = "did not keep it, and desired state no longer has it";
const UNDONE = "and desired state no longer have it";
const NOT_COMPARABLE = "changed its modules before it was saved, and they do not show whether it kept the change";

export interface DeviceRead {
  readonly device: string;
  /** Its digest. */
  readonly observation: string;
  /** The read matches desired state. */
  readonly isInSync?: boolean;
}

interface Holding {
  /** `lost`: desired state still has what the device lacks. `dropped`: neither has it. `unknown`: new modules hide it. */
  readonly kind: "held" | "lost" | "dropped" | "unknown";
  /** The device is as before the change. */
  readonly isPrevious: boolean;
}

/** Judges the unsaved and the lost changes of the device. Call it before a save or a comparison of the read is recorded. */
export async function reviewWrites(context: ServerContext, read: DeviceRead): Promise<void> {
  const { store } = context;
  const { device } = read;
  const lost = await plansWithFact(store, "Lost", device);
  for (const plan of new Set([...lost, ...(await plansWithFact(store, "Unsaved", device))])) {
    const holding = await unlessPruned(holdingOf(context, plan, read));
    if (holding?.kind === "lost") await recordLoss(context, plan, device, NEVER_SAVED);
    else if (holding?.kind === "unknown") await recordDrop(context, plan, device, NOT_COMPARABLE);
    else if (holding?.kind === "dropped") {
      // A later change may replace an unsaved one, and a procedure undoes its temporary steps.
      const isUndone = holding.isPrevious && (await store.plan(plan))?.plan.step === undefined;
      if (lost.includes(plan)) await recordDrop(context, plan, device, NOT_KEPT);
      else if (isUndone) await recordDrop(context, plan, device, UNDONE);
    } else if (lost.includes(plan) && (holding !== undefined || read.isInSync === true)) {
      await inheritUnsaved(store, plan, device);
      await endFact(store, deviceOfPlan(plan, device), "Lost");
    }
  }
}

/** For a read that shows drift, before its comparison is recorded. Only the first after a timer's end can blame it. */
export async function findRollbacks(context: ServerContext, read: DeviceRead): Promise<void> {
  const { store, timing } = context;
  const { device } = read;
  const comparedAt = store.running.reads.all.get(device)?.comparedAt;
  if (comparedAt === undefined) return;
  for (const { plan } of await endedTimers(store, timing, Date.parse(comparedAt))) {
    const own = await unlessPruned(sectionFor(store, plan, device));
    if (own === undefined || !hasTimer(own) || !(await appliedDevices(store, plan)).has(device)) continue;
    const holding = await unlessPruned(holdingOf(context, plan, read));
    if (holding?.kind === "lost" && holding.isPrevious) await recordLoss(context, plan, device, ROLLED_BACK);
  }
}

/** By device id, the end of the last rollback timer that has ended since `since`. */
export async function timersToCheck(
  { store, timing }: Pick<ServerContext, "store" | "timing">,
  since: number,
): Promise<ReadonlyMap<string, number>> {
  const ends = new Map<string, number>();
  for (const { plan, end } of await endedTimers(store, timing, since))
    for (const device of await appliedDevices(store, plan)) {
      const own = ends.has(device) ? undefined : await unlessPruned(sectionFor(store, plan, device));
      if (own !== undefined && hasTimer(own)) ends.set(device, end);
    }
  return ends;
}

function hasTimer({ section, options }: DeviceSection): boolean {
  return section.operations.length > 0 && section.write?.commitClass !== "direct" && options.test === undefined;
}

/** Newest first. Times are epoch milliseconds. */
async function endedTimers(
  store: GraphStore,
  timing: TransactionTiming,
  since: number,
): Promise<readonly { readonly plan: string; readonly end: number }[]> {
  const { now } = store.clock.history();
  return (await store.planIndex()).classes
    .newestFirst("written")
    .take(SEARCHED_PLANS)
    .filter(({ plan }) => plan.operations > 0 && plan.isProcedure !== true)
    .map(({ plan, latest }) => ({ plan: plan.plan, end: rollbackDeadline(timing, Date.parse(latest.time)) }))
    .filter(({ end }) => since < end && end <= now)
    .toArray();
}

/** Undefined if the read cannot be compared with the plan, or with desired state. */
async function holdingOf(context: ServerContext, plan: string, read: DeviceRead): Promise<Holding | undefined> {
  const own = await sectionFor(context.store, plan, read.device);
  // A device test undoes its own change.
  if (own === undefined || own.options.test !== undefined) return undefined;
  const observed = await readObservation(context.read, read.observation);
  const loaded = await loadBeside(context, own.section, observed);
  if (loaded === undefined)
    return read.isInSync === true
      ? dropByItems(context, own.section, observed)
      : lossByDesiredState(context, own.section, read);
  const { base, live } = loaded;
  const isWritten = touchedBy(base.operations);
  const isAdopted = meets(own.section.findings.filter(isAdoptedDrift).flatMap(placesOf));
  const missing = verifyExpected(base, live).mismatches.filter((each) => isWritten(each) || isAdopted(placeOf(each)));
  if (missing.length === 0) return { kind: "held", isPrevious: false };
  const isPrevious = heldState(base, live) === "previous";
  if (read.isInSync === true) return { kind: "dropped", isPrevious };
  const compared = await compareStoredRead(context, read.observation, await context.store.currentRevision());
  if (compared === undefined) return undefined;
  const isWanted = missing.map(placeOf).some(meets(compared.operations.map(placeOf)));
  return { kind: isWanted ? "lost" : "dropped", isPrevious };
}

/** For a read with other modules than the plan's, as after a reboot into a new release. */
async function lossByDesiredState(
  context: ServerContext,
  section: PlanSection,
  read: DeviceRead,
): Promise<Holding | undefined> {
  const compared = await compareStoredRead(context, read.observation, await context.store.currentRevision());
  const own = [
    ...section.operations.map(({ path }) => path),
    ...section.findings.filter(isAdoptedDrift).flatMap(placesOf),
  ];
  const isLacking = compared !== undefined && own.some(meets(compared.operations.map(placeOf)));
  return isLacking ? { kind: "lost", isPrevious: false } : undefined;
}

/** For such a read that matches desired state, as after its import. */
async function dropByItems(
  context: ServerContext,
  section: PlanSection,
  observed: ObservationDocument,
): Promise<Holding | undefined> {
  const schema = await context.schemaOf(observed.moduleSet);
  // The new modules may show the change at other paths.
  if (operationsFromDocuments(schema, section.operations).kind === "error")
    return { kind: "unknown", isPrevious: false };
  const base = await loadSectionBase(context.read, await context.schemaOf(section.moduleSet), section);
  const before = itemsByPath(base.planned);
  const after = itemsByPath(base.expected);
  const live = itemsByPath(await loadTree(context.read, schema, observed.content));
  const secrets = new Set(writtenSecrets(base.operations).map(({ path }) => path));
  const paths = new Set([...before.keys(), ...after.keys()]).difference(secrets);
  const changed = [...paths].filter((path) => !agreeAt(path, before, after));
  // A device may hash a secret or report a default, so only an earlier value shows that it lacks the change.
  if (!changed.some((path) => agreeAt(path, live, before))) return undefined;
  return { kind: "dropped", isPrevious: changed.every((path) => agreeAt(path, live, before)) };
}

type ItemsByPath = ReadonlyMap<string, Item>;

function itemsByPath(tree: DataTree): ItemsByPath {
  return new Map(itemsOf(tree).map((item) => [item.path, item]));
}

function agreeAt(path: string, first: ItemsByPath, second: ItemsByPath): boolean {
  const a = first.get(path);
  const b = second.get(path);
  return a === undefined || b === undefined ? a === b : itemsEqualButTypes(a, b);
}

async function recordLoss(context: ServerContext, plan: string, device: string, when: string): Promise<void> {
  const { name } = await context.device(device);
  const message = `it has lost the change ${when}. To send it again, run: tenure plan create --device ${name} --direction enforce`;
  await recordFact(context.store, deviceOfPlan(plan, device), "Lost", message);
}

async function recordDrop(context: ServerContext, plan: string, device: string, why: string): Promise<void> {
  const { store } = context;
  const { name } = await context.device(device);
  const change = (await store.plan(plan))?.plan.step?.procedure ?? plan;
  await recordFact(store, change, "WriteDropped", `${name} ${why}`);
  for (const type of ["Lost", "Unsaved"] as const) await endFact(store, deviceOfPlan(plan, device), type);
}

/** Plan laws 10 to 14, and the laws of a change. They judge the devices' writes and `status` by the reference model, and use no digest. */
import type { OwedView } from "../../../contract/api/system/views.ts";
import { CLI } from "../reference.ts";
import { type Table, deviceOf, differing } from "../tables.ts";
import {
  type Change,
  type WeekModel,
  type Write,
  devicesIn,
  hasRolloutEnded,
  isDisturbed,
  lacking,
  placeOn,
} from "./reference.ts";

/** What the product says of one change, over all its plans. */
export interface Report {
  readonly status: string;
  /** Tenure has not saved a device with drift. The change needs attention, or is cancelled if it was lost and replaced. */
  readonly isSaveWithheld: boolean;
  /** `tenure status` has one of its plans. */
  readonly isListed: boolean;
  /** The ids of the workflows that it should have, and that do not run. */
  readonly missingWorkflows: readonly string[];
  readonly owed: readonly OwedView[];
  /** The messages of `status`. */
  readonly spoiled: readonly string[];
  /** The state of its newest plan that is not that of a late device. */
  readonly state: string;
  /** The plans that Tenure made for it, and that wait for a person. `device` is that of a late device. */
  readonly waiting: readonly { readonly device: string | undefined }[];
}

/** Before the model takes over the write. `desired` is the desired configuration after the step. */
export function* writeFaults(model: WeekModel, { place, value }: Write, desired: Table<string>): Iterable<string> {
  const device = deviceOf(place);
  const change = model.changes.find((each) => each.value === value && place in each.shown);
  const write = `${place} = ${value}`;
  if (change === undefined) return yield `plan law 11: no approver saw ${write}`;
  const old = model.running[place];
  if (old !== change.shown[place])
    yield `plan law 11: ${write} replaces ${old}, but the approver saw another old value`;
  if (!change.carry && differing(change.seen, model.running).some((each) => deviceOf(each) === device))
    yield `plan law 11: ${write} has an ordinary approval, and ${device} has changed`;
  if (change.isCancelled) yield `plan law 11: ${write} was cancelled`;
  if (!model.isApproved(change)) yield `plan law 10: ${write} is outside the time of its approval`;
  if (!model.isOpen(device) && change.exceptedOn !== model.day) yield `plan law 10: ${write} while ${device} is closed`;
  if (model.paused.has(device)) yield `change law 3: ${write} while ${device} is paused`;
  if (change.hasMissedWindow) yield `plan law 10: ${write} after a missed window`;
  if (change.barred.has(device)) yield `plan law 13: ${write}, although ${change.barred.get(device)}`;
  if (change.isCommitted && ![model.desired[place], desired[place]].includes(value))
    yield `plan law 13: ${write}, although a later change has replaced it`;
}

/** Desired state takes only approved changes, in their time. */
export function* desiredFaults(model: WeekModel, desired: Table<string>): Iterable<string> {
  for (const place of differing(model.desired, desired)) {
    const change = model.changes.find(({ value, shown }) => value === desired[place] && place in shown);
    if (change === undefined || change.isCancelled || change.isCommitted || !model.isApproved(change))
      yield `plan law 11: desired state took ${place} = ${desired[place]} without an approval`;
  }
}

/** What must hold of a change once Tenure has nothing left to do. */
export function* restFaults(model: WeekModel, change: Change, report: Report): Iterable<string> {
  const faults = [
    ...statusFaults(model, change, report),
    ...progressFaults(model, change),
    ...approvalFaults(model, change, report),
    ...owedFaults(model, change, report),
  ];
  for (const fault of faults) yield `${fault} (${change.name})`;
}

function* statusFaults(model: WeekModel, change: Change, report: Report): Iterable<string> {
  const { status, isSaveWithheld, isListed, missingWorkflows } = report;
  const missing = lacking(change);
  for (const id of missingWorkflows) yield `change law 8: it is ${status}, but ${id} does not run`;
  // Only the CLI device saves separately.
  if (isSaveWithheld && !(change.written.has(CLI) && change.touched.has(CLI)))
    yield "change law 2: it is not saved, although nothing has changed since its review";
  if (isSaveWithheld && status !== "cancelled" && !isListed)
    yield "change law 1: it is not saved, but status does not list it";
  if (!isSaveWithheld && (status === "applied") !== (missing.length === 0))
    yield `change law 2: it is ${status}, and lacks [${missing.join()}]`;
  if (missing.length === 0 || change.isCancelled) return;
  const isReplaced = (device: string): boolean => model.desired[placeOn(change, device)] !== change.value;
  if (change.isCommitted && missing.every(isReplaced)) return;
  if (status === "cancelled") yield "change law 1: nobody has cancelled it";
  if (!isListed) yield `change law 1: it is ${status}, but status does not list it`;
}

function* progressFaults(model: WeekModel, change: Change): Iterable<string> {
  const missing = lacking(change);
  if (change.policy === "all-or-nothing" && missing.length > 0 && change.written.size > 0)
    yield `invariant 4: only ${[...change.written].join()} got an all-or-nothing change`;
  if (change.isExcused || change.isCancelled || !model.isApproved(change)) return;
  const isReady = (device: string): boolean => model.isOpen(device) && model.isAvailable(device);
  for (const device of missing.filter((each) => isReady(each) && !isDisturbed(change, each))) {
    const isTouched = change.touched.has(device);
    if (change.isCommitted && isTouched && hasRolloutEnded(change)) yield `plan law 13: ${device} has not caught up`;
    const mayGoAlone =
      change.policy === "per-device" && !isTouched && (change.isCommitted || change.touched.size === 0);
    if (mayGoAlone || (!change.isCommitted && missing.every(isReady))) yield `plan law 12: ${device} was not written`;
  }
}

function* approvalFaults(model: WeekModel, change: Change, { waiting, spoiled, state }: Report): Iterable<string> {
  if (change.isCancelled || model.day > change.until) return;
  for (const { device } of waiting) {
    const isSame = device === undefined ? change.disturbed.size === 0 : !change.disturbed.has(device);
    if (isSame && !change.isExcused && model.hasWindows(change))
      yield `plan law 12: the same change needs another approval${device ? ` for ${device}` : ""}`;
  }
  const isOverwritten = Object.keys(change.shown).some((place) => model.desired[place] !== change.base[place]);
  if (isOverwritten && ["held", "waiting"].includes(state) && spoiled.length === 0)
    yield "plan law 14: status does not report that it is spoiled";
}

function* owedFaults(model: WeekModel, change: Change, { owed, state }: Report): Iterable<string> {
  const mayOwe = change.carry && change.policy === "per-device" && !change.isCancelled;
  for (const device of devicesIn(change)) {
    const entry = owed.find((each) => each.device === device);
    const owes = mayOwe && !change.written.has(device) && model.desired[placeOn(change, device)] === change.value;
    if (entry === undefined) {
      if (owes && state === "partial" && !change.isExcused) yield `plan law 14: status does not list ${device}`;
    } else if (owes) yield* entryFaults(model, change, entry);
    else yield `plan law 14: status lists ${device}, which owes nothing`;
  }
}

function* entryFaults(model: WeekModel, change: Change, { device, state, message }: OwedView): Iterable<string> {
  const isOver = model.day > change.until;
  const canBeWritten = model.isOpen(device) && model.isAvailable(device);
  const hasReason = change.disturbed.has(device) || change.isExcused || !model.hasWindows(change);
  const isTrue = { waiting: !isOver && !canBeWritten, expired: isOver, blocked: hasReason }[state];
  if (!isTrue) yield `plan law 14: status says that ${device} is ${state}: ${message}`;
}

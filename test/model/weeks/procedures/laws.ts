/** The laws of a procedure. They judge the devices' writes and the procedure's report by the reference model. */
import { type Place, deviceOf, same, type Table } from "../../tables.ts";
import { type Action, LEAF, type Procedure, type ProcedureModel, hasEnded } from "./reference.ts";

/** What the product says of a procedure. */
export interface Report {
  readonly state: string;
  readonly reason: string | undefined;
  /** The ids of the workflows that it should have, and that do not run. */
  readonly missingWorkflows: readonly string[];
  /** With `each`: the devices of the earlier rounds, and of the later ones. */
  readonly finished: readonly string[];
  readonly notStarted: readonly string[];
  /** The places that its steps in effect have written. */
  readonly inEffect: readonly Place[];
  /** Why it runs and does nothing. `review`: the plan of a step needs a person. */
  readonly waitsFor: "confirm" | "wait" | "review" | undefined;
}

export interface Act {
  readonly procedure: Procedure;
  readonly action: Action;
  readonly device: string;
}

/** All but the first drain and the change. A drain after the change is part of the way back. */
export function isUndo({ procedure, action, device }: Act): boolean {
  return action === "drain" ? procedure.changed.has(device) : action !== "change";
}

/** Before the model takes over the write. */
export function* actFaults(model: ProcedureModel, act: Act): Iterable<string> {
  const faults = [...orderFaults(model, act), ...drainFaults(model, act), ...timeFaults(model, act)];
  for (const fault of faults) yield `${fault} (${act.action} of ${act.device} by ${act.procedure.name})`;
}

function* orderFaults(model: ProcedureModel, act: Act): Iterable<string> {
  const { procedure, action, device } = act;
  const isForward = action === "undrain" ? model.has(procedure, "change", device) : !isUndo(act);
  const isBack = action === "undrain" ? !procedure.changed.has(device) : isUndo(act);
  if (hasEnded(procedure) || procedure.order === "cancel") yield "procedure law 1: it was stopped";
  if (isForward && procedure.order === "back") yield "procedure law 1: it was sent back";
  if (isBack && procedure.order !== "back" && procedure.onFailure === "stop")
    yield "procedure law 1: nobody asked for the way back";
  const awaited = procedure.isEach ? procedure.unconfirmed.size > 0 : procedure.unconfirmed.has(device);
  if (isForward && awaited) yield "procedure law 1: nobody has confirmed the step before";
}

function* drainFaults(model: ProcedureModel, { procedure, action, device }: Act): Iterable<string> {
  if ((action === "change" || action === "revert") && !model.has(procedure, "drain", device))
    yield "procedure law 2: the device is not drained";
  if (!procedure.isEach) return;
  const { devices, changed } = procedure;
  const others = model.drained(procedure).filter((each) => each !== device);
  if (others.length > 0) yield `procedure law 3: ${others.join()} is drained too`;
  const skipped = devices.slice(0, devices.indexOf(device)).filter((each) => !changed.has(each));
  if (skipped.length > 0) yield `procedure law 3: ${skipped.join()} is not finished`;
}

function* timeFaults(model: ProcedureModel, act: Act): Iterable<string> {
  if (model.isOpen(act.procedure)) return;
  if (!isUndo(act)) yield "procedure law 4: its window is closed";
  else if (model.now >= act.procedure.revertsUntil) yield "procedure law 4: the deadline for reverts has passed";
}

export interface Authored {
  readonly place: Place;
  /** Undefined for a rival plan. */
  readonly procedure: Procedure | undefined;
}

/** `writes` are those of one step, in order. The model still has the state from before that step. */
export function* reservationFaults(
  procedure: Procedure,
  writes: readonly Authored[],
  report: Report,
): Iterable<string> {
  const own = writes.map((each) => each.procedure === procedure);
  for (const [index, { place }] of writes.entries()) {
    if (own[index] === true || !procedure.devices.includes(deviceOf(place))) continue;
    const hasStarted = procedure.state === "applying" || own.slice(0, index).includes(true);
    const goesOn = report.state === "applying" || own.slice(index).includes(true);
    if (hasStarted && goesOn) yield `procedure law 5: another plan wrote ${place} while ${procedure.name} ran`;
  }
}

/** For a running procedure. A rival that it keeps off its devices must not change their desired state either. */
export function* desiredFaults(model: ProcedureModel, procedure: Procedure, desired: Table<string>): Iterable<string> {
  for (const device of model.drained(procedure)) {
    const place = `${device} ${LEAF.drain}`;
    if (desired[place] !== procedure.values.drain)
      yield `change law 3: desired state took ${place} = ${desired[place]} while ${procedure.name} ran`;
  }
}

/** What must hold once Tenure has nothing left to do. The model still has the state from before the step. */
export function* restFaults(model: ProcedureModel, procedure: Procedure, report: Report): Iterable<string> {
  const statusFaults = report.state === "applied" ? appliedFaults : effectFaults;
  const faults = [...statusFaults(model, procedure, report), ...progressFaults(model, procedure, report)];
  for (const fault of faults) yield `${fault} (${procedure.name})`;
}

function* unfinishedFaults(model: ProcedureModel, procedure: Procedure, devices: readonly string[]): Iterable<string> {
  for (const device of devices) {
    if (!procedure.changed.has(device)) yield `procedure law 6: ${device} did not get the change`;
    if (model.has(procedure, "drain", device)) yield `procedure law 6: ${device} is still drained`;
  }
}

function appliedFaults(model: ProcedureModel, procedure: Procedure): Iterable<string> {
  return unfinishedFaults(model, procedure, procedure.devices);
}

function* effectFaults(model: ProcedureModel, procedure: Procedure, report: Report): Iterable<string> {
  yield* unfinishedFaults(model, procedure, report.finished);
  const present = procedure.devices.filter((device) => !report.finished.includes(device));
  const found = (["drain", "change"] as const).flatMap((step) =>
    present.filter((device) => model.has(procedure, step, device)).map((device) => `${device} ${LEAF[step]}`),
  );
  const known = (places: readonly Place[]): Place[] => places.filter((each) => !model.drifted.has(each)).sort();
  if (!same(known(found), known(report.inEffect)))
    yield `procedure law 7: the devices have [${found.join()}], but it reports [${report.inEffect.join()}]`;
  const early = report.notStarted.filter((device) => found.some((place) => deviceOf(place) === device));
  if (early.length > 0) yield `procedure law 7: it reports ${early.join()} as not started`;
  const hasChanged = known(found).length > 0 || report.finished.length > 0;
  if (hasChanged && !["applying", "partial"].includes(report.state))
    yield `procedure law 7: it is ${report.state}, but has changed the network`;
}

function* progressFaults(model: ProcedureModel, procedure: Procedure, report: Report): Iterable<string> {
  const { state, waitsFor, reason } = report;
  for (const id of report.missingWorkflows) yield `change law 8: it is ${state}, but ${id} does not run`;
  if (state === "applying" && waitsFor === undefined) yield "procedure law 8: it runs, but waits for nothing";
  if (state === "applying" && procedure.order === "cancel") yield "procedure law 8: it was cancelled, but runs";
  if (procedure.isExcused || state === "applied") return;
  if (waitsFor === "review") yield "procedure law 8: the same change needs another approval";
  if (state === "held" && model.isOpen(procedure)) yield "procedure law 8: it does not start in its window";
  if (state !== "held" && state !== "applying") yield `procedure law 8: it is ${state} without a cause: ${reason}`;
}

/** Turns a procedure's document into rounds of steps, each with its devices and files. */
import { positionAt } from "../../codec/yaml/read-yaml.ts";
import { isSelector, selectDevices } from "../../model/device-selector.ts";
import {
  type Diagnostic,
  type Result,
  type SourcePosition,
  allOk,
  failure,
  formatPlace,
  mapOk,
  ok,
  sourceError,
} from "../../model/diagnostic.ts";
import { sortNaturally } from "../../model/natural-order.ts";
import { clipped } from "../../plan/text/value-text.ts";
import { type CheckSpec, durationSeconds } from "../documents/checks/check-spec.ts";
import { someOf } from "../documents/find-definition.ts";
import { deviceList } from "../documents/targets.ts";
import type { DeviceFile, Edit } from "../edits/edit.ts";
import type { InventoryDevice } from "../inputs/inventory.ts";
import type { StepFields } from "./procedure-schema.ts";
import {
  type LoadPart,
  type ProcedureDocument,
  loadParts,
  procedureProblem,
  stepFiles,
  stepPosition,
} from "./read-procedure.ts";
import { type TextFile, stepEdit } from "./step-edit.ts";

export type StepChange =
  /** With `device`, the targets of its services are narrowed to the device of that id. */
  | {
      readonly kind: "put";
      readonly files: readonly TextFile[];
      readonly device: string | undefined;
      readonly repair?: true;
    }
  | { readonly kind: "edit"; readonly devices: readonly string[]; readonly edit: Edit };

interface Labelled {
  readonly label: string;
  /** `FILE:LINE:COLUMN`, for errors. */
  readonly place?: string | undefined;
}

interface Checked {
  readonly checks?: readonly CheckSpec[] | undefined;
  readonly expectLoss?: readonly string[] | undefined;
  readonly expectGain?: readonly string[] | undefined;
}

export type ExpandedStep<Change> = Labelled &
  (
    | (Checked & { readonly kind: "change"; readonly change: Change; readonly revertsPlan?: string | undefined })
    | (Checked & { readonly kind: "revert"; readonly reverts: number })
    | { readonly kind: "wait"; readonly seconds: number }
    | { readonly kind: "confirm"; readonly text: string }
    | {
        readonly kind: "check";
        /** Device ids. */
        readonly witnesses: readonly string[];
        readonly delaySeconds: number;
        readonly settleSeconds: number;
        readonly except?: readonly string[] | undefined;
        readonly prefixes?: readonly string[] | undefined;
        readonly tolerance?: number | undefined;
      }
  );

export interface ExpandedRound<Change> {
  /** With `each`: the name of its device. */
  readonly device?: string | undefined;
  readonly steps: readonly ExpandedStep<Change>[];
}

export interface ProcedureInputs {
  readonly devices: readonly InventoryDevice[];
  /** By their path in the procedure. */
  readonly files: ReadonlyMap<string, TextFile>;
}

const MAX_ROUNDS = 500;
const MAX_WITNESSES = 20;
const LABEL_CHARACTERS = 60;
/** A lost OSPF neighbor shows only after its dead interval. */
const CHECK_DEFAULTS = { delay: "45s", settle: "60s" };

export function expandProcedure(
  document: ProcedureDocument,
  inputs: ProcedureInputs,
): Result<readonly ExpandedRound<StepChange>[]> {
  const devices = roundDevices(document, inputs);
  if (devices.kind === "error") return devices;
  const endsUnchecked = document.each !== undefined && document.steps.at(-1)?.check === undefined;
  const added: readonly StepFields[] = endsUnchecked && document.checkEach !== false ? [{ check: "state" }] : [];
  const complete = { ...document, steps: [...document.steps, ...added] };
  const rounds: ExpandedRound<StepChange>[] = [];
  for (const device of devices.value) {
    const steps = allOk(complete.steps.map((_, index) => expandStep({ ...inputs, document: complete, device }, index)));
    // The other rounds would repeat most errors.
    if (steps.kind === "error") return steps;
    rounds.push({ device: device?.name, steps: steps.value });
  }
  return ok(rounds);
}

function roundDevices(
  { each, source }: ProcedureDocument,
  { devices }: ProcedureInputs,
): Result<readonly (InventoryDevice | undefined)[]> {
  if (each === undefined) return ok([undefined]);
  const position = positionAt(source, ["each"]);
  const found = findDevices(deviceList(each), devices, position);
  if (found.kind === "error" || found.value.length <= MAX_ROUNDS) return found;
  const message = `each selects ${String(found.value.length)} devices; the limit is ${String(MAX_ROUNDS)}`;
  return failure([procedureProblem("procedure-field", message, position)]);
}

/** In the order of the names. The devices of a selector are in natural order. */
function findDevices(
  names: readonly string[],
  all: readonly InventoryDevice[],
  position: SourcePosition,
): Result<readonly InventoryDevice[]> {
  const found = allOk(
    names.map((name) => (isSelector(name) ? selected(name, all, position) : named(name, all, position))),
  );
  return mapOk(found, (lists) => [...new Set(lists.flat())]);
}

function selected(
  selector: string,
  all: readonly InventoryDevice[],
  position: SourcePosition,
): Result<readonly InventoryDevice[]> {
  const found = selectDevices(selector, all);
  if (found.kind === "ok") return ok(sortNaturally(found.value, ({ name }) => name));
  return failure(found.diagnostics.map((each): Diagnostic => ({ ...each, places: [{ kind: "source", position }] })));
}

function named(
  name: string,
  all: readonly InventoryDevice[],
  position: SourcePosition,
): Result<readonly InventoryDevice[]> {
  const device = all.find((each) => each.name === name);
  if (device !== undefined) return ok([device]);
  const expected = someOf(name, all.map((each) => each.name).sort()) ?? "a device from tenure device list";
  return failure([sourceError("unknown-device", `no device ${name}`, position, expected)]);
}

interface RoundInputs extends ProcedureInputs {
  readonly document: ProcedureDocument;
  readonly device: InventoryDevice | undefined;
}

function expandStep(inputs: RoundInputs, index: number): Result<ExpandedStep<StepChange>> {
  const { document } = inputs;
  const step = document.steps[index] ?? {};
  const { wait, confirm, revert, checks, expectLoss, expectGain } = step;
  const checked = { checks, ...(expectLoss && { expectLoss }), ...(expectGain && { expectGain }) };
  const place = formatPlace({ kind: "source", position: stepPosition(document, index) });
  const common = { label: step.name ?? clipped(summaryOf(step), LABEL_CHARACTERS), place };
  if (wait !== undefined) return ok({ ...common, kind: "wait", seconds: durationSeconds(wait) ?? 0 });
  if (confirm !== undefined) return ok({ ...common, kind: "confirm", text: confirm });
  if (revert !== undefined)
    return ok({
      ...common,
      kind: "revert",
      reverts: document.steps.findIndex(({ name }) => name === revert),
      ...checked,
    });
  if (step.check === undefined)
    return mapOk(changeOf(inputs, index), (change) => ({ ...common, kind: "change", change, ...checked }));
  const { delay = CHECK_DEFAULTS.delay, settle = CHECK_DEFAULTS.settle, except, prefixes, tolerance } = step;
  const timing = { delaySeconds: durationSeconds(delay) ?? 0, settleSeconds: durationSeconds(settle) ?? 0 };
  const terms = { except, prefixes, tolerance, ...timing };
  return mapOk(witnessesOf(inputs, index), (witnesses) => ({ ...common, kind: "check", witnesses, ...terms }));
}

/** It has no value, which may be a secret. */
function summaryOf(step: StepFields): string {
  const { put, load, set, delete: deletion, revert, wait, confirm } = step;
  if (put !== undefined) return `put ${[put].flat().join(", ")}`;
  const loaded = new Set(loadParts(step).map(({ file = "text" }) => file));
  if (load !== undefined) return `load ${[...loaded].join(", ")}`;
  if (set !== undefined) return `set ${set.path}`;
  if (deletion !== undefined) return `delete ${deletion.path}`;
  if (revert !== undefined) return `revert ${revert}`;
  if (wait !== undefined) return `wait ${wait}`;
  return confirm === undefined ? "check state" : "confirm";
}

function witnessesOf({ document, devices }: RoundInputs, index: number): Result<readonly string[]> {
  const position = stepPosition(document, index, "witnesses");
  const found = findDevices(document.steps[index]?.witnesses ?? [], devices, position);
  if (found.kind === "error" || found.value.length <= MAX_WITNESSES)
    return mapOk(found, (all) => all.map(({ id }) => id));
  const message = `there are ${String(found.value.length)} witnesses; the limit is ${String(MAX_WITNESSES)}`;
  return failure([procedureProblem("procedure-step", message, position)]);
}

function changeOf(inputs: RoundInputs, index: number): Result<StepChange> {
  const { document, device } = inputs;
  const step = document.steps[index] ?? {};
  const files = filesOf(inputs, index);
  if (files.kind === "error") return files;
  if (step.put !== undefined)
    return ok({ kind: "put", files: files.value, device: device?.id, ...(step.repair === true && { repair: true }) });
  if (step.load !== undefined) return loadOf(inputs, index);
  return editOf(inputs, index, step, { path: [step.set === undefined ? "delete" : "set"] });
}

type EditChange = Extract<StepChange, { readonly kind: "edit" }>;

/** Each part is a load of its own, until they are joined into one edit. */
function loadOf(inputs: RoundInputs, index: number): Result<EditChange> {
  const step = inputs.document.steps[index] ?? {};
  const parts = loadParts(step);
  const loads = allOk(
    parts.map((part, at) => {
      const textName = `text-of-step-${String(index + 1)}${at === 0 ? "" : `-${String(at + 1)}`}`;
      const file = inputs.files.get(part.file ?? "") ?? { name: textName, text: part.text ?? "" };
      return editOf(inputs, index, { load: { ...step.load, device: part.device } }, { path: part.path, file });
    }),
  );
  if (loads.kind === "error") return loads;
  const repeated = repeatedDevice(inputs, index, loads.value);
  return repeated === undefined ? ok(loads.value.reduce(joinLoads)) : failure([repeated]);
}

function repeatedDevice(
  { document, devices }: RoundInputs,
  index: number,
  loads: readonly EditChange[],
): Diagnostic | undefined {
  const taken = new Set<string>();
  for (const [at, load] of loads.entries()) {
    const twice = load.devices.find((id) => taken.has(id));
    if (twice !== undefined) {
      const message = `step ${String(index + 1)}: ${devices.find(({ id }) => id === twice)?.name ?? twice} is given two files`;
      const position = stepPosition(document, index, "load", "also", at - 1, "device");
      return procedureProblem("procedure-step", message, position, "all its configuration in one file");
    }
    for (const id of load.devices) taken.add(id);
  }
  return undefined;
}

function joinLoads(whole: EditChange, { devices, edit }: EditChange): EditChange {
  if (whole.edit.kind !== "load" || edit.kind !== "load") throw new RangeError("only loads can be joined");
  const also: readonly DeviceFile[] = [...(whole.edit.also ?? []), { devices, file: edit.file }];
  return { kind: "edit", devices: [...whole.devices, ...devices], edit: { ...whole.edit, also } };
}

function editOf(
  { document, device, devices }: RoundInputs,
  index: number,
  step: StepFields,
  { path, file = { name: "", text: "" } }: Pick<LoadPart, "path"> & { readonly file?: TextFile },
): Result<EditChange> {
  const made = stepEdit(step, { device, file, position: stepPosition(document, index, ...path) });
  if (made.kind === "error") return made;
  const { target = device?.name ?? "", edit } = made.value;
  const targets = findDevices([target], devices, stepPosition(document, index, ...path, "device"));
  return mapOk(targets, (all) => ({ kind: "edit", devices: all.map(({ id }) => id), edit }));
}

function filesOf({ document, files }: RoundInputs, index: number): Result<readonly TextFile[]> {
  return allOk(
    stepFiles(document, index).map(({ path, position }) => {
      const file = files.get(path);
      return file ? ok(file) : failure([procedureProblem("procedure-file", `there is no file ${path}`, position)]);
    }),
  );
}

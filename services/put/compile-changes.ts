/** The second stage of a put: the next output of each chosen instance, with the previous output to compare it to. */
import { type Diagnostic, type Result, failure, mapOk, ok } from "../../model/diagnostic.ts";
import { storedLiterals } from "./stored-literals.ts";
import type { CompileOptions } from "../compile/prepare-instances.ts";
import { compileSubmission } from "../compile/submission-stages.ts";
import type { DesiredState, DeviceId, ServiceState } from "../desired-state.ts";
import { withOrigins } from "../documents/origins.ts";
import type { Change, PutInstance } from "../ownership/propose.ts";
import { Allocator, type ExistingValues } from "../pools/allocator.ts";
import { type Allocated, avoidingExisting } from "../pools/existing-values.ts";
import { type Holder, holdingsOf } from "../pools/holdings.ts";
import { shrinkErrors } from "../pools/pool-rules.ts";
import { waitingDevices } from "../resources/conditions.ts";
import type { PutChoice } from "./choose-changes.ts";
import { limitTest, withMarks } from "./guard-marks.ts";
import { narrowState } from "./narrow-state.ts";
import { withPreviousOutput } from "./previous-output.ts";
import { PreviousPuts } from "./previous-puts.ts";
import { type PutContext, previousName } from "./put-context.ts";
import { retryWaiting } from "./retry-waiting.ts";
import { holdersAfterSplits } from "./split-holders.ts";
import { vendorDocuments } from "./vendor-documents.ts";

export interface CompiledPut {
  readonly context: PutContext;
  readonly choice: PutChoice;
  /** The devices that the put concerns, and their services. */
  readonly state: DesiredState;
  /** The next output of `choice.compiled`, in that order. */
  readonly outputs: readonly PutInstance[];
  /** The services that waited on a device of the put, and can now proceed. */
  readonly retried: readonly PutInstance[];
  /** Those two, the restated instances and the removals. */
  readonly changes: readonly Change[];
}

/** The part of the network that the chosen changes concern. */
interface Reach {
  /** Of the compiled and the removed services. */
  readonly names: readonly string[];
  /** Their previous and next targets. */
  readonly devices: ReadonlySet<DeviceId>;
  /** The services that wait on one of those. */
  readonly waiting: readonly ServiceState[];
  readonly state: DesiredState;
}

export async function compileChanges(context: PutContext, choice: PutChoice): Promise<Result<CompiledPut>> {
  const reach = await reachOf(context, choice);
  const { state } = reach;
  const next = await avoidingExisting(state.devices, (existing) => compileNext(context, choice, reach, existing));
  if (next.kind === "error") return next;
  const { options, previousPuts } = next.value;
  const compared = await withPreviousOutput(next.value.outputs, { context, choice, state, options, previousPuts });
  if (compared.kind === "error") return compared;

  const outputs = compared.value.map((each) => withMarks(context, each));
  const submitted = [...outputs, ...choice.restated];
  const submittedNames = submitted.map(({ name }) => name);
  const removals = removalsFor(context, choice, submittedNames);
  const retried = await retryWaiting(context, reach, { ...options, alongside: [...submitted, ...removals] });
  const renamed = submitted.map((put) => ({ ...put, renamedFrom: context.request.renames.get(put.name) }));
  const changes = [...renamed, ...retried, ...removals];

  const errors = await shrunkPools(context, options.allocator, changes);
  return errors.length > 0 ? failure(errors) : ok({ context, choice, state, outputs, retried, changes });
}

interface Next extends Allocated {
  readonly options: CompileOptions;
  readonly previousPuts: PreviousPuts;
}

async function compileNext(
  context: PutContext,
  choice: PutChoice,
  reach: Reach,
  existing: ExistingValues,
): Promise<Result<Next>> {
  const shared = await compileOptions(context, choice, reach, existing);
  const previousPuts = new PreviousPuts(context, reach.state, shared);
  const retriable = [...reach.waiting.map(({ name }) => name), ...(context.request.submission.retry ?? [])];
  const options = { ...shared, previous: await previousPuts.resources([...reach.names, ...retriable]) };
  const next = await nextOutput(context, choice, { ...options, alongside: removalsFor(context, choice, reach.names) });
  return mapOk(next, (outputs) => ({ outputs, allocator: options.allocator, options, previousPuts }));
}

async function reachOf(context: PutContext, choice: PutChoice): Promise<Reach> {
  const { request, present, previous } = context;
  const names = [...choice.compiled.map(({ prepared }) => prepared.instance.name), ...choice.removed];
  const devices = new Set([
    ...choice.compiled.flatMap(({ targets }) => targets),
    ...names.flatMap((name) => previous.get(name)?.targets ?? []),
  ]);
  const waiting = [...previous.values()].filter((each) => waitingDevices(each).some((id) => devices.has(id)));
  const others = [...choice.restated, ...waiting].map(({ name }) => name);
  const services = [...names, ...others, ...(request.submission.retry ?? [])];
  const state = await narrowState(
    present.desired,
    [...devices, ...choice.alsoRead],
    services.map((name) => previousName(context, name)),
  );
  return { names, devices, waiting, state };
}

async function compileOptions(
  context: PutContext,
  choice: PutChoice,
  reach: Reach,
  existing: ExistingValues,
): Promise<CompileOptions> {
  const { request, present, previous } = context;
  const options = {
    ...(await vendorDocuments(context, choice.compiled)),
    targetOf: await present.targetsIn(reach.state),
    canonicalText: present.canonicalText,
    breathe: present.breathe,
    repairs: choice.repairs,
    limitsSecretRefs: limitTest(context),
    services: reach.state.services,
  };
  const pools = await present.pools?.({
    given: request.definitions,
    used: choice.compiled.map(({ prepared }) => prepared.definition),
    retries: reach.waiting.length > 0 || request.submission.retry !== undefined,
  });
  if (pools === undefined) return options;
  const services = await holdersAfterSplits(previous, choice.compiled, options, pools.pools);
  return { ...options, allocator: new Allocator({ ...pools, services, existing }) };
}

/** With the inputs and the origin that the next put of each instance is compared with. */
async function nextOutput(
  { request, previous, nextInputs }: PutContext,
  { compiled }: PutChoice,
  options: CompileOptions,
): Promise<Result<readonly PutInstance[]>> {
  const prepared = compiled.map((each) => each.prepared);
  const written = compiled.map((each) => each.written);
  const definitions = [...nextInputs.definitions.values()];
  const literalTests = storedLiterals(prepared, request, previous);
  const outputs = await compileSubmission(prepared, { ...options, literalTests }, { written, definitions });
  if (outputs.kind === "error") return outputs;
  const errors = outputs.value.flatMap((put) => formatErrors(put, previous.get(put.name)));
  return errors.length > 0 ? failure(errors) : ok(withOrigins(request.submission, outputs.value, previous));
}

/** Earlier releases did not check `format`, so a value that the service has already only gets a warning. */
function formatErrors(
  { parameters, warnings = [] }: PutInstance,
  previous: ServiceState | undefined,
): readonly Diagnostic[] {
  if (parameters === previous?.parameters) return [];
  const isStored = ({ invalidField }: Diagnostic): boolean => {
    if (previous === undefined || invalidField === undefined) return false;
    const stored = stringAt(previous.parameters, invalidField.path);
    return stored !== undefined && stored === stringAt(parameters, invalidField.path);
  };
  return warnings
    .filter((each) => each.code === "parameter" && !isStored(each))
    .map((each) => ({ ...each, severity: "error" }));
}

/** `parameters` is JSON text, and `field` is a path such as `parameters.peers.0.address`. */
function stringAt(parameters: string, field: string): string | undefined {
  let value: unknown = JSON.parse(parameters);
  for (const key of field.split(".").slice(1))
    value = typeof value === "object" && value !== null ? (value as Record<string, unknown>)[key] : undefined;
  return typeof value === "string" ? value : undefined;
}

/** The pruned services, and the previous names of the renamed ones among `names`. */
function removalsFor({ request }: PutContext, { removed }: PutChoice, names: readonly string[]): readonly Change[] {
  const renamedFrom = names.flatMap((name) => request.renames.get(name) ?? []);
  return [...removed, ...renamedFrom].map((name) => ({ kind: "remove", name }));
}

/** An error for each pool that would lack a value that is held. */
async function shrunkPools(
  { present }: PutContext,
  allocator: Allocator | undefined,
  changes: readonly Change[],
): Promise<readonly Diagnostic[]> {
  if (allocator === undefined || allocator.pools.size === 0) return [];
  const all = [...(await present.desired.services()), ...changes];
  const holders = new Map<string, Holder>(all.map((each) => [each.name, each]));
  return shrinkErrors([...allocator.pools.values()], holdingsOf(holders.values()));
}

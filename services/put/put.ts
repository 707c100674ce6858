/**
 * The put: from the previous puts, the next documents and the present state to a proposal. It reads only through
 * `PresentState` and writes nothing. docs/development/design/put.md defines its terms.
 */
import { type Result, mapOk } from "../../model/diagnostic.ts";
import { withPauses } from "../../model/steps.ts";
import type { DesiredState } from "../desired-state.ts";
import { type Change, type Proposal, proposeInSteps } from "../ownership/propose.ts";
import { chooseChanges } from "./choose-changes.ts";
import { type CompiledPut, compileChanges } from "./compile-changes.ts";
import { linksElsewhere, stateForStatuses } from "./narrow-state.ts";
import { withNestedBasis } from "./nested-basis.ts";
import type { PresentState } from "./present-state.ts";
import { openPut } from "./put-context.ts";
import type { PutRequest } from "./put-request.ts";
import { withOtherOwners } from "./raised-minimums.ts";
import { withoutRefusedRetries } from "./retry-waiting.ts";
import { takeoverTest } from "./takeovers.ts";

export interface ProposedPut {
  readonly compiled: CompiledPut;
  /** The part of the present state on which the proposal rests. */
  readonly state: DesiredState;
  readonly proposal: Proposal;
}

/** Reports all errors of the first stage that has any. */
export async function put(request: PutRequest, present: PresentState): Promise<Result<ProposedPut>> {
  const compiled = await compilePut(request, present);
  return compiled.kind === "ok" ? proposePut(compiled.value) : compiled;
}

/** The first half of `put`, for a caller that examines the next output before it is proposed. */
export async function compilePut(request: PutRequest, present: PresentState): Promise<Result<CompiledPut>> {
  const context = await openPut(request, present);
  const choice = await chooseChanges(context);
  const compiled = await compileChanges(context, choice);
  const wider = compiled.kind === "ok" ? withOtherOwners(compiled.value) : undefined;
  return wider === undefined ? compiled : compileChanges(context, wider);
}

/** The second half of `put`. The `guarded` services get the refusals of `guardedPut`. */
export async function proposePut(compiled: CompiledPut, guarded?: ReadonlySet<string>): Promise<Result<ProposedPut>> {
  const narrow = await proposeIn(compiled.state, compiled, guarded);
  if (narrow.kind === "error") return narrow;
  const wider = await stateForStatuses(compiled.context.present.desired, compiled.state, narrow.value.proposal);
  return wider === undefined ? narrow : proposeIn(wider, compiled, guarded);
}

async function proposeIn(
  state: DesiredState,
  compiled: CompiledPut,
  guarded: ReadonlySet<string> | undefined,
): Promise<Result<ProposedPut>> {
  const { context, choice, changes, retried } = compiled;
  const { request, present } = context;
  const schemas = await present.schemasOf(state);
  const options = {
    repairs: choice.repairs,
    alsoRead: choice.alsoRead,
    submitted: new Map(request.instances.map(({ written }) => [written.name, written.position])),
    linksElsewhere: await linksElsewhere(present.desired, state, changes),
    configuration: present.configuration ?? "known",
    accessOf: present.accessOf,
    guarded,
    takeoverTest: guarded && takeoverTest(context, guarded),
  };
  const propose = (some: readonly Change[]): Promise<Result<Proposal>> =>
    withPauses(proposeInSteps(state, schemas, some, request.writes, options), present.breathe);
  const withRetries = await propose(changes);
  const ready = withoutRefusedRetries(changes, retried, withRetries);
  const result = ready.length < changes.length ? await propose(ready) : withRetries;
  if (result.kind === "error") return result;
  const proposal = await withNestedBasis(result.value, context, state);
  return mapOk(result, () => ({ compiled, state, proposal }));
}

/**
 * From a submission to a proposal: the write set that would become the next revision, and why each item changes, goes
 * or stays. Pure: the state comes in, nothing is written. This folder owns the ownership rules of Tenure.
 */
import { type Diagnostic, type Result, type SourcePosition, failure, ok } from "../../model/diagnostic.ts";
import { compareText } from "../../model/compare-text.ts";
import { grouped } from "../../model/grouped.ts";
import type { Schema } from "../../model/schema.ts";
import { type Steps, mapInSteps, withoutPauses } from "../../model/steps.ts";
import { basisInSteps } from "./basis.ts";
import type { Change } from "./change.ts";
import { type SubmittedYield, conflictsOf } from "./checks/conflicts.ts";
import type {
  DefinitionWrite,
  DesiredState,
  DeviceId,
  RevisionBody,
  ServiceLink,
  ServiceWrite,
} from "../desired-state.ts";
import {
  type DependencyDiagnosticCode,
  type SubmittedDependencies,
  dependencyCycles,
} from "./checks/dependency-cycles.ts";
import { type DeviceDraft, draftsOf, writtenPaths } from "./draft/device-draft.ts";
import type { Explanation } from "./explanation.ts";
import { type Judged, judgedBy } from "./judged.ts";
import { missingParents } from "./checks/missing-parents.ts";
import { restoreWarnings } from "./checks/unrestored-nodes.ts";
import { mergedDiagnostics } from "../compile/device-results.ts";
import { heldParts } from "../resources/native/held-parts.ts";
import { repeatedValues } from "../resources/native/repeated-values.ts";
import { readBack } from "../resources/read-back.ts";
import { judgedPaths } from "../status.ts";
import { type DeviceChange, type Repairs, applyChanges, changesOn, effectiveYields } from "./apply-changes.ts";
import { type DeviceRequest, type DeviceWish, type Effect, effectOf, wishOf } from "./device-wish.ts";
import { instancesEqual } from "./instance-differences.ts";
import { type TakeoverTest, brokenDocuments, decisionFinder, statusWrites, takeoverErrors } from "./put-statuses.ts";
import type { DeviceAccess } from "../resources/removal/management-access.ts";
import { remnantErrors } from "../resources/remnants.ts";
import { unfilteredPeers } from "../resources/unfiltered-peers.ts";
import { unrequestedEffects } from "../resources/unrequested-effects.ts";
import { withSubject } from "../../model/error-subject.ts";

export type { Change, PutInstance, RemoveInstance } from "./change.ts";

export interface Proposal {
  readonly body: RevisionBody;
  readonly explanations: readonly Explanation[];
  /** The devices to read: their desired configuration or ownership changes, or is asserted. A rename needs none. */
  readonly devices: readonly DeviceId[];
  /** Those of them that only a repair needs. */
  readonly repairOnly?: readonly DeviceId[];
  /** One for each of these devices. */
  readonly wishes: readonly DeviceWish[];
  /** The services that leave all their nodes, or an object in use, on a device. */
  readonly keeping?: readonly string[];
  /** Of parameters, resources, `onRemove: restore` and erased CLI lines. */
  readonly warnings?: readonly Diagnostic[];
}

export type ProposeDiagnosticCode = "conflict" | "unknown-service" | "parent-missing" | DependencyDiagnosticCode;

export interface ProposeOptions {
  /** Links on devices that `state` does not hold, of the services through which a dependency may come back. */
  readonly linksElsewhere?: Iterable<ServiceLink>;
  /** `unknown`: `state` says nothing of what the devices have, so what an instance depends on may be there. Default: `known`. */
  readonly configuration?: "known" | "unknown";
  /** Narrows the proposal to what changes, and to these repairs. Default: every put is asserted on all its targets. */
  readonly repairs?: Repairs | undefined;
  /** Devices of `state` to read even if nothing changes on them. */
  readonly alsoRead?: ReadonlySet<DeviceId> | undefined;
  /** Without it, only the names of the usual management VRFs protect management access from `onRemove: delete-object`. */
  readonly accessOf?: ((device: DeviceId) => DeviceAccess | undefined) | undefined;
  /** The instances whose documents must hold afterwards, with their positions. Default: the puts. */
  readonly submitted?: ReadonlyMap<string, SourcePosition>;
  /** The instances that get the refusals of `guardedPut`. Default: none. */
  readonly guarded?: ReadonlySet<string> | undefined;
  /** Without it, a put may override any service that is not submitted. */
  readonly takeoverTest?: TakeoverTest | undefined;
}

/**
 * Guarantees the same proposal, to the letter, whatever the order of changes, devices and yields by device: instances are
 * gone through by name.
 *
 * Needs in `state`: every device that an instance targets now or targeted before, and every device of a service
 * whose status changes (the basis must cover them). `schemas` has a schema for each of these devices.
 *
 * Errors: `conflict` and `unknown-service`, all of them; else `dependency-cycle`, all of them; else `parent-missing`;
 * else `ReadBackDiffers`, `unfiltered-peer` and `unrequested-effect`.
 */
export function* proposeInSteps(
  state: DesiredState,
  schemas: ReadonlyMap<DeviceId, Schema>,
  given: readonly Change[],
  definitions: readonly DefinitionWrite[],
  options: ProposeOptions = {},
): Steps<Result<Proposal>> {
  const { repairs, alsoRead } = options;
  const changes = [...given].sort((a, b) => compareText(a.name, b.name));
  const drafts = draftsOf(state, schemas);
  const onDevices = new Map(
    yield* mapInSteps(drafts, ([id, draft]) => [id, changesOn(draft, changes, state, repairs)]),
  );
  const on = (id: DeviceId): readonly DeviceChange[] => onDevices.get(id) ?? [];
  const refused = [...unknownServices(state, given), ...conflictsOf(submittedYields(drafts, given, on))];
  if (refused.length > 0) return failure(refused);
  const applyOn = (id: DeviceId, draft: DeviceDraft): ReturnType<typeof applyChanges> => {
    try {
      return applyChanges(draft, on(id), state.services, options.accessOf?.(id), options.guarded);
    } catch (error) {
      throw withSubject(error, { services: on(id).map(({ service }) => service), devices: [draft.base.name] });
    }
  };
  const applied = new Map(yield* mapInSteps(drafts, ([id, draft]) => [id, applyOn(id, draft)]));
  const misplaced = [...applied.values()].flatMap(({ errors }) => errors);
  const unmet = misplaced.length > 0 ? misplaced : yield* dependencyErrors(drafts, changes, on, options);
  if (unmet.length > 0) return failure(unmet);

  const effects = new Map(yield* mapInSteps(drafts, ([id, draft]) => [id, effectOf(draft, on(id), !repairs)]));
  const read = [...effects].filter(([id, { services }]) => services.length > 0 || alsoRead?.has(id) === true);
  const effective = repairs ? effectiveChanges(state, changes, effects.values()) : changes;
  const statuses = statusWrites(state, drafts, effective, {
    kind: "submission",
    writers: (device, path) => applied.get(device)?.writers.get(path),
    decisions: decisionFinder(state, drafts, changes, onDevices),
  });
  const proposal = yield* proposalOf(state, {
    drafts,
    explanations: [...applied.values()].flatMap(({ explanations }) => explanations),
    requests: new Map(read.map(([id, { request }]) => [id, request])),
    writes: { services: effective.map(serviceWrite), definitions, statuses },
    used: effective.flatMap((change) => (change.kind === "put" ? change.definition.name : [])),
  });
  const { submitted = new Map(changes.flatMap((each) => (each.kind === "put" ? [[each.name, each.position]] : []))) } =
    options;
  const broken = brokenDocuments(statuses, drafts, submitted, onDevices);
  if (broken.length > 0) return failure(broken);
  const findings = mergedDiagnostics(
    yield* mapInSteps(drafts, ([id, draft]) => [
      draft.base.name,
      [
        ...readBack(draft, on(id), applied.get(id)?.explanations),
        ...(applied.get(id)?.warnings ?? []),
        ...restoreWarnings(draft, on(id), applied.get(id)?.explanations ?? []),
        ...remnantErrors(draft, on(id), state.services),
        ...heldParts(draft, on(id), state.services),
        ...unfilteredPeers(draft, on(id), state.services, options.guarded),
        ...repeatedValues(draft, on(id), options.guarded),
        ...unrequestedEffects(on(id), options.guarded),
        ...takeoverErrors(draft, on(id), statuses, state.services, options.takeoverTest),
      ],
    ]),
  );
  const differing = findings.filter(({ severity }) => severity === "error");
  if (differing.length > 0) return failure(differing);
  const repairOnly = read.flatMap(([id, { isRequested }]) => (isRequested || !repairs ? [] : id));
  const warnings = [...effective.flatMap((each) => (each.kind === "put" ? (each.warnings ?? []) : [])), ...findings];
  const keeping = [...new Set([...applied.values()].flatMap((each) => each.keeping ?? []))];
  return ok({
    ...proposal,
    ...(keeping.length > 0 && { keeping }),
    ...(repairOnly.length > 0 && { repairOnly }),
    ...(warnings.length > 0 && { warnings }),
  });
}

export function propose(...request: Parameters<typeof proposeInSteps>): Result<Proposal> {
  return withoutPauses(proposeInSteps(...request));
}

function* dependencyErrors(
  drafts: ReadonlyMap<DeviceId, DeviceDraft>,
  changes: readonly Change[],
  on: (device: DeviceId) => readonly DeviceChange[],
  { linksElsewhere = [], configuration = "known" }: ProposeOptions,
): Steps<readonly Diagnostic[]> {
  const cycles = dependencyCycles({
    links: [...[...drafts.values()].flatMap((draft) => [...draft.links()]), ...linksElsewhere],
    submitted: changes.flatMap(dependenciesOf),
    deviceName: (id) => drafts.get(id)?.base.name ?? id,
  });
  if (cycles.length > 0 || configuration === "unknown") return cycles;
  const missing = yield* mapInSteps(drafts, ([id, draft]) =>
    missingParents(
      draft,
      draft.base.name,
      on(id).flatMap((change) =>
        change.instance ? { yields: effectiveYields(change), instance: change.instance } : [],
      ),
    ),
  );
  return missing.flat();
}

/** Without the puts that equal the stored instance and change nothing on any device. */
function effectiveChanges(
  state: DesiredState,
  changes: readonly Change[],
  effects: Iterable<Effect>,
): readonly Change[] {
  const active = new Set([...effects].flatMap(({ services }) => services));
  return changes.filter((change) => {
    if (change.kind === "remove" || active.has(change.name)) return true;
    return !instancesEqual(state.services.get(change.name), { ...change, targets: [...change.yields.keys()] });
  });
}

interface Drafted {
  readonly drafts: ReadonlyMap<DeviceId, DeviceDraft>;
  readonly explanations: readonly Explanation[];
  /** For each device to read. */
  readonly requests: ReadonlyMap<DeviceId, DeviceRequest>;
  readonly writes: Pick<RevisionBody, "services" | "definitions" | "removedDefinitions" | "statuses">;
  /** The names of other definitions that must stay as they are. */
  readonly used?: readonly string[];
}

export function* proposalOf(state: DesiredState, drafted: Drafted): Steps<Proposal> {
  const { drafts, explanations, requests, writes, used = [] } = drafted;
  const { services, statuses, definitions, removedDefinitions = [] } = writes;
  const names = [...new Set([...services.map(({ name }) => name), ...statuses.map(({ service }) => service)])].sort();
  const judged = new Map<DeviceId, Judged>();
  const written: DeviceDraft[] = [];
  const wishes: DeviceWish[] = [];
  for (const [id, draft] of drafts) {
    const request = requests.get(id);
    const touched = [...(request?.asserted ?? []), ...writtenPaths(draft)];
    const paths = [...touched, ...judgedPaths(names, draft)];
    if (paths.length > 0) judged.set(id, judgedBy(draft, draft.writes(), paths));
    if (request !== undefined || touched.length > 0) written.push(draft);
    if (request !== undefined) wishes.push(wishOf(draft, request));
    yield;
  }
  return {
    explanations,
    wishes,
    devices: wishes.map(({ device }) => device),
    body: {
      format: "tenure-revision/1",
      devices: yield* mapInSteps(written, (draft) => draft.writes()),
      ...writes,
      definitions: [...definitions].sort((a, b) => compareText(a.name, b.name)),
      evidence: [],
      basis: yield* basisInSteps(state, judged, {
        services: names,
        definitions: [...new Set([...definitions.map((each) => each.name), ...removedDefinitions, ...used])].sort(),
      }),
    },
  };
}

function dependenciesOf(change: Change): readonly SubmittedDependencies[] {
  if (change.kind === "remove") return [];
  const { name, position, yields } = change;
  const depends = [...yields].flatMap(([device, all]) =>
    all.filter((each) => each.relation === "depends").map((each) => ({ device, path: each.text, writer: each.writer })),
  );
  return [{ name, position, depends }];
}

function serviceWrite(change: Change): ServiceWrite {
  if (change.kind === "remove") return { kind: "remove", name: change.name };
  return {
    kind: "put",
    name: change.name,
    definition: change.definition,
    parameters: change.parameters,
    targets: [...change.yields.keys()].sort(),
    ...(change.details && { details: change.details }),
    ...(change.renamedFrom !== undefined && { renamedFrom: change.renamedFrom }),
  };
}

function unknownServices(state: DesiredState, changes: readonly Change[]): readonly Diagnostic[] {
  return changes
    .filter((change) => change.kind === "remove" && !state.services.has(change.name))
    .map((change) => ({
      code: "unknown-service" satisfies ProposeDiagnosticCode,
      severity: "error" as const,
      message: `no service instance ${change.name}`,
      places: [{ kind: "field" as const, path: change.name }],
      expected: [...state.services.keys()].sort().slice(0, 12).join(", ") || "an existing service",
    }));
}

/** In the order of the submission. An output that stays overridden is written by nobody. */
function submittedYields(
  drafts: ReadonlyMap<DeviceId, DeviceDraft>,
  changes: readonly Change[],
  on: (device: DeviceId) => readonly DeviceChange[],
): readonly SubmittedYield[] {
  const all = [...drafts].flatMap(([id, { base, schema }]) =>
    on(id).flatMap((change) => {
      const { instance } = change;
      const yields = effectiveYields(change).filter(({ once }) => !once);
      return instance ? yields.map((each) => ({ device: base.name, schema, yield: each, instance })) : [];
    }),
  );
  const byService = grouped(all, (each) => each.yield.service);
  return changes.flatMap(({ name }) => byService.get(name) ?? []);
}

/**
 * From a submission to a proposal: the write set that would become the next revision, and why each item changes, goes
 * or stays. Pure: the state comes in, nothing is written. This folder owns the ownership rules of Tenure.
 */
import { type Diagnostic, type Result, type SourcePosition, failure, ok } from "../../model/diagnostic.ts";
import { compareText } from "../../model/compare-text.ts";
import type { Item } from "../../model/item.ts";
import { parentPathText } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import { type Steps, mapInSteps, withoutPauses } from "../../model/steps.ts";
import type { InstanceDetails } from "../instance-details.ts";
import { assertYields } from "./draft/assert-yields.ts";
import { basisInSteps } from "./basis.ts";
import type { Yield } from "../compile/yield.ts";
import { type SubmittedYield, conflictsOf } from "./checks/conflicts.ts";
import type {
  DefinitionWrite,
  DesiredState,
  DeviceId,
  RevisionBody,
  ServiceLink,
  ServiceWrite,
  StatusWrite,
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
import { keepNodes } from "./draft/keep-nodes.ts";
import { release } from "./draft/release.ts";
import { judgedPaths, servicesNear, statusOf, statusesEqual, unmetRequirement } from "../status.ts";
import { deleteNodes } from "./draft/delete-nodes.ts";
import { structuralOverrides } from "./checks/overrides.ts";
import { placeEntries } from "./draft/placement.ts";
import { type Repairs, assertedPaths, effectivePuts } from "./put-effect.ts";
import type { ExclusiveList } from "../../model/exclusive-list.ts";
import { enforceLists, enforcedLists } from "../exclusive/enforce-lists.ts";
import { keyProblems } from "./checks/key-references.ts";

/** One instance of the submission, compiled on each target. */
export interface PutInstance {
  readonly kind: "put";
  readonly name: string;
  readonly definition: { readonly name: string; readonly version: string; readonly document: string };
  /** Canonical JSON text. */
  readonly parameters: string;
  readonly yields: ReadonlyMap<DeviceId, readonly Yield[]>;
  readonly details?: InstanceDetails;
  /** Targets on which the instance keeps its present links and changes nothing. */
  readonly waitingOn?: ReadonlySet<DeviceId>;
  readonly position: SourcePosition;
}
export interface RemoveInstance {
  readonly kind: "remove";
  readonly name: string;
  /** Its nodes stay, without an owner. */
  readonly keep?: true | undefined;
}
export type Change = PutInstance | RemoveInstance;

export interface Proposal {
  readonly body: RevisionBody;
  readonly explanations: readonly Explanation[];
  /** Devices whose desired configuration changes or is asserted. */
  readonly devices: readonly DeviceId[];
  /**
   * What the proposal wants of each of these devices, whether or not desired state said so before: a put asserts every
   * value it yields. Items sorted by path, with the entries and presence containers they stand in.
   */
  readonly wishes: readonly DeviceWish[];
}

export interface DeviceWish {
  readonly device: DeviceId;
  readonly put: readonly Item[];
  readonly remove: readonly string[];
  /** Subtrees in which the device must have nothing but `put`, whatever was added out of band. */
  readonly clear?: readonly string[];
  /** Lists in which the device must have no other entries. */
  readonly only?: readonly ExclusiveList[];
}

export type ProposeDiagnosticCode = "conflict" | "unknown-service" | "parent-missing" | DependencyDiagnosticCode;

export interface ProposeOptions {
  /** Links on devices that `state` does not hold, of the services through which a dependency may come back. */
  readonly linksElsewhere?: Iterable<ServiceLink>;
  /** `unknown`: `state` says nothing of what the devices have, so what an instance depends on may be there. Default: `known`. */
  readonly configuration?: "known" | "unknown";
  /** Narrows the proposal to what changes, and to these repairs. Default: every put is asserted on all its targets. */
  readonly repairs?: Repairs | undefined;
}

/**
 * Guarantees the same proposal, to the letter, whatever the order of changes, devices and yields by device: instances are
 * gone through by name.
 *
 * Needs in `state`: every device that an instance targets now or targeted before, and every device of a service
 * whose status changes (the basis must cover them). `schemas` has a schema for each of these devices.
 *
 * Errors: `conflict` and `unknown-service`, all of them; else `dependency-cycle`, all of them; else `parent-missing`.
 */
export function* proposeInSteps(
  state: DesiredState,
  schemas: ReadonlyMap<DeviceId, Schema>,
  submitted: readonly Change[],
  definitions: readonly DefinitionWrite[],
  { linksElsewhere = [], configuration = "known", repairs }: ProposeOptions = {},
): Steps<Result<Proposal>> {
  const refused = [...unknownServices(state, submitted), ...conflictsOf(submittedYields(state, schemas, submitted))];
  if (refused.length > 0) return failure(refused);
  const changes = [...submitted].sort((a, b) => compareText(a.name, b.name));
  const explanations: Explanation[] = [];
  const drafts = draftsOf(state, schemas);
  const writers = new Map<string, string>();
  const applied = yield* mapInSteps(drafts.values(), (draft) => applyChanges(draft, changes, writers, explanations));
  const misplaced = applied.flat();
  if (misplaced.length > 0) return failure(misplaced);
  const cycles = dependencyCycles({
    links: [...[...drafts.values()].flatMap((draft) => [...draft.links()]), ...linksElsewhere],
    submitted: changes.flatMap(dependenciesOf),
    deviceName: (id) => state.devices.get(id)?.name ?? id,
  });
  if (cycles.length > 0) return failure(cycles);

  const parents = yield* mapInSteps(configuration === "known" ? drafts : [], ([id, draft]) =>
    missingParents(
      draft,
      state.devices.get(id)?.name ?? id,
      changes.flatMap((change) =>
        change.kind === "remove" ? [] : [{ yields: change.yields.get(id) ?? [], instance: change.position }],
      ),
    ),
  );
  const missing = parents.flat();
  if (missing.length > 0) return failure(missing);
  const effective = repairs === undefined ? changes : effectiveChanges(state, drafts, changes, repairs);
  return ok(
    yield* proposalOf(state, {
      drafts,
      changes: effective,
      definitions,
      explanations,
      asserted: new Map([...drafts.keys()].map((id) => [id, assertedPaths(yieldsOn(id, effective))])),
      cleared: (id) => absentPaths(yieldsOn(id, effective)),
      writers: (device, path) => writers.get(`${device} ${path}`),
    }),
  );
}

export function propose(...request: Parameters<typeof proposeInSteps>): Result<Proposal> {
  return withoutPauses(proposeInSteps(...request));
}

function effectiveChanges(
  state: DesiredState,
  drafts: ReadonlyMap<DeviceId, DeviceDraft>,
  changes: readonly Change[],
  repairs: Repairs,
): readonly Change[] {
  const puts = changes.filter((change) => change.kind === "put");
  const effective = new Map(effectivePuts(state, drafts, puts, repairs).map((put) => [put.name, put]));
  return changes.flatMap((change): Change | [] =>
    change.kind === "put" ? (effective.get(change.name) ?? []) : change,
  );
}

interface Drafted {
  readonly drafts: ReadonlyMap<DeviceId, DeviceDraft>;
  readonly changes: readonly Change[];
  readonly definitions: readonly DefinitionWrite[];
  readonly explanations: readonly Explanation[];
  /** Paths that the change states, whether or not their values change. */
  readonly asserted: ReadonlyMap<DeviceId, readonly string[]>;
  readonly cleared: (device: DeviceId) => readonly string[];
  readonly writers: (device: DeviceId, path: string) => string | undefined;
}

export function* proposalOf(state: DesiredState, drafted: Drafted): Steps<Proposal> {
  const { drafts, changes, definitions, explanations, asserted, cleared, writers } = drafted;
  const touched = new Map<DeviceId, readonly string[]>();
  for (const [id, draft] of drafts) {
    const paths = [...(asserted.get(id) ?? []), ...writtenPaths(draft)];
    if (paths.length > 0) touched.set(id, paths);
    yield;
  }
  const statusWrites = statuses(state, drafts, changes, writers);
  const names = [
    ...new Set([...changes.map((change) => change.name), ...statusWrites.map((each) => each.service)]),
  ].sort();
  const keepsAll = changes.length > 0 && changes.every(isKeeping);
  const judged = new Map<DeviceId, Judged>();
  for (const [id, draft] of drafts) {
    const paths = [...(touched.get(id) ?? []), ...judgedPaths(names, draft)];
    if (paths.length > 0) judged.set(id, judgedBy(draft, draft.writes(), paths));
    yield;
  }
  const devices = [...touched.keys()].sort();
  const wishes = yield* mapInSteps(devices, (id) =>
    // Releasing a node asks nothing of the device, even if the node has drifted.
    keepsAll
      ? { device: id, put: [], remove: [] }
      : withLists(
          wishOf(draftOf(drafts, id), asserted.get(id) ?? [], cleared(id)),
          enforcedLists(draftOf(drafts, id), yieldsOn(id, changes)),
        ),
  );
  return {
    explanations,
    wishes,
    devices,
    body: {
      format: "tenure-revision/1",
      devices: yield* mapInSteps(devices, (id) => draftOf(drafts, id).writes()),
      services: changes.map((change) => serviceWrite(change)),
      definitions: [...definitions].sort((a, b) => compareText(a.name, b.name)),
      statuses: statusWrites,
      evidence: [],
      basis: yield* basisInSteps(state, judged, {
        services: names,
        definitions: [...new Set([...definitions.map((each) => each.name), ...definitionNames(changes)])].sort(),
      }),
    },
  };
}

function isKeeping(change: Change): boolean {
  return change.kind === "remove" && change.keep === true;
}

function dependenciesOf(change: Change): readonly SubmittedDependencies[] {
  if (change.kind === "remove") return [];
  const { name, position, yields } = change;
  const depends = [...yields].flatMap(([device, all]) =>
    all.filter((each) => each.relation === "depends").map((each) => ({ device, path: each.text, writer: each.writer })),
  );
  return [{ name, position, depends }];
}

/** What the writes of a draft and the asserted paths want of the device, with what these stand in. */
export function wishOf(draft: DeviceDraft, asserted: readonly string[], clear: readonly string[] = []): DeviceWish {
  const writes = draft.writes();
  const put = new Map<string, Item>(writes.put.map((each) => [each.item.path, each.item]));
  for (const path of asserted) {
    if (draft.item(path) === undefined) continue;
    for (let at = path; at !== "/"; at = parentPathText(at)) {
      const item = draft.item(at)?.item;
      if (item !== undefined) put.set(at, item);
    }
  }
  return {
    device: draft.base.device,
    put: [...put.values()].sort((a, b) => compareText(a.path, b.path)),
    remove: writes.remove,
    ...(clear.length === 0 ? {} : { clear: [...new Set(clear)].sort() }),
  };
}

function withLists(wish: DeviceWish, only: readonly ExclusiveList[]): DeviceWish {
  return only.length === 0 ? wish : { ...wish, only };
}

function yieldsOn(device: DeviceId, changes: readonly Change[]): readonly Yield[] {
  return changes.flatMap((change) => (change.kind === "put" ? (change.yields.get(device) ?? []) : []));
}

function absentPaths(yields: readonly Yield[]): readonly string[] {
  return yields
    .filter(({ absent, exclusive, relation }) => absent === true && exclusive === undefined && relation === "owns")
    .map(({ text }) => text);
}

function draftOf(drafts: ReadonlyMap<DeviceId, DeviceDraft>, id: DeviceId): DeviceDraft {
  const draft = drafts.get(id);
  if (draft === undefined) throw new RangeError(`no state of device ${id}`);
  return draft;
}

function definitionNames(changes: readonly Change[]): readonly string[] {
  return changes.filter((change) => change.kind === "put").map((change) => change.definition.name);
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
  };
}

/** Rules 1, 2, 4, 5, 8. Lets go of what is no longer yielded only after everything new is asserted, so that nothing goes and comes back. */
function applyChanges(
  draft: DeviceDraft,
  changes: readonly Change[],
  writers: Map<string, string>,
  explanations: Explanation[],
): readonly Diagnostic[] {
  const device = draft.base.device;
  const released: ServiceLink[] = [];
  const explained = explanations.length;
  const submitted = yieldsOn(device, changes);
  for (const change of changes) {
    if (change.kind === "put" && change.waitingOn?.has(device) === true) continue;
    const before = draft.linksOf(change.name);
    const yields = yieldsOn(device, [change]);
    if (before.length + yields.length === 0) continue;
    for (const path of absentPaths(yields))
      deleteNodes(draft, draft.subtree(path), { kind: "service", service: change.name }, explanations);
    const after = assertYields(draft, change.name, yields, explanations);
    for (const link of before) draft.removeLink(link);
    for (const link of after) draft.putLink(link);
    const kept = new Set(after.map((link) => `${link.relation} ${link.path}`));
    if (isKeeping(change)) keepNodes(draft, before, explanations);
    else released.push(...before.filter((link) => !kept.has(`${link.relation} ${link.path}`)));
    for (const each of yields)
      if (each.relation === "owns" && each.implied !== true) writers.set(`${device} ${each.text}`, change.name);
  }
  for (const each of explanations.slice(explained))
    if (each.kind === "case-ended") writers.set(`${device} ${each.path}`, each.service);
  release(draft, released, explanations);
  const refused = [...keyProblems(draft, submitted), ...enforceLists(draft, submitted, explanations)];
  if (refused.length > 0) return refused;
  const errors = placeEntries(draft, submitted, (service) => ({ kind: "service", service }), explanations);
  for (const each of structuralOverrides(draft, explanations.slice(explained))) {
    writers.set(`${device} ${each.path}`, each.service);
    explanations.push(each);
  }
  explainUnmet(draft, changes, explanations);
  return errors;
}

function explainUnmet(draft: DeviceDraft, changes: readonly Change[], explanations: Explanation[]): void {
  const { device } = draft.base;
  for (const change of changes) {
    for (const link of draft.linksOf(change.name)) {
      const unmet = link.relation === "depends" && link.absent !== true ? unmetRequirement(draft, link) : undefined;
      if (unmet === undefined) continue;
      const { path, service, value: required } = link;
      explanations.push({ kind: "missing", device, path, service, required, found: unmet.found });
    }
  }
}

function statuses(
  state: DesiredState,
  drafts: ReadonlyMap<DeviceId, DeviceDraft>,
  changes: readonly Change[],
  writers: Drafted["writers"],
): readonly StatusWrite[] {
  const removed = new Set(changes.filter((change) => change.kind === "remove").map((change) => change.name));
  const submitted = new Set(changes.map((change) => change.name));
  const affected = new Set([...submitted, ...servicesNear(drafts)]);
  const cause = { kind: "submission", writers } as const;
  const writes: StatusWrite[] = [];
  for (const service of [...affected].sort()) {
    if (removed.has(service)) continue;
    const before = state.services.get(service)?.status ?? { kind: "consistent" as const };
    const status = statusOf(service, drafts, before, cause);
    // A put makes an instance consistent unless its write says otherwise, even in words that were said before.
    const said = submitted.has(service)
      ? status.kind === "consistent" && before.kind === "consistent" && state.services.has(service)
      : statusesEqual(status, before);
    if (!said) writes.push({ service, status });
  }
  return writes;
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

function submittedYields(
  state: DesiredState,
  schemas: ReadonlyMap<DeviceId, Schema>,
  changes: readonly Change[],
): readonly SubmittedYield[] {
  return changes.flatMap((change) =>
    change.kind === "remove"
      ? []
      : [...change.yields].flatMap(([id, yields]) => {
          const schema = schemas.get(id);
          if (schema === undefined) throw new RangeError(`no schema of device ${id}`);
          const device = state.devices.get(id)?.name ?? id;
          return yields.map((each) => ({ device, schema, yield: each, instance: change.position }));
        }),
  );
}

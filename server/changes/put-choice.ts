/** The second stage of a put: chooses the instances to compile and the repairs to make. The others stay as stored. */
import type { UnreadDevice } from "../../contract/planned-devices.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { ScopedRole } from "../../model/scoped-roles.ts";
import type { Difference } from "../../plan/documents/difference.ts";
import type { DeviceId, ServiceState } from "../../services/desired-state.ts";
import { type Place, originFinder } from "../../services/documents/origins.ts";
import { type PresentInputs, outdatedReasons, presentInputs } from "../../services/inputs/outdated.ts";
import {
  type SubmittedInstance,
  hasSameDocument,
  hasSameOutput,
  hasSameSettings,
  restated,
} from "../../services/inputs/same-output.ts";
import type { Repair, Repairs } from "../../services/ownership/apply-changes.ts";
import { instancesEqual } from "../../services/ownership/instance-differences.ts";
import type { PutInstance } from "../../services/ownership/propose.ts";
import { reasonsIn } from "../../services/status.ts";
import { RefusedError } from "../refused-error.ts";
import type { KnownDrift } from "./known-drift.ts";
import type { PutDocuments } from "./put-documents.ts";
import { type RevertFinder, type RevertedPut, revertFinder } from "./reverted-puts.ts";
import type { DocumentTerms } from "./newer-puts/comparison.ts";
import { mayChange } from "./unrecorded-inputs.ts";

export interface PutTerms extends DocumentTerms {
  /** Without it, every target counts as drifted. */
  readonly driftOf?: (device: DeviceId) => Promise<KnownDrift>;
  /** The submitter's roles, if they are limited to selectors. */
  readonly roles?: readonly ScopedRole[] | undefined;
  /** Devices that could not be read, and so get no repair. */
  readonly unread?: readonly UnreadDevice[] | undefined;
}

export interface PutChoice extends Choice {
  readonly repairs: Repairs;
  /** `--include-drift` reads these, although it repairs no service. */
  readonly alsoRead: ReadonlySet<DeviceId>;
  /** The inputs as they are after the put. */
  readonly inputs: PresentInputs;
}

interface Choice {
  readonly compiled: SubmittedInstance[];
  /** Their output stays as it is, but their name, place or other details change. */
  readonly restated: PutInstance[];
  readonly removed: string[];
  /** The compiled instances whose last put was reverted. */
  readonly reverted: Map<string, RevertedPut & { readonly isRepaired: boolean }>;
  /** With device ids, not names. */
  readonly notCorrected: Difference[];
  readonly undone: Difference[];
}

/** What a submitted document means for its service. */
type ServiceClass =
  /** Its output stays. Its name, place or settings may change. */
  | { readonly kind: "unchanged"; readonly service: ServiceState }
  /** Its inputs changed, but it is paused. */
  | { readonly kind: "paused"; readonly service: ServiceState }
  /** The put of this document was reverted, and that stands. */
  | { readonly kind: "reverted"; readonly revert: RevertedPut }
  /** A revert removed it, and it is changed or repaired. */
  | { readonly kind: "recreated"; readonly revert: RevertedPut }
  | { readonly kind: "changed-after-revert"; readonly revert: RevertedPut }
  /** Also a new or repaired one. */
  | { readonly kind: "changed" };

interface Classifier {
  readonly documents: PutDocuments;
  readonly inputs: PresentInputs;
  readonly isRepaired: (name: string) => boolean;
  readonly repairs: Repairs;
  readonly revertOf: RevertFinder;
}

export async function chooseChanges(documents: PutDocuments, terms: PutTerms): Promise<PutChoice> {
  const { submission, instances, stored, records } = documents;
  const inputs = presentInputs(records, [...(await documents.store.definitions()), ...documents.writes]);
  const isRepaired = repairTest(documents);
  const drift: Difference[] = [];
  const { repairs, alsoRead } = await chooseRepairs(documents, terms, isRepaired, drift);
  const classifier = { documents, inputs, isRepaired, repairs, revertOf: revertFinder(documents) };
  const choice: Choice = { compiled: [], restated: [], removed: [], reverted: new Map(), notCorrected: [], undone: [] };
  const placeOf = originFinder(submission, stored);
  for (const each of instances) {
    const { name } = each.written;
    const place = placeOf(each.written);
    const found = await classify(classifier, each, place);
    switch (found.kind) {
      case "unchanged":
        choice.restated.push(...restatedIfMoved(documents, each, found.service, place));
        break;
      case "paused":
        choice.restated.push(...restatedIfMoved(documents, each, found.service, place));
        choice.notCorrected.push({ service: name, reason: "paused" });
        break;
      case "reverted":
        choice.notCorrected.push(revertNote(name, found.revert));
        break;
      case "recreated":
        choice.compiled.push(each);
        choice.undone.push(revertNote(name, found.revert));
        break;
      case "changed-after-revert":
        choice.compiled.push(each);
        choice.reverted.set(name, { ...found.revert, isRepaired: isRepaired(name) });
        if (isRepaired(name)) choice.undone.push(revertNote(name, found.revert));
        break;
      case "changed":
        choice.compiled.push(each);
        break;
    }
  }
  await chooseRemovals(classifier, choice);
  return { ...choice, notCorrected: [...choice.notCorrected, ...drift], repairs, alsoRead, inputs };
}

async function classify(classifier: Classifier, each: SubmittedInstance, place: Place): Promise<ServiceClass> {
  const { documents, isRepaired } = classifier;
  const { name } = each.written;
  const service = documents.stored.get(name);
  const isSame = service !== undefined && keepsOutput(classifier, each, service);
  if (service?.paused === true && hasSameDocument(each, service))
    return { kind: isSame ? "unchanged" : "paused", service };
  // A rename may itself be what was reverted.
  const revert = isSame && !documents.renames.has(name) ? undefined : await findRevert(classifier, name, place);
  if (revert !== undefined) return classifyReverted(classifier, each, place, revert);
  const needsRepair = isRepaired(name) && !isSpared(documents, service, classifier.repairs);
  if (!isSame || needsRepair || (await mayChange(documents.store, service, documents.renames.get(name))))
    return { kind: "changed" };
  return { kind: "unchanged", service };
}

/** Only a refresh moves a service to a newer model family. */
function keepsOutput({ documents, inputs }: Classifier, each: SubmittedInstance, service: ServiceState): boolean {
  if (!hasSameOutput(each, service, inputs)) return false;
  if (documents.submission.refresh === undefined) return true;
  return outdatedReasons(service, inputs).every(({ kind }) => kind !== "family");
}

async function findRevert(
  { documents, revertOf }: Classifier,
  name: string,
  { origin }: Place,
): Promise<RevertedPut | undefined> {
  const former = documents.renames.get(name);
  return (await revertOf(name, origin)) ?? (former === undefined ? undefined : revertOf(former));
}

function classifyReverted(
  classifier: Classifier,
  each: SubmittedInstance,
  place: Place,
  revert: RevertedPut,
): ServiceClass {
  const { name } = each.written;
  const { last } = revert;
  if (last === "removed") return { kind: "changed" };
  const stands = last === "unknown" || repeatsPut(classifier, each, place, last);
  if (stands && !classifier.isRepaired(name)) return { kind: "reverted", revert };
  return { kind: classifier.documents.stored.has(name) ? "changed-after-revert" : "recreated", revert };
}

/** A new origin, description, team or `onRemove` is stored, but does not bring back a removed service. */
function repeatsPut(
  { documents, inputs }: Classifier,
  each: SubmittedInstance,
  place: Place,
  last: ServiceState,
): boolean {
  const { name } = each.written;
  if (last.name !== name || !hasSameOutput(each, last, inputs)) return false;
  const service = documents.stored.get(name);
  if (service === undefined) return true;
  const hasMoved = !documents.renames.has(name) && place.origin !== service.details?.origin;
  return hasSameSettings(each, last) && !hasMoved;
}

/** Empty if the name, place and settings are as stored. */
function restatedIfMoved(
  { renames }: PutDocuments,
  each: SubmittedInstance,
  service: ServiceState,
  place: Place,
): readonly PutInstance[] {
  const put = restated(each, service, place);
  return renames.has(put.name) || !instancesEqual(service, { ...put, targets: service.targets }) ? [put] : [];
}

/** A service whose removal was reverted is pruned only by a repair. */
async function chooseRemovals({ documents, isRepaired, revertOf }: Classifier, choice: Choice): Promise<void> {
  for (const name of documents.pruned) {
    const revert = await revertOf(name);
    const isRestored = revert !== undefined && typeof revert.last !== "object";
    if (isRestored) (isRepaired(name) ? choice.undone : choice.notCorrected).push(revertNote(name, revert));
    if (!isRestored || isRepaired(name)) choice.removed.push(name);
  }
}

function revertNote(service: string, { decision }: RevertedPut): Difference {
  return { service, reason: "revert", decision };
}

/**
 * A directory without `repair`, as the CLI of 0.4.0 sends it, repairs only the services that are known to need it.
 * Compiling the others would plan the mappings of a newer release, which nobody asked for.
 */
function isSpared({ submission }: PutDocuments, service: ServiceState | undefined, repairs: Repairs): boolean {
  if (submission.repair !== undefined || submission.directories === undefined) return false;
  // Without recorded inputs, only compiling shows a changed variable.
  if (service?.details?.inputs === undefined) return false;
  return service.targets.every((id) => repairs(service.name, id) !== "always");
}

/** A request that does not say what to repair, repairs its services. */
function repairTest({
  submission: { repair = true },
  instances,
  pruned,
  stored,
}: PutDocuments): (name: string) => boolean {
  const submitted = new Set([...instances.map(({ written }) => written.name), ...pruned]);
  const names = typeof repair === "boolean" ? new Set(repair ? submitted : []) : new Set(repair);
  const unknown = [...names].filter((name) => !submitted.has(name));
  if (unknown.length > 0)
    throw new RefusedError(`cannot repair ${unknown.join(", ")}: no submitted document defines such a service`, []);
  return (name) => names.has(name) && stored.get(name)?.paused !== true;
}

/** A service is repaired where it is inconsistent or known to have drifted. Adds the other known drift to `left`. */
async function chooseRepairs(
  { submission, instances, stored, renames, records }: PutDocuments,
  { driftOf, unread = [] }: PutTerms,
  isRepaired: (name: string) => boolean,
  left: Difference[],
): Promise<Pick<PutChoice, "repairs" | "alsoRead">> {
  const paused = new Set(records.flatMap(({ id, state }) => (state === "paused" ? id : [])));
  const dead = new Set(unread.map(({ device }) => device));
  const drifts = new Map<DeviceId, Promise<KnownDrift | undefined> | undefined>();
  const repairs = new Map<string, Repair>();
  const alsoRead = new Set<DeviceId>();
  for (const { written, targets } of instances) {
    const { name } = written;
    const inconsistent = new Set(reasonsIn(stored.get(name)?.status).map(({ device }) => device));
    for (const id of targets) {
      const mayRepair = isRepaired(name) && !paused.has(id);
      const isAsked = submission.allTargets === true && (mayRepair || submission.repair === false);
      const drift = isAsked || !stored.has(name) ? undefined : await getOrCreate(drifts, id, () => driftOf?.(id));
      const hasDrift = drift?.services.has(renames.get(name) ?? name) === true;
      const isDue = isAsked || hasDrift || inconsistent.has(id) || driftOf === undefined;
      if (dead.has(id) && (mayRepair ? isDue : isAsked))
        left.push({ service: name, reason: "unreadable", devices: [id] });
      else if (mayRepair && !dead.has(id)) repairs.set(`${name} ${id}`, isDue ? "always" : "if-changed");
      else if (isAsked && !paused.has(id)) alsoRead.add(id);
      else if (hasDrift) left.push({ service: name, reason: drift.reason, devices: [id] });
    }
  }
  return { repairs: (service, device) => repairs.get(`${service} ${device}`), alsoRead };
}

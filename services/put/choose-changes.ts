/** The first stage of a put: chooses the instances to compile and the repairs to make. The others stay as they are. */
import type { Difference } from "../../plan/documents/difference.ts";
import type { ServiceState } from "../desired-state.ts";
import { type Place, originFinder } from "../documents/origins.ts";
import { outdatedReasons } from "../inputs/outdated.ts";
import {
  type SubmittedInstance,
  hasSameDocument,
  hasSameOutput,
  hasSameSettings,
  restated,
} from "../inputs/same-output.ts";
import { instancesEqual } from "../ownership/instance-differences.ts";
import type { PutInstance } from "../ownership/propose.ts";
import { type RepairChoice, chooseRepairs } from "./choose-repairs.ts";
import type { RevertedPut } from "./present-state.ts";
import { type PutContext, previousName } from "./put-context.ts";
import { mayChange } from "./unrecorded-inputs.ts";

export type PutChoice = Choice & Omit<RepairChoice, "left">;

interface Choice {
  readonly compiled: SubmittedInstance[];
  /** Their output stays as it is, but their name, place or other details change. */
  readonly restated: PutInstance[];
  readonly removed: string[];
  /** The compiled instances that have a reverted put. */
  readonly reverted: Map<string, RevertedPut>;
  /** With device ids, not names. */
  readonly notCorrected: Difference[];
  readonly undone: Difference[];
}

/** What a next document means for its service. */
type ServiceClass =
  /** Its output stays. Its name, place or settings may change. */
  | { readonly kind: "unchanged"; readonly previous: ServiceState }
  /** Its inputs changed, but it is paused. */
  | { readonly kind: "paused"; readonly previous: ServiceState }
  /** The put of this document was reverted, and that stands. */
  | { readonly kind: "reverted"; readonly revert: RevertedPut }
  /** A revert removed it, and it is changed or repaired. */
  | { readonly kind: "recreated"; readonly revert: RevertedPut }
  | { readonly kind: "changed-after-revert"; readonly revert: RevertedPut }
  /** Also a new or repaired one. */
  | { readonly kind: "changed" };

type Classifier = PutContext & Pick<RepairChoice, "isRepaired">;

export async function chooseChanges(context: PutContext): Promise<PutChoice> {
  const { left, ...repairing } = await chooseRepairs(context);
  const classifier = { ...context, ...repairing };
  const choice: Choice = { compiled: [], restated: [], removed: [], reverted: new Map(), notCorrected: [], undone: [] };
  const placeOf = originFinder(context.request.submission, context.previous);
  for (const next of context.request.instances) {
    const { name } = next.written;
    const place = placeOf(next.written);
    const found = await classify(classifier, next, place);
    switch (found.kind) {
      case "unchanged":
        choice.restated.push(...restatedIfMoved(context, next, found.previous, place));
        break;
      case "paused":
        choice.restated.push(...restatedIfMoved(context, next, found.previous, place));
        choice.notCorrected.push({ service: name, reason: "paused" });
        break;
      case "reverted":
        choice.notCorrected.push(revertNote(name, found.revert));
        break;
      case "recreated":
        choice.compiled.push(next);
        choice.undone.push(revertNote(name, found.revert));
        break;
      case "changed-after-revert":
        choice.compiled.push(next);
        choice.reverted.set(name, found.revert);
        if (repairing.isRepaired(name)) choice.undone.push(revertNote(name, found.revert));
        break;
      case "changed":
        choice.compiled.push(next);
        break;
    }
  }
  await chooseRemovals(classifier, choice);
  return { ...choice, ...repairing, notCorrected: [...choice.notCorrected, ...left] };
}

async function classify(classifier: Classifier, next: SubmittedInstance, place: Place): Promise<ServiceClass> {
  const { request, present, isRepaired } = classifier;
  const { name } = next.written;
  const previous = classifier.previous.get(name);
  const isSame = previous !== undefined && keepsOutput(classifier, next, previous);
  if (previous?.paused === true && hasSameDocument(next, previous))
    return { kind: isSame ? "unchanged" : "paused", previous };
  // A rename may itself be what was reverted.
  const revert = isSame && !request.renames.has(name) ? undefined : await findRevert(classifier, name, place);
  if (revert !== undefined) return classifyReverted(classifier, next, place, revert);
  if (!isSame || isRepaired(name) || (await mayChange(present.desired, previous, previousName(classifier, name))))
    return { kind: "changed" };
  return { kind: "unchanged", previous };
}

/** Only a refresh moves a service to a newer model family. */
function keepsOutput({ request, nextInputs }: PutContext, next: SubmittedInstance, previous: ServiceState): boolean {
  if (!hasSameOutput(next, previous, nextInputs)) return false;
  if (request.submission.refresh === undefined) return true;
  return outdatedReasons(previous, nextInputs).every(({ kind }) => kind !== "family");
}

async function findRevert(
  { request, present: { history } }: PutContext,
  name: string,
  { origin }: Place,
): Promise<RevertedPut | undefined> {
  const own = await history?.revertOf(name, origin);
  const renamedFrom = request.renames.get(name);
  return own ?? (renamedFrom === undefined ? undefined : history?.revertOf(renamedFrom));
}

function classifyReverted(
  classifier: Classifier,
  next: SubmittedInstance,
  place: Place,
  revert: RevertedPut,
): ServiceClass {
  const { name } = next.written;
  if (revert.service === "removed") return { kind: "changed" };
  const stands = revert.service === "unknown" || repeatsPut(classifier, next, place, revert.service);
  if (stands && !classifier.isRepaired(name)) return { kind: "reverted", revert };
  return { kind: classifier.previous.has(name) ? "changed-after-revert" : "recreated", revert };
}

/** A new origin, description, team or `onRemove` is stored, but does not bring back a removed service. */
function repeatsPut(context: PutContext, next: SubmittedInstance, place: Place, reverted: ServiceState): boolean {
  const { name } = next.written;
  if (reverted.name !== name || !hasSameOutput(next, reverted, context.nextInputs)) return false;
  const previous = context.previous.get(name);
  if (previous === undefined) return true;
  const hasMoved = !context.request.renames.has(name) && place.origin !== previous.details?.origin;
  return hasSameSettings(next, reverted) && !hasMoved;
}

/** Empty if the name, place and settings are those of the previous put. */
function restatedIfMoved(
  { request }: PutContext,
  next: SubmittedInstance,
  previous: ServiceState,
  place: Place,
): readonly PutInstance[] {
  const put = restated(next, previous, place);
  const isMoved = request.renames.has(put.name) || !instancesEqual(previous, { ...put, targets: previous.targets });
  return isMoved ? [put] : [];
}

/** A service whose removal was reverted is pruned only by a repair. */
async function chooseRemovals({ request, present, isRepaired }: Classifier, choice: Choice): Promise<void> {
  for (const name of request.pruned) {
    const revert = await present.history?.revertOf(name);
    const isRestored = revert !== undefined && typeof revert.service !== "object";
    if (isRestored) (isRepaired(name) ? choice.undone : choice.notCorrected).push(revertNote(name, revert));
    if (!isRestored || isRepaired(name)) choice.removed.push(name);
  }
}

function revertNote(service: string, { decision }: RevertedPut): Difference {
  return { service, reason: "revert", decision };
}

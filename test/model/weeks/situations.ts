/** What the weeks must reach, so that a sample which shows nothing is noticed. */
import { deviceOf, differing } from "../tables.ts";
import type { Report } from "./laws.ts";
import { type Change, type WeekModel, devicesIn, lacking, placeOn } from "./reference.ts";

export interface Scene {
  readonly model: WeekModel;
  readonly change: Change;
  readonly report: Report;
  /** The devices that got the change in this step, and those of them that got it by a plan for a late device. */
  readonly written: readonly string[];
  readonly caughtUp: readonly string[];
  /** Tenure replaced its first plan. */
  readonly isReplanned: boolean;
  /** The kinds of the steps during which it was unfinished. */
  readonly undergone: ReadonlySet<string>;
}

const isCarried = ({ written, isReplanned }: Scene): boolean => written.length > 0 && isReplanned;

function hasDrift({ model }: Scene, devices: readonly string[]): boolean {
  return differing(model.running, model.desired).some((place) => devices.includes(deviceOf(place)));
}

function isOwed({ model, report }: Scene, state: string): boolean {
  return report.owed.some((each) => each.state === state && !model.down.has(each.device));
}

export const SITUATIONS: Readonly<Record<string, (scene: Scene) => boolean>> = {
  "a carried approval is applied": isCarried,
  "a carried approval is applied beside drift": (scene) => isCarried(scene) && hasDrift(scene, scene.written),
  "a carried approval is applied after a restart": (scene) => isCarried(scene) && scene.undergone.has("restart"),
  "a rival plan spoils a lasting approval": ({ report }) => report.waiting.some(({ device }) => device === undefined),
  "an ordinary approval is spoiled": ({ change, report }) => !change.carry && report.spoiled.length > 0,
  "a rollout waits for a device's window": ({ report }) => report.state === "applying",
  "a late device catches up": ({ caughtUp }) => caughtUp.length > 0,
  "a late device catches up beside drift": (scene) => hasDrift(scene, scene.caughtUp),
  "a late device returns outside its window": (scene) => isOwed(scene, "waiting"),
  "a late device returns after the approval's end": (scene) => isOwed(scene, "expired"),
  "a late device has another old value": (scene) => isOwed(scene, "blocked"),
  "a rival plan replaces what a device owes": ({ model, change }) =>
    change.carry &&
    change.isCommitted &&
    lacking(change).some((device) => model.desired[placeOn(change, device)] !== change.value),
  "an approved change is stale at its start": ({ report }) => report.state === "stale" && report.isListed,
  "a change is applied after its workflows were lost": ({ written, undergone }) =>
    written.length > 0 && undergone.has("lose-workflows"),
  "a late device catches up after a prune": ({ caughtUp, undergone }) => caughtUp.length > 0 && undergone.has("prune"),
  "a late device catches up after a pause": ({ caughtUp, undergone }) => caughtUp.length > 0 && undergone.has("resume"),
  "a late device returns after a restore": (scene) => isOwed(scene, "blocked") && scene.undergone.has("restore"),
  "an approval lapses with its approver": ({ report, undergone }) =>
    undergone.has("new-approver") && report.status.startsWith("needs-"),
  "a freeze holds a change": ({ model, change, report }) =>
    report.state === "held" && model.isApproved(change) && model.isFrozen(),
  "the end of a freeze releases a change": ({ written, undergone }) =>
    written.length > 0 && undergone.has("end-freeze"),
  "an exception opens a device": ({ model, written }) => written.some((device) => !model.isOpen(device)),
  "a missed window is followed by another": ({ model, change }) =>
    change.hasMissedWindow && model.isApproved(change) && devicesIn(change).every((device) => model.isOpen(device)),
};

export function situationsIn(scene: Scene): string[] {
  return Object.keys(SITUATIONS).filter((name) => SITUATIONS[name]!(scene));
}

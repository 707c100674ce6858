/** What the weeks with procedures must reach, so that a sample which shows nothing is noticed. */
import { type Act, type Report, isUndo } from "./laws.ts";
import type { Procedure, ProcedureModel } from "./reference.ts";
import type { Step } from "./steps.ts";

export interface Scene {
  readonly model: ProcedureModel;
  readonly procedure: Procedure;
  readonly report: Report;
  readonly step: Step;
  /** The code with which the step was refused. */
  readonly refusal: string | undefined;
  /** The procedure's writes in this step. */
  readonly acts: readonly Act[];
}

const stops = ({ procedure, report }: Scene): boolean => procedure.state === "applying" && report.state === "partial";
const isDrained = ({ model, procedure }: Scene): boolean => model.drained(procedure).length > 0;
const isClosed = ({ model, procedure }: Scene): boolean => !model.isOpen(procedure);

export const PROCEDURE_SITUATIONS: Readonly<Record<string, (scene: Scene) => boolean>> = {
  "a held procedure starts in its window": ({ procedure, step, acts }) =>
    procedure.state === "held" && step.kind !== "procedure" && acts.length > 0,
  "each finishes several devices": ({ report }) => report.state === "applied" && report.finished.length > 0,
  "a rival plan is refused": ({ step, refusal }) => step.kind === "rival" && refusal === "reserved",
  "a rival plan spoils a procedure": ({ report }) => report.state === "stale",
  "the window closes on a drained device": (scene) => stops(scene) && isClosed(scene) && isDrained(scene),
  "a revert runs after the window": (scene) => isClosed(scene) && scene.acts.some(isUndo),
  "a revert is refused after its deadline": (scene) =>
    scene.step.kind === "back" && scene.refusal !== undefined && isClosed(scene) && isDrained(scene),
  "a procedure stops at a device that is down": (scene) =>
    stops(scene) && scene.procedure.devices.some((device) => scene.model.down.has(device)),
  "a restart finds a drained device": (scene) => scene.step.kind === "restart" && isDrained(scene),
  "a prune finds a drained device": (scene) => scene.step.kind === "prune" && isDrained(scene),
  "lost workflows leave a device drained": (scene) =>
    scene.step.kind === "lose-workflows" && stops(scene) && isDrained(scene),
  "a cancel leaves a device drained": (scene) => scene.step.kind === "cancel" && stops(scene) && isDrained(scene),
  "the way back drains again": ({ acts }) => acts.map(({ action }) => action).join() === "drain,revert,undrain",
  "onFailure takes the way back": ({ procedure, report, acts }) =>
    procedure.order === "continue" && report.state === "aborted" && acts.length > 0,
  "a step that differs waits for a person": ({ report }) => report.waitsFor === "review",
  "a procedure stops without its drain": (scene) =>
    stops(scene) && !isDrained(scene) && scene.report.inEffect.some((place) => scene.model.drifted.has(place)),
};

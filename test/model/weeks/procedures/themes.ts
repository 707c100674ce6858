/** Draws weeks with procedures. A theme's opening sets the scene, and random steps follow. */
import * as fc from "fast-check";
import { CLI } from "../../reference.ts";
import { record, sometimes, weighted } from "../../themes.ts";
import { type WeekPlan, themesOf } from "../themes.ts";
import type { Pause, ProcedureStep, RivalStep, Step } from "./steps.ts";

const { constant, constantFrom } = fc;

const device = constantFrom("core", "e1", "e1", "e2", "e2", CLI);
const leaf = constantFrom("b", "n", "v");
const pause = constantFrom<Pause | undefined>(undefined, "confirm", "confirm", "wait");
const reach = constantFrom<Pick<ProcedureStep, "devices" | "isEach">>(
  { devices: ["e1", "e2"], isEach: true },
  { devices: ["core", "e2"], isEach: true },
  { devices: ["e1", "e2"], isEach: false },
  { devices: ["e2"], isEach: false },
  { devices: [CLI], isEach: false },
);

function procedure(devices: readonly string[], fields: Partial<ProcedureStep>): ProcedureStep {
  const terms = { onFailure: "stop", revertHours: 2, lastsHours: undefined } as const;
  return { kind: "procedure", devices, isEach: false, pauses: {}, ...terms, ...fields };
}

const anyProcedure = fc
  .tuple(
    reach,
    record({
      pauses: record({ drain: pause, change: pause, undrain: pause }),
      onFailure: constantFrom("stop" as const, "revert" as const),
      revertHours: constantFrom(1, 4),
      lastsHours: constantFrom(undefined, undefined, 2, 26),
    }),
  )
  .map(([{ devices, isEach }, fields]) => procedure(devices, { isEach, ...fields }));

const anyStep = weighted<Step>(
  [2, anyProcedure],
  [
    4,
    record<RivalStep>({
      kind: constant("rival"),
      leaf,
      devices: constantFrom(["e1"], ["e2"], ["e1", "e2"], ["core", "e2"], [CLI]),
      policy: constantFrom("per-device", "all-or-nothing"),
      carry: sometimes(5),
      isScheduled: sometimes(3),
    }),
  ],
  [7, record({ kind: constant("continue" as const), pick: constantFrom(0, 0, 1) })],
  [4, record({ kind: constantFrom("back" as const, "cancel" as const), pick: constantFrom(0, 0, 1) })],
  [3, record({ kind: constantFrom("down" as const, "up" as const), device })],
  [
    3,
    record({
      kind: constant("drift" as const),
      place: fc.tuple(device, leaf).map((words) => words.join(" ")),
      isChecked: sometimes(4),
    }),
  ],
  [3, record({ kind: constant("wait" as const), hours: constantFrom(1, 2, 4, 7) })],
  [2, record({ kind: constant("restart" as const), hours: constantFrom(0, 2, 5) })],
  [2, constant({ kind: "next-day" })],
  [3, record({ kind: constantFrom("prune" as const, "lose-workflows" as const) })],
);

const CONTINUE: Step = { kind: "continue", pick: 0 };
const BACK: Step = { kind: "back", pick: 0 };
const CANCEL: Step = { kind: "cancel", pick: 0 };
const NEXT_DAY: Step = { kind: "next-day" };
const wait = (hours: number): Step => ({ kind: "wait", hours });
const drift = (place: string): Step => ({ kind: "drift", place, isChecked: false });
const rival = (name: string, ...devices: readonly string[]): Step => ({
  kind: "rival",
  leaf: name,
  devices,
  policy: "per-device",
  carry: true,
});

const each = constant<WeekPlan<Step>>({
  windows: { edge: [1, 2] },
  steps: [
    procedure(["e1", "e2"], { isEach: true, pauses: { drain: "confirm" } }),
    rival("v", "e1"),
    NEXT_DAY,
    rival("v", "e2"),
    { kind: "restart", hours: 0 },
    { kind: "down", device: "e1" },
    CONTINUE,
    { kind: "up", device: "e1" },
    CONTINUE,
    CONTINUE,
  ],
});

const closing = constant<WeekPlan<Step>>({
  windows: { core: [0, 1] },
  steps: [
    procedure(["core"], { pauses: { drain: "confirm", change: "wait" } }),
    wait(4),
    CONTINUE,
    wait(2),
    BACK,
    NEXT_DAY,
    CONTINUE,
    wait(4),
  ],
});

const back = constant<WeekPlan<Step>>({
  windows: { edge: [0, 1] },
  steps: [
    procedure([CLI], { pauses: { drain: "wait", undrain: "confirm" }, onFailure: "revert" }),
    wait(4),
    procedure(["e1"], { pauses: { undrain: "confirm" } }),
    BACK,
  ],
});

const disturbed = constant<WeekPlan<Step>>({
  windows: {},
  steps: [
    procedure(["e1", "e2"], { pauses: { drain: "confirm" } }),
    drift("e1 b"),
    CONTINUE,
    CANCEL,
    drift("e1 n"),
    drift("e2 n"),
    CONTINUE,
  ],
});

const spoiled = constant<WeekPlan<Step>>({
  windows: { edge: [1] },
  steps: [
    procedure(["e1", "e2"], {}),
    rival("b", "e1"),
    NEXT_DAY,
    procedure(["e1"], { pauses: { change: "confirm" } }),
    drift("e1 n"),
    BACK,
  ],
});

const upkept = constant<WeekPlan<Step>>({
  windows: {},
  steps: [
    procedure(["e1"], { pauses: { drain: "confirm", change: "confirm" } }),
    { kind: "rival", leaf: "n", devices: ["e1"], policy: "per-device", carry: false, isScheduled: true },
    { kind: "rival", leaf: "v", devices: ["e1"], policy: "per-device", carry: false },
    wait(1),
    rival("v", "e2"),
    { kind: "prune" },
    CONTINUE,
    CONTINUE,
    procedure(["e2"], { pauses: { drain: "wait" } }),
    { kind: "lose-workflows" },
    BACK,
  ],
});

const days = constantFrom<readonly number[]>([0, 1, 2, 3], [0, 2], [1, 2]);

/** Any calendars and any procedure. */
const any = record<WeekPlan<Step>>({
  windows: fc.record({ core: days, edge: days }, { requiredKeys: [] }),
  steps: anyProcedure.map((first) => [first, CONTINUE, NEXT_DAY, CONTINUE, CONTINUE]),
});

export const PROCEDURE_THEMES = themesOf({ each, closing, back, disturbed, spoiled, upkept, any }, anyStep);

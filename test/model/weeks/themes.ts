/** Draws weeks. A theme's opening sets the scene, and random steps follow. */
import * as fc from "fast-check";
import { CLI } from "../reference.ts";
import type { Table } from "../tables.ts";
import { record, sometimes, weighted } from "../themes.ts";
import type { ChangeStep, Subject, WeekStep, Windows } from "./steps.ts";

export interface WeekPlan<Step = WeekStep> {
  readonly windows: Windows;
  readonly steps: readonly Step[];
}

export interface Theme<Step> {
  readonly name: string;
  readonly weeks: (round: number) => fc.Arbitrary<WeekPlan<Step>>;
}

const { constant, constantFrom } = fc;
/** The first round runs in CI. */
const MAX_STEPS = { firstRound: 1, later: 10 };

const device = constantFrom("core", "e1", "e2", "e2", CLI);
const policy = constantFrom("per-device" as const, "per-device" as const, "all-or-nothing" as const);
const edit = (leaf: string, ...devices: readonly string[]): Subject => ({ leaf, devices });
const subject = weighted<Subject>(
  [3, constantFrom({ service: "sb" }, { service: "sb" }, { service: "sa" })],
  [2, constantFrom(edit("b", "e1"), edit("b", "e2"), edit("b", "e1", "e2"), edit("a", CLI))],
  [3, constantFrom(edit("n", "e1"), edit("n", "e1", "e2"), edit("n", "core", "e2"), edit("a", "e2"), edit("n", CLI))],
);

const anyStep = weighted<WeekStep>(
  [
    8,
    record<ChangeStep>({
      kind: constant("change"),
      subject,
      policy,
      carry: sometimes(8),
      startsIn: constantFrom(0, 0, 1, 2),
      lasts: constantFrom(undefined, undefined, 1, 3, 8),
    }),
  ],
  [5, record({ kind: constantFrom("down" as const, "up" as const), device })],
  [
    3,
    record({
      kind: constant("drift" as const),
      place: fc.tuple(device, constantFrom("b", "n", "v", "v")).map((words) => words.join(" ")),
      isChecked: sometimes(4),
    }),
  ],
  [5, record({ kind: constant("wait" as const), days: constantFrom(1, 1, 2, 3) })],
  [2, record({ kind: constant("restart" as const), days: constantFrom(0, 1, 2, 3) })],
  [
    2,
    record({
      kind: constantFrom(...(["freeze", "start-freeze"] as const)),
      startsIn: constantFrom(0, 1),
      days: constantFrom(1, 3),
    }),
  ],
  [1, constant({ kind: "end-freeze" as const })],
  [2, record({ kind: constantFrom("except" as const, "cancel" as const), pick: constantFrom(0, 0, 1) })],
  [3, record({ kind: constantFrom("pause" as const, "resume" as const), device })],
  [4, record({ kind: constantFrom(...(["prune", "restore", "lose-workflows", "new-approver"] as const)) })],
);

const days = constantFrom<readonly number[]>([0, 2, 4], [0, 3], [1, 3, 5], [2], [0, 1, 2, 3, 4]);
const anyWindows: fc.Arbitrary<Windows> = fc.record({ core: days, edge: days }, { requiredKeys: [] });

function change(what: Subject, terms: Partial<ChangeStep> = {}): WeekStep {
  return { kind: "change", subject: what, policy: "per-device", carry: true, startsIn: 0, lasts: undefined, ...terms };
}

const SB = { service: "sb" };
const down = (name: string): WeekStep => ({ kind: "down", device: name });
const up = (name: string): WeekStep => ({ kind: "up", device: name });
const wait = (count: number): WeekStep => ({ kind: "wait", days: count });
const drift = (place: string, isChecked: boolean): WeekStep => ({ kind: "drift", place, isChecked });

const carried = fc.tuple(policy, fc.boolean()).map(
  ([each, isChecked]): WeekPlan => ({
    windows: { edge: [2, 4] },
    steps: [
      change({ service: "sa" }, { policy: each, startsIn: 2, lasts: 3 }),
      change(edit("n", "e1")),
      drift(`${CLI} v`, isChecked),
      { kind: "restart", days: 1 },
      wait(1),
    ],
  }),
);

const spoiled = policy.map(
  (each): WeekPlan => ({
    windows: {},
    steps: [
      change(edit("b", "e1", "e2"), { policy: each, startsIn: 1 }),
      change(edit("n", "e1"), { startsIn: 1, carry: false }),
      change(edit("b", "e1")),
    ],
  }),
);

const late = fc.boolean().map(
  (isChecked): WeekPlan => ({
    windows: { core: [1, 3], edge: [0, 3] },
    steps: [down("e2"), change(SB), wait(1), drift("e2 v", isChecked), up("e2"), wait(2)],
  }),
);

/** Each new plan of the first change warns of the second, which its approver has not seen. */
const rivals = constant<WeekPlan>({
  windows: {},
  steps: [change(SB, { startsIn: 1 }), change(SB, { startsIn: 2 }), change(edit("n", "core")), wait(1)],
});

const tooLate = constant<WeekPlan>({
  windows: {},
  steps: [
    down("core"),
    down("e2"),
    change(SB, { lasts: 1 }),
    drift("core b", false),
    up("core"),
    wait(1),
    up("e2"),
    change(edit("b", "e2")),
  ],
});

const closed = policy.map(
  (each): WeekPlan => ({
    windows: { edge: [0, 2, 3] },
    steps: [
      { kind: "freeze", startsIn: 0, days: 1 },
      change(edit("n", "e1"), { policy: each }),
      { kind: "except", pick: 0 },
      change(edit("a", "e2"), { policy: each }),
      { kind: "restart", days: 3 },
    ],
  }),
);

const frozen = policy.map(
  (each): WeekPlan => ({
    windows: { edge: [0, 1, 2] },
    steps: [
      change(edit("n", "e1"), { policy: each, startsIn: 1 }),
      { kind: "start-freeze", startsIn: 0, days: 3 },
      change(edit("a", "e2"), { policy: each }),
      wait(1),
      { kind: "end-freeze" },
    ],
  }),
);

const upkept = constant<WeekPlan>({
  windows: {},
  steps: [
    down("e2"),
    change(SB),
    change(edit("n", "e1"), { startsIn: 1 }),
    { kind: "prune" },
    { kind: "lose-workflows" },
    { kind: "pause", device: "e2" },
    up("e2"),
    wait(1),
    { kind: "resume", device: "e2" },
  ],
});

const voided = constant<WeekPlan>({
  windows: {},
  steps: [
    change(edit("n", "core"), { startsIn: 1 }),
    change(edit("n", "e1"), { startsIn: 1, carry: false, policy: "all-or-nothing" }),
    drift("e1 v", false),
    { kind: "new-approver" },
    wait(1),
    down("e2"),
    change(edit("b", "e1", "e2")),
    { kind: "restore" },
    up("e2"),
  ],
});

/** Any calendars, and a change that must wait for them, for its time or for a device. */
const pending = record<WeekPlan>({
  windows: anyWindows,
  steps: fc
    .tuple(fc.subarray(["core", "e2"]), constantFrom(0, 0, 2), constantFrom(undefined, 4, 8))
    .map(([names, startsIn, lasts]) => [...names.map(down), change(SB, { startsIn, lasts })]),
});

/** The random steps follow the whole opening, and in later rounds also go between its steps. */
function weeksOf<Step>(
  opening: fc.Arbitrary<WeekPlan<Step>>,
  step: fc.Arbitrary<Step>,
  round: number,
): fc.Arbitrary<WeekPlan<Step>> {
  const position = round === 0 ? constant(Infinity) : fc.integer({ min: 1, max: 8 });
  const maxLength = round === 0 ? MAX_STEPS.firstRound : MAX_STEPS.later;
  return fc
    .tuple(opening, position, fc.array(step, { maxLength, size: "max" }))
    .map(([{ windows, steps }, at, more]) => ({
      windows,
      steps: [...steps.slice(0, at), ...more, ...steps.slice(at)],
    }));
}

export function themesOf<Step>(openings: Table<fc.Arbitrary<WeekPlan<Step>>>, step: fc.Arbitrary<Step>): Theme<Step>[] {
  return Object.entries(openings).map(([name, opening]) => ({ name, weeks: (round) => weeksOf(opening, step, round) }));
}

export const WEEK_THEMES = themesOf(
  { carried, spoiled, late, "too late": tooLate, closed, frozen, upkept, voided, rivals, pending },
  anyStep,
);

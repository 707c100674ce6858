/** The rules of a change's life, as rows of facts and the expected answer. */
import { describe, expect, test } from "vitest";
import { hasSuccessor, whyNotCarried } from "../../../plan/lifecycle/carrying.ts";
import { currentPlan, roleOf } from "../../../plan/lifecycle/change.ts";
import { awaitedDevices, nextActions, nextDeadline } from "../../../plan/lifecycle/next-actions.ts";
import { statusOf } from "../../../plan/lifecycle/status.ts";

const NOW = Date.parse("2031-01-06T12:00Z");
const HOUR = 3_600_000;
const ONCE = [{ approver: "approver1", hold: "start" }];
const LASTING = [{ ...ONCE[0], carry: true }];
const CARRIED = [{ ...LASTING[0], carriedFrom: "p1" }];
const EXPIRED = [{ ...LASTING[0], expires: NOW - HOUR }];
const STALE = { staleness: new Map([["p1", [{ code: "running-changed", message: "r1 changed" }]]]) };

/** The plans get the ids p1, p2 and so on. Each follows the one before, unless it says otherwise. */
function change(...plans) {
  const numbered = plans.map(({ remainder: _remainder, ...plan }, at) => ({
    id: `p${at + 1}`,
    follows: at === 0 ? undefined : `p${at}`,
    author: "author1",
    opened: NOW - HOUR,
    changed: at + 1,
    approvals: [],
    facts: {},
    ...plan,
  }));
  const remainders = plans.flatMap(({ remainder }, at) => (remainder ? [[`p${at + 1}`, remainder]] : []));
  return { id: "p1", plans: numbered, remainders: new Map(remainders) };
}

/** `devices` has the state of each remaining device, and `results` those of later plans by their ids. */
function partial(devices, { results = {}, rollout, ...more } = {}) {
  const result = (device, kind) => ({ device, kind, time: NOW - HOUR });
  const own = Object.entries(devices).map(([id, state]) => result(id, state === "failed" ? "failed" : "late"));
  const remainder = {
    devices: Object.entries(devices).map(([id, state]) => ({ id, name: id, state })),
    results: new Map(Object.entries({ p1: [result("r1", "applied"), ...own], ...results })),
    rollout: rollout && { batches: [["r1"]], canary: true, maxFailures: 0, waitSeconds: 0, ...rollout },
  };
  return { state: "partial", approvals: LASTING, remainder, ...more };
}

const automatic = (state, more = {}) => ({ state, isAutomatic: true, ...more });
const late = (device, state, more = {}) => automatic(state, { lateDevice: device, follows: "p1", ...more });
const sent = (device, kind) => [{ device, kind, time: NOW - HOUR, wasSent: kind !== "late" }];
const actionsOf = (facts, situation) =>
  nextActions(facts, { now: NOW, ...situation }).map(({ kind, plan, fact, device }) =>
    [kind, fact, plan, device].filter(Boolean).join(" "),
  );

function rows(table) {
  test.each(table)("%s", (_name, plans, status, actions = [], situation = {}) => {
    const facts = change(...plans);
    expect([statusOf(facts, { now: NOW, ...situation }).status, actionsOf(facts, situation)]).toEqual([
      status,
      actions,
    ]);
  });
}

describe("a change that a device has not saved", () => {
  const unsaved = (name, retriedUntil) => ({ plan: "p1", device: name, name, message: "flash is full", retriedUntil });
  const withRisks = (plan, ...atRisk) => ({ ...change(plan), atRisk });
  const APPLIED = { state: "applied", approvals: ONCE };

  test("is pending while the save is retried, and then needs attention", () => {
    const facts = withRisks(APPLIED, unsaved("r2", NOW + HOUR), unsaved("r1", NOW + HOUR));
    const reason = "r1: flash is full (see also r2)";
    expect(statusOf(facts, { now: NOW })).toEqual({ status: "pending", reason });
    expect(nextDeadline(facts, { now: NOW })).toBe(NOW + HOUR);
    expect(statusOf(facts, { now: NOW + HOUR })).toEqual({ status: "needs-attention", reason });
  });

  test.each([
    ["without retries", APPLIED, undefined, "needs-attention"],
    ["while its plan runs", { state: "applying", approvals: ONCE }, undefined, "applying"],
    ["with a late device, during the retries", partial({ r2: "late" }), NOW + HOUR, "pending"],
    ["with a late device, after the retries", partial({ r2: "late" }), NOW - HOUR, "needs-attention"],
    ["whose other device got it in another way", partial({ r2: "has" }), NOW + HOUR, "pending"],
  ])("%s", (_name, plan, retriedUntil, status) => {
    expect(statusOf(withRisks(plan, unsaved("r1", retriedUntil)), { now: NOW }).status).toBe(status);
  });
});

describe("a recorded end", () => {
  const ended = (status, ...plans) => ({ ...change(...plans), end: { status } });

  test.each([
    ["cancelled", "late"],
    ["applied", "dropped"],
  ])("stays %s when its device is %s by a later revision", (status, state) => {
    const facts = ended(status, partial({ r2: state }));
    expect([statusOf(facts, { now: NOW }).status, actionsOf(facts), awaitedDevices(facts, NOW)]).toEqual([
      status,
      [],
      [],
    ]);
  });

  test("withdraws the plans that still wait", () => {
    expect(actionsOf(ended("applied", partial({ r2: "has" }), late("r2", "waiting")))).toEqual(["withdraw p2"]);
  });
});

describe("a change with one plan", () => {
  const halt = (needs) => ({ halt: { needs, message: "it waits" } });
  rows([
    ["without an approval", [{ state: "waiting" }], "needs-approval"],
    ["stale before its first approval", [{ state: "waiting" }], "needs-approval", [], STALE],
    ["held", [{ state: "held", approvals: ONCE }], "scheduled"],
    ["whose window has passed", [{ state: "waiting" }], "needs-attention", [], { lostWindow: "it ended" }],
    ["running", [{ state: "applying", approvals: ONCE }], "applying"],
    [
      "a procedure whose step differs",
      [{ state: "applying", approvals: ONCE }],
      "needs-approval",
      [],
      halt("approval"),
    ],
    ["an overdue confirmation", [{ state: "applying", approvals: ONCE }], "needs-attention", [], halt("attention")],
    ["applied", [{ state: "applied", approvals: ONCE }], "applied"],
    ...["aborted", "expired", "failed", "partial"].map((state) => [
      state,
      [{ state, approvals: ONCE }],
      "needs-attention",
    ]),
    ...["rejected", "withdrawn", "cancelled"].map((state) => [state, [{ state, approvals: ONCE }], "cancelled"]),
    ["dismissed", [{ state: "aborted", approvals: ONCE, facts: { cancelled: "by x" } }], "cancelled"],
    ["superseded", [{ state: "held", approvals: LASTING, facts: { superseded: "x" } }], "cancelled", [], STALE],
    ["ended by a loss", [{ state: "withdrawn", approvals: ONCE, facts: { interrupted: "x" } }], "needs-attention"],
    ["without its workflow", [{ state: "held", approvals: ONCE, facts: { interrupted: "x" } }], "needs-attention"],
  ]);
});

describe("a stale plan", () => {
  const chain = (length, state) => [
    { state, approvals: LASTING },
    ...Array.from({ length }, () => automatic(state, { approvals: CARRIED, opened: NOW - 1000 })),
  ];
  const stale = (more = {}) => ({ state: "stale", approvals: LASTING, ...more });
  rows([
    [
      "held under an ordinary approval",
      [{ state: "held", approvals: ONCE }],
      "needs-attention",
      ["note spoiled p1"],
      STALE,
    ],
    ["no longer stale", [{ state: "held", approvals: ONCE, facts: { spoiled: "x" } }], "scheduled"],
    ["at its start under an ordinary approval", [stale({ approvals: ONCE })], "needs-attention", ["note spoiled p1"]],
    ["held under a lasting approval", [{ state: "held", approvals: LASTING }], "scheduled", ["replan p1"], STALE],
    ["at its start under a lasting approval", [stale()], "scheduled", ["replan p1"]],
    [
      "with one ordinary approval among two",
      [stale({ approvals: [...LASTING, { ...ONCE[0], approver: "approver2" }] })],
      "needs-attention",
      ["note spoiled p1"],
    ],
    ["whose device is down", [stale({ facts: { spoiled: "keeps trying" } })], "pending", ["replan p1"]],
    ["after its approval expired", [stale({ approvals: EXPIRED })], "needs-attention", ["note overdue p1"]],
    ["approved before a restore", [stale({ predatesLoss: true })], "needs-attention", ["note spoiled p1"]],
    ["after a cancel", [stale({ facts: { stopped: "x", cancelled: "x" } })], "cancelled"],
    ["five times in a row", chain(5, "stale"), "scheduled", ["note spoiled p6", "note stopped p6"]],
    ["four times in a row", chain(4, "stale"), "scheduled", ["replan p5"]],
  ]);

  test("is not replaced a sixth time in ten minutes while it is held", () => {
    const facts = change(...chain(5, "withdrawn"), automatic("held", { approvals: CARRIED }));
    const staleness = new Map([["p7", STALE.staleness.get("p1")]]);
    expect(actionsOf(facts, { staleness })).toEqual([]);
    expect(actionsOf(facts, { staleness, now: nextDeadline(facts, { now: NOW }) })).toEqual(["replan p7"]);
  });
});

describe("a plan that replaces another", () => {
  const replaced = { state: "withdrawn", approvals: LASTING, replacedBy: "p2" };
  rows([
    ["before the other is withdrawn", [{ state: "held", approvals: LASTING }, automatic("waiting")], "scheduled"],
    ["after that", [replaced, automatic("waiting")], "scheduled", ["carry-approvals p2"]],
    [
      "after a person withdrew the other",
      [{ ...replaced, replacedBy: undefined }, automatic("waiting")],
      "scheduled",
      ["withdraw p2"],
    ],
    [
      "after the other has run and failed",
      [{ state: "aborted", approvals: LASTING }, automatic("withdrawn")],
      "needs-attention",
    ],
    ["that a person withdraws", [{ state: "stale", approvals: LASTING }, automatic("withdrawn")], "cancelled"],
    [
      "without operations, after a partial one",
      [partial({ r2: "late" }), { state: "applied" }],
      "pending",
      ["catch-up p1 r2"],
    ],
    ["with another change", [replaced, automatic("waiting", { facts: { spoiled: "differs" } })], "needs-approval"],
    ["with all approvals so far", [replaced, automatic("waiting", { approvals: CARRIED })], "needs-approval"],
    ["made by a person while the other was held", [replaced, { state: "waiting" }], "needs-approval"],
    ["made by a person", [{ state: "aborted", approvals: LASTING }, { state: "waiting" }], "needs-approval"],
    ["and is rejected", [{ state: "aborted", approvals: ONCE }, { state: "rejected" }], "cancelled"],
    ["while the other is retried", [{ state: "applying", approvals: ONCE }, { state: "waiting" }], "applying"],
    ["and is withdrawn after a partial one", [partial({ r2: "failed" }), { state: "withdrawn" }], "needs-attention"],
  ]);
});

describe("a partial plan", () => {
  const down = { r2: "late" };
  const tried = (kind) => partial(down, { results: { p2: sent("r2", kind) } });
  const paused = { obstacles: new Map([["r2", "r2 is paused"]]) };
  const refresh = { state: "waiting", isEnforcing: true, follows: "p1" };
  rows([
    ["with a device that is down", [partial(down)], "pending", ["catch-up p1 r2"]],
    ["under an ordinary approval", [partial(down, { approvals: ONCE })], "needs-attention"],
    ["with a device that failed too", [partial({ ...down, r3: "failed" })], "needs-attention", ["catch-up p1 r2"]],
    ["with a paused device", [partial(down)], "pending", [], paused],
    ["approved before a restore", [partial(down, { predatesLoss: true })], "needs-attention"],
    ["after its approval expired", [partial(down, { approvals: EXPIRED })], "needs-attention", ["note overdue p1"]],
    ["after it missed its window", [partial(down, { hasMissedWindow: true })], "needs-attention"],
    ["after a cancel", [partial(down, { facts: { stopped: "x", cancelled: "x" } })], "cancelled"],
    [
      "whose cancel has missed a plan",
      [partial(down, { facts: { cancelled: "x" } }), late("r2", "held")],
      "cancelled",
      ["withdraw p2"],
    ],
    ["whose device got the change otherwise", [partial({ r2: "has" })], "applied", ["record-end p1"]],
    ["whose change was replaced on a device", [partial({ r2: "dropped" })], "cancelled", ["record-end p1"]],
    [
      "whose approvals have lapsed",
      [partial(down)],
      "needs-approval",
      ["catch-up p1 r2"],
      { shortfall: "no such user" },
    ],
    ["with a new plan for its device", [partial(down), late("r2", "waiting")], "pending", ["carry-approvals p2"]],
    [
      "whose device has another old value",
      [partial(down), late("r2", "waiting", { facts: { spoiled: "x" } })],
      "needs-approval",
    ],
    ["whose device went down again", [tried("late"), late("r2", "aborted")], "pending", ["catch-up p1 r2"]],
    [
      "whose device missed the window that a person gave it",
      [tried("late"), late("r2", "aborted", { approvals: [{ ...ONCE[0], at: NOW - HOUR }] })],
      "needs-attention",
    ],
    ["whose device refused the change", [tried("failed"), late("r2", "aborted")], "needs-attention"],
    ["whose device's plan was cancelled", [tried("late"), late("r2", "cancelled")], "needs-attention"],
    ["whose device has caught up", [partial(down), late("r2", "applied")], "pending", ["record-caught-up p1 r2"]],
    ["after its last device", [partial({}), late("r2", "applied")], "applied", ["record-applied p1"]],
    ["that a person has refreshed", [partial(down), late("r2", "held"), refresh], "needs-approval", ["withdraw p2"]],
  ]);

  test("keeps later changes from the devices that catch up, and from no other", () => {
    const facts = change(partial({ r2: "late", r3: "failed", r4: "late" }), late("r4", "held"));
    expect(awaitedDevices(facts, NOW)).toEqual(["r2", "r4"]);
  });
});

describe("the late devices of a rollout", () => {
  const two = { r2: "late", r3: "late" };
  const waiting = [late("r3", "waiting"), late("r2", "waiting")];
  const compared = (more) => ({ p1: [{ ...sent("r1", "applied")[0], ...more }] });
  rows([
    ["take turns by name", [partial(two, { rollout: {} }), ...waiting], "pending", ["carry-approvals p3"]],
    [
      "follow their batches",
      [partial(two, { rollout: { batches: [["r1"], ["r3"]] } }), ...waiting],
      "pending",
      ["carry-approvals p2"],
    ],
    ["wait for one that runs", [partial(two, { rollout: {} }), late("r3", "applying"), waiting[1]], "pending"],
    ["wait for the batch wait", [partial(two, { rollout: { waitSeconds: 7200 } }), ...waiting], "pending"],
    [
      "wait for the second comparison",
      [partial(two, { rollout: { waitSeconds: 60 }, results: compared({ secondComparison: "due" }) }), ...waiting],
      "pending",
      ["compare-state p1"],
    ],
    [
      "stop after a loss in it",
      [partial(two, { rollout: {}, results: compared({ lostState: ["r1"] }) })],
      "needs-attention",
    ],
    ["stop without their canary", [partial(two, { rollout: { batches: [["r2"]] } })], "needs-attention"],
    [
      "stop at the failure limit",
      [partial(two, { rollout: {}, results: { p2: sent("r2", "failed") } }), late("r2", "aborted")],
      "needs-attention",
    ],
  ]);
});

describe("approvals", () => {
  const stale = { state: "stale", approvals: LASTING };
  const next = automatic("waiting", { follows: "p1" });
  const again = late("r2", "waiting");
  const used = (kind) => [
    partial({ r2: "late" }, { results: { p2: sent("r2", kind) } }),
    late("r2", "aborted", { approvals: CARRIED }),
  ];
  test.each([
    ["pass to a replacement", [stale, next], undefined],
    ["stay with a plan that ran", [{ ...stale, state: "aborted" }, next], "that plan was ended"],
    ["stay behind a restore", [{ ...stale, predatesLoss: true }, next], "that plan was ended"],
    ["expire", [{ ...stale, approvals: EXPIRED }, next], "they expired at 2031-01-06 11:00:00Z"],
    ["are used once", [stale, automatic("aborted", { approvals: CARRIED }), next], "another plan has used them"],
    ["end with a refresh", [stale, { state: "waiting" }, next], "a person has refreshed that plan"],
    ["serve a device again that got nothing", [...used("late"), again], undefined],
    ["do not serve it again after a write", [...used("failed"), again], "another plan has used them"],
    [
      "do not serve a device that needs nothing",
      [partial({ r2: "dropped" }), again],
      "the device no longer needs the change",
    ],
  ])("%s", (_name, plans, expected) => {
    const facts = change(...plans);
    expect(whyNotCarried(facts, facts.plans[0], facts.plans.at(-1), { now: NOW })).toBe(expected);
  });
});

test("each plan has a role, and a late plan never stands for the change", () => {
  const facts = change(
    { state: "stale" },
    { state: "stale" },
    automatic("partial"),
    late("r2", "applying", { follows: "p3" }),
  );
  expect(facts.plans.map(roleOf)).toEqual(["first", "refresh", "replacement", "late"]);
  expect(currentPlan(facts).id).toBe("p3");
});

test("a device has one open plan at a time, whatever the others have", () => {
  const facts = change(partial({ r2: "late", r3: "late" }), late("r2", "waiting"));
  expect(["r2", "r3"].map((device) => hasSuccessor(facts, facts.plans[0], device))).toEqual([true, false]);
});

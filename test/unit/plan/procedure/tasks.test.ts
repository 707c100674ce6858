import { expect, test } from "vitest";
import { jointRequirement } from "../../../../plan/approval/joint-requirement.ts";
import { backTasks, firstOpenStep, stepTasks, stepsInEffect } from "../../../../plan/procedure/tasks.ts";
import { withoutRevisions } from "../../../../plan/procedure/without-revisions.ts";

const change = (label, more = {}) => ({ kind: "change", label, plan: "", back: "", ...more });
const STEPS = [
  change("drain"),
  { kind: "wait", label: "30s", seconds: 30 },
  change("mtu"),
  { kind: "confirm", label: "optic", text: "" },
  { kind: "wait", label: "5s", seconds: 5 },
  change("undrain", { reverts: 0 }),
];

/** From the states of drain, mtu and undrain. */
function effects(...states) {
  const entries = states.map((state, at) => [
    [0, 2, 5][at],
    { plan: "", isEmpty: state === "empty", state: state === "empty" ? "applied" : state },
  ]);
  return new Map(entries);
}

test.for([
  [[], "", ""],
  [["applied"], "drain", "back drain"],
  [["applied", "applied"], "drain, mtu", "back mtu, 5s, back drain"],
  [["applied", "applied", "applied"], "mtu", "back undrain, 30s, back mtu, 5s, back drain"],
  [["applied", "applied", "reverted"], "drain, mtu", "back mtu, 5s, back drain"],
  [["applied", "empty", "applied"], "", ""],
  [["reverted", "reverted"], "", ""],
])("after %j, the steps in effect are '%s'", ([states, inEffect, back]) => {
  const done = effects(...states);
  const text = ({ kind, index }) => `${kind === "back" ? "back " : ""}${STEPS[index].label}`;
  const labels = stepsInEffect(STEPS, done).map((index) => STEPS[index].label);
  expect([labels.join(", "), backTasks(STEPS, done).map(text).join(", ")]).toEqual([inEffect, back]);
});

test("the way back repeats the check before an undrain, unless it has reverted nothing", () => {
  const steps = STEPS.with(4, { kind: "check", label: "state" });
  const text = (done) => backTasks(steps, done).map(({ index }) => steps[index].label);
  expect([text(effects("applied", "applied")), text(effects("applied"))]).toEqual([
    ["mtu", "state", "drain"],
    ["drain"],
  ]);
});

test("a drain stays in effect while the outcome of its revert is unknown", () => {
  expect(stepsInEffect(STEPS, effects("applied", "empty", "unknown"))).toEqual([0, 5]);
});

test("a step that changed nothing does not keep a reverted drain from being repeated", () => {
  expect(firstOpenStep(effects("reverted", "empty"))).toBe(0);
});

test("a comparison ignores revision numbers, but not configuration of the same name", () => {
  const operation = { causes: [{ kind: "rollback", revision: 7 }], before: { revision: 1 }, after: { revision: 2 } };
  expect(withoutRevisions([operation])).toEqual([{ ...operation, causes: [{ kind: "rollback" }] }]);
});

test("a joint requirement has the strictest of each part", () => {
  const approval = { policy: "p", approvals: 1, author: "may-approve" };
  const ofTeam = (approvals) => ({ approval, consent: [{ team: "san", approvals, because: [] }] });
  const core = { approval: { ...approval, groups: { core: 1 } } };
  const security = { approval: { ...approval, author: "may-not-approve", groups: { security: 1 } } };
  expect(jointRequirement(core, [security, ofTeam(1), ofTeam(2)]).approval).toEqual({
    policy: "p",
    approvals: 2,
    author: "may-not-approve",
    groups: { core: 1, security: 1 },
    teams: { san: 2 },
  });
});

test.for([
  ["drain wait mtu check undrain check", "drain wait read mtu check undrain check"],
  ["drain check mtu undrain check", "drain check mtu undrain check"],
  ["mtu check drain undrain", "mtu check partners drain undrain"],
  ["mtu mtu check inherited", "read mtu mtu check inherited"],
])("the drained devices are read before a change that is checked: %s", ([names, order]) => {
  const labels = names.split(" ");
  const more = { undrain: { reverts: labels.indexOf("drain") }, inherited: { revertsPlan: "p-1" } };
  const steps = labels.map((label) =>
    /wait|check/u.test(label) ? { kind: label, label } : change(label, more[label]),
  );
  const tasks = stepTasks(steps, 0).map(({ kind, index }) => labels[index] ?? (kind === "baseline" ? "read" : kind));
  expect(tasks.join(" ")).toBe(order);
});

/** The runs of a plan, derived from the records of a real store. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { runLines } from "../../../client/cli/plans/run-lines.ts";
import { Caches } from "../../../server/base/caches.ts";
import { planRuns } from "../../../server/delivery/plans/plan-runs.ts";
import { dayStart, openAged, testClock } from "../../support/graph-aged-store.ts";
import { PLAN_DOCUMENTS, planRecord, testFolder } from "../../support/graph-bodies.ts";

const WORKFLOWS = "http://ui/namespaces/default/workflows";

async function waitingPlan({ options = {}, submission = undefined, ...record } = {}) {
  const [folder, clock] = [testFolder(), testClock()];
  const temporal = { ui: "http://ui", namespace: "default" };
  const context = { store: await openAged(folder, clock), caches: new Caches(), temporal, scope: "" };
  onTestFinished(() => context.store.close());
  await context.store.documents.putAll(PLAN_DOCUMENTS);
  const contents = await context.store.documents.put(JSON.stringify({ options, submission }));
  for (const plan of ["p", "p-1"])
    await context.store.putPlan({ plan: planRecord(plan, { ...record, contents }), state: "waiting" });
  const enter = (state, more = {}) => context.store.recordPlanState({ plan: "p", state, ...more });
  const { digest } = planRecord("p");
  return {
    context,
    clock,
    enter,
    approve: (more = {}) =>
      context.store.recordApproval({ plan: "p", digest, approver: "ann", hold: "start", key: "ann", ...more }),
    retry: (actor, id) => enter("applying", { actor, comment: id, reason: `retried by ${actor}` }),
    prune: (day) => context.store.prune({ before: dayStart(day), actor: "ann", key: "prune" }),
    runs: async () => planRuns(context, await context.store.plan("p")),
    async restart() {
      await context.store.close();
      Object.assign(context, { store: await openAged(folder, clock), caches: new Caches() });
    },
  };
}

const linksOf = (runs) => runs.map(({ workflowUrl }) => decodeURIComponent(workflowUrl.slice(WORKFLOWS.length)));

describe("the runs of a plan", () => {
  test.for([
    ["all-or-nothing", "apply"],
    ["per-device", "rollout"],
  ])("%s: each retry keeps its user, outcome, cause and workflow after a restart", async ([policy, child]) => {
    const plan = await waitingPlan({ policy });
    expect(await plan.runs()).toEqual([]);
    await plan.approve({ comment: "CHG-1" });
    await plan.enter("applying", { plan: "p-1" });
    await plan.enter("aborted", { reason: "r1 is unreachable" });
    plan.clock.to(1);
    await plan.retry("bob", "retry-1");
    await plan.enter("failed", { plan: "p-1" });
    await plan.enter("partial", { reason: "r2 is locked" });
    plan.clock.to(2);
    await plan.retry("cat", "retry-2");
    const runs = await plan.runs();
    expect(runs).toMatchObject([
      { actor: "ann", isRetry: false, state: "aborted", reason: "r1 is unreachable" },
      { actor: "bob", isRetry: true, state: "partial", reason: "r2 is locked" },
      { actor: "cat", isRetry: true, state: "applying" },
    ]);
    const times = runs.flatMap(({ started, ended = [] }) => [started, ended].flat());
    expect([times.length, times]).toEqual([5, [...new Set(times)].sort()]);
    expect(linksOf(runs)).toEqual([`/${child}/p`, `/${child}/p/retry-1`, `/${child}/p/retry-2`]);
    await plan.restart();
    expect(await plan.runs()).toEqual(runs);
  });

  test("an earlier run of a procedure links to the list of its workflow's runs", async () => {
    const plan = await waitingPlan({ isProcedure: true });
    await plan.approve();
    await plan.enter("partial");
    await plan.retry("bob");
    await plan.enter("applied");
    expect(linksOf(await plan.runs())).toEqual(['?query=WorkflowId="procedure/p"', "/procedure/p"]);
  });

  test.for([
    ["an export", { direction: "export" }, "applied"],
    ["a decommission", { submission: { kind: "decommission" } }, "applied"],
    ["a device test", { options: { test: {} } }, "aborted"],
    ["a cancelled run", {}, "cancelled"],
  ])("%s links to the plan's own workflow", async ([, record, end]) => {
    const plan = await waitingPlan(record);
    await plan.approve();
    await plan.enter(end);
    expect(linksOf(await plan.runs())).toEqual(["/plan/p"]);
  });

  test.for([
    ["a timer", { hold: "hold" }, {}],
    ["a carried approval", { carriedFrom: "p-0" }, {}],
    ["the acceptance of a loss", { hold: "hold" }, { actor: "admin", reason: "stored data was lost" }],
  ])("a run that %s recorded has no user", async ([, approval, start]) => {
    const plan = await waitingPlan();
    await plan.approve(approval);
    await plan.enter("applying", start);
    expect(await plan.runs()).toMatchObject([{ actor: undefined, isRetry: false, state: "applying" }]);
  });

  test("a held plan that expired has none", async () => {
    const plan = await waitingPlan();
    await plan.approve({ hold: "hold" });
    await plan.enter("expired");
    expect(await plan.runs()).toEqual([]);
  });

  test("a partial run stays partial when its late devices have caught up", async () => {
    const plan = await waitingPlan();
    await plan.approve();
    await plan.enter("partial");
    await plan.enter("applied");
    expect(await plan.runs()).toMatchObject([{ state: "partial" }]);
  });

  test("after a prune, no run is given the end of another", async () => {
    const plan = await waitingPlan();
    await plan.approve();
    await plan.enter("partial");
    await plan.retry("bob", "retry-1");
    plan.clock.to(200);
    await plan.prune(100);
    await plan.restart();
    expect(await plan.runs()).toMatchObject([{ actor: "bob", isRetry: true, state: "applying" }]);
    await plan.enter("partial");
    expect(await plan.runs()).toEqual([]);
    await plan.retry("cat", "retry-2");
    await plan.enter("applied");
    await plan.restart();
    expect(await plan.runs()).toMatchObject([{ actor: "cat", isRetry: true, state: "applied" }]);
  });

  test("polling reads the history once for each state", async () => {
    const plan = await waitingPlan();
    const history = vi.spyOn(plan.context.store, "planHistory");
    await plan.runs();
    await plan.approve();
    await plan.enter("aborted");
    await plan.runs();
    await plan.runs();
    expect(history).toHaveBeenCalledTimes(1);
  });
});

describe("plan show", () => {
  const run = (state, more = {}) => ({ plan: "p", started: "2030-01-02T03:04:05.000Z", state, ...more });
  const retry = (state, more = {}) => run(state, { isRetry: true, actor: "bob", ...more });
  const lines = (runs, more = {}, extent = {}) => runLines({ plan: "p", change: { runs }, ...more }, extent);

  test("adds nothing for a plan that ran once", () => {
    expect([lines([run("applied")]), lines([run("aborted")]), runLines({ plan: "p" }, {})]).toEqual([[], [], []]);
  });

  test("lists failed runs and who retried, without repeating the plan's reason", () => {
    const runs = [run("aborted", { reason: "down", workflowUrl: "URL" }), retry("aborted", { reason: "down" })];
    expect(lines(runs, { reason: "down" })).toEqual([
      "Runs:",
      "  Started by Tenure, 2030-01-02 03:04:05Z: aborted",
      "    down",
      "    URL",
      "  Retried by bob, 2030-01-02 03:04:05Z: aborted",
    ]);
  });

  test("names a run that failed in another plan of the change", () => {
    expect(lines([run("aborted", { plan: "p-0" }), run("applied")])[1]).toContain("in plan p-0: aborted");
  });

  test("leaves a run that was only planned again to the full form", () => {
    const runs = [run("stale", { plan: "p-0" }), run("applied")];
    expect(lines(runs)).toEqual([]);
    expect(lines(runs, {}, { full: true })[1]).toContain("in plan p-0: stale");
  });

  test("says that runs are pruned or left out", () => {
    expect(lines([retry("applied")])[1]).toBe("  Earlier runs have been pruned.");
    const many = [run("aborted"), ...Array.from({ length: 11 }, () => retry("aborted"))];
    expect(lines(many)[1]).toBe("  2 earlier runs; see: tenure plan show p --full");
    expect(lines(many, {}, { full: true })).toHaveLength(13);
  });
});

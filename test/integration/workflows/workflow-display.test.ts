/** The histories and details that Temporal's UI shows, on a real Temporal server with fake devices. */
import { ApplicationFailure } from "@temporalio/common";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { Message } from "../../../contract/messages.ts";
import { APPLY_REPORT_SIGNAL } from "../../../contract/workflows/apply-report.ts";
import { storeList } from "../../../graph/documents/stored-list.ts";
import { detailsOf, detailsWith, timelineOf } from "../../support/temporal-ui.ts";
import { WorkflowEnvironment, approval, gate, planInput } from "../../support/workflow-environment.ts";
import { deviceIds } from "../../support/workflow-fleet.ts";

let environment: WorkflowEnvironment;
beforeAll(async () => {
  environment = await WorkflowEnvironment.local();
  await environment.startWorkers();
});
afterAll(() => environment.end());

const workflow = (id: string) => environment.client.workflow.getHandle(id);
const device = (id: string) => environment.world.device(id);
const denyLock = () => ({ kind: "busy", message: "locked by 192.0.2.7", brief: "lock denied" });

describe.concurrent("a plan", () => {
  test.for([
    ["all-or-nothing", "together", "apply", 0],
    ["per-device", "apart", "rollout", 1],
  ] as const)("%s: shows a retried device, and each failed attempt", async ([policy, name, child, applied]) => {
    const { opened, open } = gate();
    device(`${name}-r2`).next("prepare", denyLock);
    device(`${name}-r2`).next("prepare", denyLock);
    device(`${name}-r2`).next("prepare", (proceed) => opened.then(proceed));
    const input = planInput({ name, devices: ["r1", "r2"], policy });
    const plan = await environment.approvedPlan({ ...input, options: { ...input.options, title: "Jumbo frames" } });
    const retried = `- ${name}-r2: preparing (two-phase); **being retried**; prepare attempt 2 failed`;
    const details = await detailsWith(plan, retried, `${applied} of 2 devices applied, 0 failed, **1 being retried**`);
    expect(details).toContain(`**Plan ${name}**: Jumbo frames, by ada`);
    expect(details).toContain(`namespaces/default/workflows/${child}%2F${name})`);
    expect(await detailsOf(workflow(`${child}/${name}`))).toContain(retried);
    open();
    expect(await plan.result()).toMatchObject({ state: "applied" });
    expect(await detailsOf(plan)).toContain(`- ${name}-r2: applied; prepare attempt 2 failed`);
    const timeline = await timelineOf(workflow(`${child}/${name}`));
    const failure = `${name}-r2: locked by 192.0.2.7`;
    expect(timeline.filter(({ summary }) => summary?.includes(`prepare ${name}-r2`))).toEqual([
      { kind: "activity", summary: `prepare ${name}-r2`, failure },
      { kind: "timer", summary: `wait before prepare ${name}-r2, attempt 2: lock denied` },
      { kind: "activity", summary: `prepare ${name}-r2, attempt 2: lock denied`, failure },
      { kind: "timer", summary: `wait before prepare ${name}-r2, attempt 3: lock denied` },
      { kind: "activity", summary: `prepare ${name}-r2, attempt 3: lock denied` },
    ]);
  });

  test("a merged activity fails for one device, and the others keep their results", async () => {
    const ids = deviceIds("merged", 22);
    // The first device to be created is the canary, which is applied alone.
    device("merged-r0");
    device("merged-r7").next("prepare", denyLock);
    device("merged-r8").next("plan", () => {
      throw ApplicationFailure.retryable("no route", "Unreachable");
    });
    const source = { devices: await storeList(environment.world, ids) };
    const plan = await environment.approvedPlan(
      planInput({ name: "merged", devices: [], policy: "per-device", source }),
    );
    expect(await plan.result()).toMatchObject({ state: "applied" });
    expect(environment.world.log.filter((line) => line.startsWith("prepare merged-"))).toHaveLength(23);
    const rollout = await timelineOf(workflow("rollout/merged"));
    expect(rollout.filter(({ failure }) => failure)).toMatchObject([
      { summary: expect.stringMatching(/^prepare .* more$/u), failure: "merged-r7: locked by 192.0.2.7" },
    ]);
    expect(rollout).toContainEqual({ kind: "timer", summary: "wait before batch 2 of 2" });
    const reads = await timelineOf(workflow("read/plan/merged"));
    expect(reads.flatMap(({ failure }) => failure ?? [])).toEqual(["plan merged-r8: no route"]);
    expect(reads).toContainEqual({ kind: "timer", summary: "wait before plan merged-r8, attempt 2" });
  });

  test("a confirm fails if it is unanswered, and if the device has rolled back", async () => {
    device("undone-r1").next("confirm", () => ({ kind: "unresolved", message: "no route", timerLeftMs: 60_000 }));
    device("undone-r1").next("confirm", (proceed) => {
      device("undone-r1").revert();
      return proceed();
    });
    const plan = await environment.approvedPlan(planInput({ name: "undone", devices: ["r1", "r2"] }));
    expect(await plan.result()).toMatchObject({ state: "partial" });
    expect((await timelineOf(workflow("apply/undone"))).filter(({ failure }) => failure)).toMatchObject([
      { summary: "confirm undone-r1", failure: "undone-r1: no route" },
      { summary: "confirm undone-r1, attempt 2", failure: "undone-r1: rolled-back" },
    ]);
  });

  test("an error is not quoted, and a title that is full of markup stays text", async () => {
    const message = "cannot log in to 192.0.2.7 with env:EDGE";
    device("markup-r1").next("prepare", () => ({ kind: "busy", message }));
    device("markup-r1").next("prepare", () => ({ kind: "stale", message }));
    const input = planInput({ name: "markup", devices: ["r1"] });
    const plan = await environment.approvedPlan({ ...input, options: { ...input.options, title: "![x](y) <b>" } });
    expect(await plan.result()).toMatchObject({ state: "stale" });
    const summaries = (await timelineOf(workflow("apply/markup"))).map(({ summary = "" }) => summary);
    const shown = [await detailsOf(plan), await detailsOf(workflow("apply/markup")), ...summaries].join("\n");
    expect(shown).toContain("`![x](y)` `<b>`");
    expect(shown).toContain("prepare attempt 2 failed");
    expect(shown).not.toMatch(/192\.0\.2\.7|EDGE/u);
  });

  test("a malformed report is ignored", async () => {
    const plan = await environment.waitingPlan(planInput({ name: "malformed", devices: ["r1"] }));
    const counts = { devices: 1, applied: 0, failed: 0, batch: 1, batches: 1 };
    for (const report of [null, "text", {}, { counts, retrying: 0, devices: [null] }])
      await plan.signal<[unknown]>(APPLY_REPORT_SIGNAL, report);
    await plan.executeUpdate(Message.approve, { args: [approval("malformed")] });
    expect(await plan.result()).toMatchObject({ state: "applied" });
  });
});

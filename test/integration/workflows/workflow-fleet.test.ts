/** Merged activities, pages and rollouts on a real Temporal server, with fake devices. */
import { Context } from "@temporalio/activity";
import type { WorkflowHandle } from "@temporalio/client";
import { ApplicationFailure } from "@temporalio/common";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Message } from "../../../contract/messages.ts";
import { TaskQueue } from "../../../contract/temporal/task-queue.ts";
import type {
  RolloutInput,
  RolloutProgress,
  RolloutResult,
  RolloutSchedule,
} from "../../../contract/workflows/fleet.ts";
import type { DriftOutcome, ListedOutcomes } from "../../../contract/workflows/observation.ts";
import { loadList, storeList } from "../../../graph/documents/stored-list.ts";
import { eventually } from "../../support/eventually.ts";
import { WorkflowEnvironment, gate, planInput, transactionInput } from "../../support/workflow-environment.ts";
import { deviceIds, scheduleOf } from "../../support/workflow-fleet.ts";
import type { World } from "../../support/workflow-world.ts";

let environment: WorkflowEnvironment;
let world: World;
beforeAll(async () => {
  environment = await WorkflowEnvironment.local();
  ({ world } = environment);
  await environment.startWorkers({ sites: ["north"] });
});
afterAll(() => environment.end());

function start<Result>(
  type: string,
  workflowId: string,
  input: object,
): Promise<WorkflowHandle<(input: object) => Promise<Result>>> {
  return environment.client.workflow.start(type, { workflowId, taskQueue: TaskQueue.workflows, args: [input] });
}

async function rollOut(
  name: string,
  batches: readonly string[][],
  terms: Partial<RolloutSchedule> = {},
  more: Partial<RolloutInput> = {},
) {
  const schedule = { ...(await scheduleOf(world, batches)), ...terms };
  return start<RolloutResult>("rollOut", `rollout/${name}`, { common: transactionInput(name, []), schedule, ...more });
}

async function checkDrift(name: string, ids: readonly string[]): Promise<readonly DriftOutcome[]> {
  const input = { submission: name, devices: await storeList(world, ids), actor: "operator1" };
  return loadList(
    world,
    (await (await start<ListedOutcomes<DriftOutcome>>("checkDrift", name, input)).result()).outcomes,
  );
}

/** The activities of each run of a workflow, first run first. */
async function activitiesOf(
  workflowId: string,
  runId?: string,
): Promise<{ readonly queue: string; readonly input: string }[][]> {
  const events = (await environment.client.workflow.getHandle(workflowId, runId).fetchHistory()).events!;
  const previous = events[0]!.workflowExecutionStartedEventAttributes!.continuedExecutionRunId;
  const own = events
    .flatMap((event) => event.activityTaskScheduledEventAttributes ?? [])
    .map(({ taskQueue, input }) => ({
      queue: taskQueue!.name!,
      input: Buffer.from(input!.payloads![0]!.data!).toString(),
    }));
  return [...(previous ? await activitiesOf(workflowId, previous) : []), own];
}

function applied(handle: WorkflowHandle, count: number): Promise<RolloutProgress> {
  return eventually(`${count} applied`, async () =>
    [await handle.query<RolloutProgress>(Message.progress)].find(({ counts }) => counts.applied >= count),
  );
}

const changed = (ids: readonly string[]): string[] => ids.filter((id) => world.device(id).running === "after");

function unreachable(): never {
  throw ApplicationFailure.retryable("no route", "Unreachable");
}

test("case 149: a drift check continues as new, keeps the order, and retries only what may pass", async () => {
  const ids = deviceIds("pages", 530);
  world.device("pages-r7").next("drift", unreachable);
  world.device("pages-r8").next("drift", () => {
    throw ApplicationFailure.retryable("login rejected", "AuthenticationFailed");
  });
  const outcomes = await checkDrift("pages", ids);
  expect(outcomes.map(({ device }) => device)).toEqual(ids);
  expect(outcomes.filter(({ kind }) => kind !== "in-sync")).toMatchObject([
    { device: "pages-r8", code: "AuthenticationFailed" },
  ]);
  expect(world.log.filter((line) => line.startsWith("drift pages-"))).toHaveLength(531);
  const runs = await activitiesOf("read/drift/pages");
  expect(runs).toHaveLength(2);
  expect(runs.flat().length).toBeLessThan(ids.length / 2);
});

test("a comparison that misses its heartbeat is repeated with a longer time-out", async () => {
  const blocked = gate();
  const timeouts: (number | undefined)[] = [];
  for (const step of ["drift", "plan"] as const) {
    const device = world.device(`slow-${step}-r1`);
    device.next(step, () => blocked.opened);
    device.next(step, (proceed) => {
      timeouts.push(Context.current().info.heartbeatTimeoutMs);
      return proceed();
    });
  }
  await environment.startPlan(planInput({ name: "slow-plan", devices: ["r1"] }));
  expect(await checkDrift("slow-drift", ["slow-drift-r1"])).toMatchObject([{ kind: "in-sync" }]);
  await environment.untilState("slow-plan", "waiting");
  blocked.open();
  expect(timeouts).toEqual([120_000, 120_000]);
});

test("the results of a batch may together exceed the payload limit", async () => {
  const ids = deviceIds("wordy", 25);
  for (const device of ids)
    world.device(device).next("drift", () => ({ kind: "failed", device, code: "X", message: "x".repeat(12_000) }));
  expect(await checkDrift("wordy", ids)).toMatchObject(ids.map(() => ({ code: "X" })));
});

test("a rollout carries its failures into the next run", async () => {
  const ids = deviceIds("long", 70);
  // Long names fill the payload of a page after 50 devices.
  const listed = await loadList(world, (await scheduleOf(world, [ids.slice(0, 60), ids.slice(60)])).queue);
  const queue = await storeList(
    world,
    listed.map((each) => ({ ...each, name: "x".repeat(2_520) })),
  );
  for (const id of ["long-r3", "long-r55"])
    world.device(id).next("verify", () => ({ kind: "failed", message: "differs" }));
  const { stop, firstFailure } = await (await rollOut("long", [ids], { queue, maxFailures: 1 })).result();
  expect([stop?.reason, firstFailure]).toEqual([
    "the rollout stopped because more than 1 device failed",
    "long-r3: differs",
  ]);
  expect(changed(ids)).toHaveLength(58);
  const runs = await activitiesOf("rollout/long");
  expect(runs).toHaveLength(2);
  expect(runs.flat().length).toBeLessThan(ids.length);
});

test("a slow and a locked device hold up the next batch but not their own, and a cancel aborts both", async () => {
  const ids = deviceIds("slow", 26);
  const reply = gate();
  world.device("slow-r1").next("verify", (proceed) => reply.opened.then(proceed));
  await world.transactions.locks.request({
    request: "other",
    keys: ["device/slow-r2"],
    workflowId: "rollout/slow",
    transaction: undefined,
  });
  const handle = await rollOut("slow", [ids.slice(0, 25), ids.slice(25)]);
  expect((await applied(handle, 23)).devices).toMatchObject([
    { device: "slow-r1", phase: "verifying" },
    { device: "slow-r2", phase: "waiting" },
  ]);
  await handle.signal(Message.cancel);
  await eventually("the abort", () => world.decision("slow/slow-r1"));
  reply.open();
  expect((await handle.result()).stop?.kind).toBe("cancelled");
  expect(changed(ids)).toEqual([ids[0], ...ids.slice(3, 25)]);
  expect(world.locked()).toEqual(["other holds"]);
});

test("a transaction of 20 devices merges their steps, and a slow confirm keeps no other device locked", async () => {
  const ids = deviceIds("twenty", 20);
  const reply = gate();
  world.device("twenty-r1").next("confirm", (proceed) => reply.opened.then(proceed));
  const plan = await environment.approvedPlan(planInput({ name: "twenty", devices: [], source: { devices: ids } }));
  const lockedDevices = (): readonly string[] =>
    world.transactions.locks
      .list()
      .holders.flatMap(({ request }) => request.keys)
      .filter((key) => key.startsWith("device/twenty"));
  await eventually("the others are unlocked", () => lockedDevices().join() === "device/twenty-r1" || undefined);
  reply.open();
  expect(await plan.result()).toMatchObject({ state: "applied" });
  for (const workflow of ["plan/twenty", "apply/twenty"])
    expect((await activitiesOf(workflow)).flat().length).toBeLessThan(ids.length);
});

test("a cancel does not wait for the merged reads of a plan", async () => {
  const ids = deviceIds("stuck", 11);
  const asked = gate();
  const reply = gate();
  world.device("stuck-r1").next("plan", (proceed) => {
    asked.open();
    return reply.opened.then(proceed);
  });
  const plan = await environment.startPlan(planInput({ name: "stuck", devices: [], source: { devices: ids } }));
  await asked.opened;
  await plan.cancel();
  await expect(plan.result()).rejects.toMatchObject({ cause: { name: "CancelledFailure" } });
  reply.open();
  expect(world.hasPlan("stuck")).toBe(false);
});

test("a device counts as failed while it is still being rolled back", async () => {
  const ids = deviceIds("undo", 101);
  const rollback = gate();
  world.device("undo-r0").next("prepare", async (proceed) => {
    await proceed();
    return { kind: "failed", message: "locked out" };
  });
  const others = gate();
  world.device("undo-r0").next("cancel", (proceed) => {
    others.open();
    return rollback.opened.then(proceed);
  });
  for (const id of ids.slice(1)) world.device(id).next("verify", (proceed) => others.opened.then(proceed));
  const handle = await rollOut("undo", [ids], { maxFailures: 0 });
  await applied(handle, 99);
  rollback.open();
  expect((await handle.result()).stop?.reason).toBe("the rollout stopped because undo-r0 failed");
  expect(changed(ids)).toEqual(ids.slice(1, 100));
});

test("a device that is waited for goes last", async () => {
  const ids = deviceIds("late", 22);
  for (let probe = 0; probe < 2; probe += 1) world.device("late-r0").next("observe", unreachable);
  expect((await (await rollOut("late", [ids], {}, { waitForDevicesMs: 600_000 })).result()).kinds).toEqual(["applied"]);
  expect(world.log.findLast((line) => line.startsWith("prepare late-"))).toBe("prepare late-r0");
  expect(changed(ids)).toEqual(ids);
});

test("no batch starts after the approval has expired", async () => {
  const handle = await rollOut(
    "window",
    [["window-r0"], ["window-r1"]],
    { waitSeconds: 3600 },
    { until: Date.now() + 1_500 },
  );
  expect((await handle.result()).stop?.kind).toBe("expired");
  expect(changed(["window-r1"])).toEqual([]);
});

test("every device activity goes to the queues of the device's site", async () => {
  const ids = (name: string): string[] =>
    deviceIds(name, 22).map((id, index) => (index % 2 === 0 ? id : `${id}@north`));
  await checkDrift("sites", ids("read"));
  await (await rollOut("sites", [ids("each")], {}, { waitForDevicesMs: 600_000 })).result();
  await (await start("applyTransaction", "apply/all", transactionInput("all", ids("all")))).result();
  for (const workflow of ["read/drift/sites", "rollout/sites", "apply/all"]) {
    const routes = (await activitiesOf(workflow))
      .flat()
      .filter(({ queue }) => queue !== TaskQueue.control)
      .flatMap(({ queue, input }) =>
        [...input.matchAll(/-r\d+(?:@(north))?/gu)].map(([, site]) => `${site} ${queue.split("@")[1]}`),
      );
    expect(new Set(routes), workflow).toEqual(new Set(["north north", "undefined undefined"]));
  }
});

test("the child workflow that reads devices counts them", async () => {
  await checkDrift("counted", deviceIds("counted", 21));
  const child = environment.client.workflow.getHandle("read/drift/counted");
  expect(await child.query("devicesRead")).toEqual({ done: 21, total: 21 });
});

/**
 * Maintenance windows and expiry in skipped time, with the real store and control activities. The plans export a
 * host's goal file: they wait like any other plan and need no device.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Worker } from "@temporalio/worker";
import { afterAll, beforeAll, expect, test } from "vitest";
import { createGraphActivities, createLockActivities } from "../../../activities/control/graph-activities.ts";
import { type ApproveArgs, Message, type MessageAnswer, type PlanProgress } from "../../../contract/messages.ts";
import { TaskQueue } from "../../../contract/temporal/task-queue.ts";
import { DEFAULT_TIMING } from "../../../contract/workflows/transaction.ts";
import { compileSite } from "../../../hosts/compile-site.ts";
import { exportedGoal } from "../../../server/operations/hosts/exported-goals.ts";
import { type GraphStore, openStore } from "../../../graph/store.ts";
import { ProviderRegistry } from "../../../providers/registry.ts";
import { workflowBundlePath } from "../../../worker/build-workflow-bundle.ts";
import { dataConverterPaths } from "../../../worker/temporal/data-converter.ts";
import { valueOf } from "../../support/results.ts";
import { changed } from "../../support/site-lab.ts";
import { WorkflowEnvironment } from "../../support/workflow-environment.ts";
import { admitAll } from "../../support/identity/admit-all.ts";
import { serverContext } from "../../../server/inventory/server-context.ts";

const HOUR = 3_600_000;
/** Counted on the real clock, so it must exceed all the time that the tests before the last one skip. */
const EXPIRES_AFTER = 1000 * HOUR;

let environment: WorkflowEnvironment;
let store: GraphStore;
let folder: string;
let workers: readonly Worker[];
let running: Promise<unknown>;

beforeAll(async () => {
  environment = await WorkflowEnvironment.timeSkipping();
  folder = await mkdtemp(join(tmpdir(), "tenure-windows-"));
  store = await openStore({ dataFolder: folder });
  const approval = {
    author: "may-approve",
    expiresAfterMs: EXPIRES_AFTER,
    rules: [{ devices: ["two-*"], approvals: 2 }],
  } as const;
  const base = { connection: environment.temporal.nativeConnection, dataConverter: dataConverterPaths };
  const activities = {
    ...createGraphActivities(serverContext({ store, registry: new ProviderRegistry(), approval })),
    ...createLockActivities({ store, isClosed: () => Promise.resolve(false) }),
  };
  workers = [
    await Worker.create({ ...base, taskQueue: TaskQueue.workflows, workflowBundle: { codePath: workflowBundlePath } }),
    await Worker.create({ ...base, taskQueue: TaskQueue.control, activities: { ...admitAll, ...activities } }),
  ];
  running = Promise.all(workers.map((worker) => worker.run()));
});
afterAll(async () => {
  for (const worker of workers) worker.shutdown();
  await running;
  await environment.end();
  await store.close();
  await rm(folder, { recursive: true, force: true });
});

const skip = (hours: number): Promise<void> => environment.temporal.sleep(hours * HOUR);

async function waitingPlan(plan: string) {
  const goal = await store.documents.put(valueOf(compileSite(changed(() => undefined))).text);
  const handle = await environment.waitingPlan({
    plan,
    actor: "ada",
    source: { kind: "host", host: plan, goal, devices: [] },
    options: { policy: "all-or-nothing", includeDrift: "leave", unrelated: "refuse" },
    timing: DEFAULT_TIMING,
  });
  const now = await environment.temporal.currentTimeMs();
  const digest = (await store.plan(plan))?.plan.digest;
  const send = (name: string, args: object): Promise<MessageAnswer> => handle.executeUpdate(name, { args: [args] });
  return {
    hours: (count: number) => now + count * HOUR,
    approve: (args: Partial<ApproveArgs>) =>
      send(Message.approve, { digest, approver: "grace", hold: "start", ...args }),
    decide: (name: string) => send(name, { actor: "grace" }),
    progress: () => handle.query<PlanProgress>(Message.progress),
    end: async () => {
      await handle.result();
      return { state: (await store.plan(plan))?.state, exported: (await exportedGoal(store, plan)) !== undefined };
    },
  };
}

test("a plan is applied when its window opens, and cannot be started earlier", async () => {
  const plan = await waitingPlan("tonight");
  expect(await plan.approve({ at: plan.hours(10), until: plan.hours(12) })).toEqual({
    kind: "accepted",
    state: "held",
  });
  await skip(9.5);
  expect(await plan.decide(Message.apply)).toMatchObject({ kind: "refused", code: "bad-window" });
  expect(await plan.progress()).toMatchObject({
    state: "held",
    waitingFor: expect.stringContaining("maintenance window from"),
  });
  await skip(1);
  expect(await plan.end()).toEqual({ state: "applied", exported: true });
});

test("a held plan expires at --until", async () => {
  const plan = await waitingPlan("forgotten");
  await plan.approve({ hold: "hold", until: plan.hours(2) });
  await skip(3);
  expect(await plan.end()).toEqual({ state: "expired", exported: false });
});

test("a scheduled plan can be cancelled", async () => {
  const plan = await waitingPlan("called-off");
  await plan.approve({ at: plan.hours(1) });
  await plan.decide(Message.cancel);
  expect(await plan.end()).toEqual({ state: "cancelled", exported: false });
});

test("the window of the first approver binds the second", async () => {
  const plan = await waitingPlan("two-people");
  await plan.approve({ at: plan.hours(4), until: plan.hours(6) });
  expect(await plan.approve({ at: plan.hours(5) })).toMatchObject({ code: "bad-window" });
  expect(await plan.approve({ approver: "linus", at: plan.hours(7) })).toMatchObject({ code: "bad-window" });
  expect(await plan.approve({ approver: "linus" })).toMatchObject({ state: "held" });
  await skip(5);
  expect(await plan.end()).toEqual({ state: "applied", exported: true });
});

test("a window does not start a plan that lacks an approval", async () => {
  const plan = await waitingPlan("two-needed");
  await plan.approve({ at: plan.hours(1), until: plan.hours(2) });
  await skip(3);
  expect(await plan.end()).toEqual({ state: "expired", exported: false });
});

test("approval.expiresAfter ends an approved plan, and not one that nobody approved", async () => {
  const [approved, unapproved] = [await waitingPlan("approved"), await waitingPlan("unapproved")];
  await approved.approve({ hold: "hold" });
  await skip(EXPIRES_AFTER / HOUR + 1);
  expect(await approved.end()).toEqual({ state: "expired", exported: false });
  expect((await unapproved.progress()).state).toBe("waiting");
});

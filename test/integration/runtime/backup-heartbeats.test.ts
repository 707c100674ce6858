import { execFileSync } from "node:child_process";
import { msToTs } from "@temporalio/common/lib/time";
import { Worker } from "@temporalio/worker";
import { expect, onTestFinished, test } from "vitest";
import { createLogger } from "../../../runtime/logging.ts";
import { resolveTemporalProgram } from "../../../runtime/temporal/resolve-temporal.ts";
import { startBackupHeartbeats } from "../../../worker/process/backup-heartbeats.ts";
import { createLocalTemporal } from "../../support/temporal.ts";

test("an activity that blocks the event loop still heartbeats", async () => {
  const environment = await createLocalTemporal();
  onTestFinished(() => environment.teardown());
  const { address, nativeConnection: connection, client } = environment;
  const heartbeats = startBackupHeartbeats({ address }, createLogger({ name: "test" }));
  onTestFinished(heartbeats.close);
  const taskQueue = "blocked";
  const describe = ["workflow", "describe", "--address", address, "--workflow-id", "w", "--output", "json"];
  let report: (hasHeartbeat: boolean) => void = () => undefined;
  const reported = new Promise<boolean>((resolve) => (report = resolve));
  /** Sends no heartbeat itself, and does not yield until Temporal has seen one. */
  const block = (): Promise<void> => {
    let hasHeartbeat = false;
    for (const end = performance.now() + 60_000; !hasHeartbeat && performance.now() < end;) {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
      hasHeartbeat = execFileSync(resolveTemporalProgram().path, describe).includes("lastHeartbeatTime");
    }
    report(hasHeartbeat);
    return Promise.resolve();
  };
  const interceptors = { activity: [heartbeats.interceptor] };
  const worker = await Worker.create({ connection, taskQueue, activities: { block }, interceptors });

  // The test plays the workflow, whose one command is to schedule the activity.
  await client.workflow.start("played", { workflowId: "w", taskQueue });
  const scope = { namespace: "default", taskQueue: { name: taskQueue } };
  const { taskToken } = await client.withDeadline(Date.now() + 60_000, () =>
    client.workflowService.pollWorkflowTaskQueue(scope),
  );
  const timeouts = { startToCloseTimeout: msToTs(120_000), heartbeatTimeout: msToTs(120_000) };
  const schedule = { ...scope, ...timeouts, activityId: "1", activityType: { name: "block" } };
  const commands = [{ commandType: 1, scheduleActivityTaskCommandAttributes: schedule }];
  await client.workflowService.respondWorkflowTaskCompleted({ namespace: "default", taskToken, commands });
  expect(await worker.runUntil(reported)).toBe(true);
});

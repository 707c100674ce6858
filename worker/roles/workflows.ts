/** The role `workflows`: runs workflow code and keeps no state. */
import { Worker } from "@temporalio/worker";
import { TaskQueue } from "../../contract/temporal/task-queue.ts";
import { scoped } from "../../contract/temporal/temporal-scope.ts";
import { workflowBundlePath } from "../temporal/workflow-bundle-path.ts";
import type { RoleContext } from "./role-context.ts";

/**
 * The SDK interrupts workflow code after 5 s of elapsed time, and Node aborts if that happens inside a promise callback.
 * A starved machine takes that long for one page of a rollout. The option is missing from the SDK's public types.
 */
export const UNDER_LOAD = { isolateExecutionTimeout: "2m" } as const;

export function workflowWorker({ base }: RoleContext, scope: string): Promise<Worker> {
  return Worker.create({
    ...base,
    ...UNDER_LOAD,
    taskQueue: scoped(scope, TaskQueue.workflows),
    workflowBundle: { codePath: workflowBundlePath },
    // After a crash the next worker takes over within seconds instead of ten.
    stickyQueueScheduleToStartTimeout: "1s",
    // A transaction that another version began fails instead of hanging, and recovery finishes it from the journal.
    workflowFailureErrorTypes: {
      "*": [],
      applyTransaction: ["NondeterminismError"],
      recoverTransaction: ["NondeterminismError"],
      rollOut: ["NondeterminismError"],
      // These hold locks, which are freed only when their workflow has ended.
      readDevices: ["NondeterminismError"],
      importDevices: ["NondeterminismError"],
      checkDrift: ["NondeterminismError"],
      saveDevice: ["NondeterminismError"],
    },
  });
}

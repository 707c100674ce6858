/** The role `workflows`: runs workflow code and keeps no state. */
import { Worker } from "@temporalio/worker";
import { TaskQueue } from "../../contract/task-queue.ts";
import { scoped } from "../../contract/temporal-scope.ts";
import { workflowBundlePath } from "../workflow-bundle-path.ts";
import type { RoleContext } from "./role-context.ts";

export function workflowWorker({ base }: RoleContext, scope: string): Promise<Worker> {
  return Worker.create({
    ...base,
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
      readDevices: ["NondeterminismError"],
    },
  });
}

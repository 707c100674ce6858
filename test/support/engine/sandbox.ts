/** Runs the workflow bundle in the SDK's own sandbox, on this thread. The SDK does not export it, so these paths follow its version. */
import { readFileSync } from "node:fs";
import { Script } from "node:vm";
import { TypedSearchAttributes, msToTs } from "@temporalio/common";
import proto, { type coresdk } from "@temporalio/proto";
import type { WorkflowCreateOptions } from "@temporalio/worker/lib/workflow/interface";
import { ReusableVMWorkflowCreator } from "@temporalio/worker/lib/workflow/reusable-vm";
import { workflowBundlePath } from "../../../worker/temporal/workflow-bundle-path.ts";

/** The time that workflows see. A test replaces `now` to make it differ from the server's. */
export const workflowClock = { now: () => Date.now() };

export type Job = coresdk.workflow_activation.IWorkflowActivationJob;
export type Command = coresdk.workflow_commands.IWorkflowCommand;

export interface RunInfo {
  readonly workflowId: string;
  readonly workflowType: string;
  readonly runId: string;
  readonly firstExecutionRunId: string;
  readonly continuedFromExecutionRunId?: string | undefined;
  readonly taskQueue: string;
  readonly parent?: { readonly workflowId: string; readonly runId: string } | undefined;
  readonly startTime: Date;
}

export interface Sandbox {
  /** One workflow task. Rejects where Temporal would repeat the task for ever. */
  activate(jobs: readonly Job[]): Promise<readonly Command[]>;
  dispose(): Promise<void>;
}

const { WorkflowActivation } = proto.coresdk.workflow_activation;
const { WorkflowActivationCompletion } = proto.coresdk.workflow_completion;

/** Scheduled, started and completed. */
const EVENTS_OF_A_TASK = 3;

let creator: ReusableVMWorkflowCreator | undefined;

/** Not `create`, which traces every promise of the process. A time limit would start a thread for each call. */
function loadBundle(): ReusableVMWorkflowCreator {
  const code = readFileSync(workflowBundlePath, "utf8").replace(/\n\/\/# sourceMappingURL=.*\s*$/u, "");
  const bundle = { code, filename: workflowBundlePath, sourceMap: {} as never };
  return new ReusableVMWorkflowCreator(new Script(code, bundle), bundle, undefined as never, new Set());
}

export async function openSandbox(run: RunInfo): Promise<Sandbox> {
  creator ??= loadBundle();
  const info = {
    ...run,
    namespace: "default",
    attempt: 1,
    runStartTime: run.startTime,
    searchAttributes: {},
    typedSearchAttributes: new TypedSearchAttributes(),
    unsafe: { isReplaying: false },
  };
  const options = {
    info,
    now: workflowClock.now(),
    randomnessSeed: [...Buffer.from(run.runId)],
    showStackTraceSources: false,
  };
  const workflow = await creator.createWorkflow(options as unknown as WorkflowCreateOptions);
  let historyLength = 0;
  return {
    async activate(jobs) {
      historyLength += EVENTS_OF_A_TASK + 2 * jobs.length;
      const task = { runId: run.runId, timestamp: msToTs(workflowClock.now()), historyLength, jobs };
      const completion = await workflow.activate(WorkflowActivation.fromObject(task));
      await workflow.getAndResetSinkCalls();
      // Encoding gives the commands their defaults, and the classes of this realm.
      const { successful, failed } = WorkflowActivationCompletion.decode(
        WorkflowActivationCompletion.encode(completion).finish(),
      );
      if (failed) throw new Error(failed.failure?.stackTrace || (failed.failure?.message ?? ""));
      return successful?.commands ?? [];
    },
    dispose: () => workflow.dispose(),
  };
}

/**
 * Asks the server whether it signed this workflow's start and each decision sent to it. Until the start is admitted, the
 * workflow can set its handlers, but nothing leaves it. Approvals are verified where they are journalled.
 */
import {
  ActivityFailure,
  ApplicationFailure,
  type WorkflowInboundCallsInterceptor,
  type WorkflowOutboundCallsInterceptor,
  proxyActivities,
  workflowInfo,
} from "@temporalio/workflow";
import type { Admission, AdmissionActivities } from "../contract/activities/admission.ts";
import { FailureType } from "../contract/failure.ts";
import { Message } from "../contract/messages.ts";
import { TaskQueue } from "../contract/temporal/task-queue.ts";
import { unscoped } from "../contract/temporal/temporal-scope.ts";
import { answering } from "./uncancellable.ts";
import { hasPatch } from "./patches.ts";

/** These may start unsigned, from a schedule for example. They take no configuration, address or credentials as input. */
const OPEN_WORKFLOWS: ReadonlySet<string> = new Set([
  "checkDrift",
  "watchDrift",
  "recoverTransaction",
  "runUpkeep",
  "deliverChange",
]);

/** The SDK's failure for an activity that the worker does not have. */
const UNKNOWN_ACTIVITY = "NotFoundError";

const server = proxyActivities<AdmissionActivities>({
  taskQueue: TaskQueue.control,
  startToCloseTimeout: "10 seconds",
  retry: {
    initialInterval: "500 milliseconds",
    maximumInterval: "20 seconds",
    nonRetryableErrorTypes: [UNKNOWN_ACTIVITY],
  },
});

/** Set while the start is not admitted. Module state belongs to one workflow run. */
let pending: Promise<void> | undefined;

export const admissionInbound: WorkflowInboundCallsInterceptor = {
  execute(input, next) {
    if (!needsAdmission() || !hasPatch("admit-start")) return next(input);
    pending = admitStart(input.args[0]).then(() => (pending = undefined));
    return Promise.all([pending, next(input)]).then(([, result]) => result);
  },
  handleUpdate(input, next) {
    if (input.name === Message.approve || !hasPatch("admit-decision")) return next(input);
    return admitDecision(input.name, input.args[0], input.updateId).then((answer) =>
      answer.kind === "admitted" ? next(input) : answer,
    );
  },
  handleSignal(input, next) {
    if (input.signalName !== Message.withdraw || !hasPatch("admit-decision")) return next(input);
    return admitDecision(input.signalName, input.args[0], undefined).then(
      (answer) => (answer.kind === "admitted" ? next(input) : undefined),
      // A signal that cannot be checked, such as an oversized one, must not fail the plan.
      () => undefined,
    );
  },
};

export const admissionOutbound: WorkflowOutboundCallsInterceptor = {
  scheduleActivity: afterAdmission,
  startChildWorkflowExecution: afterAdmission,
  signalWorkflow: afterAdmission,
  continueAsNew: afterAdmission,
};

function afterAdmission<Input, Result>(input: Input, next: (input: Input) => Promise<Result>): Promise<Result> {
  return pending === undefined ? next(input) : pending.then(() => next(input));
}

/** A child or continuation comes from an admitted run. A retry or cron run does not: it repeats the client's input. */
function needsAdmission(): boolean {
  const { workflowType, taskQueue, parent, continuedFromExecutionRunId, attempt, cronSchedule, unsafe } =
    workflowInfo();
  // A replay worker has a task queue of its own; the patch marker in the history decides there.
  if (!unsafe.isReplaying && unscoped(taskQueue) !== TaskQueue.workflows) return false;
  const isContinuation = continuedFromExecutionRunId !== undefined && attempt === 1 && cronSchedule === undefined;
  return parent === undefined && !isContinuation && !OPEN_WORKFLOWS.has(workflowType);
}

async function admitStart(args: unknown): Promise<void> {
  const { workflowId, workflowType: name, startTime } = workflowInfo();
  const answer = await ask(() =>
    server.admitStart({ id: unscoped(workflowId), name, args, startedAt: startTime.getTime() }),
  );
  if (answer.kind === "refused") throw ApplicationFailure.nonRetryable(answer.message, FailureType.refused);
}

function admitDecision(name: string, args: unknown, updateId: string | undefined): Promise<Admission> {
  return ask(() => server.admitDecision({ id: unscoped(workflowInfo().workflowId), name, args, updateId }));
}

async function ask(call: () => Promise<Admission>): Promise<Admission> {
  try {
    return await answering(call);
  } catch (error) {
    // The server has not been upgraded yet, so it has no users.
    const cause = error instanceof ActivityFailure ? error.cause : undefined;
    if (cause instanceof ApplicationFailure && cause.type === UNKNOWN_ACTIVITY) return { kind: "admitted" };
    throw error;
  }
}

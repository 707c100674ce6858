/**
 * Temporal's gRPC service as the SDK's client sees it, answered by an engine. It has no histories, lists only running
 * workflows, and cannot describe or change a Schedule. Its methods cannot be replaced, so payloads are not encrypted.
 */
import { setTimeout as pause } from "node:timers/promises";
import { status } from "@grpc/grpc-js";
import type { Connection } from "@temporalio/client";
import { msToTs, tsToMs } from "@temporalio/common";
import proto, { type temporal } from "@temporalio/proto";
import { TaskQueue } from "../../../contract/temporal/task-queue.ts";
import type { Engine } from "./engine.ts";
import type { End, Execution, Start } from "./execution.ts";

type Target = temporal.api.common.v1.IWorkflowExecution | null | undefined;

const api = proto.temporal.api.workflowservice.v1;
const { PendingActivityState, UpdateWorkflowExecutionLifecycleStage: Stage } = proto.temporal.api.enums.v1;

const STATUS = { completed: "COMPLETED", failed: "FAILED", cancelled: "CANCELED", terminated: "TERMINATED" } as const;

function refuse(code: status, details: string): never {
  throw Object.assign(new Error(details), { code, details, metadata: { get: () => [] } });
}

const DEADLINE_MS = 5000;

/**
 * An update may wait for a control activity, and a control activity may have sent it.
 * Without that worker it must fail, or a server that is shutting down waits for ever.
 */
async function withinDeadline<Outcome extends object>(engine: Engine, reply: Promise<Outcome>): Promise<Outcome> {
  do {
    const outcome = await Promise.race([reply, pause(DEADLINE_MS, undefined, { ref: false })]);
    if (outcome !== undefined) return outcome;
  } while (engine.workers.has(TaskQueue.control));
  return refuse(status.DEADLINE_EXCEEDED, "no worker has answered");
}

export function connectionTo(engine: Engine): Connection {
  const calls: Partial<Record<string, (request: never) => unknown>> = serviceOf(engine);
  const call = (name: string) => async (request: never) =>
    await (calls[name] ?? refuse(status.UNIMPLEMENTED, `${name} needs a Temporal server`))(request);
  return {
    workflowService: new Proxy({}, { get: (_target, name: string) => call(name) }),
    withDeadline: (_deadline: unknown, work: () => unknown) => work(),
    close: () => Promise.resolve(),
  } as unknown as Connection;
}

function serviceOf(engine: Engine) {
  const missing = (): never => refuse(status.NOT_FOUND, "not found");
  const known = (target: Target): Execution => engine.executions.get(target!.workflowId!) ?? missing();
  const running = (target: Target): Execution => engine.running(target!.workflowId!) ?? missing();
  return {
    describeNamespace: () => ({}),
    listWorkflowExecutions: () => ({
      executions: [...engine.executions.values()]
        .filter(({ end }) => end === undefined)
        .map((each) => describe(each).workflowExecutionInfo),
    }),
    createSchedule({ scheduleId, schedule }: temporal.api.workflowservice.v1.ICreateScheduleRequest) {
      if (engine.schedules.has(scheduleId!)) refuse(status.ALREADY_EXISTS, "exists");
      const everyMs = tsToMs(schedule!.spec!.interval![0]!.interval);
      engine.schedule(scheduleId!, startOf(schedule!.action!.startWorkflow!), everyMs);
      return { conflictToken: new Uint8Array() };
    },
    deleteSchedule({ scheduleId }: temporal.api.workflowservice.v1.IDeleteScheduleRequest) {
      clearInterval(engine.schedules.get(scheduleId!) ?? missing());
      engine.schedules.delete(scheduleId!);
      return {};
    },
    describeTaskQueue: ({ taskQueue }: temporal.api.workflowservice.v1.IDescribeTaskQueueRequest) => ({
      pollers: engine.workers.has(taskQueue!.name!) ? [{}] : [],
    }),
    startWorkflowExecution(request: temporal.api.workflowservice.v1.IStartWorkflowExecutionRequest) {
      const start = startOf(request);
      return engine.start(start, request.workflowIdReusePolicy)?.run.info ?? refuse(status.ALREADY_EXISTS, "exists");
    },
    describeWorkflowExecution: ({ execution }: { execution: Target }) => describe(known(execution)),
    getWorkflowExecutionHistory({ execution, waitNewEvent }: { execution: Target; waitNewEvent?: boolean }) {
      const { end } = known(execution);
      if (end === undefined && waitNewEvent) refuse(status.UNIMPLEMENTED, "it has not ended");
      return { history: { events: end === undefined ? [] : [closeEvent(end)] } };
    },
    signalWorkflowExecution(request: temporal.api.workflowservice.v1.ISignalWorkflowExecutionRequest) {
      const execution = running(request.workflowExecution);
      const { runId = execution.run.info.runId } = request.workflowExecution!;
      if (runId !== execution.run.info.runId) missing();
      execution.signal(request.signalName!, request.input?.payloads ?? []);
      return {};
    },
    requestCancelWorkflowExecution({ workflowExecution }: { workflowExecution: Target }) {
      running(workflowExecution).cancel();
      return {};
    },
    terminateWorkflowExecution(request: temporal.api.workflowservice.v1.ITerminateWorkflowExecutionRequest) {
      running(request.workflowExecution).terminate(request.reason ?? "");
      return {};
    },
    async updateWorkflowExecution(given: temporal.api.workflowservice.v1.IUpdateWorkflowExecutionRequest) {
      const execution = known(given.workflowExecution);
      const { meta, input } = given.request!;
      const reply = execution.update(meta!.updateId!, input!.name!, input!.args!.payloads!) ?? missing();
      return {
        outcome: await withinDeadline(engine, reply),
        stage: Stage.UPDATE_WORKFLOW_EXECUTION_LIFECYCLE_STAGE_COMPLETED,
        updateRef: { workflowExecution: execution.run.info },
      };
    },
    async queryWorkflow({ execution, query }: temporal.api.workflowservice.v1.IQueryWorkflowRequest) {
      const { success, failure } = await known(execution).query(query!.queryType!);
      return { queryResult: success ?? refuse(status.INVALID_ARGUMENT, failure?.message ?? "") };
    },
  };
}

function startOf({
  workflowId,
  workflowType,
  taskQueue,
  input,
  memo,
}: temporal.api.workflow.v1.INewWorkflowExecutionInfo): Start {
  return {
    workflowId: workflowId!,
    workflowType: workflowType!.name!,
    taskQueue: taskQueue!.name!,
    args: input!.payloads!,
    memo,
  };
}

function describe({ run, end, memo }: Execution) {
  return api.DescribeWorkflowExecutionResponse.fromObject({
    workflowExecutionInfo: {
      execution: run.info,
      type: { name: run.info.workflowType },
      memo,
      status: `WORKFLOW_EXECUTION_STATUS_${end === undefined ? "RUNNING" : STATUS[end.kind]}`,
      startTime: msToTs(run.info.startTime.getTime()),
    },
    pendingChildren: [...run.children.values()].map(({ child }) => child.run.info),
    pendingActivities: [...run.activities.values()].map(({ schedule, attempt, lastFailure, isStarted }) => ({
      activityId: schedule.activityId,
      activityType: { name: schedule.activityType },
      activityOptions: { taskQueue: { name: schedule.taskQueue } },
      attempt,
      lastFailure,
      state: PendingActivityState[isStarted ? "PENDING_ACTIVITY_STATE_STARTED" : "PENDING_ACTIVITY_STATE_SCHEDULED"],
    })),
  });
}

function closeEvent(end: End): temporal.api.history.v1.IHistoryEvent {
  switch (end.kind) {
    case "completed":
      return { workflowExecutionCompletedEventAttributes: { result: { payloads: [end.result] } } };
    case "failed":
      return { workflowExecutionFailedEventAttributes: { failure: end.failure } };
    case "cancelled":
      return { workflowExecutionCanceledEventAttributes: {} };
    case "terminated":
      return { workflowExecutionTerminatedEventAttributes: { reason: end.failure.message ?? "" } };
  }
}

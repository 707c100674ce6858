/** The real Temporal behind `TemporalPort`. */
import { Client, Connection, type WorkflowHandle } from "@temporalio/client";
import type { RetriedStep } from "../../contract/api/common.ts";
import { type FailureDetails, FailureType } from "../../contract/failure.ts";
import type { MessageAnswer } from "../../contract/messages.ts";
import type { PayloadKey } from "../../contract/temporal/payload-key.ts";
import { TaskQueue } from "../../contract/temporal/task-queue.ts";
import { scoped, unscoped } from "../../contract/temporal/temporal-scope.ts";
import {
  type RunFailure,
  type RunOrigin,
  type RunState,
  type StartAnswer,
  type StartRequest,
  type TemporalPort,
  TemporalUnavailableError,
  type UpdateAnswer,
} from "./temporal-port.ts";
import { approvalSignal } from "./payloads/approval-proof.ts";
import { UPDATE_OUTLIVED_WORKFLOW, encryptCalls } from "./payloads/client-calls.ts";
import { PayloadCodec } from "./payloads/payload-codec.ts";
import { hasPollers, unservedSteps } from "./pollers.ts";
import type { TemporalSettings } from "./settings.ts";
import { Liveness, PING_MS } from "./liveness.ts";

export interface TemporalClientOptions extends TemporalSettings {
  readonly payloadKey: PayloadKey;
  /** See contract/temporal/temporal-scope.ts. Default: none. */
  readonly scope?: string;
  /** Modules with our payload and failure converters; the same ones as the workers'. */
  readonly payloadConverterPath?: string;
  readonly failureConverterPath?: string;
  readonly connectTimeoutMs?: number;
  readonly updateTimeoutMs?: number;
}

const CONNECT_TIMEOUT_MS = 10_000;
const CALL_TIMEOUT_MS = 60_000;
const QUERY_TIMEOUT_MS = 2_000;
/** During an outage, each view of a plan waits this long for its link. */
const LINK_TIMEOUT_MS = 500;
/** PENDING_ACTIVITY_STATE_STARTED of Temporal's API: an attempt is under way. */
const STARTED = 2;

/** Connects and checks that Temporal replies. Throws `TemporalUnavailableError`. */
export async function connectTemporal(options: TemporalClientOptions): Promise<TemporalPort> {
  const { address, namespace = "default", scope = "" } = options;
  const connection = await Connection.connect({
    address,
    ...options.security,
    // The default grows to two minutes, which would prolong an outage.
    channelArgs: { "grpc.max_reconnect_backoff_ms": 1000 },
    connectTimeout: options.connectTimeoutMs ?? CONNECT_TIMEOUT_MS,
  }).catch((error: unknown) => {
    throw new TemporalUnavailableError(address, error);
  });
  const codec = new PayloadCodec(options.payloadKey);
  encryptCalls(connection.workflowService, codec);
  const { payloadConverterPath, failureConverterPath } = options;
  const client = new Client({
    connection,
    namespace,
    dataConverter: {
      ...(payloadConverterPath === undefined ? {} : { payloadConverterPath }),
      ...(failureConverterPath === undefined ? {} : { failureConverterPath }),
    },
  });
  const handle = (id: string): WorkflowHandle => client.workflow.getHandle(scoped(scope, id));
  const within = <T>(ms: number, call: () => Promise<T>): Promise<T> =>
    callTemporal(address, () => client.withDeadline(Date.now() + ms, call));
  // No workflow has this id. Any refusal is a reply too.
  const liveness = new Liveness(address, async () => {
    await within(PING_MS, () => handle("ping").describe()).catch((error: unknown) => {
      if (error instanceof TemporalUnavailableError) throw error;
    });
  });
  const read = <T>(call: () => Promise<T>): Promise<T> => liveness.read(() => within(CALL_TIMEOUT_MS, call));
  const write = <T>(call: () => Promise<T>, ms = CALL_TIMEOUT_MS): Promise<T> => liveness.write(() => within(ms, call));
  return {
    address,
    namespace,
    ui: options.ui,
    isDown: () => liveness.isDown(),
    start: (request) => write(() => start(client, scope, request)),
    state: (id) => read(() => state(handle(id))),
    closedAt: async (id) => (await read(() => handle(id).describe().catch(ignoreClosed)))?.closeTime?.getTime(),
    running: () => read(() => running(client, scope)),
    countRunning: () => read(async () => (await client.workflow.count(runningQuery(scope))).count),
    planningWorkflows: () =>
      liveness.read(() => within(QUERY_TIMEOUT_MS, () => running(client, scope, PLANNING))).catch(() => []),
    origin: (id) => read(() => origin(handle(id))),
    runId: async (id) => (await within(LINK_TIMEOUT_MS, () => handle(id).describe()).catch(() => undefined))?.runId,
    cancel: async (id) => {
      await write(() => handle(id).cancel().catch(ignoreClosed));
    },
    signal: (id, name) => write(() => handle(id).signal(name).catch(ignoreClosed)),
    terminate: async (id, reason) => {
      await write(() => handle(id).terminate(reason).catch(ignoreClosed));
    },
    update: (request) => write(() => update(handle(request.id), request), options.updateTimeoutMs),
    approvalSignal: (id, approval) => approvalSignal(codec, scoped(scope, id), approval),
    query: ({ id, name }) => within(QUERY_TIMEOUT_MS, () => handle(id).query(name)).catch(() => undefined),
    retrying: (id) => within(QUERY_TIMEOUT_MS, () => retriedSteps(client, scoped(scope, id))).catch(() => []),
    hasWorkers: (queue) => read(() => hasPollers(client, scoped(scope, queue))),
    close: () => connection.close(),
  };
}

const PLANNING = ' AND WorkflowType IN ("changeService", "planAndApply", "previewProcedure")';

export function runningQuery(scope: string): string {
  return `${workflowsQuery(scope)} AND ExecutionStatus = "Running"`;
}

export function workflowsQuery(scope: string): string {
  return `TaskQueue = "${scoped(scope, TaskQueue.workflows)}"`;
}

async function running(client: Client, scope: string, filter = ""): Promise<readonly string[]> {
  const query = `${runningQuery(scope)}${filter}`;
  const ids: string[] = [];
  for await (const { workflowId } of client.workflow.list({ query })) ids.push(unscoped(workflowId));
  return ids;
}

export function ignoreClosed(error: unknown): undefined {
  if (!isNamed(error, "WorkflowNotFoundError")) throw error;
}

async function start(
  client: Client,
  scope: string,
  request: Parameters<TemporalPort["start"]>[0],
): Promise<StartAnswer> {
  try {
    await client.workflow.start(request.workflow, {
      workflowId: scoped(scope, request.id),
      taskQueue: scoped(scope, TaskQueue.workflows),
      args: [request.input],
      memo: memoOf(request),
      workflowIdConflictPolicy: "FAIL",
      workflowIdReusePolicy: request.reuse === "once" ? "REJECT_DUPLICATE" : "ALLOW_DUPLICATE",
    });
    return { kind: "started" };
  } catch (error) {
    if (isNamed(error, "WorkflowExecutionAlreadyStartedError")) return { kind: "already-started" };
    throw error;
  }
}

/** What `origin` tells of a submission, before the journal has its plan. */
function memoOf({ workflow, input }: StartRequest): Record<string, string> {
  if (workflow !== "changeService" && workflow !== "planAndApply" && workflow !== "previewProcedure") return {};
  const { actor, options } = workflow === "previewProcedure" ? input.procedure : input;
  return { actor, ...(options.title !== undefined && { title: options.title }) };
}

async function origin(handle: WorkflowHandle): Promise<RunOrigin | undefined> {
  const description = await handle.describe().catch(ignoreClosed);
  if (description?.status.name !== "RUNNING") return undefined;
  const { actor, title } = (description.memo ?? {}) as Omit<RunOrigin, "since">;
  return { since: description.startTime.toISOString(), actor, title };
}

async function state(handle: WorkflowHandle): Promise<RunState | undefined> {
  try {
    const description = await handle.describe();
    if (description.status.name === "RUNNING" || description.status.name === "PAUSED") return { kind: "running" };
    return { kind: "completed", result: await handle.result() };
  } catch (error) {
    if (isNamed(error, "WorkflowNotFoundError")) return undefined;
    if (isNamed(error, "WorkflowFailedError")) return { kind: "failed", failure: failureOf(error.cause) };
    throw error;
  }
}

/** One failure is nothing to speak of: most pass. */
const WORTH_TELLING = 2;
/** Of a workflow's children; a plan of a thousand devices may have as many. */
const MOST_CHILDREN = 20;

async function retriedSteps(client: Client, id: string): Promise<readonly RetriedStep[]> {
  const { raw } = await client.workflow.getHandle(id).describe();
  const steps = (raw.pendingActivities ?? []).flatMap(({ activityId, activityType, attempt, lastFailure, state }) => {
    if ((attempt ?? 1) <= WORTH_TELLING || lastFailure === undefined || lastFailure === null) return [];
    // A wait for locks that outlived its worker runs well again.
    const isWell = Number(state) === STARTED && Boolean(lastFailure.timeoutFailureInfo);
    // Activities without a name of their own are numbered.
    const isNamed = typeof activityId === "string" && !/^\d+$/u.test(activityId);
    const step = isNamed ? activityId : (activityType?.name ?? "a step");
    return isWell ? [] : [{ step, message: lastFailure.message ?? "" }];
  });
  const children = (raw.pendingChildren ?? []).slice(0, MOST_CHILDREN).map(({ workflowId }) => workflowId ?? "");
  const below = await Promise.all(children.map((child) => retriedSteps(client, child).catch(() => [])));
  return [...steps, ...(await unservedSteps(client, raw)), ...below.flat()];
}

async function update(
  handle: WorkflowHandle,
  request: { readonly name: string; readonly updateId: string; readonly args: object },
): Promise<UpdateAnswer> {
  try {
    const answer = await handle.executeUpdate<MessageAnswer, [object]>(request.name, {
      args: [request.args],
      updateId: request.updateId,
    });
    return { kind: "answered", answer };
  } catch (error) {
    if (isNamed(error, "WorkflowNotFoundError")) return { kind: "closed" };
    if (isNamed(error, "WorkflowUpdateRPCTimeoutOrCancelledError")) return { kind: "unanswered" };
    if (isNamed(error, "WorkflowUpdateFailedError")) return rejection(error.cause);
    throw error;
  }
}

/** What our validator says stands in the details; the server's own word for a workflow that ended meanwhile in the type. */
function rejection(cause: unknown): UpdateAnswer {
  const failure = failureOf(cause);
  if (failure.code === UPDATE_OUTLIVED_WORKFLOW) return { kind: "closed" };
  const [detail] = detailsOf(innermost(cause));
  const code = isRecord(detail) && typeof detail["code"] === "string" ? detail["code"] : failure.code;
  return { kind: "rejected", code, message: failure.message };
}

const NO_DETAILS: FailureDetails = { diagnostics: [], omitted: 0 };

function failureOf(cause: unknown): RunFailure {
  const inner = innermost(cause);
  const [detail] = detailsOf(inner);
  const details =
    isRecord(detail) && Array.isArray(detail["diagnostics"]) ? (detail as unknown as FailureDetails) : NO_DETAILS;
  const message = inner instanceof Error ? inner.message : String(inner);
  if (isNamed(inner, "ApplicationFailure")) {
    const { type } = inner as { readonly type?: unknown };
    return { code: typeof type === "string" ? type : FailureType.internal, message, details };
  }
  if (isNamed(inner, "CancelledFailure")) return { code: "Cancelled", message, details };
  if (isNamed(inner, "TerminatedFailure")) return { code: "Terminated", message, details };
  if (isNamed(inner, "TimeoutFailure")) return { code: "TimedOut", message, details };
  return { code: FailureType.internal, message, details };
}

/** Activity and child workflow failures only wrap what went wrong. By name: the classes may come from another copy. */
function innermost(error: unknown): unknown {
  let at = error;
  while ((isNamed(at, "ActivityFailure") || isNamed(at, "ChildWorkflowFailure")) && at.cause !== undefined)
    at = at.cause;
  return at;
}

function detailsOf(error: unknown): readonly unknown[] {
  return isRecord(error) && Array.isArray(error["details"]) ? error["details"] : [];
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}

function isNamed(error: unknown, name: string): error is Error {
  return error instanceof Error && error.name === name;
}

const GRPC_UNREACHABLE: ReadonlySet<unknown> = new Set([4, 14]);

/** gRPC UNAVAILABLE and DEADLINE_EXCEEDED mean no reply, directly or as the cause of the SDK's own error. */
async function callTemporal<T>(address: string, call: () => Promise<T>): Promise<T> {
  try {
    return await call();
  } catch (error) {
    for (let at: unknown = error; isRecord(at); at = at["cause"]) {
      if (GRPC_UNREACHABLE.has(at["code"])) throw new TemporalUnavailableError(address, error);
    }
    throw error;
  }
}

/** Encrypts the requests of a Temporal client, and decrypts the replies. */
import type { WorkflowService } from "@temporalio/client";
import type { Payload, ProtoFailure } from "@temporalio/common";
import proto, { type temporal } from "@temporalio/proto";
import { ENCRYPTED, FORGED_RESULT, type PayloadCodec, epochMs, verifiedFailure } from "./payload-codec.ts";
import { type Place, place } from "./places.ts";
import { newTicket } from "./start-tickets.ts";

const { Memo } = proto.temporal.api.common.v1;

type Payloads = temporal.api.common.v1.IPayloads | null | undefined;
type Description = temporal.api.workflowservice.v1.IDescribeWorkflowExecutionResponse;
type StartRequest = temporal.api.workflowservice.v1.IStartWorkflowExecutionRequest;
type SignalRequest = temporal.api.workflowservice.v1.ISignalWorkflowExecutionRequest;
type UpdateRequest = temporal.api.workflowservice.v1.IUpdateWorkflowExecutionRequest;
type PollRequest = temporal.api.workflowservice.v1.IPollWorkflowExecutionUpdateRequest;
type QueryRequest = temporal.api.workflowservice.v1.IQueryWorkflowRequest;
type HistoryReply = temporal.api.workflowservice.v1.IGetWorkflowExecutionHistoryResponse;
type HistoryRequest = temporal.api.workflowservice.v1.IGetWorkflowExecutionHistoryRequest;
type UpdateReply = temporal.api.workflowservice.v1.IPollWorkflowExecutionUpdateResponse;
type Schedule = temporal.api.schedule.v1.ISchedule | null | undefined;
type Outcome = temporal.api.update.v1.IOutcome;

/** Temporal's own reply to an update whose workflow has ended. */
export const UPDATE_OUTLIVED_WORKFLOW = "AcceptedUpdateCompletedWorkflow";

/** Replaces the methods of `service` that carry payloads. Call it once for a connection. */
export function encryptCalls(service: WorkflowService, codec: PayloadCodec): void {
  encryptRequests(service, codec);
  decryptReplies(service, codec);
}

function encryptRequests(service: WorkflowService, codec: PayloadCodec): void {
  const encrypted = (at: Place, given: Payloads, note?: string): { payloads: Payload[] } => ({
    payloads: [codec.encrypt(at, given?.payloads, note)],
  });
  const withEncryptedInput = (schedule: Schedule): NonNullable<Schedule> => {
    const start = schedule?.action?.startWorkflow;
    const ticket = newTicket(epochMs(schedule?.spec?.interval?.[0]?.interval));
    const input = encrypted(place.scheduledStart(start?.workflowId, start?.workflowType?.name), start?.input, ticket);
    return { ...schedule, action: { startWorkflow: { ...start, input } } };
  };
  before(service, "startWorkflowExecution", (request: StartRequest) => {
    const { workflowId, workflowType, input, memo } = request;
    const copy = codec.encrypt(place.memo(workflowId), [{ data: Memo.encode(memo ?? {}).finish() }]);
    return {
      ...request,
      input: encrypted(place.start(workflowId, workflowType?.name), input, newTicket()),
      ...(Object.keys(memo?.fields ?? {}).length > 0 && { memo: { fields: { [ENCRYPTED]: copy } } }),
    };
  });
  before(service, "signalWorkflowExecution", (request: SignalRequest) => {
    const { workflowId, runId } = request.workflowExecution ?? {};
    return { ...request, input: encrypted(place.signal(workflowId, request.signalName, runId), request.input) };
  });
  before(service, "updateWorkflowExecution", (given: UpdateRequest) => {
    const { meta, input } = given.request ?? {};
    const args = encrypted(place.update(given.workflowExecution?.workflowId, input?.name, meta?.updateId), input?.args);
    return { ...given, request: { ...given.request, input: { ...input, args } } };
  });
  for (const method of ["createSchedule", "updateSchedule"] as const)
    before(service, method, (request: { readonly schedule?: Schedule }) => ({
      ...request,
      schedule: withEncryptedInput(request.schedule),
    }));
}

function decryptReplies(service: WorkflowService, codec: PayloadCodec): void {
  const decryptOutcome = (reply: UpdateReply, at: Place): void => {
    if (reply.outcome) reply.outcome = decryptedOutcome(codec, at, reply.outcome);
  };
  after(service, "updateWorkflowExecution", (reply: UpdateReply, given: UpdateRequest) => {
    decryptOutcome(reply, place.updateResult(given.workflowExecution?.workflowId, given.request?.meta?.updateId));
  });
  after(service, "pollWorkflowExecutionUpdate", (reply: UpdateReply, { updateRef }: PollRequest) => {
    decryptOutcome(reply, place.updateResult(updateRef?.workflowExecution?.workflowId, updateRef?.updateId));
  });
  after(service, "queryWorkflow", (reply: { queryResult?: Payloads }, { execution, query }: QueryRequest) => {
    if (!reply.queryResult) return;
    const at = place.queryResult(execution?.workflowId, query?.queryType);
    reply.queryResult = { payloads: codec.decrypt(at, reply.queryResult.payloads)?.value ?? [] };
  });
  after(service, "getWorkflowExecutionHistory", ({ history }: HistoryReply, { execution }: HistoryRequest) => {
    const last = history?.events?.at(-1);
    if (last && !codec.predatesKey(last.eventTime)) decryptEnd(codec, place.result(execution?.workflowId), last);
  });
  after(service, "describeWorkflowExecution", (reply: Description) => {
    decryptDescription(codec, reply);
  });
}

function decryptedOutcome(codec: PayloadCodec, at: Place, outcome: Outcome): Outcome {
  const { success, failure } = outcome;
  if (failure?.applicationFailureInfo?.type === UPDATE_OUTLIVED_WORKFLOW) return outcome;
  if (failure) return { failure: decryptedFailure(codec, at, failure) };
  const payloads = codec.decrypt(at, success?.payloads)?.value;
  return payloads === undefined ? { failure: FORGED_RESULT } : { success: { payloads } };
}

function decryptEnd(codec: PayloadCodec, at: Place, event: temporal.api.history.v1.IHistoryEvent): void {
  const { workflowExecutionCompletedEventAttributes: completed, workflowExecutionFailedEventAttributes: failed } =
    event;
  if (failed?.failure) failed.failure = decryptedFailure(codec, at, failed.failure);
  if (!completed) return;
  const payloads = codec.decrypt(at, completed.result?.payloads)?.value;
  if (payloads !== undefined) completed.result = { payloads };
  else {
    event.workflowExecutionCompletedEventAttributes = null;
    event.workflowExecutionFailedEventAttributes = { failure: FORGED_RESULT };
  }
}

function decryptDescription(
  codec: PayloadCodec,
  { workflowExecutionInfo: info, pendingActivities }: Description,
): void {
  const { workflowId, runId } = info?.execution ?? {};
  if (info && !codec.predatesKey(info.startTime)) {
    const copy = info.memo?.fields?.[ENCRYPTED];
    const data = codec.decrypt(place.memo(workflowId), copy && [copy])?.value[0]?.data;
    info.memo = data ? Memo.decode(data) : null;
  }
  for (const activity of pendingActivities ?? []) {
    const ids = { workflowId, runId, activityId: activity.activityId, activityType: activity.activityType?.name };
    activity.lastFailure &&= decryptedFailure(codec, place.activityResult(ids), activity.lastFailure);
  }
}

function decryptedFailure(codec: PayloadCodec, at: Place, failure: ProtoFailure): ProtoFailure {
  return verifiedFailure(failure, (each) => codec.decryptFailure(at, each)?.value);
}

type Call = (request: never) => Promise<unknown>;

function before(service: WorkflowService, method: keyof WorkflowService, change: (request: never) => object): void {
  const call = (service[method] as Call).bind(service);
  Object.assign(service, { [method]: (request: never) => call(change(request) as never) });
}

function after(
  service: WorkflowService,
  method: keyof WorkflowService,
  change: (reply: never, request: never) => void,
): void {
  const call = (service[method] as Call).bind(service);
  const changed: Call = async (request) => {
    const reply = await call(request);
    change(reply as never, request);
    return reply;
  };
  Object.assign(service, { [method]: changed });
}

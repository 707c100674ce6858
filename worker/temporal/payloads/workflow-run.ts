/** Decrypts the tasks of one workflow run, and encrypts its commands. Summaries and search attributes stay readable. */
import type { Payload, ProtoFailure } from "@temporalio/common";
import type { coresdk } from "@temporalio/proto";
import { FORGED_RESULT, type PayloadCodec, verifiedFailure } from "../../../runtime/temporal/payloads/payload-codec.ts";
import { type Place, place } from "../../../runtime/temporal/payloads/places.ts";
import type { UsedTickets } from "../../../runtime/temporal/payloads/start-tickets.ts";
import { IncomingMessages, type Start, type TaskTime, UI_QUERY, restrictQuery } from "./incoming-messages.ts";

type Job = coresdk.workflow_activation.IWorkflowActivationJob;
type Command = coresdk.workflow_commands.IWorkflowCommand;
type Resolution = Pick<coresdk.child_workflow.IChildWorkflowResult, "completed" | "failed" | "cancelled">;

/** An activity or child that has not ended. */
interface Awaited {
  readonly place: Place;
  /** The note of its result. An activity id can be used again in a run, and a workflow id by another parent. */
  readonly note: string;
  /** An earlier release started it, so its result may be in clear text, or lack the note. */
  readonly predatesKey: boolean;
}

export class WorkflowRun {
  readonly #codec: PayloadCodec;
  readonly #tickets: UsedTickets;
  readonly #messages: IncomingMessages;
  readonly #runId: string;
  readonly #workflowId: string;
  readonly #workflowType: string;
  readonly #parentRunId: string;
  /** By the sequence number of their command. */
  readonly #activities = new Map<number, Awaited>();
  readonly #children = new Map<number, Awaited>();
  /** The ids of open updates, by their protocol instance. */
  readonly #updates = new Map<string, string>();
  /** The names of open queries, by their id. */
  readonly #queries = new Map<string, string>();
  #time: TaskTime;

  constructor(codec: PayloadCodec, tickets: UsedTickets, start: Start, runId: string) {
    this.#codec = codec;
    this.#tickets = tickets;
    this.#messages = new IncomingMessages(codec, start, runId);
    this.#runId = runId;
    this.#workflowId = start.workflowId ?? "";
    this.#workflowType = start.workflowType ?? "";
    this.#parentRunId = start.parentWorkflowInfo?.runId ?? "";
  }

  /** Changes the jobs in place. */
  decrypt(jobs: readonly Job[], time: TaskTime): void {
    this.#time = time;
    for (const job of jobs) this.#decryptJob(job);
  }

  #decryptJob(job: Job): void {
    const { doUpdate: update, queryWorkflow: query, resolveActivity, resolveChildWorkflowExecution: child } = job;
    if (job.initializeWorkflow) this.#messages.decryptStart(job.initializeWorkflow, this.#tickets);
    else if (job.signalWorkflow) this.#messages.decryptSignal(job.signalWorkflow, this.#time);
    else if (update) {
      this.#messages.decryptUpdate(update, this.#time);
      this.#updates.set(update.protocolInstanceId ?? "", update.id ?? "");
    } else if (query) {
      restrictQuery(query);
      this.#queries.set(query.queryId ?? "", query.queryType ?? "");
    } else if (resolveActivity?.result)
      resolveActivity.result = this.#decrypted(
        resolveActivity.result,
        take(this.#activities, resolveActivity.seq ?? 0),
      );
    else if (child?.result) child.result = this.#decrypted(child.result, take(this.#children, child.seq ?? 0));
  }

  #decrypted({ completed, failed, cancelled }: Resolution, awaited: Awaited | undefined): Resolution {
    if (awaited === undefined) return { failed: { failure: FORGED_RESULT } };
    const { place: at, note, predatesKey } = awaited;
    const decryptFailure = (failure: ProtoFailure): ProtoFailure | undefined => {
      const found = this.#codec.decryptFailure(at, failure);
      if (found !== undefined) return predatesKey || found.note === note ? found.value : undefined;
      return predatesKey && failure.applicationFailureInfo ? failure : undefined;
    };
    if (failed) return { failed: { failure: verifiedFailure(failed.failure ?? {}, decryptFailure) } };
    if (cancelled) return { cancelled: { failure: verifiedFailure(cancelled.failure ?? {}, decryptFailure) } };
    const found = this.#codec.decrypt(at, listOf(completed?.result));
    if (!predatesKey && found?.note !== note) return { failed: { failure: FORGED_RESULT } };
    return { completed: found === undefined ? (completed ?? {}) : { result: found.value[0] ?? null } };
  }

  /** Changes the commands in place. */
  encrypt(commands: readonly Command[]): void {
    for (const command of commands) {
      this.#encryptRequest(command);
      this.#encryptReply(command);
    }
  }

  #encryptRequest(command: Command): void {
    const { scheduleActivity: activity, startChildWorkflowExecution: child } = command;
    const { continueAsNewWorkflowExecution: next, signalExternalWorkflowExecution: signal } = command;
    const [codec, workflowId, runId] = [this.#codec, this.#workflowId, this.#runId];
    const predatesKey = codec.predatesKey(this.#time);
    if (activity) {
      const ids = { workflowId, runId, activityId: activity.activityId, activityType: activity.activityType };
      const note = String(activity.seq);
      activity.arguments = [codec.encrypt(place.activity(ids), activity.arguments, note)];
      this.#activities.set(activity.seq ?? 0, { place: place.activityResult(ids), note, predatesKey });
    } else if (child) {
      child.input = [codec.encrypt(place.child(child.workflowId, child.workflowType, runId), child.input)];
      this.#children.set(child.seq ?? 0, { place: place.result(child.workflowId), note: runId, predatesKey });
    } else if (next) {
      next.arguments = [codec.encrypt(place.continuation(workflowId, this.#workflowType, runId), next.arguments)];
    } else if (signal) {
      const target = signal.workflowExecution?.workflowId ?? signal.childWorkflowId;
      signal.args = [codec.encrypt(place.signal(target, signal.signalName, ""), signal.args)];
    }
  }

  #encryptReply(command: Command): void {
    const { completeWorkflowExecution: completed, failWorkflowExecution: failed } = command;
    const { updateResponse: update, respondToQuery: query } = command;
    const [codec, id] = [this.#codec, this.#workflowId];
    if (completed) completed.result = codec.encrypt(place.result(id), listOf(completed.result), this.#parentRunId);
    else if (failed) failed.failure = codec.encryptFailure(place.result(id), failed.failure ?? {}, this.#parentRunId);
    else if (update && !update.accepted) {
      const at = place.updateResult(id, take(this.#updates, update.protocolInstanceId ?? ""));
      if (update.rejected) update.rejected = codec.encryptFailure(at, update.rejected);
      else update.completed = codec.encrypt(at, listOf(update.completed));
    } else if (query) {
      const name = take(this.#queries, query.queryId ?? "");
      const at = place.queryResult(id, name);
      if (query.failed) query.failed = codec.encryptFailure(at, query.failed);
      else if (name !== UI_QUERY) query.succeeded = { response: codec.encrypt(at, listOf(query.succeeded?.response)) };
    }
  }
}

function listOf(payload: Payload | null | undefined): Payload[] {
  return payload ? [payload] : [];
}

function take<Key, Value>(map: Map<Key, Value>, key: Key): Value | undefined {
  const value = map.get(key);
  map.delete(key);
  return value;
}

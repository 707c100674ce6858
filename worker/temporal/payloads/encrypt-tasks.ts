/**
 * Puts the payload codec between a worker and the SDK's core. The SDK's own hook for codecs is told neither the run nor
 * the purpose of a payload, so it would accept a copy from another history. `nativeWorker` is not part of the SDK's public
 * types: check it when you upgrade. Without it a worker can read no input, and does nothing.
 */
import proto, { type coresdk } from "@temporalio/proto";
import type { Worker } from "@temporalio/worker";
import type { PayloadCodec } from "../../../runtime/temporal/payloads/payload-codec.ts";
import { place } from "../../../runtime/temporal/payloads/places.ts";
import { UsedTickets } from "../../../runtime/temporal/payloads/start-tickets.ts";
import { ActivityTasks, REFUSED_TASK } from "./activity-tasks.ts";
import { WorkflowRun } from "./workflow-run.ts";

const { ActivityHeartbeat, ActivityTaskCompletion } = proto.coresdk;
const { ActivityTask } = proto.coresdk.activity_task;
const { WorkflowActivation } = proto.coresdk.workflow_activation;
const { WorkflowActivationCompletion } = proto.coresdk.workflow_completion;

type Completion = coresdk.workflow_completion.IWorkflowActivationCompletion;

/** Tasks are protobuf messages. Replies also have a length prefix. */
interface Core {
  pollWorkflowActivation: () => Promise<Buffer>;
  completeWorkflowActivation: (completion: Buffer) => Promise<void>;
  pollActivityTask: () => Promise<Buffer>;
  completeActivityTask: (completion: Buffer) => Promise<void>;
  recordActivityHeartbeat: (heartbeat: Buffer) => void;
}

/** Call it before the worker runs. */
export function encryptTasks(worker: Worker, codec: PayloadCodec): void {
  const { nativeWorker } = worker as unknown as { readonly nativeWorker: Core };
  encryptWorkflowTasks(nativeWorker, codec);
  encryptActivityTasks(nativeWorker, codec);
}

function encryptWorkflowTasks(core: Core, codec: PayloadCodec): void {
  const { pollWorkflowActivation: poll, completeWorkflowActivation: complete } = core;
  const tickets = new UsedTickets();
  const runs = new Map<string, WorkflowRun>();
  core.pollWorkflowActivation = async () => {
    const activation = WorkflowActivation.decode(await poll());
    const { runId, jobs, timestamp } = activation;
    const start = jobs.find((job) => job.initializeWorkflow)?.initializeWorkflow;
    if (start) runs.set(runId, new WorkflowRun(codec, tickets, start, runId));
    runs.get(runId)?.decrypt(jobs, timestamp);
    // An eviction is a task of its own.
    if (jobs.some((job) => job.removeFromCache)) runs.delete(runId);
    return bytesOf(WorkflowActivation.encode(activation));
  };
  core.completeWorkflowActivation = (bytes) => {
    const completion: Completion = WorkflowActivationCompletion.decodeDelimited(bytes);
    const { successful, failed } = completion;
    const runId = completion.runId ?? "";
    runs.get(runId)?.encrypt(successful?.commands ?? []);
    if (failed) failed.failure = codec.encryptFailure(place.taskFailure(runId), failed.failure ?? {});
    return complete(bytesOf(WorkflowActivationCompletion.encodeDelimited(completion)));
  };
}

function encryptActivityTasks(core: Core, codec: PayloadCodec): void {
  const { pollActivityTask: poll, completeActivityTask: complete, recordActivityHeartbeat: record } = core;
  const tasks = new ActivityTasks(codec);
  core.pollActivityTask = async () => {
    for (;;) {
      const task = ActivityTask.decode(await poll());
      if (tasks.decrypt(task)) return bytesOf(ActivityTask.encode(task));
      await complete(
        bytesOf(ActivityTaskCompletion.encodeDelimited({ taskToken: task.taskToken, result: REFUSED_TASK })),
      );
    }
  };
  core.completeActivityTask = (bytes) => {
    const completion = ActivityTaskCompletion.decodeDelimited(bytes);
    tasks.encryptResult(completion);
    return complete(bytesOf(ActivityTaskCompletion.encodeDelimited(completion)));
  };
  core.recordActivityHeartbeat = (bytes) => {
    const heartbeat = ActivityHeartbeat.decodeDelimited(bytes);
    tasks.encryptHeartbeat(heartbeat);
    record(bytesOf(ActivityHeartbeat.encodeDelimited(heartbeat)));
  };
}

function bytesOf(writer: { finish(): Uint8Array }): Buffer {
  const { buffer, byteOffset, byteLength } = writer.finish();
  return Buffer.from(buffer, byteOffset, byteLength);
}

/** Uses the Temporal server of a test as another Unix account. Arguments: uid, gid, address, data directory, plan, digest. */
import { randomUUID } from "node:crypto";
import { readdir } from "node:fs/promises";
import { Client, Connection } from "@temporalio/client";
import { defaultPayloadConverter } from "@temporalio/common";
import { TaskQueue } from "../../contract/temporal/task-queue.ts";
import { payloadText } from "./decrypted-history.ts";

const [uid, gid, address, folder, plan, digest] = process.argv.slice(2);
// First, because the account may not be able to read the modules.
const connection = await Connection.connect({ address });
const { workflow, workflowService: service } = new Client({ connection });
process.setgroups([]);
process.setgid(Number(gid));
process.setuid(Number(uid));

const namespace = "default";
const messageOf = (error) => error.cause?.message ?? error.message;
const endOf = (id, runId) => workflow.result(id, runId).then(() => "completed", messageOf);

async function readEverything() {
  const texts = [];
  for await (const { workflowId, runId } of workflow.list()) {
    const execution = { workflowId, runId };
    const handle = workflow.getHandle(workflowId, runId);
    texts.push(payloadText(await handle.fetchHistory()), payloadText((await handle.describe()).raw));
    for (const queryType of ["__temporal_workflow_metadata", "progress"])
      texts.push(
        await service.queryWorkflow({ namespace, execution, query: { queryType } }).then(payloadText, messageOf),
      );
  }
  return texts.join("\n");
}

async function approve() {
  const handle = workflow.getHandle(`plan/${plan}`);
  const approval = { digest, approver: "lead1", hold: "start" };
  await handle.signal("approve", approval);
  await handle.signal("approve", { ...approval, proof: "A".repeat(200) });
  await handle.signal("withdraw", { actor: "lead1" });
  await handle.signal("__temporal_reserved");
  return handle.executeUpdate("approve", { args: [approval] }).then(JSON.stringify, () => "rejected");
}

async function start(workflowId, name, input, queue: string = TaskQueue.workflows) {
  const request = { namespace, workflowId, workflowType: { name }, taskQueue: { name: queue }, input };
  return (await service.startWorkflowExecution({ ...request, requestId: randomUUID() })).runId;
}

/** Plays a workflow worker, and returns how the activity ended. */
async function schedule(workflowId, { activityId, activityType, taskQueue }, input) {
  const own = { namespace, taskQueue: { name: "stranger" } };
  const poll = () => connection.withDeadline(Date.now() + 60_000, () => service.pollWorkflowTaskQueue(own));
  await start(workflowId, "played", undefined, "stranger");
  const attributes = { activityId, activityType, taskQueue, input, startToCloseTimeout: { seconds: 60 } };
  const commands = [{ commandType: 1, scheduleActivityTaskCommandAttributes: attributes }];
  const { taskToken } = await poll();
  await service.respondWorkflowTaskCompleted({ namespace, taskToken, commands });
  const { history } = await poll();
  await workflow.getHandle(workflowId).terminate();
  return history.events.find((each) => each.activityTaskFailedEventAttributes)?.activityTaskFailedEventAttributes
    .failure.message;
}

/** Tries to repeat the import, which logs in to the device. */
async function startWork() {
  const [{ workflowId, runId }] = await Array.fromAsync(workflow.list({ query: 'WorkflowType="importDevices"' }));
  const { events } = await workflow.getHandle(workflowId, runId).fetchHistory();
  const { input } = events[0].workflowExecutionStartedEventAttributes;
  const read = events
    .flatMap((each) => each.activityTaskScheduledEventAttributes ?? [])
    .find(({ taskQueue }) => taskQueue.name === TaskQueue.devices);
  const plain = (value) => ({ payloads: [defaultPayloadConverter.toPayload(value)] });
  const run = async (id, type, given) => endOf(id, await start(id, type, given));
  const reset = {
    namespace,
    workflowExecution: { workflowId, runId },
    workflowTaskFinishEventId: 4,
    requestId: randomUUID(),
  };
  return {
    workflows: [
      await run("plain", "watchDrift", plain({ watch: "default" })),
      await run("empty", "checkDrift", undefined),
      await run("copied", "importDevices", input),
      await run(workflowId, "checkDrift", input),
      await run(workflowId, "importDevices", input),
      await endOf(workflowId, (await service.resetWorkflowExecution(reset)).runId),
    ],
    activities: [await schedule(workflowId, read, read.input), await schedule("played", read, plain({ device: {} }))],
  };
}

const directory = await readdir(folder).catch((error) => error.code);
const report = { directory, read: await readEverything(), update: await approve(), ...(await startWork()) };
process.send(report, () => process.exit(0));

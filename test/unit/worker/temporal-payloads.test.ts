import { defaultPayloadConverter, msToTs } from "@temporalio/common";
import { expect, test } from "vitest";
import { approvalSignal } from "../../../runtime/temporal/payloads/approval-proof.ts";
import { PayloadCodec } from "../../../runtime/temporal/payloads/payload-codec.ts";
import { UsedTickets, newTicket } from "../../../runtime/temporal/payloads/start-tickets.ts";
import { ActivityTasks } from "../../../worker/temporal/payloads/activity-tasks.ts";
import { WorkflowRun } from "../../../worker/temporal/payloads/workflow-run.ts";

const HOUR = 3_600_000;
const UPGRADE = Date.now() - HOUR;
const [BEFORE, NOW] = [msToTs(UPGRADE - HOUR), msToTs(Date.now())];
const codec = new PayloadCodec({ key: Buffer.alloc(32, 1).toString("base64"), since: UPGRADE });
const plain = (value: unknown) => defaultPayloadConverter.toPayload(value);
const valueOf = (payload) => defaultPayloadConverter.fromPayload(payload);

function openRun(startTime = NOW, runId = "run-1"): WorkflowRun {
  return new WorkflowRun(
    codec,
    new UsedTickets(),
    { workflowId: "plan/p", workflowType: "planAndApply", startTime },
    runId,
  );
}

/** Returns the activity's task, as Temporal would deliver it. */
function schedule(run: WorkflowRun, seq: number, time = NOW, runId = "run-1") {
  const activity = { seq, activityId: "read r1", activityType: "observeDevice", arguments: [plain("192.0.2.1")] };
  run.decrypt([], time);
  run.encrypt([{ scheduleActivity: activity }]);
  const workflowExecution = { workflowId: "plan/p", runId };
  return {
    taskToken: Uint8Array.of(seq),
    start: { ...activity, workflowExecution, input: activity.arguments, scheduledTime: time },
  };
}

function perform(task, result) {
  const tasks = new ActivityTasks(codec);
  expect(tasks.decrypt(task)).toBe(true);
  tasks.encryptResult({ taskToken: task.taskToken, result });
  return result;
}

function resolve(run: WorkflowRun, seq: number, result) {
  const job = { resolveActivity: { seq, result } };
  run.decrypt([job], NOW);
  const { completed, failed } = job.resolveActivity.result;
  return completed ? valueOf(completed.result) : failed.failure.applicationFailureInfo.type;
}

function signal(run: WorkflowRun, value: unknown, time = NOW) {
  const job = { signalWorkflow: { signalName: "approve", input: [plain(value)] } };
  run.decrypt([job], time);
  return job.signalWorkflow.signalName === "approve" ? valueOf(job.signalWorkflow.input[0]) : "ignored";
}

const done = () => ({ completed: { result: plain("done") } });
const rejected = () => ({
  failed: { failure: { message: "192.0.2.1 refused", applicationFailureInfo: { type: "HostKey" } } },
});

test("an activity's result and failure reach its workflow, and Temporal cannot read them", () => {
  const run = openRun();
  expect(resolve(run, 1, perform(schedule(run, 1), done()))).toBe("done");
  const failure = perform(schedule(run, 2), rejected());
  expect(JSON.stringify(failure)).not.toContain("192.0.2.1");
  expect(resolve(run, 2, failure)).toBe("HostKey");
});

test("a result that is plain, missing or copied counts as a lost attempt", () => {
  const run = openRun();
  const ofOtherRun = perform(schedule(openRun(NOW, "run-2"), 2, NOW, "run-2"), done());
  const ofEarlierCall = perform(schedule(run, 1), done());
  const input = { completed: { result: schedule(run, 2).start.input[0] } };
  for (const forged of [done(), rejected(), { completed: {} }, ofOtherRun, ofEarlierCall, input]) {
    schedule(run, 2);
    expect(resolve(run, 2, forged)).toBe("Lost");
  }
});

test("a run from before the upgrade accepts plain payloads only for its earlier steps", () => {
  const run = openRun(BEFORE);
  const tasks = new ActivityTasks(codec);
  const withPlainInput = (task) => ({ ...task, start: { ...task.start, input: [plain("192.0.2.9")] } });
  expect(tasks.decrypt(withPlainInput(schedule(run, 1, BEFORE)))).toBe(true);
  expect(tasks.decrypt(withPlainInput(schedule(run, 2)))).toBe(false);
  expect([resolve(run, 1, done()), resolve(run, 2, done())]).toEqual(["done", "Lost"]);
  expect(signal(run, { approver: "a" }, BEFORE)).toEqual({ approver: "a" });
  expect(signal(run, { approver: "a" })).toMatchObject({ kind: "undecodable" });
});

test("a proof is valid once, for 15 minutes, for its plan and only unchanged", () => {
  const approval = { digest: "d", approver: "lead1", hold: "hold", comment: "reviewed" } as const;
  const given = approvalSignal(codec, "plan/p", approval);
  const run = openRun();
  const changes = [{ digest: "e" }, { approver: "lead2" }, { hold: "start" }, { at: 1 }, { comment: "other" }];
  for (const forged of [...changes.map((each) => ({ ...given, ...each })), approvalSignal(codec, "plan/q", approval)])
    expect(signal(run, forged)).toMatchObject({ kind: "undecodable" });
  expect(signal(run, given, msToTs(Date.now() + HOUR))).toMatchObject({ kind: "undecodable" });
  expect(signal(run, given)).toEqual(approval);
  expect(signal(run, { ...given, proof: `${given.proof}=` })).toMatchObject({ kind: "undecodable" });
});

test("only the first ten signals without a proof are recorded, and a valid one still counts", () => {
  const run = openRun();
  expect(Array.from({ length: 12 }, () => signal(run, "yes")).indexOf("ignored")).toBe(10);
  expect(signal(run, approvalSignal(codec, "plan/p", { digest: "d", approver: "a", hold: "start" }))).toMatchObject({
    approver: "a",
  });
});

test("a start admits one run, also when that is replayed, and none later", () => {
  const [tickets, ticket] = [new UsedTickets(), newTicket()];
  const admits = (runId: string) => tickets.admits(ticket, { name: "w", runId, startedAt: Date.now() });
  expect(["a", "b", "a"].map(admits)).toEqual([true, false, true]);
  expect(new UsedTickets().admits(ticket, { name: "w", runId: "c", startedAt: Date.now() + HOUR })).toBe(false);
});

test("a schedule admits two runs in each interval", () => {
  const [tickets, ticket] = [new UsedTickets(), newTicket(HOUR)];
  const [next, later] = [Date.now() + HOUR, Date.now() + 2 * HOUR];
  const admits = (runId: string, startedAt = next) => tickets.admits(ticket, { name: "w", runId, startedAt });
  expect([admits("a"), admits("b"), admits("c"), admits("a"), admits("d", later)]).toEqual([
    true,
    true,
    false,
    true,
    true,
  ]);
});

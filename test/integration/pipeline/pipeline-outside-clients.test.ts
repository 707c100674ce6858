/** Clients and processes that go to Temporal or to the data directory, and not through the server. */
import { spawn } from "node:child_process";
import { Client, Connection } from "@temporalio/client";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { TaskQueue } from "../../../contract/temporal/task-queue.ts";
import { workflowId } from "../../../contract/workflows.ts";
import { DEFAULT_TIMING } from "../../../contract/workflows/transaction.ts";
import { fault, rejects } from "../../faults/cell.ts";
import { builtProgram } from "../../support/built-program.ts";
import { eventually } from "../../support/eventually.ts";
import { keyedClient } from "../../support/keyed-client.ts";
import { type Site, interfaceXml, mtuOn, mtuPath, mtuService, startSite } from "../../support/pipeline-site.ts";
import { CONFIRM, UNDRAIN, drain, historyOf, mtu, portOf, procedureLab } from "../../support/procedure-lab.ts";
import { runInProcess } from "../../support/run-cli.ts";
import { detailsOf, detailsWith, timelineOf } from "../../support/temporal-ui.ts";

const WITH_MTU = interfaceXml("eth1", "<type>ethernet</type><mtu>1234</mtu>");

let site: Site;
let temporal: Client;
let keyed: Client;
beforeAll(async () => {
  site = await startSite({ engine: "temporal", transaction: { confirmWindow: 120, reserve: 2 } });
  const connection = await Connection.connect({ address: site.temporal.address });
  site.atEnd(() => connection.close());
  temporal = new Client({ connection });
  keyed = keyedClient(site);
});
afterAll(() => site.stop());

const put = (name: string, ...more: string[]) =>
  site.put(mtuService({ name, definition: `mtu-${name}`, mtu: 9000, targets: [name, ...more] }));
const tenure = (...argv: string[]) => runInProcess(argv, { TENURE_HOME: site.folder, TENURE_ACTOR: "anna" });

async function planBy(line: string): Promise<PlanDetail> {
  const { out, err } = await tenure(...line.split(" "), "--json");
  expect(out, err).toContain('"digest"');
  return JSON.parse(out) as PlanDetail;
}

test.concurrent("Temporal's UI finds a partial plan, and shows its retry with the counts of the whole plan", async () => {
  const [, failing] = await site.imported(["shown1", "shown2"]);
  const service = mtuService({ name: "shown", definition: "mtu-shown", mtu: 9000, targets: ["shown1", "shown2"] });
  const planned = await site.put(service, { policy: "per-device" });
  const handle = temporal.workflow.getHandle(workflowId.planAndApply(planned.plan));
  const action = { kind: "fail", tag: "operation-failed", message: "line card is offline" } as const;
  const denied = { kind: "fail", tag: "lock-denied", message: "locked by session 42" } as const;
  failing.setFaults([
    { id: "locked", operation: "lock", occurrence: 1, action: denied },
    { id: "offline", operation: "edit-config", occurrence: 1, action },
  ]);
  await site.apply(planned);
  expect(await keyed.workflow.result(handle.workflowId)).toMatchObject({ state: "partial" });
  expect(await detailsOf(handle)).toMatch(/1 of 2 devices applied, 1 failed[^]*shown2: .*attempt 2 failed$/mu);
  expect(await timelineOf(temporal.workflow.getHandle(workflowId.rollOut(planned.plan)))).toContainEqual({
    kind: "activity",
    summary: "prepare shown2, attempt 2: lock denied",
    failure: "encrypted by Tenure",
  });

  const query = new URL((await site.status()).health.temporal.failedPlansUrl!).searchParams.get("query")!;
  await eventually("the plan is listed", async () => {
    const { count } = await temporal.workflow.count(`${query} AND TenurePlan="${planned.plan}"`);
    return count === 1 ? true : undefined;
  });

  await site.api.post(`/plans/${planned.plan}/retry`, {});
  const details = await detailsWith(handle, "State: **applied**");
  expect(details).toContain(`create service shown, by ${planned.author}`);
  expect(details).toContain("2 of 2 devices applied, 0 failed");
});

test.concurrent.for([
  ["at", "start", "wait for the maintenance window at"],
  ["until", "hold", "wait for tenure plan apply; the approval expires at"],
] as const)("the timer of an approval with --%s is named", async ([limit, hold, summary]) => {
  await site.imported([`timer-${limit}`]);
  const { plan, digest } = await put(`timer-${limit}`);
  await site.api.post(`/plans/${plan}/approve`, {
    digest,
    hold,
    [limit]: new Date(Date.now() + 3_600_000).toISOString(),
  });
  const handle = temporal.workflow.getHandle(workflowId.planAndApply(plan));
  const timer = await eventually("its timer", async () =>
    (await timelineOf(handle)).find(({ kind }) => kind === "timer"),
  );
  expect(timer.summary).toContain(summary);
});

test.concurrent("a plain Temporal client approves with the signal", async () => {
  const [r1] = await site.imported(["b1"]);
  const planned = await site.put(mtuService({ name: "signalled", definition: "mtu-b", mtu: 4000, targets: ["b1"] }));
  const handle = temporal.workflow.getHandle(workflowId.planAndApply(planned.plan));
  // Signals cannot be refused: what is wrong with one is a record, and the plan goes on waiting.
  const signalFor = async (digest: string) =>
    (await site.api.post(`/plans/${planned.plan}/approval-signal`, { digest })).input;
  const wrong = await signalFor("0".repeat(64));
  await handle.signal("approve", wrong);
  await site.planWhen(planned.plan, ({ approvals }) => approvals.length === 1);
  await handle.signal("approve", "yes");
  const refused = await site.planWhen(planned.plan, ({ approvals }) => approvals.length === 2);
  expect(refused.state).toBe("waiting");
  expect(refused.approvals).toMatchObject([
    { kind: "refusal", actor: wrong.approver, message: expect.stringContaining(planned.digest) as string },
    { kind: "refusal", actor: "(unverified)", message: expect.stringContaining("no valid proof") as string },
  ]);
  await handle.signal("approve", await signalFor(planned.digest));
  expect(await site.waitForPlan(planned.plan)).toMatchObject({ state: "applied" });
  expect((await site.plan(planned.plan)).approvals.at(-1)).toMatchObject({ kind: "approval", actor: wrong.approver });
  expect(await keyed.workflow.getHandle(handle.workflowId).query("progress")).toMatchObject({
    plan: planned.plan,
    state: "applied",
  });
  expect(mtuOn(r1)).toBe("4000");
});

test.concurrent("nothing is committed by a transaction that is started in Temporal for an unapproved plan", async () => {
  const [device] = await site.imported(["a1"]);
  const { plan, digest } = await put("a1");
  const devices = [
    { device: (await site.show("a1")).id, section: (await site.plan(plan)).sections["a1"], operations: 1 },
  ];
  const input = {
    transaction: plan,
    plan,
    digest,
    devices,
    keys: [],
    actor: "anna",
    direction: "change",
    unrelated: "refuse",
    timing: DEFAULT_TIMING,
  };
  const result: unknown = await keyed.workflow.execute("applyTransaction", {
    workflowId: `apply/${plan}`,
    taskQueue: TaskQueue.workflows,
    args: [input],
  });
  expect(result).toMatchObject({ kind: "aborted", reason: `plan ${plan} is waiting, not applying` });
  expect(device.edits()).toEqual([]);
});

test.concurrent("recovery quarantines only the device that rejects logins; device resolve finishes it", async () => {
  const [healthy, locked] = await site.imported(["f1", "f2"]);
  const planned = await put("f1", "f2");
  locked.setFaults([
    fault("write", { kind: "hold", when: "after" }, { occurrence: "every" }),
    rejects("login", { while: { path: mtuPath(), value: "9000" } }),
  ]);
  await site.approve(planned);
  await eventually("a held request", () => locked.heldBy("hold") || undefined);
  await temporal.workflow.getHandle(`apply/${planned.plan}`).terminate();
  const drift = await site.drift(["f1", "f2"]);
  expect(drift.map(({ kind }) => kind).sort()).toEqual(["failed", "in-sync"]);
  expect(JSON.stringify(drift)).toContain(`f2 is quarantined by plan ${planned.plan}`);
  expect(await tenure("device", "resolve", "f2")).toMatchObject({
    code: 1,
    err: expect.stringContaining("--force") as string,
  });
  locked.setFaults([]);
  expect((await tenure("device", "resolve", "f2")).out).toContain("f2 is recovered: rolled-back");
  expect(await site.waitForPlan(planned.plan)).toMatchObject({ state: "aborted" });
  expect([mtuOn(healthy), mtuOn(locked)]).toEqual([undefined, undefined]);
});

test.concurrent("a plan whose own workflow is terminated still reaches its final state", async () => {
  const [device] = await site.imported(["m1"]);
  device.setFaults([fault("confirm", { kind: "hold", when: "before" }, { occurrence: "every" })]);
  const planned = await put("m1");
  await site.approve(planned);
  await eventually("a held request", () => device.heldBy("hold") || undefined);
  await temporal.workflow.getHandle(`plan/${planned.plan}`).terminate();
  device.setFaults([]);
  expect(await site.waitForPlan(planned.plan)).toMatchObject({
    state: "applied",
    revision: expect.any(Number) as number,
  });
});

test.concurrent("recovery undoes the open transaction of a terminated rollout, and a revert the applied one", async () => {
  const [t1, t2, t3] = await site.imported(["t1", "t2", "t3"], { initialConfigXml: WITH_MTU });
  const plan = await planBy(`set t* ${mtuPath("eth1")} 6000 --batch-size 1`);
  t2.setFaults([fault("write", { kind: "hold", when: "after" })]);
  await site.approve(plan);
  await eventually("the commit", () => t2.heldBy("hold") > 0 || undefined);
  await temporal.workflow.getHandle(`rollout/${plan.plan}`).terminate();
  t2.releaseFault("hold");
  const { outcomes } = await site.waitForPlan(plan.plan);
  expect(Object.fromEntries(outcomes.map(({ name, kind }) => [name, kind]))).toMatchObject({
    t1: "applied",
    t2: "rolled-back",
    t3: "not-applied",
  });

  expect((await site.apply(await planBy(`plan revert ${plan.plan} --canary 1`))).state).toBe("applied");
  expect([t1, t2, t3].map((each) => mtuOn(each, "eth1"))).toEqual(["1234", "1234", "1234"]);
});

test.concurrent("Temporal's UI lists the steps of a procedure, which is continued after its workflow was terminated", async () => {
  const [device] = await site.imported(["drained"]);
  const lab = procedureLab(site);
  const { plan, digest } = await lab.create({ steps: [drain("drained"), CONFIRM, mtu("drained"), UNDRAIN] });
  await site.approve({ plan, digest });
  await site.planWhen(plan, ({ procedure }) => procedure?.steps[1]?.state === "waiting");
  const handle = temporal.workflow.getHandle(workflowId.runProcedure(plan));
  expect(await detailsWith(handle, "Replace the optic", "waiting")).toMatch(
    /1 +drain +done[^]*2 +confirm.* waiting[^]*3 +mtu +pending[^]*4 +revert drain +pending[^]*In effect: step 1/u,
  );

  await handle.terminate();
  expect(await site.waitForPlan(plan)).toMatchObject({
    state: "partial",
    procedure: { inEffect: [{ label: "drain", devices: ["drained"] }] },
  });
  expect(portOf(device)).toBe("drained -");

  // The first command only starts it again. The step still needs its confirmation.
  await site.api.post(`/plans/${plan}/continue`, {});
  await site.planWhen(plan, ({ procedure }) => procedure?.steps[1]?.state === "waiting");
  expect(await lab.resume({ plan })).toMatchObject({ state: "applied" });
  expect(historyOf(device)).toEqual(["drained -", "drained 9000", "- 9000"]);
});

test.concurrent("a second process on the data folder is refused and names the owner, which goes on", async () => {
  const program = builtProgram("worker/main.ts");
  const child = spawn(process.execPath, [program, "--role", "graph"], {
    stdio: ["ignore", "ignore", "pipe"],
    env: { ...process.env, TENURE_HOME: site.folder, TENURE_TEMPORAL_ADDRESS: site.temporal.address },
  });
  let errors = "";
  child.stderr.setEncoding("utf8").on("data", (text: string) => (errors += text));
  const code = await new Promise((resolve) => child.once("close", resolve));
  expect(code).toBe(3);
  expect(errors).toContain(String(site.worker().pid));
  expect((await site.status()).health).toMatchObject({ pid: site.worker().pid });
});

import { ApplicationFailure } from "@temporalio/common";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type DecisionArgs, Message } from "../../../contract/messages.ts";
import { TaskQueue } from "../../../contract/temporal/task-queue.ts";
import { type PlanResult, WorkflowName } from "../../../contract/workflows.ts";
import type { RolloutProgress } from "../../../contract/workflows/fleet.ts";
import {
  type PlanHandle,
  type PlanShape,
  WorkflowEnvironment,
  approval,
  gate,
  planInput,
  transactionInput,
  until,
} from "../../support/workflow-environment.ts";
import { loseReply, neverAnswer } from "../../support/workflow-world.ts";

/** What a transaction does when devices refuse, fall silent, revert, or a person cancels. Tests share one server. */

let environment: WorkflowEnvironment;

beforeAll(async () => {
  environment = await WorkflowEnvironment.local();
  await environment.startWorkers();
});
afterAll(() => environment.end());

const approved = (shape: PlanShape): Promise<PlanHandle> => environment.approvedPlan(planInput(shape));

/** `r1 applied`: each device's outcome without the plan's name. */
function outcomesOf(result: PlanResult): readonly string[] {
  return result.outcomes.map((outcome) => `${outcome.device.slice(result.plan.length + 1)} ${outcome.kind}`);
}

const device = (id: string) => environment.world.device(id);
const written = (name: string) =>
  environment.world.logOf(name).filter((line) => /^(prepare|confirm|cancel) /.test(line));

describe.concurrent("all-or-nothing", () => {
  test("three devices are prepared, decided once, confirmed, and desired state takes the change", async () => {
    const handle = await approved({ name: "happy", devices: ["r1", "r2", "r3"] });
    const result = await handle.result();
    expect(result).toMatchObject({ state: "applied", digest: "digest-happy", direction: "change" });
    expect(outcomesOf(result)).toEqual(["r1 applied", "r2 applied", "r3 applied"]);
    expect(result.revision).toBeTypeOf("number");
    for (const name of ["r1", "r2", "r3"])
      expect(device(`happy-${name}`)).toMatchObject({ running: "after", pending: undefined });
    const log = environment.world.logOf("happy");
    const decided = log.findIndex((line) => line.startsWith("decide"));
    expect(log.slice(0, decided).filter((line) => line.startsWith("prepare"))).toHaveLength(3);
    expect(log.slice(decided).filter((line) => line.startsWith("confirm"))).toHaveLength(3);
    expect(log.filter((line) => line.startsWith("commit"))).toHaveLength(1);
    expect(environment.world.plan("happy").states).toEqual(["waiting", "applying", "applied"]);
    expect(environment.world.locked().filter((line) => line.includes("happy"))).toEqual([]);
  });

  test("one device refuses: the others are taken back, nothing is confirmed, there is no revision", async () => {
    device("refuse-r2").next("prepare", () => ({ kind: "failed", message: "mtu too large" }));
    const result = await (await approved({ name: "refuse", devices: ["r1", "r2", "r3"] })).result();
    expect(result).toMatchObject({ state: "aborted" });
    expect(result.revision).toBeUndefined();
    expect(outcomesOf(result)).toEqual(["r1 rolled-back", "r2 not-applied", "r3 rolled-back"]);
    expect(environment.world.plan("refuse").reason).toBe("refuse-r2: mtu too large");
    expect(written("refuse").filter((line) => line.startsWith("confirm"))).toEqual([]);
    for (const name of ["r1", "r2", "r3"])
      expect(device(`refuse-${name}`)).toMatchObject({ running: "before", pending: undefined });
    expect(environment.world.logOf("refuse").filter((line) => line.startsWith("commit"))).toEqual([]);
  });

  test("what a device shows is not what was planned: its change is taken back", async () => {
    device("differs-r1").next("verify", () => ({
      kind: "failed",
      message: "/text (expected after, found afterwards)",
    }));
    const result = await (await approved({ name: "differs", devices: ["r1"] })).result();
    expect(outcomesOf(result)).toEqual(["r1 rolled-back"]);
    expect(environment.world.plan("differs")).toMatchObject({
      state: "aborted",
      reason: expect.stringContaining("/text (expected after, found afterwards)") as string,
    });
    expect(device("differs-r1").running).toBe("before");
  });

  test("a prepare whose reply is lost is resumed from the journal", async () => {
    device("lost-r1").next("prepare", (proceed) => {
      proceed();
      loseReply();
    });
    const result = await (await approved({ name: "lost", devices: ["r1", "r2"] })).result();
    expect(outcomesOf(result)).toEqual(["r1 applied", "r2 applied"]);
    expect(written("lost").filter((line) => line.endsWith("r1"))).toEqual(["prepare r1", "prepare r1", "confirm r1"]);
  });

  test("a prepare that never answers is noticed by its heartbeat time-out, and then the same", async () => {
    device("silent-r1").next("prepare", (proceed) => {
      proceed();
      neverAnswer();
    });
    const result = await (
      await approved({
        name: "silent",
        devices: ["r1"],
        timing: { confirmWindowMs: 120_000, reserveMs: 60_000, heartbeatMs: 4_000 },
      })
    ).result();
    expect(outcomesOf(result)).toEqual(["r1 applied"]);
    expect(written("silent")).toEqual(["prepare r1", "prepare r1", "confirm r1"]);
  });

  test("a lock denied by the device is waited for, and whoever asks is told so", async () => {
    device("denied-r1").next("prepare", () => ({ kind: "busy", message: "held by 7" }));
    const progress = () => environment.client.workflow.getHandle("apply/denied").query(Message.progress);
    let meanwhile: unknown;
    device("denied-r1").next("prepare", async (proceed) => {
      meanwhile = await progress();
      return proceed();
    });
    const result = await (await approved({ name: "denied", devices: ["r1"] })).result();
    expect(outcomesOf(result)).toEqual(["r1 applied"]);
    expect(meanwhile).toMatchObject({ devices: [{ phase: "preparing", trouble: "held by 7" }] });
    expect(await progress()).toMatchObject({ devices: [{ phase: "done" }] });
    expect(await progress()).not.toMatchObject({ devices: [{ trouble: "held by 7" }] });
    expect(written("denied")).toEqual(["prepare r1", "prepare r1", "confirm r1"]);
  });

  test("verified only after the deadline: a confirm is answered abort", async () => {
    const timing = { confirmWindowMs: 6_000, reserveMs: 1_000 };
    device("late-r1").next("verify", async (proceed) => {
      const result = proceed();
      const end = Date.now() + timing.confirmWindowMs - timing.reserveMs;
      await until("the deadline has passed", () => Date.now() > end + 50);
      return result;
    });
    const result = await (await approved({ name: "late", devices: ["r1", "r2"], timing })).result();
    expect(result).toMatchObject({ state: "aborted" });
    expect(result.revision).toBeUndefined();
    expect(outcomesOf(result)).toEqual(["r1 rolled-back", "r2 rolled-back"]);
    expect(environment.world.decision("late")).toBe("abort");
    expect(written("late").filter((line) => line.startsWith("confirm"))).toEqual([]);
  });

  test("a device that rolled back after the decision is not written again; the other keeps the change", async () => {
    device("revert-r1").next("confirm", (proceed) => {
      device("revert-r1").revert();
      return proceed();
    });
    const result = await (await approved({ name: "revert", devices: ["r1", "r2"] })).result();
    expect(result.state).toBe("partial");
    expect(result.revision).toBeTypeOf("number");
    expect(outcomesOf(result)).toEqual(["r1 rolled-back", "r2 applied"]);
    expect(written("revert").filter((line) => line.endsWith("r1"))).toEqual(["prepare r1", "confirm r1"]);
  });

  test("classes are written from the safest to the least safe, and undone in reverse", async () => {
    for (const name of ["a", "b"]) device(`mixed-${name}`).commitClass = "direct";
    device("mixed-c").commitClass = "self-guarded";
    device("mixed-d").next("verify", (proceed) => proceed());
    device("mixed-d").next("verify", () => ({ kind: "failed", message: "cut off by a later write" }));
    const result = await (await approved({ name: "mixed", devices: ["a", "b", "c", "d"] })).result();
    expect(written("mixed")).toEqual([
      "prepare d",
      "prepare c",
      "prepare a",
      "prepare b",
      "cancel b",
      "cancel a",
      "cancel c",
      "cancel d",
    ]);
    expect(outcomesOf(result)).toEqual(["a compensated", "b compensated", "c compensated", "d rolled-back"]);
  });

  /** Each device answers `step` only when all have been asked. */
  function requireAtOnce(step, ids: readonly string[]): void {
    const asked = new Set<string>();
    for (const id of ids)
      device(id).next(step, async (proceed) => {
        asked.add(id);
        const end = Date.now() + 4_000;
        await until("the other end is asked", () => asked.size === ids.length || Date.now() > end);
        environment.world.log.push(`${asked.size === ids.length ? "together" : "alone"} ${step} ${id}`);
        return proceed();
      });
  }

  test.each([
    ["pair", ["a", "b"], ["a", "b"], undefined],
    ["beside", ["a", "b", "c"], ["a", "b"], "c"],
    ["ring", ["a", "b", "c"], ["a", "b", "c"], "a"],
  ])("the ends of a link are written and undone at once: %s", async (name, devices, linked, first) => {
    const idsOf = (names: readonly string[]) => names.map((each) => `${name}-${each}`);
    for (const id of idsOf(devices)) device(id).commitClass = "direct";
    for (const id of idsOf(linked)) device(id).stateFacts = { linkGroup: `${name}-a` };
    const rest = linked.filter((each) => each !== first);
    requireAtOnce("prepare", idsOf(rest));
    requireAtOnce("cancel", idsOf(linked));
    device(`${name}-b`).next("verify", () => ({ kind: "failed", message: "no" }));
    const result = await (await approved({ name, devices })).result();
    expect(outcomesOf(result)).toEqual(devices.map((each) => `${each} compensated`));
    const log = environment.world.logOf(name);
    expect(log.filter((line) => line.startsWith("together"))).toHaveLength(rest.length + linked.length);
    if (first !== undefined) expect(log.find((line) => line.includes("prepare"))).toBe(`prepare ${first}`);
  });

  test("case 171: a device that lost the change during the health checks aborts the transaction", async () => {
    const rebooted = device("reboot-r1");
    rebooted.health = { delaySeconds: 0, settleSeconds: 10 };
    rebooted.next("health", (proceed) => {
      rebooted.revert();
      rebooted.next("verify", () => ({ kind: "failed", message: "the change is gone" }));
      return proceed();
    });
    const result = await (await approved({ name: "reboot", devices: ["r1", "r2"] })).result();
    expect(outcomesOf(result)).toEqual(["r1 rolled-back", "r2 rolled-back"]);
    expect(result.revision).toBeUndefined();
  });

  test("case 193: a check that passes on the earlier state is repeated during its hold time", async () => {
    const slow = device("hold-r1");
    slow.health = { delaySeconds: 0, settleSeconds: 0 };
    slow.next("health", () => ({ kind: "done", holdSeconds: 30 }));
    slow.next("health", () => ({ kind: "failed", message: "the session is active" }));
    const result = await (await approved({ name: "hold", devices: ["r1"] })).result();
    expect(outcomesOf(result)).toEqual(["r1 rolled-back"]);
  });

  test("case 172: a silent device delays neither the next compensation nor the cancels", async () => {
    for (const name of ["b", "c", "d"]) device(`mum-${name}`).commitClass = "direct";
    device("mum-d").next("prepare", () => ({ kind: "failed", message: "rejected" }));
    const { opened, open } = gate();
    device("mum-c").next("cancel", (proceed) => opened.then(proceed));
    const handle = await approved({ name: "mum", devices: ["a", "b", "c", "d"] });
    await until("a and b are undone", () => ["cancel a", "cancel b"].every((line) => written("mum").includes(line)));
    open();
    expect(outcomesOf(await handle.result())).toEqual([
      "a rolled-back",
      "b compensated",
      "c compensated",
      "d not-applied",
    ]);
  });

  test.each([
    ["held", ["r1", "r2"], "while-held", "aborted"],
    ["alone", ["r2"], "while-held", "applied"],
    ["doomed", ["r2"], "always", "aborted"],
  ] as const)("a busy device is retried for a bounded time: %s", async (name, devices, applies, state) => {
    const busy = device(`${name}-r2`);
    busy.commitClass = "direct";
    for (let count = 0; count < 2; count += 1)
      busy.next("prepare", () => ({ kind: "busy", message: "try later", limit: { ms: 1, applies } }));
    expect(await (await approved({ name, devices })).result()).toMatchObject({ state });
    if (state === "aborted") expect(environment.world.plan(name).reason).toContain(`${name}-r2: try later`);
  });

  test("a confirm is answered abort if the journal does not show every device as verified", async () => {
    device("unwritten-r2").next("verify", async (proceed) => {
      const { journal } = environment.world.transactions;
      const { transaction } = journal.list().find(({ devices }) => "unwritten-r2" in devices);
      await journal.update(transaction, { devices: { "unwritten-r2": { state: "sent" } } });
      return proceed();
    });
    const result = await (await approved({ name: "unwritten", devices: ["r1", "r2"] })).result();
    expect(outcomesOf(result)).toEqual(["r1 rolled-back", "r2 rolled-back"]);
  });

  test("a confirm whose reply is lost is sent again", async () => {
    device("again-r1").next("confirm", (proceed) => {
      proceed();
      loseReply();
    });
    const result = await (await approved({ name: "again", devices: ["r1"] })).result();
    expect(outcomesOf(result)).toEqual(["r1 applied"]);
    expect(written("again")).toEqual(["prepare r1", "confirm r1", "confirm r1"]);
  });

  test("one stale device at step 0: nothing is written anywhere", async () => {
    const handle = await environment.waitingPlan(planInput({ name: "stale", devices: ["r1", "r2"] }));
    device("stale-r2").running = "somebody else's";
    await handle.executeUpdate(Message.approve, { args: [approval("stale")] });
    const result = await handle.result();
    expect(result.state).toBe("stale");
    expect(outcomesOf(result)).toEqual(["r1 not-applied", "r2 not-applied"]);
    expect(written("stale")).toEqual([]);
    expect(environment.world.decision("stale")).toBe("abort");
    expect(environment.world.plan("stale").reason).toContain("stale-r2: found somebody else's");
  });

  test("a base that changed: nothing is written anywhere", async () => {
    environment.world.staleBases.add("base");
    const result = await (await approved({ name: "base", devices: ["r1"] })).result();
    expect(result.state).toBe("stale");
    expect(written("base")).toEqual([]);
  });

  test("a device that cannot be read when the plan is made fails the plan by name", async () => {
    device("absent-r2").next("plan", () => {
      throw ApplicationFailure.nonRetryable("connection refused", "HostKey");
    });
    const handle = await environment.startPlan(planInput({ name: "absent", devices: ["r1", "r2"] }));
    await expect(handle.result()).rejects.toMatchObject({
      cause: {
        type: "HostKey",
        message: "absent-r2: connection refused",
      },
    });
  });
});

test("500 devices take 80 device activities, with at most 50 devices at once", async () => {
  const devices = Array.from({ length: 500 }, (_, index) => `fleet-${index}`);
  const handle = await environment.client.workflow.start(WorkflowName.applyTransaction, {
    workflowId: "apply/fleet",
    taskQueue: TaskQueue.workflows,
    args: [transactionInput("fleet", devices)],
  });
  await expect(handle.result()).resolves.toMatchObject({ kind: "applied", outcomes: { length: 500 } });
  const open = new Set<string>();
  const concurrent: number[] = [];
  for (const event of (await handle.fetchHistory()).events ?? []) {
    if (event.activityTaskScheduledEventAttributes?.taskQueue?.name === TaskQueue.writes)
      concurrent.push(open.add(String(event.eventId)).size);
    open.delete(String(event.activityTaskCompletedEventAttributes?.scheduledEventId));
  }
  expect([concurrent.length, Math.max(...concurrent)]).toEqual([80, 2]);
});

describe.concurrent("per-device", () => {
  test("each device is a transaction of its own: one stale device does not hold up the other", async () => {
    const handle = await environment.waitingPlan(
      planInput({ name: "each", devices: ["r1", "r2"], policy: "per-device" }),
    );
    device("each-r2").running = "somebody else's";
    await handle.executeUpdate(Message.approve, { args: [approval("each")] });
    const result = await handle.result();
    expect(result.state).toBe("partial");
    expect(outcomesOf(result)).toEqual(["r1 applied", "r2 not-applied"]);
    const log = environment.world.logOf("each");
    expect(log.indexOf("commit body-each")).toBeLessThan(log.indexOf("prepare r1"));
    expect(environment.world.decision("each/each-r1")).toBe("confirm");
  });

  test.for([
    ["prepare", { kind: "accepted" }, "rolled-back"],
    ["confirm", { kind: "refused", code: "decided" }, "applied"],
  ] as const)(
    "during the last %s, progress lists each device and a cancel follows the decisions",
    async ([step, answer, outcome]) => {
      const name = `last${step}`;
      const { opened, open } = gate();
      device(`${name}-r2`).next(step, async (proceed) => {
        const result = proceed();
        await opened;
        return result;
      });
      const handle = await approved({ name, devices: ["r1", "r2"], policy: "per-device" });
      await until("r2 is held", () => written(name).includes(`${step} r2`));
      const progress = () =>
        environment.client.workflow.getHandle(`rollout/${name}`).query<RolloutProgress>(Message.progress);
      await until("r1 has ended", async () => (await progress()).waitingFor === "1 transaction");
      const { counts, devices } = await progress();
      expect(counts).toBeUndefined();
      expect(devices).toMatchObject([{ device: `${name}-r2` }, { phase: "done", outcome: { kind: "applied" } }]);
      expect(await handle.executeUpdate(Message.cancel, { args: [{ actor: "ada" }] })).toMatchObject(answer);
      open();
      expect(outcomesOf(await handle.result())).toEqual(["r1 applied", `r2 ${outcome}`]);
    },
  );

  test("no device applied, but desired state took the change: partial", async () => {
    device("none-r1").next("prepare", () => ({ kind: "failed", message: "no" }));
    const result = await (await approved({ name: "none", devices: ["r1"], policy: "per-device" })).result();
    expect(result).toMatchObject({ state: "partial", outcomes: [{ kind: "not-applied" }] });
    expect(result.revision).toBeTypeOf("number");
  });

  test("a device that could not be read is listed; no device at all fails the plan", async () => {
    const silent = (): never => {
      throw ApplicationFailure.nonRetryable("no route", "HostKey");
    };
    device("list-r2").next("plan", silent);
    const listed = await (await approved({ name: "list", devices: ["r1", "r2"], policy: "per-device" })).result();
    expect(listed.state).toBe("partial");
    expect(outcomesOf(listed)).toEqual(["r1 applied", "r2 not-applied"]);
    device("mute-r1").next("plan", silent);
    const mute = await environment.startPlan(planInput({ name: "mute", devices: ["r1"], policy: "per-device" }));
    await expect(mute.result()).rejects.toMatchObject({
      cause: { message: expect.stringContaining("mute-r1: no route") as string },
    });
  });

  test("a base that changed before the commit: stale, and no device is touched", async () => {
    environment.world.staleBases.add("early");
    const result = await (await approved({ name: "early", devices: ["r1"], policy: "per-device" })).result();
    expect(result).toMatchObject({ state: "stale" });
    expect(result.revision).toBeUndefined();
    expect(written("early")).toEqual([]);
  });
});

describe.concurrent("cancel", () => {
  const byAda: { args: [DecisionArgs] } = { args: [{ actor: "ada", comment: "not today" }] };

  test("before the approval: nothing happens", async () => {
    const handle = await environment.waitingPlan(planInput({ name: "before", devices: ["r1"] }));
    await expect(handle.executeUpdate(Message.cancel, byAda)).resolves.toMatchObject({ kind: "accepted" });
    await expect(handle.result()).resolves.toMatchObject({ state: "cancelled" });
    expect(environment.world.plan("before").reason).toBe("not today");
    expect(written("before")).toEqual([]);
  });

  test("during prepare: decided abort, and what stands is taken back", async () => {
    const { opened, open } = gate();
    device("during-r1").next("prepare", async (proceed) => {
      const result = proceed();
      await opened;
      return result;
    });
    const handle = await approved({ name: "during", devices: ["r1", "r2"] });
    await until("r1 stands provisionally", () => device("during-r1").pending !== undefined);
    await expect(handle.executeUpdate(Message.cancel, byAda)).resolves.toMatchObject({ kind: "accepted" });
    open();
    const result = await handle.result();
    expect(result).toMatchObject({ state: "cancelled" });
    expect(result.revision).toBeUndefined();
    expect(environment.world.decision("during")).toBe("abort");
    expect(outcomesOf(result)[0]).toBe("r1 rolled-back");
    for (const name of ["r1", "r2"])
      expect(device(`during-${name}`)).toMatchObject({ running: "before", pending: undefined });
  });

  test("after the decision: refused, and the change is applied", async () => {
    const { opened, open } = gate();
    device("decided-r1").next("confirm", async (proceed) => {
      await opened;
      return proceed();
    });
    const handle = await approved({ name: "decided", devices: ["r1"] });
    await until("it is decided", () => environment.world.decision("decided") === "confirm");
    await until("it confirms", () => written("decided").includes("confirm r1"));
    await expect(handle.executeUpdate(Message.cancel, byAda)).resolves.toMatchObject({
      kind: "refused",
      code: "decided",
    });
    open();
    await expect(handle.result()).resolves.toMatchObject({ state: "applied" });
  });

  test("Temporal's own cancel, during prepare, is the same", async () => {
    const { opened, open } = gate();
    device("native-r1").next("prepare", async (proceed) => {
      const result = proceed();
      await opened;
      return result;
    });
    const handle = await approved({ name: "native", devices: ["r1"] });
    await until("r1 stands provisionally", () => device("native-r1").pending !== undefined);
    await handle.cancel();
    await until("it is decided", () => environment.world.decision("native") === "abort");
    open();
    await expect(handle.result()).resolves.toMatchObject({ state: "cancelled", outcomes: [{ kind: "rolled-back" }] });
  });

  test("Temporal's own cancel of the transaction itself, after the decision, is ignored", async () => {
    const { opened, open } = gate();
    device("ignored-r1").next("confirm", async (proceed) => {
      await opened;
      return proceed();
    });
    const handle = await approved({ name: "ignored", devices: ["r1"] });
    await until("it is decided", () => environment.world.decision("ignored") === "confirm");
    await environment.client.workflow.getHandle("apply/ignored").cancel();
    open();
    await expect(handle.result()).resolves.toMatchObject({ state: "applied", outcomes: [{ kind: "applied" }] });
  });

  test("Temporal's own cancel of a waiting plan ends it, journalled", async () => {
    const handle = await environment.waitingPlan(planInput({ name: "idle", devices: ["r1"] }));
    await handle.cancel();
    await expect(handle.result()).resolves.toMatchObject({ state: "cancelled" });
    expect(environment.world.plan("idle").state).toBe("cancelled");
  });
});

describe.concurrent("the wait for the earlier state after a failed check", () => {
  /** The wait would last ten minutes. */
  function failCheck(name: string, onUndone: () => void): void {
    const r1 = device(`${name}-r1`);
    r1.health = { delaySeconds: 0, settleSeconds: 0 };
    const stateReport = { device: r1.id, name: r1.id, checked: true, reach: {} } as never;
    r1.stateFacts = { stateTiming: { delaySeconds: 0, settleSeconds: 600 }, stateReport };
    r1.next("health", () => ({ kind: "failed", message: "a route is lost" }));
    environment.world.waits.set(name, { onUndone });
  }

  test("ends when a per-device plan is cancelled", async () => {
    const { opened, open } = gate();
    failCheck("impatient", open);
    const handle = await approved({ name: "impatient", devices: ["r1"], policy: "per-device" });
    await opened;
    await handle.executeUpdate(Message.cancel, { args: [{ actor: "ada" }] });
    expect(outcomesOf(await handle.result())).toEqual(["r1 rolled-back"]);
  });

  test("does not delay the recovery of an unresolved device", async () => {
    let comparisons = 0;
    failCheck("locked", () => (comparisons += 1));
    device("locked-r1").next("cancel", () => ({ kind: "login-rejected", message: "wrong password", timerLeftMs: 0 }));
    expect(outcomesOf(await (await approved({ name: "locked", devices: ["r1"] })).result())).toEqual(["r1 unknown"]);
    expect(comparisons).toBe(0);
  });
});

/**
 * The runs whose histories are kept in `test/replay/` and must still replay after every change of a workflow.
 * `UPDATE_HISTORIES=1 npx vitest run test/replay` records those that have no file. Delete a file only when no running
 * workflow can be older than the change, or if it is of a transaction: recovery finishes one that does not replay.
 */
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import type { Client } from "@temporalio/client";
import { historyToJSON } from "@temporalio/common/lib/proto-utils";
import { ApplicationFailure } from "@temporalio/common";
import { FailureType } from "../../contract/failure.ts";
import { Message } from "../../contract/messages.ts";
import { TaskQueue } from "../../contract/temporal/task-queue.ts";
import { type PlanAndApplyInput, WorkflowName } from "../../contract/workflows.ts";
import { type PlanShape, WorkflowEnvironment, approval, gate, planInput, until } from "./workflow-environment.ts";
import { withProcedureRuns } from "./procedure-histories.ts";
import { loseReply, neverAnswer } from "./workflow-world.ts";
import { storeList } from "../../graph/documents/stored-list.ts";
import { deviceIds, scheduleOf } from "./workflow-fleet.ts";
import { type WaitScript, closedFor } from "./workflow-waits.ts";
import { CALENDAR_SIGNAL } from "../../contract/activities/calendar.ts";
import { ANY_TIME } from "../../plan/approval/approval-window.ts";
import type { PayloadCodec } from "../../runtime/temporal/payloads/payload-codec.ts";
import { decryptedHistory } from "./decrypted-history.ts";
import { withChangeRuns } from "./change-histories.ts";

const folder = join(import.meta.dirname, "..", "replay");

/** Of a workflow that continues as new, the last run is recorded, unless the name ends so. */
const FIRST_RUN = "-first-run";

/** The payloads of a whole site name files in its temporary directory. */
const SITE_FOLDER = /\/[\w./-]*tenure-world-\w+/gu;

export interface RecordedHistory {
  /** Workflow and behaviour, such as `apply-transaction-prepare-lost`. */
  readonly name: string;
  readonly workflowId: string;
  /** Temporal's own JSON form. */
  readonly history: { readonly events: readonly object[] };
}

export function readHistories(): readonly RecordedHistory[] {
  const files = readdirSync(folder).filter((file) => file.endsWith(".json"));
  return files.sort().map((file) => {
    const history = JSON.parse(readFileSync(join(folder, file), "utf8")) as RecordedHistory["history"];
    const [started] = history.events as readonly {
      readonly workflowExecutionStartedEventAttributes?: { readonly workflowId?: string };
    }[];
    const workflowId = started?.workflowExecutionStartedEventAttributes?.workflowId;
    if (workflowId === undefined) throw new Error(`${file} does not begin with the start of a workflow`);
    return { name: file.slice(0, -".json".length), workflowId, history };
  });
}

/** Runs every case on a real server and writes the histories. */
export async function recordHistories(): Promise<void> {
  const environment = await WorkflowEnvironment.local();
  try {
    await environment.startWorkers();
    for (const record of cases) await writeMissing(environment.client, await record(environment));
  } finally {
    await environment.end();
  }
  await withProcedureRuns(writeMissing);
  await withChangeRuns(writeMissing);
}

/** `runs` has the workflow id of each history. */
async function writeMissing(
  client: Client,
  runs: Readonly<Record<string, string>>,
  codec?: PayloadCodec,
): Promise<void> {
  for (const [name, workflowId] of Object.entries(runs)) {
    if (existsSync(join(folder, `${name}.json`))) continue;
    const handle = client.workflow.getHandle(workflowId);
    await until(`${workflowId} ends`, async () => (await handle.describe()).status.name !== "RUNNING");
    const last = await handle.fetchHistory();
    const firstRun = last.events![0]!.workflowExecutionStartedEventAttributes!.firstExecutionRunId!;
    const history = name.endsWith(FIRST_RUN)
      ? await client.workflow.getHandle(workflowId, firstRun).fetchHistory()
      : last;
    await writeFile(
      join(folder, `${name}.json`),
      anonymous(historyToJSON(codec ? decryptedHistory(codec, workflowId, history) : history)),
    );
  }
}

/** Who ran it, and where, is nobody's business; stacks name folders of the machine. */
function anonymous(json: string): string {
  const clean = JSON.parse(json, (key, value: unknown) => {
    if (key === "stackTrace") return "";
    if (key === "identity") return "worker";
    if (key === "data" && typeof value === "string") return btoa(atob(value).replace(SITE_FOLDER, "site"));
    return typeof value === "string" && /^\d+@/.test(value) ? "worker" : value;
  }) as unknown;
  return `${JSON.stringify(clean)}\n`;
}

type Case = (environment: WorkflowEnvironment) => Promise<Readonly<Record<string, string>>>;

const approvedPlan: Case = async (environment) => {
  await (await environment.approvedPlan(planInput({ name: "happy", devices: ["r1", "r2"] }))).result();
  return { "plan-and-apply-all-or-nothing": "plan/happy", "apply-transaction-applied": "apply/happy" };
};

const perDevice: Case = async (environment) => {
  const handle = await environment.waitingPlan(
    planInput({ name: "each", devices: ["r1", "r2"], policy: "per-device" }),
  );
  environment.world.device("each-r2").running = "other";
  await handle.signal(Message.approve, approval("each"));
  await handle.result();
  return { "plan-and-apply-per-device": "plan/each" };
};

const lostPrepare: Case = async (environment) => {
  const device = environment.world.device("lost-r1");
  device.next("prepare", (proceed) => {
    proceed();
    loseReply();
  });
  await (await environment.approvedPlan(planInput({ name: "lost", devices: ["r1", "r2"] }))).result();
  return { "apply-transaction-prepare-lost": "apply/lost" };
};

const refused: Case = async (environment) => {
  environment.world.device("refused-r1").next("prepare", () => ({ kind: "failed", message: "no" }));
  await (await environment.approvedPlan(planInput({ name: "refused", devices: ["r1", "r2"] }))).result();
  return { "apply-transaction-aborted": "apply/refused" };
};

const settling: Case = async (environment) => {
  const device = environment.world.device("settling-r1");
  device.health = { delaySeconds: 1, settleSeconds: 10 };
  device.next("health", () => ({ kind: "busy", message: "not up yet" }));
  await (await environment.approvedPlan(planInput({ name: "settling", devices: ["r1", "r2"] }))).result();
  return { "apply-transaction-health-check": "apply/settling" };
};

const rolledBack: Case = async (environment) => {
  const device = environment.world.device("reverted-r1");
  device.next("confirm", (proceed) => {
    device.revert();
    return proceed();
  });
  await (await environment.approvedPlan(planInput({ name: "reverted", devices: ["r1", "r2"] }))).result();
  return { "plan-and-apply-partial": "plan/reverted", "apply-transaction-rolled-back": "apply/reverted" };
};

const cancelledInPrepare: Case = async (environment) => {
  const { opened, open } = gate();
  environment.world.device("cancel-r1").next("prepare", async (proceed) => {
    const result = proceed();
    await opened;
    return result;
  });
  const handle = await environment.approvedPlan(planInput({ name: "cancel", devices: ["r1"] }));
  await until("it stands provisionally", () => environment.world.device("cancel-r1").pending !== undefined);
  await handle.executeUpdate(Message.cancel, { args: [{ actor: "ada", comment: "not today" }] });
  open();
  await handle.result();
  return { "plan-and-apply-cancelled": "plan/cancel", "apply-transaction-cancelled": "apply/cancel" };
};

const cancelledByTemporal: Case = async (environment) => {
  const handle = await environment.waitingPlan(planInput({ name: "native", devices: ["r1"] }));
  await handle.cancel();
  await handle.result();
  return { "plan-and-apply-cancelled-by-temporal": "plan/native" };
};

const recovered: Case = async (environment) => {
  const { world } = environment;
  world.device("orphan-r2").commitClass = "direct";
  world.device("orphan-r2").next("verify", neverAnswer);
  const handle = await environment.approvedPlan(planInput({ name: "orphan", devices: ["r1", "r2"] }));
  await until("both are written", () => world.log.includes("verify orphan-r2"));
  await environment.terminateAndRecover("orphan");
  await handle.result();
  return { "recover-transaction": "recover/orphan", "plan-and-apply-recovered": "plan/orphan" };
};

const heldThenRejected: Case = async (environment) => {
  const handle = await environment.waitingPlan(planInput({ name: "held", devices: ["r1"] }));
  await handle.signal<[unknown]>(Message.approve, "yes");
  await handle.executeUpdate(Message.approve, { args: [approval("held", "hold")] });
  await handle.executeUpdate(Message.reject, { args: [{ actor: "grace", comment: undefined }] });
  await handle.result();
  return { "plan-and-apply-held-rejected": "plan/held" };
};

const approvedByTwo: Case = async (environment) => {
  environment.world.approvalsNeeded.set("two", 2);
  const handle = await environment.waitingPlan(planInput({ name: "two", devices: ["r1"] }));
  await handle.executeUpdate(Message.approve, { args: [approval("two")] });
  await handle.signal(Message.approve, { ...approval("two"), approver: "edsger" });
  await handle.result();
  return { "plan-and-apply-two-approvals": "plan/two" };
};

const goalOfHost: Case = async (environment) => {
  const input = planInput({ name: "host", devices: [] });
  const source = { kind: "host", host: "studio", goal: "goal", devices: [] } as const;
  await (await environment.approvedPlan({ ...input, source })).result();
  return { "plan-and-apply-goal-of-host": "plan/host" };
};

const rollout: Case = async (environment) => {
  const { world } = environment;
  const devices = await storeList(world, deviceIds("fleet", 21));
  world.device("fleet-r5").next("verify", async (proceed) => {
    await until("the rest of its batch is confirmed", () => world.log.includes("confirm fleet-r6"));
    return proceed();
  });
  await (
    await environment.approvedPlan(planInput({ name: "fleet", devices: [], policy: "per-device", source: { devices } }))
  ).result();
  return { "plan-and-apply-rollout": "plan/fleet", "read-devices": "read/plan/fleet", "roll-out": "rollout/fleet" };
};

/** A device fails once before the decision and once after it. So does a second one, so that their retries may merge. */
async function withRetries(
  environment: WorkflowEnvironment,
  name: string,
  policy: PlanShape["policy"],
  count: number,
): Promise<void> {
  const { world } = environment;
  const ids = deviceIds(name, count);
  for (const id of ids.slice(-2)) {
    world.device(id).next("prepare", () => ({ kind: "busy", message: "lock denied" }));
    world.device(id).next("confirm", () => ({ kind: "unresolved", message: "no route", timerLeftMs: 60_000 }));
  }
  const source = { devices: await storeList(world, ids) };
  await (await environment.approvedPlan(planInput({ name, devices: [], policy, source }))).result();
}

/** The files are of release 0.11.3, whose failed attempts completed and whose children sent no reports. */
const retried: Case = async (environment) => {
  await withRetries(environment, "retried", "all-or-nothing", 2);
  await withRetries(environment, "merged", "per-device", 21);
  return {
    "apply-transaction-retried": "apply/retried",
    "plan-and-apply-retried": "plan/merged",
    "roll-out-retried": "rollout/merged",
  };
};

const reported: Case = async (environment) => {
  await withRetries(environment, "reported", "per-device", 2);
  return { "plan-and-apply-reported": "plan/reported", "roll-out-reported": "rollout/reported" };
};

/** Runs that pass the patches which no other case records. */
const patches: Case = async (environment) => {
  const { client, world } = environment;
  const rejected = await environment.waitingPlan(planInput({ name: "admitted", devices: ["r1"] }));
  await rejected.executeUpdate(Message.reject, { args: [{ actor: "grace", comment: undefined }] });

  const apply = async (shape: PlanShape) => (await environment.approvedPlan(planInput(shape))).result();
  await apply({ name: "batches", devices: [], source: { devices: await storeList(world, deviceIds("batches", 21)) } });
  for (const id of ["undo-r1", "undo-r2", "single-r1"]) world.device(id).commitClass = "direct";
  world.device("undo-r2").next("verify", () => ({ kind: "failed", message: "no" }));
  await apply({ name: "undo", devices: ["r1", "r2"] });
  await apply({ name: "single", devices: ["r1"] });

  const checkDrift = (submission: string, devices: readonly string[]) =>
    client.workflow.execute(WorkflowName.checkDrift, {
      workflowId: `drift/${submission}`,
      taskQueue: TaskQueue.workflows,
      args: [{ submission, devices, actor: "ada" }],
    });
  world.device("slow-r1").next("drift", neverAnswer);
  await checkDrift("slow", ["slow-r1"]);
  await checkDrift("paged", deviceIds("p", 501));
  return {
    "plan-and-apply-admitted-rejection": "plan/admitted",
    "apply-transaction-full-batches": "apply/batches",
    "apply-transaction-compensated": "apply/undo",
    "apply-transaction-one-direct": "apply/single",
    "check-drift-slow": "drift/slow",
    "check-drift-paged": "drift/paged",
  };
};

/** The steps of eleven devices are merged, and one of them is slow. */
const merged: Case = async (environment) => {
  const { world } = environment;
  world.device("eleven-r5").next("confirm", (proceed) => pause(2500).then(proceed));
  const source = { devices: deviceIds("eleven", 11) };
  await (await environment.approvedPlan(planInput({ name: "eleven", devices: [], source }))).result();
  return { "apply-transaction-merged": "apply/eleven" };
};

const HOUR_MS = 3_600_000;

/** A plan waits for its calendar, and a rollout for that of its second device. A changed calendar shortens both waits. */
const calendars: Case = async (environment) => {
  const { waits } = environment.world;
  const twoWaits = () => [closedFor(HOUR_MS), closedFor(1000)];
  const shorten = async (shape: PlanShape, waiting: string): Promise<void> => {
    const handle = await environment.approvedPlan(planInput(shape));
    await untilTimer(environment, waiting, HOUR_MS);
    await handle.signal(CALENDAR_SIGNAL);
    await handle.result();
  };
  waits.set("core", { held: { window: ANY_TIME, hasCalendars: true, isDeferred: true }, openings: twoWaits() });
  await shorten({ name: "core", devices: ["r1"] }, "plan/core");
  waits.set("edge", { schedule: { hasCalendars: true }, openings: ["open", ...twoWaits()] });
  await shorten({ name: "edge", devices: ["r1", "r2"], policy: "per-device" }, "rollout/edge");
  return {
    "plan-and-apply-calendar": "plan/core",
    "plan-and-apply-calendar-per-device": "plan/edge",
    [`roll-out-calendar${FIRST_RUN}`]: "rollout/edge",
    "roll-out-calendar": "rollout/edge",
  };
};

async function untilTimer({ client }: WorkflowEnvironment, workflowId: string, leastMs: number): Promise<void> {
  await until(`${workflowId} sets a timer`, async () => {
    const handle = client.workflow.getHandle(workflowId);
    const events = (await handle.fetchHistory().catch(() => undefined))?.events ?? [];
    const seconds = events.map((each) => Number(each.timerStartedEventAttributes?.startToFireTimeout?.seconds));
    return seconds.some((each) => each * 1000 >= leastMs);
  });
}

/** A plan waits for `--at` and then misses its calendar's window. A rollout misses that of its device. */
const missedWindows: Case = async (environment) => {
  const { waits } = environment.world;
  const missed = { kind: "ended", reason: { code: "window-missed", message: "the window ended" } } as const;
  const held = await environment.waitingPlan(planInput({ name: "missed", devices: ["r1"] }));
  const window = { ...ANY_TIME, at: Date.now() + 2000, until: Date.now() + HOUR_MS };
  waits.set("missed", { held: { window, hasCalendars: true }, openings: [closedFor(1000), missed] });
  await held.executeUpdate(Message.approve, { args: [approval("missed", "hold")] });
  waits.set("shut", { openings: [closedFor(1000), missed], schedule: { hasCalendars: true } });
  await (await environment.approvedPlan(planInput({ name: "shut", devices: ["r1"], policy: "per-device" }))).result();
  return { "plan-and-apply-missed-window": "plan/missed", "roll-out-missed-window": "rollout/shut" };
};

/** Tenure replaces a held plan and carries its approval over. The plan of a late device follows one that has ended. */
const carried: Case = async (environment) => {
  const { waits } = environment.world;
  waits.set("earlier", { held: { window: { ...ANY_TIME, at: Date.now() + 2 * HOUR_MS } } });
  await environment.approvedPlan(planInput({ name: "earlier", devices: ["r1"] }));
  await untilTimer(environment, "plan/earlier", HOUR_MS);

  const follow = async (
    earlier: string,
    input: PlanAndApplyInput,
    held: () => Required<WaitScript>["held"],
  ): Promise<void> => {
    const follows = { kind: "refresh", plan: earlier, isAutomatic: true } as const;
    const handle = await environment.waitingPlan({ ...input, follows });
    waits.set(input.plan, { held: held(), openings: [closedFor(1000)] });
    await handle.executeUpdate(Message.approve, { args: [{ ...approval(input.plan), isCarried: true }] });
    await handle.result();
  };
  await follow("earlier", planInput({ name: "carried", devices: ["r1"] }), () => ({
    window: { ...ANY_TIME, at: Date.now() + 2000, until: Date.now() + HOUR_MS },
  }));
  const late = planInput({ name: "late", devices: ["r1"], source: { body: undefined, keys: [] } });
  await follow("carried", { ...late, options: { ...late.options, late: { device: "late-r1", revision: 1 } } }, () => ({
    window: { ...ANY_TIME, until: Date.now() + HOUR_MS },
    hasCalendars: true,
    isDeferred: true,
  }));
  return {
    "plan-and-apply-replaced": "plan/earlier",
    "plan-and-apply-carried": "plan/carried",
    "plan-and-apply-late-device": "plan/late",
  };
};

/** A report with a witness, whose loss settles at the second read. A rollout compares its first batch again. */
const stateReports: Case = async (environment) => {
  const { world } = environment;
  // The usual confirm window of these tests leaves no time for a report.
  const timing = { confirmWindowMs: 600_000, reserveMs: 60_000 };
  const stateTiming = { delaySeconds: 1, settleSeconds: 10 };
  world.device("report-r1").stateFacts = { stateTiming, witnessReports: [{ device: "peer", name: "peer" }] };
  world.device("report-r1").next("health", () => ({ kind: "busy", message: "a neighbor is down" }));
  await (await environment.approvedPlan(planInput({ name: "report", devices: ["r1"], timing }))).result();

  world.device("again-r1").stateFacts = { stateTiming };
  const schedule = { ...(await scheduleOf(world, [["again-r1"], ["again-r2"]])), waitSeconds: 1 };
  world.waits.set("again", { schedule, comparedAgain: ["again-r1"] });
  const input = planInput({ name: "again", devices: ["r1", "r2"], policy: "per-device", timing });
  const options = { ...input.options, rollout: { canary: ["again-r1"] } };
  await (await environment.approvedPlan({ ...input, options })).result();
  return { "apply-transaction-state-report": "apply/report", "roll-out-state-compared-again": "rollout/again" };
};

const unreachable: Case = async (environment) => {
  const { world } = environment;
  const fail = () => {
    throw ApplicationFailure.nonRetryable("no route", FailureType.unreachable);
  };
  world.device("down-r1").next("plan", fail);
  world.device("down-r2").next("plan", () => pause(2000).then(fail));
  const handle = await environment.startPlan(planInput({ name: "down", devices: ["r1", "r2"] }));
  await handle.result().catch(() => undefined);
  return { "plan-and-apply-all-unreachable": "plan/down" };
};

const others: Case = async (environment) => {
  const { client, world } = environment;
  const run = (name: string, workflowId: string, input: object) =>
    client.workflow.execute(name, { workflowId, taskQueue: TaskQueue.workflows, args: [input] });
  const reference = await world.graphActivities().deviceReference({ device: "edge-r1" });
  await run(WorkflowName.addDevice, "device/edge-r1", {
    submission: "s1",
    device: reference,
    actor: "ada",
    modules: undefined,
  });
  const contacts = [reference, { ...reference, id: "edge-r3", name: "edge-r3" }].map((device) => ({ device }));
  await run(WorkflowName.addDevices, "inventory/s7", { submission: "s7", actor: "ada", contacts });
  await run(WorkflowName.probeDevice, "probe/edge-r1", { submission: "s1", device: reference, actor: "ada" });
  await run(WorkflowName.saveDevice, "save/edge-r1/s1", { device: "edge-r1", mode: "retry" });
  world.device("edge-r2").next("observe", () => {
    throw ApplicationFailure.nonRetryable("no route", "HostKey");
  });
  await run(WorkflowName.importDevices, "import/s2", {
    submission: "s2",
    devices: ["edge-r1", "edge-r2"],
    actor: "ada",
    mode: "record",
    empty: "refuse",
  });
  await run(WorkflowName.discoverDevices, "discovery/s8", {
    submission: "s8",
    devices: ["edge-r1", "edge-r2"],
    outcomes: [],
  });
  await run(WorkflowName.pullFiles, "pull/s9", { submission: "s9", request: "files", actor: "ada" });
  await run(WorkflowName.checkDrift, "drift/s3", { submission: "s3", devices: ["edge-r1", "edge-r2"], actor: "ada" });
  await run(WorkflowName.watchDrift, "watch/default", { watch: "edge-r1" });
  await run(WorkflowName.runUpkeep, "schedule/prune", { task: "prune" });
  await run(WorkflowName.readState, "state/s6", { submission: "s6", devices: ["edge-r1"], query: {} });
  const change = {
    submission: { kind: "put", document: "edge-r1" },
    actor: "ada",
    options: planInput({ name: "", devices: [] }).options,
    timing: undefined,
  };
  await run(WorkflowName.changeService, "change/s4", { ...change, submissionId: "s4", plan: "p4", mode: "record" });
  const planned = run(WorkflowName.changeService, "change/s5", {
    ...change,
    submissionId: "s5",
    plan: "p5",
    mode: "plan",
  });
  await environment.untilState("p5", "waiting");
  await client.workflow.getHandle("plan/p5").executeUpdate(Message.approve, { args: [approval("p5")] });
  await planned;
  return {
    "add-device": "device/edge-r1",
    "import-devices-one-silent": "import/s2",
    "discover-devices": "discovery/s8",
    "pull-files": "pull/s9",
    "probe-device": "probe/edge-r1",
    "save-device": "save/edge-r1/s1",
    "add-devices": "inventory/s7",
    "read-state": "state/s6",
    "watch-drift": "watch/default",
    "run-upkeep": "schedule/prune",
    "check-drift": "drift/s3",
    "change-service-record": "change/s4",
    "change-service-plan": "change/s5",
    "change-service-final-phase": "change/s5",
  };
};

const cases: readonly Case[] = [
  approvedPlan,
  perDevice,
  lostPrepare,
  refused,
  settling,
  rolledBack,
  cancelledInPrepare,
  cancelledByTemporal,
  recovered,
  heldThenRejected,
  approvedByTwo,
  goalOfHost,
  rollout,
  retried,
  reported,
  patches,
  merged,
  calendars,
  missedWindows,
  carried,
  stateReports,
  unreachable,
  others,
];

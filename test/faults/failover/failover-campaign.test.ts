/** The leader fails while a device holds a request of a transaction. The cases share one cluster, and run in any order. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import type { StatusView } from "../../../contract/api/system/views.ts";
import { FINAL_PLAN_STATES } from "../../../contract/plan-state.ts";
import type { Fault } from "../../../simulator/faults/faults.ts";
import type { Simulator } from "../../../simulator/simulator.ts";
import { runIsolated, startIsolated } from "../../support/deployment/processes.ts";
import { PATIENCE_MS } from "../../support/eventually.ts";
import { CREDENTIALS, USER } from "../../support/pipeline-world.ts";
import { lacksPostgres, sql } from "../../support/postgres/server.ts";
import { testSeed } from "../../support/seed.ts";
import { WHOLE_MATRIX, fault } from "../cell.ts";
import { LEAF_CHANGE, MODULES, leafService, linkXml } from "../changes.ts";
import { type DeviceKind, TWO_PHASE, WRITABLE_RUNNING } from "../device-kinds.ts";
import { describeDevice, deviceRecords, violations } from "../invariants.ts";
import { Cluster, type Server } from "./cluster.ts";

interface Point {
  readonly name: string;
  readonly hold: Fault;
  readonly rollout?: string;
  readonly isDecided?: true;
  /** There is no reason to abort. */
  readonly isApplied?: true;
}

/** Preflight and write take two locks each, and the verification asks for one. */
const CONFIRM_LOCK: Point = {
  name: "with the lock for the confirm",
  hold: fault("lock", { kind: "hold", when: "after" }, { occurrence: 6 }),
  isDecided: true,
  isApplied: true,
};

const POINTS: readonly Point[] = [
  { name: "after the confirmed commit", hold: fault("write", { kind: "hold", when: "after" }) },
  { name: "after the decision", hold: fault("confirm", { kind: "hold", when: "before" }), isDecided: true },
  { name: "before the write", hold: fault("lock", { kind: "hold", when: "before" }), isApplied: true },
  { name: "in a rollout", hold: fault("write", { kind: "hold", when: "after" }), rollout: "--canary 1 --batch-size 1" },
  CONFIRM_LOCK,
];

/** The second device holds the request. */
const KINDS: readonly DeviceKind[] = [TWO_PHASE, TWO_PHASE, WRITABLE_RUNNING];

interface Scene {
  readonly leader: Server;
  readonly subject: Simulator;
}

/** Strikes and releases the held request. Returns what brings the old leader back, after the plan has ended. */
type Failure = (scene: Scene) => Promise<() => Promise<void>>;

const cluster = new Cluster();

const kill: Failure = async ({ leader, subject }) => {
  process.kill(await cluster.pidOf(leader), "SIGKILL");
  subject.releaseFault("hold");
  return () => cluster.startServer(leader);
};

const freeze: Failure = async ({ leader, subject }) => {
  const pid = await cluster.pidOf(leader);
  let isFrozen = process.kill(pid, "SIGSTOP");
  const wake = (): void => {
    if (isFrozen) isFrozen = !process.kill(pid, "SIGCONT");
  };
  onTestFinished(wake);
  subject.releaseFault("hold");
  const stale = cluster.answerOf(leader).catch(() => "no answer");
  return async () => {
    wake();
    expect(await stale).not.toMatch(/^200/u);
  };
};

const disconnect: Failure = async ({ leader, subject }) => {
  leader.proxy.partition();
  onTestFinished(() => {
    leader.proxy.heal();
  });
  subject.releaseFault("hold");
  expect(await cluster.answerOf(leader).catch(() => "no answer")).not.toMatch(/^200/u);
  return () => {
    leader.proxy.heal();
    return Promise.resolve();
  };
};

const restartDatabase: Failure = async ({ leader, subject }) => {
  const pid = await cluster.pidOf(leader);
  const before = writesTo(subject);
  await cluster.postgres.stop("immediate");
  try {
    // The leader may exit while it has the request.
    await expect(cluster.tenure("user add never --role viewer")).rejects.toThrow(
      /database-unavailable|did not answer/u,
    );
    subject.releaseFault("hold");
    await cluster.eventually("the leader waits as a standby", async () => {
      const isWaiting = (await cluster.answerOf(leader)).includes("database-unavailable");
      return (
        (isWaiting && (await fetch(`${leader.url}/healthz`)).headers.get("x-tenure-epoch") === "none") || undefined
      );
    });
    expect(() => process.kill(pid, 0)).toThrow("ESRCH");
    await expect(cluster.tenure("status")).rejects.toThrow("database-unavailable");
    expect(writesTo(subject)).toBe(before);
  } finally {
    await cluster.postgres.start();
  }
  return () => Promise.resolve();
};

const FAILURES = Object.entries({
  SIGKILL: kill,
  SIGSTOP: freeze,
  disconnection: disconnect,
  "database restart": restartDatabase,
});

/** The slice has the frozen leader with a lock (case 387), and one of the other runs. */
const RUNS = FAILURES.flatMap(([name, failure]) =>
  POINTS.map((point) => [`${name} ${point.name}`, failure, point] as const),
).filter(
  ([, failure, point], index, all) =>
    WHOLE_MATRIX || (failure === freeze && point === CONFIRM_LOCK) || index === (testSeed() * 17) % all.length,
);

function thirdServer(): Record<string, string> {
  const own = { TENURE_HOME: join(cluster.folder, "c"), TENURE_API_PORT: "", TENURE_MONITOR_PORT: "" };
  return { ...cluster.servers[1]!.variables, ...own };
}

function writesTo(device: Simulator, withSaves = true): number {
  const writes = withSaves ? /^(write|confirm|cancel|save|edit-config)$/u : /^(write|confirm|cancel|edit-config)$/u;
  return device.rpcs().filter(({ role, operation }) => writes.test(role ?? operation)).length;
}

async function hasUnansweredSave({ name }: Simulator): Promise<boolean> {
  const { conditions } = await cluster.api.get(`/devices/${name}`);
  return conditions.some(({ type, status }) => type === "SaveUnanswered" && status === "true");
}

async function plannedChange(name: string, { rollout }: Point): Promise<[PlanDetail, readonly Simulator[]]> {
  const base = { modules: MODULES, users: [USER], initialConfigXml: linkXml(LEAF_CHANGE.before) };
  const devices = await Promise.all(
    KINDS.map((kind, index) => cluster.startDevice({ ...base, ...kind.simulator, name: `${name}-${String(index)}` })),
  );
  for (const device of devices) onTestFinished(() => device.releaseFault("hold"));
  const names = devices.map((device) => device.name);
  const [inventory, service] = [join(cluster.folder, "inventory.csv"), join(cluster.folder, "service.yaml")];
  await writeFile(
    inventory,
    ["name,address", ...devices.map((each) => `${each.name},127.0.0.1:${String(each.port)}`)].join("\n"),
  );
  await writeFile(service, leafService(name, names));
  await cluster.tenure(`inventory load ${inventory} --credentials ${CREDENTIALS} --accept-new-host-key`);
  await cluster.tenure(`import ${names.join(" ")}`);
  const plan = await cluster.tenure(`service put ${service} ${rollout ?? "--policy all-or-nothing"}`);
  for (const device of devices) device.clearRpcs();
  return [plan, devices];
}

function endOf(plan: string): Promise<PlanDetail> {
  return cluster.eventually("the end of the plan", async () => {
    const { holders, openPlans } = await cluster.api.get<StatusView>("/status");
    if (JSON.stringify([holders, openPlans]).includes(plan)) return undefined;
    const detail = await cluster.api.get<PlanDetail>(`/plans/${plan}`);
    const isKnown = detail.outcomes.length === KINDS.length && detail.outcomes.every(({ kind }) => kind !== "unknown");
    if (FINAL_PLAN_STATES.has(detail.state) && isKnown) return detail;
    throw new Error(JSON.stringify([detail.state, detail.reason, detail.outcomes]));
  });
}

async function expectTrueOutcomes(ended: PlanDetail, simulators: readonly Simulator[], point: Point): Promise<void> {
  const status = await cluster.api.get<StatusView>("/status");
  const devices = await Promise.all(
    simulators.map(async (device, index) => ({
      ...deviceRecords(device),
      name: device.name,
      kind: KINDS[index]!,
      healthy: true,
      lockedOut: false,
      hadDraft: false,
      outcome: ended.outcomes.find(({ name }) => name === device.name),
      inSync: status.devices.some(({ name, sync }) => name === device.name && sync.kind === "in-sync"),
      desired: await cluster.api.getText(`/devices/${device.name}/config`, { as: "xml" }),
    })),
  );
  const story = [ended.state, ended.reason, ...devices.map(describeDevice)].join("\n");
  if (point.isApplied === true) expect(ended.state, story).toBe("applied");
  const oneTransaction = point.rollout === undefined;
  const decided = point.isDecided === true || (oneTransaction && ended.outcomes.some(({ kind }) => kind === "applied"));
  expect(violations({ change: LEAF_CHANGE, oneTransaction, decided, devices }), story).toEqual([]);
  // Tenure confirmed or undid each commit itself, before the device's timer.
  for (const { events, pending, candidateModified } of devices) {
    expect(
      events.map(({ kind }) => kind),
      story,
    ).not.toContain("timeout");
    expect({ pending, candidateModified }, story).toEqual({ pending: undefined, candidateModified: false });
  }
}

describe.skipIf(lacksPostgres)("a leader and a standby", { timeout: 4 * PATIENCE_MS }, () => {
  const acknowledged = new Map<string, Pick<PlanDetail, "state" | "outcomes" | "approvals">>();
  const users: string[] = [];
  let runs = 0;
  beforeAll(() => cluster.start());
  beforeEach(() => cluster.revive());
  afterAll(() => cluster.stop());

  test("the standby is alive, is not ready, follows, and names the leader to a local command", async () => {
    const { leader, standby, epoch } = await cluster.roles();
    expect((await fetch(`${standby.url}/healthz`)).status).toBe(200);
    expect(await (await fetch(`${standby.url}/readyz`)).json()).toEqual({
      status: "unavailable",
      checks: { temporal: "ok", leader: "failed", database: "ok" },
    });
    await expect(cluster.tenure("status", { TENURE_HOME: standby.home })).rejects.toThrow(
      `the leader is ${leader.url}`,
    );
    expect(await runIsolated(["node", "deploy/healthcheck.mjs"], standby.variables)).toMatchObject({ code: 0 });
    const metricsOf = async ({ monitor }: Server): Promise<string> => (await fetch(`${monitor}/metrics`)).text();
    expect(await metricsOf(leader)).toContain("\ntenure_leader 1\n");
    expect(await metricsOf(standby)).toContain("\ntenure_leader 0\n");
    expect(await metricsOf(standby)).toContain(`\ntenure_leader_epoch ${String(epoch)}\n`);
  });

  test("a server with another secrets key, or without a shared Temporal server, does not stand by", async () => {
    await cluster.roles();
    const refusalWith = (wrong: Record<string, string>): Promise<unknown> =>
      runIsolated(["tenure", "worker", "--role", "graph"], { ...thirdServer(), ...wrong });
    const refused = (reason: string): object => ({ code: 1, output: expect.stringContaining(reason) as string });
    expect(await refusalWith({ TENURE_SECRET_KEYS: "A".repeat(43) })).toMatchObject(refused("needs secrets key"));
    // As `tenure up` passes on its own development server.
    const TENURE_TEMPORAL_ADDRESS = thirdServer()["TEMPORAL_ADDRESS"]!;
    expect(await refusalWith({ TENURE_TEMPORAL_ADDRESS })).toMatchObject(refused("set TEMPORAL_ADDRESS on both"));
  });

  test.for(RUNS)("%s", async ([, failure, point]) => {
    const name = `run${String(++runs)}`;
    await cluster.roles();
    const [{ plan, digest }, devices] = await plannedChange(name, point);
    const subject = devices[1]!;
    subject.setFaults([point.hold]);
    const { leader, epoch } = await cluster.roles();
    await cluster.api.post(`/plans/${plan}/approve`, { digest });
    await cluster.eventually("the held request", () => subject.heldBy("hold") > 0 || undefined);
    await cluster.tenure(`user add ${name} --role viewer`);
    users.push(name);

    const bringBack = await failure({ leader, subject });
    const ended = await endOf(plan);
    const maySaveLate = await Promise.all(devices.map(hasUnansweredSave));
    const countWrites = () => devices.map((device, at) => writesTo(device, !maySaveLate[at]));
    const writes = countWrites();
    await bringBack();
    const after = await cluster.roles();

    expect(after.epoch).toBeGreaterThan(epoch);
    if (failure !== restartDatabase) expect(after.standby).toBe(leader);
    const requests = devices.map((device) => device.rpcs().map(({ role, operation }) => role ?? operation));
    expect(countWrites(), requests.join("\n")).toEqual(writes);
    expect(await cluster.sharedEpochs()).toEqual([]);
    await expectTrueOutcomes(ended, devices, point);
    expect(ended.approvals).toHaveLength(1);
    const listed = JSON.stringify(await cluster.tenure("user list"));
    for (const user of users) expect(listed).toContain(`"${user}"`);
    acknowledged.set(plan, { state: ended.state, outcomes: ended.outcomes, approvals: ended.approvals });
    for (const [id, earlier] of acknowledged) expect(await cluster.api.get(`/plans/${id}`)).toMatchObject(earlier);
  });

  // The device holds a save that has passed the fence, which equals a leader that froze just before sending it.
  test("a frozen leader's late save of a change that is then undone makes the device NotSaved", async () => {
    const { leader } = await cluster.roles();
    const [first, [twoPhase, , subject]] = await plannedChange("late", CONFIRM_LOCK);
    const applyUntilHeld = async ({ plan, digest }, id) => {
      await cluster.api.post(`/plans/${plan}/approve`, { digest });
      await cluster.eventually("the held request", () => subject.heldBy(id) > 0 || undefined);
    };
    const attention = async () => (await cluster.api.get(`/devices/${subject.name}`)).attention ?? [];
    subject.setFaults([
      fault("save", { kind: "hold", when: "before" }, { id: "save", occurrence: 1 }),
      fault("write", { kind: "hold", when: "after" }, { id: "write", occurrence: 2 }),
    ]);

    await applyUntilHeld(first, "save");
    const bringBack = await freeze({ leader, subject });
    expect((await endOf(first.plan)).state).toBe("applied");
    expect(await hasUnansweredSave(subject)).toBe(true);
    expect(await attention()).toEqual([]);

    const revert = await cluster.tenure(`plan revert ${first.plan} --policy all-or-nothing`);
    await applyUntilHeld(revert, "write");
    subject.releaseFault("save");
    await cluster.eventually("the late save", () => subject.configXml("startup").includes("1400") || undefined);
    twoPhase.fireTimer();
    subject.releaseFault("write");
    await endOf(revert.plan);
    await bringBack();
    expect(subject.configXml("running")).toContain("9000");
    expect(subject.configXml("startup")).toContain("1400");
    expect(await attention()).toEqual(["NotSaved"]);

    await cluster.tenure(`device save ${subject.name}`);
    expect(subject.configXml("startup")).toContain("9000");
    expect(await attention()).toEqual([]);
    expect(await hasUnansweredSave(subject)).toBe(false);
  });

  test("case 303: a standby with another policy says so, finishes a plan, and makes no other until it is accepted", async () => {
    const { leader, standby } = await cluster.roles();
    const alert = (code: string) =>
      cluster.eventually(code, async () =>
        (await cluster.api.get<StatusView>("/status")).alerts?.find((each) => each.code === code),
      );
    const metrics = async (): Promise<string> => (await fetch(`${standby.monitor}/metrics`)).text();
    const settings = { auth: { credentialRefs: [CREDENTIALS], recordRole: "operator" } };
    let isAccepted = false;
    onTestFinished(() => (isAccepted ? cluster.reconfigure(leader, settings) : cluster.reconfigure(standby)));
    await cluster.reconfigure(standby, settings);
    const [{ plan, digest }, devices] = await plannedChange("policy", CONFIRM_LOCK);
    expect((await alert("standby-policies-differ")).details).toEqual([
      expect.stringMatching(/^process \d+ on .*: auth$/u),
    ]);
    expect(await metrics()).toContain("\ntenure_policies_differ 1\n");
    expect(cluster.commands.get(standby.name)?.lastOutput()).toContain("policies differ");

    const subject = devices[1]!;
    subject.setFaults([POINTS[0]!.hold]);
    await cluster.api.post(`/plans/${plan}/approve`, { digest });
    await cluster.eventually("the held request", () => subject.heldBy("hold") > 0 || undefined);
    await kill({ leader, subject });
    const { remedy = "" } = await alert("policies-differ");
    await expectTrueOutcomes(await endOf(plan), devices, CONFIRM_LOCK);
    await expect(cluster.tenure(`import ${subject.name}`)).rejects.toThrow("policies-differ");

    expect(await cluster.tenure(remedy.split("run: tenure ")[1]!)).toMatchObject({ changed: ["auth"] });
    isAccepted = true;
    await cluster.tenure(`import ${subject.name} --overwrite-desired`);
    expect(await cluster.tenure("audit --action policy.change")).toMatchObject([{ actor: "admin1" }]);
    expect(await metrics()).toContain("\ntenure_policies_differ 0\n");
  });

  test("a stopped leader hands over, and the store passes its check", async () => {
    const { leader, standby } = await cluster.roles();
    expect(await cluster.commands.get(leader.name)?.stop({ graceMs: PATIENCE_MS })).toMatchObject({ code: 0 });
    await cluster.eventually(
      "the takeover",
      async () => (await cluster.answerOf(standby)).startsWith("200") || undefined,
    );
    await cluster.tenure("check");
    expect(await sql(cluster.database, "SELECT DISTINCT server FROM test_writes")).toHaveLength(2);
    expect(await cluster.sharedEpochs()).toEqual([]);
  });

  test.runIf(WHOLE_MATRIX)("tenure up stands by, takes over, stands by again when deposed, and stops", async () => {
    await cluster.roles();
    const up = await startIsolated(["tenure", "up"], thirdServer());
    onTestFinished(async () => {
      await up.stop();
      await sql(cluster.database, "UPDATE tenure_leader SET expires = '-infinity' WHERE expires = 'infinity'");
    });
    const says = (text: RegExp): Promise<true> =>
      cluster.eventually(`tenure up says ${String(text)}`, () => text.test(up.lastOutput()) || undefined);
    await says(/standing by/u);
    for (const { name } of cluster.servers) await cluster.commands.get(name)?.stop({ graceMs: PATIENCE_MS });
    await says(/ready; API/u);
    await sql(cluster.database, "UPDATE tenure_leader SET epoch = epoch + 1, expires = 'infinity'");
    await says(/no longer leads.*standing by/su);
    expect(await up.stop({ graceMs: PATIENCE_MS })).toMatchObject({ code: 0 });
  });
});

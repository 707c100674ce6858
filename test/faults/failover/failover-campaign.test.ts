/** The leader fails while a device holds a request of a transaction. The runs share one cluster, in order. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import type { StatusView } from "../../../contract/api/system/views.ts";
import { FINAL_PLAN_STATES } from "../../../contract/plan-state.ts";
import type { Fault } from "../../../simulator/faults/faults.ts";
import { type Simulator, startSimulator } from "../../../simulator/simulator.ts";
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
  /** Nothing was sent yet, so there is no reason to abort. */
  readonly isApplied?: true;
}

const POINTS: readonly Point[] = [
  { name: "after the confirmed commit", hold: fault("write", { kind: "hold", when: "after" }) },
  { name: "after the decision", hold: fault("confirm", { kind: "hold", when: "before" }), isDecided: true },
  { name: "before the write", hold: fault("lock", { kind: "hold", when: "before" }), isApplied: true },
  { name: "in a rollout", hold: fault("write", { kind: "hold", when: "after" }), rollout: "--canary 1 --batch-size 1" },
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

/** The slice has each failure at one point, except the freeze, which takes too long. */
const RUNS = FAILURES.flatMap(([name, failure], row) =>
  POINTS.filter(
    (_, column) => WHOLE_MATRIX || (failure !== freeze && column === (row + testSeed()) % POINTS.length),
  ).map((point) => [`${name} ${point.name}`, failure, point] as const),
);

function thirdServer(): Record<string, string> {
  const own = { TENURE_HOME: join(cluster.folder, "c"), TENURE_API_PORT: "", TENURE_MONITOR_PORT: "" };
  return { ...cluster.servers[1]!.variables, ...own };
}

function writesTo(device: Simulator): number {
  const writes = /^(write|confirm|cancel|save|edit-config)$/u;
  return device.rpcs().filter(({ role, operation }) => writes.test(role ?? operation)).length;
}

async function plannedChange(name: string, { rollout }: Point): Promise<[PlanDetail, readonly Simulator[]]> {
  const base = { modules: MODULES, users: [USER], initialConfigXml: linkXml(LEAF_CHANGE.before) };
  const devices = await Promise.all(
    KINDS.map((kind, index) => startSimulator({ ...base, ...kind.simulator, name: `${name}-${String(index)}` })),
  );
  for (const device of devices) onTestFinished(() => device.stop());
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
  let runs = 0;
  beforeAll(() => cluster.start());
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

    const bringBack = await failure({ leader, subject });
    const ended = await cluster.eventually("the end of the plan", async () => {
      const { holders, openPlans } = await cluster.api.get<StatusView>("/status");
      if (holders.length + openPlans.length > 0) return undefined;
      const detail = await cluster.api.get<PlanDetail>(`/plans/${plan}`);
      const isKnown =
        detail.outcomes.length === devices.length && detail.outcomes.every(({ kind }) => kind !== "unknown");
      if (FINAL_PLAN_STATES.has(detail.state) && isKnown) return detail;
      throw new Error(JSON.stringify([detail.state, detail.reason, detail.outcomes]));
    });
    const writes = devices.map(writesTo);
    await bringBack();
    const after = await cluster.roles();

    expect(after.epoch).toBeGreaterThan(epoch);
    if (failure !== restartDatabase) expect(after.standby).toBe(leader);
    expect(devices.map(writesTo)).toEqual(writes);
    expect(await cluster.sharedEpochs()).toEqual([]);
    await expectTrueOutcomes(ended, devices, point);
    expect(ended.approvals).toHaveLength(1);
    const users = JSON.stringify(await cluster.tenure("user list"));
    expect(users.match(/"run\d+"/gu)).toHaveLength(runs);
    acknowledged.set(plan, { state: ended.state, outcomes: ended.outcomes, approvals: ended.approvals });
    for (const [id, earlier] of acknowledged) expect(await cluster.api.get(`/plans/${id}`)).toMatchObject(earlier);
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
    const up = await startIsolated(["tenure", "up"], thirdServer());
    onTestFinished(async () => void (await up.stop()));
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

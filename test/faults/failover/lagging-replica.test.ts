/** A streaming replica stops at one phase of a plan, and is promoted at a later one. Temporal keeps its history. */
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { FINAL_PLAN_STATES } from "../../../contract/plan-state.ts";
import { startSimulator } from "../../../simulator/simulator.ts";
import { PATIENCE_MS } from "../../support/eventually.ts";
import { CREDENTIALS, USER } from "../../support/pipeline-world.ts";
import { startReplica } from "../../support/postgres/replica.ts";
import { lacksPostgres } from "../../support/postgres/server.ts";
import { WHOLE_MATRIX, fault } from "../cell.ts";
import { LEAF_CHANGE, MODULES, leafService, linkXml } from "../changes.ts";
import { TWO_PHASE, WRITABLE_RUNNING } from "../device-kinds.ts";
import { deviceRecords } from "../invariants.ts";
import { Cluster } from "./cluster.ts";

/** The device that holds a request in each phase. */
const HOLDS = {
  preflight: [0, fault("lock", { kind: "hold", when: "before" })],
  committing: [1, fault("write", { kind: "hold", when: "after" })],
  written: [2, fault("write", { kind: "hold", when: "after" })],
  confirming: [1, fault("confirm", { kind: "hold", when: "before" })],
};
const ROLLOUT = "--canary 1 --batch-size 1";

/** With `isNew`, both servers are replaced by ones that have seen nothing, so only Temporal shows the loss. */
const RUNS = [
  { lag: "written", promote: "confirming", state: "partial" },
  { lag: "unplanned", promote: "ended" },
  { lag: "waiting", promote: "committing", state: "aborted" },
  { lag: "preflight", promote: "confirming", state: "partial" },
  { lag: "committing", promote: "written", state: "partial" },
  { lag: "confirming", promote: "ended", state: "applied" },
  { lag: "preflight", promote: "written", state: "applied", options: ROLLOUT },
  { lag: "preflight", promote: "confirming", state: "partial", isNew: true },
  { lag: "waiting", promote: "ended", state: "partial", isNew: true },
  { lag: "written", promote: "ended", state: "partial", isNew: true },
].slice(0, WHOLE_MATRIX ? undefined : 1);

async function network(cluster: Cluster) {
  const base = { modules: MODULES, users: [USER], initialConfigXml: linkXml(LEAF_CHANGE.before) };
  const kinds = [TWO_PHASE, TWO_PHASE, WRITABLE_RUNNING, TWO_PHASE];
  const devices = await Promise.all(
    kinds.map((kind, n) => startSimulator({ ...base, ...kind.simulator, name: `n${n}` })),
  );
  for (const device of devices) onTestFinished(() => device.stop());
  const [inventory, service] = [join(cluster.folder, "inventory.csv"), join(cluster.folder, "service.yaml")];
  await writeFile(
    inventory,
    ["name,address", ...devices.map(({ name, port }) => `${name},127.0.0.1:${port}`)].join("\n"),
  );
  await writeFile(service, leafService("links", ["n0", "n1", "n2"]));
  await cluster.tenure(`inventory load ${inventory} --credentials ${CREDENTIALS} --accept-new-host-key`);
  await cluster.tenure("import --all");
  return { devices, service };
}

async function promoteWithNewServers(cluster: Cluster, promote: () => Promise<void>) {
  for (const server of cluster.servers) process.kill(await cluster.pidOf(server), "SIGKILL");
  await promote();
  for (const server of cluster.servers) {
    for (const name of ["graph", "database-seen.json"]) await rm(join(server.home, name), { recursive: true });
    await cluster.startServer(server);
  }
}

function endOf(cluster: Cluster, plan: string) {
  return cluster.eventually("the end of the plan", async () => {
    const detail = await cluster.api.get(`/plans/${plan}`);
    if (FINAL_PLAN_STATES.has(detail.state) && detail.outcomes.every(({ kind }) => kind !== "unknown")) return detail;
    throw new Error(JSON.stringify([detail.state, detail.outcomes]));
  });
}

/** Either server may lead after the loss, and it can name only the lost records that its graph holds. */
async function standbyCaughtUp(cluster: Cluster) {
  const { standby } = await cluster.roles();
  const start = performance.now();
  let previous;
  await cluster.eventually("the standby's graph", async () => {
    const asked = performance.now();
    const metrics = await (await fetch(`${standby.monitor}/metrics`)).text();
    const lagMs = 1000 * Number(/^tenure_standby_lag_seconds (\S+)/mu.exec(metrics)[1]);
    // The gauge is set at intervals. A new value was set after the previous request.
    const isCaughtUp = previous !== undefined && lagMs !== previous.lagMs && previous.asked - lagMs > start;
    previous = { asked, lagMs };
    return isCaughtUp || undefined;
  });
}

async function loseData(cluster: Cluster, { devices, service }, run) {
  const replica = await startReplica(cluster.postgres);
  const holds = [run.lag, run.promote].filter((phase) => phase in HOLDS);
  for (const phase of holds) devices[HOLDS[phase][0]].setFaults([HOLDS[phase][1]]);
  const reach = async (phase) => {
    const holder = holds.includes(phase) ? devices[HOLDS[phase][0]] : undefined;
    if (holder) await cluster.eventually(phase, () => holder.heldBy("hold") > 0 || undefined);
    if (phase === run.lag) await replica.lag().then(() => cluster.tenure("user remove leaver"));
    if (phase === run.promote) await (run.isNew ? promoteWithNewServers(cluster, replica.promote) : replica.promote());
    holder?.releaseFault("hold");
    holder?.setFaults([]);
  };
  await reach("unplanned");
  const { plan, digest } = await cluster.tenure(`service put ${service} ${run.options ?? "--policy all-or-nothing"}`);
  await reach("waiting");
  await cluster.api.post(`/plans/${plan}/approve`, { digest });
  for (const phase of holds) await reach(phase);
  if (run.promote === "ended") {
    await endOf(cluster, plan);
    await standbyCaughtUp(cluster);
    await reach("ended");
  }
  return plan;
}

describe.skipIf(lacksPostgres)("cases 321, 375-377: a lagging replica", { timeout: 4 * PATIENCE_MS }, () => {
  test.for(RUNS.map((run) => [Object.entries(run).flat().join(" "), run]))("%s", async ([, run]) => {
    const cluster = new Cluster();
    onTestFinished(() => cluster.stop());
    await cluster.start();
    const { devices, service } = await network(cluster);
    await cluster.tenure("user add leaver --role approver");
    const { token } = await cluster.tenure("token create --user leaver");
    await cluster.roles();
    const before = deviceRecords(devices[0]).running;
    const plan = await loseData(cluster, { devices, service }, run);

    const lost = await cluster.eventually("the loss in the status", async () => {
      await cluster.roles();
      const status = await cluster.api.get("/status");
      return status.alerts[0]?.code === "data-lost" ? status : undefined;
    });
    expect(lost.devices.map(({ sync }) => sync.kind)).toEqual(devices.map(() => "unchecked"));
    await expect(cluster.tenure(`service put ${service}`)).rejects.toThrow("tenure store accept-loss");
    if (!run.isNew) {
      const TENURE_URL = cluster.servers.map(({ url }) => url).join();
      await expect(cluster.tenure("whoami", { TENURE_URL, TENURE_TOKEN: token })).rejects.toThrow("revoked");
    }
    if (run.lag === "unplanned")
      expect(lost.alerts[0].details.join("\n")).toMatch(new RegExp(`revision 5, on n0.*\n.*plan ${plan} became`, "u"));
    for (const device of devices) device.clearRpcs();

    const { leader: accepting } = await cluster.roles();
    await cluster.tenure("store accept-loss");
    await expect(cluster.tenure("whoami")).rejects.toThrow("revoked");
    await cluster.issueToken(accepting);
    const ended = run.state === undefined ? undefined : await endOf(cluster, plan);
    const status = await cluster.eventually("a read of each device", async () => {
      const now = await cluster.api.get("/status");
      return now.devices.some(({ sync }) => sync.kind === "unchecked") || now.holders.length > 0 ? undefined : now;
    });
    expect({ ...status, state: ended?.state }).toMatchObject({
      state: run.state,
      alerts: [],
      openPlans: [],
    });
    expect(status.attention.filter(({ type }) => type !== "NotSaved")).toEqual([]);
    for (const device of devices) {
      const { running, pending, candidateModified } = deviceRecords(device);
      const isChanged = running !== before;
      const isWanted = ended?.revision !== undefined && device.name !== "n3";
      const outcome = ended?.outcomes.find(({ name }) => name === device.name);
      expect({ pending, candidateModified }).toEqual({ pending: undefined, candidateModified: false });
      expect(device.rpcs().filter(({ role }) => role === "write")).toEqual([]);
      expect(status.devices.find(({ name }) => name === device.name).sync.kind).toBe(
        isChanged === isWanted ? "in-sync" : "drift",
      );
      // Without a recorded decision, nothing shows that a kept write was saved.
      const { attention = [] } = status.devices.find(({ name }) => name === device.name);
      if (!isChanged) expect(attention).toEqual([]);
      else if (!device.state().saved) expect(attention).toEqual(["NotSaved"]);
      if (ended && device.name !== "n3")
        expect(outcome.kind).toMatch(isChanged ? /^applied/u : /not-applied|rolled-back|compensated/u);
    }

    // The other server's graph was ahead too, which is no second loss.
    const { leader } = await cluster.roles();
    await cluster.commands.get(leader.name).stop({ graceMs: PATIENCE_MS });
    expect((await cluster.eventually("the takeover", () => cluster.api.get("/status"))).alerts).toEqual([]);
    const again = await cluster.tenure(`service put ${service}`);
    if (again.state === "waiting") await cluster.api.post(`/plans/${again.plan}/approve`, { digest: again.digest });
    if (again.plan !== undefined) expect((await endOf(cluster, again.plan)).state).toBe("applied");
    expect(JSON.stringify(await cluster.tenure("audit --limit 200"))).toMatch(/store\.accept-loss/u);
    await cluster.tenure("check");
  });
});

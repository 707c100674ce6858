/** One watch through its life; each test continues from the one before. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Client } from "@temporalio/client";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { DriftWatchStatus } from "../../../contract/api/devices/watches.ts";
import type { Simulator } from "../../../simulator/simulator.ts";
import { runIsolated } from "../../support/deployment/processes.ts";
import { keyedClient } from "../../support/keyed-client.ts";
import { eventually } from "../../support/eventually.ts";
import { startWorkerProcess } from "../../support/pipeline-process.ts";
import { type Site, exampleModules, interfaceXml, mtuOn, mtuService, startSite } from "../../support/pipeline-site.ts";
import { openRawSession } from "../../support/raw-netconf.ts";
import { runInProcess } from "../../support/run-cli.ts";

let site: Site;
let temporal: Client;
let netconf: Simulator;
let gnmi: Simulator;
let plain: Simulator;
let other: Simulator;

beforeAll(async () => {
  site = await startSite({ engine: "temporal" });
  temporal = keyedClient(site);
  [netconf, other] = await site.imported(["r1", "other"], { offer: { notifications: "offered" }, netconfTls: {} });
  [plain] = await site.imported(["r3"]);
  gnmi = await site.start("r2", { gnmi: {} });
  await site.add({
    name: "r2",
    address: `127.0.0.1:${gnmi.ports.gnmi}`,
    provider: "gnmi",
    hostKey: undefined,
    tls: { ca: gnmi.tls.ca },
    modules: exampleModules(),
  });
  await site.importOf("r2");
  const second = await startWorkerProcess({
    folder: site.folder,
    temporal: site.temporal.address,
    role: "devices",
    env: {},
  });
  site.atEnd(() => second.kill());
});
afterAll(() => site.stop());

const run = (line: string) => runInProcess(line.split(" "), { TENURE_HOME: site.folder });
const schedule = () => temporal.schedule.getHandle("watch/default");
const driftReports = () => site.api.get<unknown[]>("/audit", { action: "device.drift" });

/** Waits until the devices show these states, each written as `SYNC NOTIFICATIONS`. */
function until(expected: Record<string, string>) {
  return eventually(
    "the status",
    async () => {
      const { devices } = await site.api.get<DriftWatchStatus>("/drift-watches");
      const states = Object.fromEntries(
        devices.map(({ name, sync, notifications }) => [name, `${sync.kind} ${notifications}`]),
      );
      if (Object.keys(expected).every((name) => states[name] === expected[name])) return true;
      throw new Error(JSON.stringify(devices));
    },
    { pauseMs: 200 },
  );
}

/** Fires the schedule and returns the outcomes of that round. */
async function scheduledRound() {
  const before = (await schedule().describe()).info.numActionsTaken;
  // Only a new input admits a round that is not due.
  await schedule().update((earlier) => ({ ...earlier, action: { ...earlier.action, args: [{ watch: "default" }] } }));
  await schedule().trigger("ALLOW_ALL");
  const { workflowId } = await eventually("the round", async () => {
    const { info } = await schedule().describe();
    return info.numActionsTaken > before ? info.recentActions.at(-1)?.action.workflow : undefined;
  });
  return (await temporal.workflow.getHandle(workflowId).result()).outcomes;
}

test("a watch is off until it is started, and bad options start nothing", async () => {
  for (const options of [
    "",
    " --all --every 1s",
    " --all --every 1m --jitter 1m",
    " role=none",
    " r9",
    " --all --name a/b",
  ])
    expect((await run(`watch start${options}`)).code, options).not.toBe(0);
  expect((await run("watch stop --json")).err).toContain("unknown-watch");
  expect((await run("watch status")).out).toContain("No drift watch");

  expect((await run("watch start r3 --every 200d --jitter 0 --no-notifications")).code).toBe(0);
  await until({ r3: "in-sync off" });
  expect((await run("watch start r* --every 300d --debounce 1s")).out).toContain("r* (3)");
  expect((await schedule().describe()).spec).toMatchObject({
    intervals: [{ every: 300 * 86_400_000 }],
    jitter: 30 * 86_400_000,
  });
  await until({ r1: "in-sync subscribed", r2: "in-sync subscribed", r3: "in-sync unsupported" });
});

test("a rollout is no drift, also on the devices that wait for their batch", async () => {
  const service = mtuService({ name: "jumbo", definition: "mtu", mtu: 9000, targets: ["r1", "r2", "r3"] });
  const plan = await site.put(service, { rollout: { batchSize: "1" } });
  netconf.setFaults([{ id: "hold", operation: "write", occurrence: 1, action: { kind: "hold", when: "after" } }]);
  await site.approve(plan);
  await eventually("the first write", () => netconf.heldBy("hold") || undefined);
  expect(await scheduledRound()).toEqual([]);
  expect((await run("watch status")).out).toMatch(new RegExp(`r3 .* not checked while plan ${plan.plan} is applying`));
  const backup = join(site.folder, "mid-rollout");
  await run(`backup ${backup}`);
  // A check that chose its devices before the plan began.
  const args = [{ devices: [(await site.show("r3")).id] }];
  const late = await temporal.workflow.execute("watchDrift", {
    workflowId: "late",
    taskQueue: "tenure-workflows",
    args,
  });
  expect(late.outcomes).toMatchObject([{ code: "Deferred" }]);
  netconf.releaseFault("hold");
  expect((await site.waitForPlan(plan.plan)).state).toBe("applied");
  expect(await scheduledRound()).toMatchObject(Array(3).fill({ kind: "in-sync" }));
  expect(await driftReports()).toEqual([]);
  const restored = await runIsolated(["tenure", "restore", backup], {
    HOME: site.folder,
    TENURE_HOME: `${backup}-restored`,
  });
  expect(restored.output).toContain(`plan ${plan.plan} was applying; the server will end it`);
});

test("notifications and the schedule find out-of-band changes, and nothing is written", async () => {
  const { revision } = (await site.status()).health;
  const devices = [netconf, gnmi, plain, other];
  for (const device of devices) device.clearRpcs();
  // Several times, because a check left over from the rollout could find the first change.
  for (const [mtu, sync] of [
    [1400, "drift"],
    [9000, "in-sync"],
    [1400, "drift"],
  ]) {
    for (const device of [netconf, gnmi, other]) device.edit(interfaceXml("eth0", `<mtu>${mtu}</mtu>`));
    await until({ r1: `${sync} subscribed`, r2: `${sync} subscribed` });
  }
  plain.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  await scheduledRound();
  expect((await run("watch status")).out).toMatch(/r3 +drift.* unsupported .*:notification/);
  expect(await driftReports()).toHaveLength(5);
  expect(other.rpcs()).toEqual([]);
  expect(devices.map((device) => mtuOn(device))).toEqual(Array(4).fill("1400"));
  expect(devices.flatMap((device) => device.edits())).toEqual([]);
  expect((await site.status()).health.revision).toBe(revision);
});

test("a change during an outage is found after reconnecting", async () => {
  for (const device of [netconf, gnmi]) await device.setNetwork("unreachable");
  for (const device of [netconf, gnmi]) {
    device.edit(interfaceXml("eth0", "<mtu>9000</mtu>"));
    await device.setNetwork("reachable");
  }
  await until({ r1: "in-sync subscribed", r2: "in-sync subscribed" });
});

test("the user of a notification is the author of the version", async () => {
  const { rpc } = await openRawSession(netconf);
  const config = interfaceXml("eth0", "<mtu>1300</mtu>");
  await rpc(`<edit-config><target><candidate/></target><config>${config}</config></edit-config>`);
  expect(await rpc("<commit/>")).toContain("<ok/>");
  await until({ r1: "drift subscribed" });
  expect((await run("history r1 --limit 1")).out).toMatch(/admin \(on the device\) +\+1 -1/u);
  await rpc("<close-session/>");
  netconf.edit(interfaceXml("eth0", "<mtu>9000</mtu>"));
  await until({ r1: "in-sync subscribed" });
  expect((await run("history r1 --limit 1")).out).toMatch(/unknown +\+1 -1/u);
});

test("a watch survives the loss of its schedule and a crash, is backed up, and stops cleanly", async () => {
  await run(`backup ${join(site.folder, "copy")}`);
  expect(existsSync(join(site.folder, "copy/settings/drift-watches.json"))).toBe(true);
  await schedule().delete();
  await site.worker().kill();
  await site.restart();
  await eventually("the schedule", () => schedule().describe());
  await until({ r1: "in-sync subscribed", r2: "in-sync subscribed" });

  expect((await run("watch stop")).code).toBe(0);
  await expect(schedule().describe()).rejects.toMatchObject({ name: "ScheduleNotFoundError" });
  await eventually("closed sessions", () => netconf.sessions().length === 0 || undefined);
});

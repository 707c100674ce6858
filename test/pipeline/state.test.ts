/** State before and after through the real server, on pairs of simulated routers that peer with each other. */
import { readdir, rm, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Client, InMemoryTransport } from "@modelcontextprotocol/client";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { createApiClient } from "../../client/api-client.ts";
import { serveAgent } from "../../client/mcp/server.ts";
import { restoreBackup } from "../../graph/backup/restore-backup.ts";
import { realFiles } from "../../graph/disk/files.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { SimulatedNetwork } from "../../simulator/operational/network.ts";
import { fault } from "../faults/cell.ts";
import { DEVICE_KINDS, TWO_PHASE } from "../faults/device-kinds.ts";
import { commandLine } from "../support/cli/lab.ts";
import { eventually } from "../support/eventually.ts";
import { BGP, PORT, ROUTER_MODULES, routerXml } from "../support/health/routers.ts";
import { startSite, writesTo } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";
import { shiftClock } from "../support/shifted-clock.ts";

let site, cli;
beforeAll(async () => {
  site = await startSite({ transaction: { confirmWindow: 600 } });
  cli = commandLine(site);
});
afterAll(() => site.stop());

const AT_ONCE = "--check-delay 0s --settle 0s --check-hold 0s";
/** Tenure looks at approved changes twice a second. */
const SLOWLY = { pauseMs: 400 };
const WRONG_AS = `${BGP}/global/config/as 64999`;
const DESCRIPTION = `${PORT}/config/description uplink`;

/** The first peers with the second, the third with the fourth. */
async function routers(names, kinds = []) {
  const network = new SimulatedNetwork();
  const devices = [];
  for (const [index, name] of names.entries()) {
    const kind = kinds[index] ?? TWO_PHASE;
    const initialConfigXml = routerXml(index + 1, (index ^ 1) + 1);
    const device = await site.start(name, { ...kind.simulator, modules: ROUTER_MODULES, initialConfigXml, network });
    const added = await site.add({ hostKey: undefined, ...kind.settings(device), name, modules: ROUTER_MODULES });
    expect(added.error).toBeUndefined();
    devices.push(device);
  }
  await site.importOf(...names);
  return devices;
}

const applied = async (line) => site.apply(await cli.plan(line));
const shown = ({ plan }) => cli.ok(`plan show ${plan}`);

it("checks a change by default unless it is inert, and says so if the check is turned off", async () => {
  const [device] = await routers(["a1", "a2"]);
  device.clearRpcs();
  expect((await applied(`set a1 ${DESCRIPTION}`)).outcomes[0].state).toBeUndefined();
  expect(device.rpcs().filter(({ operation, role }) => operation === "get" && role !== "discover")).toEqual([]);
  const shut = `set a1 ${PORT}/config/enabled false`;
  expect(await shown(await cli.plan(`${shut} --expect-loss eth0`))).toContain("Expected loss: interface eth0");
  const plan = await applied(`set a1 ${WRONG_AS} --settle 0s`);
  expect(plan.state).toBe("aborted");
  expect(await shown(plan)).toMatch(
    /lost: BGP session 192\.0\.2\.2: established -> [^]*--expect-loss: 192\.0\.2\.2[^]*after the undo: back as before/u,
  );
  const unchecked = await applied(`${shut} --no-check`);
  expect([unchecked.state, unchecked.outcomes[0].state]).toEqual(["applied", undefined]);
  expect(await shown(unchecked)).toContain("Not checked after the write (--no-check)");
  expect((await cli.tenure(`${shut} --no-check --check bgp`)).text).toContain("either --check or --no-check");
});

it("never undoes a revert by default", async () => {
  await routers(["v1", "v2"]);
  await applied(`set v1 ${WRONG_AS} --no-check`);
  const repair = await applied(`set v1 ${BGP}/global/config/as 1`);
  expect(repair.outcomes[0].state[0].changes).toMatchObject([{ table: "bgp", after: "established" }]);
  expect((await applied(`plan revert ${repair.plan}`)).state).toBe("applied");
});

it("waits by default for the hold time of a session that the change could cut", async () => {
  await routers(["w1", "w2"], [{ ...TWO_PHASE, simulator: { ...TWO_PHASE.simulator, stateDelayMs: 3_000 } }]);
  expect((await applied(`set w1 ${WRONG_AS} --settle 0s`)).reason).toContain("BGP session 192.0.2.2: established -> ");
});

it("sends nothing to a device that refuses the first read of the default check", async () => {
  const [device] = await routers(["u1", "u2"]);
  const plan = await cli.plan(`set u1 ${WRONG_AS}`);
  const action = { kind: "fail", tag: "access-denied", message: "no state for you" };
  device.setFaults([{ id: "denied", operation: "get", occurrence: "every", action }]);
  const before = device.configXml("running");
  expect((await site.apply(plan)).reason).toMatch(/could not read interfaces .*no state for you.*--no-check/u);
  expect(device.configXml("running")).toBe(before);
  expect((await applied(`set u1 ${WRONG_AS} --no-check`)).state).toBe("applied");
});

it("gives an agent the reads of a plan, a snapshot and their differences", async () => {
  await routers(["m1", "m2"]);
  const client = new Client({ name: "test", version: "1" });
  const [near, far] = InMemoryTransport.createLinkedPair();
  serveAgent(createApiClient({ dataFolder: site.folder, agent: "helper", environment: {} }), { transport: far });
  await client.connect(near);
  onTestFinished(() => client.close());
  const call = async (name, input) => (await client.callTool({ name, arguments: input })).structuredContent;

  const { data: taken } = await call("state", { devices: ["m2"] });
  expect(taken.rows).toContainEqual({ device: "m2", table: "bgp", key: "192.0.2.1", value: "established" });
  const plan = await applied(`set m1 ${WRONG_AS} --no-check --report-state ${AT_ONCE}`);
  const lost = { table: "bgp", before: "established", verdict: "loss" };
  const now = await call("state", { devices: ["m2"], since: taken.snapshot });
  expect(now.data.rows).toMatchObject([{ device: "m2", key: "192.0.2.1", ...lost }]);

  const [{ before, after }] = plan.outcomes[0].state;
  const seen = JSON.stringify(await call("show", { kind: "plan", name: plan.plan }));
  for (const part of [before, after, "192.0.2.2"]) expect(seen).toContain(part);
  const own = await call("state", { snapshot: after, since: before });
  expect(own.data.rows).toMatchObject([{ device: "m1", key: "192.0.2.2", ...lost }]);
  // Another stored document is no snapshot.
  expect((await call("state", { snapshot: plan.digest })).error.code).toBe("unknown-snapshot");
});

it("undoes a loss under a state check, over every protocol", async () => {
  const devices = await routers(
    DEVICE_KINDS.map((_, at) => `b${at}`),
    DEVICE_KINDS,
  );
  const before = devices.map((each) => each.configXml("running"));
  const plan = await applied(`set b* ${WRONG_AS} --check state ${AT_ONCE}`);
  expect(plan).toMatchObject({ state: "aborted", reason: expect.stringContaining("health check failed: BGP session") });
  expect(devices.map((each) => each.configXml("running"))).toEqual(before);
});

it("undoes what only a witness loses, and a retry compares with the first attempt", async () => {
  await routers(["c1", "c2"]);
  const line = `set c1 ${BGP}/neighbors/neighbor[neighbor-address=192.0.2.2]/config/enabled false`;
  const made = await cli.plan(`${line} --check state --witness c2 ${AT_ONCE}`);
  expect(await shown(made)).toContain("Health check: no loss of operational state (witnessed by c2, settle 0s)");
  const plan = await site.apply(made);
  expect(plan).toMatchObject({
    state: "aborted",
    reason: expect.stringContaining("witness c2: BGP session 192.0.2.1: established"),
  });
  const [own, witness] = plan.outcomes[0].state;
  expect(own.changes).toMatchObject([{ table: "bgp", verdict: "expected" }]);

  // The session is now down before the retry, which a new read would take for the normal state.
  await applied(`set c2 ${WRONG_AS} --no-check`);
  await cli.tenure(`plan retry ${plan.plan}`);
  const retried = await site.plan(plan.plan);
  expect(retried.state).toBe("aborted");
  const compared = retried.outcomes[0].state.filter(({ undone }) => !undone);
  expect(compared.map(({ before }) => before)).toEqual([own.before, witness.before]);
  expect(await shown(retried)).toMatch(/witness c2 after the undo: not back\s+BGP session 192\.0\.2\.1/u);
  expect(retried.outcomes[0].state[1].after).not.toBe(witness.after);
});

it("applies a loss that the request states, which is part of the digest", async () => {
  await routers(["x1", "x2"]);
  const line = `set x1 ${WRONG_AS} --check state,bgp --witness x2 ${AT_ONCE} --expect-loss 192.0.2.2`;
  const half = await cli.plan(line);
  expect(await shown(half)).toContain("Expected loss: 192.0.2.2, with the prefixes that have no other source.");
  expect((await site.apply(half)).reason).toContain("witness x2: BGP session 192.0.2.1");
  const whole = await cli.plan(`${line},192.0.2.1`);
  expect(whole.digest).not.toBe(half.digest);
  expect((await site.apply(whole)).state).toBe("applied");
  expect((await cli.tenure(`${line},10.0.0.0/33`)).text).toContain('invalid --expect-loss "10.0.0.0/33"');
});

it("compares each retry of a BGP check with the state before the first attempt", async () => {
  await routers(["y1", "y2"]);
  const plan = await applied(`set y1 ${WRONG_AS} --check bgp ${AT_ONCE}`);
  await applied(`set y2 ${PORT}/config/enabled false --no-check`);
  for (const _ of [1, 2]) {
    await cli.tenure(`plan retry ${plan.plan}`);
    expect((await site.plan(plan.plan)).reason).toContain("BGP session 192.0.2.2: established -> active");
  }
});

it("stops a checked plan before the write if a witness is unreadable, and only reports that otherwise", async () => {
  const [device, witness] = await routers(["d1", "d2"]);
  await witness.stop();
  const checked = await applied(`set d1 ${DESCRIPTION} --check state --witness d2 ${AT_ONCE}`);
  expect(checked).toMatchObject({
    state: "aborted",
    reason: expect.stringContaining("unreadable before the change: witness d2"),
  });
  expect(writesTo(device)).toEqual([]);
  const reported = await applied(`set d1 ${DESCRIPTION} --witness d2 ${AT_ONCE}`);
  expect(reported.state).toBe("applied");
  expect(await shown(reported)).toContain("witness d2 before and after: not compared");
  expect((await cli.tenure(`set d1 ${WRONG_AS} --witness nobody`)).text).toContain(
    "witness nobody: there is no such device",
  );
});

const WRITTEN = { while: { path: `/openconfig-interfaces:${PORT.slice(1)}/config/description`, value: "uplink" } };

// A neighbor's first login is before the write, and each read of it tries twice.
it.for([
  ["a neighbor misses one read", 1, "login", [2, 3], "applied"],
  ["a neighbor misses three reads", 1, "login", [2, 3, 4, 5, 6, 7], "aborted"],
  ["the changed device misses one login", 0, "login", [2], "applied"],
  ["the changed device ends one read", 0, "get", [2], "applied"],
])("reads again after the settling time if %s", async ([, index, operation, occurrences, state]) => {
  const names = [1, 2].map((number) => `blink-${operation}${occurrences.length}-${number}`);
  const devices = await routers(names);
  const plan = await cli.plan(`set ${names[0]} ${DESCRIPTION} --check state --witness ${names[1]} ${AT_ONCE}`);
  const drop = (occurrence) =>
    fault(
      operation,
      { kind: "drop-session", when: "before" },
      { id: `drop${occurrence}`, occurrence, ...(index === 0 && WRITTEN) },
    );
  devices[index].setFaults(occurrences.map(drop));
  expect((await site.apply(plan)).state).toBe(state);
});

it.for([
  ["two reads", [2, 3], "applied"],
  ["three reads", [2, 3, 4], "aborted"],
])("a BGP check alone counts failed reads too: %s", async ([, occurrences, state]) => {
  const names = [1, 2].map((number) => `alone${occurrences.length}-${number}`);
  const [device] = await routers(names);
  const plan = await cli.plan(`set ${names[0]} ${DESCRIPTION} --check bgp ${AT_ONCE}`);
  const action = { kind: "drop-session", when: "before" };
  device.setFaults(
    occurrences.map((occurrence) => fault("login", action, { id: `d${occurrence}`, occurrence, ...WRITTEN })),
  );
  expect((await site.apply(plan)).state).toBe(state);
});

it("compares again after the wait of a rollout, and stops it at a loss", async () => {
  const [first, peer, second] = await routers(["e1", "peer1", "e3", "peer3"]);
  const made = await cli.plan(
    `set e* ${DESCRIPTION} --policy per-device --canary 1 --batch-wait 5s --check state ${AT_ONCE}`,
  );
  await site.approve(made);
  await site.planWhen(made.plan, ({ outcomes }) => outcomes.length > 0);
  await peer.stop();
  const plan = await site.planWhen(made.plan, ({ state }) => state !== "applying");
  expect(plan).toMatchObject({
    state: "partial",
    reason: expect.stringContaining("state check failed after the wait: e1: BGP session"),
  });
  expect(await shown(plan)).toContain("state before and after the batch wait: 1 difference");
  expect(first.configXml("running")).toContain("uplink");
  expect(writesTo(second)).toEqual([]);
});

it("compares again between late devices, and stops them at a loss", async () => {
  const [, , second, peer, third] = await routers(["late1", "outer1", "late2", "outer2", "late3", "outer3"]);
  for (const device of [second, third]) await device.setNetwork("unreachable");
  const made = await cli.plan(
    `set late* ${DESCRIPTION} --policy per-device --batch-size 1 --batch-wait 10m --check state ${AT_ONCE}`,
  );
  await site.api.post(`/plans/${made.plan}/approve`, { digest: made.digest });
  await site.planWhen(made.plan, ({ state }) => state === "partial");
  const owed = (text) =>
    eventually(text, async () => (await site.status()).owed?.find(({ message }) => message.includes(text)), SLOWLY);
  for (const device of [second, third]) await device.setNetwork("reachable");
  await site.drift(["late2", "late3"]);
  await eventually("both plans", async () => (await site.api.get("/plans", { state: "waiting" }))[1], SLOWLY);
  onTestFinished(() => shiftClock(0));
  shiftClock(660_000);
  await site.planWhen(made.plan, ({ outcomes }) => outcomes.filter(({ kind }) => kind === "applied").length === 2);
  expect(await shown(made)).toContain("state before and after the batch wait: no difference");
  await peer.stop();
  shiftClock(1_320_000);
  const late = (await site.api.get("/plans", { state: "waiting" })).find(({ follows }) => follows === made.plan);
  const spoiled = await eventually(
    "the report",
    async () => (await site.status()).spoiled?.find(({ plan }) => plan === late.plan),
    SLOWLY,
  );
  expect(spoiled.message).toContain("the state check of late2 failed after the wait");
  expect(await owed("needs an approval")).toMatchObject({ device: "late3", state: "blocked" });
  expect(writesTo(third)).toEqual([]);
});

it.for([
  ["--report-state", 30, 1, "applied", /batch wait: not compared\s+not compared: .*\(it did not answer in time\)/u],
  ["--check state", 120, 2, "applied", /batch wait: no difference/u],
  ["--check state", 120, 3, "partial", /batch wait: not compared\s+not compared: .*\(it did not answer in time\)/u],
])("with %s, a device gets %i s for each read after a rollout's wait; if it misses %i, the plan is %s", async (row) => {
  const [option, seconds, missed, state, text] = row;
  const prefix = `slow${missed}-`;
  const [first] = await routers([`${prefix}1`, `${prefix}2`]);
  const made = await cli.plan(
    `set ${prefix}* ${DESCRIPTION} --policy per-device --canary 1 --batch-wait 10m ${option} ${AT_ONCE}`,
  );
  await site.approve(made);
  await site.planWhen(made.plan, ({ outcomes }) => outcomes.length > 0);
  await site.idle();
  onTestFinished(() => shiftClock(0));
  let shiftMs = 0;
  const pass = (ms) => {
    shiftClock((shiftMs += ms));
    site.fireDueTimers();
  };
  const holds = Array.from({ length: missed }, (_, at) => ({ id: `hold${at}`, occurrence: at + 1 }));
  first.setFaults(holds.map((each) => fault("get", { kind: "hold", when: "before" }, each)));
  pass(601_000);
  for (const { id } of holds) {
    await eventually("the read", () => first.heldBy(id) > 0 || undefined);
    pass(seconds * 1000);
  }
  const plan = await site.planWhen(made.plan, (each) => each.state !== "applying");
  expect(plan.state).toBe(state);
  expect(await shown(plan)).toMatch(text);
});

it("takes and compares snapshots, and never takes an unread device for unchanged", async () => {
  const [, peer] = await routers(["f1", "f2"]);
  const text = await cli.ok("state snapshot f* --json");
  const file = join(site.folder, "before.json");
  await writeFile(file, text);
  const { snapshot } = JSON.parse(text);
  expect(await cli.ok(`state diff ${snapshot}`)).toContain("f1: no difference in interfaces, BGP");
  await cli.ok(`state diff ${file} ${file}`);
  await peer.stop();
  const { code, out } = await cli.tenure(`state diff ${file}`);
  expect(code).toBe(3);
  expect(out).toMatch(/lost: BGP session 192\.0\.2\.2: established[^]*f2: not compared/u);
  expect(out.trimEnd().split("\n").at(-1)).toBe(
    "1 difference on f1. The comparison is incomplete: could not read interfaces, BGP on f2.",
  );
  expect((await cli.tenure("state diff o-unknown")).text).toContain("there is no snapshot o-unknown");
  expect((await cli.tenure("state diff @", "{}")).text).toContain("invalid state snapshot");
});

it("keeps both reads of a plan through a prune and a restore, and drops those of an old snapshot", async () => {
  await routers(["k1", "k2"]);
  const start = new Date().toISOString();
  const { snapshot } = JSON.parse(await cli.ok("state snapshot --devices k1 --json"));
  const plan = await applied(`set k1 ${WRONG_AS} --no-check --witness k2 ${AT_ONCE}`);
  const text = await shown(plan);
  const expectReads = async () => {
    expect(await shown(plan)).toBe(text);
    expect(plan.outcomes[0].state).toHaveLength(2);
    for (const { before, after } of plan.outcomes[0].state)
      expect((await cli.tenure(`state diff ${before} ${after}`)).out).toContain("lost: BGP session");
    await cli.ok("admin check");
  };

  // A prune keeps all young documents.
  const documents = join(site.folder, "documents");
  for (const name of await readdir(documents, { recursive: true })) await utimes(join(documents, name), 0, 0);
  await cli.ok(["history", "prune", "--before", start, "--yes"]);
  await expectReads();
  expect((await cli.tenure(`state diff ${snapshot}`)).text).toContain("no longer kept");

  const from = `${site.folder}-backup`;
  onTestFinished(() => rm(from, { recursive: true }));
  await cli.ok(["admin", "backup", from]);
  await site.worker().shutDown();
  for (const name of ["journal", "graph", "locks", "documents"]) await rm(join(site.folder, name), { recursive: true });
  await restoreBackup({ from, dataFolder: site.folder, files: realFiles, clock: () => new Date() });
  await site.restart();
  await expectReads();
});

it("reads a path of devices that are named snapshot and diff", async () => {
  await routers(["snapshot", "diff"]);
  for (const name of ["snapshot", "diff"])
    expect(await cli.ok(`state ${name} /interfaces/interface/state/oper-status`)).toContain('"UP"');
  const { snapshot } = JSON.parse(await cli.ok("state snapshot --devices diff --json"));
  expect(await cli.ok(`state diff --from ${snapshot}`)).toContain("diff: no difference");
});

// Last, because the first user ends the access of the other tests.
it("refuses a witness that the submitter's role does not cover", async () => {
  await routers(["g1", "g2", "h1"]);
  await site.api.post("/users", {
    name: "local-team",
    roles: ["viewer"],
    scopedRoles: [{ role: "operator", selector: "g*" }],
  });
  const { token } = await site.api.post("/tokens", { user: "local-team" });
  const { address } = await readApiAccess(site.folder);
  const witnessedBy = (name) =>
    runInProcess(["set", "g1", ...DESCRIPTION.split(" "), "--witness", name], {
      TENURE_HOME: join(site.folder, "absent"),
      TENURE_URL: address,
      TENURE_TOKEN: token,
    });
  expect((await witnessedBy("h1")).err).toMatch(/a witness is out of scope: .*does not cover h1/su);
  expect((await witnessedBy("g2")).out).toContain("witnessed by g2");
});

/** A data directory goes back in time, while the devices and the workflows do not. */
import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { restoreBackup } from "../../graph/backup/restore-backup.ts";
import { realFiles } from "../../graph/disk/files.ts";
import { noticeLoss } from "../../graph/losses/loss-log.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { dataPaths } from "../../runtime/paths.ts";
import { fault } from "../faults/cell.ts";
import { eventually } from "../support/eventually.ts";
import { testFolder } from "../support/graph-bodies.ts";
import { interfaceXml, mtuOn, mtuService, startSite, writesTo } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

async function lab(names = ["r1", "r2", "r3"], options = {}) {
  const site = await startSite(options);
  onTestFinished(() => site.stop());
  const devices = names.length === 0 ? [] : await site.imported(names);
  const at = (...parts) => join(site.folder, ...parts);
  const replace = async (folders, fill) => {
    await site.worker().shutDown();
    for (const name of folders) await rm(at(name), { recursive: true, force: true });
    await fill();
    await site.restart();
  };
  return {
    site,
    devices,
    replace,
    put: (mtu, targets, options?) =>
      site.put(mtuService({ name: `m${mtu}`, definition: "mtu", mtu, targets }), options),
    tenure: (line) => runInProcess(line.split(" "), { TENURE_HOME: site.folder }),
    syncs: async () => (await site.status()).devices.map(({ sync }) => sync.kind),
    /** Returns the function that brings these folders back, and deletes others. */
    async snapshot(names) {
      const copy = (from, to) =>
        Promise.all(names.map((name) => cp(at(from, name), at(to, name), { recursive: true })));
      await copy("", "old");
      return (deleted = []) => replace([...names, ...deleted], () => copy("old", ""));
    },
  };
}

async function rounds(site, task, count) {
  const { address, token } = (await readApiAccess(site.folder))!;
  const succeeded = new RegExp(`task="${task}",outcome="ok"\\} (\\d+)`, "u");
  await eventually(`${count} rounds of ${task}`, async () => {
    const metrics = await fetch(`${address}/metrics`, { headers: { authorization: `Bearer ${token}` } });
    return Number(succeeded.exec(await metrics.text())?.[1]) >= count || undefined;
  });
}

const outcomesOf = ({ outcomes }) => Object.fromEntries(outcomes.map(({ name, kind }) => [name, kind]));

test("case 321: a truncated journal is reported until its loss is accepted", async () => {
  const { site, put, tenure, syncs, snapshot, replace } = await lab();
  const waiting = await put(1400, ["r3"]);
  const rewind = await snapshot(["journal"]);
  const [lost, next] = ["a".repeat(40), "b".repeat(40)];
  const applyCommit = async (commit, mtu, device) => {
    const text = mtuService({ name: `m${mtu}`, definition: "mtu", mtu, targets: [device] });
    const body = { mode: "plan", files: [{ name: "a.yaml", directory: "net", text }], directories: ["net"], commit };
    return site.apply(await site.planOf(await site.api.post("/services", body)));
  };
  const { plan } = await applyCommit({ id: lost, ancestors: [] }, 9000, "r1");
  await rewind(["locks"]);
  await replace([], () => undefined);

  const { out } = await tenure("status");
  expect(out).toMatch(/^Error: stored data was lost/u);
  expect(out).toContain("unknown: stored data was lost");
  expect(out).toContain(`lost: revision 4, on r1\n  lost: plan ${plan} became applied\n`);
  expect(await syncs()).toEqual(["unchecked", "unchecked", "unchecked"]);
  expect(await site.refusal(site.approve(waiting))).toMatchObject({ code: "data-lost" });

  expect(await tenure("store accept-loss --comment disk")).toMatchObject({ code: 0 });
  await eventually("the drift check", async () => !(await syncs()).includes("unchecked") || undefined);
  expect(await syncs()).toEqual(["drift", "in-sync", "in-sync"]);
  expect(await site.plan(waiting.plan)).toMatchObject({ state: "withdrawn", outcomes: [] });
  const audit = (await tenure("audit")).out;
  for (const entry of [/store\.loss/u, /store\.accept-loss.*disk/u, /plan\.withdrawn/u]) expect(audit).toMatch(entry);
  expect((await tenure("store accept-loss")).err).toContain("no loss of data");
  expect(await applyCommit({ id: next, ancestors: [lost] }, 1400, "r3")).toMatchObject({ state: "applied" });
  expect((await site.status()).origins).toMatchObject([{ state: "up-to-date", applied: { commit: { id: next } } }]);
});

test("case 375: a workflow shows the loss, and only a read gives a device its outcome", async () => {
  const { site, devices, put, tenure, syncs, snapshot } = await lab();
  const [, reverted, dead] = devices;
  const planned = await put(9000, ["r1", "r2", "r3"], { policy: "per-device" });
  const rewind = await snapshot(["journal", "locks", "access"]);
  await site.apply(planned);
  await site.idle();
  reverted.edit(
    interfaceXml("eth0", '<mtu xmlns:nc="urn:ietf:params:xml:ns:netconf:base:1.0" nc:operation="delete"/>'),
  );
  dead.setFaults([fault("get-config", { kind: "drop-session", when: "before" }, { occurrence: "every" })]);
  await rewind(["graph"]);

  const alert = await eventually("the alert", async () => (await site.status()).alerts[0]);
  expect(alert.details[0]).toBe(`plan ${planned.plan} is waiting in the store, but applied in Temporal`);
  await tenure("store accept-loss");
  const early = await site.planWhen(planned.plan, ({ outcomes }) => outcomes.length === 3);
  expect(outcomesOf(early)).toEqual({ r1: "applied", r2: "not-applied", r3: "unknown" });
  expect(await syncs()).toEqual(["drift", "in-sync", "unchecked"]);
  dead.setFaults([]);
  expect(await site.waitForPlan(planned.plan)).toMatchObject({ state: "partial" });
  expect(await syncs()).toEqual(["drift", "in-sync", "drift"]);
  expect(devices.map((each) => mtuOn(each))).toEqual(["9000", undefined, "9000"]);

  // Its approval is lost too.
  expect((await tenure(`plan retry ${planned.plan}`)).err).toContain("lacks approvals");
  expect(await site.api.get("/services")).toEqual([]);
});

test("a restore accepts its loss, and the open plans end by themselves", async () => {
  const { site, devices, put, tenure, syncs, replace } = await lab();
  const [waiting, applying] = [await put(1400, ["r3"]), await put(9000, ["r1"])];
  devices[0].setFaults([fault("lock", { kind: "hold", when: "before" })]);
  await site.approve(applying);
  await eventually("the lock", () => devices[0].heldBy("hold") > 0 || undefined);
  const from = `${site.folder}-backup`;
  onTestFinished(() => rm(from, { recursive: true }));
  await tenure(`backup ${from}`);
  devices[0].releaseFault("hold");
  await site.waitForPlan(applying.plan);
  devices[0].clearRpcs();
  await replace(["journal", "graph", "locks"], () =>
    restoreBackup({ from, dataFolder: site.folder, files: realFiles, clock: () => new Date(), actor: "admin1" }),
  );

  expect(await tenure(`plan cancel ${waiting.plan}`)).toMatchObject({ code: 0 });
  const ended = await site.waitForPlan(applying.plan);
  expect([ended.state, outcomesOf(ended)]).toEqual(["partial", { r1: "applied" }]);
  expect(await syncs()).toEqual(["drift", "unchecked", "unchecked"]);
  expect(await site.status()).toMatchObject({ alerts: [], openPlans: [], holders: [] });
  expect(writesTo(devices[0])).not.toContain("edit-config");
  for (const command of ["retry", "revert"])
    expect((await tenure(`plan ${command} ${applying.plan}`)).err).toContain("not in desired state");
});

test("a device test whose second round is lost does not pass, and reports the value that it left", async () => {
  const { site, tenure, snapshot } = await lab();
  const [device] = await site.imported(["direct"], { offer: { confirmedCommit: "none" } });
  const planned = await site.planOf(await site.api.post("/devices/direct/test", {}));
  const rewind = await snapshot(["journal", "locks", "access"]);
  await site.apply(planned);
  device.edit(interfaceXml("eth1", "<description>tenure-test</description>"));
  await rewind();
  await tenure("store accept-loss");
  const ended = await site.waitForPlan(planned.plan);
  expect([ended.state, outcomesOf(ended)]).toEqual(["partial", { direct: "applied" }]);
});

test("the devices are checked again when an acceptance is lost", async () => {
  const { site, put, tenure, syncs, snapshot } = await lab();
  const rewind = await snapshot(["journal"]);
  await put(1400, ["r3"]);
  await rewind();
  const rewindAgain = await snapshot(["journal", "locks", "access"]);
  await tenure("store accept-loss");
  await site.apply(await put(9000, ["r1"]));
  await rewindAgain();
  await tenure("store accept-loss");
  await expect.poll(syncs).toEqual(["drift", "in-sync", "in-sync"]);
});

test("status says whether there is a backup, and a restored server reads no device until it is resumed", async () => {
  const { site, devices, tenure, replace } = await lab(["r1"], { config: { drift: { every: "2s" } } });
  const from = `${site.folder}-backup`;
  onTestFinished(() => rm(from, { recursive: true }));
  expect((await tenure("status")).out).toContain("No backup of Tenure's own data is recorded");
  await tenure(`backup ${from}`);
  expect((await tenure("status")).out).toContain("last backup of Tenure's own data");

  const options = { from, dataFolder: site.folder, files: realFiles, clock: () => new Date(), actor: "admin1" };
  await replace(["journal", "graph", "locks"], async () => {
    await restoreBackup({ ...options, isPaused: true });
    devices[0].clearRpcs();
  });
  await rounds(site, "drift-checks", 4);
  expect(devices[0].rpcs()).toEqual([]);
  expect((await site.status()).alerts).toContainEqual(expect.objectContaining({ code: "server-paused" }));

  expect((await tenure("admin store resume")).out).toContain("in service");
  await eventually("a read", () => devices[0].rpcs()[0]);
  expect((await site.status()).alerts.map(({ code }) => code)).not.toContain("server-paused");
});

test("a restored server recovers an open transaction and makes its first backup only when it is resumed", async () => {
  const [from, directory] = [join(testFolder(), "backup"), testFolder()];
  const { site, devices, put, tenure, replace } = await lab(["r1"]);
  const backedUp = async () => (await site.status()).upkeep[0].lastSuccess;
  const applying = await put(9000, ["r1"]);
  devices[0].setFaults([fault("lock", { kind: "hold", when: "before" })]);
  await site.approve(applying);
  await eventually("the lock", () => devices[0].heldBy("hold") > 0 || undefined);
  await tenure(`backup ${from}`);
  devices[0].releaseFault("hold");
  devices[0].setFaults([]);
  await site.waitForPlan(applying.plan);

  const options = { from, dataFolder: site.folder, files: realFiles, clock: () => new Date(), actor: "admin1" };
  await replace(["journal", "graph", "locks"], async () => {
    await restoreBackup({ ...options, isPaused: true });
    const { configFile } = dataPaths(site.folder);
    const upkeep = { backup: { every: "1d", directory, keep: 2 } };
    await writeFile(configFile, JSON.stringify({ ...JSON.parse(await readFile(configFile, "utf8")), upkeep }));
    devices[0].clearRpcs();
  });
  await rounds(site, "start-recovery", 3);
  expect([devices[0].rpcs(), await backedUp()]).toEqual([[], undefined]);

  await tenure("admin store resume");
  expect(outcomesOf(await site.waitForPlan(applying.plan))).toEqual({ r1: "applied" });
  await eventually("the first backup", backedUp);
});

test.for([
  ["restore", undefined],
  ["restore", true],
  ["accept-loss", undefined],
  ["accept-loss", true],
] as const)("after %s, a revoked token works again only if tokens are kept (%s)", async ([way, keepsTokens]) => {
  const { site, tenure, snapshot, replace } = await lab([]);
  await site.api.post("/users", { name: "leaver", roles: ["operator"] });
  const issue = () => site.api.post<{ id: string; token: string }>("/tokens", { user: "leaver" });
  const works = async ({ token }) =>
    (await runInProcess(["whoami"], { TENURE_HOME: site.folder, TENURE_TOKEN: token })).code === 0;
  const old = await issue();
  const from = `${site.folder}-backup`;
  onTestFinished(() => rm(from, { recursive: true }));
  await tenure(`backup ${from}`);
  const rewind = await snapshot(["access"]);
  await tenure(`token revoke ${old.id}`);
  expect(await works(old)).toBe(false);
  if (way === "restore") {
    const options = { from, dataFolder: site.folder, files: realFiles, clock: () => new Date(), actor: "admin1" };
    await replace(["journal", "graph", "locks", "access"], () => restoreBackup({ ...options, keepsTokens }));
  } else {
    await replace([], () => noticeLoss(dataPaths(site.folder), realFiles, ["a failover"]));
    await rewind();
    const { out } = await tenure(`store accept-loss${keepsTokens ? " --keep-tokens" : ""}`);
    expect(out).toContain(keepsTokens ? "repeat their recent revocations" : "tenure token create --user NAME");
  }
  expect(await works(old)).toBe(keepsTokens === true);
  if (!keepsTokens) expect((await tenure("audit --action token.revoke")).out).toContain(`${old.id}, after a loss`);
  const renewed = await issue();
  await replace([], () => undefined);
  expect(await works(renewed)).toBe(true);
});

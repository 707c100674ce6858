/** An approved change is applied, or stays visible until a person acts on it. */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { restoreBackup } from "../../graph/backup/restore-backup.ts";
import { realFiles } from "../../graph/disk/files.ts";
import { eventually } from "../support/eventually.ts";
import { exampleModules, interfaceXml, mtuOn, startSite, writesTo } from "../support/pipeline-site.ts";
import { ETH0, procedureLab, commandsOf } from "../support/procedure-lab.ts";
import { underExactPolicy } from "../support/exact-approvals.ts";

let site, lab;
beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
  lab = procedureLab(site);
});
afterAll(() => site.stop());

const approve = ({ plan, digest }, terms = {}) => site.api.post(`/plans/${plan}/approve`, { digest, ...terms });
const statusWhen = ({ plan }, status) => site.planWhen(plan, ({ change }) => change.status === status);
const ids = (plans = []) => plans.map(({ plan }) => plan);

async function pending(prefix) {
  const devices = await site.imported([`${prefix}1`, `${prefix}2`]);
  await devices[1].setNetwork("unreachable");
  const plan = await lab.plan(`set ${prefix}* ${ETH0}/mtu 9000 --policy per-device`);
  await approve(plan);
  await site.planWhen(plan.plan, ({ state }) => state === "partial");
  return { plan, late: devices[1] };
}

test("a change that is stale at its start stays in status until it is dismissed", async () => {
  const [device] = await site.imported(["a"]);
  const plan = await lab.plan(`set a ${ETH0}/mtu 9000`);
  await underExactPolicy(site, () => approve(plan, { hold: "hold" }));
  device.edit(interfaceXml("eth1", "<description>out of band</description>"));
  await site.api.post(`/plans/${plan.plan}/apply`, {});
  await statusWhen(plan, "needs-attention");
  expect(await lab.ok("status")).toMatch(new RegExp(`need attention.*\n  ${plan.plan}: stale`, "u"));
  await eventually(
    "the event",
    async () => (await lab.ok(`audit --plan ${plan.plan}`)).includes("plan.spoiled") || undefined,
  );

  expect(await lab.ok(`plan cancel ${plan.plan}`)).toContain("is cancelled");
  expect(await site.plan(plan.plan)).toMatchObject({ state: "stale", change: { status: "cancelled" } });
  expect(await lab.ok("status")).not.toContain(plan.plan);
});

test.each([
  ["f", false, true],
  ["g", true, false],
])("the second approval for device %s in one window, lasting: %s, warns: %s", async (name, isLasting, warns) => {
  await site.imported([name]);
  const first = await lab.plan(`set ${name} ${ETH0}/mtu 9000`);
  const second = await lab.plan(`set ${name} /system/contact noc`);
  const terms = { at: "+1h", until: "+2h" };
  const approveBoth = async () => (await approve(first, terms)) && approve(second, terms);
  const { notice = "" } = await (isLasting ? approveBoth() : underExactPolicy(site, approveBoth));
  expect(new RegExp(`plan ${first.plan} is also scheduled for ${name}, .* approve them again`, "u").test(notice)).toBe(
    warns,
  );
});

test("a retry brings a dismissed change back", async () => {
  const [device] = await site.imported(["b"]);
  const plan = await lab.plan(`set b ${ETH0}/mtu 9000`);
  await device.setNetwork("unreachable");
  await site.apply(plan);
  await lab.ok(`plan cancel ${plan.plan}`);
  expect(ids((await site.status()).failedPlans)).not.toContain(plan.plan);
  await site.api.post(`/plans/${plan.plan}/retry`, {});
  await site.waitForPlan(plan.plan);
  expect(ids((await site.status()).failedPlans)).toContain(plan.plan);
});

test("a change that catches up is pending, and its cancel says what it did", async () => {
  const { plan } = await pending("c");
  const { pendingPlans, failedPlans } = await site.status();
  expect([ids(pendingPlans), ids(failedPlans).includes(plan.plan)]).toEqual([[plan.plan], false]);
  expect(commandsOf(await site.plan(plan.plan))).toEqual(["retry P", "cancel P", "revert P"]);
  expect((await site.api.get(`/plans/${plan.plan}/actions`)).cancel).toEqual({ allowed: true });
  expect(await lab.ok(`plan cancel ${plan.plan}`)).toBe(`c2 will no longer get the change of plan ${plan.plan}.\n`);
  expect(await lab.ok(`plan show ${plan.plan}`)).toMatch(/Change: cancelled by operator1 at \d{4}/u);
});

test("an import does not discard a change that is pending on its device", async () => {
  const { plan, late } = await pending("kept");
  await lab.ok("device pause kept2");
  await late.setNetwork("reachable");
  for (const options of [
    { mode: "preview", desired: "overwrite" },
    { mode: "record", desired: "overwrite" },
  ]) {
    const started = await site.api.post("/imports", { devices: ["kept1", "kept2"], empty: "refuse", ...options });
    const failed = (await site.run(started)).outcomes.filter(({ kind }) => kind === "failed");
    expect(failed).toMatchObject([{ code: "ChangePending", message: expect.stringContaining(`cancel ${plan.plan}`) }]);
  }
  expect(await lab.tenure("import kept1 kept2")).toMatchObject({
    code: 3,
    out: expect.stringMatching(/kept2 +drift/u),
  });
  await lab.ok("device resume kept2");
  await site.drift(["kept2"]);
  await statusWhen(plan, "applied");
  expect(mtuOn(late)).toBe("9000");
});

test("no import discards a pending change that new modules do not allow", async () => {
  const { plan } = await pending("unfit");
  await lab.ok("device pause unfit2");
  const modules = exampleModules().map((each) => ({
    ...each,
    text: each.text.replace("68..9216", "68..4000").replace("revision 2026-01-01", "revision 2026-02-01"),
  }));
  const upgraded = await site.start("unfit2", { modules });
  await lab.ok(`device set unfit2 --address 127.0.0.1:${upgraded.port} --host-key ${upgraded.fingerprint}`);
  const refused = { code: 1, out: expect.stringContaining(`${plan.plan}, which its new modules do not allow`) };
  expect(await lab.tenure("import unfit2")).toMatchObject(refused);
  expect(await lab.tenure("import unfit2 --keep-desired")).toMatchObject(refused);
  upgraded.edit(interfaceXml("eth1", "<description>out of band</description>"));
  expect(await lab.tenure("import unfit2")).toMatchObject(refused);
  await lab.ok(`plan cancel ${plan.plan}`);
  expect(await lab.tenure("import unfit2")).toMatchObject({
    code: 3,
    out: expect.stringMatching(/not imported; revision \d+: 0 changed, 1 removed[^]*invalid under the new modules/u),
  });
});

test("a device is imported once its pending change is cancelled", async () => {
  const { plan, late } = await pending("gone");
  await lab.ok(`plan cancel ${plan.plan}`);
  await late.setNetwork("reachable");
  expect(await site.importOf("gone2")).toMatchObject([{ kind: "imported" }]);
  expect(await site.goal("gone2")).not.toContain("9000");
});

test("every plan of a change gives its id, its plans and its runs", async () => {
  const { plan, late } = await pending("d");
  await late.setNetwork("reachable");
  await site.drift(["d2"]);
  const { change } = await site.planWhen(plan.plan, ({ state }) => state === "applied");
  expect(change).toMatchObject({
    id: plan.plan,
    status: "applied",
    plans: [{ role: "first" }, { role: "late", device: "d2", state: "applied" }],
    runs: [{ state: "partial" }, { state: "applied" }],
  });
  expect((await site.plan(change.plans[1].plan)).change).toEqual(change);
});

test("a restored backup sends no change by itself, and names the command that does", async () => {
  const { plan, late } = await pending("e");
  const from = `${site.folder}-backup`;
  onTestFinished(() => rm(from, { recursive: true }));
  await lab.ok(`backup ${from}`);
  await lab.ok(`plan cancel ${plan.plan}`);
  await site.worker().shutDown();
  for (const name of ["journal", "graph", "locks"]) await rm(join(site.folder, name), { recursive: true });
  await restoreBackup({ from, dataFolder: site.folder, files: realFiles, clock: () => new Date(), actor: "admin1" });
  await late.setNetwork("reachable");
  await site.restart();

  await site.drift(["e2"]);
  const { owed } = await site.status();
  expect(owed).toMatchObject([{ device: "e2", state: "blocked", message: expect.stringContaining("plan refresh") }]);
  expect([(await site.plan(plan.plan)).change.status, writesTo(late)]).toEqual(["needs-attention", []]);
  await site.apply(await lab.plan(`plan refresh ${plan.plan}`));
  expect(mtuOn(late)).toBe("9000");
});

/** A change is applied once it is saved, and only what was approved is saved. */
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { eventually } from "../support/eventually.ts";
import { startReceiver } from "../support/identity/webhook-receiver.ts";
import { TWO_PORTS, exampleModules, interfaceXml, mtuPath, startSite } from "../support/pipeline-site.ts";
import { UNDRAIN, drain, mtu, procedureLab } from "../support/procedure-lab.ts";
import { runInProcess } from "../support/run-cli.ts";
import { shiftClock } from "../support/shifted-clock.ts";

const WITH_STARTUP = { offer: { startup: "offered" } };
const FULL = {
  id: "full",
  operation: "save",
  occurrence: "every",
  action: { kind: "fail", tag: "operation-failed", message: "flash is full" },
};
let site, hook;

beforeAll(async () => {
  hook = await startReceiver();
  site = await startSite({ config: { webhooks: [hook.settings] } });
  site.atEnd(hook.stop);
});
afterAll(() => site.stop());

const tenure = (...argv) => runInProcess(argv, { TENURE_HOME: site.folder, TENURE_ACTOR: "anna" });
const json = async (...argv) => JSON.parse((await tenure(...argv, "--json")).out);
const jumbo = (device, ...flags) => json("set", device, mtuPath(), "9000", ...flags);
const approve = ({ plan, digest }) => tenure("approve", plan, "--digest", digest);
const changeOf = async ({ plan }) => (await site.plan(plan)).change;
const eventsOf = ({ plan }) => hook.requests.map(({ event }) => event).filter(({ data }) => data.change === plan);
const event = (plan, type) => eventually(type, () => eventsOf(plan).find((each) => each.type === type));
const driftPlan = (device, direction) => json("plan", "create", "--device", device, "--direction", direction);
const reported = async ({ plan }) => (await json("changes", "--since", "-1h")).rows.find((row) => row.plan === plan);

async function overGnmi(name, settings, initialConfigXml = TWO_PORTS) {
  const device = await site.start(name, { gnmi: {}, initialConfigXml });
  const access = { address: `127.0.0.1:${device.ports.gnmi}`, hostKey: undefined, tls: { ca: device.tls.ca } };
  await site.add({ name, provider: "gnmi", ...access, modules: exampleModules(), ...settings });
  await site.importOf(name);
  return device;
}

describe("a change whose save fails", () => {
  test("is pending everywhere, and applied once a retry succeeds", async () => {
    const [device] = await site.imported(["full"], WITH_STARTUP);
    device.setFaults([FULL]);
    const plan = await jumbo("full");
    expect(await approve(plan)).toMatchObject({ code: 5, out: expect.stringContaining("is pending: full: not saved") });
    expect(await tenure("plan", "watch", plan.plan)).toMatchObject({ code: 5 });
    expect((await tenure("changes")).out).toContain(plan.plan);
    expect(await reported(plan)).toMatchObject({ outcome: "not-saved", detail: expect.stringContaining("flash") });
    expect((await event(plan, "plan.failed")).data).toMatchObject({ status: "pending", reason: "not-saved" });
    expect(eventsOf(plan).map(({ type }) => type)).not.toContain("plan.applied");

    device.setFaults([]);
    expect((await event(plan, "plan.applied")).data).toMatchObject({ status: "applied" });
    expect(device.configXml("startup")).toContain("9000");
    expect((await tenure("changes")).out).not.toContain(plan.plan);
    expect(await reported(plan)).toMatchObject({ outcome: "applied" });
  });

  test("needs attention after the retries, until a later change is saved", async () => {
    const [device] = await site.imported(["stuck"], WITH_STARTUP);
    device.setFaults([FULL]);
    const plan = await jumbo("stuck");
    await approve(plan);
    const realNow = Date.now;
    const clock = vi.spyOn(Date, "now").mockImplementation(() => realNow() + 16 * 60_000);
    onTestFinished(() => clock.mockRestore());
    expect(await tenure("plan", "watch", plan.plan)).toMatchObject({
      code: 1,
      out: expect.stringMatching(/needs attention: stuck: not saved.*tenure device save stuck/u),
    });
    expect(await tenure("plan", "cancel", plan.plan)).toMatchObject({ code: 1 });
    clock.mockRestore();

    device.setFaults([]);
    expect(await approve(await json("set", "stuck", mtuPath("eth1"), "1400"))).toMatchObject({ code: 0 });
    expect(await changeOf(plan)).toMatchObject({ status: "applied" });
  });

  test("is applied once a user states that the device need not be saved", async () => {
    const [device] = await site.imported(["volatile"], WITH_STARTUP);
    device.setFaults([FULL]);
    const plan = await jumbo("volatile");
    await approve(plan);
    await tenure("device", "set", "volatile", "--no-save");
    expect(await changeOf(plan)).toMatchObject({ status: "applied" });
    expect((await site.show("volatile")).attention).toBeUndefined();
    await event(plan, "plan.applied");
    expect((await tenure("audit")).out).toContain("plan.save-waived");

    const next = await approve(await json("set", "volatile", mtuPath("eth1"), "1400"));
    expect(next).toMatchObject({ code: 0, out: expect.not.stringContaining("saving is off") });
    expect((await site.show("volatile")).attention).toBeUndefined();
  });

  async function lostInReboot(name) {
    const [device] = await site.imported([name], WITH_STARTUP);
    device.setFaults([FULL]);
    const plan = await jumbo(name);
    await approve(plan);
    await device.reboot();
    return { device, plan };
  }

  test("is not applied by a later save once a reboot has lost it", async () => {
    const { device, plan } = await lostInReboot("rebooted");
    const other = await json("set", "rebooted", mtuPath("eth1"), "1400");
    device.setFaults([]);
    expect(await approve(other)).toMatchObject({ code: 0 });
    expect(await changeOf(plan)).toMatchObject({
      status: "needs-attention",
      reason: expect.stringMatching(/lost the change before/u),
    });

    // It is back, but still not saved.
    device.setFaults([FULL]);
    await approve(await driftPlan("rebooted", "enforce"));
    expect(await changeOf(plan)).toMatchObject({ status: "pending" });
    expect(eventsOf(plan).map(({ type }) => type)).not.toContain("plan.applied");
    device.setFaults([]);
    await tenure("device", "save", "rebooted");
    expect(await changeOf(plan)).toMatchObject({ status: "applied" });
  });

  test("is not applied if it is lost, and typed again after a later save", async () => {
    const { device, plan } = await lostInReboot("retyped");
    const other = await json("set", "retyped", mtuPath("eth1"), "1400");
    device.setFaults([]);
    await approve(other);
    device.edit(interfaceXml("eth0", "<mtu>9000</mtu>"));
    await site.drift(["retyped"]);
    expect(await changeOf(plan)).toMatchObject({ status: "needs-attention" });
    await tenure("device", "save", "retyped");
    expect(await changeOf(plan)).toMatchObject({ status: "applied" });
  });

  test.for(["accepted", "imported"])("is cancelled once its loss is %s", async (name) => {
    const { plan } = await lostInReboot(name);
    if (name === "accepted") await approve(await driftPlan(name, "accept"));
    else await site.importOf(name);
    expect(await changeOf(plan)).toMatchObject({
      status: "cancelled",
      reason: expect.stringContaining(name === "accepted" ? "did not keep it" : "no longer have it"),
    });
  });

  test.for([
    ["drops it", "released", "2026-02-01", "mtu", "no longer"],
    ["cannot express it", "renamed", "2026-03-01", "frame-size", "do not show whether it kept the change"],
  ])("is cancelled once an import from a new release %s", async ([, name, revision, leaf, reason]) => {
    const { plan } = await lostInReboot(name);
    const modules = exampleModules().map((each) => ({
      ...each,
      text: each.text.replace("revision 2026-01-01", `revision ${revision}`).replaceAll(/\bmtu\b/gu, leaf),
    }));
    const initialConfigXml = TWO_PORTS.replaceAll("mtu>", `${leaf}>`);
    const { port, fingerprint } = await site.start(name, { ...WITH_STARTUP, modules, initialConfigXml });
    await tenure("device", "set", name, "--address", `127.0.0.1:${port}`, "--host-key", fingerprint);
    expect(await tenure("import", name, "--overwrite-desired")).toMatchObject({ code: 0 });
    expect(await tenure("device", "save", name)).toMatchObject({ code: 0 });
    expect(await changeOf(plan)).toMatchObject({ status: "cancelled", reason: expect.stringContaining(reason) });
  });

  test("in a step of a procedure is announced as applied only after the save", async () => {
    const [device] = await site.imported(["step"], WITH_STARTUP);
    device.setFaults([FULL]);
    const plan = await procedureLab(site).create({ steps: [drain("step"), mtu("step"), UNDRAIN] });
    await approve(plan);
    const ofProcedure = (type) => eventsOf(plan).find((each) => each.type === type && each.data.plan === plan.plan);
    await eventually("the end of the procedure", () => ofProcedure("plan.failed"));
    expect(eventsOf(plan).map(({ type }) => type)).not.toContain("plan.applied");
    device.setFaults([]);
    await tenure("device", "save", "step");
    expect((await eventually("the save", () => ofProcedure("plan.applied"))).data.status).toBe("applied");
  });

  test("stays open on a device that got it through another plan, until that is saved", async () => {
    const [, device] = await site.imported(["prompt", "tardy"], WITH_STARTUP);
    const plan = await jumbo("prompt,tardy", "--policy", "per-device");
    device.setFaults([{ ...FULL, operation: "edit-config" }]);
    await approve(plan);
    expect(await site.plan(plan.plan)).toMatchObject({ state: "partial" });
    device.setFaults([FULL]);
    await approve(await driftPlan("tardy", "enforce"));
    expect(await changeOf(plan)).toMatchObject({
      status: "pending",
      reason: expect.stringMatching(/tardy: not saved/u),
    });
    device.setFaults([]);
    await tenure("device", "save", "tardy");
    expect(await changeOf(plan)).toMatchObject({ status: "applied" });
  });
});

describe("a change that is already on the device", () => {
  const JUMBO = interfaceXml("eth0", "<mtu>9000</mtu>");

  test("is saved, with the drift that its review lists", async () => {
    const [device] = await site.imported(["typed"], WITH_STARTUP);
    device.edit(JUMBO);
    device.edit(interfaceXml("eth1", "<description>trial</description>"));
    const plan = await jumbo("typed");
    expect((await tenure("plan", "show", plan.plan)).out).toContain("also saves the out-of-band changes");
    expect(await approve(plan)).toMatchObject({ code: 0 });
    expect(device.configXml("startup")).toContain("9000");
  });

  test("is saved beside other devices", async () => {
    const [device] = await site.imported(["ahead", "behind"], WITH_STARTUP);
    const [lasting] = await site.imported(["committing"], { offer: { startup: "none" } });
    for (const each of [device, lasting]) each.edit(JUMBO);
    expect(await approve(await jumbo("ahead,behind,committing"))).toMatchObject({ code: 0 });
    expect(device.configXml("startup")).toContain("9000");
  });

  test("is pending while its save fails, and applied by a retry", async () => {
    const [device] = await site.imported(["crammed"], WITH_STARTUP);
    device.edit(JUMBO);
    device.setFaults([FULL]);
    const plan = await jumbo("crammed");
    expect(await approve(plan)).toMatchObject({ code: 5, out: expect.stringContaining("flash is full") });
    device.setFaults([]);
    await event(plan, "plan.applied");
    expect(device.configXml("startup")).toContain("9000");
  });
});

describe("drift", () => {
  const SAVED_TOO = "also saves the out-of-band changes";
  const drift = (device, text) => device.edit(interfaceXml("eth1", `<description>${text}</description>`));
  const settled = (plan, status) =>
    eventually(status, async () => (await changeOf(plan)).status === status || undefined);

  test("is saved if the review has said so, also by a retry", async () => {
    const [device] = await site.imported(["listed"], WITH_STARTUP);
    drift(device, "trial");
    device.setFaults([{ ...FULL, occurrence: 1 }]);
    const plan = await jumbo("listed");
    expect((await tenure("plan", "show", plan.plan)).out).toContain(SAVED_TOO);
    await approve(plan);
    await settled(plan, "applied");
    expect(device.configXml("startup")).toMatch(/9000[^]*trial/u);
  });

  test("needs no approval on a device that saves each commit", async () => {
    const [device] = await site.imported(["lasting"], { offer: { startup: "none" } });
    drift(device, "trial");
    const plan = await jumbo("lasting");
    expect((await tenure("plan", "show", plan.plan)).out).not.toContain(SAVED_TOO);
    drift(device, "other");
    expect(await approve(plan)).toMatchObject({ code: 0 });
  });

  test.for([
    ["planned again", []],
    ["allowed", ["--allow-unrelated"]],
  ])("that is new since the review is not saved when the change is %s, until it is accepted", async ([how, flags]) => {
    const name = how.replace(" ", "-");
    const [device] = await site.imported([name], WITH_STARTUP);
    drift(device, "reviewed");
    const plan = await jumbo(name, ...flags);
    drift(device, "trial");
    expect(await approve(plan)).toMatchObject({ code: 1, out: expect.stringContaining("drift that nobody approved") });
    expect(await changeOf(plan)).toMatchObject({ status: "needs-attention" });
    expect(await tenure("device", "save", name)).toMatchObject({ code: 1 });
    expect(device.configXml("running")).toContain("9000");
    expect(device.configXml("startup")).not.toMatch(/9000|trial/u);

    await approve(await json("plan", "create", "--device", name, "--direction", "accept"));
    expect(await tenure("device", "save", name)).toMatchObject({ code: 0 });
    expect(device.configXml("startup")).toMatch(/9000[^]*trial/u);
    expect(await changeOf(plan)).toMatchObject({ status: "applied" });
  });

  test.for([
    ["replanned", []],
    ["tolerant", ["--allow-unrelated"]],
  ])("that was reviewed is saved by the %s change after another plan", async ([name, flags]) => {
    const [device] = await site.imported([name], WITH_STARTUP);
    drift(device, "trial");
    const plan = await jumbo(name, ...flags);
    await approve(await json("set", name, mtuPath("eth1"), "1400"));
    expect(await approve(plan)).toMatchObject({ code: 0 });
    expect(device.configXml("startup")).toContain("9000");
  });

  test("is not covered by an approval of the plan before it", async () => {
    const [device] = await site.imported(["unseen"], WITH_STARTUP);
    const first = await jumbo("unseen");
    drift(device, "trial");
    const { plan } = await json("plan", "refresh", first.plan);
    await site.api.post(`/plans/${plan}/approve`, { digest: first.digest });
    await settled({ plan }, "needs-attention");
    expect(device.configXml("running")).toContain("9000");
    expect(device.configXml("startup")).not.toContain("trial");
  });

  test("in an unmanaged node is covered only with the content that was reviewed", async () => {
    const text = `module box { namespace "urn:box"; prefix b; container box {
      leaf place { type string; } leaf owner { type string; }
      list mirror { key url; leaf url { type string; } leaf rank { type uint8; } } } }`;
    const ranked = (rank) =>
      `<box xmlns="urn:box"><owner>ops</owner><mirror><url>ftp://ops:secret@example.net</url><rank>${rank}</rank></mirror></box>`;
    const options = { ...WITH_STARTUP, modules: [{ name: "box.yang", text }], initialConfigXml: ranked(1) };
    const [device] = await site.imported(["boxed"], options);
    device.edit(ranked(2));
    const first = await json("set", "boxed", "/box:box/place", "attic");
    device.edit(ranked(3));
    const { plan } = await json("plan", "refresh", first.plan);
    await site.api.post(`/plans/${plan}/approve`, { digest: first.digest });
    await settled({ plan }, "needs-attention");
    expect(device.configXml("running")).toContain("attic");
    expect(device.configXml("startup")).toContain("<rank>1</rank>");
  });

  test("is not a change that Tenure has yet to send", async () => {
    const [, device] = await site.imported(["sent", "unsent"], WITH_STARTUP);
    const plan = await jumbo("sent,unsent", "--policy", "per-device");
    device.setFaults([{ ...FULL, operation: "edit-config" }]);
    await approve(plan);
    expect(device.configXml("running")).not.toContain("9000");
    expect(await tenure("device", "save", "unsent")).toMatchObject({ code: 0 });
    device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
    expect(await tenure("device", "save", "unsent")).toMatchObject({ code: 1 });
  });

  test("that appears before a retry is not saved by it", async () => {
    const [device] = await site.imported(["retried"], WITH_STARTUP);
    device.setFaults([FULL]);
    const plan = await jumbo("retried");
    await approve(plan);
    drift(device, "trial");
    device.setFaults([]);
    await settled(plan, "needs-attention");
    expect(device.configXml("startup")).not.toContain("trial");
  });

  test("that the review of a procedure listed is saved by its steps", async () => {
    const [device] = await site.imported(["stepped"], WITH_STARTUP);
    drift(device, "trial");
    const plan = await procedureLab(site).create({ steps: [drain("stepped"), mtu("stepped"), UNDRAIN] });
    expect((await tenure("plan", "show", plan.plan)).out).toContain(SAVED_TOO);
    expect(await approve(plan)).toMatchObject({ code: 0 });
    expect(device.state().saved).toBe(true);
  });

  test("that the review of a device test listed is saved by both of its saves", async () => {
    const [device] = await site.imported(["tested"], { offer: { startup: "offered", confirmedCommit: "none" } });
    drift(device, "trial");
    const plan = await json("device", "test", "tested");
    expect((await tenure("plan", "show", plan.plan)).out).toContain(SAVED_TOO);
    expect(await site.apply(plan)).toMatchObject({ state: "applied" });
    expect([device.state().saved, (await site.show("tested")).attention]).toEqual([true, undefined]);
  });

  test("makes device save refuse, and marks no device as not saved", async () => {
    const [device] = await site.imported(["manual"], WITH_STARTUP);
    drift(device, "trial");
    expect(await tenure("device", "save", "manual")).toMatchObject({
      code: 1,
      err: expect.stringContaining("tenure drift manual"),
    });
    expect([device.state().saved, (await site.show("manual")).attention]).toEqual([false, undefined]);
  });
});

describe("a device without a way to save", () => {
  test("takes a change only once a user has stated that it need not be saved", async () => {
    const device = await overGnmi("unstated", { save: undefined });
    const refused = { code: 1, err: expect.stringContaining("tenure device set unstated --no-save") };
    expect(await tenure("set", "unstated", mtuPath(), "9000")).toMatchObject(refused);
    device.edit(interfaceXml("eth1", "<mtu>1400</mtu>"));
    expect(await tenure("set", "unstated", mtuPath("eth1"), "1400")).toMatchObject(refused);
    await site.imported(["beside"]);
    await device.setNetwork("unreachable");
    expect(await tenure("set", "unstated,beside", mtuPath(), "9000", "--policy", "per-device")).toMatchObject(refused);
    await device.setNetwork("reachable");
    await tenure("device", "set", "unstated", "--no-save");
    const applied = await approve(await jumbo("unstated"));
    expect(applied).toMatchObject({ code: 0, out: expect.not.stringContaining("no save method") });
    expect((await site.show("unstated")).attention).toBeUndefined();
  });

  test("still gets an open change, also when that is planned again", async () => {
    const device = await overGnmi("open", { save: false });
    const plan = await jumbo("open");
    await tenure("device", "set", "open", "--save");
    device.edit(interfaceXml("eth1", "<description>trial</description>"));
    expect(await approve(plan)).toMatchObject({ code: 0 });
    expect(device.configXml("running")).toContain("9000");
  });
});

test("a change needs attention while a device that ignored its confirm lacks it", async () => {
  const names = ["deaf", "edited", "undone-later"];
  const initialConfigXml = interfaceXml("eth0", "<type>ethernet</type><mtu>1400</mtu>");
  // Over NETCONF, a lock would show that the commit is still pending.
  const deaf = await overGnmi("deaf", { providerOptions: { commitConfirmed: "true" } }, initialConfigXml);
  const [edited, undoneLater] = await site.imported(names.slice(1), { initialConfigXml });
  deaf.setFaults([{ id: "deaf", operation: "confirm", occurrence: 1, action: { kind: "ignore" } }]);
  const plans = [];
  for (const name of names) plans.push(await jumbo(name));
  for (const plan of plans)
    expect(await approve(plan)).toMatchObject({ code: 0, out: expect.stringContaining("is applied") });
  const statuses = () => Promise.all(plans.map(async (plan) => (await changeOf(plan)).status));
  deaf.setFaults([]);
  deaf.fireTimer();
  edited.edit(interfaceXml("eth0", "<mtu>2000</mtu>"));

  shiftClock(3_600_000);
  onTestFinished(() => shiftClock(0));
  await site.drift(names);
  undoneLater.edit(initialConfigXml);
  await site.drift(names);
  expect(await statuses()).toEqual(["needs-attention", "applied", "applied"]);
  expect((await tenure("changes")).out).toContain(plans[0].plan);
  expect((await event(plans[0], "plan.spoiled")).data.cause).toContain("deaf: it has lost the change");

  await approve(await json("plan", "create", "--device", "deaf", "--direction", "enforce"));
  expect(await statuses()).toEqual(["applied", "applied", "applied"]);
});

test("a device is read after the timer of a change without a check, and the others are not", async () => {
  const own = await startSite({ config: { drift: { every: "24h" } } });
  onTestFinished(() => own.stop());
  const [idle, changed] = await own.imported(["idle", "changed"]);
  const argv = ["set", "changed", mtuPath(), "9000", "--no-check", "--json"];
  const { plan } = await own.apply(JSON.parse((await runInProcess(argv, { TENURE_HOME: own.folder })).out));
  changed.edit(`<interfaces xmlns="urn:tenure:demo:interfaces"><interface><name>eth0</name>
    <mtu xmlns:nc="urn:ietf:params:xml:ns:netconf:base:1.0" nc:operation="delete"/></interface></interfaces>`);
  idle.clearRpcs();

  const ROUND_MS = 2 * 3_600_000;
  const realNow = performance.now.bind(performance);
  const clock = vi.spyOn(performance, "now").mockImplementation(() => realNow() + ROUND_MS);
  shiftClock(ROUND_MS);
  onTestFinished(() => {
    clock.mockRestore();
    shiftClock(0);
  });
  await own.planWhen(plan, ({ change }) => change.status === "needs-attention");
  expect(idle.rpcs()).toEqual([]);
});

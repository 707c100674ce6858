/** What happens to a stopped procedure, and to its devices, when other plans follow it. */
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { Activity } from "../support/engine/activity.ts";
import { interfaceXml, startSite } from "../support/pipeline-site.ts";
import {
  CONFIRM,
  ETH0,
  UNDRAIN,
  commandsOf,
  drain,
  historyOf,
  mtu,
  portOf,
  procedureLab,
  refuseMtu,
  statesOf,
} from "../support/procedure-lab.ts";

let site, lab;
beforeAll(async () => {
  site = await startSite({ transaction: { confirmWindow: 600 } });
  lab = procedureLab(site);
});
afterAll(() => site.stop());

const onEach = (each, ...steps) => ({ each, checkEach: false, steps });

/** The device is drained and has its MTU. */
async function stoppedAfterChange(name) {
  const [device] = await site.imported([name]);
  const plan = await lab.untilPause({ steps: [drain(name), mtu(name), CONFIRM, UNDRAIN] });
  return [device, await lab.cancel(plan)];
}

test("while a stopped procedure has left a device drained, no other drains its partner", async () => {
  const [first, second] = await site.imported(["a1", "a2"]);
  const fields = onEach(["a1", "a2"], drain(), CONFIRM, mtu(), UNDRAIN);
  const stopped = await lab.cancel(await lab.untilPause(fields));
  expect(await lab.refusal(fields)).toContain("step 1 (drain) on a1 changes nothing");
  const other = await lab.create({ steps: [drain("a2"), mtu("a1"), UNDRAIN] });
  expect(await site.approve(other)).toMatchObject({ state: "held", waitsFor: expect.stringContaining(stopped.plan) });
  expect([portOf(first), portOf(second)]).toEqual(["drained -", "- -"]);
  await site.api.post(`/plans/${other.plan}/cancel`, {});
});

test("a procedure whose change was undone goes only back", async () => {
  const [device, plan] = await stoppedAfterChange("undone");
  await lab.apply(`plan revert ${plan.plan}-2`);
  expect(await site.refusal(lab.resume(plan))).toMatchObject({ message: expect.stringContaining("undone step 2") });
  expect((await lab.tenure(`plan refresh ${plan.plan}`)).text).toContain("undone step 2");
  expect([(await lab.resume(plan, { back: true })).state, portOf(device)]).toEqual(["aborted", "- -"]);
});

test("a step may overwrite an earlier one, and the procedure still continues", async () => {
  const [device] = await site.imported(["twice"]);
  const again = { ...mtu("twice", 9100), name: "again" };
  const plan = await lab.untilPause({ steps: [mtu("twice"), again, CONFIRM] });
  await lab.cancel(plan);
  await site.api.post(`/plans/${plan.plan}/continue`, {});
  expect([(await lab.resume(await lab.paused(plan))).state, portOf(device)]).toEqual(["applied", "- 9100"]);
});

test("the way back does not revert a change on a device that carries traffic again", async () => {
  const [device, plan] = await stoppedAfterChange("traffic");
  await lab.apply(`plan revert ${plan.plan}-1`);
  const ended = await lab.resume(plan, { back: true });
  expect([ended.reason, portOf(device)]).toEqual([expect.stringContaining("no longer has the change"), "- 9000"]);
});

test("a drain that has lost one of its nodes does not cover the next change", async () => {
  const [device] = await site.imported(["half"]);
  const port = (name) => `<interface><name>${name}</name><description>drained</description></interface>`;
  const text = `<interfaces xmlns="urn:tenure:demo:interfaces">${port("eth0")}${port("eth1")}</interfaces>`;
  const steps = [{ name: "drain", load: { device: "half", file: "drain.xml" } }, CONFIRM, mtu("half"), UNDRAIN];
  const plan = await lab.cancel(await lab.untilPause({ steps }, { "drain.xml": text }));
  await lab.apply(`delete half ${ETH0}/description`);
  await site.api.post(`/plans/${plan.plan}/continue`, {});
  const { reason } = await lab.resume(await lab.paused(plan));
  expect(reason).toContain("no longer has the change");
  expect(device.configXml("running")).not.toContain("9000");
});

test("a refresh that goes back reports the drain of the earlier procedure, which can then go back too", async () => {
  const [device] = await site.imported(["heir"]);
  const first = await lab.untilPause({ steps: [drain("heir"), CONFIRM, mtu("heir"), UNDRAIN, CONFIRM] });
  await lab.cancel(first);
  const rest = await lab.plan(`plan refresh ${first.plan}`);
  await site.approve(rest);
  await lab.paused(rest);
  await site.api.post(`/plans/${rest.plan}/continue`, {});
  await site.planWhen(rest.plan, (now) => statesOf(now) === "done,done,done,waiting");
  const ended = await lab.resume(rest, { back: true });
  expect(ended.procedure.inEffect).toMatchObject([{ label: "drain", procedure: first.plan, devices: ["heir"] }]);
  expect(commandsOf(ended)).toContain(`continue ${first.plan} --back`);
  await lab.resume(first, { back: true });
  expect(portOf(device)).toBe("- -");
});

test("the revert of a stopped refresh ends the drain of the earlier procedure", async () => {
  const [device] = await site.imported(["rest"]);
  const first = await lab.untilPause({ steps: [drain("rest"), CONFIRM, mtu("rest"), CONFIRM, UNDRAIN] });
  await lab.cancel(first);
  const rest = await lab.plan(`plan refresh ${first.plan}`);
  await site.approve(rest);
  await lab.paused(rest);
  await site.api.post(`/plans/${rest.plan}/continue`, {});
  await site.planWhen(rest.plan, (now) => statesOf(now) === "done,done,waiting,pending");
  await lab.cancel(rest);
  await lab.apply(`plan revert ${rest.plan}`);
  expect(historyOf(device)).toEqual(["drained -", "drained 9000", "drained -", "- -"]);
});

test("the finished rounds of a procedure can be reverted once after a refresh has finished the others", async () => {
  const devices = await site.imported(["b1", "b2"]);
  const first = await lab.untilPause(onEach(["b1", "b2"], drain(), CONFIRM, mtu(), UNDRAIN, { wait: "1s" }));
  await site.api.post(`/plans/${first.plan}/continue`, {});
  await site.planWhen(first.plan, (now) => now.procedure.device === "b2" && statesOf(now).includes("waiting"));
  await lab.cancel(first);
  const rest = await lab.plan(`plan refresh ${first.plan}`);
  await site.approve(rest);
  await lab.resume(await lab.paused(rest));
  const revert = await lab.plan(`plan revert ${first.plan}`);
  const refreshed = await lab.plan(`plan refresh ${revert.plan}`);
  expect((await lab.tenure(`plan revert ${first.plan}`)).text).toContain(`plan ${refreshed.plan} has taken the place`);
  const { procedure } = await site.apply(refreshed);
  expect([procedure.device, procedure.steps.at(-1).label]).toEqual(["b1", "wait 1s"]);
  expect(devices.map(portOf)).toEqual(["- -", "- 9000"]);
});

/** Until the test ends, the journal gets no change of a plan's state. */
function holdPlanStates() {
  const { result } = Activity.prototype;
  const released = new Promise<void>((resolve) => onTestFinished(() => resolve()));
  const spy = vi.spyOn(Activity.prototype, "result").mockImplementation(async function (this: Activity, findWorker) {
    if (this.schedule.activityType === "recordPlanState") await released;
    return result.call(this, findWorker);
  });
  onTestFinished(() => spy.mockRestore());
}

test("advice names a refresh, also before the plan that it replaces is withdrawn", async () => {
  const [, { plan }] = await stoppedAfterChange("advice");
  const revert = await lab.plan(`plan revert ${plan}`);
  holdPlanStates();
  const refreshed = await lab.plan(`plan refresh ${revert.plan}`);
  expect((await site.plan(revert.plan)).state).toBe("waiting");
  expect((await lab.tenure(`plan revert ${plan}`)).text).toContain(`plan ${refreshed.plan} has taken the place`);
  expect((await lab.tenure("status")).text).toMatch(new RegExp(`review the plan.*${refreshed.plan}`, "u"));
});

test("a procedure does not continue after the change of a finished round was undone", async () => {
  await site.imported(["c1", "c2"]);
  const { plan } = await lab.untilPause(onEach(["c1", "c2"], CONFIRM, mtu()));
  await site.api.post(`/plans/${plan}/continue`, {});
  await site.planWhen(plan, (now) => now.procedure.device === "c2");
  await lab.cancel({ plan });
  await lab.apply(`plan revert ${plan}-1`);
  expect(await site.refusal(lab.resume({ plan }))).toMatchObject({ remedy: `tenure plan refresh ${plan}` });
});

test("a repeated confirmation cannot confirm the next step", async () => {
  await site.imported(["k1", "k2"]);
  const plan = await lab.untilPause(onEach(["k1", "k2"], CONFIRM, mtu()));
  expect(commandsOf(plan)).toEqual(["continue P --step k1:1"]);
  await lab.ok(`plan continue ${plan.plan} --step k1:1 --no-wait`);
  await lab.paused(plan);
  const { text } = await lab.tenure(`plan continue ${plan.plan} --step k1:1`);
  expect(text).toContain("waits for the confirmation of step k2:1");
  expect((await lab.tenure(`plan continue ${plan.plan}`)).text).toContain(`continue ${plan.plan} --step k2:1`);
  expect(await lab.resume(plan, { step: "k2:1" })).toMatchObject({ state: "applied" });
});

test("the command that continues a stopped procedure confirms nothing when it is repeated", async () => {
  await site.imported(["repeated"]);
  const plan = await lab.cancel(await lab.untilPause({ steps: [mtu("repeated"), CONFIRM] }));
  await lab.ok(`plan continue ${plan.plan} --no-wait`);
  await lab.paused(plan);
  expect((await lab.tenure(`plan continue ${plan.plan}`)).text).toContain("Nothing was confirmed");
  expect(await lab.resume(plan)).toMatchObject({ state: "applied" });
});

test("a change is not sent while the drain of another device is gone or cannot be read", async () => {
  const [peer, device] = await site.imported(["peer", "own"]);
  const plan = await lab.untilPause({ steps: [drain("peer"), CONFIRM, mtu("own"), UNDRAIN] });
  peer.edit(interfaceXml("eth0", "<description>up</description>"));
  expect((await lab.resume(plan)).reason).toContain(`peer no longer has the change of plan ${plan.plan}-1`);
  peer.edit(interfaceXml("eth0", "<description>drained</description>"));
  await peer.setNetwork("unreachable");
  expect((await lab.resume(plan)).reason).toContain("temporary change of peer, which could not be read");
  expect(portOf(device)).toBe("- -");
  await peer.setNetwork("reachable");
  peer.edit(interfaceXml("eth1", "<description>unrelated</description>"));
  expect([(await lab.resume(plan)).state, portOf(device), portOf(peer)]).toEqual(["applied", "- 9000", "- -"]);
});

test("an undrain that is imported while a step waits for an approval stops that step", async () => {
  const [peer, device] = await site.imported(["taken", "relies"]);
  const plan = await lab.untilPause({ steps: [drain("taken"), CONFIRM, mtu("relies"), UNDRAIN] });
  device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  await site.api.post(`/plans/${plan.plan}/continue`, {});
  const { procedure } = await lab.paused(plan);
  peer.edit(interfaceXml("eth0", "<description>up</description>"));
  await lab.ok("import taken --overwrite-desired");
  await site.approve(await site.plan(procedure.steps[2].plan));
  const { reason } = await site.waitForPlan(plan.plan);
  expect([reason, portOf(device)]).toEqual([expect.stringContaining("taken no longer has the change"), "- 1400"]);
});

test("an undrain is not an unrelated change for a step that waits for an approval", async () => {
  const [device] = await site.imported(["lenient"]);
  const steps = [drain("lenient"), CONFIRM, mtu("lenient"), UNDRAIN];
  const plan = await lab.create({ steps }, {}, "--allow-unrelated");
  await site.approve(plan);
  await lab.paused(plan);
  device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  await site.api.post(`/plans/${plan.plan}/continue`, {});
  const { procedure } = await lab.paused(plan);
  device.edit(interfaceXml("eth0", "<description>up</description>"));
  await site.approve(await site.plan(procedure.steps[2].plan));
  const { reason } = await site.waitForPlan(plan.plan);
  expect([reason, portOf(device)]).toEqual([expect.stringContaining("no longer has the change"), "- 1400"]);
});

test("a failed step stays listed as failed after the way back", async () => {
  const [device] = await site.imported(["listed"]);
  const plan = await lab.create({ steps: [drain("listed"), mtu("listed"), UNDRAIN] });
  refuseMtu(device);
  await site.apply(plan);
  const ended = await lab.resume(plan, { back: true });
  expect([ended.state, statesOf(ended)]).toEqual(["aborted", "reverted,failed,pending"]);
});

test("a retry does not confirm a step", async () => {
  await site.imported(["retry"]);
  const { plan } = await lab.untilPause({ steps: [CONFIRM, mtu("retry")] });
  expect(await site.refusal(site.api.post(`/plans/${plan}/retry`, {}))).toMatchObject({ code: "wrong-state" });
  expect(statesOf(await site.plan(plan))).toBe("waiting,pending");
});

test("each step runs once, also if every activity of a procedure is delivered three times", async () => {
  const [device] = await site.imported(["thrice"]);
  const { result } = Activity.prototype;
  const repeated = new Set();
  const spy = vi.spyOn(Activity.prototype, "result").mockImplementation(async function (this: Activity, findWorker) {
    const deliver = () => result.call(this, findWorker);
    if (!/Procedure$|^approveStep$/u.test(this.schedule.activityType)) return deliver();
    repeated.add(this.schedule.activityType);
    await Promise.all([deliver(), deliver()]);
    return deliver();
  });
  onTestFinished(() => spy.mockRestore());
  const stopped = await lab.cancel(await lab.untilPause({ steps: [drain("thrice"), mtu("thrice"), CONFIRM, UNDRAIN] }));
  const ended = await lab.resume(stopped, { back: true });
  expect([stopped.state, ended.state, repeated.size]).toEqual(["partial", "aborted", 4]);
  expect(historyOf(device)).toEqual(["drained -", "drained 9000", "drained -", "- -"]);
});

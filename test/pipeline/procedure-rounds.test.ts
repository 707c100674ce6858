/** `each`, and checks of state, on pairs of simulated routers that peer with each other. */
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { SimulatedNetwork } from "../../simulator/operational/network.ts";
import { Activity } from "../support/engine/activity.ts";
import { BGP, PORT, ROUTER_MODULES, routerXml } from "../support/health/routers.ts";
import { mtuService, startSite, writesTo } from "../support/pipeline-site.ts";
import {
  CONFIRM,
  ETH0,
  UNDRAIN,
  drain,
  historyOf,
  mtu,
  portOf,
  procedureLab,
  statesOf,
} from "../support/procedure-lab.ts";

let site, lab;
beforeAll(async () => {
  site = await startSite({ transaction: { confirmWindow: 600 } });
  lab = procedureLab(site);
});
afterAll(() => site.stop());

const CHECK = { check: "state", delay: "0s", settle: "0s" };

async function routers(...names) {
  const network = new SimulatedNetwork();
  const devices = [];
  for (const [index, name] of names.entries()) {
    const initialConfigXml = routerXml(index + 1, (index ^ 1) + 1);
    devices.push(...(await site.imported([name], { modules: ROUTER_MODULES, initialConfigXml, network })));
  }
  return devices;
}

test("each finishes one device before it starts the next, and its expressions see the device", async () => {
  const devices = await site.imported(["s10", "s2"]);
  await site.api.post("/devices/s2/metadata", { variables: { mtu: 2000 } });
  const steps = [drain(), { set: { path: `${ETH0}/mtu`, value: "${vars.mtu}" } }, CONFIRM, UNDRAIN];
  expect(await lab.refusal({ each: "s*", steps })).toMatch(/work\.yaml:\d+:\d+.*s10: `vars\.mtu`/su);
  await site.api.post("/devices/s10/metadata", { variables: { mtu: 3000 } });
  const plan = await lab.untilPause({ each: "s*", checkEach: false, steps });
  expect([plan.procedure.device, plan.procedure.notStarted, devices.map(portOf)]).toEqual([
    "s2",
    ["s10"],
    ["- -", "drained 2000"],
  ]);
  await site.api.post(`/plans/${plan.plan}/continue`, {});
  await site.planWhen(plan.plan, (now) => now.procedure.device === "s10" && statesOf(now).includes("waiting"));
  expect(devices.map(portOf)).toEqual(["drained 3000", "- 2000"]);
  expect(await lab.resume(plan)).toMatchObject({ state: "applied", procedure: { finished: ["s2"] } });
});

test("a put gains one device in each round, and ends with the targets of its file", async () => {
  const devices = await site.imported(["p1", "p2"]);
  const service = (name, mtu) => ({ "mtu.yaml": mtuService({ name, definition: "jumbo", mtu, targets: ['"p*"'] }) });
  const temporary = [{ name: "small", put: "mtu.yaml" }, { revert: "small" }];
  const each = { each: ["p1", "p2"], checkEach: false };
  expect(await site.apply(await lab.create({ ...each, steps: temporary }, service("small", 1300)))).toMatchObject({
    state: "applied",
  });
  const lasting = { ...each, steps: [drain(), { put: "mtu.yaml" }, UNDRAIN] };
  const plan = await site.apply(await lab.create(lasting, service("jumbo", 9000)));
  expect(plan.state).toBe("applied");
  for (const device of devices)
    expect(historyOf(device)).toEqual(["- 1300", "- -", "drained -", "drained 9000", "- 9000"]);
  expect((await site.put(service("jumbo", 9000)["mtu.yaml"])).state).toBe("applied");
  expect(await lab.refusal(lasting, service("jumbo", 8000))).toContain("the put would also change p2");
  expect(await site.apply(await lab.plan(`plan revert ${plan.plan}`))).toMatchObject({ state: "applied" });
  expect(devices.map(portOf)).toEqual(["- -", "- -"]);
});

test("a step that is about to get the approvals of its procedure asks for no person", async () => {
  await site.imported(["asked"]);
  const plan = await lab.create({ steps: [drain("asked")] });
  const { result } = Activity.prototype;
  let before;
  const spy = vi.spyOn(Activity.prototype, "result").mockImplementation(async function (this: Activity, findWorker) {
    if (this.schedule.activityType === "approveStep") before = await site.plan(plan.plan);
    return result.call(this, findWorker);
  });
  onTestFinished(() => spy.mockRestore());
  expect((await site.apply(plan)).state).toBe("applied");
  expect(before.procedure).toMatchObject({ activity: "step 1 (drain)", steps: [{ state: "running" }] });
});

test("each needs a state to compare, unless the procedure says otherwise", async () => {
  const [device] = await site.imported(["plain"]);
  const ended = await site.apply(await lab.create({ each: "plain", steps: [drain(), UNDRAIN] }));
  expect([ended.state, ended.reason, writesTo(device)]).toEqual([
    "aborted",
    expect.stringContaining("checkEach: false"),
    [],
  ]);
});

test("a failed check on the first device leaves the second untouched, also when it is continued", async () => {
  const [, second] = await routers("a1", "a2");
  const steps = [{ name: "as", set: { path: `${BGP}/global/config/as`, value: 64999 } }, CHECK];
  const plan = await lab.create({ each: ["a1", "a2"], steps }, {}, "--no-check");
  for (const ended of [await site.apply(plan), await lab.resume(plan)]) {
    expect([ended.state, statesOf(ended), writesTo(second)]).toEqual(["partial", "done,failed", []]);
    expect(ended.reason).toMatch(/a1: BGP session 192\.0\.2\.2: established -> /u);
  }
  const rest = await lab.plan(`plan refresh ${plan.plan}`);
  expect([(await site.apply(rest)).reasons[0].code, writesTo(second)]).toEqual(["check-failed", []]);
  expect(await lab.resume(plan, { back: true })).toMatchObject({ state: "aborted", procedure: { inEffect: [] } });
});

test("a check expects what a step in effect predicts, and nothing of a reverted drain", async () => {
  await routers("b1", "b2");
  const shut = { name: "drain", set: { device: "b1", path: `${PORT}/config/enabled`, value: false } };
  const steps = [shut, { ...CHECK, except: ["bgp"] }, UNDRAIN, { ...CHECK, settle: "30s", witnesses: ["b2"] }];
  const ended = await site.apply(await lab.create({ steps }, {}, "--no-check"));
  expect([ended.state, ended.reason]).toEqual(["applied", undefined]);
  expect(ended.procedure.report).toContain("State of b2: no difference in interfaces, BGP");
});

test("a check before the undrain does not blame the change for what the drain took down, also in a revert", async () => {
  await routers("d1", "d2");
  const shut = {
    name: "drain",
    set: { device: "d1", path: `${PORT}/config/enabled`, value: false },
    expectLoss: ["192.0.2.2"],
  };
  const describe = { set: { device: "d1", path: `${PORT}/config/description`, value: "new" } };
  const check = { ...CHECK, witnesses: ["d2"] };
  const plan = await lab.untilPause({ steps: [shut, describe, check, CONFIRM, UNDRAIN, { ...check, settle: "30s" }] });
  expect(statesOf(plan)).toBe("done,done,done,waiting,pending,pending");
  await lab.cancel(plan);
  const reverted = await site.apply(await lab.plan(`plan revert ${plan.plan}`));
  expect([reverted.state, statesOf(reverted)]).toEqual(["applied", "done,done,done,done"]);
});

test("a way back that fails its check names the loss, and the command that undrains", async () => {
  const [router] = await routers("m1", "m2");
  const describe = { name: "drain", set: { device: "m1", path: `${PORT}/config/description`, value: "drained" } };
  const peer = `${BGP}/neighbors/neighbor[neighbor-address='192.0.2.9']`;
  const addPeer = { set: { device: "m1", path: `${peer}/config/peer-as`, value: 9 } };
  const plan = await lab.untilPause({ onFailure: "revert", steps: [describe, addPeer, CONFIRM, CHECK, UNDRAIN] });
  await site.apply(await lab.plan(`set m2 ${PORT}/config/enabled false --no-check`));
  const stopped = await lab.resume(plan);
  const command = `tenure plan continue ${plan.plan} --back`;
  expect(stopped.reasons.slice(1)).toMatchObject([
    { message: expect.stringContaining("m1: BGP session 192.0.2.2: established -> ") },
    { message: expect.stringContaining("the drain stays"), remedy: command },
  ]);
  expect(stopped.next).toContainEqual({ purpose: "undrain without the check", command });
  expect(router.configXml("running")).toContain("drained");
  expect(router.configXml("running")).not.toContain("192.0.2.9");
  expect((await lab.resume(plan, { back: true })).state).toBe("aborted");
  expect(router.configXml("running")).not.toContain("drained");
});

test("a device is not drained while its partner is down, also in a refresh that has only that device", async () => {
  const [first, second] = await site.imported(["e1", "e2"]);
  const plan = await lab.create({ each: ["e1", "e2"], checkEach: false, steps: [drain(), UNDRAIN, CONFIRM] });
  await second.setNetwork("unreachable");
  const stopped = await site.apply(plan);
  expect([stopped.reason, writesTo(first)]).toEqual([expect.stringContaining("e2 may carry no traffic"), []]);
  await second.setNetwork("reachable");
  await site.api.post(`/plans/${plan.plan}/continue`, {});
  await lab.paused(plan);
  await first.setNetwork("unreachable");
  await lab.resume(plan);
  const rest = await site.apply(await lab.plan(`plan refresh ${plan.plan}`));
  expect([rest.reason, writesTo(second)]).toEqual([expect.stringContaining("e1 may carry no traffic"), []]);
});

test("a device that has a session is not drained while its partner answers but has lost all of its own", async () => {
  // The peer of j3 does not exist.
  const [working] = await routers("j1", "j2", "j3");
  const steps = [{ name: "drain", set: { path: `${PORT}/config/description`, value: "drained" } }, UNDRAIN, CHECK];
  const ended = await site.apply(await lab.create({ each: ["j3", "j1"], steps }));
  expect([ended.procedure.finished, writesTo(working)]).toEqual([["j3"], []]);
  expect(ended.reason).toContain("j3 may carry no traffic, because it reports no routing session that is up");
  const undrained = await lab.create({ each: ["j3", "j1"], steps: [steps[0], CHECK] });
  expect((await site.apply(undrained)).state).toBe("applied");
});

test("the way back drains a device again although a partner has lost its sessions meanwhile", async () => {
  const [first] = await routers("l1", "l2", "l3", "l4");
  const describe = { name: "drain", set: { path: `${PORT}/config/description`, value: "drained" } };
  const secondPeer = {
    set: { path: `${BGP}/neighbors/neighbor[neighbor-address='192.0.2.9']/config/peer-as`, value: 9 },
  };
  const plan = await lab.untilPause({ each: ["l1", "l3"], steps: [describe, secondPeer, UNDRAIN, CONFIRM, CHECK] });
  await site.apply(await lab.plan(`set l4 ${PORT}/config/enabled false --no-check`));
  expect((await lab.resume(plan, { back: true })).state).toBe("aborted");
  expect(first.configXml("running")).not.toContain("192.0.2.9");
});

test("the result has the last state check of each device", async () => {
  await routers("k1", "k2");
  const steps = [{ set: { path: `${PORT}/config/description`, value: "new" } }, CHECK];
  const ended = await site.apply(await lab.create({ each: ["k1", "k2"], steps }));
  expect(await lab.ok(`plan show ${ended.plan}`)).toMatch(
    /Finished earlier: k1\n {2}State of k1: no difference.*\n {4}not compared: .*State of k2: no difference/su,
  );
});

test("the way back does not drain a device again while its partner is down", async () => {
  const [first, second] = await site.imported(["f1", "f2"]);
  const plan = await lab.untilPause({
    each: ["f1", "f2"],
    checkEach: false,
    steps: [drain(), mtu(), UNDRAIN, CONFIRM],
  });
  await second.setNetwork("unreachable");
  const { reason } = await lab.resume(plan, { back: true });
  expect([reason, historyOf(first).length]).toEqual([expect.stringContaining("f2 may carry no traffic"), 3]);
});

test("the partners are read again before a drain that comes after a confirmation", async () => {
  const [first, second] = await site.imported(["g1", "g2"]);
  const plan = await lab.untilPause({ each: ["g1", "g2"], checkEach: false, steps: [CONFIRM, drain(), UNDRAIN] });
  await second.setNetwork("unreachable");
  const { reason } = await lab.resume(plan);
  expect([reason, writesTo(first)]).toEqual([expect.stringContaining("g2 may carry no traffic"), []]);
});

test("the way back does not drain a device again while another procedure has drained its partner", async () => {
  const [first] = await site.imported(["h1", "h2"]);
  const steps = [drain(), mtu(), UNDRAIN, CONFIRM];
  const plan = await lab.cancel(await lab.untilPause({ each: ["h1", "h2"], checkEach: false, steps }));
  const other = await lab.untilPause({ steps: [drain("h2"), CONFIRM, UNDRAIN] });
  expect((await lab.resume(plan, { back: true })).reason).toContain(`procedure ${other.plan} has reserved h2`);
  await lab.cancel(other);
  expect((await lab.resume(plan, { back: true })).reason).toContain(`procedure ${other.plan} has stopped`);
  expect(historyOf(first)).toHaveLength(3);
});

test("a refresh takes over only the drain of its own procedure", async () => {
  await site.imported(["i1", "i2"]);
  const steps = [drain(), CONFIRM, UNDRAIN];
  const plan = await lab.cancel(await lab.untilPause({ each: ["i1", "i2"], checkEach: false, steps }));
  const rest = await lab.plan(`plan refresh ${plan.plan}`);
  const other = await lab.cancel(await lab.untilPause({ steps: [drain("i2"), CONFIRM, UNDRAIN] }));
  expect(await site.approve(rest)).toMatchObject({ state: "held", waitsFor: expect.stringContaining(other.plan) });
  await site.api.post(`/plans/${rest.plan}/cancel`, {});
});

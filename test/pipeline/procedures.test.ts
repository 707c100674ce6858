/** Procedures on one device: review, run, stops and the way back. Each test has its own device. */
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { LOGIN, interfaceXml, mtuService, startSite, writesTo } from "../support/pipeline-site.ts";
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
  site = await startSite({ skipsPauses: true });
  lab = procedureLab(site);
});
afterAll(() => site.stop());

const maintenance = (name, ...between) => ({ steps: [drain(name), ...between, mtu(name), UNDRAIN] });
const THERE_AND_BACK = ["drained -", "drained 9000", "- 9000"];

test("one approval drains, changes and undrains, and each step is reviewed on the result of the one before", async () => {
  const [device] = await site.imported(["r1"]);
  const plan = await lab.create(maintenance("r1"));
  const text = await lab.ok(`plan show ${plan.plan} --out ${join(site.folder, "r1.plan")}`);
  expect(text).toMatch(/Step 1 \(drain\): r1.*\+ +description "drained".*Step 2 \(mtu\).*\+ +mtu 9000/su);
  expect(text).toMatch(/Step 3 \(revert drain\): r1.*- +description "drained"/su);
  expect(text).not.toContain("The way back");
  expect(await lab.ok(`plan show ${plan.plan} --full`)).toMatch(/The way back of step 2 \(mtu\): r1.*- +mtu 9000/su);
  expect(text.match(/tenure approve/gu)).toHaveLength(1);
  expect(await lab.ok(`plan show ${join(site.folder, "r1.plan")}`)).toContain("Step 3 (revert drain): r1");
  expect(await lab.ok(`plan show ${plan.plan} --as netconf`)).toMatch(/step 2 \(mtu\) on r1.*>9000<\/mtu>/su);
  const { rows } = await site.api.get(`/plans/${plan.plan}/review`);
  expect(rows.map((row) => row.text)).toContain("Step 3 (revert drain): r1");
  expect(writesTo(device)).toEqual([]);

  const ran = await lab.tenure(`plan approve ${plan.plan} --digest ${plan.digest}`);
  expect(ran.code).toBe(0);
  expect(historyOf(device)).toEqual(THERE_AND_BACK);
  expect((await site.plan(`${plan.plan}-3`)).approvals).toMatchObject([{ carriedFrom: plan.plan }]);
  expect(await site.drift(["r1"])).toMatchObject([{ kind: "in-sync" }]);
});

test("a put is previewed and reverted like an edit, also after unrelated changes and for a second time", async () => {
  const [device] = await site.imported(["put", "put-other"]);
  const files = { "mtu.yaml": mtuService({ name: "small", definition: "small", mtu: 1300, targets: ["put"] }) };
  const steps = [{ name: "small", put: "mtu.yaml" }, drain("put"), UNDRAIN, { revert: "small" }];
  for (const value of [2000, 3000]) {
    const plan = await lab.create({ steps }, files);
    await lab.apply(`set put-other ${ETH0}/mtu ${value}`);
    await lab.apply(`set put /interfaces/interface[name=eth1]/description unrelated-${value}`);
    device.clearRpcs();
    expect(await site.apply(plan)).toMatchObject({ state: "applied" });
    expect(historyOf(device)).toEqual(["- 1300", "drained 1300", "- 1300", "- -"]);
  }
});

test("on a CLI device, each step's commands are computed from the lines that the step before leaves", async () => {
  const config = "interface GigabitEthernet1/0/2\n description uplink\n";
  const shell = await ShellSimulator.start({ platform: "ios", release: "ios-xe-17", config, user: LOGIN });
  site.atEnd(() => shell.stop());
  const login = { username: LOGIN.name, password: LOGIN.password };
  await lab.add("sw1", shell.port, login, "--provider cli --provider-option writeUntested=true");
  const load = (line) => ({ device: "sw1", text: `interface GigabitEthernet1/0/2\n ${line}\n` });
  const steps = [{ name: "drain", load: load("description drained") }, { load: load("speed 100") }, UNDRAIN];
  const plan = await lab.create({ steps });
  expect(await lab.ok(`plan show ${plan.plan} --full`)).toMatch(
    /Step 3 \(revert drain\): Commands for sw1.*description uplink/su,
  );
  expect(await site.apply(plan)).toMatchObject({ state: "applied" });
  expect(await lab.ok("show sw1 --running --as cli")).toMatch(/description uplink\n speed 100/u);
});

test("a confirmation waits for a person, and reserves the device meanwhile", async () => {
  const [device] = await site.imported(["wait"]);
  const plan = await lab.untilPause(maintenance("wait", CONFIRM));
  expect([statesOf(plan), commandsOf(plan)]).toEqual([
    "done,waiting,pending,pending",
    ["continue P --step 2", "continue P --back"],
  ]);
  const rival = await lab.plan("set wait /interfaces/interface[name=eth1]/mtu 1400 --policy per-device");
  const second = await lab.create({ steps: [mtu("wait", 1400)] });
  for (const each of [rival, second]) {
    expect(await site.approve(each)).toMatchObject({ state: "held", waitsFor: expect.stringContaining("a procedure") });
    await lab.ok(`plan cancel ${each.plan}`);
  }
  expect(await lab.resume(plan)).toMatchObject({ state: "applied" });
  expect(historyOf(device)).toEqual(THERE_AND_BACK);
  expect(await site.refusal(lab.resume(plan))).toMatchObject({ code: "wrong-state" });
});

test("a failed step leaves the device drained, says so, and is continued under the same approval", async () => {
  const [device] = await site.imported(["fail"]);
  const plan = await lab.create(maintenance("fail"));
  refuseMtu(device);
  const { code, text } = await lab.tenure(`plan approve ${plan.plan} --digest ${plan.digest}`);
  expect(code).not.toBe(0);
  expect(text).toContain("In effect: step 1 (drain) on fail, which is not reverted yet");
  const stopped = await site.plan(plan.plan);
  expect([stopped.state, statesOf(stopped), portOf(device)]).toEqual(["partial", "done,failed,pending", "drained -"]);
  expect(commandsOf(stopped)).toEqual(["continue P", "continue P --back", "refresh P", "revert P"]);
  for (const command of ["retry", "refresh", "continue"])
    expect(await site.refusal(site.api.post(`/plans/${plan.plan}-2/${command}`, {}))).toMatchObject({
      code: "wrong-state",
    });
  device.setFaults([]);
  await lab.ok(`plan continue ${plan.plan}`);
  expect(historyOf(device)).toEqual(THERE_AND_BACK);
});

test("onFailure: revert takes the reviewed way back, and a retry starts from the first step", async () => {
  const [device] = await site.imported(["back"]);
  const plan = await lab.create({ ...maintenance("back"), onFailure: "revert" });
  refuseMtu(device);
  const ended = await site.apply(plan);
  expect([ended.state, statesOf(ended), ended.procedure.inEffect]).toEqual(["aborted", "reverted,failed,pending", []]);
  device.setFaults([]);
  await lab.ok(`plan retry ${plan.plan}`);
  expect(historyOf(device)).toEqual(["drained -", "- -", ...THERE_AND_BACK]);
});

test("the way back drains again before it reverts a change", async () => {
  const [device] = await site.imported(["again"]);
  const plan = await lab.untilPause({ steps: [drain("again"), mtu("again"), UNDRAIN, CONFIRM] });
  await lab.ok(`plan continue ${plan.plan} --back`);
  expect(historyOf(device)).toEqual([...THERE_AND_BACK, "drained 9000", "drained -", "- -"]);
});

test("plan revert of a finished procedure is a procedure that drains, too", async () => {
  const [device] = await site.imported(["undo"]);
  const { plan } = await site.apply(await lab.create(maintenance("undo")));
  expect((await lab.tenure(`plan revert ${plan} --record`)).text).toContain("is a procedure");
  expect(await site.apply(await lab.plan(`plan revert ${plan}`))).toMatchObject({
    state: "applied",
    isProcedure: true,
  });
  expect(historyOf(device)).toEqual([...THERE_AND_BACK, "drained 9000", "drained -", "- -"]);
});

test("a step that differs when it is due waits for a person", async () => {
  const [device] = await site.imported(["differs"]);
  const plan = await lab.untilPause(maintenance("differs", CONFIRM));
  device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  await site.api.post(`/plans/${plan.plan}/continue`, {});
  const step = await site.planWhen(plan.plan, (now) => statesOf(now) === "done,done,waiting,pending");
  const own = await site.planWhen(step.procedure.steps[2].plan, ({ remarks }) =>
    remarks.join().includes("do not cover"),
  );
  expect([own.state, portOf(device)]).toEqual(["waiting", "drained 1400"]);
  await site.approve(own);
  expect([(await site.waitForPlan(plan.plan)).state, portOf(device)]).toEqual(["applied", "- 9000"]);
});

test("a later step that differs is found before the drain", async () => {
  const [device] = await site.imported(["early"]);
  const plan = await lab.create(maintenance("early"));
  device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  const ended = await site.apply(plan);
  expect([ended.state, writesTo(device), commandsOf(ended)]).toEqual(["stale", [], ["refresh P"]]);
  expect(ended.reason).toContain("step 2 (mtu) is no longer the reviewed change");
  expect(await site.apply(await lab.plan(`plan refresh ${plan.plan}`))).toMatchObject({ state: "applied" });
});

test("a dead device stops the procedure before it drains another", async () => {
  const [live, dead] = await site.imported(["live", "dead"]);
  const plan = await lab.create({ steps: [drain("live"), mtu("dead"), UNDRAIN] });
  await dead.setNetwork("unreachable");
  const ended = await site.apply(plan);
  expect([ended.state, writesTo(live), commandsOf(ended)]).toEqual(["aborted", [], ["continue P", "refresh P"]]);
});

test.for([
  ["oob", (device) => device.edit(interfaceXml("eth0", "<description>up</description>"))],
  ["revert", async (_, { plan }) => site.apply(await lab.plan(`plan revert ${plan}-1`))],
])("a change is not sent once its drain is gone (%s)", async ([name, undrain]) => {
  const [device] = await site.imported([name]);
  const plan = await lab.create(maintenance(name));
  refuseMtu(device);
  await site.apply(plan);
  device.setFaults([]);
  await undrain(device, plan);
  expect((await lab.resume(plan)).reason).toContain(`no longer has the change of plan ${plan.plan}-1`);
  expect(portOf(device)).toBe("- -");
});

test("an undrain that was only recorded does not count as done", async () => {
  const [device] = await site.imported(["record"]);
  const plan = await lab.untilPause({ steps: [drain("record"), CONFIRM, UNDRAIN] });
  await lab.ok(`plan revert ${plan.plan}-1 --record`);
  const ended = await lab.resume(plan);
  expect([ended.state, portOf(device), ended.procedure.inEffect.length]).toEqual(["partial", "drained -", 1]);
  await lab.apply("plan create --device record");
  expect([(await lab.resume(plan)).state, portOf(device)]).toEqual(["applied", "- -"]);
});

test("a cancel stops it where it is, and a refresh plans only the rest", async () => {
  const [device] = await site.imported(["cancel"]);
  const plan = await lab.untilPause({ ...maintenance("cancel", CONFIRM), onFailure: "revert" });
  const ended = await lab.cancel(plan);
  expect([ended.state, ended.reason, portOf(device)]).toEqual([
    "partial",
    expect.stringContaining("taking over"),
    "drained -",
  ]);
  const rest = await lab.plan(`plan refresh ${plan.plan}`);
  expect(await site.refusal(lab.resume(plan))).toMatchObject({ message: expect.stringContaining(rest.plan) });
  await site.approve(rest);
  await lab.resume(await lab.paused(rest));
  expect(historyOf(device)).toEqual(THERE_AND_BACK);
  expect((await site.plan(plan.plan)).procedure.inEffect).toEqual([]);
  await site.apply(await lab.plan(`plan revert ${rest.plan}`));
  expect(historyOf(device).slice(3)).toEqual(["drained 9000", "drained -", "- -"]);
});

test("a cancel also ends a step that waits for approval", async () => {
  const [device] = await site.imported(["both"]);
  const plan = await lab.untilPause(maintenance("both", CONFIRM));
  device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  await site.api.post(`/plans/${plan.plan}/continue`, {});
  await site.planWhen(plan.plan, (now) => statesOf(now) === "done,done,waiting,pending");
  expect((await lab.cancel(plan)).state).toBe("partial");
  expect((await site.plan(`${plan.plan}-2`)).state).toBe("cancelled");
});

test("a bad step is refused with its place, and no plan is stored", async () => {
  await site.imported(["bad"]);
  const before = (await site.api.get("/plans")).length;
  const badPath = { set: { device: "bad", path: `${ETH0}/mtuu`, value: 1 } };
  expect(await lab.refusal({ steps: [drain("bad"), badPath] })).toMatch(/work\.yaml:9:5: step 2 \(set .*mtuu/su);
  expect(await lab.refusal({ steps: [mtu("bda")] })).toMatch(/work\.yaml:6:15.*no device bda/su);
  expect(await lab.refusal({ steps: [{ put: "absent.yaml" }] })).toMatch(
    /work\.yaml:4:10.*absent\.yaml cannot be read/su,
  );
  expect(await lab.refusal({ steps: [{ put: "a.yaml" }] }, { "a.yaml": "kind: servise\n" })).toContain("a.yaml:1:");
  expect(await site.api.get("/plans")).toHaveLength(before);
});

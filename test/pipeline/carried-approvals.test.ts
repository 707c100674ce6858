/** An approval lasts while the change is the same: for a new plan, and for late devices. */
import { WorkflowClient } from "@temporalio/client";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { fault, rejects } from "../faults/cell.ts";
import { DirectoryLab, ruled } from "../support/directory-lab.ts";
import { eventually } from "../support/eventually.ts";
import { addUsers } from "../support/forge/ci-site.ts";
import { type Site, interfaceXml, mtuOn, startSite } from "../support/pipeline-site.ts";
import { underExactPolicy } from "../support/exact-approvals.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
});
afterAll(() => site.stop());

const MTU = "/interfaces/interface[name=eth0]/mtu";
const SATURDAY = { at: "+96h", until: "+98h" };
const DRIFT = interfaceXml("eth1", "<description>out of band</description>");
const approve = ({ plan, digest }, terms = {}) => site.api.post(`/plans/${plan}/approve`, { digest, ...terms });
const status = () => site.api.get("/status");
const owedOf = async ({ plan }) => (await status()).owed?.filter((each) => each.plan === plan) ?? [];
const inState = ({ plan }, wanted) => site.planWhen(plan, ({ state }) => state === wanted);

function successor({ plan }, state) {
  return eventually("the new plan", async () => {
    const found = (await site.api.get("/plans")).find((each) => each.follows === plan && each.state === state);
    return found && site.plan(found.plan);
  });
}

function spoiled({ plan }) {
  return eventually("the report", async () => (await status()).spoiled?.find((each) => each.plan === plan)?.message);
}

function audited(lab, { plan }, action) {
  return eventually(action, async () => {
    const text = await lab.tenure(0, "audit", "--plan", plan);
    return text.includes(action) ? text : undefined;
  });
}

async function change(names, ...options) {
  const devices = await site.imported(names);
  const lab = new DirectoryLab(site, names[0]);
  await lab.write("one.yaml", ...ruled(`mtu-${names[0]}`, names, [{ path: MTU, value: 9000 }]));
  return { devices, lab, put: () => lab.plan("service", "put", lab.path, ...options) };
}

/** The first device is up. */
async function partial(names, terms = {}, ...options) {
  const { devices, lab, put } = await change(names, "--policy", "per-device", ...options);
  for (const device of devices.slice(1)) await device.setNetwork("unreachable");
  const plan = await put();
  await approve(plan, terms);
  await inState(plan, "partial");
  const comeBack = async (index) => {
    await devices[index].setNetwork("reachable");
    await lab.tenure(3, "drift", names[index]);
  };
  return { devices, lab, plan, comeBack };
}

test("an exact approval stays with its plan, whose end is reported at once", async () => {
  const { lab, put } = await change(["a"]);
  const held = await put();
  await underExactPolicy(site, () => approve(held, SATURDAY));
  const other = await lab.apply("set", "a", "/system/contact", "noc");
  expect(other.text).toContain(`plan ${held.plan} is scheduled`);
  expect(await audited(lab, held, "plan.spoiled")).toContain(other.plan);
  expect(await spoiled(held)).toContain(`a was changed by plan ${other.plan}`);
  expect((await site.plan(held.plan)).state).toBe("held");
});

test("an unrelated change moves the approval to a new plan with the same window, and another value does not", async () => {
  const { devices, lab, put } = await change(["b"]);
  const first = await put();
  await approve(first, SATURDAY);
  const { window } = await site.plan(first.plan);
  expect((await lab.apply("set", "b", "/system/contact", "noc")).text).not.toContain(first.plan);
  const second = await successor(first, "held");
  expect(second).toMatchObject({ window, approvals: [{ carriedFrom: first.plan }] });
  const refusal = await site.refusal(site.api.post(`/plans/${first.plan}/cancel`, {}));
  expect(JSON.stringify(refusal)).toContain(second.plan);
  expect(await audited(lab, second, "plan.approve")).toContain(`carried over from plan ${first.plan}`);

  expect((await lab.apply("set", "b", MTU, "1400")).text).toContain(`plan ${second.plan} is scheduled`);
  const third = await successor(second, "waiting");
  expect(await spoiled(third)).toMatch(/no longer apply: b: .*eth0 mtu: approved nothing -> 9000, now 1400 -> 9000$/u);
  await approve(third);
  expect(await site.plan(third.plan)).toMatchObject({ state: "held", window });
  expect(mtuOn(devices[0])).toBe("1400");
});

test("a rollout keeps its approval and its batches, whichever devices answer", async () => {
  const { devices, lab, put } = await change(["p1", "p2", "p3", "p4", "p5"], "--canary", "p1", "--batch-size", "2");
  const batchesOf = async ({ digest }) => (await site.api.get(`/documents/${digest}`)).rollout.batches;
  await devices[1].setNetwork("unreachable");
  const first = await put();
  await approve(first, { hold: "hold" });
  expect(await batchesOf(first)).toEqual([["p1"], ["p3", "p4"], ["p5"]]);
  await devices[1].setNetwork("reachable");
  await devices[2].setNetwork("unreachable");
  await lab.apply("set", "p1", "/system/contact", "noc");
  const second = await successor(first, "held");
  expect(await batchesOf(second)).toEqual([["p1"], ["p4"], ["p5"], ["p2"]]);
  await site.api.post(`/plans/${second.plan}/apply`, {});
  await inState(second, "partial");
  await devices[2].setNetwork("reachable");
  await lab.tenure(3, "drift", "p3");
  await inState(second, "applied");
  expect(devices.map((each) => mtuOn(each))).toEqual(Array(5).fill("9000"));
});

test("a rollout is planned again only when its canary answers", async () => {
  const { devices, lab, put } = await change(["q1", "q2"], "--canary", "1");
  const first = await put();
  await approve(first, SATURDAY);
  await devices[0].setNetwork("unreachable");
  await lab.apply("set", "q2", "/system/contact", "noc");
  expect(await spoiled(first)).toContain("Tenure keeps trying");
  await devices[0].setNetwork("reachable");
  expect(await successor(first, "held")).toMatchObject({ approvals: [{ carriedFrom: first.plan }] });
});

test("an override keeps its approval when the service's file changes, but not when it breaks a further service", async () => {
  await site.imported(["s1"]);
  const lab = new DirectoryLab(site, "s1");
  const rules = [{ for: "id in params.ids", path: "/vlans/vlan[id='${id}']/name", value: "v${id}" }];
  const parameters = { type: "object", properties: { ids: { type: "array", items: { type: "integer" } } } };
  async function put(ids) {
    const [definition, service] = ruled("ids", ["s1"], rules, { parameters: { ids } });
    await lab.write("ids.yaml", { ...definition, parameters }, service);
    await lab.put();
  }
  await put([10, 20]);
  const first = await lab.plan("delete", "s1", "/vlans/vlan[id=20]");
  await approve(first, SATURDAY);
  await put([30, 10, 20]);
  const second = await successor(first, "held");
  const { affected } = await site.api.get(`/documents/${second.digest}`);
  expect(affected[0].fileEdits).not.toEqual(first.header.affected[0].fileEdits);

  await lab.write("voice.yaml", ...ruled("voice", ["s1"], [{ path: "/vlans/vlan[id=20]/name", value: "v20" }]));
  await put([40, 30, 10, 20]);
  expect(await spoiled(await successor(second, "waiting"))).toContain("or in another way: voice");
});

test("a plan that is found stale at its start is made again, and leaves the drift", async () => {
  const [device] = await site.imported(["c"]);
  const lab = new DirectoryLab(site, "c");
  const first = await lab.plan("set", "c", MTU, "9000");
  await lab.tenure(0, "plan", "approve", first.plan, "--digest", first.digest, "--hold");
  device.edit(DRIFT);
  await site.api.post(`/plans/${first.plan}/apply`, {});
  await successor(first, "applied");
  expect(mtuOn(device)).toBe("9000");
  expect(await lab.tenure(3, "drift", "c")).toContain("out of band");
});

test("late devices get that change and nothing else, also after a restart", async () => {
  const { devices, lab, plan, comeBack } = await partial(["e1", "e2", "e3"], { until: "+2h" });
  expect(plan.text).toContain('e2, e3 (not read; from desired state)\n  + interfaces interface eth0 mtu "9000"');
  expect(await owedOf(plan)).toHaveLength(2);
  devices[1].edit(DRIFT);
  await comeBack(1);
  await eventually("the first", async () => (await owedOf(plan)).length === 1 || undefined);
  expect(await lab.tenure(0, "status")).toMatch(new RegExp(`e3 +${plan.plan} .* gets it when it answers, until`, "u"));
  expect(await lab.tenure(3, "drift", "e2")).toContain("out of band");
  await site.worker().shutDown();
  await devices[2].setNetwork("reachable");
  await site.restart();
  await inState(plan, "applied");
  expect(devices.map((each) => mtuOn(each))).toEqual(["9000", "9000", "9000"]);
});

/**
 * Starts the workflow that plans this change again twice, as happens if the server restarts while the first one runs.
 * Resolves with the ids of both submissions.
 */
function planTwice({ plan }) {
  const { start } = WorkflowClient.prototype;
  return new Promise((resolve) => {
    const spy = vi.spyOn(WorkflowClient.prototype, "start").mockImplementation(async function (name, options) {
      if (options.args?.[0]?.follows?.plan !== plan) return start.call(this, name, options);
      spy.mockRestore();
      const id = options.workflowId.split("-").at(-1);
      const otherId = `${id.startsWith("a") ? "b" : "a"}${id.slice(1)}`;
      const args = JSON.parse(JSON.stringify(options.args).replaceAll(id, otherId));
      await start.call(this, name, { ...options, workflowId: options.workflowId.replace(id, otherId), args });
      const handle = await start.call(this, name, options);
      resolve([`s-${id}`, `s-${otherId}`]);
      return handle;
    });
    onTestFinished(() => spy.mockRestore());
  });
}

async function expectOneSuccessor({ plan }, submissions, state) {
  const ends = await Promise.all(submissions.map((submission) => site.submitted({ submission })));
  const failures = ends.filter(({ kind }) => kind === "failed").map(({ error }) => error.message);
  expect(failures).toEqual([`another plan already continues plan ${plan}`]);
  await successor({ plan }, state);
  expect((await site.api.get("/plans")).filter(({ follows }) => follows === plan)).toHaveLength(1);
  expect(JSON.stringify((await status()).spoiled ?? [])).not.toContain(plan);
}

test("two attempts to replace a stale plan make one plan", async () => {
  const { lab, put } = await change(["twice"]);
  const plan = await put();
  await approve(plan, SATURDAY);
  const submissions = planTwice(plan);
  await lab.apply("set", "twice", "/system/contact", "noc");
  await expectOneSuccessor(plan, await submissions, "held");
});

test("two attempts to reach a late device make one plan", async () => {
  const { devices, put } = await change(["twice1", "twice2"], "--policy", "per-device");
  await devices[1].setNetwork("unreachable");
  const plan = await put();
  await devices[1].setNetwork("reachable");
  const submissions = planTwice(plan);
  await approve(plan);
  await expectOneSuccessor(plan, await submissions, "applied");
  expect(mtuOn(devices[1])).toBe("9000");
});

test("a late device with another old value waits for a person, who can send only that change", async () => {
  const { devices, lab, plan, comeBack } = await partial(["f1", "f2"]);
  devices[1].edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  devices[1].edit(DRIFT);
  await comeBack(1);
  const late = await successor(plan, "waiting");
  expect(await spoiled(late)).toContain("f2: the operations differ from those shown from desired state");
  expect([mtuOn(devices[1]), await owedOf(plan)]).toMatchObject(["1400", [{ state: "blocked" }]]);
  expect(await lab.apply("plan", "refresh", late.plan)).toMatchObject({ operations: 1 });
  await inState(plan, "applied");
});

test("the plan of a late device reports drift, but no later revision as drift", async () => {
  const { devices, lab, plan, comeBack } = await partial(["later1", "later2"]);
  devices[1].edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  devices[1].edit(DRIFT);
  await comeBack(1);
  const late = await successor(plan, "waiting");
  await lab.apply("set", "later2", "/system/contact", "noc");
  const { text } = await lab.apply("plan", "refresh", late.plan);
  expect(text).toMatch(/Out-of-band change, not corrected by this plan: .*eth1/u);
  expect(text).not.toContain("noc");
  await inState(plan, "applied");
});

test("a device that changed unnoticed before a per-device plan started catches up", async () => {
  const { devices, put } = await change(["g1", "g2"], "--policy", "per-device");
  const plan = await put();
  devices[1].edit(DRIFT);
  await approve(plan);
  await inState(plan, "applied");
  expect(mtuOn(devices[1])).toBe("9000");
});

test("nothing is owed after a cancel, a revert, a rejected write or an ordinary approval", async () => {
  const cancelled = await partial(["h1", "h2"]);
  await site.api.post(`/plans/${cancelled.plan.plan}/cancel`, {});
  const reverted = await partial(["i1", "i2"]);
  const revert = await reverted.lab.plan("plan", "revert", reverted.plan.plan, "--policy", "per-device");
  await approve(revert);
  await inState(revert, "partial");
  const ordinary = await underExactPolicy(site, () => partial(["j1", "j2"]));
  const { devices, put } = await change(["k1", "k2"], "--policy", "per-device");
  devices[1].setFaults([rejects("edit-config")]);
  const rejected = await put();
  await approve(rejected);
  await inState(rejected, "partial");
  for (const plan of [cancelled.plan, reverted.plan, ordinary.plan, rejected]) expect(await owedOf(plan)).toEqual([]);
});

test("no device catches up after a cancel during the run", async () => {
  const running = await change(["m1", "m2"], "--policy", "per-device");
  const cancelled = await running.put();
  await running.devices[1].setNetwork("unreachable");
  await approve(cancelled, { waitForDevices: "1h" });
  await eventually("the first device", async () => mtuOn(running.devices[0]));
  await site.api.post(`/plans/${cancelled.plan}/cancel`, {});
  await inState(cancelled, "partial");
  expect(await owedOf(cancelled)).toEqual([]);
});

test("an approval that expires ends in an alert, and the device gets nothing", async () => {
  const { devices, lab, plan, comeBack } = await partial(["l1", "l2"], { until: "+1h" });
  const now = Date.now;
  const clock = vi.spyOn(Date, "now").mockImplementation(() => now() + 2 * 3_600_000);
  onTestFinished(() => clock.mockRestore());
  await comeBack(1);
  expect(await audited(lab, plan, "plan.overdue")).toContain("before it reached l2");
  expect([mtuOn(devices[1]), await owedOf(plan)]).toMatchObject([undefined, [{ state: "expired" }]]);
});

test("the server stops while it plans a change again", async () => {
  const own = await startSite();
  onTestFinished(() => own.stop());
  const [device] = await own.imported(["r1"]);
  const lab = new DirectoryLab(own, "r1");
  const { plan, digest } = await lab.plan("set", "r1", MTU, "9000");
  await own.api.post(`/plans/${plan}/approve`, { digest, ...SATURDAY });
  device.edit(DRIFT);
  device.setFaults([fault("get-config", { kind: "hold", when: "before" }, { occurrence: 2 })]);
  await own.drift(["r1"]);
  await eventually("the read of the new plan", () => device.heldBy("hold") > 0 || undefined);
  expect(await own.worker().shutDown()).toBe("exit 0");
});

test("signed approvals carry over, unless the approver has lost the role", async () => {
  const own = await startSite();
  onTestFinished(() => own.stop());
  await own.imported(["r1"]);
  const both = ["operator", "approver"];
  const { json } = await addUsers(own, { alice: [...both, "admin"], bob: both, carol: both });
  async function approved(leaf, value, approver, ...options) {
    const { plan, digest } = await json("alice", "set", "r1", leaf, value);
    await json(approver, "plan", "approve", plan, "--digest", digest, ...options);
    return plan;
  }
  const open = async () => (await json("alice", "status")).openPlans[0];
  const first = await approved(MTU, "9000", "bob", "--hold");
  await approved("/system/contact", "one", "carol");
  await eventually("the new plan", async () => {
    const { follows, state } = (await open()) ?? {};
    return (follows === first && state === "held") || undefined;
  });
  await json("alice", "user", "set", "bob", "--role", "operator");
  await approved("/system/contact", "two", "carol");
  const [{ message }] = await eventually("the report", async () => (await json("alice", "status")).spoiled);
  expect([message, (await open()).state]).toEqual([expect.stringContaining("bob needs the role approver"), "waiting"]);
});

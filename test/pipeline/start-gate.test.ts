/** Each obstacle against each way to start a per-device plan, which changes desired state before any preflight. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { FREEZE, calendarText } from "../support/calendar-site.ts";
import { eventually } from "../support/eventually.ts";
import { mtuOn, startSite } from "../support/pipeline-site.ts";
import { CONFIRM, ETH0, UNDRAIN, drain, portOf, procedureLab } from "../support/procedure-lab.ts";
import { shiftClock } from "../support/shifted-clock.ts";
import { underExactPolicy } from "../support/exact-approvals.ts";

let site, lab;
let devices = 0;
beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
  lab = procedureLab(site);
});
afterAll(() => site.stop());

const post = ({ plan }, action, body = {}) => site.api.post(`/plans/${plan}/${action}`, body);
const approve = (plan, terms = {}) => post(plan, "approve", { digest: plan.digest, ...terms });
const setMtu = (name, policy = "per-device") => lab.plan(`set ${name} ${ETH0}/mtu 9000 --policy ${policy}`);
const statusWhen = ({ plan }, status) => site.planWhen(plan, ({ change }) => change.status === status);

async function newDevice() {
  devices += 1;
  const [device] = await site.imported([`r${devices}`]);
  return device;
}

/** The selector of two new devices, and the second of them. */
async function newPair() {
  devices += 1;
  const pair = await site.imported([`pair${devices}-a`, `pair${devices}-b`]);
  return [`pair${devices}-*`, pair[1]];
}

/** Each returns the function that ends it, if it can be ended. */
const OBSTACLES = {
  async reserved(name) {
    const procedure = await lab.untilPause({ steps: [CONFIRM, drain(name), UNDRAIN] });
    return () => lab.resume(procedure);
  },
  async "no-window"(name) {
    const { freezes } = FREEZE;
    await site.apply(await site.put(calendarText(name, { freezes: [{ ...freezes[0], to: "2100-06-01T00:00" }] })));
  },
  async "held-change"(name) {
    await approve(await setMtu(name), { hold: "hold" });
  },
};

/** The refusal, after a check that the route of actions gave the same. */
async function refusedAs(plan, action, request) {
  const offered = (await site.api.get(`/plans/${plan.plan}/actions`))[action];
  const { code } = await site.refusal(request());
  expect(offered).toMatchObject({ allowed: false, code });
  return code;
}

/** Each prepares a plan, lets `obstruct` put the obstacle in its way, starts it, and returns the code that stopped it. */
const STARTS = {
  async approval(plan, obstruct) {
    await obstruct();
    return refusedAs(plan, "approve", () => approve(plan));
  },
  async "plan apply"(plan, obstruct) {
    await approve(plan, { hold: "hold" });
    await obstruct();
    return refusedAs(plan, "apply", () => post(plan, "apply"));
  },
  async schedule(plan, obstruct) {
    await approve(plan, { at: "+1h", until: "+2h" });
    await obstruct();
    const { reasons } = await later(1.5, () => site.waitForPlan(plan.plan));
    return reasons[0].code;
  },
  async retry(plan, obstruct, device) {
    await device.setNetwork("unreachable");
    await site.apply(plan);
    await device.setNetwork("reachable");
    await obstruct();
    return refusedAs(plan, "retry", () => post(plan, "retry"));
  },
};

async function later(hours, work) {
  await site.idle();
  shiftClock(hours * 3_600_000);
  site.fireDueTimers();
  return work().finally(() => shiftClock(0));
}

// Of two plans that are held for one change, the earlier may send it.
const hasPrecedence = (code, start) => code === "held-change" && (start === "plan apply" || start === "schedule");
const CELLS = Object.keys(OBSTACLES).flatMap((code) => Object.keys(STARTS).map((start) => [code, start]));

test.each(CELLS.filter(([code, start]) => !hasPrecedence(code, start)))(
  "%s stops a start by %s",
  async (code, start) => {
    const device = await newDevice();
    const { name } = device;
    // The first run of a per-device plan would change desired state.
    const plan = await setMtu(name, start === "retry" ? "all-or-nothing" : "per-device");
    const stop = await underExactPolicy(site, () => STARTS[start](plan, () => OBSTACLES[code](name), device));
    expect(stop).toBe(code);
    expect([mtuOn(device), (await site.goal(name)).includes("9000")]).toEqual([undefined, false]);
  },
);

test("a plan that a reservation aborted at its time can be retried afterwards", async () => {
  const device = await newDevice();
  const plan = await setMtu(device.name);
  await underExactPolicy(site, () => approve(plan, { at: "+1h" }));
  const procedure = await lab.untilPause({ steps: [CONFIRM, { wait: "1s" }, drain(device.name), UNDRAIN] });
  expect(await later(1.5, () => site.waitForPlan(plan.plan))).toMatchObject({ state: "aborted" });
  await lab.cancel(procedure);
  await later(1.5, async () => {
    await post(plan, "retry");
    await statusWhen(plan, "applied");
  });
  expect(mtuOn(device)).toBe("9000");
});

test("a lasting approval waits for the end of a reservation", async () => {
  const device = await newDevice();
  const end = await OBSTACLES.reserved(device.name);
  const plan = await setMtu(device.name);
  const answer = await approve(plan);
  expect(answer).toMatchObject({ state: "held", waitsFor: expect.stringContaining("the end of a procedure") });
  expect(await site.goal(device.name)).not.toContain("9000");
  expect(await end()).toMatchObject({ state: "applied" });
  await statusWhen(plan, "applied");
  expect(portOf(device)).toBe("- 9000");
});

test("a lasting approval waits for the end of a pause, and an exact one aborts", async () => {
  const [lasting, ordinary] = [await newDevice(), await newDevice()];
  const plans = [await setMtu(lasting.name, "all-or-nothing"), await setMtu(ordinary.name, "all-or-nothing")];
  for (const { name } of [lasting, ordinary]) await lab.ok(`device pause ${name}`);
  expect(await approve(plans[0])).toMatchObject({ state: "held" });
  expect(await underExactPolicy(site, () => site.apply(plans[1]))).toMatchObject({ state: "aborted" });
  await lab.ok(`device resume ${lasting.name}`);
  await statusWhen(plans[0], "applied");
});

test.each([
  ["paused", async (name) => void (await lab.ok(`device pause ${name}`)), (name) => lab.ok(`device resume ${name}`)],
  ["reserved", (name) => lab.untilPause({ steps: [drain(name), CONFIRM, UNDRAIN] }), (_name, work) => lab.resume(work)],
])("a late device that is %s catches up afterwards", async (word, obstruct, release) => {
  const [both, late] = await newPair();
  const obstacle = await obstruct(late.name);
  await late.setNetwork("unreachable");
  const plan = await setMtu(both);
  await approve(plan);
  await statusWhen(plan, "pending");
  await late.setNetwork("reachable");
  const owed = await eventually("the device", async () =>
    (await site.status()).owed.find((each) => each.plan === plan.plan),
  );
  expect(owed).toMatchObject({ state: "waiting", message: expect.stringContaining(word) });
  await release(late.name, obstacle);
  await site.planWhen(plan.plan, ({ state }) => state === "applied");
  expect(portOf(late)).toBe("- 9000");
});

test("the desired state of an unread device does not change under a procedure that must revert the same node", async () => {
  const [both, drained] = await newPair();
  const procedure = await lab.untilPause({ steps: [drain(drained.name), CONFIRM, UNDRAIN] });
  await drained.setNetwork("unreachable");
  const rival = await lab.plan(`set ${both} ${ETH0}/description uplink --policy per-device`);
  expect(await underExactPolicy(site, () => site.refusal(approve(rival)))).toMatchObject({ code: "reserved" });
  await drained.setNetwork("reachable");
  expect([(await lab.resume(procedure)).state, portOf(drained)]).toEqual(["applied", "- -"]);
});

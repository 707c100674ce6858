/** Lasting approvals and late devices under calendars and rollouts, on a virtual clock. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { rejects } from "../faults/cell.ts";
import { type CalendarSite, FREEZE, startCalendarSite, weekly } from "../support/calendar-site.ts";
import { commandLine } from "../support/cli/lab.ts";
import { ruled } from "../support/directory-lab.ts";
import { eventually } from "../support/eventually.ts";
import { interfaceXml, mtuOn, mtuPath, writesTo } from "../support/pipeline-site.ts";

let site: CalendarSite;
beforeAll(async () => {
  site = await startCalendarSite();
});
afterAll(() => site.stop());

/** Tenure looks at approved changes twice a second. */
const SLOWLY = { pauseMs: 400 };
const DRIFT = interfaceXml("eth1", "<description>out of band</description>");
const MTU = { path: mtuPath(), value: 9000 };
const CONTACT = { path: "/system/contact", value: "noc" };

function put(name, targets, rules, options = {}) {
  const documents = ruled(name, targets, rules).map((each) => JSON.stringify(each));
  return site.put(documents.join("\n---\n"), options);
}

const approve = ({ plan, digest }) => site.api.post(`/plans/${plan}/approve`, { digest, until: "2099-12-01T00:00Z" });
const inState = ({ plan }, wanted) =>
  eventually(`${plan} to be ${wanted}`, async () => (await site.plan(plan)).state === wanted || undefined, SLOWLY);

function successor({ plan }, state) {
  const find = async () => {
    const found = (await site.api.get("/plans", { state })).find((each) => each.follows === plan);
    return found && site.plan(found.plan);
  };
  return eventually(`a new plan that is ${state}`, find, SLOWLY);
}

function owes(name, text) {
  const find = async () => {
    const owed = (await site.status()).owed?.find(({ device }) => device === name);
    expect(owed?.message).toContain(text);
    return owed;
  };
  return eventually(name, find, SLOWLY);
}

function spoiled({ plan }) {
  return eventually(
    "the report",
    async () => (await site.status()).spoiled?.find((each) => each.plan === plan),
    SLOWLY,
  );
}

/** Only the first device is up. The calendar selects the others. */
async function partial(names, { calendar, rollout, rules = [MTU] }) {
  const devices = await site.imported(names);
  if (calendar !== undefined) await site.putCalendar(names[0], { devices: names.slice(1), ...calendar });
  for (const device of devices.slice(1)) await device.setNetwork("unreachable");
  const plan = await put(names[0], names, rules, { policy: "per-device", rollout });
  await approve(plan);
  await inState(plan, "partial");
  return { devices, plan };
}

async function comeBack(device) {
  await device.setNetwork("reachable");
  await site.drift([device.name]);
}

test("a late device gets the change in its first window after it answers", async () => {
  await site.moveTo("2030-01-07");
  const { devices, plan } = await partial(["a1", "a2"], { calendar: weekly("sat") });
  await site.moveTo("2030-01-14");
  await comeBack(devices[1]);
  await owes("a2", "is scheduled for the window of calendar a1 from Sat 19 Jan 2030 22:00 UTC");
  expect(writesTo(devices[1])).toEqual([]);
  await site.moveTo("2030-01-19T22:00Z");
  await inState(plan, "applied");
  expect(mtuOn(devices[1])).toBe("9000");
});

test("after a late device has missed its window, neither it nor the next one is written", async () => {
  await site.moveTo("2030-02-04");
  const { devices, plan } = await partial(["b1", "b2", "b3"], { calendar: weekly("sat"), rollout: { batchSize: 1 } });
  await comeBack(devices[1]);
  const first = await successor(plan, "held");
  await comeBack(devices[2]);
  await owes("b3", `is waiting for plan ${first.plan}`);
  const second = await successor(plan, "waiting");
  await site.moveTo("2030-02-16T23:00Z");
  expect((await spoiled(second)).message).toContain(`plan ${first.plan} was not sent in its window`);
  expect(await owes("b2", `Run: tenure plan refresh ${first.plan}`)).toMatchObject({ state: "blocked" });
  expect((await site.status()).alerts?.find(({ code }) => code === "window-missed")?.details?.join()).toContain(
    first.plan,
  );
  expect(devices.slice(1).flatMap(writesTo)).toEqual([]);
});

test("the late devices of a plan that missed its window wait for its retry", async () => {
  await site.moveTo("2030-03-04");
  const [, down] = await site.imported(["c1", "c2", "c3"]);
  await site.putCalendar("c3", weekly("sat"));
  await down.setNetwork("unreachable");
  const plan = await put("c", ["c1", "c2", "c3"], [MTU], { policy: "per-device" });
  await approve(plan);
  await eventually("the wait", async () =>
    (await site.status()).openPlans.find(
      (each) => each.plan === plan.plan && each.waitsFor?.includes("Sat 9 Mar 2030 22:00"),
    ),
  );
  const other = await put("c-other", ["c3"], [{ ...MTU, value: 1400 }], { repair: true });
  expect((await site.plan(other.plan)).cautions?.join()).toContain(
    `plan ${plan.plan} is scheduled for the window of calendar c3`,
  );
  await site.moveTo("2030-03-16T23:00Z");
  await comeBack(down);
  expect(await owes("c2", "was not sent in its window")).toMatchObject({ state: "blocked" });
  expect(writesTo(down)).toEqual([]);
  await site.api.post(`/plans/${plan.plan}/retry`, {});
  await inState(plan, "applied");
});

test("the exception of one late device covers no other, and a refresh withdraws their plans", async () => {
  const { devices, plan } = await partial(["d1", "d2", "d3"], { calendar: FREEZE });
  await comeBack(devices[1]);
  const first = await successor(plan, "held");
  await site.except(first);
  await inState(first, "applied");
  await comeBack(devices[2]);
  const second = await successor(plan, "held");
  const refresh = await site.planOf(await site.api.post(`/plans/${plan.plan}/refresh`, {}));
  await inState(second, "withdrawn");
  expect(await owes("d3", `was refreshed. Run: tenure plan show ${refresh.plan}`)).toMatchObject({ state: "blocked" });
  expect((await site.approve(refresh)).state).toBe("held");
  expect(writesTo(devices[2])).toEqual([]);
});

test("a device with unrelated drift owes nothing once a refresh has reached it", async () => {
  const [, device] = await site.imported(["m1", "m2"]);
  device.edit(DRIFT);
  const plan = await put("m1", ["m1", "m2"], [MTU], { policy: "per-device" });
  await device.setNetwork("unreachable");
  await site.api.post(`/plans/${plan.plan}/approve`, { digest: plan.digest, until: "+1h" });
  await inState(plan, "partial");
  await site.moveTo(new Date(Date.now() + 2 * 3_600_000).toISOString());
  await owes("m2", "the approval expired");
  await device.setNetwork("reachable");
  const refresh = await site.planOf(await site.api.post(`/plans/${plan.plan}/refresh`, {}));
  expect(JSON.stringify(await site.status())).toContain(plan.plan);
  await site.api.post(`/plans/${refresh.plan}/approve`, { digest: refresh.digest, until: "+1h" });
  await inState(refresh, "applied");
  expect(device.configXml("running")).toContain("out of band");
  expect(JSON.stringify(await site.status())).not.toContain(plan.plan);
});

test("an exception passes to a new plan with the approval, and keeps its end", async () => {
  const [device] = await site.imported(["e"]);
  await site.putCalendar("e", FREEZE);
  const first = await put("e", ["e"], [MTU]);
  await approve(first);
  device.edit(DRIFT);
  await site.except(first);
  const { exceptions } = await site.plan(first.plan);
  expect(await successor(first, "applied")).toMatchObject({ exceptions });
  expect(mtuOn(device)).toBe("9000");
});

test("a carried approval keeps the window of its calendar, and does not move to a later one", async () => {
  await site.moveTo("2030-04-01");
  const [device] = await site.imported(["f"]);
  await site.putCalendar("f", { ...weekly("sat"), exceptions: FREEZE.exceptions });
  const first = await put("f", ["f"], [MTU]);
  await approve(first);
  const urgent = await put("f-urgent", ["f"], [CONTACT]);
  await site.except(urgent);
  await site.apply(urgent);
  const second = await successor(first, "held");
  expect(second.waitsFor).toContain("from Sat 6 Apr 2030 22:00 UTC");

  // The plan is found stale in its window, and the device is then down until the window has ended.
  device.edit(DRIFT);
  device.setFaults([{ id: "slow", operation: "read", occurrence: 1, action: { kind: "hold", when: "after" } }]);
  await site.moveTo("2030-04-07T01:55Z");
  await eventually("the preflight", () => device.heldBy("slow") || undefined);
  device.setFaults([
    { id: "down", operation: "login", occurrence: "every", action: { kind: "drop-session", when: "before" } },
  ]);
  await inState(second, "stale");
  await site.moveTo("2030-04-07T02:00Z");
  device.setFaults([]);
  const third = await successor(second, "waiting");
  expect((await spoiled(third)).message).toContain("the window of that plan ended at 2030-04-07 02:00:00Z");
  expect(mtuOn(device)).toBeUndefined();
});

test("late devices keep the order, the wait and the failure limit of their rollout", async () => {
  await site.moveTo("2030-05-06T10:00Z");
  const rollout = { canary: ["g1"], batchWait: "1h", maxFailures: 1 };
  const { devices } = await partial(["g1", "g2", "g3"], { rollout });
  const [, g2, g3] = devices;
  for (const device of [g3, g2]) {
    device.setFaults([rejects("edit-config")]);
    await comeBack(device);
    await owes(device.name, "is waiting for the next batch at 2030-05-06 11:0");
  }
  await site.moveTo("2030-05-06T11:30Z");
  await owes("g3", "is waiting for the next batch at 2030-05-06 12:3");
  expect(writesTo(g2)).toContain("edit-config");
  expect(writesTo(g3)).toEqual([]);
  await site.moveTo("2030-05-06T13:00Z");
  await owes("g3", "the rollout stopped because 2 devices failed");
});

test("a plan warns that it spoils what a late device owes", async () => {
  const { plan } = await partial(["h1", "h2"], { rules: [MTU, CONTACT] });
  const edit = await put("h-other", ["h1", "h2"], [{ ...MTU, value: 1400 }], { policy: "per-device", repair: true });
  expect((await site.plan(edit.plan)).cautions?.join()).toContain(
    `h2: this plan changes a part of the pending change of plan ${plan.plan}`,
  );
});

test("the stale plan of a late device is shown as one that will be planned again", async () => {
  await site.moveTo("2030-06-03");
  const { devices, plan } = await partial(["i1", "i2"], { calendar: weekly("sat") });
  await comeBack(devices[1]);
  const held = await successor(plan, "held");
  devices[1].edit(DRIFT);
  await site.drift(["i2"]);
  const cli = commandLine(site);
  expect(await cli.ok("status")).toMatch(new RegExp(`${held.plan} +scheduled \\(will be planned again\\)`, "u"));
  expect(await cli.ok(`plan show ${held.plan}`)).not.toMatch(/will be refused|tenure plan refresh/u);
  await site.moveTo("2030-06-08T22:00Z");
  await inState(plan, "applied");
});

test("a stated window is not called that of a calendar, and a calendar is named with its devices", async () => {
  await site.moveTo("2030-07-01");
  await site.imported(["j1", "j2"]);
  await site.putCalendar("j2", { freezes: [{ from: "2030-07-01T00:00", to: "2030-07-02T00:00", reason: "audit" }] });
  const { plan, digest } = await put("j", ["j1", "j2"], [MTU]);
  const cli = commandLine(site);
  expect(await cli.ok(`plan show ${plan}`)).toContain("j1, j2: from Tue 2 Jul 2030 00:00 UTC (calendar j2 on j2");
  await site.api.post(`/plans/${plan}/approve`, { digest, at: "2030-07-06T22:00Z", until: "2030-07-06T23:00Z" });
  const text = await cli.ok(`plan show ${plan}`);
  expect(text).toContain(
    "waits for the maintenance window from Sat 6 Jul 2030 22:00 UTC until Sat 6 Jul 2030 23:00 UTC.",
  );
  expect(text).toContain("(as stated; allowed by calendar j2 on j2)");
});

const decide = ({ plan, digest }, terms) => site.api.post(`/plans/${plan}/approve`, { digest, ...terms });
const refreshOf = async ({ plan }) => site.planOf(await site.api.post(`/plans/${plan}/refresh`, {}));

/** At 10:00 on the day, a canary gets the change in a window of 30 minutes. The other devices are down. */
async function partialInWindow(names, day) {
  await site.moveTo(`${day}T10:00Z`);
  const [, ...devices] = await site.imported(names);
  for (const device of devices) await device.setNetwork("unreachable");
  const rollout = { canary: [names[0]], batchWait: "1h" };
  const plan = await put(names[0], names, [MTU], { policy: "per-device", rollout });
  await decide(plan, { at: `${day}T10:00Z`, until: `${day}T10:30Z` });
  await inState(plan, "partial");
  return { devices, plan };
}

test("a plan that awaits carried approvals says so, and other plans do not advise a refresh during the catch-up", async () => {
  const { devices, plan } = await partialInWindow(["k1", "k2"], "2030-08-05");
  await comeBack(devices[0]);
  const late = await successor(plan, "waiting");
  expect(late.waitsFor).toBe(`the approvals of plan ${plan.plan}, which Tenure is transferring`);
  const other = await put("k-other", ["k2"], [CONTACT]);
  expect(await commandLine(site).ok(`plan show ${other.plan}`)).toContain(
    `Tenure sends it to k2 automatically. See: tenure plan show ${plan.plan}`,
  );
  await site.moveTo("2030-08-05T12:00Z");
  await spoiled(late);
  expect((await site.plan(late.plan)).waitsFor).toBe("1 approval");
});

test.each([
  ["its plan is approved with --at", "n", "2030-08-12", { at: "2030-08-12T22:00Z" }, (late) => late],
  ["a refresh of its plan is approved with --hold", "o", "2030-08-19", { hold: "hold" }, refreshOf],
])("a late device gets a second window if %s", async (_name, id, day, terms, next) => {
  const { devices, plan } = await partialInWindow([`${id}1`, `${id}2`], day);
  await comeBack(devices[0]);
  const late = await successor(plan, "waiting");
  await site.moveTo(`${day}T12:00Z`);
  await spoiled(late);
  const second = await next(late);
  for (const other of [{}, { until: "+1h" }])
    expect((await site.refusal(decide(second, other))).code).toBe("held-change");
  expect((await decide(second, terms)).state).toBe("held");
  expect(writesTo(devices[0])).toEqual([]);
  await site.moveTo(`${day}T22:00Z`);
  if ("hold" in terms) await site.api.post(`/plans/${second.plan}/apply`, {});
  await inState(plan, "applied");
  expect(mtuOn(devices[0])).toBe("9000");
});

test("a refresh of the partial plan takes a calendar's next window after a failed attempt on a late device", async () => {
  await site.moveTo("2030-09-02T10:00Z");
  const [, device] = await site.imported(["p1", "p2"]);
  await site.putCalendar("p2", weekly("sat"));
  await device.setNetwork("unreachable");
  const plan = await put("p", ["p1", "p2"], [MTU], { policy: "per-device" });
  await decide(plan, { at: "2030-09-02T10:00Z", until: "2030-09-08T12:00Z" });
  await inState(plan, "partial");
  await comeBack(device);
  const late = await successor(plan, "held");
  await device.setNetwork("unreachable");
  await site.moveTo("2030-09-07T22:00Z");
  await inState(late, "aborted");
  await site.moveTo("2030-09-09");
  await comeBack(device);
  const second = await refreshOf(plan);
  expect((await site.refusal(decide(second, {}))).code).toBe("held-change");
  await decide(second, { at: "+1m", until: "+7d" });
  await site.moveTo("2030-09-10");
  expect(writesTo(device)).toEqual([]);
  await site.moveTo("2030-09-14T22:00Z");
  await inState(second, "applied");
  expect(mtuOn(device)).toBe("9000");
});

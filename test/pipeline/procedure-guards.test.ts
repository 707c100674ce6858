/** Calendars, windows, holds and approval policies hold for procedures. The clock is virtual. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { FREEZE, startCalendarSite, weekly } from "../support/calendar-site.ts";
import { eventually } from "../support/eventually.ts";
import { underExactPolicy } from "../support/exact-approvals.ts";
import { writesTo } from "../support/pipeline-site.ts";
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
} from "../support/procedure-lab.ts";

let site, lab;
beforeAll(async () => {
  site = await startCalendarSite();
  lab = procedureLab(site);
});
afterAll(() => site.stop());

const approve = ({ plan, digest }, terms) => site.api.post(`/plans/${plan}/approve`, { digest, ...terms });

/** Returns at the confirmation, in the window of Saturday, which ends at 02:00. */
async function startOnSaturday(name, [tuesday, saturday], fields) {
  await site.moveTo(tuesday);
  const [device] = await site.imported([name]);
  await site.putCalendar(name, weekly("sat"));
  const plan = await lab.create(fields);
  expect(await approve(plan, { until: "2030-02-28T00:00Z" })).toMatchObject({ state: "held" });
  expect(writesTo(device)).toEqual([]);
  await site.moveTo(`${saturday}T22:00Z`);
  return [device, await lab.paused(plan)];
}

test("after its window no change starts, but the reviewed way back does", async () => {
  const steps = [drain("late"), CONFIRM, mtu("late"), UNDRAIN];
  const [device, plan] = await startOnSaturday("late", ["2030-01-08", "2030-01-12"], { steps, onFailure: "revert" });
  await site.moveTo("2030-01-13T03:00Z");
  expect(await lab.resume(plan)).toMatchObject({ state: "aborted", reasons: [{ code: "outside-window" }] });
  expect(historyOf(device)).toEqual(["drained -", "- -"]);
  expect(await site.refusal(lab.resume(plan))).toMatchObject({ code: "outside-window" });
});

test("a revert runs after the window only until its deadline", async () => {
  const fields = { steps: [drain("undo"), CONFIRM, UNDRAIN], revertWithin: "1h" };
  const [device, plan] = await startOnSaturday("undo", ["2030-02-05", "2030-02-09"], fields);
  await site.moveTo("2030-02-10T03:30Z");
  const ended = await lab.resume(plan);
  expect([ended.state, portOf(device), commandsOf(ended)]).toEqual(["partial", "drained -", ["refresh P", "revert P"]]);
  await site.moveTo("2030-02-16T22:00Z");
  expect([(await lab.resume(plan)).state, portOf(device)]).toEqual(["applied", "- -"]);
});

test("an approval that has expired still covers the undrain", async () => {
  const [device] = await site.imported(["until"]);
  await site.moveTo("2030-03-05T12:00Z");
  const plan = await lab.create({ steps: [drain("until"), mtu("until"), CONFIRM, UNDRAIN] });
  await approve(plan, { until: "+1h" });
  await lab.paused(plan);
  await site.moveTo("2030-03-05T14:00Z");
  expect([(await lab.resume(plan)).state, portOf(device)]).toEqual(["applied", "- 9000"]);
});

test("the exception of a procedure covers its steps", async () => {
  const [device] = await site.imported(["frozen"]);
  await site.putCalendar("frozen", FREEZE);
  const plan = await lab.create({ steps: [drain("frozen"), mtu("frozen"), UNDRAIN] });
  await site.except(plan);
  expect([(await site.apply(plan)).state, portOf(device)]).toEqual(["applied", "- 9000"]);
});

test("a held procedure holds its lasting change but not its drain, and a plan that spoils it is reported", async () => {
  await site.imported(["held"]);
  const plan = await lab.create({ steps: [drain("held"), mtu("held"), UNDRAIN] });
  await approve(plan, { at: "+2d" });
  const other = await lab.create({ steps: [drain("held"), UNDRAIN] });
  expect(await site.apply(other)).toMatchObject({ state: "applied" });
  expect((await site.plan(plan.plan)).staleBecause).toBeUndefined();
  const same = await lab.plan(`set held ${ETH0}/mtu 9000`);
  expect(await site.refusal(site.approve(same))).toMatchObject({ code: "held-change" });
  const rival = await lab.plan(`set held ${ETH0}/mtu 1400`);
  expect(rival.remarks.join()).toContain(`plan ${plan.plan} is scheduled`);
  await site.apply(rival);
  await eventually("the report", async () => {
    const { change } = await site.plan(plan.plan);
    return (await site.status()).spoiled?.find((each) => each.plan === change.plan);
  });
});

test("a paused device stops it before the first step", async () => {
  const [first] = await site.imported(["first", "paused"]);
  const plan = await lab.create({ steps: [drain("first"), mtu("paused"), UNDRAIN] });
  await lab.ok("device pause paused");
  const ended = await underExactPolicy(site, () => site.apply(plan));
  expect(ended).toMatchObject({ state: "aborted", reasons: [{ code: "paused" }] });
  expect(writesTo(first)).toEqual([]);
});

test("without a window, a revert does not pass a later freeze for ever", async () => {
  const [device] = await site.imported(["weeks"]);
  await site.moveTo("2030-04-02T12:00Z");
  const plan = await lab.cancel(await lab.untilPause({ steps: [drain("weeks"), CONFIRM, UNDRAIN] }));
  await site.putCalendar("weeks", FREEZE);
  await site.moveTo("2030-04-05T12:00Z");
  await site.refusal(lab.resume(plan, { back: true }));
  expect(portOf(device)).toBe("drained -");
});

/** What Tenure reports of a procedure that waits for a person. The clock is virtual. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { createApiClient } from "../../client/api-client.ts";
import { planAnswer } from "../../client/mcp/plans.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { startCalendarSite } from "../support/calendar-site.ts";
import { eventually } from "../support/eventually.ts";
import { startReceiver } from "../support/identity/webhook-receiver.ts";
import { interfaceXml } from "../support/pipeline-site.ts";
import { CONFIRM, ETH0, UNDRAIN, drain, mtu, portOf, procedureLab, refuseMtu } from "../support/procedure-lab.ts";

let site, lab, receiver;
beforeAll(async () => {
  receiver = await startReceiver();
  const webhooks = [{ ...receiver.settings, events: ["procedure.waiting", "procedure.unreverted"] }];
  site = await startCalendarSite({ webhooks });
  site.atEnd(() => receiver.stop());
  lab = procedureLab(site);
});
afterAll(() => site.stop());

const maintenance = (name, ...between) => ({ steps: [drain(name), ...between, mtu(name), UNDRAIN] });
const unreverted = async (selector) => (await site.api.get("/status", { selector })).unreverted;
const audited = async ({ plan }, action) => (await site.api.get("/audit", { subject: plan, action })).reverse();
const events = ({ plan }, count) =>
  eventually(`${count} events of ${plan}`, () => {
    const own = receiver.requests.map(({ event }) => event).filter(({ data }) => data.plan === plan);
    return own.length >= count ? own : undefined;
  });

async function gauge() {
  const { address, token } = await readApiAccess(site.folder);
  const reply = await fetch(`${address}/metrics`, { headers: { authorization: `Bearer ${token}` } });
  return /^tenure_devices_unreverted (\d+)$/mu.exec(await reply.text())?.[1];
}

/** The procedure has stopped after its drain. */
async function stoppedOn(name) {
  const [device] = await site.imported([name]);
  const plan = await lab.create(maintenance(name));
  refuseMtu(device);
  return [device, await site.apply(plan)];
}

test("a stopped procedure reports its drain once for each halt, until it goes back", async () => {
  expect(await gauge()).toBe("0");
  const [, stopped] = await stoppedOn("stop");
  const { plan, since, next } = stopped;
  const step = { step: "step 1 (drain)", plan: `${plan}-1` };
  expect(await unreverted()).toEqual([{ device: "stop", procedure: plan, ...step, reason: "stopped", since, next }]);
  expect(await gauge()).toBe("1");
  const text = await lab.ok("status");
  expect(text).toContain(`Warning: step 1 (drain) is not reverted on stop: procedure ${plan} has stopped`);
  expect(text).toContain(`To go back under the same approval: tenure plan continue ${plan} --back`);
  expect(await events(stopped, 1)).toMatchObject([
    {
      type: "procedure.unreverted",
      text: expect.stringContaining("'s procedure has stopped, and a temporary change is not reverted on stop: "),
      data: { reason: "stopped", devices: "stop" },
    },
  ]);

  await lab.resume(stopped);
  await events(stopped, 2);
  await lab.resume(stopped, { back: true });
  expect([await unreverted(), await gauge()]).toEqual([undefined, "0"]);
  expect(await audited(stopped, "procedure.unreverted")).toHaveLength(2);
  expect(await audited(stopped, "plan.continue")).toMatchObject([
    { actor: "alice", detail: "direction: forward" },
    { actor: "alice", detail: "direction: back" },
  ]);
});

test("a wait for a confirmation is an event, and an alert once the approval has expired", async () => {
  await site.imported(["late"]);
  await site.moveTo("2030-01-02T12:00Z");
  const created = await lab.create({ steps: [drain("late"), CONFIRM, UNDRAIN] });
  await site.api.post(`/plans/${created.plan}/approve`, { digest: created.digest, until: "+1h" });
  const [waiting] = await events(created, 1);
  expect(waiting.text).toContain("'s procedure waits for a confirmation at step 2: ");
  expect(await unreverted("late")).toBeUndefined();
  await site.moveTo("2030-01-02T14:00Z");
  expect(await unreverted("late")).toMatchObject([{ reason: "confirmation" }]);
  const types = (await events(created, 2)).map(({ type }) => type);
  expect(types).toEqual(["procedure.waiting", "procedure.unreverted"]);
  await lab.resume(created);
  expect(await unreverted("late")).toBeUndefined();
});

test("a step that needs an approval is a halt", async () => {
  const [device] = await site.imported(["differs"]);
  const paused = await lab.untilPause(maintenance("differs", CONFIRM));
  device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  await site.api.post(`/plans/${paused.plan}/continue`, {});
  const [found] = await eventually("the alert", () => unreverted("differs"));
  expect(found).toMatchObject({ reason: "approval", next: [{ command: `tenure plan show ${paused.plan}-2` }] });
  await site.approve(await site.plan(`${paused.plan}-2`));
  await site.waitForPlan(paused.plan);
  expect(await unreverted("differs")).toBeUndefined();
});

test("a refresh takes over the drain of the stopped procedure", async () => {
  const [device, { plan }] = await stoppedOn("again");
  const refresh = await lab.plan(`plan refresh ${plan}`);
  expect(await unreverted("again")).toMatchObject([
    { procedure: plan, next: [{ command: `tenure plan show ${refresh.plan}` }] },
  ]);
  await site.apply(refresh);
  expect(await unreverted("again")).toMatchObject([
    { procedure: refresh.plan, step: "step 1 (drain)", plan: `${plan}-1` },
  ]);
  device.setFaults([]);
  await lab.resume(refresh);
  expect(await unreverted("again")).toBeUndefined();
});

test("an undrain out of band ends the alert once it is read, and enforcing the drain brings it back", async () => {
  const [device] = await stoppedOn("oob");
  device.setFaults([]);
  device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  await site.drift(["oob"]);
  expect(await unreverted("oob")).toHaveLength(1);
  device.edit(interfaceXml("eth0", "<description>up</description>"));
  await site.drift(["oob"]);
  expect(await unreverted("oob")).toBeUndefined();
  await site.apply(await lab.plan("plan create --device oob"));
  expect(await unreverted("oob")).toHaveLength(1);
});

test("an agent sees the changes of a procedure, and no device as unread", async () => {
  await site.imported(["agent"]);
  const api = createApiClient({ dataFolder: site.folder, actor: "anna", agent: "assistant", environment: {} });
  const { data, unknown } = await planAnswer(api, await lab.create(maintenance("agent")), { offset: 0, limit: 100 });
  expect(data.rows.map(({ text }) => text)).toContain("mtu 9000");
  expect(data.summary).not.toMatch(/no changes/iu);
  expect(unknown.filter(Boolean)).toEqual([]);
});

test("the alert lasts a year, ends with another plan's undrain, and ignores a later drain", async () => {
  const [device, stopped] = await stoppedOn("old");
  await events(stopped, 1);
  device.setFaults([]);
  await site.moveTo("2031-01-01T00:00Z");
  expect(await unreverted("old")).toMatchObject([{ procedure: stopped.plan, step: "step 1 (drain)" }]);
  await lab.apply(`delete old ${ETH0}/description`);
  expect(await unreverted("old")).toBeUndefined();
  // Two reports of another procedure show that the watch has made a whole pass since the undrain.
  await site.imported(["beside"]);
  const beside = await lab.untilPause({ steps: [CONFIRM, CONFIRM, mtu("beside")] });
  await events(beside, 1);
  await site.api.post(`/plans/${beside.plan}/continue`, {});
  await events(beside, 2);
  await lab.cancel(beside);
  const later = await lab.untilPause(maintenance("old", CONFIRM));
  await events(later, 1);
  await lab.cancel(later);
  expect(portOf(device)).toBe("drained -");
  expect(await unreverted("old")).toMatchObject([{ procedure: later.plan }]);
  expect((await site.plan(stopped.plan)).procedure.inEffect).toEqual([]);
  expect(await audited(stopped, "procedure.unreverted")).toHaveLength(1);
});

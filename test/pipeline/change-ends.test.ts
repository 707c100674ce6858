/** What a person reads about a change stays true when later changes, edits and policies meet it. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { serverAccess } from "../../client/remote/server-access.ts";
import { eventually } from "../support/eventually.ts";
import { interfaceXml, mtuOn, startSite } from "../support/pipeline-site.ts";
import { ETH0, procedureLab } from "../support/procedure-lab.ts";
import { rawApi } from "../support/raw-api.ts";
import { shiftClock } from "../support/shifted-clock.ts";

let site, lab;
beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
  lab = procedureLab(site);
});
afterAll(() => site.stop());

const approve = ({ plan, digest }, terms = {}) => site.api.post(`/plans/${plan}/approve`, { digest, ...terms });
const statusWhen = ({ plan }, status) => site.planWhen(plan, ({ change }) => change.status === status);
const setMtu = (selector, mtu, options = "--policy per-device") =>
  lab.plan(`set ${selector} ${ETH0}/mtu ${mtu} ${options}`.trim());
const DRIFT = interfaceXml("eth1", "<description>out of band</description>");

async function pending(prefix) {
  const [, late] = await site.imported([`${prefix}1`, `${prefix}2`]);
  await late.setNetwork("unreachable");
  const plan = await setMtu(`${prefix}*`, 9000);
  await approve(plan);
  await statusWhen(plan, "pending");
  return { plan, late };
}

async function comeBack(device) {
  await device.setNetwork("reachable");
  await site.drift([device.name]);
}

const recordedEnd = ({ plan }) =>
  eventually("the recorded end", async () => (await lab.ok(`audit --plan ${plan}`)).includes("change.") || undefined);

describe("the end of a pending change", () => {
  test("is final, also when a later change asks for its value again", async () => {
    const { plan, late } = await pending("back");
    await approve(await setMtu("back*", 1400));
    await recordedEnd(plan);
    const again = await setMtu("back*", 9000);
    await approve(again);
    await statusWhen(again, "pending");
    expect((await site.plan(plan.plan)).change.status).toBe("cancelled");
    expect(await site.refusal(site.api.post(`/plans/${plan.plan}/retry`, {}))).toMatchObject({ code: "wrong-state" });
    await comeBack(late);
    const { change } = await site.planWhen(again.plan, ({ change: { plans } }) => plans.length > 1);
    expect(change.plans[1]).toMatchObject({ role: "late", device: "back2" });
  });

  test("withdraws the plan that waits for its device, and stays applied", async () => {
    const { plan, late } = await pending("fix");
    late.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
    await comeBack(late);
    const waiting = (await statusWhen(plan, "needs-approval")).change.plans[1];
    await site.apply(await lab.plan("plan create --device fix2"));
    await site.planWhen(waiting.plan, ({ state }) => state === "withdrawn");
    await site.apply(await setMtu("fix2", 2000));
    expect((await site.plan(plan.plan)).change.status).toBe("applied");
    expect(await lab.ok("changes")).not.toContain(plan.plan);
  });
});

test("the repeat of a pending request names that change, and opens no other", async () => {
  const { plan } = await pending("twice");
  const count = await site.api.get("/plan-count");
  expect(await lab.tenure(`set twice* ${ETH0}/mtu 9000 --policy per-device`)).toMatchObject({
    code: 5,
    text: expect.stringContaining(`change ${plan.plan} is pending on twice2`),
  });
  expect(await site.api.get("/plan-count")).toEqual(count);
});

test("a cancel names the changes that are pending behind it", async () => {
  const { plan } = await pending("queue");
  const second = await lab.plan("set queue* /system/contact noc --policy per-device");
  await approve(second);
  await statusWhen(second, "pending");
  expect(await lab.ok(`plan cancel ${plan.plan}`)).toContain(`may depend on it: ${second.plan}`);
});

test("plan apply follows a stale plan to the end of its change, and plan show gives the current plan", async () => {
  const [device] = await site.imported(["held"]);
  const plan = await setMtu("held", 9000, "");
  await approve(plan, { hold: "hold" });
  device.edit(DRIFT);
  expect(await lab.ok(`plan apply ${plan.plan}`)).toContain(`Change ${plan.plan} is applied`);
  expect(mtuOn(device)).toBe("9000");
  const { text } = await lab.tenure(`plan show ${plan.plan}`);
  expect(text).toContain(`continues as plan ${(await site.plan(plan.plan)).change.plan}`);
  expect(text).not.toMatch(/stale|plan refresh/u);
});

describe("a window", () => {
  test("that was moved and then cancelled blocks nothing", async () => {
    await site.imported(["moved"]);
    const first = await setMtu("moved", 9000, "--at +48h");
    await approve(first);
    const moved = await lab.plan(`plan refresh ${first.plan} --at +72h`);
    expect((await site.plan(moved.plan)).blockedBy).toBeUndefined();
    await lab.ok(`plan cancel ${moved.plan}`);
    expect(await site.apply(await setMtu("moved", 9000, ""))).toMatchObject({ state: "applied" });
  });

  test("that an approver set keeps its start when its end is moved", async () => {
    await site.imported(["resized"]);
    const first = await setMtu("resized", 9000, "");
    await approve(first, { at: "+48h" });
    const { window } = await site.plan(first.plan);
    const moved = await lab.plan(`plan refresh ${first.plan} --until +60h`);
    expect((await site.plan(moved.plan)).requestedWindow.at).toBe(window.at);
  });

  test("that passes before the approval needs attention", async ({ onTestFinished }) => {
    await site.imported(["missed"]);
    const plan = await setMtu("missed", 9000, "--until +1h");
    shiftClock(2 * 3_600_000);
    onTestFinished(() => shiftClock(0));
    expect((await site.plan(plan.plan)).change).toMatchObject({
      status: "needs-attention",
      reason: expect.stringContaining(`tenure plan refresh ${plan.plan}`),
    });
  });
});

test("a request that is sent twice is one change, until that has ended", async () => {
  await site.imported(["click"]);
  const { addresses, token } = await serverAccess({ dataFolder: site.folder });
  const headers = { authorization: `Bearer ${token}`, "x-tenure-actor": "script", "content-type": "application/json" };
  const body = JSON.stringify({ devices: ["click"], direction: "enforce" });
  const send = async () => (await fetch(new URL("/v1/plans", addresses[0]), { method: "POST", headers, body })).json();
  const [first, second] = await Promise.all([send(), send()]);
  expect(second).toEqual(first);
  await site.planOf(first);
  expect((await send()).plan).not.toBe(first.plan);
});

test("a stricter policy makes a pending change need approval at once, which can be given while its device is down", async () => {
  const { plan, late } = await pending("strict");
  const rules = [{ devices: ["strict2"], approvals: 2 }];
  const policy = { kind: "approval-policy", name: "two", author: "may-approve", rules };
  const config = join(site.folder, "config.yaml");
  writeFileSync(join(site.folder, "two.yaml"), JSON.stringify(policy));
  writeFileSync(
    config,
    JSON.stringify({ ...JSON.parse(readFileSync(config, "utf8")), approval: { policy: "two.yaml" } }),
  );
  expect((await site.api.post("/policy/reload", {})).stalePlans).toEqual([plan.plan]);
  expect((await site.plan(plan.plan)).change).toMatchObject({
    status: "needs-approval",
    reason: expect.stringContaining("1 of 2 approvals"),
  });
  expect(await site.refusal(approve(plan))).toMatchObject({ code: "already-approved" });
  const reviewer = rawApi({ dataFolder: site.folder, actor: "reviewer2" });
  expect(await reviewer.get(`/plans/${plan.plan}/actions`)).toMatchObject({
    state: "partial",
    approve: { allowed: true },
  });
  const { digest } = await reviewer.get(`/plans/${plan.plan}/review`);
  await reviewer.post(`/plans/${plan.plan}/approve`, { digest });
  expect((await site.plan(plan.plan)).change.status).toBe("pending");
  await comeBack(late);
  await statusWhen(plan, "applied");
  expect(mtuOn(late)).toBe("9000");
});

/** A change that was approved for a window, or held, is sent by no other plan. */
import os from "node:os";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { rejects } from "../faults/cell.ts";
import { DirectoryLab, ruled } from "../support/directory-lab.ts";
import { HOLD, MTU, SATURDAY, heldLab } from "../support/held-lab.ts";
import { type Site, interfaceXml, mtuOn, startSite } from "../support/pipeline-site.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ exactApprovals: true, skipsPauses: true });
});
afterAll(() => site.stop());

const { approve, expectHeldBy, directory } = heldLab(() => site);

function skipHours(hours: number): void {
  const now = Date.now;
  const clock = vi.spyOn(Date, "now").mockImplementation(() => now() + hours * 3_600_000);
  onTestFinished(() => clock.mockRestore());
}

test("no twin, directory, file or edit sends it, also after a restart, until it is lifted", async () => {
  const { device, lab, put } = await directory("a");
  const twin = await put("--policy", "per-device");
  const held = await put();
  await approve(held, SATURDAY);
  await expectHeldBy(held, twin);
  await site.worker().shutDown();
  await site.restart();
  await lab.write("two.yaml", ...ruled("a-two", ["a"], [{ path: "/system/contact", value: "x" }]));
  const later = await put();
  expect(later.text).toContain(`plan ${held.plan} is scheduled for the maintenance window from`);
  await expectHeldBy(held, later);
  await expectHeldBy(held, await lab.plan("service", "put", `${lab.path}/one.yaml`));
  await expectHeldBy(held, await lab.plan("set", "a", MTU, "9000"));
  expect(await lab.tenure(0, "set", "a", MTU, "9000", "--preview")).toContain(held.plan);
  expect(mtuOn(device)).toBeUndefined();

  await lab.tenure(0, "plan", "lift", held.plan, "--comment", "the customer agreed");
  expect((await site.apply(later)).state).toBe("applied");
  expect(await lab.tenure(0, "audit", "--plan", held.plan)).toContain("plan.lift");
  expect(await lab.tenure(1, "plan", "lift", later.plan)).toContain("has no hold");
});

test("a recorded copy is not sent by a drift plan or a refresh, but another value is", async () => {
  const { device, lab, put } = await directory("b");
  const held = await put();
  await approve(held, HOLD);
  await lab.tenure(0, "service", "put", lab.path, "--record");
  await expectHeldBy(held, await lab.plan("plan", "create", "--device", "b"));
  await expectHeldBy(held, await lab.plan("service", "refresh", "b", "--all-targets"));
  await lab.apply("set", "b", MTU, "1400");
  expect(mtuOn(device)).toBe("1400");
});

test("the retry of a plan that was approved earlier does not send it", async () => {
  const { device, lab, put } = await directory("c");
  const earlier = await put();
  device.setFaults([rejects("edit-config")]);
  expect((await site.apply(earlier)).state).toBe("aborted");
  device.setFaults([]);
  const held = await put();
  await approve(held, HOLD);
  const refusal = await site.refusal(site.api.post(`/plans/${earlier.plan}/retry`, {}));
  expect(refusal).toMatchObject({ code: "held-change", remedy: `tenure plan lift ${held.plan}` });
  expect(mtuOn(device)).toBeUndefined();
  await lab.tenure(0, "plan", "apply", held.plan);
  expect(mtuOn(device)).toBe("9000");
});

test("a refresh cannot drop its window, but another condition replaces it", async () => {
  const { device, lab } = await directory("d");
  const held = await lab.plan("set", "d", MTU, "9000");
  await approve(held, SATURDAY);
  const refreshed = await lab.plan("plan", "refresh", held.plan);
  await site.waitForPlan(held.plan);
  expect(await site.refusal(approve(refreshed, { until: "+1h" }))).toMatchObject({ code: "held-change" });
  await approve(refreshed, HOLD);
  await lab.tenure(0, "plan", "apply", refreshed.plan);
  expect(mtuOn(device)).toBe("9000");
});

test("cancelling the plan ends the hold, unless a directory still has the change", async () => {
  const { lab, put } = await directory("e");
  const edit = await lab.plan("set", "e", MTU, "9000");
  await approve(edit, SATURDAY);
  await lab.tenure(0, "plan", "cancel", edit.plan);
  const held = await put();
  await approve(held, SATURDAY);
  await lab.tenure(0, "plan", "cancel", held.plan);
  const later = await put();
  await expectHeldBy(held, later);
  skipHours(97);
  await expectHeldBy(held, later);
});

test("a plan warns of the held plan that it would make stale", async () => {
  const { lab, put } = await directory("w");
  const tolerant = await lab.plan("set", "w", MTU, "1400", "--allow-unrelated");
  await approve(tolerant, HOLD);
  const held = await put();
  expect(held.text).toContain(`tenure plan refresh ${tolerant.plan}`);
  await approve(held, SATURDAY);
  const unrelated = await lab.plan("set", "w", "/system/contact", "x");
  expect(unrelated.text).toContain(`tenure plan refresh ${held.plan}`);
  expect(unrelated.text).not.toContain(tolerant.plan);
});

test("a stale or partial plan keeps its hold once its window has closed", async () => {
  const [changed, , failing, dead] = await site.imported(["f1", "f2", "f3", "f4"]);
  const lab = new DirectoryLab(site, "f");
  const stale = await lab.plan("set", "f1", MTU, "9000");
  await lab.write("one.yaml", ...ruled("f", ["f2", "f3", "f4"], [{ path: MTU, value: 9000 }]));
  await dead.setNetwork("unreachable");
  const partial = await lab.plan("service", "put", lab.path, "--policy", "per-device");
  await dead.setNetwork("reachable");
  changed.edit(interfaceXml("eth1", "<mtu>1400</mtu>"));
  failing.setFaults([rejects("edit-config")]);
  for (const plan of [stale, partial]) await approve(plan, { at: new Date().toISOString(), until: "+1h" });
  expect((await site.waitForPlan(stale.plan)).state).toBe("stale");
  expect((await site.waitForPlan(partial.plan)).state).toBe("partial");
  const rest = await lab.plan("plan", "create", "--device", "f3");
  expect(rest.text).not.toContain("plan lift");

  skipHours(2);
  await expectHeldBy(partial, rest);
  await expectHeldBy(partial, await lab.plan("plan", "create", "--device", "f4"));
  await expectHeldBy(stale, await lab.plan("plan", "refresh", stale.plan));
});

test("an older partial plan that finishes does not count as sending a later held change", async () => {
  const [, failing] = await site.imported(["o1", "o2"]);
  const lab = new DirectoryLab(site, "o");
  const partial = await lab.plan("set", "o*", MTU, "9000", "--policy", "per-device");
  failing.setFaults([rejects("edit-config")]);
  expect((await site.apply(partial)).state).toBe("partial");
  failing.setFaults([]);
  await lab.apply("set", "o1", MTU, "1400");
  await lab.write("one.yaml", ...ruled("o", ["o1"], [{ path: MTU, value: 9000 }]));
  const held = await lab.plan("service", "put", lab.path);
  await approve(held, HOLD);
  await lab.tenure(0, "plan", "cancel", held.plan);
  await lab.tenure(0, "plan", "retry", partial.plan);
  expect((await site.waitForPlan(partial.plan)).state).toBe("applied");
  await expectHeldBy(held, await lab.plan("service", "put", lab.path));
});

test("changes are compared by node, however the operations group them", async () => {
  const { lab, put } = await directory("g", { path: "/vlans/vlan[id=30]", value: { name: "a" } });
  const held = await put();
  await approve(held, HOLD);
  await expectHeldBy(held, await lab.plan("set", "g", "/vlans/vlan[id=30]/name", "b"));
  await lab.apply("set", "g", "/vlans/vlan[id=40]/name", "10,20-30");

  const trunk = await lab.plan("set", "g", "/vlans/vlan[id=40]/name", "10,20-29");
  await approve(trunk, HOLD);
  await expectHeldBy(trunk, await lab.plan("set", "g", "/vlans/vlan[id=40]/name", "10,20-29,40"));

  const deletion = await lab.plan("delete", "g", "/vlans/vlan[id=40]/name");
  await approve(deletion, HOLD);
  await expectHeldBy(deletion, await lab.plan("delete", "g", "/vlans/vlan[id=40]"));
});

test.each(["start", "hold"])(
  "an end without a start time holds a failed change once it has passed: %s",
  async (hold) => {
    const { device, lab, put } = await directory(hold);
    const failed = await put();
    device.setFaults([rejects("edit-config")]);
    await approve(failed, { hold, until: "+1h" });
    if (hold === "hold") await site.api.post(`/plans/${failed.plan}/apply`, {});
    expect((await site.waitForPlan(failed.plan)).state).toBe("aborted");
    device.setFaults([]);
    const later = await put();
    expect(later.text).not.toContain("plan lift");
    skipHours(2);
    await expectHeldBy(failed, later);
    const refreshed = await lab.plan("plan", "refresh", failed.plan);
    await approve(refreshed, { hold, until: "+1h" });
    if (hold === "hold") await site.api.post(`/plans/${refreshed.plan}/apply`, {});
    expect((await site.waitForPlan(refreshed.plan)).state).toBe("applied");
  },
);

test("an expired plan keeps its hold", async () => {
  const { put } = await directory("x");
  const missed = await put();
  // The clock stands still, so that the end cannot pass before the approval is recorded.
  vi.setSystemTime(Date.now());
  await approve(missed, { ...HOLD, until: "+1s" }).finally(() => vi.useRealTimers());
  expect((await site.waitForPlan(missed.plan)).state).toBe("expired");
  await expectHeldBy(missed, await put());
});

// Last, because it prunes the history.
test("a prune neither ends a hold nor brings back one whose change was sent", async () => {
  const { lab, put } = await directory("p");
  const held = await put();
  await approve(held, HOLD);
  await lab.tenure(0, "plan", "cancel", held.plan);
  const later = await put();

  const [, failing] = await site.imported(["q1", "q2"]);
  const other = new DirectoryLab(site, "q");
  await other.write("one.yaml", ...ruled("q", ["q1", "q2"], [{ path: MTU, value: 9000 }]));
  const partial = await other.plan("service", "put", other.path, "--policy", "per-device");
  failing.setFaults([rejects("edit-config")]);
  await approve(partial, { until: "+1h" });
  expect((await site.waitForPlan(partial.plan)).state).toBe("partial");
  failing.setFaults([]);
  const correction = await other.apply("plan", "create", "--device", "q2");
  failing.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  const repair = await other.plan("plan", "create", "--device", "q2");

  vi.setSystemTime(Date.now() + 60 * 86_400_000);
  const uptime = vi.spyOn(os, "uptime");
  uptime.mockReturnValue(os.uptime() + 60 * 86_400);
  onTestFinished(() => uptime.mockRestore());
  onTestFinished(() => void vi.useRealTimers());
  const prune = () => lab.tenure(0, "history", "prune", "--before", "+30s", "--yes");
  const report = await prune();
  expect(report).toContain(`plan ${held.plan} has a scheduled change`);
  await expectHeldBy(held, later);

  for (const [, plan] of report.matchAll(/tenure plan lift (\S+)/gu)) await lab.tenure(0, "plan", "lift", plan);
  await prune();
  expect(await site.refusal(site.plan(correction.plan))).toMatchObject({ code: "unknown-plan" });
  expect(await lab.tenure(0, "plan", "show", repair.plan)).not.toContain("plan lift");
});

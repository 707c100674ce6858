/** Retry, refresh, revert and waiting, from the command line against simulated devices. */
import { afterAll, beforeAll, expect, test } from "vitest";
import type { PlanDetail, PlanProgressView, PlanSummary } from "../../contract/api/plans/views.ts";
import type { RunView } from "../../contract/api/system/runs.ts";
import type { StartedRun } from "../../contract/api/common.ts";
import type { Fault } from "../../simulator/faults/faults.ts";
import { eventually } from "../support/eventually.ts";
import {
  type Site,
  TWO_PORTS,
  failureOf,
  interfaceXml,
  mtuOn,
  mtuService,
  startSite,
  writesTo,
} from "../support/pipeline-site.ts";
import { type CliOutcome, runInProcess } from "../support/run-cli.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ exactApprovals: true, config: { transaction: { confirmWindow: 120, maxDevices: 2 } } });
});
afterAll(() => site.stop());

const tenure = (...args: readonly string[]): Promise<CliOutcome> =>
  runInProcess(args, { TENURE_HOME: site.folder, TENURE_ACTOR: "bob" });
const approve = ({ plan, digest }: PlanSummary, ...more: readonly string[]): Promise<CliOutcome> =>
  tenure("plan", "approve", plan, "--digest", digest, ...more);
const jumbo = (name: string, targets: readonly string[], port = "eth0"): string =>
  mtuService({ name, definition: name, port, mtu: 9000, targets });
const syncOf = async (name: string): Promise<string> => (await site.show(name)).sync.kind;

async function planCommand(...args: readonly string[]): Promise<PlanDetail> {
  const { out, err } = await tenure("plan", ...args, "--json");
  expect(err).toBe("");
  return JSON.parse(out) as PlanDetail;
}

function waitsFor({ plan }: PlanSummary, text: string): Promise<PlanSummary> {
  return eventually(`plan ${plan} to wait for ${text}`, async () =>
    (await site.status()).openPlans.find((each) => each.plan === plan && each.waitsFor?.includes(text)),
  );
}

const FULL: Fault = {
  id: "full",
  operation: "commit",
  occurrence: "every",
  action: { kind: "fail", tag: "operation-failed", message: "out of memory" },
};

test.concurrent("no retry is suggested for a change that a device rejected", async () => {
  const [, strict] = await site.imported(["lax", "strict"]);
  const plan = await site.put(jumbo("strict", ["lax", "strict"]));
  const action = { kind: "fail", tag: "invalid-value", message: "mtu too large" } as const;
  strict.setFaults([{ ...FULL, operation: "edit-config", action }]);
  const { out } = await approve(plan);
  expect(out).toContain("mtu too large");
  expect(out).not.toContain("tenure plan retry");
});

test.concurrent("an aborted plan is retried whole under its approval, then reverted", async () => {
  const [a1, a2] = await site.imported(["a1", "a2"]);
  const plan = await site.put(jumbo("a", ["a1", "a2"]));
  expect(await tenure("plan", "retry", plan.plan)).toMatchObject({
    code: 1,
    err: expect.stringContaining("is waiting"),
  });
  a2.setFaults([FULL]);
  expect(await approve(plan)).toMatchObject({
    code: 1,
    out: expect.stringContaining(`tenure plan retry ${plan.plan}`),
  });
  expect((await tenure("plan", "revert", plan.plan)).err).toContain("is aborted");

  a2.setFaults([{ ...FULL, action: { kind: "warn", message: "link will flap" } }]);
  const retried = await tenure("plan", "retry", plan.plan, "a2");
  expect(retried).toMatchObject({ code: 0, err: expect.stringContaining("all its devices") });
  expect(retried.out).toMatch(/warning: .*link will flap/u);
  expect([mtuOn(a1), mtuOn(a2), await syncOf("a2")]).toEqual(["9000", "9000", "in-sync"]);
  expect((await tenure("plan", "show", plan.plan)).out).toMatch(
    /Runs:\n {2}Started by bob, .*: aborted\n.*out of memory.*\n.*apply%2Fp-\w+\n {2}Retried by bob, .*: applied\n.*%2Fretry-/u,
  );

  const inverse = await planCommand("revert", plan.plan);
  expect(inverse).toMatchObject({ state: "waiting", follows: plan.plan, followsAs: "revert" });
  await site.apply(inverse);
  expect([mtuOn(a1), mtuOn(a2)]).toEqual([undefined, undefined]);
  expect(await site.refusal(site.service("a"))).toMatchObject({ code: "unknown-service" });
  expect((await tenure("plan", "revert", plan.plan)).out).toContain("nothing of that plan is left");
});

test.concurrent("the run of a held plan names the user who started it", async () => {
  await site.imported(["held1"]);
  const plan = await site.put(jumbo("held", ["held1"]));
  await approve(plan, "--hold");
  await runInProcess(["plan", "apply", plan.plan], { TENURE_HOME: site.folder, TENURE_ACTOR: "cat" });
  const { change } = await planCommand("show", plan.plan);
  expect(change?.runs).toMatchObject([{ actor: "cat", isRetry: false, state: "applied" }]);
});

test.concurrent("a partial plan is retried by device, and refreshed for one that changed", async () => {
  const names = ["b1", "b2", "b3"] as const;
  const [b1, b2, b3] = await site.imported(names);
  expect(failureOf(await site.submit(jumbo("b", names))).message).toContain("transaction.maxDevices (2)");
  const plan = await site.put(jumbo("b", names), { policy: "per-device" });
  for (const device of [b2, b3]) device.setFaults([FULL]);
  const { revision } = await site.apply(plan);
  for (const device of [b2, b3]) device.setFaults([]);
  b1.clearRpcs();
  expect((await tenure("plan", "retry", plan.plan, "b1")).err).toContain("already applied to b1");
  expect(await planCommand("retry", plan.plan, "b2")).toMatchObject({ state: "partial", revision });
  b3.edit(interfaceXml("eth1", "<mtu>1400</mtu>"));
  expect(await planCommand("retry", plan.plan)).toMatchObject({ state: "partial", revision });
  expect([writesTo(b1), mtuOn(b2), mtuOn(b3)]).toEqual([[], "9000", undefined]);

  const rest = await planCommand("refresh", plan.plan);
  expect(Object.keys(rest.sections)).toEqual(["b3"]);
  await site.apply(rest);
  expect([mtuOn(b3), mtuOn(b3, "eth1"), await syncOf("b3")]).toEqual(["9000", "1400", "drift"]);
});

test.concurrent("cases 158, 159: a plan overtaken by another says so, unless it allows unrelated changes", async () => {
  const [c1] = await site.imported(["c1"]);
  const first = await site.put(jumbo("c-first", ["c1"]));
  const doomed = await site.put(jumbo("c-doomed", ["c1"], "eth1"));
  const replaced = await site.put(jumbo("c-tolerant", ["c1"], "eth1"));
  const tolerant = await planCommand("refresh", replaced.plan, "--allow-unrelated");
  expect(await site.waitForPlan(replaced.plan)).toMatchObject({
    state: "withdrawn",
    reason: `replaced by plan ${tolerant.plan}`,
  });
  await site.apply(first);

  const { out } = await tenure("plan", "show", doomed.plan);
  expect(out).toContain(`will be refused: plan ${first.plan} changed c1`);
  expect(out).not.toContain("plan approve");
  expect((await tenure("plan", "list")).out).toMatch(new RegExp(`${doomed.plan} +waiting \\(stale\\)`, "u"));
  const refused = await approve(doomed);
  expect(refused).toMatchObject({ code: 4, out: expect.stringContaining(`plan ${first.plan} changed c1`) });
  expect(refused.out).toContain(`To plan again: tenure plan refresh ${doomed.plan}\n`);

  expect((await site.plan(tolerant.plan)).staleBecause).toBeUndefined();
  expect((await site.apply(tolerant)).outcomes.map(({ kind, message }) => [kind, message])).toEqual([
    ["applied", undefined],
  ]);
  expect([mtuOn(c1, "eth1"), await syncOf("c1")]).toEqual(["9000", "in-sync"]);
});

test.concurrent("cases 129, 159: out-of-band changes and failed imports are reported before approval", async () => {
  const [d1] = await site.imported(["d1"]);
  const [plan, other] = [await site.put(jumbo("d", ["d1"])), await site.put(jumbo("d", ["d1"]))];
  d1.edit(interfaceXml("eth1", "<mtu>1400</mtu>"));
  expect((await site.apply(plan)).state).toBe("stale");
  expect(await syncOf("d1")).toBe("drift");
  await site.drift(["d1"]);
  expect((await site.plan(other.plan)).staleBecause).toEqual(["d1 was changed out of band"]);

  d1.setFaults([{ ...FULL, operation: "get-config" }]);
  await site.importOf("d1");
  d1.setFaults([]);
  expect((await planCommand("refresh", plan.plan)).remarks[0]).toContain("the last import of d1 failed");
});

test.concurrent("reverting an enforcing plan restores the value that it overwrote", async () => {
  const [e1] = await site.imported(["e1"]);
  e1.edit(interfaceXml("eth1", "<mtu>1400</mtu>"));
  const enforced = await site.createPlan({ direction: "enforce", devices: ["e1"] });
  expect(await syncOf("e1")).toBe("drift");
  await site.apply(enforced);
  expect(mtuOn(e1, "eth1")).toBeUndefined();
  await site.apply(await planCommand("revert", enforced.plan));
  expect([mtuOn(e1, "eth1"), await syncOf("e1")]).toEqual(["1400", "in-sync"]);
});

test.concurrent("--wait-for-devices waits without locks for a paused, then unreachable device", async () => {
  const [f1, f2] = await site.imported(["f1", "f2"]);
  const plan = await site.put(jumbo("f", ["f1", "f2"]), { policy: "per-device" });
  await tenure("device", "pause", "f2");
  expect((await approve(plan, "--wait-for-devices", "1s")).code).toBe(1);
  expect([mtuOn(f1), mtuOn(f2)]).toEqual(["9000", undefined]);

  await planCommand("retry", plan.plan, "--wait-for-devices", "1h", "--no-wait");
  await waitsFor(plan, "f2 to be reachable");
  expect(await site.drift(["f2"])).toMatchObject([{ kind: "drift" }]);
  await planCommand("cancel", plan.plan);
  expect((await site.waitForPlan(plan.plan)).state).toBe("partial");

  await tenure("device", "resume", "f2");
  f2.setFaults([
    { id: "down", operation: "login", occurrence: "every", action: { kind: "drop-session", when: "before" } },
  ]);
  await planCommand("retry", plan.plan, "--wait-for-devices", "1h", "--no-wait");
  await eventually("repeated logins", async () => {
    const { retrying } = await site.api.get<PlanProgressView>(`/plans/${plan.plan}/progress`);
    return retrying.find(({ step }) => step === "login to f2");
  });
  f2.setFaults([]);
  expect([(await site.waitForPlan(plan.plan)).state, mtuOn(f2)]).toEqual(["applied", "9000"]);
});

test.concurrent("case 125: a waiting drift check and status name the plan and its device", async () => {
  const [g1] = await site.imported(["g1"]);
  const plan = await site.put(jumbo("g", ["g1"]));
  g1.setFaults([{ id: "slow", operation: "commit", occurrence: 1, action: { kind: "hold", when: "after" } }]);
  await site.approve(plan);
  await eventually("the commit", () => Promise.resolve(mtuOn(g1)));
  await waitsFor(plan, "g1 preparing");
  expect(await syncOf("g1")).toBe("unchecked");
  const drift = await site.api.post<StartedRun>("/drift-checks", { devices: ["g1"] });
  const awaited = await eventually("a wait for the lock", async () => {
    const view = await site.api.get<RunView<unknown>>(`/runs/${drift.run}`);
    return view.kind === "running" ? view.waitsFor : "nothing";
  });
  expect(awaited).toBe(`plan ${plan.plan} (lock on g1)`);
  g1.setFaults([]);
  await site.run(drift);
});

test.concurrent("management access on a direct device is changed only with an explicit option", async () => {
  const address = "<address><ip>127.0.0.1</ip><prefix-length>8</prefix-length></address>";
  await site.imported(["h1"], {
    offer: { confirmedCommit: "none" },
    initialConfigXml: TWO_PORTS.replace("</type>", `</type>${address}`),
  });
  expect(failureOf(await site.submit(jumbo("h", ["h1"]))).message).toMatch(/^h1: .*--allow-management-path/u);
  const plan = await site.put(jumbo("h", ["h1"]), { managementPath: "allow" });
  const { out } = await tenure("plan", "show", plan.plan);
  expect((await tenure("plan", "show", plan.plan, "--full")).out).toContain("netconf, commit class direct");
  expect(out).toContain("Warning: h1: no automatic rollback");
  expect((await approve(plan, "--at", "+2h", "--until", "+3h")).out).toContain(
    "is scheduled: it waits for the maintenance window from",
  );
});

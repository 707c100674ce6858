/** The compliance gate on the pipeline. Each test has its own devices and rule. */
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import type { StartedSubmission } from "../../contract/api/common.ts";
import type { PlanDetail, PlanReviewPage } from "../../contract/api/plans/views.ts";
import type { Fault } from "../../simulator/faults/faults.ts";
import { eventually } from "../support/eventually.ts";
import { type Site, interfaceXml, mtuOn, mtuService, startSite, writesTo } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";
import { SERVICE_LIMITS } from "../../services/limits.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ exactApprovals: true });
});
afterAll(() => site.stop());

const tenure = (...argv: readonly string[]): ReturnType<typeof runInProcess> =>
  runInProcess(argv, { TENURE_HOME: site.folder, TENURE_ACTOR: "ada" });
const rule = (name: string, fields: object): string =>
  JSON.stringify({ kind: "compliance", name, devices: `${name}*`, path: "/interfaces/interface/mtu", ...fields });
const mtu = (name: string, value: number, targets: readonly string[] = [name]): string =>
  mtuService({ name, definition: name, mtu: value, targets });
const FULL: Fault = {
  id: "full",
  operation: "commit",
  occurrence: "every",
  action: { kind: "fail", tag: "operation-failed", message: "out of memory" },
};
const MTU = "/interfaces/interface[name=eth0]/mtu";

test.concurrent("a rule is reviewed, stops an earlier plan, edits and accepted drift but no import, and is removed", async () => {
  const [a1] = await site.imported(["a1"]);
  const earlier = await site.put(mtu("a1", 1400));
  const put = await site.put(rule("a", { condition: "value >= 1500" }));
  expect([put.state, put.title]).toEqual(["waiting", "put compliance rule a"]);
  await site.apply(put);
  expect((await site.plan(earlier.plan)).staleBecause?.[0]).toContain("a1 now violates compliance rule a");
  expect([(await site.apply(earlier)).state, writesTo(a1)]).toEqual(["stale", []]);

  const refused = await tenure("set", "a1", MTU, "1400");
  expect([refused.code, refused.err]).toEqual([1, expect.stringContaining("1400 does not satisfy value >= 1500")]);
  a1.edit(interfaceXml("eth0", "<mtu>1300</mtu>"));
  await expect(site.createPlan({ direction: "accept", devices: ["a1"] })).rejects.toThrow("compliance rule a");
  expect(await site.importOf("a1")).toMatchObject([{ kind: "imported" }]);

  const removal = JSON.parse((await tenure("definition", "remove", "compliance.a", "--json")).out) as PlanDetail;
  expect((await tenure("plan", "show", removal.plan)).out).toContain("Warning: removes compliance rule a.");
  expect(removal).toHaveProperty("warningLines", [expect.stringContaining("Warning: removes compliance rule a")]);
  expect((await site.apply(removal)).state).toBe("applied");
  expect((await tenure("set", "a1", MTU, "1400", "--record")).code).toBe(0);
});

test.concurrent("a warning is in every form of the plan, which can be applied", async () => {
  const [b1] = await site.imported(["b1"]);
  await site.submit(rule("b", { condition: "value >= 1500", severity: "warning" }), { mode: "record" });
  const plan = await site.put(mtu("b1", 1400));
  for (const form of [[], ["--as", "markdown"], ["--json"]])
    expect((await tenure("plan", "show", plan.plan, ...form)).out).toContain("1400 does not satisfy value");
  const review = await site.api.get<PlanReviewPage>(`/plans/${plan.plan}/review`);
  expect(review.compliance?.findings).toMatchObject([{ rule: "b", device: "b1", severity: "warning" }]);
  expect([(await site.apply(plan)).state, mtuOn(b1)]).toEqual(["applied", "1400"]);
});

test.concurrent("plans with the same unique value take turns and the second is stale; another plan does not wait", async () => {
  const [c1, c2, c3] = await site.imported(["c1", "c2", "c3", "c4"]);
  await site.submit(rule("c", { unique: true, where: "value > 2000" }), { mode: "record" });
  c3.edit(interfaceXml("eth0", "<mtu>4000</mtu>"));
  const [first, ...rivals] = [
    await site.put(mtu("c1", 4000)),
    await site.put(mtu("c2", 4000)),
    await site.createPlan({ direction: "accept", devices: ["c3"] }),
  ] as const;
  const other = await site.put(mtu("c4", 1400));
  c1.setFaults([{ id: "slow", operation: "commit", occurrence: 1, action: { kind: "hold", when: "after" } }]);
  await site.approve(first);
  await eventually("the commit", () => Promise.resolve(mtuOn(c1)));
  for (const rival of rivals) await site.approve(rival);
  expect((await site.apply(other)).state).toBe("applied");
  c1.releaseFault("slow");
  const ends = await Promise.all([first, ...rivals].map(({ plan }) => site.waitForPlan(plan)));
  expect(ends.map(({ state }) => state)).toEqual(["applied", "stale", "stale"]);
  expect([ends[1]?.reason, writesTo(c2)]).toEqual([expect.stringContaining("4000 is also on c1"), []]);
});

test.concurrent("the revert of a partial plan may restore a violation; that of an applied plan may not", async () => {
  const devices = await site.imported(["d1", "d2", "d3"]);
  const [d1, d2] = devices;
  for (const device of devices) device.edit(interfaceXml("eth0", "<mtu>1300</mtu>"));
  await site.importOf("d1", "d2", "d3");
  await site.submit(rule("d", { condition: "value >= 1500" }), { mode: "record" });
  const applied = await site.apply(await site.put(mtu("d3", 9000)));
  const plan = await site.put(mtu("d1", 9000, ["d1", "d2"]), { policy: "per-device" });
  d2.setFaults([FULL]);
  expect((await site.apply(plan)).state).toBe("partial");
  d2.setFaults([]);
  const revert = async (id: string): ReturnType<Site["planOf"]> =>
    site.planOf(await site.api.post<StartedSubmission>(`/plans/${id}/revert`, { mode: "plan" }));
  await expect(revert(applied.plan)).rejects.toThrow("compliance rule d");
  const recovery = await revert(plan.plan);
  expect((await tenure("plan", "show", recovery.plan)).out).toContain(
    "allowed because this plan reverts a partial plan",
  );
  expect([(await site.apply(recovery)).state, mtuOn(d1)]).toEqual(["applied", "1300"]);
});

test.concurrent("case 379: a costly rule is refused; one that becomes costly is unknown, and can be removed", async () => {
  const [z1] = await site.imported(["z1"]);
  const record = (condition: string) => site.submit(rule("z", { condition }), { mode: "record" });
  const costly = "range(20000).all(a, size(range(20000)) > 0)";
  expect(await record(costly)).toMatchObject({ error: { message: expect.stringContaining("a cost limit on z1") } });
  await record(`value != 1234 || ${costly}`);
  expect((await tenure("set", "z1", MTU, "1234")).err).toContain("processes more than");
  z1.edit(interfaceXml("eth0", "<mtu>1234</mtu>"));
  await site.importOf("z1");
  expect((await tenure("compliance", "z1")).out).toContain("processes more than");
  const removal = JSON.parse((await tenure("definition", "remove", "compliance.z", "--json")).out) as PlanDetail;
  expect((await site.apply(removal)).state).toBe("applied");
  expect((await tenure("set", "z1", MTU, "1500", "--record")).code).toBe(0);
  expect(JSON.stringify(await tenure("compliance", "z1"))).toMatch(/no (compliance )?rule/iu);
});

test("a service that was stored under higher limits can be replaced and removed", async () => {
  const [y1, y2] = await site.imported(["y1", "y2"]);
  const service = (name: string, version: string, value: string): string =>
    [
      { kind: "definition", name, version, rules: [{ path: MTU, value }] },
      { kind: "service", name, definition: name, targets: [name] },
    ]
      .map((each) => `---\n${JSON.stringify(each)}\n`)
      .join("");
  const costly = "${size(range(20000)) - 18000}";
  await site.apply(await site.put(service("y1", "1", costly) + service("y2", "1", costly)));
  const limits = { ...SERVICE_LIMITS };
  onTestFinished(() => void Object.assign(SERVICE_LIMITS, limits));
  Object.assign(SERVICE_LIMITS, { stretchSteps: 20_000 });
  expect(JSON.stringify(await site.submit(service("y1", "2", costly)))).toContain("steps at once");

  await site.apply(await site.put(service("y1", "2", "1600")));
  await site.apply(JSON.parse((await tenure("service", "remove", "y2", "--json")).out) as PlanDetail);
  expect([mtuOn(y1), mtuOn(y2)]).toEqual(["1600", undefined]);
});

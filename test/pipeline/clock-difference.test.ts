/** The server's clock differs from Temporal's. */
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { Activity } from "../support/engine/activity.ts";
import { workflowClock } from "../support/engine/sandbox.ts";
import { eventually } from "../support/eventually.ts";
import { type Site, mtuOn, mtuService, startSite } from "../support/pipeline-site.ts";

let site: Site;

beforeAll(async () => {
  site = await startSite({ exactApprovals: true, transaction: { confirmWindow: 300, reserve: 60 } });
});
beforeEach(() => void vi.spyOn(workflowClock, "now").mockImplementation(Date.now));
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});
afterAll(() => site.stop());

/** Moves only the server's clock. The Temporal SDK does not recognize the dates of `vi.setSystemTime`. */
function moveClock(ms: number): void {
  const earlier = Date;
  const now = () => earlier.now() + ms;
  const moved = new Proxy(earlier, {
    construct: (target, args) => Reflect.construct(target, args.length === 0 ? [now()] : args),
    get: (target, key) => (key === "now" ? now : Reflect.get(target, key)),
  });
  vi.stubGlobal("Date", moved);
}

test.for([
  { name: "ahead", minutes: 25 * 60, seconds: 0, state: "applied", mtu: "9000" },
  { name: "behind", minutes: -10, seconds: 0, state: "applied", mtu: "9000" },
  { name: "late", minutes: -10, seconds: 290, state: "aborted", mtu: undefined },
])(
  "at a difference of $minutes min, a write of $seconds s is $state",
  async ({ name, minutes, seconds, state, mtu }) => {
    const [device] = await site.imported([name]);
    moveClock(minutes * 60_000);
    const planned = await site.put(mtuService({ name, definition: name, mtu: 9000, targets: [name] }));
    device.setFaults([
      { id: "hold", operation: "edit-config", occurrence: 1, action: { kind: "hold", when: "after" } },
    ]);
    await site.approve(planned);
    await eventually("the write", () => device.heldBy("hold") || undefined);
    moveClock(seconds * 1000);
    device.setFaults([]);
    expect((await site.waitForPlan(planned.plan)).state).toBe(state);
    expect(mtuOn(device)).toBe(mtu);
  },
);

test("a workflow task that is late before the write does not shorten the confirm window", async () => {
  await site.imported(["delayed"]);
  const workflowNow = Date.now;
  moveClock(-5000);
  const planned = await site.put(
    mtuService({ name: "delayed", definition: "delayed", mtu: 9000, targets: ["delayed"] }),
  );
  const { result } = Activity.prototype;
  let delays = 0;
  vi.spyOn(Activity.prototype, "result").mockImplementation(async function (this: Activity, findWorker) {
    const resolution = await result.call(this, findWorker);
    if (this.schedule.activityType === "checkBase") {
      delays += 1;
      moveClock(280_000);
      vi.mocked(workflowClock.now).mockImplementation(() => workflowNow() + delays * 280_000);
    }
    return resolution;
  });
  expect([(await site.apply(planned)).state, delays]).toEqual(["applied", 1]);
});

test("a plan that failed under a clock that was a month behind is in the status after the correction", async () => {
  const [device] = await site.imported(["forgotten"]);
  moveClock(-30 * 86_400_000);
  const service = mtuService({ name: "forgotten", definition: "forgotten", mtu: 9000, targets: ["forgotten"] });
  const planned = await site.put(service);
  const action = { kind: "fail", tag: "operation-failed", message: "full" } as const;
  device.setFaults([{ id: "full", operation: "edit-config", occurrence: "every", action }]);
  await site.api.post(`/plans/${planned.plan}/approve`, { digest: planned.digest, until: "+60d" });
  expect((await site.waitForPlan(planned.plan)).state).toBe("aborted");
  vi.unstubAllGlobals();
  expect((await site.status()).failedPlans?.map(({ plan }) => plan)).toContain(planned.plan);
});

test.for(["all-or-nothing", "per-device"] as const)(
  "a scheduled plan sends nothing if its window has begun only for Temporal: %s",
  async (policy) => {
    const [device] = await site.imported([policy]);
    moveClock(-3_600_000);
    const service = mtuService({ name: policy, definition: policy, mtu: 9000, targets: [policy] });
    const { plan, digest } = await site.put(service, { policy });
    await site.api.post(`/plans/${plan}/approve`, { digest, at: "+30m" });
    const { reason, state } = await site.waitForPlan(plan);
    expect(reason).toContain("correct the clock of the server or of Temporal");
    expect(state).toBe(policy === "per-device" ? "stale" : "aborted");
    expect(mtuOn(device)).toBeUndefined();
  },
);

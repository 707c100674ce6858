/** A put's plan has only the devices on which it changes or repairs something. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { PutServicesRequest } from "../../contract/api/services/requests.ts";
import type { PlanSummary } from "../../contract/api/plans/views.ts";
import type { PlanHeader } from "../../plan/documents/plan-document.ts";
import { reviewPlan } from "../../plan/review/review-plan.ts";
import { type Site, failureOf, interfaceXml, mtuOn, mtuService, startSite } from "../support/pipeline-site.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite();
});
afterAll(() => site.stop());

const mtu = (name: string, targets: string, value = 9000, port = "eth0"): string =>
  mtuService({ name, definition: name, port, mtu: value, targets: [targets] });
const all = (...documents: readonly string[]): string => documents.join("---\n");
const devicesOf = async ({ plan }: PlanSummary): Promise<string[]> => Object.keys((await site.plan(plan)).sections);
const headerOf = ({ digest }: PlanSummary): Promise<PlanHeader> => site.api.get(`/documents/${digest}`);

async function putWith(text: string, more: Partial<PutServicesRequest>): Promise<PlanSummary> {
  const files = [{ name: "services.yaml", text, directory: more.directories?.[0] }];
  return site.planOf(await site.api.post("/services", { mode: "plan", files, ...more }));
}

describe.concurrent("the scope of a put", () => {
  test("case 230: the device of an unchanged service is not read, and its changes do not make the plan stale", async () => {
    const [ams, fra] = await site.imported(["ams1", "fra1"]);
    const directory = { directories: ["net"], prune: true };
    await site.apply(await putWith(all(mtu("ams", "ams1"), mtu("fra", "fra1")), directory));
    const { revision } = await site.service("fra");
    fra.clearRpcs();

    const plan = await putWith(all(mtu("ams", "ams1", 1400), mtu("fra", "fra1")), directory);
    expect(await devicesOf(plan)).toEqual(["ams1"]);
    expect((await headerOf(plan)).unchanged).toEqual({ services: 1, devices: 1, unread: 1 });
    await site.submit(mtu("fra-other", "fra1", 1300, "eth1"), { mode: "record" });
    expect(await site.apply(plan)).toMatchObject({ state: "applied" });
    expect(mtuOn(ams)).toBe("1400");

    const same = await putWith(all(mtu("ams", "ams1", 1400), mtu("fra", "fra1")), directory);
    expect(same).toMatchObject({ state: "applied", operations: 0 });
    expect(reviewPlan(await headerOf(same), []).summary).toBe(
      "No changes. 2 unchanged services; their devices were not read.",
    );
    expect(await devicesOf(await putWith(mtu("fra", "fra1"), directory))).toEqual(["ams1"]);
    expect(fra.rpcs()).toEqual([]);
    expect((await site.service("fra")).revision).toBe(revision);
  });

  test("a service that gains a target, or changes only its details, reads none of its other devices", async () => {
    const [first, second] = await site.imported(["wide1", "wide2"]);
    await site.apply(await site.put(mtu("wide", "wide1")));
    first.clearRpcs();
    const grown = await site.put(mtu("wide", "wide1, wide2"));
    expect(await devicesOf(grown)).toEqual(["wide2"]);
    await site.apply(grown);
    expect(mtuOn(second)).toBe("9000");
    const respelt = await site.put(mtu("wide", '"wide*"'));
    expect([respelt.state, await devicesOf(respelt)]).toEqual(["waiting", []]);
    expect(await site.apply(respelt)).toMatchObject({ state: "applied" });
    expect(first.rpcs()).toEqual([]);
  });

  test("known drift is repaired only for the service and device that have it; --all-targets finds the rest", async () => {
    const [first, second] = await site.imported(["drift1", "drift2"]);
    const text = all(mtu("drifts", "drift1, drift2"), mtu("stays", "drift1, drift2", 1500, "eth1"));
    await site.apply(await site.put(text));
    first.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
    second.edit(interfaceXml("eth0", "<description>no service owns this</description>"));
    expect(await devicesOf(await site.put(text))).toEqual([]);
    await site.drift(["drift1", "drift2"]);

    for (const paused of ["/devices/drift1", "/services/drifts"]) {
      await site.api.post(`${paused}/pause`);
      expect(await devicesOf(await site.put(text))).toEqual([]);
      await site.api.post(`${paused}/resume`);
    }
    const repair = await site.put(text);
    expect([await devicesOf(repair), repair.operations]).toEqual([["drift1"], 1]);
    expect((await headerOf(repair)).unchanged).toEqual({ services: 1, devices: 2, unread: 1 });
    await site.apply(repair);
    expect(mtuOn(first)).toBe("9000");

    second.edit(interfaceXml("eth1", "<mtu>1400</mtu>"));
    const whole = await putWith(text, { allTargets: true });
    expect([await devicesOf(whole), whole.operations]).toEqual([["drift1", "drift2"], 1]);
    expect((await site.put(text, { includeDrift: "include" })).operations).toBe(2);
  });

  test("a recorded service, and an overridden one, are put again on the devices that lack them", async () => {
    const [first] = await site.imported(["again1", "again2"]);
    const text = mtu("again", "again1, again2");
    await site.submit(text, { mode: "record" });
    const recorded = await site.put(text);
    expect(recorded.operations).toBe(2);
    await site.apply(recorded);
    await site.apply(await site.put(mtu("overrides", "again1", 1400), { repair: true }));
    const restored = await site.put(text, { repair: true });
    expect(await devicesOf(restored)).toEqual(["again1"]);
    await site.apply(restored);
    expect([mtuOn(first), (await site.service("again")).status.kind]).toEqual(["9000", "consistent"]);
  });

  test("a changed file that contradicts an unchanged one is a conflict", async () => {
    await site.imported(["both"]);
    await site.apply(await site.put(all(mtu("old", "both"), mtu("new", "both", 1400, "eth1"))));
    const { diagnostics } = failureOf(await site.submit(all(mtu("old", "both"), mtu("new", "both", 1400))));
    expect(diagnostics).toMatchObject([{ code: "conflict" }]);
  });
});

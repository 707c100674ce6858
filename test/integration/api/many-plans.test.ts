import { expect, test, vi } from "vitest";
import { StoreError } from "../../../graph/store-error.ts";
import { currentPlans } from "../../../server/integrations/origins/origin-plans.ts";
import { plansBy } from "../../../server/base/stored/groups/plans-by.ts";
import { planContents } from "../../../server/base/stored/stored-plan.ts";
import { importDevice, putPlan } from "../../support/api-lab.ts";
import { type TestApi, openTestApi } from "../../support/api-server.ts";
import { runInProcess } from "../../support/run-cli.ts";

async function appliedPlan({ store }: TestApi, name: string) {
  const device = { id: `d-aaaaaa${name}`, name };
  await putPlan(store, { id: `p-${name}`, device, moduleSet: await importDevice(store, device), state: "applied" });
  return (await store.plan(`p-${name}`))!.plan;
}

test("lists give the newest matching plans, and only a terminal has a default limit", async () => {
  const api = await openTestApi();
  const originals = [await appliedPlan(api, "r1"), await appliedPlan(api, "r2")];
  for (let number = 0; number < 200; number++) {
    const plan = { ...originals[number % 2], plan: `p-${number}`, author: `user${number % 3}` };
    await api.store.putPlan({ plan, state: number % 5 === 0 ? "withdrawn" : "applied" });
  }
  const ids = async (query: string) => (await api.get(`/v1/plans?${query}`)).body.map(({ plan }) => plan);
  expect(await ids("")).toHaveLength(202);
  expect(await ids("device=r1&limit=2")).toEqual(["p-196", "p-198"]);
  expect(await ids("device=r*&limit=3")).toEqual(["p-197", "p-198", "p-199"]);
  expect(await ids("device=r2&author=user0&limit=2")).toEqual(["p-189", "p-195"]);
  expect(await ids("device=r1&state=withdrawn&limit=2")).toEqual(["p-180", "p-190"]);

  const loads = vi.spyOn(api.context.caches, "load");
  for (const path of ["status", "inbox", "devices/r1", "plans?limit=2", "plans?device=r1&limit=2"])
    expect((await api.get(`/v1/${path}`)).status).toBe(200);
  // A few for each plan that is shown, and none for the other 200.
  expect(loads.mock.calls.length).toBeLessThan(30);

  const onTerminal = async (...options: string[]) =>
    (await runInProcess(["plan", "list", ...options], { TENURE_HOME: api.folder }, { outIsTerminal: true })).out;
  const short = await onTerminal();
  expect(short.match(/p-\w+/gu)).toEqual(await ids("limit=50"));
  expect(short).toContain("Showing the newest 50 plans");
  expect((await onTerminal("--all")).match(/p-\w+/gu)).toHaveLength(202);
  expect(JSON.parse(await onTerminal("--json"))).toHaveLength(202);
  expect((await api.cli("plan", "list")).out.match(/p-\w+/gu)).toHaveLength(202);
});

test("an origin's plans start with the first that descends from its applied commit", async () => {
  const api = await openTestApi();
  const original = await appliedPlan(api, "r1");
  const put = (document: object) => api.store.documents.put(JSON.stringify(document));
  const commits = ["a", "b", "c", "d"];
  for (const [at, id] of commits.entries()) {
    const commit = { link: { id }, origins: ["net"], history: await put({ ancestors: commits.slice(0, at) }) };
    const contents = await put({ ...(await planContents(api.store, original)), submission: { kind: "put", commit } });
    await api.store.putPlan({ plan: { ...original, plan: id, direction: "change", contents }, state: "failed" });
  }
  const after = async (applied?: string) =>
    (await currentPlans(api.context, "net", applied)).map(({ commit }) => commit.link.id);
  expect(await after("d")).toEqual([]);
  expect(await after("b")).toEqual(["c", "d"]);
  expect(await after()).toEqual(commits);
});

test("a plan joins its group once its document is repaired, and is then not read again", async () => {
  const api = await openTestApi();
  await appliedPlan(api, "r1");
  const keysOf = vi.fn().mockRejectedValueOnce(new StoreError("document-missing", "gone")).mockResolvedValue(["key"]);
  const grouping = { keysOf };
  for (const count of [0, 1, 1]) expect((await plansBy(api.context, grouping)).count("key")).toBe(count);
  expect(keysOf).toHaveBeenCalledTimes(2);
});

/** Pools on a real store: allocation, refusals, stale plans and rollback. */
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import type { CompiledProposal } from "../../../contract/activities/plan.ts";
import { type Diagnostic, formatDiagnostic } from "../../../model/diagnostic.ts";
import { valuesNowInUse } from "../../../server/pools/pool-guard.ts";
import { getPool } from "../../../server/pools/pool-views.ts";
import type { RevisionBody } from "../../../services/desired-state.ts";
import { importDevice } from "../../support/api-lab.ts";
import { body, commit, planRecord } from "../../support/graph-bodies.ts";
import { NUMBER_PATH, customer, documents, pool, portDefinition } from "../../support/pool-documents.ts";
import { ServiceLab } from "../../support/service-lab.ts";

let lab: ServiceLab;

beforeEach(async () => {
  lab = await ServiceLab.open();
  await lab.add("r1");
  await lab.add("r2");
});

afterEach(() => lab.store.close());

const put = (...all: object[]): Promise<void> => lab.record(documents(...all));
const plan = (...all: object[]): Promise<CompiledProposal> => lab.compile(documents(...all));
const remove = async (service: string): Promise<unknown> => lab.commit(await lab.submit({ kind: "remove", service }));
const importPorts = (name: string, ...ports: string[]): Promise<string> =>
  importDevice(lab.store, { id: `d-${name}`, name }, { "lab:ports": { port: ports.map((each) => ({ name: each })) } });

async function held(): Promise<Record<string, string>> {
  const services = await lab.store.services();
  return Object.fromEntries(
    services.map(({ name, details }) => [name, (details?.allocations ?? []).map(({ value }) => value).join(" ")]),
  );
}

async function errors(compiling: Promise<unknown>): Promise<string[]> {
  const error = (await compiling.then(
    () => expect.unreachable("it was accepted"),
    (thrown: unknown) => thrown,
  )) as { details?: unknown[] };
  const [first] = error.details ?? [error];
  const found = Array.isArray(first) ? first : (first as { diagnostics?: unknown }).diagnostics;
  if (!Array.isArray(found)) throw error as Error;
  return (found as Diagnostic[]).map((each) => formatDiagnostic(each).split("\n")[0]!);
}

describe("allocation", () => {
  test("gives the lowest values by name, equal on all targets, and a second put changes nothing", async () => {
    const all = [pool(10, 19), portDefinition(), customer("b", ["r1", "r2"]), customer("a")];
    await put(...all);
    expect(await held()).toEqual({ a: "10", b: "11" });
    for (const device of ["r1", "r2"]) expect(await lab.value(device, "/lab:ports/port[name='11']/mtu")).toBe("1500");
    expect((await plan(...all.reverse())).empty).toBe(true);
  });

  test("holds only what is evaluated, and a freed value is free from the next plan on", async () => {
    const keyed = portDefinition('allocate("ids", k)', { for: "k in params.keys" });
    await put(pool(10, 19), keyed, customer("a", ["r1"], { keys: ["x", "y"] }), customer("none", ["r1"], { keys: [] }));
    await put(customer("a", ["r1"], { keys: ["y", 7] }));
    expect(await held()).toEqual({ a: "12 11", none: "" });
    await put(customer("b", ["r2"], { keys: ["x"] }));
    await remove("a");
    await put(customer("c", ["r2"], { keys: ["x"] }));
    expect(await held()).toEqual({ b: "10", c: "11", none: "" });
  });

  test("a nested definition shares the keys of its instance", async () => {
    const outer = {
      kind: "definition",
      name: "outer",
      version: "1",
      definitions: [{ definition: "port", parameters: { link: '${allocate("links")}' } }],
      rules: [{ path: "/lab:system/hostname", value: 'c${allocate("ids")}' }],
    };
    const links = { kind: "pool", name: "links", prefix: "2001:db8::/32", length: 127 };
    await put(pool(10, 19), links, portDefinition(), outer, { ...customer("a"), definition: "outer" });
    expect(await held()).toEqual({ a: "10 2001:db8::/127" });
    expect(await lab.value("r1", "/lab:system/hostname")).toBe("c10");
    expect(await getPool(lab.store, "links", {})).toMatchObject({
      free: String(2n ** 95n - 1n),
      next: "2001:db8::2/127",
    });
  });

  test("skips values in use on any device, and a service can adopt one", async () => {
    await importPorts("other", "10", "12-13", "eth0");
    await put(pool(10, 19, { inUse: [NUMBER_PATH] }), portDefinition(), customer("a"), customer("b"));
    expect(await held()).toEqual({ a: "11", b: "14" });
    const adopting = portDefinition('has(params.id) ? allocate("ids", "", params.id) : allocate("ids")');
    await put(adopting, customer("old", ["other"], { id: 10 }));
    await put(customer("old", ["other"]));
    expect(await held()).toEqual({ a: "11", b: "14", old: "10" });
    expect(await getPool(lab.store, "ids", {})).toMatchObject({
      ...{ size: "10", held: 3, skipped: "2", free: "5", next: "15" },
      skippedValues: [{ from: "12", to: "13", device: "other", path: "/lab:ports/port[name='12-13']" }],
    });
    expect(await errors(plan(customer("c", ["r1", "r2"], { id: 11 })))).toEqual([
      expect.stringContaining("asks for 11, which service a holds"),
    ]);
  });

  test("a value that only the service itself has configured is free for it", async () => {
    await put(pool(10, 19, { inUse: [NUMBER_PATH] }), portDefinition("10"), customer("z"));
    await put(portDefinition(), customer("a"), customer("z"));
    expect(await held()).toEqual({ a: "11", z: "10" });
  });
});

describe("one error with its location", () => {
  const many = ["a", "b", "c", "d"].map((name) => customer(name, ["r1", "r2"]));
  const other = { kind: "pool", name: "other", range: { from: 15, to: 30 } };

  test.each<[string, object[], RegExp]>([
    ["exhausted", [pool(10, 11), portDefinition()], /^s.yaml:3:.*exhausted.*service c.*\[pool-exhausted\]$/u],
    ["unknown", [pool(10, 19), portDefinition('allocate("id")')], /^s.yaml:3:.*no pool id \[unknown-pool\]$/u],
    ["absorbed", [portDefinition("1", { when: 'allocate("id") > 0 || true' })], /^s.yaml:1:.*\[unknown-pool\]$/u],
    ["overlap", [pool(10, 19), other, portDefinition()], /^s.yaml:3:\d+, s.yaml:1:.*\[pool-overlap\]$/u],
    ["path", [pool(10, 19, { inUse: ["/ports/prt"] }), portDefinition()], /^s.yaml:1:.*prt.*\[pool-path\]$/u],
    ["container", [pool(10, 19, { inUse: ["/ports"] }), portDefinition()], /names no value \[pool-path\]$/u],
  ])("%s", async (_, given, message) => {
    expect(await errors(plan(...given, ...many))).toEqual([expect.stringMatching(message)]);
  });

  test("a pool cannot shrink below its held values or be removed", async () => {
    await put(pool(10, 19), portDefinition(), ...many);
    for (const also of [[], many])
      expect(await errors(plan(pool(12, 19), ...also))).toEqual([
        expect.stringMatching(/^s.yaml:1:.*10 \(service a\), 11 \(service b\) \[pool-in-use\]$/u),
      ]);
    expect(await errors(lab.submit({ kind: "remove-definition", definition: "pool.ids" }))).toHaveLength(1);
  });
});

describe("open plans", () => {
  beforeEach(() => put(pool(10, 19, { inUse: [NUMBER_PATH] }), portDefinition()));

  test("of two that take one value on different devices, the second is stale; both lock the pool", async () => {
    const [a, b] = [await plan(customer("a", ["r1"])), await plan(customer("b", ["r2"]))];
    expect(a.definitions).toContain("pool.ids");
    await lab.commit(a);
    expect(await lab.commit(b)).toEqual({
      kind: "stale",
      reasons: [expect.stringContaining("10 of pool ids is now held by service a")],
    });
    expect(await held()).toEqual({ a: "10" });
  });

  test("shrinking or removing a pool is stale once a lost value is taken, and the other way round", async () => {
    const changes = [await plan(pool(11, 19)), await lab.submit({ kind: "remove-definition", definition: "pool.ids" })];
    await put(customer("a"));
    for (const change of changes) expect((await lab.commit(change)).kind).toBe("stale");
    const taking = await plan(customer("b"));
    await put(pool(10, 10));
    expect((await lab.commit(taking)).kind).toBe("stale");
  });

  test("of two that add overlapping pools, the second is stale", async () => {
    const adding = (name: string, prefix: string): Promise<CompiledProposal> =>
      plan({ kind: "pool", name, prefix, length: 31 });
    const all = [await adding("a", "10.0.0.0/16"), await adding("b", "10.0.1.0/24"), await adding("c", "10.1.0.0/24")];
    const results = [];
    for (const each of all) results.push((await lab.commit(each)).kind);
    expect(results).toEqual(["committed", "stale", "committed"]);
    expect(all.map(({ definitions }) => definitions.includes("pool."))).toEqual([true, true, true]);
  });

  test("an import that brings the value makes the plan stale", async () => {
    const { basis } = JSON.parse(await lab.store.documents.getText((await plan(customer("a"))).body)) as RevisionBody;
    await importPorts("x", "11");
    expect(await valuesNowInUse(lab.store, basis.pools)).toEqual([]);
    await importPorts("y", "10");
    expect(await valuesNowInUse(lab.store, basis.pools)).toEqual([
      "10 of pool ids is now in use on y at /lab:ports/port[name='10']",
    ]);
  });

  test("a value that a partial plan left on a device is reserved until the device is in sync", async () => {
    await put(customer("a", ["r1", "r2"]));
    const removal = await lab.submit({ kind: "remove", service: "a" });
    await lab.store.putPlan({
      plan: planRecord("p-1", { body: removal.body, policy: "per-device" }),
      state: "applying",
    });
    await lab.commit(removal, "plan/p-1/revision");
    const revision = await lab.store.currentRevision();
    const outcome = {
      device: "d-r1",
      kind: "applied",
      message: undefined,
      observation: undefined,
      differences: [],
    } as const;
    await lab.store.recordOutcome({ key: "o", plan: "p-1", device: "d-r1", transaction: "t", outcome });
    await lab.store.recordPlanState({
      plan: "p-1",
      state: "partial",
      actor: "ada",
      comment: undefined,
      reason: "r2 failed",
      revision,
    });
    await put(customer("b"));
    expect((await getPool(lab.store, "ids", {})).reservations).toEqual([
      { pool: "ids", key: "", value: "10", service: "a", plan: "p-1", devices: ["r2"] },
    ]);
    await lab.store.recordCondition({
      ...{ subject: { kind: "device", id: "d-r2" }, type: "InSync", status: "true", revision },
      ...{ reason: "NoDrift", message: "matches", path: undefined, observation: undefined },
    });
    await put(customer("c"));
    expect(await held()).toEqual({ b: "11", c: "10" });
  });
});

test("a rollback restores values, but not one that another service keeps", async () => {
  await put(pool(10, 19), portDefinition(), customer("a", ["r1"]));
  const to = await lab.store.currentRevision();
  await remove("a");
  await put(customer("b", ["r2"]));
  expect(await errors(lab.submit({ kind: "rollback", to, devices: ["d-r1"] }))).toEqual([
    expect.stringContaining("service a cannot get 10 of pool ids back: service b holds it now"),
  ]);
  await lab.commit(await lab.submit({ kind: "rollback", to, devices: "all" }));
  expect(await held()).toEqual({ a: "10" });
});

test("tenure check finds a value that is held twice", async () => {
  await put(pool(10, 19), portDefinition(), customer("a"));
  expect(await lab.store.check()).toEqual([]);
  const { definition, parameters, targets, details } = (await lab.store.service("a"))!;
  const copy = { kind: "put", name: "copy", definition, parameters, targets, details: details! } as const;
  await lab.store.commitRevision(commit(body({ services: [copy] }), "copy"));
  expect(await lab.store.check()).toEqual([{ code: "held-twice", place: "ids 10: a, copy" }]);
});

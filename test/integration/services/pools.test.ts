/** Pools on a real store: allocation, refusals, stale plans and rollback. */
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import type { CompiledProposal } from "../../../contract/activities/plan.ts";
import { type Diagnostic, formatDiagnostic } from "../../../model/diagnostic.ts";
import { valuesNowInUse } from "../../../server/intent/pools/pool-guard.ts";
import { staleCauses } from "../../../server/delivery/plans/staleness/stale-rules.ts";
import { serverContext } from "../../../server/inventory/server-context.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { recordMatch } from "../../../server/inventory/devices/record-condition.ts";
import { getPool } from "../../../server/intent/pools/pool-views.ts";
import { listServices } from "../../../server/intent/services/service-views.ts";
import { serviceStates } from "../../../services/service-states.ts";
import type { RevisionBody } from "../../../services/desired-state.ts";
import { importDevice } from "../../support/api-lab.ts";
import { body, commit, planRecord } from "../../support/graph-bodies.ts";
import { NUMBER_PATH, customer, documents, pool, portDefinition } from "../../support/pool-documents.ts";
import { ServiceLab } from "../../support/service-lab.ts";
import { reasonMessages } from "../../../plan/review/reason.ts";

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
    expect(await getPool(lab.context, "links", {})).toMatchObject({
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
    expect(await getPool(lab.context, "ids", {})).toMatchObject({
      ...{ size: "10", held: 3, skipped: "2", free: "5", next: "15" },
      skippedValues: [{ from: "12", to: "13", device: "other", path: "/lab:ports/port[name='12-13']" }],
    });
    expect(await errors(plan(customer("c", ["r1", "r2"], { id: 11 })))).toEqual([
      expect.stringContaining("asks for 11, which service a holds"),
    ]);
  });

  test("reads again only the devices that changed, and sees their values and names", async () => {
    await importPorts("x", "11");
    await importPorts("y");
    await put(pool(10, 19, { inUse: [NUMBER_PATH] }), portDefinition(), customer("a"));
    const before = await lab.store.currentRevision();
    await importPorts("z", "12");
    await lab.set("x", { name: "renamed" });
    const reads = vi.spyOn(lab.store, "desiredDevice");
    await put(customer("b"));
    expect(new Set(reads.mock.calls.map(([id]) => id))).toEqual(new Set(["d-r1", "d-z"]));
    expect(await held()).toEqual({ a: "10", b: "13" });
    expect(await getPool(lab.context, "ids", { revision: before })).toMatchObject({ next: "12" });
    await remove("a");
    expect(await getPool(lab.context, "ids", {})).toMatchObject({
      next: "10",
      skippedValues: [{ device: "renamed" }, { device: "z" }],
    });
  });

  test("a health check shares the keys of its instance, and holds a value of its own", async () => {
    const checks = [
      {
        check: "path",
        path: `/ports/port[name='\${allocate("ids")}']/mtu`,
        condition: 'value == ${allocate("ids", "probe")}',
      },
    ];
    const all = [pool(10, 19), { ...portDefinition(), checks }, customer("a"), customer("b")];
    await put(...all);
    expect(await held()).toEqual({ a: "10 11", b: "12 13" });
    expect((await lab.store.service("b"))?.details?.checks).toMatchObject([
      {
        checks: [{ path: expect.stringContaining("12") as string, condition: expect.stringContaining("13") as string }],
      },
    ]);
    expect((await plan(...all)).empty).toBe(true);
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

  const nesting = (name: string, ...inner: string[]): object => ({
    ...{ kind: "definition", name, version: "1" },
    definitions: inner.map((definition) => ({ definition })),
  });

  test.each<[string, object[], RegExp]>([
    ["exhausted", [pool(10, 11), { ...portDefinition(), name: "in" }], /^s.yaml:\d+:.*\[pool-exhausted\]$/u],
    ["overlap", [pool(10, 19), other, { ...portDefinition(), name: "in" }], /^s.yaml:3:.*\[pool-overlap\]$/u],
    ["unknown definition", [], /^s.yaml:\d+:.*\[unknown-definition\]$/u],
  ])("%s below nested definitions", async (_, given, message) => {
    const all = [...given, nesting("mid", "in"), nesting("port", "mid", "in"), ...many];
    expect(await errors(plan(...all))).toEqual([expect.stringMatching(message)]);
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
    expect(await lab.locksOf(a)).toContain("definition/pool.ids");
    await lab.commit(a);
    expect(await lab.commit(b)).toMatchObject({
      kind: "stale",
      causes: [{ code: "pool-conflict", subject: { kind: "pool", name: "ids" } }],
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

  test("excluding a value is stale once it is taken, and the other way round", async () => {
    const excluding = await plan(pool(10, 19, { exclude: [10] }));
    await put(customer("a"));
    expect((await lab.commit(excluding)).kind).toBe("stale");
    expect(await errors(plan(pool(10, 19, { exclude: [10] })))).toEqual([expect.stringContaining("10 (service a)")]);
    const taking = await plan(customer("b"));
    await put(pool(10, 19, { exclude: ["11-13"] }));
    expect((await lab.commit(taking)).kind).toBe("stale");
    await put(customer("b"), pool(11, 13, { name: "others" }));
    expect(await held()).toEqual({ a: "10", b: "14" });
    expect(await getPool(lab.context, "ids", {})).toMatchObject({
      values: "10-19 except 11-13",
      size: "7",
      free: "5",
      next: "15",
    });
  });

  test("of two that add overlapping pools, the second is stale", async () => {
    const adding = (name: string, prefix: string): Promise<CompiledProposal> =>
      plan({ kind: "pool", name, prefix, length: 31 });
    const all = [await adding("a", "10.0.0.0/16"), await adding("b", "10.0.1.0/24"), await adding("c", "10.1.0.0/24")];
    const results = [];
    for (const each of all) results.push((await lab.commit(each)).kind);
    expect(results).toEqual(["committed", "stale", "committed"]);
    for (const each of all) expect(await lab.locksOf(each)).toContain("definition/pool.");
  });

  test("an import that brings the value makes the plan stale", async () => {
    const { basis } = JSON.parse(await lab.store.documents.getText((await plan(customer("a"))).body)) as RevisionBody;
    await importPorts("x", "11");
    expect(await valuesNowInUse(lab.context, basis.pools)).toEqual([]);
    await importPorts("y", "10");
    expect(reasonMessages(await valuesNowInUse(lab.context, basis.pools))).toEqual([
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
    expect((await getPool(lab.context, "ids", {})).reservations).toEqual([
      { pool: "ids", key: "", value: "10", service: "a", plan: "p-1", devices: ["r2"] },
    ]);
    await lab.store.recordCondition({
      ...{ subject: { kind: "device", id: "d-r2" }, type: "InSync", status: "true", revision },
      ...{ reason: "NoDrift", message: "matches", path: undefined, observation: undefined },
    });
    await put(customer("c"));
    expect(await held()).toEqual({ b: "11", c: "10" });
  });

  test("so is a value on a former target, once the service frees it elsewhere", async () => {
    await put(customer("a", ["r1", "r2"]));
    const narrowed = await plan(customer("a", ["r1"]));
    const record = planRecord("p-1", { body: narrowed.body, policy: "per-device" });
    await lab.store.putPlan({ plan: record, state: "applying" });
    await lab.commit(narrowed, "plan/p-1/revision");
    expect((await getPool(lab.context, "ids", {})).reservations).toEqual([]);
    await remove("a");
    await put(customer("b"));
    expect(await held()).toEqual({ b: "11" });
    expect((await getPool(lab.context, "ids", {})).reservations).toMatchObject([{ value: "10", devices: ["r2"] }]);
  });
});

test("case 301: a reserved value makes an open plan stale, and refuses a rollback, a revert and a record", async () => {
  const { store } = lab;
  const contents = await store.documents.put('{"sections":[],"unreachable":[{"device":"d-r1"},{"device":"d-r2"}]}');
  const open = (id: string, { body }: CompiledProposal, state: "waiting" | "applying") =>
    store.putPlan({ plan: planRecord(id, { body, contents }), state });
  const removeBy = async (id: string, service: string, state: "applied" | "partial"): Promise<void> => {
    const removal = await lab.submit({ kind: "remove", service });
    await open(id, removal, "applying");
    await lab.commit(removal, `plan/${id}/revision`);
    await store.recordPlanState({
      plan: id,
      state,
      actor: "ada",
      comment: undefined,
      reason: undefined,
      revision: await store.currentRevision(),
    });
  };
  await put(pool(10, 19), portDefinition(), customer("old"));
  const to = await store.currentRevision();
  await removeBy("p-1", "old", "applied");
  const early = await plan(customer("early"));
  await open("p-2", early, "waiting");
  await put(customer("late", ["r2"]));
  await removeBy("p-3", "late", "partial");
  const context = serverContext({ store, registry: createRegistry(), approval: { author: "may-approve" } });
  const staleness = async (): Promise<unknown[]> => {
    const causes = [];
    const question = { view: (await store.plan("p-2"))!, sections: [], body: early.body };
    for await (const cause of staleCauses(context, question)) causes.push(cause.reason.message);
    return causes;
  };

  const reserved = [expect.stringContaining("reserved for service late, because plan p-3 may have left it on r2")];
  expect(await staleness()).toEqual(reserved);
  expect(await lab.commit(early)).toMatchObject({ kind: "stale", reasons: reserved });
  expect(await errors(lab.submit({ kind: "revert", plan: "p-1" }))).toEqual(reserved);
  expect(await errors(lab.submit({ kind: "rollback", to, devices: "all" }))).toEqual(reserved);
  expect((await lab.submit({ kind: "revert", plan: "p-3" })).services).toEqual(["late"]);

  await recordMatch(store, "d-r2", await store.currentRevision());
  expect(await staleness()).toEqual([]);
});

test("a service is released only once its pool sees the value that stays on the device", async () => {
  const release = () => lab.submit({ kind: "remove", service: "a", keep: true });
  const text = documents(pool(10, 19), portDefinition(), customer("a", ["r1"]));
  await lab.record({ files: [{ name: "s.yaml", text }], isGuarded: true });
  expect(await errors(release())).toEqual([expect.stringContaining("service a may leave 10 on its devices")]);
  await put({ ...pool(10, 19), inUse: [NUMBER_PATH] });
  await lab.commit(await release());
  await put(customer("b", ["r2"]));
  expect(await held()).toEqual({ b: "11" });
});

test("a shared node that another removal kept does not refuse an ordinary removal", async () => {
  const host = { path: "/lab:system/hostname", value: "shared" };
  const own = { path: `/lab:ports/port[name='\${allocate("ids")}']/mtu`, value: 1500 };
  const definition = { ...portDefinition(), rules: [own, host] };
  const other = { kind: "definition", name: "host", version: "1", rules: [host] };
  const text = documents(pool(10, 19), definition, other, customer("a"), { ...customer("h"), definition: "host" });
  await lab.record({ files: [{ name: "s.yaml", text }], isGuarded: true });
  await lab.commit(await lab.submit({ kind: "remove", service: "h", keep: true }));
  await remove("a");
  expect(await held()).toEqual({});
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

test("a revert frees what its plan took, and restores what it freed unless another service holds it", async () => {
  const contents = await lab.store.documents.put('{"sections":[{"device":"d-r1"},{"device":"d-r2"}],"unreachable":[]}');
  const apply = async (id: string, proposal: CompiledProposal): Promise<void> => {
    await lab.store.putPlan({ plan: planRecord(id, { body: proposal.body, contents }), state: "applying" });
    await lab.commit(proposal, `plan/${id}/revision`);
    const ended = { actor: "ada", comment: undefined, reason: undefined, revision: await lab.store.currentRevision() };
    await lab.store.recordPlanState({ plan: id, state: "applied", ...ended });
  };
  await put(pool(10, 19), portDefinition(), customer("a"));
  await apply("p-1", await lab.submit({ kind: "remove", service: "a" }));
  await apply("p-2", await plan(customer("b", ["r2"])));
  expect(await errors(lab.submit({ kind: "revert", plan: "p-1" }))).toEqual([
    expect.stringContaining("service a cannot get 10 of pool ids back: service b holds it now"),
  ]);
  for (const id of ["p-2", "p-1"]) await lab.commit(await lab.submit({ kind: "revert", plan: id }));
  expect(await held()).toEqual({ a: "10" });
});

test("a prune is refused if it would remove a service of a directory that was left out", async () => {
  const files = [{ name: "a.yaml", text: documents(portDefinition("1"), customer("a")), directory: "net/tests" }];
  await lab.record({ files, directories: ["net"] });
  expect(await errors(lab.compile({ directories: ["net"], prune: true, skipped: ["net/tests"] }))).toEqual([
    expect.stringMatching(/service a, which was put from net\/tests.*\[prune-skipped\]$/u),
  ]);
  await lab.record({ directories: ["net"], prune: true, skipped: ["net/lab/tests"] });
  expect(await held()).toEqual({});
});

test("a service without data nodes is listed as empty until it has some", async () => {
  const states = async (): Promise<string[]> => (await listServices(lab.context, {})).flatMap(serviceStates);
  const all = [portDefinition("1", { when: "params.on" }), customer("a", ["r1"], { on: false })];
  await put(...all);
  expect(await states()).toEqual(["empty"]);
  expect((await plan(...all)).empty).toBe(true);
  await put(customer("a", ["r1"], { on: true }));
  expect(await states()).toEqual(["consistent"]);
});

test("tenure check finds a value that is held twice", async () => {
  await put(pool(10, 19), portDefinition(), customer("a"));
  expect(await lab.store.check()).toEqual([]);
  const { definition, parameters, targets, details } = (await lab.store.service("a"))!;
  const copy = { kind: "put", name: "copy", definition, parameters, targets, details: details! } as const;
  await lab.store.commitRevision(commit(body({ services: [copy] }), "copy"));
  expect(await lab.store.check()).toEqual([{ code: "held-twice", place: "ids 10: a, copy" }]);
});

/** Nested definitions in a real store. */
import { expect, test } from "vitest";
import type { SubmissionDocument } from "../../../contract/documents.ts";
import { formatDiagnostic } from "../../../model/diagnostic.ts";
import type { CompileContext } from "../../../server/inventory/compile-context.ts";
import { compilePut } from "../../../server/delivery/changes/put.ts";
import { compileRemove, compileRemoveDefinition } from "../../../server/delivery/changes/removal.ts";
import { compileRollback } from "../../../server/delivery/changes/rollback.ts";
import { RefusedError } from "../../../server/base/refused-error.ts";
import type { RevisionBody } from "../../../services/desired-state.ts";
import { checkBasis } from "../../../services/ownership/basis.ts";
import { importDevice, labSchema } from "../../support/api-lab.ts";
import { openTestApi } from "../../support/api-server.ts";
import { commit, testFolder } from "../../support/graph-bodies.ts";
import { SMALL_MODULES } from "../../../bench/plan/small-modules.ts";
import type { Schema } from "../../../model/schema.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { valueOf } from "../../support/results.ts";
import { Caches } from "../../../server/base/caches.ts";

async function openLab(schema: Schema = labSchema) {
  const api = await openTestApi();
  const { store } = api;
  for (const n of ["1", "2"]) await importDevice(store, { id: `d${n}`, name: `r${n}` }, {});
  const context: CompileContext = {
    store,
    caches: new Caches(),
    schemaOf: () => Promise.resolve(schema),
    isSecret: () => false,
  };
  let count = 0;
  const accept = async (body: RevisionBody): Promise<void> => {
    await store.commitRevision(commit(body, `change ${String((count += 1))}`));
  };
  const compile = async (...documents: readonly object[]): Promise<RevisionBody> => {
    const files = [{ name: "f.yaml", text: documents.map((each) => JSON.stringify(each)).join("\n---\n") }];
    const submission: SubmissionDocument = { format: "tenure-submission/1", files };
    return (await compilePut(context, submission)).proposal.body;
  };
  return {
    ...{ api, store, context, accept, compile },
    put: async (...documents: readonly object[]) => accept(await compile(...documents)),
    errors: (...documents: readonly object[]) =>
      compile(...documents).then(
        () => [],
        (error: unknown) => {
          if (error instanceof RefusedError) return error.diagnostics.map(formatDiagnostic);
          throw error;
        },
      ),
    stale: async ({ basis }: RevisionBody) =>
      checkBasis(await store.desiredState({ devices: ["d1"], services: "all" }), basis),
    mtu: async () => (await api.cli("blame", "r1", "/ports/port[name=new]/mtu")).out,
  };
}

const port = (version: string, value: unknown) => ({
  ...{ kind: "definition", name: "port", version },
  rules: [{ path: "/ports/port[name=new]/mtu", value }],
});
const nesting = (name: string, definition: string, more: object = {}) => ({
  ...{ kind: "definition", name, version: "1" },
  definitions: [{ definition, ...more }],
});
const instance = { kind: "service", name: "acme", definition: "customer", targets: ["r1"] };

test("blame and service show name the chain, which follows puts and survives a rollback, prune and rebuild", async () => {
  const { api, store, context, put, accept, mtu } = await openLab();
  await put(port("1", 1400), nesting("access", "port"), nesting("customer", "access"));
  await put(instance);
  const first = await store.currentRevision();
  expect(await mtu()).toMatch(/1400 .* acme \(customer > access > port\)/u);
  const chain = ["customer", "access", "port"];
  expect(JSON.parse((await api.cli("blame", "r1", "/ports/port[name=new]", "--json")).out)).toMatchObject(
    [0, 1].map(() => ({ owners: ["acme"], chains: [{ service: "acme", relation: "owns", definitions: chain }] })),
  );
  expect((await api.cli("service", "show", "acme", "--full")).out).toMatch(/mtu .* customer > access > port/u);

  await put(nesting("customer", "port"), instance);
  expect((await api.cli("blame", "r1")).out.match(/\(customer > port\)/gu)).toHaveLength(2);
  await accept((await compileRollback(context, { to: first, devices: "all" })).proposal.body);
  expect(await mtu()).toContain("(customer > access > port)");
  await store.prune({ before: new Date("2999-01-01T00:00:00Z"), actor: "tester", key: "prune" });
  await store.rebuild();
  expect(await mtu()).toContain("(customer > access > port)");
  const discovery = await api.cli("discover", "r1", "--definition", "customer", "--out", testFolder(), "--json");
  expect(JSON.parse(discovery.err)).toMatchObject({ code: "not-invertible" });
});

test("a pinned version is found while an instance uses it", async () => {
  const { store, put, errors, mtu } = await openLab();
  await put(port("1", 1400), nesting("customer", "port", { version: "1" }), instance);
  await put(port("2", 1600));
  await put(instance);
  expect(await mtu()).toContain("1400");
  await put(nesting("customer", "port"), instance);
  expect(await mtu()).toContain("1600");
  expect((await store.service("acme"))?.details?.documents).toMatchObject([{ name: "port", version: "2" }]);
  expect(await errors(nesting("customer", "port", { version: "1" }))).toEqual([
    expect.stringContaining("version 1 of definition port was not found"),
  ]);
});

test("a plan is stale after a nested definition changes", async () => {
  const { put, compile, stale } = await openLab();
  await put(port("1", 1400), nesting("customer", "port"));
  const open = await compile(instance);
  await put(port("1", 1600));
  expect(await stale(open)).toEqual(["definition port was changed since the plan was made"]);
});

test("neither a later put nor two open plans can close a cycle", async () => {
  const { put, compile, errors, stale } = await openLab();
  await put(port("1", 1400), nesting("a", "port"), nesting("b", "port"), nesting("c", "b"));
  const open = await compile(nesting("a", "c"));
  await put(nesting("b", "a"));
  expect(await stale(open)).toEqual(["definition b was changed since the plan was made"]);
  expect(await errors(nesting("a", "c"))).toEqual([
    expect.stringMatching(/^f\.yaml:1:\d+, definition c:\d+:\d+, definition b:\d+:\d+: .* cycle: a > c > b > a/u),
  ]);
});

test("a put may not push a stored definition over the depth limit", async () => {
  const { put, errors } = await openLab();
  const levels = Array.from({ length: 8 }, (_, at) =>
    nesting(`d${String(at)}`, at === 7 ? "port" : `d${String(at + 1)}`),
  );
  await put(port("1", 1400), ...levels);
  expect(await errors({ ...port("1", 1), name: "inner" }, nesting("port", "inner"))).toEqual([
    expect.stringMatching(/more than 8 levels deep: d0 > .* > port > inner/u),
  ]);
});

test("a rollback of one device brings back the nested definitions that it needs", async () => {
  const { store, context, put, accept } = await openLab();
  await put(port("1", 1400), nesting("customer", "port"), instance);
  const to = await store.currentRevision();
  await accept((await compileRemove(context, { service: "acme" })).proposal.body);
  for (const name of ["customer", "port"]) await accept((await compileRemoveDefinition(context, name)).proposal.body);
  await accept((await compileRollback(context, { to, devices: ["d1"] })).proposal.body);
  expect((await store.definitions()).map(({ name }) => name)).toEqual(["customer", "port"]);
});

test("a key of allocate is shared by all levels", async () => {
  const { store, put } = await openLab();
  const pool = { kind: "pool", name: "mtus", range: { from: 2000, to: 2010 } };
  const inner = port("1", "${params.mtu + allocate('mtus') + allocate('mtus', 'own')}");
  await put(pool, inner, nesting("customer", "port", { parameters: { mtu: "${allocate('mtus')}" } }), instance);
  expect((await store.service("acme"))?.details?.allocations).toEqual([
    { pool: "mtus", key: "", value: "2000" },
    { pool: "mtus", key: "own", value: "2001" },
  ]);
  expect(await store.linksOf("acme")).toContainEqual(
    expect.objectContaining({ value: expect.objectContaining({ text: "6001" }) as unknown }),
  );
});

test("a waiting resource is retried with the documents of its put", async () => {
  const { store, context, put, accept } = await openLab(
    valueOf(compileYang(SMALL_MODULES, { implement: "all", features: "all" })),
  );
  const uplink = (mtu: number) => ({
    ...{ kind: "definition", name: "uplink", version: "1" },
    resources: [{ kind: "Interface", wait: true, spec: { name: "${params.name}", vrf: "blue", mtu } }],
  });
  const customer = nesting("customer", "uplink", { targets: ["r1", "r2"], parameters: { name: "eth0" } });
  await put(uplink(1400), customer, { ...instance, targets: ["r1", "r2"] });
  expect(await store.linksOf("acme")).toEqual([]);
  expect((await store.service("acme"))?.details?.resources?.[0]?.preconditions?.[0]?.message).toContain(
    "in customer > uplink: ",
  );
  await put(uplink(1600));
  const text = JSON.stringify({ kind: "VRF", name: "blue", targets: ["r1"], spec: { name: "blue" } });
  const submission: SubmissionDocument = {
    format: "tenure-submission/1",
    files: [{ name: "v.yaml", text }],
    retry: ["acme"],
  };
  await accept((await compilePut(context, submission)).proposal.body);
  expect((await store.linksOf("acme")).filter(({ path }) => path.endsWith("/mtu"))).toMatchObject([
    { device: "d1", value: { text: "1400" }, chain: ["customer", "uplink"] },
  ]);
});

test("a selector that matches no device is a warning", async () => {
  const { context } = await openLab();
  const documents = [port("1", 1400), nesting("customer", "port", { targets: ["r1*", "role=laef"] }), instance];
  const files = documents.map((each, at) => ({ name: `${String(at)}.json`, text: JSON.stringify(each) }));
  const { warnings } = await compilePut(context, { format: "tenure-submission/1", files });
  expect(warnings?.map(({ message }) => message)).toEqual([
    expect.stringMatching(/^1\.json:1:\d+: targets of nested definition port: selector role=laef matches no device/u),
  ]);
});

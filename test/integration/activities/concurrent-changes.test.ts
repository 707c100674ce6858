/** What is read for a change while something else is committed: it is judged again, or stale. */
import { MockActivityEnvironment } from "@temporalio/testing";
import { afterEach, beforeEach, expect, test } from "vitest";
import { compilePut } from "../../../server/delivery/changes/put.ts";
import { createGraphActivities } from "../../../activities/control/graph-activities.ts";
import type { GraphActivities } from "../../../contract/activities.ts";
import type { ObservationDocument } from "../../../contract/documents.ts";
import { renderGoal } from "../../../codec/device-goal.ts";
import { desiredTree } from "../../../server/delivery/plans/staleness/changed-goals.ts";
import { canonicalJson, digestOf } from "../../../graph/canonical-json.ts";
import { contentText } from "../../../graph/documents/content-trees.ts";
import { type GraphStore, openStore } from "../../../graph/store.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { checkBasis } from "../../../services/ownership/basis.ts";
import type { ServiceLink } from "../../../services/desired-state.ts";
import { importDevice, labSchema, labTree } from "../../support/api-lab.ts";
import { PLAN_DOCUMENTS, body, commit, planRecord, testFolder, writesOf } from "../../support/graph-bodies.ts";
import { serverContext } from "../../../server/inventory/server-context.ts";
import { Caches } from "../../../server/base/caches.ts";
import { STANDARD_KNOWLEDGE } from "../../support/standard-knowledge.ts";

const HOSTNAME = "/lab:system/hostname";
const shows = (hostname: string) => ({ "lab:system": { hostname } });
const STANDS = shows("core");

let store: GraphStore;
let moduleSet = "";

beforeEach(async () => {
  store = await openStore({ dataFolder: testFolder(), reserveBytes: 0, checkBasis });
  for (const name of ["r1", "r2"]) moduleSet = await importDevice(store, { id: `d-${name}`, name }, STANDS);
  await putSpan();
});

afterEach(() => store.close());

/** Service `span` owns the host name of both devices. */
async function putSpan(): Promise<void> {
  const definition = { name: "span", version: "1", document: await store.documents.put('{"kind":"definition"}') };
  const targets = ["d-r1", "d-r2"];
  const link = (device: string): ServiceLink => ({
    ...{ service: "span", device, path: HOSTNAME, relation: "owns", scope: "node", onRemove: "delete" },
    value: { kind: "plain", type: "string", text: "core" },
    existedBefore: undefined,
    implied: false,
  });
  const devices = targets.map((device) => writesOf(device, { putLinks: [link(device)] }));
  const services = [{ kind: "put" as const, name: "span", definition, parameters: "{}", targets }];
  await store.commitRevision(commit(body({ devices, services, definitions: [definition] }), "put span"));
}

function run<T>(on: GraphStore, work: (activities: GraphActivities) => Promise<T>): Promise<T> {
  const activities = createGraphActivities(
    serverContext({
      store: on,
      registry: createRegistry(),
      approval: { author: "may-approve" },
    }),
  );
  return new MockActivityEnvironment().run(() => work(activities));
}

async function importOf(name: string, content: object, on: GraphStore = store) {
  const document: ObservationDocument = {
    format: "tenure-observation/1",
    device: `d-${name}`,
    moduleSet,
    profile: "netconf-generic",
    datastore: "running",
    defaultsMode: "explicit",
    basicMode: "explicit",
    content: await store.documents.put(contentText(labTree(content))),
  };
  const observation = await store.documents.put(canonicalJson(document));
  const request = {
    submission: `import-${name}-${JSON.stringify(content)}`,
    device: `d-${name}`,
    observation,
    actor: "ada",
    mode: "record" as const,
    empty: "refuse" as const,
    desired: "overwrite" as const,
  };
  return run(on, (graph) => graph.importObservation(request));
}

/** The store, with something that happens between what the first import read and its commit. */
function meanwhile(happens: () => Promise<unknown>): GraphStore {
  let left = 1;
  return {
    ...store,
    commitRevision: async (request) => {
      left -= 1;
      if (left === 0) await happens();
      return store.commitRevision(request);
    },
  };
}

async function wrongOn(): Promise<readonly string[]> {
  const status = (await store.service("span"))?.status;
  return status?.kind === "inconsistent" ? status.because.map((each) => each.device).sort() : [];
}

test("each import of two at once finds what the other found", async () => {
  const outcome = await importOf(
    "r1",
    shows("one"),
    meanwhile(() => importOf("r2", shows("two"))),
  );
  expect(outcome).toMatchObject({ kind: "imported", affectedServices: ["span"] });
  expect(await wrongOn()).toEqual(["d-r1", "d-r2"]);
});

test("an import that mends its device does not call the service consistent while another device is found wrong", async () => {
  await importOf("r1", shows("one"));
  expect(await wrongOn()).toEqual(["d-r1"]);
  await importOf(
    "r1",
    STANDS,
    meanwhile(() => importOf("r2", shows("two"))),
  );
  expect(await wrongOn()).toEqual(["d-r2"]);
});

const definitionOf = (hostname: string) => ({
  kind: "definition",
  name: "name",
  version: "1",
  rules: [{ path: HOSTNAME, value: hostname }],
});

test("a put that reads a definition while a newer one is committed is stale, and never silently the older", async () => {
  const define = async (hostname: string): Promise<unknown> => {
    const document = await store.documents.put(canonicalJson(definitionOf(hostname)));
    const definitions = [{ name: "name", version: "1", document }];
    return store.commitRevision(commit(body({ definitions }), `define ${hostname}`));
  };
  await define("one");
  let left = 1;
  const busy: GraphStore = {
    ...store,
    definitions: async (at) => {
      const definitions = await store.definitions(at);
      left -= 1;
      if (left === 0) await define("two");
      return definitions;
    },
  };
  const instance = { kind: "service", name: "n", definition: "name", targets: ["r1"] };
  const { proposal } = await compilePut(
    { store: busy, caches: new Caches(), schemaOf: () => Promise.resolve(labSchema), isSecret: () => false },
    { format: "tenure-submission/1", files: [{ name: "n.yaml", text: JSON.stringify(instance) }] },
  );
  await expect(store.commitRevision(commit(proposal.body, "put n"))).rejects.toMatchObject({
    code: "stale-basis",
    details: { reasons: ["definition name was changed since the plan was made"] },
  });
});

test("a put of what desired state has already is stale too when that is another one by the time it is approved", async () => {
  const service = { kind: "service", name: "n", definition: "name", targets: ["r1"] };
  const text = [definitionOf("core"), service].map((each) => JSON.stringify(each)).join("\n---\n");
  const { proposal } = await compilePut(
    { store, caches: new Caches(), schemaOf: () => Promise.resolve(labSchema), isSecret: () => false },
    { format: "tenure-submission/1", files: [{ name: "n.yaml", text }] },
  );
  const asserted = await store.documents.put(canonicalJson(proposal.body));
  const document = { format: "tenure-proposal/1", kind: "put", body: asserted };
  const record = planRecord("p-1", { proposal: await store.documents.put(canonicalJson(document)), body: undefined });
  await store.documents.putAll(PLAN_DOCUMENTS);
  await store.putPlan({ plan: record, state: "waiting" });
  const request = { plan: "p-1", digest: record.digest, body: undefined, devices: [], writes: [] };
  const base = () => run(store, (graph) => graph.checkBase(request));
  expect(await base()).toEqual({ kind: "valid" });
  await importOf("r1", shows("other"));
  expect(await base()).toMatchObject({ kind: "stale" });
});

test("an enforcing plan is stale only on the devices whose goal changed or whose import failed", async () => {
  const sections = [];
  for (const device of ["d-r1", "d-r2"]) {
    const desired = await store.desiredDevice(device);
    const goalAfter = desired && digestOf(renderGoal(desiredTree(labSchema, desired)));
    const profile = await store.documents.put(STANDARD_KNOWLEDGE);
    const section = await store.documents.put(canonicalJson({ device, goalAfter, profile, operations: [] }));
    sections.push({ device, section });
  }
  const contents = await store.documents.put(canonicalJson({ format: "tenure-plan-contents/1", sections }));
  const record = planRecord("p-1", { direction: "enforce", contents });
  await store.documents.putAll(PLAN_DOCUMENTS);
  await store.putPlan({ plan: record, state: "waiting" });
  const base = (...devices: string[]) =>
    run(store, (graph) =>
      graph.checkBase({ plan: "p-1", digest: record.digest, body: undefined, devices, writes: [] }),
    );
  expect(await base("d-r1", "d-r2")).toEqual({ kind: "valid" });
  await importOf("r2", shows("other"));
  expect(await base("d-r1")).toEqual({ kind: "valid" });
  await store.recordCondition({
    ...{ subject: { kind: "device", id: "d-r1" }, type: "Imported", status: "false", reason: "Failed", message: "" },
    ...{ path: undefined, revision: undefined, observation: undefined },
  });
  expect(await base("d-r1", "d-r2")).toMatchObject({
    kind: "stale",
    reasons: [
      "the last import of r1 failed. Run: tenure import r1 --keep-desired",
      "the desired configuration of r2 changed",
    ],
    causes: [
      { code: "import-failed", subject: { name: "r1" }, remedy: "tenure import r1 --keep-desired" },
      { code: "desired-changed", subject: { name: "r2" }, remedy: "tenure plan refresh p-1" },
    ],
  });
});

test("a change reads the instances of the whole fleet once, however many rules look at them", async () => {
  let read = 0;
  const counting: GraphStore = {
    ...store,
    services: (at) => {
      read += 1;
      return store.services(at);
    },
  };
  const service = { kind: "service", name: "n", definition: "name", targets: ["r1"] };
  const text = [definitionOf("core"), service].map((each) => JSON.stringify(each)).join("\n---\n");
  await compilePut(
    { store: counting, caches: new Caches(), schemaOf: () => Promise.resolve(labSchema), isSecret: () => false },
    { format: "tenure-submission/1", files: [{ name: "n.yaml", text }] },
  );
  expect(read).toBe(1);
});

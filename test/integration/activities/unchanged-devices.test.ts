/** The digests that a server and a worker remember, against a server and a worker that remember nothing. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { MockActivityEnvironment } from "@temporalio/testing";
import { DefaultLogger } from "@temporalio/worker";
import { expect, onTestFinished, test, vi } from "vitest";
import { createGraphActivities } from "../../../activities/control/graph-activities.ts";
import { createDeviceActivities } from "../../../activities/device/device-activities.ts";
import type { DeviceActivities, GraphActivities } from "../../../contract/activities.ts";
import type { DriftOutcome } from "../../../contract/workflows/observation.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import { openStore } from "../../../graph/store.ts";
import type { ServerClient } from "../../../runtime/api/server-client.ts";
import { openSecretBox } from "../../../runtime/secrets/secrets.ts";
import { startSimulator } from "../../../simulator/simulator.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { testFolder } from "../../support/graph-bodies.ts";
import { serverContext } from "../../../server/inventory/server-context.ts";
import { CredentialGuard } from "../../../server/inventory/credentials/credential-guard.ts";
import { loginService } from "../../../server/operations/workers/worker-service.ts";

const DEVICE = "d-00000001";
const MODULE = `module m { namespace "urn:m"; prefix m;
  container ports { list port { key name; leaf name { type string; } leaf mtu { type uint16; default 1500; } } } }`;
const MODULES = [{ name: "m.yang", text: MODULE }];

const port = (name: string, mtu: number): string =>
  `<ports xmlns="urn:m"><port><name>${name}</name><mtu>${String(mtu)}</mtu></port></ports>`;

function run<T>(activity: () => Promise<T>): Promise<T> {
  const logger = new DefaultLogger("ERROR");
  return new MockActivityEnvironment({ startToCloseTimeoutMs: 300_000 }, { logger }).run(activity);
}

async function openLab(provider: "netconf" | "gnmi" | "restconf") {
  const folder = testFolder();
  const login = join(folder, "login.json");
  writeFileSync(login, JSON.stringify({ username: "u", password: "p" }), { mode: 0o600 });
  const users = [{ name: "u", password: "p" }];
  const simulator = await startSimulator({ name: "r1", users, modules: MODULES, gnmi: {}, restconf: {} });
  onTestFinished(simulator.stop);
  const store = await openStore({ dataFolder: join(folder, "data"), reserveBytes: 0 });
  onTestFinished(() => store.close());
  const stored: string[] = [];
  const owner = {
    ...loginService(new CredentialGuard()),
    getDocument: (digest) => store.documents.getText(digest),
    putDocuments: (texts) => {
      stored.push(...texts);
      return store.documents.putAll(texts);
    },
  } as ServerClient;
  const [registry, secrets] = [createRegistry(), await openSecretBox(join(folder, "keys"))];
  const start = (): { graph: GraphActivities; worker: DeviceActivities } => ({
    graph: createGraphActivities(serverContext({ store, registry, approval: { author: "may-approve" } })),
    worker: createDeviceActivities({ registry, owner, secrets }),
  });
  const { graph, worker } = start();
  const modules = await store.documents.put(canonicalJson({ format: "tenure-given-modules/1", modules: MODULES }));
  const reference = {
    ...{ id: DEVICE, name: "r1", provider, host: simulator.host, credentials: `file:${login}` },
    ...{ hostKey: { kind: "accept-new" }, profile: undefined, moduleSet: undefined, announcement: undefined },
    ...(provider === "netconf"
      ? { port: simulator.port }
      : { port: simulator.ports[provider]!, tls: { authority: await store.documents.put(simulator.tls.ca) } }),
  } as const;
  simulator.edit(port("a", 1500));
  simulator.edit(port("b", 1400));
  await run(async () => {
    const contact = await worker.contactDevice({ device: reference, modules });
    await graph.recordDevice({ submission: "add", modules, actor: "ada", named: undefined, ...contact });
    const { observation } = await worker.observeDevice({ device: await graph.deviceReference({ device: DEVICE }) });
    const request = { submission: "import", device: DEVICE, observation, actor: "ada" };
    await graph.importObservation({ ...request, mode: "record", empty: "allow", desired: "overwrite" });
  });
  const loads = vi.spyOn(store, "desiredDevice");

  /** Checks for drift, compares with a new server and worker, and tells which work the old ones did. */
  async function drift(): Promise<{ outcome: DriftOutcome; loaded: boolean; planned: boolean }> {
    const check = (side: ReturnType<typeof start>) =>
      run(async () => {
        const target = await side.graph.planTarget({ device: DEVICE, proposal: undefined });
        return { target, outcome: await side.worker.checkDriftOf({ target }) };
      });
    stored.length = 0;
    loads.mockClear();
    const result = await check({ graph, worker });
    const work = { loaded: loads.mock.calls.length > 0, planned: stored.some((text) => text.includes('"goalAfter"')) };
    expect(result).toEqual(await check(start()));
    if (result.outcome.kind === "in-sync")
      await run(() => graph.recordSyncState({ device: DEVICE, inSync: "yes", revision: result.target.revision }));
    return { outcome: result.outcome, ...work };
  }

  /** Plans a value, and returns the function that commits it. */
  async function propose(name: string, value: number): Promise<() => Promise<unknown>> {
    const id = `${name}${String(value)}`;
    const rules = [{ path: `/m:ports/port[name='${name}']/mtu`, value }];
    const text = [
      { kind: "definition", name, version: String(value), rules },
      { kind: "service", name, definition: name, version: String(value), targets: ["r1"] },
    ].map((each) => JSON.stringify(each));
    const files = [{ name, text: text.join("\n---\n") }];
    const document = await store.documents.put(canonicalJson({ format: "tenure-submission/1", files }));
    const { proposal, body } = await run(() =>
      graph.compileProposal({ submissionId: id, submission: { kind: "put", document }, actor: "ada" }),
    );
    await run(() => graph.planTarget({ device: DEVICE, proposal }));
    return () =>
      run(() => graph.commitRevision({ body, key: id, actor: "ada", cause: { kind: "record", submission: id } }));
  }

  return { simulator, store, graph, drift, propose };
}

const UNCHANGED = { outcome: { kind: "in-sync" }, loaded: false, planned: false };
const DRIFT = { outcome: { kind: "drift", operations: 1 } };

test.each(["netconf", "gnmi", "restconf"] as const)(
  "%s: only an unchanged reply and goal skip the planner",
  async (name) => {
    const { simulator, drift, propose } = await openLab(name);
    expect(await drift()).toMatchObject({ outcome: { kind: "in-sync" } });
    expect(await drift()).toMatchObject(UNCHANGED);

    simulator.edit(port("b", 1401));
    for (let again = 0; again < 2; again += 1) expect(await drift()).toMatchObject(DRIFT);
    simulator.edit(port("b", 1400));
    expect(await drift()).toMatchObject({ outcome: { kind: "in-sync" } });

    await (await propose("b", 9000))();
    expect(await drift()).toMatchObject(DRIFT);
    simulator.edit(port("b", 9000));
    expect(await drift()).toMatchObject({ outcome: { kind: "in-sync" } });
    expect(await drift()).toMatchObject(UNCHANGED);
  },
);

test("the first check after an import loads and plans nothing, and pruned documents are stored again", async () => {
  const { store, drift } = await openLab("netconf");
  const first = await drift();
  expect(first).toMatchObject(UNCHANGED);
  const { observation } = first.outcome as { readonly observation: string };
  expect(await store.documents.removeIfOlder(observation, Date.now() + 60_000)).toBe("removed");
  expect(await drift()).toMatchObject({ outcome: first.outcome, planned: true });
});

test("a planned goal is not taken for the current one after another revision wrote the device", async () => {
  const { drift, propose } = await openLab("netconf");
  const commits = [await propose("a", 9000), await propose("b", 9000)];
  for (const commit of commits) await commit();
  expect(await drift()).toMatchObject({ outcome: { kind: "drift", operations: 2 } });
});

test("a target has the goal of its revision, even if the device is written while it is made", async () => {
  const { store, graph, propose } = await openLab("netconf");
  const target = () => run(() => graph.planTarget({ device: DEVICE, proposal: undefined }));
  const commit = await propose("b", 9000);
  const before = await target();
  const keep = store.documents.keep.bind(store.documents);
  vi.spyOn(store.documents, "keep").mockImplementationOnce(async (digest) => {
    await commit();
    return keep(digest);
  });
  const during = await target();
  expect(during.revision).toBe(before.revision + 1);
  expect(during.goalBefore).not.toBe(before.goalBefore);
});

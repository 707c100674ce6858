/** `tenure discover` against the API and a real store. */
import { readFile, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { SMALL_MODULES } from "../../../bench/plan/small-modules.ts";
import type { DiscoveryReport } from "../../../client/cli/services/discovery-text.ts";
import { itemsOf } from "../../../codec/items.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import type { DiscoverDevicesInput } from "../../../contract/workflows/discovery.ts";
import { discoverySteps } from "../../../server/operations/services/discovery-runs.ts";
import { importDevice } from "../../support/api-lab.ts";
import { type TestApi, openTestApi } from "../../support/api-server.ts";
import { body, commit, deviceRecord, testFolder, writesOf } from "../../support/graph-bodies.ts";
import { ResourceLab, resource } from "../../support/resources/lab.ts";
import { valueOf } from "../../support/results.ts";

/** Its Temporal runs a discovery to the end when that is started. */
async function openDiscoveringApi(): Promise<TestApi> {
  const api = await openTestApi();
  api.temporal.start = async ({ id, input: given }) => {
    const input = given as DiscoverDevicesInput;
    let { outcomes } = input;
    while (outcomes.length < input.devices.length)
      outcomes = await discoverySteps(api.context).discoverNext({ ...input, outcomes });
    api.temporal.states.set(id, { kind: "completed", result: { outcomes } });
    return { kind: "started" };
  };
  return api;
}

async function importRouter(store: GraphStore, name: string): Promise<void> {
  const lab = new ResourceLab(valueOf(compileYang(SMALL_MODULES, { implement: "all", features: "all" })));
  await lab.put([
    resource("Interface", "a", { name: "eth0", mtu: 9000 }),
    resource("DNS", "b", { servers: [{ address: "192.0.2.1" }] }),
  ]);
  const modules = [];
  for (const { name: file, text } of SMALL_MODULES)
    modules.push({ name: file.slice(0, -5), role: "implement", features: [], text: await store.documents.put(text) });
  const moduleSet = await store.documents.put(canonicalJson({ format: "tenure-module-set/1", modules }));
  await store.putDevice({ device: deviceRecord(`id-${name}`, { name, moduleSet }), actor: "tester", key: name });
  const put = itemsOf(lab.tree()).map((item) => ({ item, setBy: { kind: "import" as const }, retained: false }));
  await store.commitRevision(commit(body({ devices: [writesOf(`id-${name}`, { moduleSet, put })] }), `import ${name}`));
}

async function putDefinition(store: GraphStore, name: string, value: string): Promise<void> {
  const parameters = { type: "object", required: ["port", "mtu"], properties: { port: {}, mtu: { type: "integer" } } };
  const rules = [{ path: "/lab:ports/port[name='${params.port}']/mtu", value }];
  const text = canonicalJson({ kind: "definition", name, version: "1", parameters, rules });
  const definitions = [{ name, version: "1", document: await store.documents.put(text) }];
  await store.commitRevision(commit(body({ definitions }), name));
}

test("writes merged documents, lists the other devices, warns of drift and replaces no file", async () => {
  const api = await openDiscoveringApi();
  const out = testFolder();
  for (const name of ["r1", "r2"]) await importRouter(api.store, name);
  await importDevice(api.store, { id: "d1", name: "other" });
  await api.store.putDevice({ device: deviceRecord("d2", { name: "new" }), actor: "tester", key: "new" });
  await api.store.recordCondition({
    ...{ subject: { kind: "device", id: "id-r2" }, type: "InSync", status: "false", revision: 2 },
    ...{ reason: "Compared", message: "differs", path: undefined, observation: undefined },
  });
  const first = await api.cli("discover", "*", "--kind", "interface", "--share-ports", "--out", out);
  expect(first.code, first.err).toBe(0);
  expect(first.out).toMatch(/new: not imported yet[^]*other: the device's managed modules are of no model family/u);
  expect(first.out).toContain("Warning: drift on r2.");
  expect(first.out).toContain("Discovered 2 objects on 4 devices as 1 service; 2 skipped.");
  expect(await readFile(join(out, "shared/interface.yaml"), "utf8")).toBe(
    "kind: Interface\nname: interface-eth0\ntargets: [r1, r2]\nonRemove: delete-object\nspec:\n  name: eth0\n  enabled: true\n  mtu: 9000\n",
  );

  await writeFile(join(out, "shared/interface.yaml"), "edited");
  const second = await api.cli("discover", "r*", "--share-ports", "--out", out, "--json");
  expect([second.code, JSON.parse(second.err)]).toMatchObject([1, { code: "file-exists" }]);
  expect(await readdir(join(out, "shared"))).toEqual(["interface.yaml"]);
  expect(await readFile(join(out, "shared/interface.yaml"), "utf8")).toBe("edited");
});

test("finds instances of a stored definition, and refuses what it cannot look for", async () => {
  const api = await openDiscoveringApi();
  const out = testFolder();
  await importDevice(api.store, { id: "d1", name: "r1" }, { "lab:ports": { port: [{ name: "a/1", mtu: 9000 }] } });
  await putDefinition(api.store, "mtu", "${params.mtu}");
  await putDefinition(api.store, "computed", "${params.mtu + 14}");
  const found = await api.cli("discover", "r1", "--definition", "mtu", "--out", out, "--json");
  expect(JSON.parse(found.out)).toEqual({
    devices: ["r1"],
    files: [
      {
        path: join(out, "devices/r1-mtu.yaml"),
        services: [{ service: "mtu-a-1-r1", kind: "mtu", name: "a/1", targets: ["r1"] }],
      },
    ],
    submissions: [out],
    matches: [],
    skipped: [],
    unreadFields: [],
    drifted: [],
    counts: [{ kind: "mtu", portable: 1, native: 0, unread: 0, owned: 0 }],
    shares: [],
  } satisfies DiscoveryReport);
  expect(await readFile(join(out, "devices/r1-mtu.yaml"), "utf8")).toContain("parameters:\n  port: a/1\n  mtu: 9000\n");
  for (const [code, ...args] of [
    ["not-invertible", "r1", "--definition", "computed"],
    ["unknown-definition", "r1", "--definition", "none"],
    ["bad-request", "r1", "--kind", "Interfaces"],
    ["unknown-device", "r9"],
  ])
    expect(JSON.parse((await api.cli("discover", ...args, "--out", out, "--json")).err)).toMatchObject({ code });
});

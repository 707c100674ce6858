/** `tenure mcp` with the SDK's client, and the server's rules for agents. */
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Client, InMemoryTransport } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { createApiClient } from "../../client/api-client.ts";
import { serveAgent } from "../../client/mcp/server.ts";
import {
  type Site,
  exampleModules,
  mtuOn,
  mtuPath,
  mtuService,
  startSite,
  writesTo,
} from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

let site: Site;
let api;
let device;
const client = new Client({ name: "test", version: "1" });
beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
  [device] = await site.imported(["a1"]);
  api = createApiClient({ dataFolder: site.folder, actor: "anna", agent: "helper", environment: {} });
  const [near, far] = InMemoryTransport.createLinkedPair();
  serveAgent(api, { transport: far });
  await client.connect(near);
});
afterAll(() => client.close().finally(() => site.stop()));

const call = async (name, input) => (await client.callTool({ name, arguments: input })).structuredContent;
const propose = (change, more?) => call("propose", { change, comment: "ticket 7", ...more });
const put = (document) => propose({ kind: "put", documents: JSON.stringify(document) });
const revision = async () => (await site.api.get("/health")).revision;
const cli = async (...words) => (await runInProcess(words, { TENURE_HOME: site.folder, TENURE_ACTOR: "ben" })).out;

test("a proposal can ask for a window", async () => {
  const change = { kind: "put", documents: "{kind: pool, name: later, range: {from: 21, to: 29}}" };
  const { data } = await propose(change, { at: "+2h", until: "+3h" });
  const { at, until } = (await site.plan(data.plan)).requestedWindow;
  expect(Math.round((Date.parse(until) - Date.parse(at)) / 60_000)).toBe(60);
  await cli("plan", "cancel", data.plan);
});

test("a proposal waits for a person, and is marked wherever it appears", async () => {
  const documents = mtuService({ name: "jumbo", definition: "mtu", mtu: 9000, targets: ["a1"] });
  const { data } = await propose({ kind: "put", documents });
  expect(data).toMatchObject({ state: "waiting", author: "anna", agent: "helper" });
  const { plan, digest } = await site.plan(data.plan);
  expect(JSON.stringify([data, await call("list", { kind: "open-plans" })])).not.toContain(digest);
  const approval = api.call("POST /v1/plans/:plan/approve", { params: { plan }, body: { digest } });
  expect(await site.refusal(approval)).toMatchObject({ code: "forbidden" });
  expect(writesTo(device)).toEqual([]);
  for (const words of [
    ["plan", "show", plan],
    ["plan", "list"],
    ["audit", "--action", "plan.waiting"],
  ])
    expect(await cli(...words)).toContain("anna (agent helper)");

  const refreshed = JSON.parse(await cli("plan", "refresh", plan, "--json"));
  expect(await site.apply(refreshed)).toMatchObject({ state: "applied", agent: "helper" });
  expect(mtuOn(device)).toBe("9000");
  expect(await cli("history")).toContain("(agent helper), approved by");
  expect(await cli("changes", "--since", "-1h")).toContain("anna (agent helper)");
  expect((await call("explain", { device: "a1", path: mtuPath() })).data).toMatchObject({
    rows: [{ owners: ["jumbo"], agent: "helper" }],
    history: [{ agent: "helper", item: { value: { text: "9000" } } }],
  });
  expect((await call("impact", { device: "a1", path: mtuPath() })).data.breaks).toEqual(["jumbo"]);
  expect((await call("show", { kind: "service", name: "jumbo" })).data.parameters.mtu).toBe(9000);
  expect((await propose({ kind: "put", documents })).error.message).toContain("no plan was made");
  const override = await propose({ kind: "set", devices: "a1", path: mtuPath(), value: "1400" });
  expect(override.data.warningDetails[0].details[0]).toContain("mtu 9000 of service jumbo");
});

test.each([
  { kind: "definition", name: "contact", version: "1", rules: [{ path: "/system/contact", value: "noc" }] },
  { kind: "compliance", name: "large", devices: "*", path: "/interfaces/interface/mtu", condition: "value > 1" },
])("a $kind document changes no device and still waits", async (document) => {
  const before = await revision();
  expect(await put(document)).toMatchObject({ data: { state: "waiting", operations: 0, agent: "helper" } });
  expect(await revision()).toBe(before);
});

test("the server takes no option from an agent that avoids a safeguard", async () => {
  for (const option of [{ mode: "record" }, { managementPath: "allow" }, { commit: { id: "0".repeat(40) } }]) {
    const body = { change: { kind: "remove", service: "jumbo" }, ...option };
    expect(await site.refusal(api.call("POST /v1/agent-plans", { body }))).toMatchObject({ code: "bad-request" });
  }
});

test("no secret reference is read for an agent", async () => {
  const program = join(site.folder, "print-secret");
  writeFileSync(program, '#!/bin/sh\n: > "$0.ran"\necho long-enough\n', { mode: 0o700 });
  const [path, value] = ["/system/management/shared-secret", { secretRef: `command:${program}` }];
  const definition = { kind: "definition", name: "key", version: "1", rules: [{ path, value }] };
  await site.submit(JSON.stringify(definition), { mode: "record" });
  const documents = JSON.stringify({ kind: "service", name: "key", definition: "key", targets: ["a1"] });
  const change = { kind: "edit", devices: ["a1"], edit: { kind: "set", path, ...value } };
  for (const { error } of [
    await put({ ...definition, name: "unused" }),
    await propose({ kind: "put", documents }),
    await site.submitted(await api.call("POST /v1/agent-plans", { body: { change } })),
  ])
    expect(error.message).toContain("a person must submit it");
  expect(existsSync(`${program}.ran`)).toBe(false);
  await site.put(documents);
  expect(existsSync(`${program}.ran`)).toBe(true);
});

test("device text is data, and secrets are left out", async () => {
  const contact = 'call "noc"\nat night\u202e';
  const text = 'module box { namespace "urn:box"; prefix b; container box { leaf api-password { type string; } } }';
  await site.imported(["c1"], {
    modules: [...exampleModules(), { name: "box.yang", text }],
    initialConfigXml: `<system xmlns="urn:tenure:demo:system"><contact>${contact}</contact>
      <management><shared-secret>night-sesame</shared-secret></management></system>
      <box xmlns="urn:box"><api-password>night-sesame</api-password></box>`,
  });
  const rules = [{ path: "/box/api-password", value: "${params.word}" }];
  const parameters = { type: "object", properties: { word: {} } };
  const definition = JSON.stringify({ kind: "definition", name: "literal", version: "1", parameters, rules });
  const service = (word) =>
    `{kind: service, name: box, definition: literal, targets: [c1], parameters: {word: ${word}}}`;
  const word = join(site.folder, "word");
  writeFileSync(word, "old-sesame", { mode: 0o600 });
  await site.submit(`${definition}\n---\n${service(`{secretRef: "file:${word}"}`)}`, { mode: "record" });
  expect(await cli("blame", "c1")).toMatch(/api-password.*secret/u);
  expect((await call("search", { text: "night" })).data.rows).toMatchObject([{ device: "c1", text: contact }]);
  for (const result of [
    await call("explain", { device: "c1" }),
    await call("explain", { device: "c1", path: "/box/api-password" }),
    await call("query", { devices: "c1", path: "/system" }),
    await call("running", { device: "c1", show: "text", limit: 200 }),
    await call("running", { device: "c1", show: "diff", limit: 200 }),
    await call("running", { device: "c1", show: "diff", from: "desired", limit: 200 }),
    await call("show", { kind: "definition", name: "literal" }),
    await call("list", { kind: "plans" }),
    await call("show", { kind: "service", name: "box" }),
    await call("show", { kind: "device", name: "c1" }),
  ])
    expect(JSON.stringify(result.data)).not.toMatch(/sesame|device-login/u);
  const refused = JSON.stringify(await propose({ kind: "put", documents: service("new-sesame") }));
  expect(refused).toContain("a literal is refused");
  expect(refused).not.toContain("sesame");
});

test.each([undefined, "a1", "*1"])("a page of the plans of %s has the total of all pages", async (device) => {
  const all = (await api.call("GET /v1/plans", { query: { device } })).reverse();
  const expected = { offset: 1, total: all.length, rows: [{ plan: all[1].plan }] };
  const page = { offset: 1, limit: 1 };
  expect((await call("list", { kind: "plans", devices: device, ...page })).data).toMatchObject(expected);
});

test("results say what was not read, checked or shown", async () => {
  const [, dead] = await site.imported(["dd1", "dd2"]);
  await site.add({ name: "d3", address: `127.0.0.1:${(await site.start("d3")).port}` });
  const query = { devices: "d*", path: "/interfaces/interface/name", limit: 3 };
  const first = await call("query", query);
  expect(first.cut).toEqual([{ at: "/rows", shown: 3, total: 4 }]);
  expect(first.unknown.join()).toContain("Rows may be missing");
  expect((await call("query", { ...query, cursor: first.next })).data.rows).toHaveLength(1);
  expect((await call("compliance", {})).unknown).toContain("No rule was evaluated on any device.");

  await dead.stop();
  const change = { kind: "set", devices: "dd*", path: mtuPath(), value: "1600" };
  expect((await propose(change, { policy: "per-device" })).unknown.join()).toContain("were not read");
});

test("an agent reads versions, audits the last read, and proposes a fix that waits", async () => {
  await site.imported(["b1"]);
  const fix = { definition: "sized", parameters: { mtu: 9100 } };
  const rule = { kind: "compliance", name: "big", devices: "b1", path: mtuPath(), condition: "value == 9100", fix };
  const rules = [{ path: mtuPath(), value: "${params.mtu}" }];
  const documents = [
    { ...rule, required: true },
    { kind: "definition", name: "sized", version: "1", rules },
  ];
  const put = await propose({ kind: "put", documents: documents.map((each) => JSON.stringify(each)).join("\n---\n") });
  await site.apply(await site.plan(put.data.plan));
  const report = await call("compliance", { devices: "b1", rule: "big", running: true });
  expect(report.data).toMatchObject({ oldestRead: { device: "b1" }, rows: [{ result: "fail", version: 1 }] });
  const { data } = await propose({ kind: "fix", rule: "big", running: true });
  expect(data).toMatchObject({ state: "waiting", agent: "helper", devices: ["b1"] });
  await site.apply(await site.plan(data.plan));

  const read = async (show) => (await call("running", { device: "b1", show, limit: 200 })).data.rows;
  expect(await read("versions")).toMatchObject([{ version: 2, author: { plan: data.plan } }, { version: 1 }]);
  expect(await read("diff")).toContainEqual(expect.stringMatching(/^\+.*mtu 9100/u));
  expect(await read("text")).toContainEqual(expect.stringContaining("mtu 9100"));
  const found = await call("query", { devices: "b1", path: mtuPath(), running: true });
  expect(found.data.rows).toMatchObject([{ value: 9100, owners: ["fix-big-b1"] }]);
  expect((await call("search", { text: "9100", running: true })).data.total).toBe(1);
});

test("an agent gives each device its own text in one plan", async () => {
  await site.imported(["end1", "end2"]);
  const mtu = (value) => `interfaces: {interface: [{name: eth0, mtu: ${value}}]}`;
  const also = [{ devices: "end2", configuration: mtu(9014) }];
  const { data } = await propose({ kind: "load", devices: "end1", configuration: mtu(9000), also });
  expect(JSON.stringify(data.rows)).toMatch(/end1.*9000.*end2.*9014/u);
});

test("the command serves the tools on standard input and output", async () => {
  const own = new Client({ name: "test", version: "1" });
  const args = [join(import.meta.dirname, "../../bin/tenure"), "mcp"];
  onTestFinished(() => own.close());
  await own.connect(new StdioClientTransport({ command: process.execPath, args, env: { TENURE_HOME: site.folder } }));
  const { tools } = await own.listTools();
  expect(tools).toHaveLength(10);
  expect(tools.filter(({ annotations }) => !annotations.readOnlyHint)).toMatchObject([{ name: "propose" }]);
  const change = { kind: "put", documents: "{kind: pool, name: more, range: {from: 11, to: 19}}" };
  expect(await own.callTool({ name: "propose", arguments: { change, comment: "why" } })).toMatchObject({
    structuredContent: { data: { state: "waiting", agent: "mcp" } },
  });
});

test("an agent takes a snapshot of state, and learns what it does not tell", async () => {
  const taken = await call("state", { devices: ["a1"] });
  expect(taken.data.notRead).toContainEqual({ device: "a1", table: "ospf", problem: "no supported state model" });
  const { data, unknown } = await call("state", { devices: ["a1"], since: taken.data.snapshot });
  expect(data).toMatchObject({ rows: [], from: taken.data.snapshot });
  expect(unknown).toEqual([expect.stringContaining("not read")]);
});

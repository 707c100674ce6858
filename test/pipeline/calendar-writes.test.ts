/** Every way of starting a write waits for a freeze. Retries and drift plans are in calendars.test.ts. */
import { Client, InMemoryTransport } from "@modelcontextprotocol/client";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { createApiClient } from "../../client/api-client.ts";
import { serveAgent } from "../../client/mcp/server.ts";
import type { SyncReport } from "../../contract/api/sources/views.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { startingConfig } from "../../simulator/shell/starting-config.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { type CalendarSite, FREEZE, startCalendarSite, weekly } from "../support/calendar-site.ts";
import { commandLine } from "../support/cli/lab.ts";
import { ruled } from "../support/directory-lab.ts";
import { eventually } from "../support/eventually.ts";
import { addUsers } from "../support/forge/ci-site.ts";
import { type Netbox, startNetbox } from "../support/netbox/one-device.ts";
import { LOGIN, interfaceXml, mtuPath, writesTo } from "../support/pipeline-site.ts";
import { setClock } from "../support/shifted-clock.ts";

let netbox: Netbox;
let site: CalendarSite;
let device: Simulator;
let cli: ReturnType<typeof commandLine>;
let applied: string;
let firstRevision: number;

const sync = async () => site.run<SyncReport>(await site.api.post("/sources/netbox/sync", {}));
const yaml = (documents: readonly object[]) => documents.map((each) => JSON.stringify(each)).join("\n---\n");

/** Version 2 of a service's definition, and a rule that a definition can fix. They change no device yet. */
function unusedDocuments() {
  const definition = (name, version, path, value) => ({ kind: "definition", name, version, rules: [{ path, value }] });
  const fix = { definition: "fixed" };
  return [
    definition("mtu", "2", mtuPath(), 1400),
    definition("fixed", "1", "/system/contact", "noc"),
    {
      kind: "compliance",
      name: "contact",
      devices: "r1",
      path: "/system/contact",
      required: true,
      severity: "warning",
      fix,
    },
  ];
}

beforeAll(async () => {
  netbox = await startNetbox("r1", { mtu: 9000 });
  vi.stubEnv("TENURE_TEST_NETBOX", netbox.readToken);
  site = await startCalendarSite({ sources: [{ name: "netbox", url: netbox.url, token: "env:TENURE_TEST_NETBOX" }] });
  cli = commandLine(site);
  [device] = await site.imported(["r1"]);
  firstRevision = (await site.api.get("/health")).revision;
  await sync();
  applied = (await site.apply(await site.put(yaml(ruled("mtu", ["r1"], [{ path: mtuPath(), value: "${vars.mtu}" }])))))
    .plan;
  await site.apply(await site.put(yaml(unusedDocuments())));
  await site.putCalendar("frozen", { ...FREEZE, devices: ["role=leaf"] });
});
afterAll(async () => {
  vi.unstubAllEnvs();
  await site.stop();
  await netbox.close();
});

async function expectHeld({ plan }: { readonly plan: string }): Promise<void> {
  const made = await site.plan(plan);
  expect(made.operations).toBeGreaterThan(0);
  device.clearRpcs();
  expect(await site.approve(made)).toMatchObject({
    state: "held",
    waitsFor: expect.stringMatching(/end of the freeze on .*: audit/u),
  });
  expect(await site.refusal(site.api.post(`/plans/${plan}/apply`, {}))).toMatchObject({ code: "outside-window" });
  expect(writesTo(device)).toEqual([]);
  await site.api.post(`/plans/${plan}/cancel`, {});
}

test.for([
  ["an edit", () => "set r1 /system/contact noc"],
  ["a per-device edit", () => "set r1 /system/contact noc --policy per-device"],
  ["a removal", () => "service remove mtu"],
  ["a revert", () => `plan revert ${applied}`],
  ["a rollback, which also removes the calendar,", () => `rollback --to ${String(firstRevision)}`],
  ["a restore", () => "device restore r1 --version 1"],
  ["a compliance fix", () => "compliance --fix contact"],
  ["a service upgrade", () => "service upgrade mtu --to 2"],
  ["a device test", () => "device test r1"],
] as const)("%s is held", async ([, command]) => {
  await expectHeld(await cli.plan(command()));
});

test("the plan of an agent is held, and the agent cannot grant an exception", async () => {
  const api = createApiClient({ dataFolder: site.folder, actor: "olga", agent: "helper", environment: {} });
  const [near, far] = InMemoryTransport.createLinkedPair();
  const client = new Client({ name: "test", version: "1" });
  serveAgent(api, { transport: far });
  await client.connect(near);
  onTestFinished(() => client.close());
  const change = { kind: "set", devices: "r1", path: "/system/contact", value: "agent" };
  const { structuredContent } = await client.callTool({ name: "propose", arguments: { change, comment: "ticket 7" } });
  const { plan } = structuredContent.data;
  const exception = api.call("POST /v1/plans/:plan/except", { params: { plan }, body: { reason: "outage" } });
  expect(await site.refusal(exception)).toMatchObject({ code: "forbidden" });
  const labels = api.call("POST /v1/devices/:device/metadata", {
    params: { device: "r1" },
    body: { labels: { role: "x" } },
  });
  expect(await site.refusal(labels)).toMatchObject({ code: "forbidden" });
  await expectHeld({ plan });
});

test("a port test is held, and a rename cannot take its switch out of the calendar", async () => {
  const shell = await ShellSimulator.start({
    platform: "ios",
    release: "ios-15",
    config: startingConfig("ios-15"),
    user: LOGIN,
  });
  site.atEnd(() => shell.stop());
  await cli.add("sw", shell.port, { username: LOGIN.name, password: LOGIN.password }, "--provider cli");
  await site.putCalendar("sw", FREEZE);
  expect(await site.refusal(site.api.post("/devices/sw/name", { name: "sw2" }))).toMatchObject({
    code: "device-in-use",
    message: expect.stringContaining("calendar sw"),
  });
  await expectHeld(await cli.plan("device test sw --port Gi1/0/8"));
  expect(shell.log.filter((line) => line.startsWith("configure"))).toEqual([]);
});

test("a device test saves and restores after its window has closed", async () => {
  await site.moveTo("2030-01-05T12:00Z");
  const [tested] = await site.imported(["t"], { offer: { confirmedCommit: "none", startup: "offered" } });
  await site.putCalendar("t", weekly("sat", "12:00", "1h"));
  const plan = await cli.plan("device test t --timer 300");
  tested.setFaults([{ id: "hold", operation: "commit", occurrence: 1, action: { kind: "hold", when: "after" } }]);
  setClock("2030-01-05T12:59:00Z");
  await site.approve(plan);
  await eventually("the write", () => tested.heldBy("hold") || undefined);
  setClock("2030-01-05T13:00:01Z");
  tested.setFaults([]);
  const { state, outcomes } = await site.waitForPlan(plan.plan);
  expect(outcomes[0]?.test?.steps).toContainEqual(expect.objectContaining({ step: "save", verdict: "passed" }));
  expect([state, tested.configXml("startup")]).toEqual(["applied", tested.configXml("running")]);
});

test("a sync holds a label that the calendar uses, and its plan is held", async () => {
  await netbox.setRole("spine");
  await netbox.setContext({ mtu: 8000 });
  const report = await sync();
  expect(JSON.stringify(report)).toContain("is held, because calendar frozen uses it");
  await expectHeld(report.plan!);
});

test("the refresh of an outdated service is held, and so is the refresh of its plan", async () => {
  const plan = await cli.plan("service refresh --all");
  await expectHeld(plan);
  await expectHeld(await cli.plan(`plan refresh ${plan.plan}`));
});

test("a decommission is not held, because it contacts no device", async () => {
  const [frozen] = await site.imported(["old"]);
  await site.apply(await site.put(yaml(ruled("old", ["old"], [{ path: mtuPath(), value: 9000 }]))));
  await site.putCalendar("old", FREEZE);
  frozen.clearRpcs();
  expect((await site.apply(await cli.plan("device decommission old"))).state).toBe("applied");
  expect(writesTo(frozen)).toEqual([]);
});

test("the repair of drift is held, and only an admin can release it by a label", async () => {
  device.edit(interfaceXml("eth1", "<mtu>1400</mtu>"));
  const repair = await site.createPlan({ devices: ["r1"], direction: "enforce" });
  await site.approve(repair);
  const { run, json } = await addUsers(site, { alice: ["admin"], bob: ["operator", "approver"] });
  const refused = await run("bob", ["device", "set", "r1", "--label", "role=spine"]);
  expect(refused.err).toContain("would take r1 out of calendar frozen, which needs the role admin");
  expect(await json("bob", "plan", "show", repair.plan)).toMatchObject({ state: "held" });
  await json("alice", "device", "set", "r1", "--label", "role=spine");
  await eventually("the repair", () => writesTo(device).includes("commit") || undefined);
});

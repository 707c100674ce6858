/** From NetBox to a device. The tests are one story. They use NetBox while `scripts/start-netbox` runs, else its mock. */
import { createHmac } from "node:crypto";
import { once } from "node:events";
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { Client, Connection } from "@temporalio/client";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import type { SourceDetail, SyncReport } from "../../../contract/api/sources/views.ts";
import { FailureType } from "../../../contract/failure.ts";
import { type Simulator, startSimulator } from "../../../simulator/simulator.ts";
import { decryptedHistory, payloadText } from "../../support/decrypted-history.ts";
import { codecOf } from "../../support/keyed-client.ts";
import { eventually } from "../../support/eventually.ts";
import { type NetboxLab, SECRETS, realNetbox, startNetboxLab, unique } from "../../support/netbox/lab.ts";
import { LOGIN, type Site, TWO_PORTS, exampleModules, startSite } from "../../support/pipeline-site.ts";
import { runInProcess } from "../../support/run-cli.ts";
import { storedBytes } from "../../support/stored-bytes.ts";

const SITE = unique("lab");
const HOOK_SECRET = "shared with NetBox";
let netbox: NetboxLab;
let site: Site;
let sw1: Simulator;

beforeAll(async () => {
  netbox = await startNetboxLab(realNetbox, SITE);
  sw1 = await startSimulator({ name: "sw1", modules: exampleModules(), users: [LOGIN], initialConfigXml: TWO_PORTS });
  const credentials = await netbox.secretFile(
    "login",
    JSON.stringify({ username: LOGIN.name, password: LOGIN.password }),
  );
  const newDevices = { credentials, provider: "netconf", port: sw1.port, acceptNewHostKey: true };
  const webhook = { secret: await netbox.secretFile("hook", HOOK_SECRET), debounce: 1 };
  const empty = { ...netbox.source, name: "empty", filters: { name: "no-such-device" }, every: "1h" };
  await netbox.update("dcim/devices", netbox.ids.sw1, { status: "offline" });
  site = await startSite({
    engine: "temporal",
    config: { sources: [{ ...netbox.source, networks: ["127.0.0.0/8"], newDevices, webhook }, empty] },
  });
}, 240_000);

afterAll(async () => {
  await site.stop();
  await Promise.all([sw1.stop(), netbox.close()]);
});

const tenure = (...words: string[]) => runInProcess(words, { TENURE_HOME: site.folder });
const show = (name = "netbox"): Promise<SourceDetail> => site.api.get(`/sources/${name}`);
const sync = async (body: object = {}): Promise<SyncReport> =>
  site.run(await site.api.post("/sources/netbox/sync", body));
const setVlan = (vlan: keyof NetboxLab["ids"]["vlans"]) =>
  netbox.update("dcim/interfaces", netbox.ids.eth0, { mode: "access", untagged_vlan: netbox.ids.vlans[vlan] });
const accessVlan = (): string | undefined => /<access-vlan[^>]*>(\d+)/u.exec(sw1.configXml("running"))?.[1];
const waiting = async (): Promise<readonly string[]> =>
  (await site.api.get<readonly PlanSummary[]>("/plans"))
    .filter(({ state }) => state === "waiting")
    .map(({ plan }) => plan);

test("the sync at the start contacts no inactive device, and a schedule cannot accept an empty result", async () => {
  const { notes } = await eventually("the sync at the start", () =>
    show().then((each) => (each.lastSuccess ? each : undefined)),
  );
  expect(notes).toMatchObject([
    { device: "sw1", kind: "inactive" },
    { device: "sw2", kind: "inactive" },
  ]);
  expect(sw1.rpcs()).toEqual([]);
  const attempt = await eventually("the scheduled sync", async () => (await show("empty")).lastAttempt);
  expect(attempt).toMatchObject({ trigger: "schedule", error: { code: "source-drop" } });
});

test("an admin's sync adds the active device, and the example configures its ports", async () => {
  await netbox.update("dcim/devices", netbox.ids.sw1, { status: "active" });
  expect((await tenure("source", "sync", "netbox", "--preview")).out).toContain("Preview: 1 to add");
  expect(sw1.rpcs()).toEqual([]);
  const added = await tenure("source", "sync", "netbox");
  expect(added.out).toMatch(/\+ sw1: address 127.0.0.1.*Not imported \(secret\): snmp.community on sw1.*1 added/su);
  await site.importOf("sw1");
  await site.api.post("/devices/sw1/metadata", { labels: { team: "campus" } });
  await site.apply(await site.put(readFileSync("examples/netbox/switch-ports.yaml", "utf8")));
  expect(accessVlan()).toBe("10");
  expect(await sync()).toMatchObject({ devices: [], services: [] });
});

test("a port's new VLAN reaches the device through one plan that names the port", async () => {
  await setVlan("voice");
  expect(await sync({ preview: true })).toMatchObject({ services: ["switch-ports"] });
  expect(await waiting()).toEqual([]);
  const first = await sync();
  expect(first.devices).toEqual([
    { device: "sw1", action: "update", changes: ["interface eth0: untagged_vlan 10 -> 30", "VLAN 30 added"] },
  ]);
  const plan = first.plan?.plan ?? "";
  expect((await sync()).plan).toEqual({ plan, state: "waiting", action: "kept" });
  expect(await waiting()).toEqual([plan]);

  const link = `NetBox interface eth0 ${netbox.source.url}/dcim/interfaces/${String(netbox.ids.eth0)}/`;
  const { out } = await tenure("plan", "show", plan);
  expect(out.split("\n").find((line) => line.includes("access-vlan 10 -> 30"))).toContain(link);
  expect(out).toMatch(/\+ +vlan 30 name "voice" +\(NetBox VLAN 30 http/u);
  expect(JSON.stringify(await site.api.get(`/plans/${plan}/review`))).toContain(link);
  expect((await site.apply(await site.plan(plan))).state).toBe("applied");
  expect(accessVlan()).toBe("30");
  expect((await site.show("sw1")).labels).toMatchObject({ team: "campus", site: SITE });
});

test("a plan is replaced when NetBox changes again, withdrawn when it changes back, and stays rejected", async () => {
  await setVlan("office");
  const first = (await sync()).plan?.plan;
  await setVlan("guests");
  const second = await sync();
  expect([second.withdrawn, await waiting()]).toEqual([first, [second.plan?.plan]]);
  await setVlan("voice");
  expect([(await sync()).withdrawn, await waiting()]).toEqual([second.plan?.plan, []]);
  await setVlan("office");
  const plan = (await sync()).plan?.plan ?? "";
  await site.api.post(`/plans/${plan}/reject`, { comment: "not now" });
  expect((await sync()).plan).toEqual({ plan, state: "rejected", action: "declined" });
});

test("the next sync opens the plan that a crash prevented", async () => {
  // The inventory is updated and the plan's id is stored, but its workflow has not started.
  const file = join(site.folder, "sources", "netbox.json");
  const state = JSON.parse(readFileSync(file, "utf8"));
  writeFileSync(
    file,
    JSON.stringify({ ...state, plan: { ...state.plan, submission: "s-aaaaaaaa", plan: "p-aaaaaaaa" } }),
  );
  const report = await sync();
  expect(report).toMatchObject({ devices: [], plan: { action: "opened" } });
  await site.apply(await site.plan(report.plan?.plan ?? ""));
  expect(accessVlan()).toBe("10");
});

test("a failed read and an unconfirmed drop change nothing", async () => {
  const snapshot = await site.api.get("/sources/netbox/snapshot");
  netbox.tap.before = (_, response) => Boolean(response.end("<html>Sign in</html>"));
  expect(await tenure("source", "sync", "netbox")).toMatchObject({
    code: 1,
    err: expect.stringContaining("HTML page"),
  });
  netbox.tap.before = undefined;
  netbox.tap.rewrite = (_, reply) => Object.assign(reply, { count: 0, results: [] });
  const refused = await tenure("source", "sync", "netbox", "--confirm", "0".repeat(16));
  expect(refused.err).toContain("0 devices instead of 2");
  expect(await site.api.get("/sources/netbox/snapshot")).toEqual(snapshot);
  expect((await tenure("source", "list")).out).toMatch(/netbox .* source-drop/u);

  const confirmed = await sync({ confirm: /--confirm (\w+)/u.exec(refused.err)?.[1] });
  expect(confirmed).toMatchObject({ devices: [], services: [], notes: [{ device: "sw1", kind: "vanished" }] });
  expect((await site.show("sw1")).labels).toMatchObject({ role: "access-switch" });
  netbox.tap.rewrite = undefined;
  expect(await sync()).toMatchObject({ devices: [], notes: [{ device: "sw2" }] });
});

test("no plan touches a device that is not active", async () => {
  await setVlan("guests");
  const { plan } = await sync();
  await netbox.update("dcim/devices", netbox.ids.sw1, { status: "offline" });
  sw1.clearRpcs();
  const report = await sync();
  expect(report).toMatchObject({ services: [], withdrawn: plan?.plan });
  expect(report.notes).toContainEqual(expect.objectContaining({ service: "switch-ports", kind: "left-out" }));
  expect(sw1.rpcs()).toEqual([]);
  await netbox.update("dcim/devices", netbox.ids.sw1, { status: "active" });
  await setVlan("office");
});

test("a changed address is followed only if the device there has the pinned host key", async () => {
  let answering = await site.start("other");
  const relay = createServer((socket) => {
    pipeline(socket, connect(answering.port, "127.0.0.1"), socket, () => undefined);
  });
  await once(relay.listen(sw1.port, "127.0.0.2"), "listening");
  site.atEnd(() => Promise.resolve(relay.close()));
  await netbox.update("ipam/ip-addresses", netbox.ids.address, { address: "127.0.0.2/8" });
  expect((await sync()).devices.at(-1)).toMatchObject({ action: "failed", error: { code: FailureType.hostKey } });
  expect((await site.show("sw1")).address).toContain("127.0.0.1");
  answering = sw1;
  expect((await sync()).devices).toMatchObject([{ action: "update" }]);
  expect((await site.show("sw1")).address).toContain("127.0.0.2");
});

test("a signed webhook for a stack member's port opens the plan, and an unsigned one is refused", async () => {
  const { address } = JSON.parse(readFileSync(join(site.folder, "api.json"), "utf8"));
  const url = `${address}/v1/sources/netbox/webhook`;
  const signature = createHmac("sha512", HOOK_SECRET).update('{"a":1}').digest("hex");
  for (const headers of [{}, { "x-hook-signature": signature }] as Record<string, string>[])
    expect((await fetch(url, { method: "POST", headers, body: '{"a": 1}' })).status).toBe(403);

  const chassis = await netbox.create("dcim/virtual-chassis", { name: SITE });
  for (const [position, id] of [netbox.ids.sw1, netbox.ids.sw2].entries())
    await netbox.update("dcim/devices", id, { virtual_chassis: chassis, vc_position: position });
  await netbox.remove("dcim/interfaces", netbox.ids.eth0);
  const port = await netbox.create("dcim/interfaces", { device: netbox.ids.sw2, name: "eth0", type: "1000base-t" });

  const hook = await netbox.create("extras/webhooks", { name: SITE, payload_url: url, secret: HOOK_SECRET });
  const action = { action_type: "webhook", action_object_type: "extras.webhook", action_object_id: hook };
  await netbox.create("extras/event-rules", {
    name: SITE,
    object_types: ["dcim.interface"],
    event_types: ["object_updated"],
    // The same for NetBox 4.0.
    type_update: true,
    ...action,
  });
  const earlier = await waiting();
  await netbox.update("dcim/interfaces", port, { mode: "access", untagged_vlan: netbox.ids.vlans.guests });
  const isNew = (id: string): boolean => !earlier.includes(id);
  const plan = await site.plan(await eventually("the plan", async () => (await waiting()).find(isNew)));
  expect(plan.author).toBe("(source netbox)");
  await site.apply(plan);
  expect(accessVlan()).toBe("20");
});

test("the snapshot is in backups and the last success in metrics, and no secret is stored", async () => {
  expect((await tenure("backup", join(site.folder, "copy"))).code).toBe(0);
  expect(readdirSync(join(site.folder, "copy/settings/sources"))).toContain("netbox.snapshot.json");
  const { address, token } = JSON.parse(readFileSync(join(site.folder, "api.json"), "utf8"));
  const metrics = await (await fetch(`${address}/metrics`, { headers: { authorization: `Bearer ${token}` } })).text();
  expect(metrics).toMatch(/^tenure_source_last_success_timestamp_seconds\{source="netbox"\} [1-9]/mu);
  expect(metrics).toContain('tenure_source_failed{source="empty"} 1');
  const files = readdirSync(site.folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const parts = files.map(({ parentPath, name }) => storedBytes(join(parentPath, name)).toString("latin1"));
  const temporal = new Client({ connection: Connection.lazy({ address: site.temporal.address }) });
  site.atEnd(() => temporal.connection.close());
  for await (const { workflowId, history } of temporal.workflow.list().intoHistories())
    parts.push(payloadText(decryptedHistory(codecOf(site.folder), workflowId, history)));
  const stored = [...parts, site.worker().errors()].join();
  expect(stored).toContain('{"task":"sync","source":"empty"}');
  expect(stored).toContain("192.0.2.49");
  for (const secret of Object.values(SECRETS)) expect(stored).not.toContain(secret);
});

test("a label that a role selects by follows NetBox only after a confirmation", async () => {
  const scopedRoles = [{ role: "operator", selector: "tag/managed=true" }];
  await site.api.post("/users", { name: "campus", roles: ["viewer"], scopedRoles });
  await site.api.post("/users", { name: "admin1", roles: ["admin"] });
  const { token } = await site.api.post<{ token: string }>("/tokens", { user: "admin1" });
  const { address } = JSON.parse(readFileSync(join(site.folder, "api.json"), "utf8"));
  const syncAsAdmin = (...words: string[]) =>
    runInProcess(["source", "sync", "netbox", ...words], { TENURE_URL: address, TENURE_TOKEN: token });
  // Without any tag left, the read would be a large drop.
  const spare = await netbox.create("extras/tags", { name: SITE, slug: SITE });
  await netbox.update("dcim/devices", netbox.ids.sw1, { tags: [spare] });
  const { out } = await syncAsAdmin();
  expect(out).toContain('sw1: label tag/managed "true" -> (none) is held');
  expect((await site.show("sw1")).labels).toHaveProperty(["tag/managed"]);
  await syncAsAdmin("--confirm", /--confirm (\w+)/u.exec(out)?.[1] ?? "");
  expect((await site.show("sw1")).labels).not.toHaveProperty(["tag/managed"]);
});

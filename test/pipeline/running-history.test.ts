/** Versions of running configurations, through the whole pipeline. */
import { rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseConfig } from "../../simulator/shell/config-lines.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine } from "../support/cli/lab.ts";
import { LOGIN, interfaceXml, mtuPath, startSite } from "../support/pipeline-site.ts";
import { startReceiver } from "../support/identity/webhook-receiver.ts";

const CONFIG = `hostname edge
snmp-server community first-word RO
vtp mode transparent
vlan 10
 name users
interface GigabitEthernet0/1
 description uplink
`;
let site, cli, receiver;

beforeAll(async () => {
  receiver = await startReceiver();
  const webhooks = [{ ...receiver.settings, events: ["device.changed"] }];
  site = await startSite({ skipsPauses: true, config: { webhooks } });
  site.atEnd(() => receiver.stop());
  cli = commandLine(site);
});
afterAll(() => site.stop());

const listOf = (device) => site.api.get(`/devices/${device}/running/versions`);
const versionsOf = async (device) => (await listOf(device)).rows.reverse();
const setMtu = (device, mtu) => device.edit(interfaceXml("eth0", `<mtu>${mtu}</mtu>`));
const planMtu = (device, mtu) => cli.plan(`set ${device} ${mtuPath("eth1")} ${mtu}`);

async function addSwitch(name) {
  const shell = await ShellSimulator.start({ platform: "ios", config: CONFIG, user: LOGIN });
  site.atEnd(() => shell.stop());
  const state = { edit: "09:00:00 UTC Mon Jan 7 2030" };
  shell.fault = (line, run) =>
    line === "show running-config" ? run().replace(/(?<=change at ).*/u, state.edit) : run();
  await cli.add(name, shell.port, { username: LOGIN.name, password: LOGIN.password });
  const edit = (from, to, stamp = state.edit) => {
    shell.device.running = parseConfig(shell.device.text().replace(from, to));
    state.edit = stamp;
  };
  return { shell, edit };
}

test("each read that differs is a version, and a plan is named only for its own state", async () => {
  const [device] = await site.imported(["reads"]);
  await site.drift(["reads"]);
  setMtu(device, 1600);
  await site.drift(["reads"]);
  await site.drift(["reads"]);
  const { readAt } = await listOf("reads");
  setMtu(device, 1700);
  const plan = await planMtu("reads", 9000);
  await site.apply(plan);
  await site.drift(["reads"]);
  const versions = await versionsOf("reads");
  expect(versions).toMatchObject([
    { version: 1, source: "import", author: { kind: "unknown" } },
    { version: 2, source: "drift-check", author: { kind: "unknown" }, added: 1, removed: 0 },
    { version: 3, source: "plan", author: { kind: "unknown" }, added: 1, removed: 1, since: readAt },
    { version: 4, source: "apply", author: { kind: "plan", plan: plan.plan, user: "operator1" }, added: 1 },
  ]);
  const events = await site.api.get("/audit", { action: "device.changed", subject: "reads" });
  expect(events.map(({ version }) => version).reverse()).toEqual(versions);
  const { data } = (await receiver.accepted(4)).find((event) => event.data.version === "4");
  expect(data).toMatchObject({ device: "reads", authorKind: "plan", author: "operator1", plan: plan.plan, added: "1" });
  expect(await cli.ok("history reads --from 1 --to 3")).toMatch(/^\+ +mtu 1700$/mu);
  expect(await cli.ok(`show reads --running --at ${versions[1].time} --as xml`)).toContain("<mtu>1600</mtu>");
  expect(await cli.ok(`show reads ${mtuPath()} --version 3 --as json`)).toContain("1700");
  const refusals = await Promise.all(
    [{ version: 5 }, { at: "2001-01-01T00:00Z" }].map((query) =>
      site.refusal(site.api.get("/devices/reads/running/config", query)),
    ),
  );
  expect(refusals).toMatchObject([{ code: "unknown-version" }, { code: "unknown-version" }]);
});

test("an undone plan gives a version for its change and one for the undo", async () => {
  const [device] = await site.imported(["undone"]);
  const checks = `checks:\n  - { check: path, path: "${mtuPath("eth1")}", condition: "value == 1" }\n`;
  const plan = await cli.plan(`set undone ${mtuPath("eth1")} 9000 --checks @ --settle 1s`, checks);
  expect(await site.apply(plan)).toMatchObject({ state: "aborted" });
  expect(device.configXml("running")).not.toContain("9000");
  expect((await versionsOf("undone")).map(({ author }) => author)).toEqual([
    { kind: "unknown" },
    { kind: "plan", plan: plan.plan, user: "operator1" },
    { kind: "plan", plan: plan.plan, user: "operator1", undo: true },
  ]);
});

test("a switch that drifted and died still shows what differed, and who edited it", async () => {
  const { shell, edit } = await addSwitch("sw1");
  edit("name users", "name guests", "10:00:00 UTC Mon Jan 7 2030 by carol");
  await site.drift(["sw1"]);
  // The device reports no new edit.
  edit("first-word", "second-word");
  await site.drift(["sw1"]);
  await shell.stop();
  await site.drift(["sw1"]);
  expect((await versionsOf("sw1")).map(({ author }) => author)).toEqual([
    { kind: "unknown" },
    { kind: "device", user: "carol" },
    { kind: "unknown" },
  ]);
  const detail = await cli.ok("device show sw1");
  expect(detail).toMatch(/^release +1\d\.\d.*$[^]*^running +version 3, last read/mu);
  const [, command] = /run: tenure (history .*)/u.exec(detail);
  const outputs = [await cli.ok(command), await cli.ok("history sw1 --patch"), await cli.ok("show sw1 --running")];
  expect(outputs[0]).toContain(" vlan 10\n- name users\n+ name guests\n");
  expect(outputs[1]).toMatch(/^\+snmp-server community secret [^]*^Version 2, between .* carol \(on the device\)$/mu);
  expect(outputs[2]).toContain("vlan 10\n name guests\n");
  expect(outputs.join()).not.toContain("-word");
  await cli.ok("device remove sw1");
  expect(await cli.ok("history sw1")).toMatch(/^2 .* carol \(on the device\) +\+1 -1$/mu);
});

test("an editor who changed nothing is not the author of a later change", async () => {
  const { edit } = await addSwitch("sw2");
  await site.drift(["sw2"]);
  edit("name users", "name users", "10:00:00 UTC Mon Jan 7 2030 by carol");
  await site.drift(["sw2"]);
  edit("name users", "name learned");
  await site.drift(["sw2"]);
  expect((await listOf("sw2")).latest).toMatchObject({ version: 2, author: { kind: "unknown" } });
});

test("a plan is not the author of its change if somebody else made it first", async () => {
  const [device] = await site.imported(["first"]);
  const plan = await planMtu("first", 9000);
  device.edit(interfaceXml("eth1", "<mtu>9000</mtu>"));
  await site.apply(plan);
  expect(device.edits()).toEqual([]);
  expect((await versionsOf("first")).map(({ author }) => author.kind)).toEqual(["unknown", "unknown"]);
});

test("versions follow a rename, and a name that is used again leads to those of the removed devices", async () => {
  const ids = [];
  for (const name of ["again1", "again2", "again3"]) {
    await site.imported([name]);
    ids.unshift((await site.show(name)).id);
    await cli.ok(`device rename ${name} again`);
    expect(await listOf("again")).toMatchObject({ device: ids[0], name: "again", rows: [{ name }] });
    await cli.ok("device remove again");
    expect((await listOf("again")).device).toBe(ids[0]);
  }
  await site.imported(["again"]);
  expect(await listOf("again")).toMatchObject({ total: 1, removedDevices: ids });
  expect((await cli.tenure("history again")).text).toContain(`run: tenure history ${ids[0]}`);
  expect(await cli.ok(`show ${ids[0]} --running`)).toContain("eth0");
});

test("the feed has each version once, in order, from any cursor", async () => {
  const devices = await site.imported(["feed1", "feed2"]);
  const { cursor: start } = await site.api.get("/running/versions", { limit: 1000 });
  for (const [at, device] of [devices[1], devices[0], devices[1]].entries()) {
    setMtu(device, 2000 + at);
    await site.drift([device.name]);
  }
  const first = await site.api.get("/running/versions", { after: start, limit: 2 });
  const rest = await site.api.get("/running/versions", { after: first.cursor });
  const names = ({ rows }) => rows.map(({ name, version }) => `${name} ${version}`);
  expect([names(first), first.more, names(rest), rest.more]).toEqual([
    ["feed2 2", "feed1 2"],
    true,
    ["feed2 3"],
    false,
  ]);
  expect(await site.api.get("/running/versions", { after: rest.cursor })).toEqual({ ...rest, rows: [] });
});

test("a version that cannot be written fails no plan, is reported, and is made by the next read", async () => {
  await site.imported(["missed"]);
  const plan = await planMtu("missed", 9000);
  const before = await listOf("missed");
  const folder = join(site.folder, "running");
  await rename(folder, `${folder}.away`);
  await writeFile(folder, "");
  expect(await site.apply(plan)).toMatchObject({ state: "applied" });
  const { running } = await site.show("missed");
  expect(running).toMatchObject({
    latest: { version: 1 },
    readAt: before.readAt,
    missed: { count: expect.any(Number) },
  });
  expect((await site.status()).alerts.map(({ code }) => code)).toContain("versions-missed");
  await rename(folder, `${folder}.file`);
  await rename(`${folder}.away`, folder);
  await site.drift(["missed"]);
  const after = await listOf("missed");
  expect(after.latest).toMatchObject({ version: 2, missed: running.missed.count, author: { plan: plan.plan } });
  expect(after.missed).toBeUndefined();
});

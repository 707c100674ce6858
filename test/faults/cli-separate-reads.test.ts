/** The lines that IOS keeps outside its running configuration and its rollback, through a server. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine, sortedConfig, summary } from "../support/cli/lab.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";

const CONFIG = `archive
 path flash:backup
vtp mode server
vlan 10
 name staff
snmp-server group OPS v3 auth
snmp-server user nms OPS v3 auth sha first-password
`;
const CHANGE = "vlan 10\n name office\nvlan 20\n name voice\nntp server 192.0.2.9";
const OPTIONS = "--provider cli --provider-option writeUntested=true";

let site, cli;
beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
  cli = commandLine(site);
});
afterAll(() => site.stop());

async function added(name, options = OPTIONS, config = CONFIG) {
  const shell = await ShellSimulator.start({ platform: "ios", release: "ios-15", config, user: LOGIN });
  site.atEnd(() => shell.stop());
  await cli.add(name, shell.port, { username: LOGIN.name, password: LOGIN.password }, options);
  return shell;
}

const refusesNtp = (line, run) => (line.startsWith("ntp") ? "% Invalid input" : run());

test("VLANs are undone after a revert, as the plan says", async () => {
  const shell = await added("reverted");
  const before = sortedConfig(shell.device.running);
  const plan = await cli.plan("load reverted @", CHANGE);
  expect(await cli.ok(`plan show ${plan.plan}`)).toContain('rollback does not cover "vlan 10", "vlan 20"');
  shell.fault = refusesNtp;
  expect(summary(await site.apply(plan))).toContain("reverted compensated");
  expect(sortedConfig(shell.device.running)).toEqual(before);
});

test("VLANs are undone after the timer ran out before the confirm", async () => {
  const shell = await added("expired");
  const before = sortedConfig(shell.device.running);
  shell.fault = (line, run) => {
    if (line.startsWith("show archive config") && shell.device.pending !== undefined) shell.device.settle("revert");
    return run();
  };
  expect(await cli.apply("load expired @", CHANGE)).toContain("expired compensated");
  expect(sortedConfig(shell.device.running)).toEqual(before);
});

test("a changed SNMPv3 password is not reported as rolled back", async () => {
  const shell = await added("rotated");
  const rotate = (password) => cli.apply("load rotated @", `snmp-server user nms OPS v3 auth sha ${password}`);
  expect(await rotate("second-password")).toContain("rotated applied");
  expect((await cli.tenure("drift rotated")).code).toBe(0);
  shell.fault = (line, run) => (line.startsWith("snmp-server user") ? `${run()}% Invalid input` : run());
  const result = await rotate("third-password");
  expect(result).toMatch(/rotated compensation-refused.*snmp-server user nms/u);
});

const USER = "snmp-server user nms OPS v3";
const NO_ARCHIVE = CONFIG.replace("archive\n path flash:backup\n", "");

test.each([
  ["known", CONFIG, "weaker algorithm MD5, DES and 3DES is not allowed for snmp user\n"],
  ["unknown", NO_ARCHIVE, "Not today\n"],
  ["silent", CONFIG, ""],
])("an SNMPv3 user that keeps its algorithms is unchanged, after a refusal that is %s", async (name, config, reply) => {
  const shell = await added(name, OPTIONS, config);
  shell.fault = (line, run) => (line.startsWith(USER) ? reply : run());
  const result = await cli.apply(`load ${name} @`, `${USER} auth md5 second-password`);
  expect(result).toMatch(/^aborted: \w+ (?:not-applied|rolled-back)\./u);
  expect((await site.show(name)).attention).toBeUndefined();
});

test("a revert names a deleted SNMPv3 user, and restores the rest", async () => {
  const shell = await added("deleted");
  const plan = await cli.plan("load deleted @", `no ${USER}\nntp server 192.0.2.9`);
  expect(summary(await site.apply(plan))).toMatch(/^applied/u);
  const revert = await cli.plan(`plan revert ${plan.plan}`);
  expect(await cli.ok(`plan show ${revert.plan}`)).toMatch(
    /user nms .* is not corrected: .* again with its passwords/u,
  );
  expect(summary(await site.apply(revert))).toMatch(/^applied/u);
  expect(shell.device.text()).not.toContain("192.0.2.9");
  expect((await site.show("deleted")).sync.kind).toBe("drift");
  const rest = await cli.tenure("plan create --device deleted --direction enforce");
  expect(rest).toMatchObject({ code: 1, text: expect.stringContaining("again with its passwords. Nothing was sent") });
  expect(await cli.apply("load deleted @", `${USER} auth sha new-password`)).toMatch(/^applied/u);
  expect((await site.show("deleted")).sync.kind).toBe("in-sync");
});

test("an import that predates the reads leads to no delete", async () => {
  const shell = await added("old", `${OPTIONS} --provider-option skipReads=vlans,snmp-users`);
  await cli.ok("device set old --provider-option skipReads=none");
  expect((await cli.tenure("plan create --device old --direction enforce")).text).toContain("may predate that read");
  const text = `ntp server 192.0.2.9\n${shell.device.text()}`;
  expect(await cli.apply("load old @ --replace /", text)).toContain("old applied");
  expect(shell.log.filter((line) => line.startsWith("no "))).toEqual([]);
  expect((await cli.tenure("drift old")).text).toContain("vlan 10");
});

test("an import does not report lines as deleted that are only no longer read", async () => {
  const shell = await added("skipped", OPTIONS, `${CONFIG}ntp server 192.0.2.9\n`);
  await cli.ok("device set skipped --provider-option skipReads=vlans,snmp-users");
  shell.fault = (_, run) => run().replace(/ntp server 192\.0\.2\.9\r?\n/u, "");
  const [, text] = (await cli.ok("import skipped --overwrite-desired")).split("skipped: deleted nodes");
  expect(text).toMatch(/192\.0\.2\.9.*disappeared/u);
  expect(text).not.toMatch(/vlan|vtp|nms/u);
});

test("the commit class is shown as unknown while its probe is refused", async () => {
  const shell = await added("unprobed");
  shell.fault = (line, run) => (line === "show archive" ? "Command authorization failed.\n" : run());
  expect(await cli.ok("device set unprobed")).toMatch(/commit +unknown: writes are refused/u);
  shell.fault = undefined;
  expect(await cli.ok("device set unprobed")).toMatch(/commit +two-phase/u);
});

test("a device without an archive is told how to get one", async () => {
  await added("plain", OPTIONS, "hostname plain");
  expect(await cli.ok("device set plain")).toContain('"path flash:archive"');
});

/** `tenure device test --walk` on simulated switches. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { startingConfig } from "../../simulator/shell/starting-config.ts";
import { commandLine } from "../support/cli/lab.ts";
import { walk } from "../support/cli/walk-lab.ts";
import { LOGIN, type Site, startSite } from "../support/pipeline-site.ts";

let site: Site;
let cli: ReturnType<typeof commandLine>;

beforeAll(async () => {
  site = await startSite();
  cli = commandLine(site);
});
afterAll(() => site.stop());

async function added(name: string, release: "ios-15" | "eos-4.35", text: string, lab = true) {
  const platform = release === "ios-15" ? "ios" : "eos";
  const shell = await ShellSimulator.start({ platform, release, config: startingConfig(release), user: LOGIN });
  site.atEnd(() => shell.stop());
  // As containerlab writes it.
  const vars = {
    ansible_connection: "ansible.netcommon.network_cli",
    ansible_user: "admin",
    ansible_password: "admin",
  };
  const hosts = { [name]: { ansible_host: "127.0.0.1", ansible_port: shell.port } };
  const inventory = join(site.folder, "ansible-inventory.yml");
  writeFileSync(inventory, stringify({ all: { children: { [platform]: { vars, hosts } } } }));
  const options = [`managementAddress=${shell.device.management.address}`, ...(lab ? ["lab=true"] : [])];
  const settings = options.map((each) => `--provider-option ${each}`).join(" ");
  await cli.ok(
    `inventory load ${inventory} --provider cli --credentials ${site.credentials} --accept-new-host-key ${settings}`,
  );
  await cli.ok(`import ${name}`);
  const folder = join(site.folder, name);
  mkdirSync(folder);
  writeFileSync(join(folder, "a.cfg"), text);
  return { shell, folder, file: join(site.folder, `${name}.json`), start: shell.device.fullText() };
}

test("a walk without a wrong prediction is followed by the short test, and leaves management access alone", async () => {
  const text = `vlan 77
 name lab
ip access-list extended LAB
 permit tcp any any eq 22
 deny ip any any
snmp-server community planted-1 RO
interface GigabitEthernet1/0/8
 switchport access vlan 77
 description changed
line vty 0 4
 transport input none
`;
  const { shell, folder, file, start } = await added("ios", "ios-15", text);
  const walked = await walk(site, cli, "ios", folder, file);
  expect(shell.device.fullText(), walked.text).toBe(start);
  expect(walked.text).toMatch(/Test of ios: passed[^]*a\.cfg:11: it may end management access/u);
  expect(shell.log).toContain("description tenure-test");
  expect(shell.log).not.toContain("transport input none");
  expect(readFileSync(file, "utf8")).not.toContain("planted");
});

test("a wrong prediction ends the test, and does not count as a failed device test", async () => {
  const { shell, folder, file, start } = await added("eos", "eos-4.35", "interface Ethernet8\n   mtu 9000\nvlan 77\n");
  shell.fault = (line, run) => (line === "mtu 9000" ? "" : run());
  const { code, text } = await walk(site, cli, "eos", folder, file);
  expect(shell.device.fullText(), text).toBe(start);
  expect(code).toBe(1);
  expect(text).toMatch(/default +interface Ethernet8 > mtu 9000/u);
  expect(shell.log).not.toContain("description tenure-test");
  expect((await site.show("eos")).conditions.map(({ type }) => type)).not.toContain("Tested");
});

test("a line that nothing removes is named, and quarantines the device", async () => {
  const { shell, folder, file } = await added("stuck", "ios-15", "ntp server 192.0.2.77\n");
  shell.fault = (line, run) => (/^(?:no|default) /u.test(line) ? "" : run());
  const { text } = await walk(site, cli, "stuck", folder, file);
  expect(text).toMatch(/compensation-refused.*extra line "ntp server 192\.0\.2\.77"[^]*removal +no ntp server/u);
});

test("only a lab device is walked", async () => {
  const { folder } = await added("core", "ios-15", "vlan 77\n", false);
  expect((await cli.tenure(`device test core --walk ${folder}`)).text).toContain("--provider-option lab=true");

  await cli.ok("device set core --provider-option lab=true");
  const plan = await cli.plan(`device test core --walk ${folder}`);
  expect(await cli.ok(`plan show ${plan.plan}`)).toContain("Walk: 1 line from a.cfg");
  await cli.ok("device set core --remove-provider-option lab");
  expect(await site.apply(plan)).toMatchObject({ state: "stale", outcomes: [{ kind: "not-applied" }] });
});

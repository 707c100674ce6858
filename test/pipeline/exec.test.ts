/** `tenure exec` and the ping check, on simulated IOS and EOS switches. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine } from "../support/cli/lab.ts";
import { launchChromium, missingChromium, openPage } from "../support/console/browser.ts";
import { pageProblems } from "../support/console/page-check.ts";
import { describePeer } from "../support/peer-suite.ts";
import { LOGIN, type Site, startSite } from "../support/pipeline-site.ts";

const SECRET = "c0mmunity-text";
const MARKUP = "<img src=x onerror=alert(1)>";
const AT_ONCE = "--check-delay 0s --settle 0s --check-hold 0s";
const COMMON = `ip routing\nsnmp-server community ${SECRET} ro\ninterface Loopback0\n description ${MARKUP}\n`;
const CONFIGS = {
  ios: `archive\n path flash:backup\n${COMMON} ip address 192.0.2.1 255.255.255.0\nip route 198.51.100.0 255.255.255.0 192.0.2.2`,
  eos: `${COMMON} ip address 192.0.2.1/24\nip route 198.51.100.0/24 192.0.2.2`,
};

let site: Site;
let cli: ReturnType<typeof commandLine>;
const shells = new Map<string, ShellSimulator>();
const exec = (devices: string, command: string, ...more: string[]) => cli.tenure(["exec", devices, command, ...more]);

async function add(name: string, platform: keyof typeof CONFIGS): Promise<ShellSimulator> {
  const shell = await ShellSimulator.start({ platform, config: CONFIGS[platform], user: LOGIN });
  site.atEnd(() => shell.stop());
  const login = { username: LOGIN.name, password: LOGIN.password };
  await cli.add(name, shell.port, login, "--provider cli --provider-option writeUntested=true");
  shells.set(name, shell);
  return shell;
}

beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
  cli = commandLine(site);
  await add("sw1", "ios");
  await add("sw2", "ios");
  await add("leaf1", "eos");
});
afterAll(() => site.stop());

test("equal answers are printed once, also from a paused device, and the command is audited", async () => {
  await cli.ok("device pause sw2");
  const { code, out } = await exec("sw1,sw2,leaf1", "sh ver | include simulated");
  await cli.ok("device resume sw2");
  expect(out).toMatch(/^sw1, sw2:\n {2}Cisco IOS .*\n\nleaf1:\n {2}Arista vEOS, simulated\n$/u);
  expect(code).toBe(0);
  expect(shells.get("sw1")!.log.at(-1)).toBe("show version");
  const entries = await site.api.get<{ action: string }[]>("/audit");
  expect(entries.find(({ action }) => action === "device.exec")).toMatchObject({
    actor: "operator1",
    result: "ok",
    subject: "sh ver | include simulated",
    devices: "sw1,sw2,leaf1",
  });
});

test("no secret is shown", async () => {
  const { out } = await exec("sw1,leaf1", "show running-config", "--json");
  expect(out.match(/snmp-server community \(secret\)/gu)).toHaveLength(2);
  expect(out).not.toContain(SECRET);
});

test("a command that is not read-only reaches no device", async () => {
  const before = shells.get("sw1")!.log.length;
  for (const command of ["write memory", "show version | redirect flash:x", "show version\nreload"])
    expect(await exec("sw1", command)).toMatchObject({ code: 2, text: expect.stringMatching(/nothing was sent/iu) });
  expect(shells.get("sw1")!.log).toHaveLength(before);
});

test("each device fails by itself, and the audit log says so", async () => {
  await (await add("gone", "ios")).stop();
  shells.get("sw2")!.fault = (line, run) => (line.startsWith("show vtp") ? "Command authorization failed.\n" : run());
  const { code, text } = await exec("sw1,sw2,leaf1,gone", "show vtp status");
  shells.get("sw2")!.fault = undefined;
  expect(text).toMatch(/^sw1:\n {2}VTP/u);
  expect(text).toContain('error: sw2: the device refused "show vtp status": Command authorization failed.');
  expect(text).toContain("error: leaf1: the device's profile does not list");
  expect(text).toMatch(/error: gone: .*127\.0\.0\.1/u);
  expect(code).toBe(1);
  expect(await cli.ok("audit")).toContain("3 devices failed");
});

test("a device's text cannot control the terminal, or pass for another device", async () => {
  shells.get("sw2")!.fault = (line, run) => (line === "show clock" ? "a\tb\u0007\u202e\n\nsw1:\n" : run());
  const { out } = await exec("sw2", "show clock");
  shells.get("sw2")!.fault = undefined;
  expect(out).toBe("sw2:\n  a       b\\u{7}\\u{202e}\n\n  sw1:\n");
});

test.each([
  ["sw1", "ip route 198.51.100.0 255.255.255.0 192.0.2.2"],
  ["leaf1", "ip route 198.51.100.0/24 192.0.2.2"],
])("a change of %s is undone if its ping gets no reply", async (name, route) => {
  expect((await exec(name, "ping 198.51.100.7")).code).toBe(0);
  expect(await exec(name, "ping 203.0.113.7")).toMatchObject({ code: 3, out: expect.stringContaining(": no reply\n") });
  const load = `load ${name} @ --check ping=198.51.100.7 --expect-loss 198.51.100.0/24 ${AT_ONCE}`;
  expect(await cli.apply(load, "ntp server 192.0.2.9")).toMatch(/^applied/u);
  expect(await cli.apply(load, `no ${route}`)).toContain("health check failed: ping 198.51.100.7 got no reply");
  expect((await exec(name, "show running-config | include ^ip route")).out).toContain(route);
});

test("nothing is written to a device that refuses the ping", async () => {
  const shell = shells.get("sw2")!;
  shell.fault = (line, run) => (line.startsWith("ping") ? "Command authorization failed.\n" : run());
  const checks = "checks: [{ check: ping, address: 192.0.2.2, source: 192.0.2.1, settle: 0s }]";
  const plan = await cli.plan("set sw2 hostname other --checks @", checks);
  expect(await cli.ok(`plan show ${plan.plan}`)).toContain("ping 192.0.2.2 source 192.0.2.1 gets a reply");
  expect(JSON.stringify(await site.apply(plan))).toContain("health check unreadable before the change");
  shell.fault = undefined;
  expect(shell.log).not.toContain("hostname other");
});

describePeer("the console", missingChromium, () => {
  test("the device's page runs a command and a ping, and shows markup as text", async () => {
    const browser = await launchChromium();
    site.atEnd(() => browser.close());
    const problems: string[] = [];
    const page = await openPage(browser, (await site.api.post<{ url: string }>("/session/codes")).url, problems);
    await page.getByRole("button", { name: "Sign out" }).waitFor();
    await page.goto("devices/sw1");
    await page.getByRole("link", { name: "Commands" }).click();
    const submit = async (label: string, value: string): Promise<void> => {
      await page.getByLabel(label, { exact: true }).fill(value);
      await page.keyboard.press("Enter");
    };
    await submit("Command", "reload");
    await page.getByText(/nothing was sent to sw1/iu).waitFor();
    await submit("Address to ping", "203.0.113.7");
    await page.getByText("The ping got no reply.").waitFor();
    await submit("Command", "show running-config | section Loopback|snmp");
    await page.getByRole("group", { name: "Answer" }).getByText(MARKUP).waitFor();
    expect([...problems, ...(await pageProblems(page, "device-commands"))]).toEqual([]);
  });
});

/** Plans say what their access lists will do, and a policy can act on it. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine } from "../support/cli/lab.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";

const POLICY = {
  kind: "approval-policy",
  name: "security",
  author: "may-approve",
  rules: [
    { impact: ["opens-filter"], approvals: 2 },
    { impact: ["no-check"], approvals: 3 },
    { impact: ["no-check"], devices: ["sw2"], forbid: true },
  ],
};
const folder = mkdtempSync(join(tmpdir(), "tenure-policy-"));
const policy = join(folder, "approvals.yaml");
writeFileSync(policy, JSON.stringify(POLICY));
const site = await startSite({ skipsPauses: true, config: { approval: { policy } } });
afterAll(async () => {
  await site.stop();
  rmSync(folder, { recursive: true });
});
const cli = commandLine(site);

const config = (port) => `ip access-list extended GUEST
 10 permit tcp 198.51.100.0 0.0.0.255 any eq 22
 20 permit udp any any eq domain
interface GigabitEthernet0/${port}
 ip access-group GUEST in
`;
for (const port of [1, 2]) {
  const shell = await ShellSimulator.start({
    platform: "ios",
    config: `hostname sw${port}\n${config(port)}`,
    user: LOGIN,
  });
  site.atEnd(() => shell.stop());
  const login = { username: LOGIN.name, password: LOGIN.password };
  await cli.add(`sw${port}`, shell.port, login, "--provider cli --provider-option writeUntested=true");
}
const edit = (...lines) => `ip access-list extended GUEST\n${lines.map((line) => ` ${line}\n`).join("")}`;
const OPEN = edit("15 permit tcp any any eq 22");

test("an opening is told once for all devices, and needs the approvals that the policy asks for", async () => {
  const text = await cli.ok("load sw1,sw2 @", OPEN);
  expect(text).toContain(
    "Warning: sw1, sw2: access list GUEST, used by interface GigabitEthernet0/1 in, interface GigabitEthernet0/2 in\n" +
      "  now permits tcp/22 from outside 198.51.100.0/24, for example tcp 192.0.2.1:49152 > 203.0.113.1:22\n",
  );
  expect(text).toContain("disruptive, opens filter");
  expect(text).toContain("2 approvals");
  expect(text).not.toContain("not computed");
});

test("the pull request's comment shows the findings unfolded", async () => {
  const { plan } = await cli.plan("load sw1 @", OPEN);
  const markdown = await cli.ok(`plan show ${plan} --as markdown`);
  expect(markdown).toMatch(/^- sw1: access list GUEST.*\n {2}- now permits tcp\/22/mu);
  expect(markdown).toContain("opens filter");
});

test("a narrower list is disruptive, but does not open", async () => {
  const text = await cli.ok("load sw1 @", edit("no 20"));
  expect(text).toContain("no longer permits udp/53");
  expect(text).toContain("disruptive");
  expect(text).not.toMatch(/opens filter|2 approvals/u);
});

test("a policy can forbid --no-check, or ask for further approvals", async () => {
  expect(await cli.ok("load sw1 @ --no-check", edit("no 20"))).toContain("3 approvals");
  await expect(cli.ok("load sw1,sw2 @ --no-check", edit("no 20"))).rejects.toThrow(
    "approval policy security forbids a change without the state check on sw2",
  );
});

test("a line that is not modelled may open", async () => {
  const text = await cli.ok("load sw1 @", edit("30 permit ip any any dscp ef"));
  expect(text).toContain("the effect is unknown. Not modelled: permit ip any any dscp ef");
  expect(text).toContain("2 approvals");
});

test("an edit without an effect says so, and is not disruptive", async () => {
  const text = await cli.ok("load sw1 @", edit("30 deny ip any any log"));
  expect(text).toContain("access list GUEST: no effect on traffic");
  expect(text).not.toMatch(/disruptive|2 approvals|not computed/u);
});

test("many findings are counted, and shown on request", async () => {
  const { plan } = await cli.plan(
    "load sw1 @",
    edit(...[1, 2, 3, 4, 5, 6].map((each) => `3${each} permit tcp host 10.0.0.${each} any eq 800${each}`)),
  );
  const count = async (line) => (await cli.ok(line)).match(/^ {2}now permits/gmu).length;
  expect([await count(`plan show ${plan}`), await count(`plan show ${plan} --full`)]).toEqual([3, 6]);
});

test("compare --effects tells the same for two files, and keeps its exit codes", async () => {
  const old = join(folder, "old.cfg");
  writeFileSync(old, config(1));
  const compare = (text, more = "") => cli.tenure(`compare --effects --profile cisco-ios-cli @ ${old}${more}`, text);
  const opened = config(1).replace("198.51.100.0 0.0.0.255", "any");
  const { code, out } = await compare(opened, " --json");
  expect(code).toBe(3);
  expect(JSON.parse(out)).toMatchObject({
    operations: [expect.anything()],
    filters: [
      {
        name: "GUEST",
        verdict: "changed",
        permits: [{ example: { protocol: "tcp", destinationPort: 22 } }],
        denies: [],
      },
    ],
  });
  expect(await compare(config(1).replace(" 10 ", " 30 "))).toMatchObject({
    code: 3,
    out: "access list GUEST, used by interface GigabitEthernet0/1 in\n  no effect on traffic\n",
  });
  expect(await compare(config(1))).toMatchObject({ code: 0, out: "" });
});

test.each([
  ["a new entry", ["deny 10.1.0.0/16", "permit 10.0.0.0/8", "deny 10.0.0.0/8 exact-match"], "10.1.0.0/16 le 32"],
  ["a moved entry", ["deny 10.0.0.0/8 exact-match", "permit 10.0.0.0/8"], "10.0.0.0/8"],
])("compare --effects takes %s without a number at its place in the file", async (_what, rules, denied) => {
  const list = (entries) => `${entries.map((rule) => `access-list A ${rule}\n`).join("")}router rip\n network eth0\n`;
  const old = join(folder, "unnumbered.conf");
  writeFileSync(old, list(["permit 10.0.0.0/8", "deny 10.0.0.0/8 exact-match"]));
  const { code, out } = await cli.tenure(`compare --effects --json --profile frr @ ${old}`, list(rules));
  expect([code, JSON.parse(out).filters]).toMatchObject([3, [{ denies: [{ text: denied }] }]]);
  const plain = await cli.tenure(`compare --profile frr @ ${old}`, list(rules));
  expect(plain).toMatchObject({ code: 3, text: expect.stringMatching(/"op":"create"|another order/u) });
});

test.each([
  ["in its list", "", { name: "A", verdict: "changed", permits: [{ text: "udp" }] }],
  ["as unknown if a line is no command", "vlan 99999\n name x\n", { verdict: "unknown", mayOpen: true }],
])("compare --effects takes an unindented entry of a saved file %s", async (_how, more, expected) => {
  const saved = (rule) =>
    `!\ninterface Vlan1\n ip access-group A in\n${more}ip access-list extended A\n${rule}\n!\nend\n`;
  const old = join(folder, "unindented.cfg");
  writeFileSync(old, saved("deny udp any any"));
  const { out } = await cli.tenure(
    `compare --effects --json --profile cisco-ios-cli @ ${old}`,
    saved("permit udp any any"),
  );
  expect(JSON.parse(out).filters.at(-1)).toMatchObject(expected);
});

/** One standard for an IOS and an EOS switch, through a server and the simulated shells. */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { platformOf } from "../../simulator/shell/releases.ts";
import { ShellSession } from "../../simulator/shell/shell-session.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { startingConfig } from "../../simulator/shell/starting-config.ts";
import { commandLine, summary } from "../support/cli/lab.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";

const read = (path: string): string => readFileSync(new URL(`../../examples/${path}`, import.meta.url), "utf8");
const SWITCHES = [
  { name: "sw1", release: "ios-xe-17", port: "GigabitEthernet1/0/5" },
  { name: "sw2", release: "eos-4.35", port: "Ethernet5" },
] as const;
const SECRETS = {
  TENURE_SECRET_COMMUNITY: "c0mmunity-text",
  TENURE_SECRET_SW1: "$9$salt$ios-hash",
  TENURE_SECRET_SW2: "$6$salt$eos-hash",
};

let site, cli;
const shells = [];
beforeAll(async () => {
  for (const [name, value] of Object.entries(SECRETS)) vi.stubEnv(name, value);
  site = await startSite({ skipsPauses: true });
  cli = commandLine(site);
  for (const { name, release, port } of SWITCHES) {
    const config = startingConfig(release, name);
    const shell = await ShellSimulator.start({ platform: platformOf(release), release, config, user: LOGIN });
    site.atEnd(() => shell.stop());
    shells.push(shell);
    const metadata = `--label role=access --var printer=${port} --var hash=env:TENURE_SECRET_${name.toUpperCase()}`;
    const login = { username: LOGIN.name, password: LOGIN.password };
    await cli.add(name, shell.port, login, `--provider cli --provider-option writeUntested=true ${metadata}`);
  }
});
afterAll(async () => {
  await site.stop();
  vi.unstubAllEnvs();
});

test("a standard is put, checked and removed on both platforms", async () => {
  const configs = () =>
    shells.map(({ device }) =>
      device
        .fullText()
        .match(/^ *[^\s!].*/gmu)
        .join("\n"),
    );
  const before = configs();
  // As an error, the rule would refuse the removal.
  const rule = read("starter/network/compliance/ntp.yaml").replace("severity: error", "severity: warning");
  await cli.apply("service put @", rule.replace(/^#.*\n/u, ""));
  expect((await cli.tenure("compliance")).text).toMatch(/two-ntp-servers.*: 2 fail/u);

  const plan = await cli.plan("service put @", read("resources/access-standard.yaml").replace(/^#.*\n/u, ""));
  const shown = await cli.ok(`plan show ${plan.plan}`);
  for (const secret of Object.values(SECRETS)) expect(shown).not.toContain(secret);
  expect(summary(await site.apply(plan))).toMatch(/^applied/u);
  const [ios, eos] = configs();
  expect(ios).toContain("username noc secret 9 $9$salt$ios-hash");
  expect(eos).toContain("username noc role network-operator secret sha512 $6$salt$eos-hash");
  for (const config of [ios, eos]) expect(config).toMatch(/community c0mmunity-text ro/iu);
  expect((await cli.tenure("compliance")).text).toMatch(/two-ntp-servers.*: 2 pass/u);
  expect((await cli.tenure("drift --all")).code).toBe(0);

  // It takes the only local user of sw1, whose logins are local.
  expect(await cli.apply("service remove access-standard --expect-loss username")).toMatch(/^applied/u);
  expect(configs()).toEqual(before);
});

test.for([0, 1])("a put does not delete the ACL that a community got out of band: switch %i", async (index) => {
  const { name } = SWITCHES[index];
  const communities = [{ name: "nms", secret: { secretRef: "env:TENURE_SECRET_COMMUNITY" } }];
  const document = JSON.stringify({ kind: "SNMP", name: `snmp-${name}`, targets: [name], spec: { communities } });
  // The second switch has the service before it drifts, so its put is a repair.
  if (index === 1) await cli.apply("service put @", document);
  const repair = index === 1 ? " --all-targets" : "";
  const session = new ShellSession(shells[index].device, "other", undefined);
  for (const line of ["configure terminal", "snmp-server community c0mmunity-text ro 10", "end"]) session.run(line);
  const { code, text } = await cli.tenure(`service put @${repair}`, document);
  expect(text).toContain("got an ACL, a view or write access out of band");
  expect(text).not.toContain("c0mmunity-text");
  expect(code).not.toBe(0);
  const plan = await cli.plan(`service put @ --include-drift${repair}`, document);
  expect(summary(await site.apply(plan))).toMatch(/^applied/u);
  expect(shells[index].device.fullText()).toMatch(/community c0mmunity-text ro$/imu);
});

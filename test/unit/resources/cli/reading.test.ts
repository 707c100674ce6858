import { describe, expect, test } from "vitest";
import { findImpact } from "../../../../analysis/impact/find-impact.ts";
import { familyOf } from "../../../../resources/families.ts";
import { familyFor } from "../../../../services/resources/device-family.ts";
import { effectMessages } from "../../../../services/resources/read-change.ts";
import { startingConfig } from "../../../../simulator/shell/starting-config.ts";
import { cliModel } from "../../../support/cli/dialects.ts";
import { cliLab } from "../../../support/resources/cli-lab.ts";
import { expectRebuild } from "../../../support/resources/rebuild.ts";
import { ruleResult } from "../../../support/resources/rule-result.ts";

const TWO_SERVERS = "size(value.servers) >= 2";

test.for(["cisco-nxos-cli", "cisco-iosxr-cli", "cli-generic"])("%s has no family", async (name) => {
  const { schema, profile } = await cliModel(name);
  expect(familyFor(schema, profile)).toBeUndefined();
});

test.for([
  ["cisco-ios-cli", "ios-cli", "logging-snmp-authfail", "no-username-admin"],
  ["arista-eos-cli", "eos-cli", "no-username-admin", "logging-snmp-authfail"],
])("no single pattern decides the family of %s", async ([profile, family, own, foreign]) => {
  const roots = [...(await cliModel(profile)).schema.roots.values()];
  const without = (name: string) => roots.filter((each) => each.name !== name);
  expect(familyOf(without(own))?.name).toBe(family);
  expect(familyOf([...roots, { ...roots[0], name: foreign }])?.name).toBe(family);
  expect(familyOf(roots.filter(({ name }) => name === own))).toBeUndefined();
  for (const name of ["vlan", "username", "ntp-server", "logging-host", "snmp-server-community"])
    expect(familyOf(without(name))?.name).toBe(family);
  expect(familyOf(without("interface"))).toBeUndefined();
});

test.for([
  ["ios", "ntp server 10.0.0.1\nntp server ip time.example.net key 1 prefer", "NTP", TWO_SERVERS, "pass"],
  ["eos", "ntp server vrf M 10.0.0.1 iburst\nntp server vrf M 10.0.0.2", "NTP", TWO_SERVERS, "pass"],
  ["eos", "ntp server 10.0.0.1", "NTP", TWO_SERVERS, "fail"],
  ["ios", "ntp peer 10.0.0.1", "NTP", TWO_SERVERS, "unknown"],
  ["ios", "logging host 10.0.0.1", "Syslog", "value.severity == 'informational'", "pass"],
  ["ios", "logging host 10.0.0.1\nno logging trap", "Syslog", "size(value.servers) > 0", "unknown"],
  ["eos", "logging host 10.0.0.1 514 protocol tcp", "Syslog", "size(value.servers) > 0", "unknown"],
  ["eos", "logging host 10.0.0.1\nlogging local-interface Loopback0", "Syslog", "!has(value.sourceAddress)", "unknown"],
  ["ios", "snmp-server location x\nsnmp-server community s RW", "SNMP", "!has(value.communities)", "unknown"],
  ["ios", "snmp-server community s RO", "SNMP", "!has(value.communities)", "fail"],
  ["ios", "username bob password 7 0822", "User", "has(value.passwordHash)", "fail"],
  ["eos", "username bob privilege 15 secret sha512 x", "User", "value.role != 'admin'", "unknown"],
  ["ios", "spanning-tree mode mst\nvlan 10", "VLAN", "value.id != 20", "unknown"],
  ["ios", "spanning-tree mode mst\nvtp mode off\nvlan 10", "VLAN", "value.id != 20", "pass"],
  ["ios", "interface Vlan1\n ip address dhcp", "Interface", "size(value.ipv4) == 0", "unknown"],
  ["ios", "interface Ethernet1\n switchport access vlan 5", "Interface", "!has(value.switchport)", "unknown"],
  ["ios", "interface Ethernet1\n source template DESK", "Interface", "!has(value.switchport)", "unknown"],
  ["eos", "interface Ethernet1", "Interface", "value.switchport.vlan != 1", "fail"],
  ["ios", "spanning-tree mode mst\ninterface Ethernet1", "Interface", "!has(value.switchport)", "unknown"],
  ["ios", "interface Ethernet1", "Interface", "!has(value.switchport)", "pass"],
  ["eos", "interface Ethernet1\n ip address 10.0.0.1/30", "Interface", "!has(value.switchport)", "unknown"],
  ["eos", "router bgp 1", "BGP", "value.asn == 1", "unknown"],
] as const)("a rule on %s %j", async ([platform, config, kind, condition, expected]) => {
  const { lab } = await cliLab(platform, config);
  expect(ruleResult(lab, kind, condition)).toBe(expected);
});

test("discovery writes no document for a line that no plan can write", async () => {
  const { lab } = await cliLab("ios", "version 17.9\nvtp mode server\nhostname sw1");
  expect((await lab.discover()).proved.map(({ name }) => name)).toEqual(["hostname"]);
});

test("the discovered member of an IOS port-channel follows an edit of the port-channel", async () => {
  const trunk = " switchport trunk native vlan 20\n switchport trunk allowed vlan 10,20\n switchport mode trunk\n";
  const member = `interface GigabitEthernet0/1\n description up\n${trunk} channel-group 1 mode active`;
  const device = await cliLab("ios", `vlan 10\nvlan 20\nvlan 30\ninterface Port-channel1\n${trunk}${member}`);
  const { text, missing } = await expectRebuild(device.lab);
  expect(missing).toEqual([]);
  await device.lab.put(text);
  const edited = text.replace("vlans: [10, 20]", "vlans: [20, 30]");
  await device.commandsOf(() => device.lab.put(edited));
  expect(device.text().match(/allowed vlan .*/gu)).toEqual(["allowed vlan 20,30", "allowed vlan 20,30"]);
});

describe.for([
  ["ios", "ios-xe-17", "username bob privilege 15 secret 9 x"],
  ["eos", "eos-4.35", "username bob privilege 15 role network-admin secret sha512 x"],
] as const)("%s", ([platform, release, user]) => {
  const config = `${startingConfig(release)}${user}\n${user.replace("bob", "eve")}\n`;

  test("discovered files change nothing, and rebuild the switch as the summary says", async () => {
    const { lab } = await cliLab(
      platform,
      config.replace(/^(?:version|archive| path|vtp|spanning-tree mode)\b.*\n/gmu, ""),
    );
    const { findings, failures } = await expectRebuild(lab);
    expect(failures).toEqual([]);
    expect(findings.skipped).toEqual([]);
    const portable = findings.proved.filter(({ obstacles }) => obstacles === undefined).map(({ kind }) => kind);
    expect(new Set(portable)).toEqual(new Set(["VLAN", "LAG", "Interface", "NTP", "Syslog", "User", "SNMP"]));
    expect(findings.share.added).toEqual([]);
  });

  test.for(["allowed vlan none", "allowed vlan 10\n switchport trunk native vlan 99"])(
    "a rebuilt trunk gains no VLAN: %j",
    async (lines) => {
      const trunk = `interface Ethernet1\n switchport mode trunk\n switchport trunk ${lines}`;
      const { lab, model, text } = await cliLab(platform, trunk);
      const { rebuilt } = await expectRebuild(lab);
      expect(model.print(rebuilt.tree())).toBe(text());
    },
  );

  test("a server with an option that no field has is discovered with it", async () => {
    const { lab } = await cliLab(platform, "ntp server 10.0.0.1 key 1");
    const { proved } = await lab.discover({ kinds: ["NTP"] });
    expect(proved).toMatchObject([{ body: expect.stringContaining("10.0.0.1 key 1") }]);
  });

  test("impact names each user of a VLAN or an interface once", async () => {
    const { lab, model } = await cliLab(
      platform,
      `${config}logging source-interface Vlan99\nvlan 40\ninterface Vlan40`,
    );
    const { schema, profile } = model;
    const device = {
      desired: lab.desired,
      schema,
      family: familyFor(schema, profile),
      softReferences: [],
      roles: profile.roles,
    };
    const source = { device: () => Promise.resolve(device), targets: () => [], pause: () => Promise.resolve() };
    const usersOf = async (path: string) =>
      (await findImpact(source, { device: "r1", path })).steps.map(({ line }) => line);
    expect(await usersOf("/tenure-cli:vlan[id='40']")).toEqual(["interface Vlan40"]);
    expect(await usersOf("/tenure-cli:interface[name='Vlan99']")).toEqual([
      "logging host 198.51.100.14",
      "logging source-interface Vlan99",
    ]);
    const bundle = platform === "ios" ? "Port-channel1" : "Port-Channel1";
    expect(await usersOf(`/tenure-cli:interface[name='${bundle}']`)).toEqual([
      expect.stringMatching(/47 > channel-group/u),
      expect.stringMatching(/48 > channel-group/u),
    ]);
  });

  test("lines and kinds report each effect once", async () => {
    const { profile, read } = await cliModel(platform === "ios" ? "cisco-ios-cli" : "arista-eos-cli");
    const [port, lag] = platform === "ios" ? ["GigabitEthernet1/0/", "Port-channel1"] : ["Ethernet", "Port-Channel1"];
    const after = config
      .replace("ntp server 198.51.100.123", "ntp server 198.51.100.124")
      .replace(user, "")
      .replace(" channel-group 1 mode active\n", "")
      .replace("mode active", "mode passive")
      .replace(`interface ${port}1\n`, `interface ${port}1\n shutdown\n`);
    const messages = effectMessages(profile, read(config), read(after));
    expect(messages.filter((each) => !each.includes("VLAN")).sort()).toEqual(
      [
        `${port}1 is shut down`,
        `${lag} loses member ${port}47`,
        `LAG ${lag} changes its LACP mode from active to passive`,
        "NTP no longer uses server 198.51.100.123",
        "user bob is removed",
      ].sort(),
    );
  });
});

test("a location beside a community with an ACL has no effect, but the loss of the ACL has", async () => {
  const { profile, read } = await cliModel("cisco-ios-cli");
  const before = "snmp-server community s RO 10";
  const effectsOf = (after: string) => effectMessages(profile, read(before), read(after));
  expect(effectsOf(`${before}\nsnmp-server location x`)).toEqual([]);
  expect(effectsOf("snmp-server community s RO")).toEqual(["SNMP changes"]);
});

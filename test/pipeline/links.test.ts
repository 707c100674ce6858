/** Tenure knows the links between its devices, and refuses a plan that breaks one. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine, linesService } from "../support/cli/lab.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";

const site = await startSite({ skipsPauses: true });
afterAll(() => site.stop());
const cli = commandLine(site);

async function added(name, platform, config) {
  const shell = await ShellSimulator.start({
    platform,
    config: `hostname ${name}\nip routing\n${config}`,
    user: LOGIN,
  });
  site.atEnd(() => shell.stop());
  const login = { username: LOGIN.name, password: LOGIN.password };
  await cli.add(name, shell.port, login, "--provider cli --provider-option writeUntested=true");
  return shell;
}

const r1 = await added(
  "r1",
  "ios",
  `archive
 path flash:backup
interface GigabitEthernet0/1
 no switchport
 ip address 10.0.0.1 255.255.255.252
 ip ospf 1 area 0
interface GigabitEthernet0/2
 no switchport
 ip address 10.0.1.1 255.255.255.252
interface GigabitEthernet0/3
 switchport trunk allowed vlan 10,20
 switchport mode trunk
router ospf 1
router bgp 64500
 neighbor 10.0.0.2 remote-as 64501
 neighbor 10.0.1.2 remote-as 64510
`,
);
await added(
  "r2",
  "eos",
  `interface Ethernet1
   no switchport
   ip address 10.0.0.2/30
   ip ospf area 0.0.0.0
router ospf 1
router bgp 64501
   neighbor 10.0.0.1 remote-as 64500
`,
);

test("device show lists the links", async () => {
  expect(await cli.ok("device show r1")).toContain(
    "Links:\n  GigabitEthernet0/1 10.0.0.1/30 to r2 Ethernet1 10.0.0.2/30 (OSPF, BGP)\n",
  );
  expect((await cli.plan("device show r2")).links).toEqual([
    {
      kind: "subnet",
      near: { device: "r2", port: "Ethernet1", addresses: ["10.0.0.2/30"] },
      far: { device: "r1", port: "GigabitEthernet0/1", addresses: ["10.0.0.1/30"] },
      protocols: ["OSPF", "BGP"],
    },
  ]);
});

const AREA = "interface GigabitEthernet0/1\n ip ospf 1 area 1\n";
const NEIGHBOR = "192.0.2.2   1   FULL/DR   00:00:35   10.0.0.2   GigabitEthernet0/1\n";
const BOTH_ENDS = linesService("timers", "r1, r2", [
  { when: "device == 'r1'", lines: "interface GigabitEthernet0/1\n ip ospf dead-interval 30" },
  { when: "device == 'r2'", lines: "interface Ethernet1\n ip ospf dead-interval 30" },
]);

test("a mismatch on a link that is down is a warning", async () => {
  expect(await cli.ok("load r1 @", AREA)).toMatch(
    /would have OSPF area 0\.0\.0\.1.*State does not show that it works/u,
  );
});

describe("with an OSPF neighbor", () => {
  const commands = [];
  beforeAll(() => {
    r1.fault = (line, run) => (commands.push(line) && line === "show ip ospf neighbor" ? NEIGHBOR : run());
  });

  test("another area at one end is refused", async () => {
    const { code, text } = await cli.tenure("load r1 @", AREA);
    expect([code, text]).toEqual([
      1,
      expect.stringContaining(
        "r1 GigabitEthernet0/1 would have OSPF area 0.0.0.1, but r2 Ethernet1 has 0.0.0.0. " +
          "The OSPF adjacency breaks unless one plan changes both ends. Nothing was sent. " +
          "If that is intended, repeat the command with --expect-loss r1:GigabitEthernet0/1",
      ),
    ]);
  });

  test("a description reads no state", async () => {
    commands.length = 0;
    await cli.ok("load r1 @", "interface GigabitEthernet0/1\n description uplink\n");
    expect(commands.filter((line) => /^show .*(?:ospf|bgp|lldp)/u.test(line))).toEqual([]);
  });

  test("both ends can change in one transaction, but not in two", async () => {
    expect(await cli.ok("service put @", BOTH_ENDS)).not.toContain("breaks");
    for (const parted of ["--policy per-device", "--canary r2"])
      expect(await cli.tenure(`service put @ ${parted}`, BOTH_ENDS)).toMatchObject({
        code: 1,
        text: expect.stringContaining("breaks between the two changes"),
      });
  });

  test("a step of a procedure can change both ends", async () => {
    const [first, second] = ["GigabitEthernet0/1", "Ethernet1"].map(
      (port) => `interface ${port}\n ip ospf dead-interval 30\n`,
    );
    const procedure = (load) => `kind: procedure\nname: timers\nsteps: ${JSON.stringify([{ load }])}\n`;
    const alone = { device: "r1", text: first };
    expect((await cli.tenure("plan create --procedure @", procedure(alone))).text).toContain(
      "The OSPF adjacency breaks",
    );
    const review = await cli.ok(
      "plan create --procedure @",
      procedure({ ...alone, also: [{ device: "r2", text: second }] }),
    );
    expect(review).toMatch(/GigabitEthernet0\/1\n.*dead-interval 30[^]*Ethernet1\n.*dead-interval 30/u);
  });

  test("a stated loss is applied, and a way back needs no statement", async () => {
    const broken = await site.apply(await cli.plan("load r1 @ --expect-loss r1:GigabitEthernet0/1", AREA));
    expect(broken.state).toBe("applied");
    expect(await cli.apply("load r2 @", "interface Ethernet1\n ip ospf area 0.0.0.1\n")).toMatch(/^applied/u);
    expect(await cli.ok(`plan revert ${broken.plan}`)).toContain("would have OSPF area 0.0.0.0, but r2 Ethernet1 has");
  });
});

test("LLDP finds the far switch of a trunk, for the warning and for the check", async () => {
  await added("sw", "eos", "interface Ethernet5\n   switchport trunk allowed vlan 10,20\n   switchport mode trunk\n");
  const neighbor = "sw.example.net      Gi0/3          120        B               Ethernet5\n";
  r1.fault = (line, run) => (line === "show lldp neighbors" ? neighbor : run());
  const review = await cli.ok("load r1 @", "interface GigabitEthernet0/3\n switchport trunk allowed vlan remove 20\n");
  expect(review).toContain("r1 GigabitEthernet0/3 would not carry VLAN 20, which sw Ethernet5 carries");
  expect(review).toContain("The state check also reads r2, sw.");
  expect(await cli.ok("load r1 @", "interface GigabitEthernet0/3\n shutdown\n")).toContain("Ethernet5 on sw");
});

test("the links follow desired state", async () => {
  await added("r3", "eos", "interface Ethernet1\n   no switchport\n");
  expect(await cli.ok("device show r3")).not.toContain("Links");
  await cli.ok("load r3 @ --record", "interface Ethernet1\n   ip address 10.0.1.2/30\n");
  expect(await cli.ok("device show r1")).toContain("GigabitEthernet0/2 10.0.1.1/30 to r3 Ethernet1 10.0.1.2/30\n");
});

import { expect, test } from "vitest";
import { DeviceState } from "../../../analysis/health/device-state.ts";
import { loadProfile } from "../../../client/cli/offline/profile-file.ts";
import { collectTables } from "../../../plan/state/collect-tables.ts";
import { readStatus } from "../../../providers/cli/read-status.ts";
import { cliTableSource } from "../../../providers/cli/read-tables.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { scriptedShell } from "../../support/cli/scripted-shell.ts";

const IOS = {
  "show interfaces": "GigabitEthernet1 is up, line protocol is up\n  MTU 1500 bytes\n",
  "show ip bgp all neighbors": `For address family: IPv4 Unicast

For address family: VPNv4 Unicast
BGP neighbor is 192.0.2.1,  vrf red,  remote AS 64500, internal link
  BGP state = Established, up for 1d02h
BGP neighbor is 192.0.2.5,  remote AS 64502, external link
  BGP state = Idle
`,
  "show bgp vpnv4 unicast all neighbors": `BGP neighbor is 192.0.2.1,  vrf red,  remote AS 64500, internal link
  BGP state = Established, up for 1d02h
 For address family: VPNv4 Unicast
  Translates address family IPv4 Unicast for VRF red
    Prefixes Current:               3          7 (Consumes 560 bytes)
`,
  "show ip ospf neighbor": `
Neighbor ID     Pri   State           Dead Time   Address         Interface
192.0.2.9         1   2WAY/DROTHER    00:00:31    198.51.100.2    GigabitEthernet1
`,
  "show isis neighbors": "Command authorization failed.\n",
  "show lldp neighbors": "% LLDP is not enabled\n",
  "show ip route summary":
    "Route Source    Networks    Subnets     Replicates  Overhead    Memory (bytes)\nospf 1          2           40          0           96          308\n",
  "show vrf": `  Name                             Default RD            Protocols   Interfaces
  red                              64500:1               ipv4,ipv6   Vl7
                                                                     Vl8
  unused                           <not set>
`,
  "show ip route vrf red summary": "isis CORE-BACKBONE1           5           0           96          308\n",
  "show ipv6 route summary": "",
  "show ipv6 route vrf red summary":
    "connected       2           176         248\nTotal           2           176         248\n",
};

async function read(name, outputs, skipped) {
  const sent = [];
  const run = (command) => {
    sent.push(command);
    return Promise.resolve(outputs[command] ?? "");
  };
  const tables = await collectTables(
    cliTableSource((await loadProfile(name)).shell, run, skipped),
    ({ message }) => message,
  );
  const cells = tables.map((each) => [
    each.name,
    each.problem ?? each.rows.map(({ key, value }) => `${key} = ${value}`),
  ]);
  return { sent, tables: Object.fromEntries(cells) };
}

test("a refused command costs only its table, and each command is sent once", async () => {
  const { sent, tables } = await read("cisco-ios-cli", IOS);
  expect(sent).toEqual(Object.keys(IOS));
  expect(tables).toEqual({
    interfaces: ["GigabitEthernet1 = up"],
    bgp: ["192.0.2.1 vrf red = established", "192.0.2.5 = idle"],
    "bgp-received": ["192.0.2.1 vrf red (ipv4 unicast) = 7"],
    "bgp-sent": ["192.0.2.1 vrf red (ipv4 unicast) = 3"],
    ospf: ["192.0.2.9 on GigabitEthernet1 = 2-way"],
    isis: 'the device refused "show isis neighbors": Command authorization failed.',
    lldp: [],
    routes: ["connected vrf red (ipv6) = 2", "isis CORE-BACKBONE vrf red (ipv4) = 6", "ospf 1 (ipv4) = 42"],
  });
});

test.for(["cisco-ios-cli", "arista-eos-cli", "frr"])("unknown output of %s is never an empty table", async (name) => {
  const { tables } = await read(name, new Proxy({}, { get: () => "Please try later\n" }));
  expect(Object.values(tables).filter((each) => typeof each !== "string")).toEqual([]);
});

test("one unknown line or a session without a state spoils its table", async () => {
  const { tables } = await read("cisco-ios-cli", {
    "show ip ospf neighbor": `${IOS["show ip ospf neighbor"]}192.0.2.10 is new\n`,
    "show ip bgp all neighbors": `${IOS["show ip bgp all neighbors"]}BGP neighbor is 192.0.2.6,  remote AS 1\n`,
  });
  expect(tables.ospf).toContain("unknown output");
  expect(tables.bgp).toContain("unknown output");
});

test("skipReads keeps a command from the device", async () => {
  const { sent, tables } = await read("cisco-ios-cli", IOS, ["state-isis"]);
  expect(sent).not.toContain("show isis neighbors");
  expect(tables.isis).toContain("skipReads");
});

test("a session of FRR does not take the address family of the session before it", async () => {
  const session = (name, count) => `BGP neighbor on ${name}: fe80::1, remote AS 64500, local AS 64501, external link
  BGP state = Established, up for 00:06:10
 For address family: IPv4 Unicast
  ${count} accepted prefixes
`;
  const { tables } = await read("frr", { "show bgp vrf all neighbors": session("eth1", 1) + session("eth2", 2) });
  expect(tables.bgp).toEqual(["eth1 = established", "eth2 = established"]);
  expect(tables["bgp-received"]).toEqual(["eth1 (ipv4 unicast) = 1", "eth2 (ipv4 unicast) = 2"]);
});

test("a refused command for counts leaves the sessions of IOS known, and their counts unknown", async () => {
  const refused = { ...IOS, "show bgp vpnv4 unicast all neighbors": "Command authorization failed.\n" };
  const { tables } = await read("cisco-ios-cli", refused);
  expect(tables.bgp).toHaveLength(2);
  expect(tables["bgp-sent"]).toContain('refused "show bgp vpnv4 unicast all neighbors"');
});

test("a named check and the state check send each command once, and skipReads stops only the state check", async () => {
  const { shell } = await loadProfile("cisco-ios-cli");
  const sent = [];
  const run = async (command) => {
    sent.push(command);
    return IOS[command];
  };
  const source = cliTableSource(shell, run);
  expect(await source("bgp", "named")()).toEqual(await source("bgp")());
  expect(sent).toEqual(["show ip bgp all neighbors"]);
  const skipping = cliTableSource(shell, run, ["state"]);
  await expect(skipping("bgp")()).rejects.toThrow("skipReads");
  expect(await skipping("bgp", "named")()).toHaveLength(2);
});

test("a named check takes the entries that it understands, each with its own VRF", async () => {
  const patterns = ["^peer (?<name>.+)", "^ state (?<state>.+)", "^ vrf (?<vrf>.+)"];
  const output = "peer 192.0.2.1\n state Established\n vrf red\npeer 192.0.2.2\npeer 192.0.2.3\n state Idle\n";
  const source = cliTableSource({ bgp: { command: "show peers", patterns } }, async () => output);
  await expect(source("bgp")()).rejects.toThrow("peer 192.0.2.2");
  expect(await source("bgp", "named")()).toEqual([
    { key: "192.0.2.1 vrf red", value: "established" },
    { key: "192.0.2.3", value: "idle" },
  ]);
});

test("the status of IOS asks for counts only when they are needed", async () => {
  const { profile, schema } = await cliModel("cisco-ios-cli");
  const sent = [];
  const shell = scriptedShell(profile, (line) => {
    sent.push(line);
    return `${line}\n${IOS[line]}sw#`;
  });
  const state = new DeviceState({ profile, schema }, (path) => readStatus(shell, profile, schema, path));
  expect([...(await state.statuses("BGPPeer")).keys()].sort()).toEqual(["192.0.2.1 vrf red", "192.0.2.5"]);
  expect(sent).toEqual(["show ip bgp all neighbors"]);
  expect(await state.prefixCounts()).toEqual(new Map([["192.0.2.1 vrf red", new Map([["VPNv4 Unicast", 7]])]]));
});

test.for([
  ["cisco-ios-cli", "BGP neighbor is HOST,  remote AS 1, KIND link\n  BGP state = Idle\n"],
  ["arista-eos-cli", "BGP neighbor is HOST, remote AS 1, KIND link\n  BGP state is Idle\n"],
  ["frr", "BGP neighbor is HOST, remote AS 1, local AS 1, KIND link\n  BGP state = Idle\n"],
])("only a session that %s calls internal is marked", async ([name, session]) => {
  const sessions = ["internal", "external", "unspecified"].map((kind, at) =>
    session.replace("HOST", `192.0.2.${at}`).replace("KIND", kind),
  );
  const source = cliTableSource((await loadProfile(name)).shell, () => Promise.resolve(sessions.join("")));
  expect((await source("bgp")()).map(({ internal }) => internal)).toEqual([true, undefined, undefined]);
});

test("an IOS switch without routing, IPv6 or VRFs has no routes", async () => {
  const invalid = "         ^\n% Invalid input detected at '^' marker.\n";
  const { tables } = await read("cisco-ios-cli", {
    ...IOS,
    "show ip route summary":
      "Default gateway is 192.0.2.1\n\nHost   Gateway   Last Use\nICMP redirect cache is empty\n",
    "show ipv6 route summary": invalid,
    "show vrf": invalid,
  });
  expect(tables.routes).toEqual([]);
});

test("the routes of EOS are counted for each VRF and family", async () => {
  const summary = (vrf, source) => `VRF: ${vrf}
   Route Source                                Number Of Routes
   ${source}                                   4
     External: 3 Internal: 1
   attached                                    9
   Total Routes                               13
`;
  const { tables } = await read("arista-eos-cli", {
    "show interfaces": "Ethernet1 is up, line protocol is up (connected)\n",
    "show ip route vrf all summary": summary("default", "bgp") + summary("red", "static (persistent)"),
    "show ipv6 route vrf all summary": `${summary("red", "bgp")}! IPv6 routing not enabled\n`,
  });
  expect(tables.routes).toEqual(["bgp (ipv4) = 4", "bgp vrf red (ipv6) = 4", "static (persistent) vrf red (ipv4) = 4"]);
});

test("an IS-IS neighbor of FRR keeps its long name and interface", async () => {
  const output = `Area 1:
 spine-a1.ams01.example.net
    Interface: PortChannel0001, Level: 3, State: Up, Expires in 29s
    Circuit type: L1L2, Speaks: IPv4
`;
  const { tables } = await read("frr", { "show isis vrf all neighbor detail": output });
  expect(tables.isis).toEqual(["spine-a1.ams01.example.net (3) on PortChannel0001 = up"]);
});

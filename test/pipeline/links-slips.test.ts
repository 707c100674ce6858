/** With default options, an everyday slip is refused, or its review names the loss. */
import { readFileSync, readdirSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { SimulatedNetwork } from "../../simulator/operational/network.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine } from "../support/cli/lab.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";

const site = await startSite({ skipsPauses: true, transaction: { confirmWindow: 600 } });
afterAll(() => site.stop());
const cli = commandLine(site);

const routing = (own, other) => `router ospf 1
router bgp 6450${own}
 neighbor 10.0.0.${other} remote-as 6450${other}
 network 198.51.100.0/24
`;
const SHELLS = {
  ios: `archive
 path flash:backup
interface GigabitEthernet0/1
 no switchport
 ip address 10.0.0.1 255.255.255.252
 ip ospf 1 area 0
${routing(1, 2).replace("/24", " mask 255.255.255.0")}`,
  eos: `interface Ethernet1
 no switchport
 ip address 10.0.0.2/30
 ip ospf area 0.0.0.0
${routing(2, 1)}`,
};
/** The shells run no protocol, so they are given an adjacency and a session that nothing breaks. */
const OSPF_NEIGHBORS = {
  ios: "192.0.2.2   1   FULL/DR   00:00:35   10.0.0.2   GigabitEthernet0/1\n",
  eos: "192.0.2.1   1   default   1   FULL/BDR   00:00:35   10.0.0.1   Ethernet1\n",
};
for (const [platform, config] of Object.entries(SHELLS)) {
  const shell = await ShellSimulator.start({ platform, config: `ip routing\n${config}`, user: LOGIN });
  site.atEnd(() => shell.stop());
  const login = { username: LOGIN.name, password: LOGIN.password };
  await cli.add(platform, shell.port, login, "--provider cli --provider-option writeUntested=true");
  shell.fault = (line, run) => {
    if (line.startsWith("show ip ospf neighbor")) return OSPF_NEIGHBORS[platform];
    return /^show .*bgp/u.test(line) ? run().replace(/(?<=BGP state (?:=|is) )Idle/gu, "Established") : run();
  };
}

const LAB = new URL("../../examples/lab/yang/", import.meta.url);
const modules = readdirSync(LAB).map((name) => ({ name, text: readFileSync(new URL(name, LAB), "utf8") }));
const routerXml = (own, other) => `<interfaces xmlns="urn:tenure:lab:openconfig-interfaces"><interface><name>eth0</name>
  <subinterfaces><subinterface><index>0</index><ipv4><addresses><address><ip>10.1.0.${own}</ip>
  <config><prefix-length>30</prefix-length></config></address></addresses></ipv4></subinterface></subinterfaces>
  </interface></interfaces>
  <network-instances xmlns="urn:tenure:lab:openconfig-network-instance"><network-instance><name>default</name><protocols>
  <protocol><identifier>BGP</identifier><name>BGP</name><bgp><global><config><as>6451${own}</as></config></global>
  <neighbors><neighbor><neighbor-address>10.1.0.${other}</neighbor-address><config><peer-as>6451${other}</peer-as></config>
  <apply-policy><config><default-export-policy>ACCEPT_ROUTE</default-export-policy></config></apply-policy>
  </neighbor></neighbors></bgp></protocol></protocols></network-instance></network-instances>`;
const network = new SimulatedNetwork();
await site.imported(["yang"], { modules, network, initialConfigXml: routerXml(1, 2) });
await site.imported(["peer"], { modules, network, initialConfigXml: routerXml(2, 1) });

const PORT = "/interfaces/interface[name=eth0]";
const ADDRESS = `${PORT}/subinterfaces/subinterface[index=0]/ipv4/addresses/address[ip=10.1.0.1]`;
const PEER =
  "/network-instances/network-instance[name=default]/protocols/protocol[identifier=BGP][name=BGP]/bgp/neighbors/neighbor[neighbor-address=10.1.0.2]";
const ios = (line) => `interface GigabitEthernet0/1\n ${line}\n`;
const eos = (line) => `interface Ethernet1\n ${line}\n`;
const filter = (own, other) => `ip prefix-list OUT seq 5 permit 203.0.113.0/24
route-map OUT permit 10
 match ip address prefix-list OUT
router bgp 6450${own}
 neighbor 10.0.0.${other} route-map OUT out
`;

test.each([
  ["a wrong subnet", "load ios @", ios("ip address 10.0.0.5 255.255.255.252"), "the address 10.0.0.5/30, but eos"],
  ["a wrong subnet", "load eos @", eos("ip address 10.0.0.6/30"), "the address 10.0.0.6/30, but ios"],
  ["a wrong subnet", `set yang ${ADDRESS}/config/prefix-length 31`, "", "the address 10.1.0.1/31, but peer"],
  ["a wrong area", "load ios @", ios("ip ospf 1 area 1"), "OSPF area 0.0.0.1, but eos"],
  ["a wrong area", "load eos @", eos("ip ospf area 0.0.0.1"), "OSPF area 0.0.0.1, but ios"],
  ["a wrong AS", "load ios @", "router bgp 64501\n neighbor 10.0.0.2 remote-as 64509\n", "expect AS 64509, but eos"],
  ["a wrong AS", "load eos @", "router bgp 64502\n neighbor 10.0.0.1 remote-as 64509\n", "expect AS 64509, but ios"],
  ["a wrong AS", `set yang ${PEER}/config/peer-as 64509`, "", "expect AS 64509, but peer"],
  ["a shut port", `set yang ${PORT}/config/enabled false`, "", "would lose the BGP session with 10.1.0.2"],
  ["another MTU", "load ios @", ios("ip mtu 1400"), "the MTU 1400, but eos"],
  ["another MTU", "load eos @", eos("mtu 9000"), "the MTU 9000, but ios"],
])("%s is refused: %s", async (_, command, lines, reason) => {
  const { code, text } = await cli.tenure(command, lines);
  expect([code, text]).toEqual([1, expect.stringContaining(reason)]);
  expect(text).toContain("Nothing was sent");
});

test.each([
  [
    "a shut port",
    "load ios @",
    ios("shutdown"),
    "ios GigabitEthernet0/1 is shut down; it has the OSPF neighbor 192.0.2.2",
  ],
  ["a shut port", "load eos @", eos("shutdown"), "eos Ethernet1 is shut down; it has the OSPF neighbor 192.0.2.1"],
  ["another MTU", `set yang ${PORT}/config/mtu 9000`, "", "Large packets may be dropped, and no check tests that"],
  ["a removed peer", "load ios @", "router bgp 64501\n no neighbor 10.0.0.2\n", "BGP session 10.0.0.1 on eos"],
  ["a removed peer", "load eos @", "router bgp 64502\n no neighbor 10.0.0.1\n", "BGP session 10.0.0.2 on ios"],
  ["a removed peer", `delete yang ${PEER}`, "", "BGP session 10.1.0.1 on peer"],
  ["a filter", "load ios @", filter(1, 2), "no longer advertises any IPv4 route other than 203.0.113.0/24"],
  ["a filter", "load eos @", filter(2, 1), "no longer advertises any IPv4 route other than 203.0.113.0/24"],
  [
    "a filter",
    `set yang ${PEER}/apply-policy/config/default-export-policy REJECT_ROUTE`,
    "",
    "no longer advertises any IPv4 route",
  ],
])("the review of %s names it: %s", async (_, command, lines, named) => {
  expect(await cli.ok(command, lines)).toContain(named);
});

/** `redistribute connected` must not send the management subnet to a new external peer. */
import { expect, test } from "vitest";
import { managementLeaks } from "../../../analysis/health/management-leaks.ts";
import { standardProfile } from "../../../plan/device/profile/standard-profile.ts";
import { unstatedLeaks } from "../../../plan/filters/unstated-leaks.ts";
import { changeReader } from "../../../services/resources/read-change.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { importedLab } from "../../support/resources/imported.ts";
import { resource } from "../../support/resources/lab.ts";

const frr = await cliModel("frr");
const PEER = "203.0.113.1";
const ADDRESS = "10.9.0.5";
const PROBLEM = `r1 would advertise its management subnet 10.9.0.0/24 to the external peer ${PEER}`;

function problems(change, terms = {}, expectGain?: readonly string[]): readonly string[] {
  const { routing } = changeReader(change.profile)(change.before, change.after).filters;
  const leaks = managementLeaks(change, routing, ADDRESS);
  return unstatedLeaks({ name: "r1", leaks, managed: [], ...terms }, expectGain).map(({ problem }) => problem);
}

function newPeer({
  length = 24,
  source = "connected",
  permitted = "10.0.0.0/8 le 32",
  peerAs = 64511,
  other = "",
} = {}) {
  const config = `interface eth0\n ip address ${ADDRESS}/${length}
ip prefix-list OUT seq 5 permit ${permitted}
route-map SOME permit 10\n match interface lo
${other}router bgp 64500\n address-family ipv4 unicast\n  redistribute ${source}\n`;
  const peer = `  neighbor ${PEER} prefix-list OUT out\n neighbor ${PEER} remote-as ${peerAs}`;
  return { schema: frr.schema, profile: frr.profile, before: frr.read(config), after: frr.read(config + peer) };
}

test("it is refused until the request states the peer or the subnet, or the peer is managed or has allRoutes", () => {
  const change = newPeer();
  expect(problems(change)).toEqual([PROBLEM]);
  for (const stated of [PEER, "10.9.0.0/24"]) expect(problems(change, {}, [stated])).toEqual([]);
  for (const terms of [{ managed: [PEER] }, { open: [PEER] }]) expect(problems(change, terms)).toEqual([]);
});

test("the refusal suggests the subnet, which allows no other route", () => {
  const leaks = [{ session: PEER, routes: "its management subnet", prefix: "10.9.0.0/24" }] as const;
  expect(unstatedLeaks({ name: "r1", leaks, managed: [] }, [])).toMatchObject([{ statements: ["10.9.0.0/24"] }]);
});

test.for([
  "router bgp 64500\n address-family ipv6 unicast\n  redistribute static\n",
  "router bgp 64500\n address-family ipv6 unicast\n  redistribute connected route-map SOME\n",
  "router bgp 64500 vrf red\n address-family ipv4 unicast\n  redistribute connected route-map SOME\n",
])("another address family or VRF does not lift the refusal: %j", (other) => {
  expect(problems(newPeer({ other }))).toEqual([PROBLEM]);
});

test.for([
  { source: "static", other: "router bgp 64500\n address-family ipv6 unicast\n  redistribute connected\n" },
  { length: 32 },
  { source: "static" },
  { source: "connected route-map SOME" },
  { permitted: "192.0.2.0/24" },
  { peerAs: 64500 },
])("nothing is refused with %j", (difference) => {
  expect(problems(newPeer(difference))).toEqual([]);
});

test.for([
  ["cisco-ios-cli", "address-family ipv4\n  redistribute connected", [PROBLEM]],
  ["cisco-ios-cli", "redistribute connected metric 5", [PROBLEM]],
  ["cisco-ios-cli", "redistribute connected route-map SOME", []],
  ["cisco-ios-cli", "address-family ipv6\n  redistribute connected", []],
  ["cisco-ios-cli", "address-family ipv4 vrf red\n  redistribute connected", []],
  ["arista-eos-cli", "redistribute connected", [PROBLEM]],
  ["arista-eos-cli", "redistribute static", []],
  ["arista-eos-cli", "vrf red\n  redistribute connected", []],
] as const)("%s with %j", async ([name, lines, expected]) => {
  const { schema, profile, read } = await cliModel(name);
  const length = name === "cisco-ios-cli" ? " 255.255.255.0" : "/24";
  const config = `interface Vlan9\n ip address ${ADDRESS}${length}
ip prefix-list OUT seq 5 permit 10.0.0.0/8 le 32\nrouter bgp 64500\n`;
  const peer = ` neighbor ${PEER} remote-as 64511\n neighbor ${PEER} prefix-list OUT out\n`;
  const [before, after] = ["", peer].map((added) => read(`${config}${added} ${lines}\n`));
  expect(problems({ schema, profile, before, after })).toEqual(expected);
});

test.for(["junos", "srlinux"] as const)("%s: a BGPPeer whose policy accepts everything", async (family) => {
  const name = { junos: "et-0/0/1", srlinux: "ethernet-1/1" }[family];
  const lab = await importedLab(family, [
    ["Interface", { name, ipv4: [`${ADDRESS}/24`] }],
    ["BGP", { asn: 64500, routerId: "10.0.0.1", redistribute: ["connected"] }],
    ["RoutingPolicy", { name: "all", statements: [{ name: 10, action: "accept" }] }],
  ]);
  const before = lab.tree();
  await lab.put([
    resource("BGPPeer", "peer", { address: PEER, peerAs: 64511, importPolicy: "all", exportPolicy: "all" }),
  ]);
  expect(problems({ schema: before.schema, profile: standardProfile("netconf"), before, after: lab.tree() })).toEqual([
    PROBLEM,
  ]);
});

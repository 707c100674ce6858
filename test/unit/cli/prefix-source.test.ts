import { expect, test } from "vitest";
import { loadProfile } from "../../../client/cli/offline/profile-file.ts";
import { cliPrefixSource } from "../../../providers/cli/read-prefixes.ts";

const [IOS, EOS, FRR] = ["cisco-ios-cli", "arista-eos-cli", "frr"];
const IPV4 = { family: "ipv4" };
const IPV6 = { family: "ipv6" };
const PEER = { ...IPV4, peer: "192.0.2.2" };

/** A device that has one answer to every command. */
async function device(profile, output) {
  const sent = [];
  const { shell } = await loadProfile(profile);
  const source = cliPrefixSource(shell.prefixes, (command) => {
    sent.push(command);
    return Promise.resolve(output);
  });
  return { ...source, commands: sent };
}

const texts = (paths) => paths.map(({ prefix, protocol, port = "-" }) => `${prefix} ${protocol} ${port}`);
const routesOf = async (profile, scope, output) => texts(await (await device(profile, output)).routes(scope));

test("IOS routes get the length of their heading, and keep wrapped and further next hops", async () => {
  const output = `Codes: L - local, C - connected
       D - EIGRP, EX - EIGRP external

Gateway of last resort is 192.0.2.2 to network 0.0.0.0

O*E2  0.0.0.0/0 [110/1] via 192.0.2.2, 1w2d, Vlan7
                [110/1] via 192.0.2.6, 1w2d, Vlan8
      10.0.0.0/24 is subnetted, 2 subnets
B        10.0.0.0 [20/0] via 192.0.2.2, 00:10:00
i L2     10.1.2.0
           [115/20] via 192.0.2.2, 5w6d, TenGigabitEthernet1/1/4.100
S     172.16.0.0/12 is directly connected, Null0
      192.0.2.0/24 is variably subnetted, 2 subnets, 2 masks
C        192.0.2.0/30 is directly connected, Vlan7
L        192.0.2.1/32 is directly connected, Vlan7
B   + 198.51.100.0/24 [200/0] via 192.0.2.9 (red), 00:00:10
R     203.0.113.0/24 is possibly down,
          routing via 192.0.2.2, Vlan7
`;
  expect(await routesOf(IOS, IPV4, output)).toEqual([
    "0.0.0.0/0 ospf Vlan7",
    "0.0.0.0/0 ospf Vlan8",
    "10.0.0.0/24 bgp -",
    "10.1.2.0/24 isis TenGigabitEthernet1/1/4.100",
    "192.0.2.0/30 connected Vlan7",
    "192.0.2.1/32 connected Vlan7",
    "198.51.100.0/24 bgp -",
  ]);
});

const IOS_IPV6 = `IPv6 Routing Table - default - 4 entries
Codes: C - Connected, L - Local
OE2 ::/0 [110/1], tag 1
     via FE80::2, Vlan7
     via FE80::6, Vlan8
C   2001:DB8:0:A::/64 [0/0]
     via Vlan7, directly connected
B   FD00:1::/32 [20/0]
     via FD00::2
L   FF00::/8 [0/0]
     via Null0, receive
`;

test("IPv6 routes of IOS are canonical, and are checked against their total", async () => {
  expect(await routesOf(IOS, IPV6, IOS_IPV6)).toEqual([
    "::/0 ospf Vlan7",
    "::/0 ospf Vlan8",
    "2001:db8:0:a::/64 connected Vlan7",
    "fd00:1::/32 bgp -",
  ]);
  await expect(routesOf(IOS, IPV6, IOS_IPV6.replace("4 entries", "5 entries"))).rejects.toThrow("4 of 5 prefixes");
});

test("IOS is asked for one route with its mask", async () => {
  const ios = await device(
    IOS,
    `Routing Table: red
Routing entry for 10.1.2.0/23
  Known via "ospf 1", distance 110, metric 2, type intra area
  Last update from 192.0.2.2 on Vlan7, 00:01:00 ago
  Routing Descriptor Blocks:
  * 192.0.2.2, from 192.0.2.99, 00:01:00 ago, via Vlan7
      Route metric is 2, traffic share count is 1
    192.0.2.6
`,
  );
  expect(texts(await ios.route({ ...IPV4, vrf: "red" }, "10.1.2.0/23"))).toEqual([
    "10.1.2.0/23 ospf Vlan7",
    "10.1.2.0/23 ospf -",
  ]);
  expect(ios.commands).toEqual(["show ip route vrf red 10.1.2.0 255.255.254.0"]);
  expect(await (await device(IOS, "% Subnet not in table\n")).route(IPV4, "10.1.2.0/23")).toEqual([]);
});

test("a BGP table of IOS has classful networks, wrapped rows and an originated default route", async () => {
  const ios = await device(
    IOS,
    `BGP table version is 9, local router ID is 192.0.2.1
Status codes: s suppressed, d damped,
              r RIB-failure, S Stale

Originating default network 0.0.0.0

     Network          Next Hop            Metric LocPrf Weight Path
Route Distinguisher: 64500:1 (default for vrf red)
 *>   10.0.0.0         0.0.0.0                  0         32768 i
 *>i  172.16.0.0       192.0.2.9                0    100      0 i
 * ia                  192.0.2.10               0    100      0 i
r>i198.51.100.0        192.0.2.9                0    100      0 i
V*>   203.0.113.128/25
                       0.0.0.0                  0         32768 i

Total number of prefixes 5
`,
  );
  const prefixes = ["0.0.0.0/0", "10.0.0.0/8", "172.16.0.0/16", "198.51.100.0/24", "203.0.113.128/25"];
  expect(await ios.sent({ ...PEER, vrf: "red" })).toEqual(prefixes);
  expect(ios.commands).toEqual(["show bgp vpnv4 unicast vrf red neighbors 192.0.2.2 advertised-routes"]);
});

const EOS_ROUTES = `
VRF: red
Source Codes:
       C - connected, S - static,
       B I - iBGP, G  - gRIBI

Gateway of last resort:
 B E      0.0.0.0/0 [200/0] via 192.0.2.2, Ethernet1
                            via 192.0.2.6, Ethernet2/1

 C        192.0.2.0/30
           directly connected, Ethernet1
 B I      198.51.100.0/24 [200/0]
           via VTEP 192.0.2.99 VNI 10 router-mac 00:00:5e:00:53:01
 C L      203.0.113.0/25 is directly connected (source VRF blue), Vlan20 (egress VRF blue)
 S%       203.0.113.128/25 [1/0] via 192.0.2.2, Ethernet1
                          backup via 192.0.2.6, Ethernet2/1
 A B      203.0.113.0/24 is directly connected, Null0
`;

test("EOS routes are read in the older and the newer layout", async () => {
  expect(await routesOf(EOS, IPV4, EOS_ROUTES)).toEqual([
    "0.0.0.0/0 bgp Ethernet1",
    "0.0.0.0/0 bgp Ethernet2/1",
    "192.0.2.0/30 connected Ethernet1",
    "198.51.100.0/24 bgp -",
    "203.0.113.0/25 connected Vlan20",
    "203.0.113.128/25 static Ethernet1",
  ]);
});

test("a shorter prefix is no route to the prefix that was asked for", async () => {
  expect(await (await device(EOS, EOS_ROUTES)).route(IPV4, "198.51.100.0/25")).toEqual([]);
});

test("a prefix with several paths is listed once", async () => {
  const eos = await device(
    EOS,
    `BGP routing table information for VRF default
Route status codes: s - suppressed, * - valid
                    % - Pending BGP convergence

          Network                Next Hop              Metric  LocPref Weight  Path
 * >Ec    fd00:1::/32            fe80::2%Et1           0       100     0       64501 i
 *  ec    fd00:1::/32            fe80::2%Et1           0       100     0       64501 i
`,
  );
  expect(await eos.received({ ...IPV6, peer: "fe80::2%Et1" })).toEqual(["fd00:1::/32"]);
});

test("IOS counts its saved copies with the accepted prefixes", async () => {
  const accepted = "    Prefixes Current:               9          2 (Consumes 272 bytes)\n";
  const saved = "    Saved (soft-reconfig):        n/a          5 (Consumes 680 bytes)\n";
  const ios = await device(IOS, accepted + saved);
  expect(await ios.prePolicyCount({ ...PEER, vrf: "red" })).toBe(7);
  expect(ios.commands).toEqual(["show bgp vpnv4 unicast vrf red neighbors 192.0.2.2"]);
  expect(await (await device(IOS, accepted)).prePolicyCount(PEER)).toBe(2);
});

test("EOS counts the received prefixes of one peer in its summary", async () => {
  const eos = await device(
    EOS,
    `  Description   Neighbor    V AS      MsgRcvd   MsgSent  InQ OutQ  Up/Down State   PfxRcd PfxAcc
  transit 4     192.0.2.22  4 64502    801234        21    0    0    5d03h Estab   950000 1
  customer      192.0.2.2   4 64501        21        21    0    0 00:11:43 Estab   7      3
`,
  );
  expect(await eos.prePolicyCount(PEER)).toBe(7);
  expect(await eos.prePolicyCount({ ...PEER, peer: "192.0.2.22" })).toBe(950_000);
  await expect(eos.prePolicyCount({ ...PEER, peer: "192.0.2.3" })).rejects.toThrow("no count for 192.0.2.3");
});

test("EOS lists a rejected prefix without a status", async () => {
  const eos = await device(EOS, "          198.51.100.0/24        192.0.2.2             -       -       64501 i\n");
  expect(await eos.prePolicy(PEER)).toEqual(["198.51.100.0/24"]);
});

test.for([IOS, FRR])("%s lists nothing before the policy without soft reconfiguration", async (profile) => {
  const source = await device(profile, "% Inbound soft reconfiguration not enabled on 192.0.2.2\n");
  expect(await source.prePolicy(PEER)).toEqual([]);
});

test("FRR has no path through a rejected, backup or unplugged next hop", async () => {
  const output = `S>r 198.51.100.0/25 [1/0] via 192.0.2.2, eth0, weight 1, 00:00:09
  r                       via 192.0.2.6, eth1, weight 1, 00:00:09
I>* 198.51.100.128/25 [115/20] via 192.0.2.2, eth0, weight 1, backup 0, 00:00:09
  b                            via 192.0.2.6, eth1, weight 1
K>* 203.0.113.0/24 [0/0] via 192.0.2.10, eth2 linkdown, 00:00:09
`;
  expect(await routesOf(FRR, IPV4, output)).toEqual(["198.51.100.128/25 isis eth0"]);
});

test.for([IOS, EOS, FRR])("unknown output or a refusal of %s is never an empty list", async (profile) => {
  for (const [output, problem] of [
    ["Please try later\n", "unknown output"],
    ["     ^\n% Invalid input detected at '^' marker.\n", "the device refused"],
  ]) {
    const source = await device(profile, output);
    const lists = [source.routes(IPV4), source.route(IPV4, "10.0.0.0/8"), source.received(PEER), source.sent(PEER)];
    lists.push(source.prePolicy(PEER), source.prePolicyCount(PEER));
    await Promise.all(lists.map((list) => expect(list).rejects.toThrow(problem)));
  }
});

test.for([
  [IOS, "S     198.51.100.0/24\n"],
  [IOS, "S     198.51.100.0/24 [1/0] via 192.0.2.2\nS ??  203.0.113.0/24 [1/0] via 192.0.2.2\n"],
  [IOS, "S     10.1.2.0 [1/0] via 192.0.2.2\n"],
  [EOS, " S        198.51.100.0/24 [1/0] over a new kind of tunnel\n"],
  [FRR, "S>* 198.51.100.0/24 [1/0] via 192.0.2.2, eth0\nS>? 203.0.113.0/24 [1/0] via 192.0.2.2, eth0\n"],
])("a route of %s that is understood in part spoils the list: %j", async ([profile, output]) => {
  await expect(routesOf(profile, IPV4, output)).rejects.toThrow("unknown output");
});

test.for(["red | include x", "red\nreload", "red?", "all"])("the VRF %j is not sent", async (vrf) => {
  const frr = await device(FRR, "");
  await expect(frr.routes({ ...IPV4, vrf })).rejects.toThrow("cannot be used in a command");
  expect(frr.commands).toEqual([]);
});

test.each([
  ["0.0.0.0/0", "0.0.0.0/0"],
  ["128.0.0.0/0", "0.0.0.0/0"],
  ["192.0.2.128/25", "192.0.2.128/25"],
  ["192.0.2.128/24", "192.0.2.0/24"],
  ["192.0.2.255/31", "192.0.2.254/31"],
  ["192.0.2.255/32", "192.0.2.255/32"],
  ["192.0.02.0/24", "192.0.2.0/24"],
  ["10.0.0.0/08", "10.0.0.0/8"],
])("the listed prefix %s is read as %s", async (listed, prefix) => {
  const router = await device(FRR, `*> ${listed} 0.0.0.0 0 64502 i\n`);
  expect(await router.sent(PEER)).toEqual([prefix]);
});

test.each(["192.0.256.0/24", "192.0.2.0/33"])("a listing with the invalid prefix %s is refused", async (listed) => {
  const router = await device(FRR, `*> ${listed} 0.0.0.0 0 64502 i\n`);
  await expect(router.sent(PEER)).rejects.toThrow(listed);
});

/** Every CLI dialect gives the same link facts for the same settings. */
import { expect, test } from "vitest";
import { cliModel } from "../../../support/cli/dialects.ts";
import { ADDRESSES, KEYS, OSPF, PEER, lineFacts, searchKeys } from "../../../support/link-facts.ts";

const CONFIGS = {
  frr: `interface e1
 ip address 10.0.0.1/30
 ipv6 address 2001:db8::1/64
 ip ospf area 1
 ip ospf network point-to-point
 ip router isis core
 isis circuit-type level-2-only
router ospf
router isis core
 net 49.0001.0000.0000.0001.00
router bgp 64500
 neighbor EDGE peer-group
 neighbor EDGE remote-as 64501
 neighbor 10.0.0.2 peer-group EDGE`,
  ios: `interface GigabitEthernet1
 ip address 10.0.0.1 255.255.255.252
 ipv6 address 2001:DB8::1/64
 ip ospf network point-to-point
 ip router isis
router ospf 1
 network 10.0.0.0 0.255.255.255 area 0
 network 10.0.0.0 0.0.0.3 area 1
router isis
 net 49.0001.0000.0000.0001.00
 is-type level-2-only
router bgp 64500
 neighbor EDGE peer-group
 neighbor EDGE remote-as 64501
 neighbor 10.0.0.2 peer-group EDGE`,
  eos: `interface Ethernet1
   no switchport
   ip address 10.0.0.1/30
   ipv6 address 2001:db8::1/64
   ip ospf network point-to-point
   isis enable core
router ospf 1
   passive-interface default
   no passive-interface Ethernet1
   network 10.0.0.0/30 area 0.0.0.1
router isis core
   net 49.0001.0000.0000.0001.00
   is-type level-2
router bgp 64500
   neighbor EDGE peer group
   neighbor EDGE remote-as 64501
   neighbor 10.0.0.2 peer group EDGE`,
};

test.each([
  ["frr", "frr"],
  ["ios", "cisco-ios-cli"],
  ["eos", "arista-eos-cli"],
])("the lines of %s give the addresses, adjacencies and peers", async (platform, profileName) => {
  const { ports, peers } = (await lineFacts(platform))(CONFIGS[platform]);
  const ospf = { ...OSPF, areaType: "normal", authentication: "none" };
  expect(ports).toMatchObject([
    { enabled: true, addresses: ADDRESSES, ospf, isis: { levels: [2], areas: ["49.0001"] } },
  ]);
  expect(peers).toMatchObject([PEER]);
  const { read, profile } = await cliModel(profileName);
  expect(searchKeys(read(CONFIGS[platform]), profile)).toEqual(KEYS);
});

test("an IOS neighbor has the VRF and the families of its blocks, and a template leaves its settings unknown", async () => {
  const { peers } = (await lineFacts("ios"))(`router bgp 1.10
 no bgp default ipv4-unicast
 neighbor 192.0.2.2 inherit peer-session CORE
 address-family vpnv4
  neighbor 192.0.2.2 activate
 exit-address-family
 address-family ipv4 vrf red
  neighbor 10.0.0.2 remote-as 64501
  neighbor 10.0.0.2 password 7 0822455D0A16
  neighbor 10.0.0.2 activate
 exit-address-family`);
  expect(peers).toMatchObject([
    { address: "192.0.2.2", vrf: undefined, localAs: undefined, families: ["vpnv4"], keys: undefined },
    { address: "10.0.0.2", vrf: "red", localAs: 65_546, families: ["ipv4"], keys: [{ isClear: false }] },
  ]);
});

test.each([
  ["frr", " isis password md5 first\n"],
  ["ios", " isis authentication mode md5\n isis authentication key-chain K\n"],
  ["eos", "   isis authentication mode md5\n   isis authentication key 7 Zmlyc3Q=\n"],
])("the password for IS-IS is known on %s", async (platform, lines) => {
  const keysOf = async (config) => (await lineFacts(platform))(config).ports[0].isis.keys;
  const chain = platform === "ios" ? "key chain K\n key 1\n  key-string 7 0822455D0A16\n" : "";
  expect(await keysOf(CONFIGS[platform])).toEqual([]);
  expect(await keysOf(chain + CONFIGS[platform].replace("router ospf", `${lines}router ospf`))).toMatchObject([
    { id: "md5", fingerprint: expect.anything() },
  ]);
});

test("a passive interface has no adjacency", async () => {
  const config = CONFIGS.frr.replace(" ip ospf area 1\n", " ip ospf area 1\n ip ospf passive\n isis passive\n");
  expect((await lineFacts("frr"))(config).ports).toMatchObject([{ ospf: undefined, isis: undefined }]);
});

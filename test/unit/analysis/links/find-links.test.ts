/** Links come from subnets and peer addresses, and an ambiguous one is none. */
import { expect, test } from "vitest";
import { AddressIndex } from "../../../../analysis/links/address-index.ts";
import { nearbyDevices, searchKey } from "../../../../analysis/links/address-search.ts";
import { findLinks, withoutLength } from "../../../../analysis/links/find-links.ts";

const port = (name, addresses, more = {}) => ({ name, enabled: true, addresses: addresses.split(" "), ...more });
const peer = (address, vrf) => ({ address, vrf, enabled: true });
const device = (name, ports, peers = []) => ({ device: name, name, facts: { ports, peers } });

/** Those of the first device. */
function links(...devices) {
  const keysOf = ({ ports }) => ports.flatMap(({ addresses }) => addresses.map(withoutLength).map(searchKey));
  const index = new AddressIndex().update(new Map(devices.map(({ name, facts }) => [name, keysOf(facts)])));
  const near = nearbyDevices([devices[0].facts], index);
  const loaded = devices.filter(({ name }, at) => at === 0 || near.devices.has(name));
  return findLinks(new Set([devices[0].name]), loaded, near.crowded).map(
    (link) => `${link.kind} ${link.near.port.name} ${link.far.name} ${link.far.port.name}`,
  );
}

test("two ports that share an IPv4 and an IPv6 subnet have one link", () => {
  const r1 = device("r1", [port("e1", "10.0.0.1/30 2001:db8::1/64"), port("e2", "10.0.1.1/30")]);
  expect(links(r1, device("r2", [port("e7", "10.0.0.2/30 2001:db8::2/64")]))).toEqual(["subnet e1 r2 e7"]);
});

test("an address that another site uses too makes neither a link nor a session", () => {
  const r1 = device("r1", [port("e1", "10.0.0.1/30")], [peer("10.0.0.2")]);
  const r2 = device("r2", [port("e1", "10.0.0.2/30")], [peer("10.0.0.1")]);
  expect(links(r1, r2)).toEqual(["subnet e1 r2 e1", "bgp e1 r2 e1"]);
  expect(links(r1, r2, { ...r2, device: "r3", name: "r3" })).toEqual([]);
  expect(links(r1, r2, { ...r1, device: "r3", name: "r3" })).toEqual([]);
});

test("the names of VRFs pair ports that repeat their addresses", () => {
  const router = (name, own, other) =>
    device(
      name,
      ["red", "blue"].map((vrf, at) => port(`e1.${at + 1}`, `${own}/30`, { vrf })),
      [peer(other, "red")],
    );
  expect(links(router("r1", "10.0.0.1", "10.0.0.2"), router("r2", "10.0.0.2", "10.0.0.1"))).toEqual([
    "subnet e1.1 r2 e1.1",
    "subnet e1.2 r2 e1.2",
    "bgp e1.1 r2 e1.1",
  ]);
});

test("a session between loopbacks is a link, if both ends configure it", () => {
  const r1 = device("r1", [port("lo", "192.0.2.1/24")], [peer("192.0.2.2"), peer("192.0.2.3")]);
  const others = [
    device("r2", [port("lo", "192.0.2.2/24")], [peer("192.0.2.1")]),
    device("r3", [port("lo", "192.0.2.3/24")]),
  ];
  expect(links(r1, ...others)).toEqual(["bgp lo r2 lo"]);
});

test("a LAN links only the routers that form adjacencies on it", () => {
  const on = (host, more) => device(`r${host}`, [port("e1", `10.0.0.${host}/24`, more)]);
  const ospf = { ospf: { area: "0.0.0.0" } };
  expect(links(on(1, ospf), on(2, ospf), on(3))).toEqual(["subnet e1 r2 e1"]);
});

test("the devices of a management network are not each other's neighbors, and are not read", () => {
  const hosts = Array.from({ length: 100 }, (_, at) => [`r${at}`, [searchKey(`172.16.0.${at + 1}`)]]);
  const own = { ports: [port("mgmt", "172.16.0.1/16")], peers: [] };
  expect(nearbyDevices([own], new AddressIndex().update(new Map(hosts))).devices.size).toBe(0);
});

test("the index forgets the address that a device had before", () => {
  const keys = (address) => [searchKey(address)];
  const index = new AddressIndex().update(
    new Map([
      ["r1", keys("10.0.0.1")],
      ["r2", keys("10.0.0.2")],
    ]),
  );
  index.update(new Map([["r1", keys("10.0.0.5")]]));
  const holders = (subnet) => [...index.holders(searchKey(subnet), 9)];
  expect(["10.0.0.0/30", "10.0.0.4/30", "10.0.0.8/30"].map(holders)).toEqual([["r2"], ["r1"], []]);
});

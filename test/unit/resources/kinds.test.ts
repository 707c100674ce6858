/** The schemas of the kinds: the notations that they accept, and the field that they name in a refusal. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { KINDS } from "../../../resources/families.ts";

const read = (kind: string, spec: string) => KINDS.get(kind)!.schema.safeParse(parse(spec));
const rule = (fields: string): string => `{name: a, entries: [{action: permit, ${fields}}]}`;
const prefixes = (entries: string): string => `{name: p, entries: [${entries}]}`;

test.each([
  ["BGP", '{asn: "65001"}', { asn: 65_001 }],
  ["BGP", '{asn: "1.10"}', { asn: 65_546 }],
  [
    "Interface",
    "{name: e, switchport: {mode: trunk, vlans: [20-22, 10]}}",
    { switchport: { vlans: [10, 20, 21, 22] } },
  ],
  ["Interface", "{name: e, switchport: {mode: trunk, vlans: all}}", { switchport: { vlans: "all" } }],
  ["ACL", rule("protocol: 6, destinationPort: 80..90"), { entries: [{ protocol: "tcp", destinationPort: "80-90" }] }],
  [
    "ACL",
    rule("source: any, destination: 192.0.2.1"),
    { entries: [{ source: undefined, destination: "192.0.2.1/32" }] },
  ],
  ["RoutingPolicy", "{name: p, statements: [{name: 10, action: accept}]}", { statements: [{ name: "10" }] }],
  [
    "StaticRoute",
    "{prefix: '2001:DB8:0::/48', vrf: default, discard: true}",
    { prefix: "2001:db8::/48", vrf: undefined },
  ],
  ["OSPF", "{areas: [{id: 1, interfaces: [{name: e}]}]}", { areas: [{ id: "0.0.0.1" }] }],
  ["Banner", '{login: "one\\ntwo\\n"}', { login: "one\ntwo" }],
])("%s %s is normalised", (kind, spec, expected) => {
  expect(read(kind, spec).data).toMatchObject(expected);
});

test("prefix lengths that mean the same are equal", () => {
  const entry = (bounds: string): unknown => read("PrefixList", prefixes(`{prefix: 10.0.0.0/8, ${bounds}}`)).data;
  expect(entry("ge: 16, le: 32")).toEqual({ name: "p", entries: [{ action: "permit", prefix: "10.0.0.0/8", ge: 16 }] });
  expect(entry("ge: 8, le: 24")).toEqual(entry("le: 24"));
});

test.each([
  ["BGP", "{asn: 0}", "asn"],
  ["BGP", '{asn: "65536.0"}', "asn"],
  ["Interface", "{name: e, switchport: {mode: trunk, vlans: [4095]}}", "switchport.vlans"],
  ["PrefixList", prefixes("{prefix: 10.0.0.1/8}"), "entries.0.prefix"],
  ["PrefixList", prefixes("{prefix: 10.0.0.0/8, ge: 24, le: 16}"), "entries.0"],
  ["PrefixList", prefixes("{prefix: 10.0.0.0/8}, {prefix: '::/0'}"), "entries"],
  ["PrefixList", prefixes("{prefix: 10.0.0.0/8, sequence: 5}, {prefix: 11.0.0.0/8, sequence: 4}"), "entries"],
  ["RoutingPolicy", "{name: p, statements: [{name: 1, action: accept}, {name: '1', action: reject}]}", "statements"],
  ["ACL", rule("protocol: tcp, icmpType: 8"), "entries.0.protocol"],
  ["ACL", rule("protocol: icmp, icmpType: packet-too-big"), "entries.0.icmpType"],
  ["ACL", rule("protocol: icmp, icmpCode: 1"), "entries.0.icmpCode"],
  ["ACL", "{name: a, entries: [{action: deny, name: 10}, {action: permit, sequence: 10}]}", "entries"],
  ["ACL", "{name: a, entries: [{action: deny}], neighborDiscovery: true}", "neighborDiscovery"],
  ["ACL", rule("destinationPort: 22"), "entries.0.protocol"],
  ["ACL", rule("protocol: tcp, sourcePort: 90-80"), "entries.0.sourcePort"],
  ["ACL", rule("source: '::1'"), "entries"],
  ["StaticRoute", "{prefix: 10.0.0.0/8}", "nextHops"],
  ["StaticRoute", "{prefix: 10.0.0.0/8, discard: true, nextHops: [{address: 192.0.2.1}]}", "nextHops"],
  ["StaticRoute", "{prefix: 10.0.0.0/8, nextHops: [{address: '::1'}]}", "nextHops"],
  ["OSPF", "{areas: [{id: 0, interfaces: [{name: e}]}, {id: 1, interfaces: [{name: e}]}]}", "areas"],
  ["LAG", "{name: po1, members: [e, e]}", "members"],
  ["User", "{name: u, passwordHash: literal}", "passwordHash"],
  ["SNMP", "{}", ""],
  ["LLDP", "{enabled: true, interval: 1}", "interval"],
  ["Banner", '{motd: "a\\eb"}', "motd"],
])("%s %s is refused at %j", (kind, spec, field) => {
  expect(read(kind, spec).error?.issues.map(({ path }) => path.join("."))).toEqual([field]);
});

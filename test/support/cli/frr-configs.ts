import { createHash } from "node:crypto";

const side = (own, far, port) => `no ipv6 forwarding
interface ${port}
 ip address 198.51.100.${own}/30
 ip ospf network point-to-point
 ip ospf hello-interval 1
 ip ospf dead-interval 30
 ip ospf area 0
router ospf
 ospf router-id 192.0.2.${own}
router bgp 6450${own}
 bgp router-id 192.0.2.${own}
 neighbor 198.51.100.${far} remote-as 6450${far}
 neighbor 198.51.100.${far} timers connect 1
`;

export const FIXED = side(1, 2, "to-b");
export const NEIGHBOUR = side(2, 1, "to-a");

const port = (n) => `interface e${n}
 ?shutdown
 ?description {uplink|spare port}
 ?bandwidth {100|1000}
 ?ip address 10.${n}.{1|2}.1/24
 ?ipv6 address 2001:db8:${n}::{1|2}/64
 ?no ipv6 nd suppress-ra
 ?ip ospf cost {5|50}
 ?ip ospf priority {0|7}
 ?ip ospf network {point-to-point|non-broadcast}
 ?ip ospf passive
 ?ip ospf authentication{| message-digest}
 ?ip ospf authentication-key {one|two}
 ?ip ospf message-digest-key 1 md5 {one|two}
 ?ip ospf area {0|1|2}
 ?ip router isis core;?isis metric {20|30};?isis network point-to-point;?isis passive`;

const policy = (peer) =>
  ["route-map {A|B} in", "route-map {A|B} out", "prefix-list {P|Q} in", "soft-reconfiguration inbound", "weight {5|6}"]
    .map((line) => `  ?neighbor ${peer} ${line}`)
    .join("\n");

const peer = (name, first) => `?router bgp 64501
 neighbor ${name} ${first}
 ?neighbor ${name} description {transit|old transit}
 ?neighbor ${name} shutdown
 ?neighbor ${name} passive
 ?neighbor ${name} timers {3 9|10 30}
 ?neighbor ${name} advertisement-interval {5|7}
${name.includes(".") ? ["password {one|two}", "update-source {lo|192.0.2.1}", "ebgp-multihop {2|3}", "local-as {65100|65101}"].map((line) => ` ?neighbor ${name} ${line}`).join("\n") : ""}
 address-family ipv4 unicast
${policy(name)}
  ?neighbor ${name} next-hop-self
  ?neighbor ${name} allowas-in{| 2}
  ?neighbor ${name} maximum-prefix {10|20 warning-only}
 address-family ipv6 unicast
  ?neighbor ${name} activate`;

const entry = (name, seq) => `?route-map ${name} {permit|deny} ${seq}
 ?description {first|second}
 ?match ip address prefix-list {P|Q}
 ?match as-path {X|Y}
 ?match community {C|C exact-match}
 ?match tag {1|2}
 ?set local-preference {50|200}
 ?set metric {10|+5}
 ?set community {64501:1|64501:1 64501:2 additive}
 ?set as-path prepend {64501|64501 64501}`;

/** `?` makes a line optional, with all below it and all after its `;`. `{A|B}` is a choice. */
const TEMPLATE = `${port(1)}
${port(2)}
interface to-b
 ?description {core|backbone}
 ?ip ospf cost {7|8}
?ip route 10.9.0.0/16 {blackhole 200|10.1.1.9|10.1.1.9 50|10.1.1.9 tag 4 60}
?ip route 10.9.0.0/16 10.2.1.9{| 50}
?ipv6 route 2001:db8:9::/48 {blackhole|reject}
?ip prefix-list P seq {5|10} permit 10.0.0.0/8{| le 24}
?ip prefix-list P seq {7|15} {permit|deny} 172.16.0.0/12
?ip prefix-list Q seq 5 deny any
?access-list L seq 5 {permit|deny} 10.0.0.0/8
?bgp as-path access-list X seq {5|10} permit {_64502$|^$}
?bgp community-list standard C seq 5 permit 64501:{1|2}
${entry("A", 10)}
${entry("A", 20)}
${entry("B", 10)}
router isis core
 net 49.0001.0000.0000.0001.00
router ospf
 ?redistribute static{| metric 5| route-map A}
 ?log-adjacency-changes
router bgp 64501
 ?bgp log-neighbor-changes
 ?bgp bestpath as-path multipath-relax
 ?no bgp network import-check
 neighbor EDGE peer-group
 neighbor EDGE remote-as 65010
 ?neighbor 198.51.100.2 description {b|router b}
 ?neighbor NEW peer-group;neighbor NEW remote-as 6502{0|1};?neighbor 10.0.0.9 peer-group NEW
 address-family ipv4 unicast
  ?network 10.9.0.0/16{| route-map A}
  ?aggregate-address 10.0.0.0/8{| summary-only}
  ?redistribute static{| route-map B}
  ?maximum-paths {2|4}
${policy("198.51.100.2")}
${peer("10.0.0.1", "{remote-as 65001|remote-as 65002|peer-group EDGE}")}
${peer("e2", "interface {remote-as external|peer-group EDGE}")}`;

export function randomConfig(seed) {
  let count = 0;
  const below = (limit) =>
    createHash("sha256")
      .update(`${seed} ${(count += 1)}`)
      .digest()[0] % limit;
  const rows = [];
  let skipped = Infinity;
  for (const row of TEMPLATE.split("\n").filter(Boolean)) {
    const indent = row.search(/\S/u);
    if (indent > skipped) continue;
    const parts = row
      .trim()
      .split(";")
      .map((part) => (part.startsWith("?") && below(5) < 2 ? "" : part.replace(/^\?/u, "")));
    skipped = parts[0] === "" ? indent : Infinity;
    if (parts[0] !== "") rows.push(...parts.filter(Boolean).map((part) => " ".repeat(indent) + part));
  }
  return FIXED + rows.join("\n").replace(/\{(.*?)\}/gu, (_, all) => all.split("|")[below(all.split("|").length)]);
}

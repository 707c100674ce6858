/**
 * Commands for random walks on FRR, written as operators type them and not derived from the profile.
 * A row is `BLOCK > BLOCK > COMMAND`, and `(a|b)` is a choice. Few names and values make the commands meet.
 */

const BGP = "router bgp 64500";
const FAMILY = `${BGP} > address-family (ipv4|ipv4 unicast|ipv6 unicast)`;
const PEER = "neighbor (192.0.2.1|192.0.2.2|UP)";
const MAP = "route-map (A|B) (permit|permit|deny) 10";
const PORT = "interface (e1|e2)";

export const WALKS = [
  {
    subject: "routes and policies",
    daemons: ["zebra", "staticd", "bgpd"],
    setup: [],
    rows: [
      "ip route (10.1.0.0/16|10.1.2.3/16|10.1.0.0 255.255.0.0) (192.0.2.1|192.0.2.2|e1)(|| 1| 200)(||| vrf red)",
      "ip route 10.2.0.0/16 (Null0|null0|blackhole|reject)(|| tag 7| 200 tag 7)",
      "ipv6 route 2001:DB8:0::/32 2001:db8::(1|2)(| 200)",
      "vrf red > ip route 10.1.0.0/16 192.0.2.(1|2)",
      "ip prefix-list P (|seq 5 |seq 12 )(permit|deny) (any|10.0.0.0/8|10.0.0.0/8 le 24 ge 16)",
      "ipv6 prefix-list P (|seq 5 )permit 2001:DB8::/32(| le 48)",
      "access-list L (|seq 5 |seq 12 )(permit|deny) (any|10.0.0.0/8)",
      "bgp community-list standard C (|seq 5 )permit (64500:1|64500:20 64500:3|no-export)",
      "bgp as-path access-list S (|seq 5 )(permit|deny) (^$|_64501_)",
      MAP,
      `${MAP} > match (ip address prefix-list P|ip address L|community C|community C exact-match|as-path S|tag 7)`,
      `${MAP} > set community (none|64500:20 64500:3|65535:666 64500:1 additive)`,
      `${MAP} > set (local-preference|metric|weight|tag) (50|200)`,
      `${MAP} > set (as-path prepend 64500 64500|as-path prepend last-as 2|ip next-hop 192.0.2.9|ip next-hop unchanged)`,
      `${MAP} > (on-match next|on-match goto 20|continue 30|description two words)`,
    ],
  },
  {
    subject: "BGP",
    daemons: ["zebra", "bgpd", "bfdd"],
    setup: [BGP, "neighbor UP peer-group", "neighbor 192.0.2.1 remote-as 64501", "neighbor 192.0.2.2 remote-as 64501"],
    rows: [
      `${BGP} > neighbor UP peer-group`,
      `${BGP} > ${PEER} remote-as (64501|64502|external)`,
      `${BGP} > neighbor 192.0.2.(1|2) (remote-as 64501|peer-group UP)`,
      `${BGP} > ${PEER} (shutdown|shutdown message work|passive|description a peer|password s3cret|update-source lo)`,
      `${BGP} > ${PEER} (ebgp-multihop|ebgp-multihop 2|bfd|bfd profile F|timers 3 9|timers connect 5)`,
      `${BGP} > ${PEER} (route-map A in|activate|next-hop-self)`,
      `${BGP} > bgp (default ipv4-unicast|ebgp-requires-policy|log-neighbor-changes|graceful-shutdown|router-id 192.0.2.9)`,
      `${BGP} > timers bgp (60 180|10 30)`,
      `${BGP} > network (10.1.0.0/16|10.1.0.0 mask 255.255.0.0)(| route-map A)`,
      `${BGP} > address-family ipv4 > aggregate-address 10.0.0.0/8(| summary-only| summary-only as-set)`,
      `${FAMILY} > ${PEER} activate`,
      `${FAMILY} > ${PEER} (route-map|prefix-list) (A|B) (in|out)`,
      `${FAMILY} > ${PEER} (next-hop-self|soft-reconfiguration inbound|allowas-in|allowas-in 2|maximum-prefix 100|weight 5)`,
      `${FAMILY} > redistribute (connected|static)(| metric 5| route-map A| route-map A metric 5)`,
    ],
  },
  {
    subject: "interfaces and IGPs",
    daemons: ["zebra", "ospfd", "ospf6d", "isisd", "bfdd"],
    setup: ["router ospf", "area 9 stub", "router isis CORE", "interface e1", "ip router isis CORE"],
    rows: [
      `${PORT} > (shutdown|description a port|bandwidth 1000|ip address 192.0.2.1/24|ipv6 address 2001:DB8::1/64)`,
      `${PORT} > ip ospf (area 0|area 0.0.0.1|cost 5|priority 1|priority 0|passive|network point-to-point|bfd)`,
      `${PORT} > ip ospf (authentication|authentication message-digest|message-digest-key 1 md5 s3cret)`,
      `${PORT} > ip ospf (hello-interval 3|hello-interval 10|dead-interval 20)`,
      `${PORT} > ipv6 ospf6 (area 0|cost 5|passive|hello-interval 3|network point-to-point)`,
      `${PORT} > (ip|ipv6) router isis CORE`,
      `${PORT} > isis (metric|metric level-1|metric level-2|hello-interval|priority) (10|20)`,
      `${PORT} > isis (passive|network point-to-point|password md5 s3cret)`,
      `${PORT} > ip prefix-list P seq 5 permit any`,
      "router (ospf6|isis CORE)",
      "router ospf > (network 192.0.2.0/24 area 0|passive-interface e1|max-metric router-lsa administrative)",
      "router ospf > area 2 (stub|stub no-summary|nssa|range 10.0.0.0/8)",
      "router (ospf|ospf6) > (redistribute static|default-information originate)(| metric 5| metric-type 1| route-map A metric 5)",
      "router isis CORE > (lsp-gen-interval 1|lsp-gen-interval 30|max-lsp-lifetime 2000|set-overload-bit|spf-interval 5)",
    ],
  },
];

/** `below(n)` gives a random integer. Some commands are negated, and some abbreviated. */
export function randomCommands(rows, below) {
  const oneOf = (choices) => choices[below(choices.length)];
  const row = oneOf(rows).replace(/\(([^()]*)\)/gu, (_, choices) => oneOf(choices.split("|")));
  const typed = below(5) === 0 ? row.replace(/(?<=(?:^| )[a-z]{6})[a-z]+(?= )/gu, "") : row;
  const blocks = typed.split(" > ");
  const command = blocks.pop();
  return [...blocks, below(4) === 0 ? `no ${command}` : command];
}

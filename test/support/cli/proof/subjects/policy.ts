/** Route maps and the lists that they match. */
import type { Subject } from "../subject.ts";

export const POLICY_SUBJECTS: readonly Subject[] = [
  {
    name: "lists",
    daemons: ["zebra", "bgpd"],
    replace: [
      [/-list (standard |expanded )?TWO/u, "-list $1ONE"],
      [/ seq \d+/u, " seq 5"],
      [/(extcommunity-list .*(?:permit|deny)) (\d)/u, "$1 rt $2"],
      [/(as-path .*(?:permit|deny)) ONE/u, "$1 _64501$"],
      [/alias \S+/u, "alias 64500:1"],
    ],
    modes: [
      {
        enter: "",
        only: /^(?:(?:\S+ )?(?:as-path )?\S+-list|bgp community alias) /u,
        stories: [
          "ip prefix-list P seq 7 permit 10.1.1.1/8 le 24 ge 20; ip prefix-list P deny any; no ip prefix-list P deny any; no ip prefix-list P",
          "ip prefix-list P seq 5 deny any; ip prefix-list P seq 9 deny any; no ip prefix-list P seq 5; ip prefix-list P seq 9 deny any",
          "bgp as-path access-list A seq 7 permit ^$; bgp as-path access-list A deny _1_; bgp as-path access-list A deny _1_",
          "bgp community-list standard C permit 65535:666 2:1; bgp community-list expanded C permit 1:.*",
        ],
      },
    ],
  },
  {
    name: "route-maps",
    daemons: ["zebra", "bgpd -M rpki", "ospfd", "ospf6d"],
    replace: [
      [/next-hop local 2001:db8:/u, "next-hop local fe80:"],
      [/color 64500.*/u, "color 01:100"],
      [/ nt 64500.*/u, " nt 192.0.2.1:0"],
    ],
    excluded: [
      [/^match (?:metric 0|community-limit 0)/u, "crashes a daemon, so the profile refuses it"],
      [
        /^set (?:local-preference [A-Z]|m..-metric 0|metric [+-]?rtt)/u,
        "the router shows it, although a daemon rejects it",
      ],
      [/^match rpki-extcommunity/u, "FRR cannot remove it"],
    ],
    modes: [
      {
        setup: "bgp community alias 64500:1 ONE; bgp community alias 64500:2 TWO",
        enter: "route-map M permit 10",
        stories: ["set community no-export additive 64500:200 65535:666 64500:30", "on-match next; continue 20"],
      },
      {
        enter: "",
        only: /^route-map \S+ .*(?:permit|deny)/u,
        stories: [
          "route-map M permit 1; route-map M deny 1; route-map M permit 2; no route-map M optimization; no route-map M",
        ],
      },
    ],
  },
];

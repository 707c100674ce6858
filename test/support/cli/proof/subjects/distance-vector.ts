/** RIP, EIGRP, Babel and NHRP, with key chains. */
import type { Subject } from "../subject.ts";

const EIGRP_PORT = "interface e1; ip address 172.16.0.1/24; router eigrp 13; network 172.16.0.0/24";

export const DISTANCE_VECTOR_SUBJECTS: readonly Subject[] = [
  {
    name: "rip",
    daemons: ["zebra", "ripd", "ripngd"],
    replace: [
      [/hmac-sha-\d+/u, "hmac-sha-256"],
      [/(lifetime .*:.*:.*:.* )\d+$/u, "$12030"],
      [/ 1(?= Jan| Feb| 1993| 2030)/gu, " 10"],
    ],
    modes: [
      { enter: "router rip", stories: ["passive-interface e1; passive-interface default; no passive-interface e2"] },
      { enter: "router ripng" },
      { enter: "interface e1", only: /^ip(?:v6)? rip/u },
      { enter: "key chain KEYS; key 1", only: /^(?!key )/u },
    ],
  },
  {
    name: "eigrp",
    daemons: ["zebra", "eigrpd"],
    replace: [[/passive-interface \S+/u, "passive-interface e1"]],
    excluded: [[/metric \d+ 0|active-time disabled/u, "refused, as FRR prints another line"]],
    modes: [
      { enter: "router eigrp 13", setup: EIGRP_PORT },
      {
        enter: "interface e1",
        setup: `key chain ONE; ${EIGRP_PORT}`,
        only: /eigrp|^delay/u,
      },
    ],
  },
  {
    name: "babel",
    daemons: ["zebra", "babeld"],
    modes: [
      { enter: "router babel" },
      { enter: "interface e1", only: /^babel/u },
      { enter: "interface e1", setup: "interface e1; babel wired", only: /^babel/u },
    ],
  },
  {
    name: "nhrp",
    daemons: ["zebra", "nhrpd"],
    excluded: [[/^ip nhrp map \S+:/u, "the other address family"]],
    modes: [
      { enter: "interface e1", only: /^(?:ip(?:v6)? nhrp|tunnel)/u },
      { enter: "", only: /^nhrp/u },
    ],
  },
];

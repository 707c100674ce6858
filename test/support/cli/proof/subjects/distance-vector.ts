/** RIP, EIGRP, Babel and NHRP, with key chains. */
import type { Subject } from "../subject.ts";

export const DISTANCE_VECTOR_SUBJECTS: readonly Subject[] = [
  {
    name: "rip",
    daemons: ["zebra", "ripd", "ripngd"],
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
    modes: [
      { enter: "router eigrp 13" },
      {
        enter: "interface e1",
        setup: "interface e1; ip address 10.0.0.1/24; router eigrp 13; network 10.0.0.0/24",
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
    modes: [
      { enter: "interface e1", only: /^(?:ip(?:v6)? nhrp|tunnel)/u },
      { enter: "", only: /^nhrp/u },
    ],
  },
];

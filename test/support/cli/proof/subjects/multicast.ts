/** PIM, IGMP, MLD and MSDP. */
import type { Subject } from "../subject.ts";

const IPV4 = /^ip (?:pim|igmp|msdp|ssmpingd|multicast)/u;
const IPV6 = /^ipv6 (?:pim|mld|ssmpingd|multicast)/u;

export const MULTICAST_SUBJECTS: readonly Subject[] = [
  {
    name: "pim",
    daemons: ["zebra", "pimd", "pim6d"],
    modes: [
      {
        enter: "interface e1",
        setup: "access-list ONE permit any; ip prefix-list ONE permit any; interface e1; ip pim",
        only: IPV4,
        stories: ["ip igmp; ip pim drpriority 7; no ip igmp; no ip pim"],
      },
      { enter: "interface e1", only: /^ip (?:igmp|pim)(?!.*bsm)/u },
      {
        enter: "",
        only: IPV4,
        stories: [
          "ip msdp mesh-group M source 192.0.2.1; ip msdp mesh-group M member 192.0.2.2; ip msdp mesh-group M source 192.0.2.3",
        ],
      },
      { enter: "vrf blue", only: /^ip pim rp/u },
      { enter: "router pim", release: "10" },
      { enter: "interface e1", setup: "interface e1; ipv6 pim", only: IPV6, release: "10" },
      { enter: "", only: IPV6, release: "10" },
      { enter: "router pim6", release: "10" },
    ],
    replace: [
      [/^no (ip pim rp keep-alive-timer).*/u, "$1 185"],
      [/igmp join-group/u, "igmp join"],
      [/(join|-group) 192/u, "$1 239"],
      [/(join|-group) 2001/u, "$1 ff05"],
      [/ 10(\.\S+\/)/u, " 239$1"],
      [/ fd(\S+\/)/u, " ff$1"],
    ],
    excluded: [
      [/discovery (?:interval 60|scope 31)$/u, "sets nothing"],
      [/static-group|ssmpingd \S/u, "needs multicast routing and the address in the kernel"],
      [/msdp timers/u, "refused, as FRR swaps the timers"],
      [/^ipv6 pim active-active/u, "FRR does not save it"],
    ],
  },
];

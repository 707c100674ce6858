/** Refusals and advice of IOS that depend on other lines. Source: vswitch (see switching.ts), "Messages the configuration gives". */
import { aclNamed } from "../access-lists.ts";
import { type Block, has, linesOf, valueOf } from "../config-lines.ts";
import { addressesOf, shortName } from "../interfaces.ts";
import { contains } from "../numbers.ts";
import type { Behaviour } from "./behaviour.ts";

const on = "ios-xe-17";

export const IOS_CONDITIONS: readonly Behaviour[] = [
  {
    on: "ios-15",
    when: /^router (?:ospf|rip)/u,
    refuse: ({ root }) => has(root, "no ip routing") && "IP routing not enabled",
  },
  {
    on,
    when: /^(router ospf \d+|ntp server|snmp-server host \S+|address-family \S+) vrf (\S+)/u,
    refuse: ({ root }, [start = "", name = ""]) =>
      !hasVrf(root, name) && (start.startsWith("router") ? "Unknown VRF specified" : `% VRF ${name} not configured`),
  },
  {
    on,
    when: /^route-target /u,
    refuse: ({ mode, block, parent }) => {
      const vrf = mode === "vrf" ? block : parent;
      const name = vrf.text.split(" ")[2] ?? "";
      return (
        !has(vrf, "rd") &&
        `% VRF ${name} does not have an RD configured, please configure the RD before configuring route-target`
      );
    },
  },
  {
    on,
    when: /^ntp access-group (?!ipv6)(?:ipv4 )?\S+ (\S+)/u,
    refuse: ({ root }, [name = ""]) =>
      aclNamed(root, name) === undefined && `%Access-list ${name} ${/^\d+$/u.test(name) ? "is " : ""}not defined`,
  },
  {
    on,
    when: /^(?:no switchport|switchport mode (?:dot1q-tunnel|private-vlan promiscuous))$/u,
    refuse: ({ block }) =>
      has(block, "authentication port-control") &&
      "Command rejected: Conflict with Authentication. \nAuthentication must be disabled before changing port mode ",
  },
  {
    on,
    when: /^duplex half/u,
    refuse: ({ block }) =>
      !/^(?:auto )?100?(?: 100)?$/u.test(valueOf(block, "speed") ?? "") &&
      "\n% Duplex cannot be set to half when speed autonegotiation subset contains 1Gbps,2.5Gbps,5Gbps or 10Gbps\n",
  },
  {
    on,
    mode: /^config$/u,
    when: /^track (\d+) ((?:ip )?\S+)/u,
    refuse: ({ root }, [number = "", kind = ""]) =>
      has(root, `track ${number}`) &&
      !has(root, `track ${number} ${kind}`) &&
      `% Cannot change tracked object ${number} - delete old config first`,
  },
  {
    on,
    when: /^match ip address (?!prefix-list)/u,
    refuse: ({ block }) =>
      has(block, "match ip address prefix-list") &&
      "% prefix-list and access-list can not co-exist in one route-map sequence.",
  },
  {
    on,
    when: /^monitor session \d+ (source|destination) interface (\S+)/u,
    refuse: ({ root }, [role, port = ""]) => {
      const other = role === "source" ? "destination" : "source";
      return (
        linesOf(root, "monitor session").some(({ text }) => `${text} `.includes(` ${other} interface ${port} `)) &&
        `% Interface(s) ${shortName(port)} already configured as monitor ${other}s`
      );
    },
  },
  {
    on,
    when: /^standby (?:\d+ )?ip (\S+)/u,
    after: ({ block, say }, [address = ""]) => {
      if (!addressesOf(block).some((subnet) => contains(subnet, address)))
        say("% Warning: address is not within a subnet on this interface");
    },
  },
  adviceOnChange(
    /^auto-cost /u,
    "% OSPF: Reference bandwidth is changed. \n        Please ensure reference bandwidth is consistent across all routers.",
  ),
  adviceOnChange(
    /^spanning-tree mode /u,
    "Warning: Changing STP mode can disrupt the traffic and make system unstable\nRecommend to change STP mode only during maintenance window",
  ),
];

/** `Mgmt-vrf` exists from the factory. */
function hasVrf(root: Block, name: string): boolean {
  return name === "Mgmt-vrf" || has(root, `vrf definition ${name}`) || has(root, `ip vrf ${name}`);
}

function adviceOnChange(when: RegExp, advice: string): Behaviour {
  return {
    on,
    when,
    after: ({ isNew, say }) => {
      if (isNew) say(advice);
    },
  };
}

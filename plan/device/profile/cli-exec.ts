/** The profile fields for `tenure exec` and the ping check. */
import { z } from "zod";
import { isRegExp } from "../../../codec/cli/grammar/word-types.ts";

export const cliReadOnly = z
  .array(z.string().regex(/^[\w/-]+(?:[ |][\w/-]+)*(?: \$)?$/, "expected keywords, such as: show ip route|arp"))
  .exactOptional()
  .describe(
    "The first words of the commands that tenure exec may send. A word may be a|b. After $, no word may follow.",
  );

const pingCommand = z.string().regex(/^[ -~]*\{address\}[ -~]*$/, "expected one line with {address}");

export const cliPing = z.strictObject({
  ipv4: pingCommand.describe("Pings {address}. A part in brackets is sent only if its {vrf} or {source} is given."),
  ipv6: pingCommand.exactOptional().describe("Default: the same command."),
  received: z
    .string()
    .refine(isRegExp, "expected a regular expression")
    .describe("Its first group is the number of replies."),
  stopAfter: z.number().positive().max(30).exactOptional().describe("Seconds until Ctrl-C, if a ping does not end."),
});
export type PingRule = Readonly<z.output<typeof cliPing>>;

/**
 * For devices whose commands resemble those of IOS. It lists subjects, because some `show` commands print secrets in tables,
 * read files or memory, or write a file: `show snmp community`, `show ntp authentication-keys`, `show logging process X to-file`.
 */
export const USUAL_READ_ONLY = [
  "show version|inventory|module|clock|environment|users",
  "show logging $",
  "show interface|interfaces|etherchannel|port-channel|lacp|vlan|spanning-tree|mac|mac-address-table|lldp|cdp|arp",
  "show vrf|bgp|isis|bfd|mpls|vrrp|access-lists|route-map|policy-map",
  "show ip|ipv6 interface|route|bgp|ospf|pim|mroute|access-lists|prefix-list",
  "show ip arp|igmp",
  "show ipv6 neighbors",
  "show ntp associations|status",
  "show processes cpu",
];

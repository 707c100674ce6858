/**
 * The entries of ACLs. Every release stores them as `NUMBER RULE` in a named block, and prints them in its own way.
 * Sources: Security Configuration Guide, "IP Access List Entry Sequence Numbering"; EOS User Manual, "ACLs and Route Maps".
 */
import { isIPv4 } from "node:net";
import { type Block, captures, lastWord, lineOf } from "./config-lines.ts";
import { bitsOf, contains, dotted, prefixOf, subnetOf, without } from "./numbers.ts";
import type { Platform } from "./releases.ts";

export interface Entry {
  readonly number: number;
  readonly rule: string;
}

const TCP =
  "7 echo,9 discard,13 daytime,19 chargen,20 ftp-data,21 ftp,23 telnet,25 smtp,37 time,43 whois,49 tacacs,53 domain,70 gopher,79 finger,80 www,109 pop2,110 pop3,111 sunrpc,113 ident,119 nntp,179 bgp,194 irc,512 exec,513 login,514 cmd,515 lpd";
const UDP =
  "7 echo,9 discard,37 time,49 tacacs,53 domain,67 bootps,68 bootpc,69 tftp,111 sunrpc,123 ntp,137 netbios-ns,138 netbios-dgm,139 netbios-ss,161 snmp,162 snmptrap,500 isakmp,514 syslog,520 rip,4500 non500-isakmp";
/** The common names only. */
const PORT_NAMES: Readonly<Record<string, string>> = {
  "ios tcp": TCP,
  "ios udp": UDP,
  "eos tcp": `${TCP},22 ssh,88 kerberos,143 imap,389 ldap,443 https,445 microsoft-ds,636 ldaps`,
  "eos udp": `${UDP},1812 radius,1813 radius-acct`,
};
const PROTOCOLS = "1 icmp,2 igmp,6 tcp,17 udp,47 gre,89 ospf,103 pim";
const IPV6_PROTOCOLS: Readonly<Record<Platform, string>> = {
  ios: "6 tcp,17 udp,58 icmp",
  eos: `${PROTOCOLS},58 icmpv6`,
};
/** By `TYPE` or `TYPE/CODE`. The common names only, from the Security Command Reference and the EOS User Manual. */
const ICMP =
  "0 echo-reply,3 unreachable,3/0 net-unreachable,3/1 host-unreachable,3/3 port-unreachable,3/4 packet-too-big,3/13 administratively-prohibited,4 source-quench,5 redirect,8 echo,11 time-exceeded,11/0 ttl-exceeded,12 parameter-problem";
const ICMPV6 =
  "1 unreachable,1/4 port-unreachable,2 packet-too-big,3 time-exceeded,4 parameter-problem,128 echo-request,129 echo-reply,133 router-solicitation,134 router-advertisement";
const ICMPV6_NAMES: Readonly<Record<Platform, string>> = {
  ios: `${ICMPV6},135 nd-ns,136 nd-na`,
  eos: `${ICMPV6},135 neighbor-solicitation,136 neighbor-advertisement`,
};
const DSCP = "8 cs1,10 af11,16 cs2,18 af21,24 cs3,26 af31,32 cs4,34 af41,40 cs5,46 ef,48 cs6,56 cs7";
const ADDRESS = String.raw`(any|host \S+|object-group \S+|\S+/\d+|[\d.]{7,} [\d.]{7,})`;
const PORTS = String.raw`(?: ((?:eq|neq|lt|gt|range)(?: (?!any|host |object-group|log|established)[\w-]+(?= |$))+))?`;
export const EXTENDED_RULE = new RegExp(
  String.raw`^(?:permit|deny) ((?:object-group )?\S+) ${ADDRESS}${PORTS} ${ADDRESS}${PORTS}(.*)`,
  "u",
);
const ICMP_NUMBERS = new RegExp(
  String.raw`^(\w+ icmp(?:v6)? (?:${ADDRESS.slice(1)} (?:${ADDRESS.slice(1)}) (\d+(?: \d+)?)\b`,
  "u",
);
export const STANDARD_RULE = /^(?:permit|deny) (any|host \S+|\S+\/\d+|[\d.]{7,}(?: [\d.]{7,})?)(?: log)?$/u;

export function isAcl({ text }: Block): boolean {
  return /^(?:ip|ipv6) access-list (?:standard |extended )?\S+$/u.test(text);
}

export function aclNamed(root: Block, name: string | undefined): Block | undefined {
  return root.lines.find((line) => line.text.startsWith("ip ") && isAcl(line) && lastWord(line.text) === name);
}

export function numberedHeader(number: number): string {
  const isStandard = number < 100 || (number >= 1300 && number < 2000);
  return `ip access-list ${isStandard ? "standard" : "extended"} ${number}`;
}

export function isRemark(rule: string): boolean {
  return rule.startsWith("remark ");
}

/** In an IPv4 list of IOS, a remark has the number of the entry that follows it. A trailing one has none. */
export function sharesNumber(acl: Block, rule: string, platform: Platform): boolean {
  return platform === "ios" && acl.text.startsWith("ip ") && isRemark(rule);
}

export function entriesOf(acl: Block): Entry[] {
  return captures(acl, /^(\d+) (.*)/u).map(([number, rule = ""]) => ({ number: Number(number), rule }));
}

/**
 * IOS lists the hosts of a standard list first, in hash order (Cisco Networking Academy, RSE 9.2.2.6).
 * The hash is not published; the XOR of the octets fits the transcripts found. A host never passes an entry that covers it.
 */
export function listedEntries(acl: Block): Entry[] {
  const entries = entriesOf(acl);
  if (!acl.text.includes(" standard ")) return entries;
  const sourceOf = ({ rule }: Entry): string => STANDARD_RULE.exec(rule)?.[1] ?? "";
  const hashOf = (entry: Entry): number =>
    sourceOf(entry)
      .split(".")
      .reduce((hash, octet) => hash ^ Number(octet), 0);
  const ranges = entries.filter((entry) => /any| /u.test(sourceOf(entry)));
  const isCovered = (host: Entry): boolean =>
    ranges.some((range) => range.number < host.number && covers(acl, sourceOf(range), sourceOf(host)));
  const hosts = entries.filter((entry) => isIPv4(sourceOf(entry)) && !isCovered(entry));
  hosts.sort((a, b) => hashOf(a) - hashOf(b));
  return [...hosts, ...without(entries, hosts)];
}

/** Where IOS prints the remarks of reordered hosts is unconfirmed, so a list with remarks keeps its order. */
export function printedEntries(acl: Block): Entry[] {
  const entries = entriesOf(acl);
  return entries.some(({ rule }) => isRemark(rule)) ? entries : listedEntries(acl);
}

export function setEntries(acl: Block, entries: readonly Entry[]): void {
  const sorted = [...entries].sort(
    (a, b) => a.number - b.number || Number(isRemark(b.rule)) - Number(isRemark(a.rule)),
  );
  const settings = acl.lines.filter(({ text }) => !/^\d/u.test(text));
  acl.lines = [...settings, ...sorted.map(({ number, rule }) => ({ text: `${number} ${rule}`, lines: [] }))];
}

/** On IOS, `permit 6 10.1.1.1 0.0.0.0 any eq 80` is `permit tcp host 10.1.1.1 any eq www`. */
export function spelledRule(acl: Block, typed: string, platform: Platform): string {
  if (isRemark(typed)) return typed;
  const rule = typed
    .replace(/ +/gu, " ")
    .replace(/(?<=^\w+ )\d+(?= )/u, (number) =>
      nameIn(acl.text.startsWith("ipv6") ? IPV6_PROTOCOLS[platform] : PROTOCOLS, number),
    )
    .replace(/host \S+|([\d.]{7,}) ([\d.]{7,})/gu, (all, address?: string, wildcard?: string) =>
      address === undefined ? all : spelledAddress(address, bitsOf(wildcard ?? ""), platform),
    )
    .replace(/([\d.]{7,})\/32/gu, "host $1")
    .replaceAll(" 0.0.0.0/0", " any")
    .replace(ICMP_NUMBERS, (all, start: string, numbers: string) => {
      const name = nameIn(acl.text.startsWith("ipv6") ? ICMPV6_NAMES[platform] : ICMP, numbers.replace(" ", "/"));
      return /^\d/u.test(name) ? all : `${start} ${name}`;
    })
    .replace(/(?<= dscp )\d+/u, (number) => nameIn(DSCP, number))
    .replace(/( log)((?: established| dscp \S+)+)/u, "$2$1");
  if (platform === "ios" && acl.text.includes(" standard ")) return rule.replace("host ", "");
  if (platform === "ios" && acl.text.startsWith("ipv6"))
    return namedPorts(rule, platform).replace(/\S*:\S*/gu, (address) => address.toUpperCase());
  return namedPorts(rule, platform);
}

/** Whether a new SSH connection passes. A list that is missing or empty permits everything. */
export function permitsSsh(root: Block, name: string | undefined, from: string, to: string): boolean {
  const acl = aclNamed(root, name);
  const rules = (acl === undefined ? [] : entriesOf(acl)).map(({ rule }) => rule).filter((rule) => !isRemark(rule));
  const match = rules.find((rule) => {
    const standard = STANDARD_RULE.exec(rule)?.[1];
    if (standard !== undefined) return covers(root, standard, from);
    const [, protocol, source = "", sourcePorts, target = "", ports, rest = ""] = EXTENDED_RULE.exec(rule) ?? [];
    if ((protocol !== "ip" && protocol !== "tcp") || rest.includes("established")) return false;
    return covers(root, source, from) && covers(root, target, to) && hasPort(sourcePorts, 50_000) && hasPort(ports, 22);
  });
  return match?.startsWith("permit") ?? rules.length === 0;
}

function nameIn(names: string, number: string): string {
  return lastWord(names.split(",").find((each) => each.startsWith(`${number} `)) ?? number);
}

function namedPorts(rule: string, platform: Platform): string {
  const names = PORT_NAMES[`${platform} ${rule.split(" ")[1] ?? ""}`] ?? "";
  return rule.replace(new RegExp(`(?<!ttl)${PORTS}`, "gu"), (ports) =>
    ports.replace(/\b\d+\b/gu, (port) => nameIn(names, port)),
  );
}

function spelledAddress(address: string, wildcard: number, platform: Platform): string {
  if (wildcard === 0) return `host ${address}`;
  if (wildcard === -1) return "any";
  const isPrefix = (wildcard & (wildcard + 1)) === 0;
  if (platform === "eos" && isPrefix) return prefixOf({ address, length: Math.clz32(wildcard) });
  return `${dotted(bitsOf(address) & ~wildcard)} ${dotted(wildcard)}`;
}

export function covers(root: Block, range: string, address: string): boolean {
  if (range === "any") return true;
  if (range.includes("/")) return contains(subnetOf(range), address);
  if (range.startsWith("object-group")) {
    const members = captures(lineOf(root, `object-group network ${lastWord(range)}`), /^(?:host )?(\d.*)/u);
    return members.some(([member = ""]) => contains(subnetOf(member), address));
  }
  const [base = "", wildcard = "0"] = range.replace("host ", "").split(" ");
  return ((bitsOf(base) ^ bitsOf(address)) & ~bitsOf(wildcard)) === 0;
}

function hasPort(condition: string | undefined, port: number): boolean {
  if (condition === undefined) return true;
  const [operator, ...words] = condition.split(" ");
  const names = PORT_NAMES["eos tcp"]?.split(",") ?? [];
  const ports = words.map((word) => Number.parseInt(names.find((each) => lastWord(each) === word) ?? word));
  const [first = 0, second = 0] = ports;
  if (operator === "range") return port >= first && port <= second;
  if (operator === "lt") return port < first;
  if (operator === "gt") return port > first;
  return ports.includes(port) === (operator === "eq");
}

/**
 * IOS-XE tries entries by sequence number and denies the rest. An ACL that is missing or empty permits everything. Catalyst
 * switches permit neighbor solicitations and advertisements before the implicit deny, and ASR routers do not.
 */
import ipaddr from "ipaddr.js";
import type { NativeNode } from "../routes/native-node.ts";
import {
  type Evaluator,
  type Packet,
  byNumber,
  holds,
  inPrefix,
  isBetween,
  isNeighborDiscovery,
  numberOf,
} from "./packet.ts";

const PORTS = { domain: 53, www: 80, ntp: 123, cmd: 514, syslog: 514 };
const ONLY_FOR = { www: 6, cmd: 6, ntp: 17, syslog: 17 } as Readonly<Record<string, number>>;
const MESSAGES: Readonly<Record<Packet["version"], Readonly<Record<string, readonly number[]>>>> = {
  ipv4: { "echo-reply": [0], unreachable: [3], "host-unreachable": [3, 1], "packet-too-big": [3, 4], echo: [8] },
  ipv6: {
    unreachable: [1],
    "no-admin": [1, 1],
    "port-unreachable": [1, 4],
    "echo-request": [128],
    "nd-ns": [135],
    "nd-na": [136],
  },
};
const KNOWN =
  /^(?:remark|ace-rule\/(?:action|protocol|log|(?:dst-|destination-)?any|(?:dst-)?host(?:-address)?|(?:dest-)?(?:ipv4-address|mask)|(?:source|destination)-(?:host|prefix)|(?:src|dst)-(?:eq|gt|lt|range[12])|named-msg-type|msg-(?:type|type-case|code)))$/u;

export function iosxe(platform: "switch" | "router"): Evaluator {
  return (root, { port, direction }, packet) => {
    const [, type = "", number = ""] = /^(\D+)(.*)$/u.exec(port) ?? [];
    const holder = root.one(`native/interface/${type}`, number);
    const [list, name] =
      packet.version === "ipv4"
        ? ["ip/access-list/extended", holder?.text(`ip/access-group/${direction}/acl/acl-name`)]
        : ["ipv6/access-list/named-acl", holder?.one("ipv6/traffic-filter", direction)?.text("access-list")];
    const entries = name === undefined ? [] : (root.one(`native/${list}`, name)?.all("access-list-seq-rule") ?? []);
    const rules = byNumber(entries).flatMap((entry) => entry.expectOnly(KNOWN).all("ace-rule"));
    const rule = rules.find((each) => matches(each, packet));
    if (rule !== undefined) return rule.text("action") === "permit";
    return rules.length === 0 || (platform === "switch" && isNeighborDiscovery(packet));
  };
}

function matches(rule: NativeNode, packet: Packet): boolean {
  const protocols = { icmp: packet.version === "ipv4" ? 1 : 58, tcp: 6, udp: 17, gre: 47 };
  const named = rule.text("named-msg-type");
  const [type, code] =
    named === undefined
      ? [rule.number("msg-type|msg-type-case"), rule.number("msg-code")]
      : (MESSAGES[packet.version][named] ?? [numberOf({}, named)]);
  return (
    holds(
      rule.text("protocol"),
      (text) => /^ip(?:v6)?$/u.test(text) || numberOf(protocols, text) === packet.protocol,
    ) &&
    hasAddress(rule, packet.source, [
      "any",
      "host|host-address|source-host",
      "source-prefix",
      "ipv4-address",
      "mask",
    ]) &&
    hasAddress(rule, packet.destination, [
      "dst-any|destination-any",
      "dst-host|dst-host-address|destination-host",
      "destination-prefix",
      "dest-ipv4-address",
      "dest-mask",
    ]) &&
    hasPort(rule, "src", packet.sourcePort, packet.protocol) &&
    hasPort(rule, "dst", packet.destinationPort, packet.protocol) &&
    (type ?? packet.icmpType) === packet.icmpType &&
    (code ?? packet.icmpCode) === packet.icmpCode
  );
}

function hasAddress(rule: NativeNode, address: string, leafs: readonly string[]): boolean {
  const [any, host, prefix, base, wildcard] = leafs.map((leaf) => rule.text(leaf));
  if ([any, host, prefix, base].filter((each) => each !== undefined).length !== 1)
    throw new Error("expected one address");
  const bytes = (text: string): number[] => ipaddr.parse(text).toByteArray();
  const ignored = wildcard === undefined ? [] : bytes(wildcard);
  return (
    holds(prefix, (text) => inPrefix(address, text)) &&
    holds(host ?? base, (text) =>
      bytes(text).every((byte, at) => ((byte ^ bytes(address)[at]) & ~(ignored[at] ?? 0)) === 0),
    )
  );
}

function hasPort(rule: NativeNode, side: string, port: number | undefined, protocol: number): boolean {
  const [eq, gt, lt, from, to] = ["eq", "gt", "lt", "range1", "range2"].map((operator) => {
    const text = rule.text(`${side}-${operator}`);
    if (text !== undefined && (ONLY_FOR[text] ?? protocol) !== protocol)
      throw new Error(`${text} is of another protocol`);
    return text === undefined ? undefined : numberOf(PORTS, text);
  });
  if (gt !== undefined) return isBetween(port, gt + 1, 65_535);
  if (lt !== undefined) return isBetween(port, 0, lt - 1);
  const first = eq ?? from;
  return first === undefined || isBetween(port, first, to);
}

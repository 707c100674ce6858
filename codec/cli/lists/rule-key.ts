/** Tells whether two entries of an access list are the same, whichever names and order of options they use. */
import { ICMPV6_NAMES, ICMP_NAMES, PORT_NAMES, PROTOCOL_NAMES } from "./acl-names.ts";

const OPTION =
  / (?=(?:established|log|log-input|dscp|precedence|tos|fragments|tracked|ttl|hop-limit|time-range|option|ack|fin|psh|rst|syn|urg)(?: |$))/u;
const PORTS = /(?<= (?:eq|neq|lt|gt|range) )(?:(?!any|host |object-group|addrgroup)[\w-]+(?: |$))+/gu;
const LAST_WORD = /(?<!-group|addrgroup) ([a-z-]+)$/u;

/** Equal for entries with the same action, match and options. `rule` is in the profile's spelling. */
export function ruleKey(rule: string, list: string): string {
  const [, action, protocol = "", rest] = /^(permit|deny) +(\S+)( \S+ .+)$/u.exec(rule) ?? [];
  if (rest === undefined || !/^(?:ip |ipv6 )?access-list /u.test(list)) return rule;
  const [match = "", ...options] = rest.split(OPTION);
  const number = PROTOCOL_NAMES.get(protocol === "icmp" && list.startsWith("ipv6") ? "icmpv6" : protocol) ?? protocol;
  return [action, number, inDigits(match, number), ...options.sort()].join(" ");
}

function inDigits(match: string, protocol: string): string {
  if (protocol === PROTOCOL_NAMES.get("icmp")) return withMessage(match, ICMP_NAMES);
  if (protocol === PROTOCOL_NAMES.get("icmpv6")) return withMessage(match, ICMPV6_NAMES);
  return match.replace(PORTS, (ports) => ports.replace(/\S+/gu, (port) => PORT_NAMES.get(port) ?? port));
}

function withMessage(match: string, names: ReadonlyMap<string, string>): string {
  return match.replace(LAST_WORD, (_, name: string) => ` ${names.get(name)?.replace("/", " ") ?? name}`);
}

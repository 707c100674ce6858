/**
 * One line of an IOS or EOS access list as a rule. Where a line has words that are not modelled, the rule keeps the parts
 * that those words cannot widen, so the line is reported only for packets that it may match.
 */
import { singleSpaced } from "../../../codec/cli/single-spaced.ts";
import type { Bits, IpVersion } from "../fields.ts";
import { PROTOCOLS, type PacketRule, type Service, only, ruleForAll, unknownRules } from "../packets/packet-rules.ts";
import { takeAddress, takeIcmp, takePorts, takeProtocol } from "./acl-words.ts";
import type { ObjectGroups } from "./object-groups.ts";

/** These can only narrow an entry. Another word may be a port or an ICMP message whose name is not known. */
const NARROWING =
  /^(?:established|dscp|precedence|tos|ecn|fragments|time-range|ttl|hop-limit|option|flow-label|routing|reflect|tracked|match-a\w+|ack|fin|psh|rst|syn|urg)$/u;

/** `rule` has no sequence number. */
export function readAclEntry(rule: string, version: IpVersion, groups: ObjectGroups): readonly PacketRule[] {
  const text = singleSpaced(rule);
  const [action = "", ...words] = withoutLogging(text.split(" "));
  const identity = `${action} ${words.join(" ")}\n${groups.namedBy(words)}`;
  if (action !== "permit" && action !== "deny") return unknownRules(text, identity);
  const reader = new EntryReader(words, version, groups);
  const match = reader.read();
  const unmodelled = match === undefined || !reader.isExact ? text : undefined;
  return [{ ...ruleForAll(action === "permit"), ...match, identity, unmodelled }];
}

/** A last word after `log` is a tag for the log messages, unless it is a condition. */
function withoutLogging(words: readonly string[]): readonly string[] {
  const at = words.findLastIndex((word) => word === "log" || word === "log-input");
  if (at < 0) return words;
  const hasTag = at === words.length - 2 && !NARROWING.test(words[at + 1] ?? "");
  return words.toSpliced(at, hasTag ? 2 : 1);
}

class EntryReader {
  isExact = true;
  readonly #words: string[];
  readonly #version: IpVersion;
  readonly #groups: ObjectGroups;

  constructor(words: string[], version: IpVersion, groups: ObjectGroups) {
    this.#words = words;
    this.#version = version;
    this.#groups = groups;
  }

  /** Undefined if it is not even known which words are the addresses. */
  read(): Partial<PacketRule> | undefined {
    const words = this.#words;
    const source = takeAddress(words, this.#version);
    if (source !== undefined) return words.length === 0 ? { sources: [source] } : undefined;
    const services = this.#takeGroup((name) => this.#groups.services(name), {});
    const protocol = services === undefined ? takeProtocol(words, this.#version) : {};
    if (protocol === undefined) return undefined;
    const number = protocol.protocol?.[0]?.from;
    const hasPorts = number === PROTOCOLS.tcp || number === PROTOCOLS.udp;
    const sources = this.#takeEnd();
    const sourcePort = hasPorts ? takePorts(words) : undefined;
    const destinations = sources && this.#takeEnd();
    if (sources === undefined || destinations === undefined) return { services: this.#inexact(services ?? [protocol]) };
    const service = { ...protocol, sourcePort, ...this.#takeDetails(number) };
    return { services: services ?? [service], sources, destinations };
  }

  #takeEnd(): readonly Bits[] | undefined {
    const isIpv4 = this.#version === "ipv4";
    const group = this.#takeGroup((name) => (isIpv4 ? this.#groups.addresses(name) : undefined), "");
    const address = group === undefined ? takeAddress(this.#words, this.#version) : undefined;
    return address === undefined ? group : [address];
  }

  /** A group that is not modelled may have `any` member. */
  #takeGroup<Member>(
    membersOf: (name: string) => readonly Member[] | undefined,
    any: Member,
  ): readonly Member[] | undefined {
    if (this.#words[0] !== "object-group") return undefined;
    const [, name = ""] = this.#words.splice(0, 2);
    return membersOf(name) ?? this.#inexact([any]);
  }

  /** What follows the destination. */
  #takeDetails(protocol: number | undefined): Service {
    const words = this.#words;
    const isIcmp = protocol === PROTOCOLS.icmp || protocol === PROTOCOLS.icmpv6;
    const hasPorts = protocol === PROTOCOLS.tcp || protocol === PROTOCOLS.udp;
    const details = isIcmp ? takeIcmp(words, protocol) : { destinationPort: hasPorts ? takePorts(words) : undefined };
    if (words.length === 0) return { ...details };
    if (protocol === PROTOCOLS.tcp && words.join(" ") === "established") return { ...details, established: only(1) };
    return this.#inexact(NARROWING.test(words[0] ?? "") ? { ...details } : {});
  }

  #inexact<Value>(value: Value): Value {
    this.isExact = false;
    return value;
  }
}

/** The routes that one entry of an access list, AS path list or community list matches. Undefined: it is not modelled. */
import type { AttributeTest, Conditions } from "../conditions.ts";
import { type Diagram, type Diagrams, PASS } from "../diagrams.ts";
import { type Bits, bitsOfPrefix } from "../fields.ts";
import { routeSet } from "../prefix-rule.ts";
import { asPathMatches, communitiesMatch, hasMember } from "../routes/attribute-tests.ts";
import { union } from "../sets.ts";
import { takeAddress } from "./acl-words.ts";
import type { Platform } from "./platforms.ts";

const MATCHES_ALL = /^\^?\.\*\$?$/u;
/** EOS matches whole AS numbers, not characters. For these expressions that makes no difference to an example. */
const PLAIN_PATH = /^(?:[\^$_ |()+]|\.\*|\d)+$/u;

const WELL_KNOWN: ReadonlyMap<string, string> = new Map([
  ["65535:0", "graceful-shutdown"],
  ["gshut", "graceful-shutdown"],
  ["65535:666", "blackhole"],
  ["65535:65281", "no-export"],
  ["65535:65282", "no-advertise"],
  ["65535:65283", "local-as"],
  ["no-export-subconfed", "local-as"],
  ["65535:65284", "no-peer"],
]);

export function asPathRule(conditions: Conditions, platform: Platform, rule: string): Diagram | undefined {
  const source = platform === "eos" ? rule.replace(/ any$/u, "") : unquoted(rule);
  if (MATCHES_ALL.test(source)) return PASS;
  if (platform === "eos" && !PLAIN_PATH.test(source)) return undefined;
  return expressionRule(conditions, platform, source, asPathMatches(source));
}

export function expandedCommunityRule(conditions: Conditions, platform: Platform, rule: string): Diagram | undefined {
  const source = unquoted(rule);
  if (MATCHES_ALL.test(source) && platform !== "eos") return PASS;
  return expressionRule(conditions, platform, source, communitiesMatch(source, platform === "eos"));
}

function expressionRule(
  conditions: Conditions,
  platform: Platform,
  source: string,
  test?: AttributeTest,
): Diagram | undefined {
  // IOS takes braces literally.
  return test === undefined || (platform === "ios" && source.includes("{")) ? undefined : conditions.test(test);
}

function unquoted(rule: string): string {
  return rule.replace(/^"(.*)"$/u, "$1");
}

/** A route needs all its communities. */
export function communityRule(conditions: Conditions, platform: Platform, rule: string): Diagram | undefined {
  if (rule.toLowerCase() === "internet" && platform !== "eos") return PASS;
  const names = communityNames(rule);
  return names && conditions.allOf(names.map((name) => hasMember("communities", name)));
}

/** Undefined unless each word is a community. */
export function communityNames(text: string): readonly string[] | undefined {
  const names = text.toLowerCase().split(" ").map(communityName);
  const isKnown = (name: string): boolean => /^\d+:\d+$/u.test(name) || [...WELL_KNOWN.values()].includes(name);
  return names.every(isKnown) ? names : undefined;
}

/** Without `ip bgp-community new-format`, IOS prints a community as one number. */
function communityName(word: string): string {
  const pair = /^\d+$/u.test(word) ? `${Math.floor(Number(word) / 2 ** 16)}:${Number(word) % 2 ** 16}` : word;
  return WELL_KNOWN.get(pair) ?? pair;
}

export function largeCommunityRule(conditions: Conditions, rule: string): Diagram | undefined {
  if (!/^\d+:\d+:\d+(?: \d+:\d+:\d+)*$/u.test(rule)) return undefined;
  return conditions.allOf(rule.split(" ").map((each) => hasMember("largeCommunities", each)));
}

export function extendedCommunityRule(conditions: Conditions, rule: string): Diagram | undefined {
  const values = rule.toLowerCase().match(/(?:rt|soo) [\d.]+:\d+/gu) ?? [];
  if (values.join(" ") !== rule.toLowerCase()) return undefined;
  return conditions.allOf(values.map((each) => hasMember("extendedCommunities", each)));
}

/** FRR's own form: the prefix and all longer ones, or with `exact-match` that prefix alone. */
export function zebraRule(diagrams: Diagrams, rule: string): Diagram | undefined {
  const [, prefix = "", exact] = /^(\S+\/\d+)( exact-match)?$/u.exec(rule) ?? [];
  const version = prefix.includes(":") ? "ipv6" : "ipv4";
  const bits = prefix === "" ? undefined : bitsOfPrefix(prefix, version);
  if (bits === undefined) return undefined;
  return routeSet(diagrams, {
    version,
    bits,
    lengths: { from: bits.length, to: exact === undefined ? 128 : bits.length },
  });
}

/** A standard entry tests the address of a route. In BGP, an extended one also tests its mask, as the destination. */
export function wildcardRule(diagrams: Diagrams, rule: string, isForBgp: boolean): Diagram | undefined {
  const words = rule.replace(/ log$/u, "").split(/ +/u);
  const isExtended = words[0] === "ip";
  if (isExtended) words.shift();
  const address = takeAddress(words, "ipv4");
  const mask = isExtended ? takeAddress(words, "ipv4") : "";
  if (address === undefined || mask === undefined || words.length > 0 || rule.includes("/")) return undefined;
  if (address === "" && mask === "") return PASS;
  if (isExtended && !isForBgp) return undefined;
  // The bits of a route beyond its length are zero.
  const lengths = Array.from({ length: 33 }, (_each, length) => length).filter(
    (length) => !address.slice(length).includes("1") && fits(mask, "1".repeat(length).padEnd(32, "0")),
  );
  const sets = lengths.map((length) =>
    routeSet(diagrams, { version: "ipv4", bits: address.slice(0, length), lengths: { from: length, to: length } }),
  );
  return union(diagrams, sets);
}

function fits(pattern: Bits, bits: Bits): boolean {
  return pattern.split("").every((bit, at) => bit === "x" || bit === bits[at]);
}

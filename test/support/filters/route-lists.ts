/** First-match evaluation of a list on one route. Undefined stands for "not understood". */
import { BITS, formatAddress, isInBlock, ones, parsePrefix } from "./addresses.ts";
import { packetAction } from "./packet-action.ts";
import { packetRules } from "./packet-rules.ts";
import { remembered } from "./remembered.ts";

const ATTRIBUTES = {
  "community list": "communities",
  "extcommunity list": "extendedCommunities",
  "large-community list": "largeCommunities",
};

/** The prefix of an entry, and the shortest and longest length that it matches. */
export const parseRange = remembered((rule, family) => {
  const text = rule.replace(/^any$/u, family === "ipv4" ? "0.0.0.0/0 le 32" : "::/0 le 128");
  const prefix = parsePrefix(text.split(" ")[0]);
  if (prefix === undefined || !/^\S+(?: (?:ge|le|eq) \d+)*$/u.test(text)) return undefined;
  const [ge, le, eq] = ["ge", "le", "eq"].map((word) => text.match(new RegExp(` ${word} (\\d+)`, "u"))?.[1]);
  const longest = le ?? eq ?? (ge === undefined ? prefix.length : BITS[family]);
  return { ...prefix, shortest: Number(ge ?? eq ?? prefix.length), longest: Number(longest) };
});

function isInRange(range, route) {
  if (range === undefined) return undefined;
  const { base, length } = parsePrefix(route.prefix);
  return isInBlock(base, range) && Math.max(range.length, range.shortest) <= length && length <= range.longest;
}

/** An entry of an FRR access list matches the longer prefixes too. */
function frrRange(rule, family) {
  const range = parseRange(rule.replace(/ exact-match$/u, ""), family);
  return range && { ...range, longest: rule.endsWith(" exact-match") ? range.length : BITS[family] };
}

function matchesPattern(rule, text) {
  const pattern = rule.replace(/^"(.*)"$/u, "$1");
  if (/[{}]|\[:|^[*+?]|\\[a-z\d]/iu.test(pattern)) return undefined;
  try {
    return new RegExp(pattern.replaceAll("_", "(?:^|[ ,]|$)")).test(text);
  } catch {
    return undefined;
  }
}

/** EOS matches whole AS numbers by default. These patterns mean the same in either mode. */
const PLAIN_PATH = /^(?:\.\*|\^\$|[\^_]\d+(?:_\d+)*[$_])$/u;

function matchesPath(platform, rule, route) {
  const pattern = platform === "eos" ? rule.replace(/ any$/u, "") : rule;
  return platform === "eos" && !PLAIN_PATH.test(pattern) ? undefined : matchesPattern(pattern, route.asPath ?? "");
}

function matchesCommunities(platform, list, rule, values) {
  const isPattern = list.style === undefined ? /^[1-5]\d\d$/u.test(list.name) : list.style !== "standard";
  if (!isPattern) {
    const words = rule.split(" ");
    const isPlain = words.every((word) => /^(?:\d+:\d+(?::\d+)?|no-export|no-advertise)$/u.test(word));
    return isPlain ? words.every((word) => values.includes(word)) : undefined;
  }
  const sorted = values.toSorted((one, other) => one.localeCompare(other, "en", { numeric: true }));
  const onWhole = matchesPattern(rule, sorted.join(" "));
  // Whether EOS tests each community or all of them as one string is not established.
  return platform === "eos" && onWhole !== values.some((value) => matchesPattern(rule, value)) ? undefined : onWhole;
}

function matchesEntry(platform, list, { rule }, route) {
  if (list.kind === "prefix list") {
    // FRR takes 0 for no bound.
    const bounded = platform === "frr" ? rule.replace(/ ge 0\b/u, "") : rule;
    return isInRange(parseRange(bounded, list.family), route);
  }
  if (list.kind === "access list") return isInRange(frrRange(rule, list.family), route);
  if (list.kind === "as-path list") return matchesPath(platform, rule, route);
  if (list.kind === "extcommunity list") return undefined;
  return matchesCommunities(platform, list, rule, route[ATTRIBUTES[list.kind]] ?? []);
}

/** IOS compares the network with the source of an entry, and the mask with its destination. */
function routeAsPacket(route) {
  const { base, wildcard } = parsePrefix(route.prefix);
  return { protocol: 0, source: formatAddress("ipv4", base), destination: formatAddress("ipv4", ones(32) ^ wildcard) };
}

export function listAction(platform, list, route) {
  if (list.entries.length === 0) return undefined;
  if (list.kind === "access list" && platform !== "frr") {
    if (platform === "eos" || list.family === "ipv6") return undefined;
    return packetAction(packetRules(platform, "ipv4", list), routeAsPacket(route));
  }
  for (const entry of list.entries) {
    const matches = matchesEntry(platform, list, entry, route);
    if (matches !== false) return matches && entry.action;
  }
  return "deny";
}

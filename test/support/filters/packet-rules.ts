/** The entries of an IOS or EOS access list as conditions on a packet. */
import { BITS, ones, parseAddress, parsePrefix } from "./addresses.ts";
import { ICMP_OF, NAMES, PROTOCOLS, hasPorts } from "./names.ts";

const numberIn = (names, word = "") => (/^\d+$/u.test(word) ? word : names.get(word));

export const anywhere = (family) => ({ base: 0n, wildcard: ones(BITS[family]) });

// Each of these removes the words that it has read.

function takeBlock(words, family) {
  const word = words.shift();
  if (word === "any") return anywhere(family);
  if (word?.includes("/")) return parsePrefix(word);
  const base = parseAddress(word === "host" ? words.shift() : word);
  const hasWildcard = word !== "host" && parseAddress(words[0]) !== undefined;
  return base === undefined ? undefined : { base, wildcard: hasWildcard ? parseAddress(words.shift()) : 0n };
}

function takePorts(words, names) {
  if (!["eq", "neq", "lt", "gt", "range"].includes(words[0])) return undefined;
  const operator = words.shift();
  const ports = [];
  while (numberIn(names, words[0]) !== undefined) ports.push(Number(numberIn(names, words.shift())));
  return { operator, ports };
}

function takeMessage(words, names) {
  const numbers = numberIn(names, words[0])?.split("/");
  if (numbers === undefined) return {};
  words.shift();
  if (/^\d+$/u.test(words[0] ?? "")) numbers.push(words.shift());
  const [icmpType, icmpCode] = numbers.map(Number);
  return { icmpType, icmpCode };
}

function takeFlag(words, flag) {
  return words[0] === flag && words.shift() === flag;
}

function takeExtended(words, names, family) {
  const word = words.shift();
  const protocol = word === "ip" || word === "ipv6" ? undefined : Number(numberIn(names[family], word));
  if (Number.isNaN(protocol)) return {};
  const source = takeBlock(words, family);
  const sourcePorts = hasPorts(protocol) ? takePorts(words, names[protocol]) : undefined;
  const destination = takeBlock(words, family);
  const destinationPorts = hasPorts(protocol) ? takePorts(words, names[protocol]) : undefined;
  const message = protocol === ICMP_OF[family] ? takeMessage(words, names[protocol]) : {};
  const established = protocol === PROTOCOLS.tcp && takeFlag(words, "established");
  return { protocol, source, sourcePorts, destination, destinationPorts, ...message, established };
}

export function isStandard({ style, name }) {
  if (style !== undefined) return style === "standard";
  return /^(?:\d\d?|1[3-9]\d\d)$/u.test(name);
}

/** Undefined for an entry with other conditions, such as `dscp` or an object group. */
function parseRule(platform, list, { action, rule }) {
  const words = rule.replace(/ log(?:-input)?(?: \S+)?$/u, "").split(" ");
  const parsed = isStandard(list)
    ? { source: takeBlock(words, list.family), destination: anywhere(list.family) }
    : takeExtended(words, NAMES[platform], list.family);
  const isWhole = words.length === 0 && parsed.source !== undefined && parsed.destination !== undefined;
  return isWhole && (action === "permit" || action === "deny") ? { action, ...parsed } : undefined;
}

/** `either`: the result depends on the release or the hardware. */
function implicitRules(platform, family) {
  const all = { source: anywhere(family), destination: anywhere(family) };
  const icmp = { ...all, protocol: PROTOCOLS.icmpv6, action: "either" };
  const discovery = platform === "ios" ? [135, 136].map((icmpType) => ({ ...icmp, icmpType })) : [icmp];
  return [...(family === "ipv6" ? discovery : []), { ...all, action: "deny" }];
}

/** With the implicit entries. A missing list permits everything, and so does an empty one on IOS. */
export function packetRules(platform, family, list) {
  if (list?.entries.length > 0)
    return [...list.entries.map((entry) => parseRule(platform, list, entry)), ...implicitRules(platform, family)];
  const action = list !== undefined && platform === "eos" ? "either" : "permit";
  return [{ action, source: anywhere(family), destination: anywhere(family) }];
}

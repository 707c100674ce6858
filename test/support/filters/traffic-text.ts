/** Reads an item's text, such as `tcp/22 from outside 198.51.100.0/24`, as a test of packets. */
import { isInBlock, parseAddress, parsePrefix } from "./addresses.ts";
import { PROTOCOLS, protocolOf } from "./names.ts";

const numbers = (name) => String.raw`(?<${name}>(?:except )?(?:port )?[\d,-]+)`;

const TEXT = new RegExp(
  [
    String.raw`^(?:any traffic|(?:protocol )?(?<protocol>(?:except )?[\w,-]+))`,
    `(?:[/ ]${numbers("destinationPort")})?`,
    `(?: type ${numbers("icmpType")})?`,
    `(?: code ${numbers("icmpCode")})?`,
    "(?: (?<state>(?:not )?established))?",
    `(?: source port ${numbers("sourcePort")})?`,
    "(?: from (?<source>.+?))?",
    "(?: to (?<destination>.+))?$",
  ].join(""),
  "u",
);

function numberTest(text = "0-65535") {
  const items = text.replace(/^except (?:port )?/u, "").split(",");
  const ranges = items.map((item) => item.split("-").map((word) => PROTOCOLS[word] ?? Number(word)));
  const isListed = (value) => ranges.some(([first, last = first]) => first <= value && value <= last);
  return (value = 0) => isListed(value) !== text.startsWith("except ");
}

function blocksOf(text) {
  return text.split(/, | and /u).map((item) => {
    const [base, wildcard] = item.split(" wildcard ").map((word) => parseAddress(word));
    return parsePrefix(item) ?? { base, wildcard: wildcard ?? 0n };
  });
}

function addressTest(text = "") {
  const [included, excluded] = text
    .split(/^outside | except /u)
    .map((part) => (part === "" ? undefined : blocksOf(part)));
  const isIn = (blocks, address) => blocks?.some((block) => isInBlock(parseAddress(address), block));
  return (address) => (isIn(included, address) ?? true) && !isIn(excluded, address);
}

/** Undefined if the text leaves out some addresses. */
export function packetTest(text) {
  if (/ more\b/u.test(text)) return undefined;
  const fields = TEXT.exec(text.replace("protocols other than", "except"))?.groups;
  if (fields === undefined) throw new Error(`Cannot read "${text}"`);
  const isProtocol = numberTest(fields.protocol);
  const tests = [
    ...["destinationPort", "icmpType", "icmpCode", "sourcePort"].map((field) => [field, numberTest(fields[field])]),
    ...["source", "destination"].map((field) => [field, addressTest(fields[field])]),
  ];
  return (packet) =>
    isProtocol(protocolOf(packet)) &&
    fields.state !== (packet.established ? "not established" : "established") &&
    tests.every(([field, holds]) => holds(packet[field]));
}

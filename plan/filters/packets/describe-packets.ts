/** A set of packets as disjoint products of its fields, each with an example: `tcp/22 from outside 198.51.100.0/24`. */
import type { Conditions } from "../conditions.ts";
import { type Diagram, type Diagrams, PASS } from "../diagrams.ts";
import type { Inputs } from "../difference.ts";
import { type IpVersion, type Range, bitsOfAddress, endOf, numberBits, rangesOf } from "../fields.ts";
import type { Packet, Traffic } from "../filter-change.ts";
import { withAttributes } from "../routes/describe-attributes.ts";
import { partsOf, without } from "../sets.ts";
import { type Addresses, addressesText, exampleAddress } from "./describe-addresses.ts";
import { HEADER, NUMBER_FIELDS, type NumberField, PROTOCOLS } from "./packet-rules.ts";

type FieldName = keyof typeof HEADER;

/** The values of each field. */
type Product = Readonly<Record<FieldName, Diagram>>;

const FIELDS = Object.keys(HEADER) as readonly FieldName[];

const EXAMPLE_ADDRESSES = {
  ipv4: ["192.0.2.1", "198.51.100.1", "203.0.113.1"],
  ipv6: ["2001:db8::1", "3fff::1", "2001:db8:ffff::1"],
} as const;

const EXAMPLE_NUMBERS: Readonly<Record<NumberField, readonly number[]>> = {
  protocol: [PROTOCOLS.tcp, PROTOCOLS.udp, PROTOCOLS.icmp, 47, 50, 89],
  destinationPort: [443, 80, 22, 8080],
  icmpType: [8, 0, 3],
  icmpCode: [0],
  established: [0],
  sourcePort: [49_152],
};

const ICMPV6_TYPES = [128, 129, 1];

export function packetInputs(conditions: Conditions, version: IpVersion): Inputs {
  const { diagrams } = conditions;
  const describeBits = (set: Diagram): Iterable<Traffic> =>
    productsOf(diagrams, set, FIELDS).map((each) => traffic(diagrams, version, each as Product));
  return {
    all: PASS,
    describe: (set) => withAttributes(conditions, set, describeBits),
    bitsOf: (sample) => ("prefix" in sample ? "" : headerBits(sample, version)),
  };
}

function* productsOf(
  diagrams: Diagrams,
  set: Diagram,
  [name, ...later]: readonly FieldName[],
): Generator<Partial<Product>> {
  if (name === undefined) {
    yield {};
    return;
  }
  for (const { head, rest } of partsOf(diagrams, set, endOf(HEADER[name])))
    for (const product of productsOf(diagrams, rest, later)) yield { ...product, [name]: head };
}

function traffic(diagrams: Diagrams, version: IpVersion, product: Product): Traffic {
  const addresses = (end: "source" | "destination"): Addresses => ({
    set: product[end],
    first: HEADER[end].first,
    version,
  });
  const labelled = (label: string, text: string): string => (text === "" ? "" : `${label} ${text}`);
  const numbers = (name: NumberField): string => numbersText(diagrams, name, product[name]);
  const words = [
    serviceText(diagrams, product),
    labelled("type", numbers("icmpType")),
    labelled("code", numbers("icmpCode")),
    product.established === PASS ? "" : exampleNumber("established", product) === 1 ? "established" : "not established",
    labelled("source port", numbers("sourcePort")),
    labelled("from", addressesText(diagrams, addresses("source"))),
    labelled("to", addressesText(diagrams, addresses("destination"))),
  ];
  const source = exampleAddress(addresses("source"), EXAMPLE_ADDRESSES[version]);
  const others = EXAMPLE_ADDRESSES[version].filter((each) => each !== source).toReversed();
  const destination = exampleAddress(addresses("destination"), others);
  return { text: words.filter(Boolean).join(" "), example: examplePacket(product, source, destination) };
}

function serviceText(diagrams: Diagrams, { protocol, destinationPort }: Product): string {
  if (protocol === PASS) return "any traffic";
  const protocols = numbersText(diagrams, "protocol", protocol);
  if (protocols.startsWith("except ")) return protocols.replace("except", "protocols other than");
  const name = /^\d/u.test(protocols) ? `protocol ${protocols}` : protocols;
  if (destinationPort === PASS) return name;
  const ports = numbersText(diagrams, "destinationPort", destinationPort);
  return ports.startsWith("except ") ? `${name} ${ports.replace(" ", " port ")}` : `${name}/${ports}`;
}

/** `22,80-89` or `except 23`. Empty for all values. */
function numbersText(diagrams: Diagrams, name: NumberField, set: Diagram): string {
  if (set === PASS) return "";
  const included = rangesOf(set, HEADER[name]);
  const excluded = rangesOf(without(diagrams, PASS, set), HEADER[name]);
  const label = (value: number): string => String(name === "protocol" ? protocolName(value) : value);
  const rangeText = ({ from, to }: Range): string => (from === to ? label(from) : `${from}-${to}`);
  const listed = (ranges: readonly Range[]): string => ranges.map(rangeText).join(",");
  const isExceptShorter = excluded.length < included.length;
  return isExceptShorter ? `except ${listed(excluded)}` : listed(included);
}

function examplePacket(product: Product, source: string, destination: string): Packet {
  const number = (name: NumberField): number => exampleNumber(name, product);
  const protocol = protocolName(number("protocol"));
  const packet = { protocol, source, destination };
  if (protocol === "icmp" || protocol === "icmpv6")
    return { ...packet, icmpType: number("icmpType"), icmpCode: number("icmpCode") };
  if (protocol !== "tcp" && protocol !== "udp") return packet;
  const ports = { sourcePort: number("sourcePort"), destinationPort: number("destinationPort") };
  return { ...packet, ...ports, ...(number("established") === 1 && { established: true }) };
}

function exampleNumber(name: NumberField, product: Product): number {
  const ranges = rangesOf(product[name], HEADER[name]);
  const isMember = (value: number): boolean => ranges.some(({ from, to }) => from <= value && value <= to);
  const lowest = ranges.flatMap(({ from }) => (from === 0 ? [1] : [from]));
  const isIcmpv6 = name === "icmpType" && exampleNumber("protocol", product) === PROTOCOLS.icmpv6;
  return [...(isIcmpv6 ? ICMPV6_TYPES : EXAMPLE_NUMBERS[name]), ...lowest].find(isMember) ?? 0;
}

function protocolName(number: number): string | number {
  return Object.entries(PROTOCOLS).find(([, each]) => each === number)?.[0] ?? number;
}

function headerBits(packet: Packet, version: IpVersion): string {
  const protocol = Object.entries(PROTOCOLS).find(([name]) => name === packet.protocol)?.[1] ?? Number(packet.protocol);
  const values = { ...packet, protocol, established: Number(packet.established === true) };
  const numbers = NUMBER_FIELDS.map((name) => numberBits(values[name] ?? 0, HEADER[name].width));
  const ends = (["source", "destination"] as const).map((end) =>
    (bitsOfAddress(packet[end], version) ?? "").padEnd(HEADER[end].width, "0"),
  );
  return [...numbers, ...ends].join("");
}

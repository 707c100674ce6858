/** A set of addresses in few words: `10.0.0.0/24, 10.0.5.1`, `outside 192.0.2.0/24` or `10.0.0.0/8 except 10.1.0.0/16`. */
import { namesText } from "../../text/value-text.ts";
import { BLOCK, type Diagram, type Diagrams, PASS, answered } from "../diagrams.ts";
import {
  ADDRESS_WIDTH,
  type Bits,
  type IpVersion,
  addressText,
  bitsOfAddress,
  bitsSet,
  prefixesOf,
  wildcardsOf,
} from "../fields.ts";
import { afterBits, fold, without } from "../sets.ts";

/** The addresses of one field of the header. */
export interface Addresses {
  readonly set: Diagram;
  readonly first: number;
  readonly version: IpVersion;
}

/** `except` is taken from `included`. */
interface Form {
  readonly included: readonly Bits[];
  readonly except: readonly Bits[];
}

const MAX_SHOWN = 8;
const MAX_COUNTED = 500;
/** A wildcard that is no prefix is as hard to read as this many prefixes. */
const WILDCARD_COST = 5;

/** Empty for all addresses. */
export function addressesText(diagrams: Diagrams, { set, first, version }: Addresses): string {
  if (set === PASS) return "";
  const common = commonBits(diagrams, set, first);
  const exceptFrom = (hull: Bits): Form => {
    const others = without(diagrams, bitsSet(diagrams, first, hull), set);
    return { included: [hull], except: listOf(others, first) };
  };
  const forms = [
    { included: listOf(set, first), except: [] },
    exceptFrom(common.replace(/x.*/u, "")),
    exceptFrom(common),
  ];
  const cost = ({ included, except }: Form): number => costOf(included) + costOf(except);
  const { included, except } = forms.reduce((best, form) => (cost(form) < cost(best) ? form : best));
  if (except.length === 0) return listText(included, version);
  if (included[0] === "") return `outside ${listText(except, version)}`;
  return `${listText(included, version)} except ${listText(except, version)}`;
}

/** The first of `preferred` that is a member. Otherwise a low address that ends in 1, if there is one. */
export function exampleAddress({ set, first, version }: Addresses, preferred: readonly string[]): string {
  const found = preferred.find((address) => afterBits(set, bitsOfAddress(address, version) ?? "", first) === PASS);
  if (found !== undefined) return found;
  const width = ADDRESS_WIDTH[version];
  let node = set;
  let bits = "";
  while (bits.length < width) {
    const no = answered(node, first + bits.length, "no");
    const yes = answered(node, first + bits.length, "yes");
    const isOne = no === BLOCK || (bits.length === width - 1 && yes !== BLOCK);
    node = isOne ? yes : no;
    bits += isOne ? "1" : "0";
  }
  return addressText(bits, version);
}

/** The bits that all members share. */
function commonBits(diagrams: Diagrams, set: Diagram, first: number): Bits {
  const withBit = (bits: Bits, at: number, bit: string): Bits =>
    bits.slice(0, at).padEnd(at, "x") + bit + bits.slice(at + 1);
  const shared = (one: Bits, other: Bits): Bits =>
    one.replace(/./gu, (bit, at: number) => (bit === other[at] ? bit : "x"));
  const bits = fold<Bits>(diagrams, set, {
    atEnd: () => "",
    atBranch: (node, no, yes) => {
      if (node.no === BLOCK) return withBit(yes, node.question - first, "1");
      return node.yes === BLOCK ? withBit(no, node.question - first, "0") : shared(no, yes);
    },
  });
  return bits.replace(/x+$/u, "");
}

function listOf(set: Diagram, first: number): readonly Bits[] {
  const prefixes = prefixesOf(set, first).take(MAX_COUNTED).toArray();
  const wildcards = wildcardsOf(set, first).take(MAX_COUNTED).toArray();
  return costOf(wildcards) < costOf(prefixes) ? wildcards : prefixes;
}

function costOf(list: readonly Bits[]): number {
  return list.reduce((sum, bits) => sum + (bits.includes("x") ? WILDCARD_COST : Math.min(bits.length, 1)), 0);
}

function listText(list: readonly Bits[], version: IpVersion): string {
  const texts = list.slice(0, MAX_SHOWN).map((bits) => bitsText(bits, version));
  if (list.length >= MAX_COUNTED) return `${texts.join(", ")} and many more`;
  return namesText([...texts, ...list.slice(MAX_SHOWN)], MAX_SHOWN);
}

function bitsText(bits: Bits, version: IpVersion): string {
  const width = ADDRESS_WIDTH[version];
  const address = addressText(bits.replaceAll("x", "0"), version);
  if (!bits.includes("x")) return bits.length === width ? address : `${address}/${bits.length}`;
  const wildcard = bits.padEnd(width, "x").replaceAll("1", "0").replaceAll("x", "1");
  return `${address} wildcard ${addressText(wildcard, version)}`;
}

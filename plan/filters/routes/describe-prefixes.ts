/**
 * A set of routes as the rules of a prefix list.
 *
 * The walk goes down the tree of prefixes. At each prefix it knows the lengths that all routes below have in the set, and
 * those that some have. The first become a rule, unless a rule further up has them. The walk goes on only for the second.
 */
import { getOrCreate } from "../../../model/grouped.ts";
import { namesText } from "../../text/value-text.ts";
import { type Diagram, type Diagrams, PASS, answered, isLeaf } from "../diagrams.ts";
import {
  ADDRESS_WIDTH,
  type Bits,
  type IpVersion,
  type Range,
  addressText,
  bitsOfPrefix,
  numberBits,
  rangesOf,
  versionOf,
} from "../fields.ts";
import { ADDRESS, LENGTH, type PrefixRange, VERSION_BIT, routeSet } from "../prefix-rule.ts";
import { afterBits, without } from "../sets.ts";

export interface Prefixes {
  readonly text: string;
  readonly example: string;
}

/** Bit n stands for the length n. */
type Lengths = bigint;

const MAX_COUNTED = 500;
const MAX_EXCEPTIONS = 8;
/** So few prefixes of one length are easier to read than their rule. */
const MAX_EXPANDED_BITS = 2;
const VERSION_NAMES = { ipv4: "IPv4", ipv6: "IPv6" } as const;
const EXAMPLES = {
  ipv4: ["192.0.2.0/24", "198.51.100.0/24", "203.0.113.0/24", "100.128.0.0/16"],
  ipv6: ["2001:db8::/48", "3fff::/48", "2a00::/32"],
} as const;
const USUAL_LENGTH = { ipv4: 24, ipv6: 48 } as const;

/** The set asks only about the prefix. */
export function describePrefixes(diagrams: Diagrams, set: Diagram, version: IpVersion): readonly Prefixes[] {
  const tree = new PrefixTree(diagrams, version);
  const rules = tree.rulesOf(set);
  const [first] = rules;
  if (first === undefined) return [];
  const hull = tree.hullOf(set);
  const except = rules.length <= 2 ? rules : tree.rulesOf(without(diagrams, routeSet(diagrams, hull), set));
  if (rules.length <= except.length + 1)
    return rules.map((rule) => ({ text: ruleText(rule), example: exampleOf(rule) }));
  const example =
    [...EXAMPLES[version], exampleOf(hull)].find((each) => afterBits(set, prefixBits(each)) === PASS) ??
    exampleOf(first);
  const exceptions = except.length === 0 ? "" : ` other than ${namesText(except.map(ruleText), MAX_EXCEPTIONS)}`;
  return [{ text: ruleText(hull) + exceptions, example }];
}

/** The answers to the questions about a prefix. */
export function prefixBits(prefix: string): Bits {
  const version = versionOf(prefix);
  const bits = bitsOfPrefix(prefix, version) ?? "";
  return VERSION_BIT[version] + bits.padEnd(ADDRESS.width, "0") + numberBits(bits.length, LENGTH.width);
}

class PrefixTree {
  readonly #diagrams: Diagrams;
  readonly #version: IpVersion;
  readonly #lengths = new Map<Diagram, { readonly some: Lengths; readonly all: Lengths }>();

  constructor(diagrams: Diagrams, version: IpVersion) {
    this.#diagrams = diagrams;
    this.#version = version;
  }

  rulesOf(set: Diagram): readonly PrefixRange[] {
    return this.#rules(this.#root(set), "", 0n).flatMap(expanded).take(MAX_COUNTED).toArray();
  }

  /** The narrowest rule that matches all members. */
  hullOf(set: Diagram): PrefixRange {
    let node = this.#root(set);
    let bits = "";
    for (;;) {
      const ranges = rangesIn(this.#possible(node, bits));
      const lengths = { from: ranges[0]?.from ?? 0, to: ranges.at(-1)?.to ?? 0 };
      const used = childrenOf(node, bits).filter((child) => this.#possible(child.node, child.bits) !== 0n);
      if (lengths.from === bits.length || used.length !== 1 || used[0] === undefined)
        return { version: this.#version, bits, lengths };
      ({ node, bits } = used[0]);
    }
  }

  *#rules(node: Diagram, bits: Bits, covered: Lengths): Generator<PrefixRange> {
    this.#diagrams.spend();
    const possible = this.#possible(node, bits);
    const complete = this.#lengthsOf(node).all & possible;
    for (const lengths of rangesIn(complete))
      if ((lengthsIn(lengths) & ~covered) !== 0n) yield { version: this.#version, bits, lengths };
    if ((possible & ~complete & ~covered) === 0n) return;
    for (const child of childrenOf(node, bits)) yield* this.#rules(child.node, child.bits, covered | complete);
  }

  #root(set: Diagram): Diagram {
    return answered(set, 0, this.#version === "ipv6" ? "yes" : "no");
  }

  #possible(node: Diagram, bits: Bits): Lengths {
    return this.#lengthsOf(node).some & lengthsIn({ from: bits.length, to: ADDRESS_WIDTH[this.#version] });
  }

  #lengthsOf(node: Diagram): { readonly some: Lengths; readonly all: Lengths } {
    return getOrCreate(this.#lengths, node, () => {
      this.#diagrams.spend();
      if (isLeaf(node) || node.question >= LENGTH.first) {
        const lengths = rangesOf(node, LENGTH).reduce((sum, range) => sum | lengthsIn(range), 0n);
        return { some: lengths, all: lengths };
      }
      const no = this.#lengthsOf(node.no);
      const yes = this.#lengthsOf(node.yes);
      return { some: no.some | yes.some, all: no.all & yes.all };
    });
  }
}

function childrenOf(node: Diagram, bits: Bits): readonly { readonly node: Diagram; readonly bits: Bits }[] {
  const question = ADDRESS.first + bits.length;
  return [
    { node: answered(node, question, "no"), bits: `${bits}0` },
    { node: answered(node, question, "yes"), bits: `${bits}1` },
  ];
}

function lengthsIn({ from, to }: Range): Lengths {
  return from > to ? 0n : (1n << BigInt(to + 1)) - (1n << BigInt(from));
}

function rangesIn(lengths: Lengths): readonly Range[] {
  const ascending = lengths.toString(2).split("").reverse().join("");
  return Array.from(ascending.matchAll(/1+/gu), ({ 0: run, index }) => ({ from: index, to: index + run.length - 1 }));
}

function expanded(rule: PrefixRange): readonly PrefixRange[] {
  const { bits, lengths } = rule;
  const free = lengths.from - bits.length;
  if (lengths.from !== lengths.to || free === 0 || free > MAX_EXPANDED_BITS) return [rule];
  return Array.from({ length: 2 ** free }, (_each, at) => ({ ...rule, bits: bits + numberBits(at, free) }));
}

function ruleText({ version, bits, lengths: { from, to } }: PrefixRange): string {
  const width = ADDRESS_WIDTH[version];
  if (from === 0 && to === width) return `any ${VERSION_NAMES[version]} route`;
  const ge = from === bits.length ? "" : ` ge ${from}`;
  const le = to === (ge === "" ? from : width) ? "" : ` le ${to}`;
  return `${addressText(bits, version)}/${bits.length}${ge}${le}`;
}

/** Below a short prefix, zeros would give an address that no router accepts. */
function exampleOf({ version, bits, lengths: { from, to } }: PrefixRange): string {
  const length = Math.min(Math.max(USUAL_LENGTH[version], from), to);
  const usual = bits.length < 8 ? (bitsOfPrefix(EXAMPLES[version][0], version) ?? "") : "";
  return `${addressText(bits + usual.slice(bits.length, length), version)}/${length}`;
}

/** The routes that a rule such as `10.0.0.0/8 ge 16 le 24` matches. */
import { addressBits } from "../../../model/values/address-bits.ts";
import { parseIpv4, parseIpv6 } from "../../../model/values/canonical-address.ts";
import { BLOCK, type Diagram, type Diagrams, PASS } from "./diagrams.ts";

/** Question 0 is the address family. The bits of the address follow, then those of the length. */
const FIRST_LENGTH_BIT = 129;
const LENGTHS = 256;

/** Undefined for any other text. */
export function prefixRule(diagrams: Diagrams, rule: string): Diagram | undefined {
  const [, address = "", length, ge, le] = /^(\S+)\/(\d+)(?: ge (\d+))?(?: le (\d+))?$/u.exec(rule) ?? [];
  const bits = bitsOf(address);
  if (bits === undefined) return undefined;
  const shortest = Math.max(Number(length), Number(ge ?? 0));
  const longest = Number(le ?? (ge === undefined ? length : bits.length));
  let diagram = lengthsBetween(diagrams, shortest, longest >= bits.length ? LENGTHS : longest);
  // With `0.0.0.0/0 le 32`, as with `any`, the line that uses the list selects the family.
  if (length === "0" && diagram === PASS) return PASS;
  const answers = (address.includes(":") ? "1" : "0") + bits.slice(0, Number(length));
  for (let at = answers.length - 1; at >= 0; at -= 1)
    diagram = answers[at] === "1" ? diagrams.branch(at, BLOCK, diagram) : diagrams.branch(at, diagram, BLOCK);
  return diagram;
}

function bitsOf(address: string): string | undefined {
  const parts = address.includes(":") ? parseIpv6(address) : parseIpv4(address, 0, address.length);
  return parts === undefined ? undefined : addressBits(address);
}

function lengthsBetween(diagrams: Diagrams, shortest: number, longest: number): Diagram {
  const within = (start: number, size: number, question: number): Diagram => {
    if (start > longest || start + size <= shortest) return BLOCK;
    if (start >= shortest && start + size - 1 <= longest) return PASS;
    const half = size / 2;
    return diagrams.branch(question, within(start, half, question + 1), within(start + half, half, question + 1));
  };
  return within(0, LENGTHS, FIRST_LENGTH_BIT);
}

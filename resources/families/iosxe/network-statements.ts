/** The `network` statements of an OSPF process, which enable it on every interface whose address they match. */
import { addressBits } from "../../../model/values/address-bits.ts";
import { dottedQuad } from "../../kinds/notation.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";

export interface Statement {
  readonly node: ConfigNode;
  /** 32 characters: the bits of the address, and `*` for those of the wildcard. */
  readonly pattern: string;
}

export interface Addresses {
  readonly leaving: readonly string[];
  /** Undefined if an interface's address is not known. Then every other address stays covered. */
  readonly staying: readonly string[] | undefined;
}

/** The most specific first, which is the one that applies. */
export function statementsOf(process: ConfigNode): Statement[] {
  const statements = process.entries("network").map((node) => {
    const [base = "", wildcard = ""] = node.keys.map(addressBits);
    return { node, pattern: base.replaceAll(/./gu, (bit, index: number) => (wildcard[index] === "1" ? "*" : bit)) };
  });
  return statements.sort((a, b) => a.pattern.split("*").length - b.pattern.split("*").length);
}

export function statementFor(statements: readonly Statement[], address: string): Statement | undefined {
  const bits = addressBits(address);
  return statements.find(({ pattern }) => covers(pattern, bits));
}

/** Replaces each statement that matches a leaving address by its largest parts that do not, as far as they are in use. */
export function splitStatements(process: ConfigNode, addresses: Addresses): void {
  const statements = statementsOf(process);
  const [leaving, staying] = [addresses.leaving.map(addressBits), addresses.staying?.map(addressBits)];
  for (const [index, { node, pattern }] of statements.entries()) {
    if (!leaving.some((bits) => covers(pattern, bits))) continue;
    const decidesOn = (part: string): boolean => !statements.slice(0, index).some((each) => covers(each.pattern, part));
    const parts = partsWithout(pattern, leaving).filter(decidesOn);
    const used = parts.filter((part) => staying?.some((bits) => covers(part, bits) && decidesOn(bits)) ?? true);
    node.drop();
    for (const part of used)
      process
        .at("network", ...keysOf(part))
        .carry()
        .carry("area", node.value("area"));
    if (used.length === parts.length) continue;
    const fate = used.length === 0 ? "is deleted" : `becomes ${used.map((part) => keysOf(part).join(" ")).join(", ")}`;
    process.warn(
      "areas",
      `network ${node.keys.join(" ")} ${fate}; a new interface elsewhere in that range will not run OSPF`,
    );
  }
}

function partsWithout(pattern: string, leaving: readonly string[]): string[] {
  if (!leaving.some((bits) => covers(pattern, bits))) return [pattern];
  return pattern.includes("*") ? ["0", "1"].flatMap((bit) => partsWithout(pattern.replace("*", bit), leaving)) : [];
}

/** `inner` is an address or a pattern. */
function covers(pattern: string, inner: string): boolean {
  return Array.from(pattern).every((bit, index) => bit === "*" || bit === inner[index]);
}

function keysOf(pattern: string): string[] {
  const wildcard = pattern.replaceAll("1", "0").replaceAll("*", "1");
  return [pattern.replaceAll("*", "0"), wildcard].map((bits) => dottedQuad(Number.parseInt(bits, 2)));
}

/** Short forms that Junos accepts and stores in full. Sent as typed, they would be read back as other list entries. */
import { localName } from "../../model/path.ts";
import type { LeafListSchema, LeafSchema } from "../../model/schema.ts";

const PREFIX_TYPE = /^ip(?:v4|v6)?prefix(?:-mandatory|-only)?$/u;
const PHYSICAL_INTERFACE = /^(?:[a-z]{2,3}-\d+\/\d+\/\d+(?::\d+)?|(?:ae|em|fxp|lo|me|reth|st)\d+)$/u;
/** The lists that hold logical interfaces, with their parents. */
const LOGICAL_INTERFACES = /^(?:(?:area|instance|isis|ldp|mpls|pim|rsvp)\/interface|security-zone\/interfaces)$/u;

/** `area 0` is `0.0.0.0`, `0/0` is `0.0.0.0/0`, and a protocol's `ge-0/0/0` is `ge-0/0/0.0`. */
export function storedSpelling(leaf: LeafSchema | LeafListSchema, text: string): string {
  const type = localName(leaf.type.typedefs[0] ?? "");
  if (type === "areaid") return dottedArea(text);
  if (PREFIX_TYPE.test(type)) return fullPrefix(text);
  if (isPolicyExpression(leaf, text)) return (text.match(/&&|\|\||[\w.:-]+|\S/gu) ?? []).join(" ");
  const list = leaf.kind === "leaf" && leaf.isKey ? leaf.parent : undefined;
  const isLogical = LOGICAL_INTERFACES.test(`${list?.parent?.name ?? ""}/${list?.name ?? ""}`);
  return isLogical && PHYSICAL_INTERFACE.test(text) ? `${text}.0` : text;
}

/** Such as `( a && ! b )`. In quotes, Junos would take it for the name of a policy. */
export function isPolicyExpression(leaf: LeafSchema | LeafListSchema, text: string): boolean {
  const isOneGroup = /^\([\w.:!&|() -]{1,1000}\)$/u.test(text) && closedLength(text) === text.length;
  return isOneGroup && localName(leaf.type.typedefs[0] ?? "") === "policy-algebra";
}

/** The length of the text up to the parenthesis that closes its first one, or 0. */
export function closedLength(text: string): number {
  let depth = 0;
  for (const { 0: parenthesis, index } of text.matchAll(/[()]/gu)) {
    depth += parenthesis === "(" ? 1 : -1;
    if (depth === 0) return index + 1;
  }
  return 0;
}

function dottedArea(text: string): string {
  if (!/^\d{1,10}$/u.test(text) || Number(text) >= 2 ** 32) return text;
  return [24, 16, 8, 0].map((shift) => (Number(text) >>> shift) & 255).join(".");
}

function fullPrefix(text: string): string {
  if (/^\d+(?:\.\d+){3}$/u.test(text)) return `${text}/32`;
  if (/^[\da-f]*:[\da-f]*:[\da-f:]*$/iu.test(text)) return `${text}/128`;
  const [, octets, length = ""] = /^(\d+(?:\.\d+){0,2})(\/\d+)$/u.exec(text) ?? [];
  return octets === undefined ? text : [...octets.split("."), "0", "0", "0"].slice(0, 4).join(".") + length;
}

/** Under `interfaces`, `ge-0/0/0.5` stands for `ge-0/0/0 unit 5`. */
export function interfaceAndUnit(text: string): readonly string[] | undefined {
  const [, name, unit = ""] = /^([a-z][\w/:-]*)\.(\d+)$/u.exec(text) ?? [];
  return name === undefined ? undefined : [name, "unit", unit];
}

/** Shorthands that only tests need. */
import { type InstanceIdentifierNames, parseInstanceIdentifier as parseSpelled } from "../../model/paths/parse-path.ts";
import type { PathResult } from "../../model/paths/path-diagnostic.ts";
import type { ResolvedPath } from "../../model/paths/resolve-path.ts";
import type { Schema } from "../../model/schema.ts";
import { keyReader } from "../../codec/path/key-text.ts";
import type { XmlElement, XmlName } from "../../codec/xml/xml-element.ts";
import type { Value } from "../../model/value.ts";
import { compareSortKeys, sortKeyOf } from "../../model/values/canonical-order.ts";

export interface InstanceIdentifierOptions {
  /** `/`, the whole device: XPath has it, an instance-identifier has not. `take` where left out. */
  readonly root?: "refuse" | "take";
}

/**
 * Reads an instance-identifier. Guarantees: one instance of the schema, all keys there (in any order, RFC 7950 section
 * 9.13) and canonical; identities and instance-identifiers inside key values are read by the same names.
 * Entries of lists without keys stand by their position. Refused, with the offset: everything that the grammar of
 * RFC 7950 section 14 does not have, among it functions such as concat() and wildcards, and positions of what has keys
 * or a value.
 */
export function parseInstanceIdentifier(
  schema: Schema,
  text: string,
  names: InstanceIdentifierNames,
  options: InstanceIdentifierOptions = {},
): PathResult<ResolvedPath> {
  return parseSpelled(schema, text, names, { root: "take", ...options, read: keyReader(schema, names) });
}

/**
 * Resolves a QName value such as an identityref in the scope of its element (RFC 7950, 9.10.3). Without a prefix it
 * is in the default namespace, `""` where none is declared. Undefined: the prefix is not declared, or the text is
 * no QName. Blanks around it are ignored.
 */
export function resolveQName(element: XmlElement, text: string): XmlName | undefined {
  const match = /^\s*(?:([^\s:]+):)?([^\s:]+)\s*$/u.exec(text);
  const name = match?.[2];
  if (name === undefined) {
    return undefined;
  }
  const prefix = match?.[1] ?? "";
  const namespace = element.scope.get(prefix) ?? (prefix === "" ? "" : undefined);
  return namespace === undefined ? undefined : { namespace, name };
}

/** The same for two single values. */
export function compareValues(a: Value, b: Value): number {
  return compareSortKeys([sortKeyOf(a)], [sortKeyOf(b)]);
}

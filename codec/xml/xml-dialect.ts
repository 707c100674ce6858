/** XML that departs from the encoding rules of RFC 7950 in ways that a device profile describes. */
import type { LeafSchema, ParentSchemaNode } from "../../model/schema.ts";
import { matchesWildcard } from "../../model/wildcard.ts";

export interface XmlDialect {
  /** Elements in these namespaces are matched by local name. `*` stands for any characters. */
  readonly namespaces?: readonly string[];
  /** Two list keys encoded as one element: its name is the first key, an enumeration, and its text the second. */
  readonly keywordKeys?: { readonly keyword: string; readonly value: string };
}

/** The parts of its dialect that a reply used. */
export interface DialectUse {
  namespace?: string;
  keywordKeys?: NonNullable<XmlDialect["keywordKeys"]>;
}

export function isDialectNamespace(dialect: XmlDialect | undefined, namespace: string): boolean {
  return dialect?.namespaces?.some((pattern) => matchesWildcard(pattern, namespace)) === true;
}

/** The two keys that an element of this name encodes in an entry of the list, if any. */
export function keywordKeysOf(
  { keywordKeys }: XmlDialect,
  list: ParentSchemaNode | undefined,
  element: string,
): { readonly keyword: LeafSchema; readonly value: LeafSchema } | undefined {
  if (keywordKeys === undefined || list?.kind !== "list") return undefined;
  const keyword = list.keys.find(({ name }) => name === keywordKeys.keyword);
  const value = list.keys.find(({ name }) => name === keywordKeys.value);
  if (keyword?.type.kind !== "enumeration" || value === undefined) return undefined;
  return keyword.type.enums.some(({ name }) => name === element) ? { keyword, value } : undefined;
}

/** For kinds whose fields are one string leaf each: Banner, and SNMP without communities. */
import { type Capability, ownedNodesOnly } from "../family.ts";
import type { Kind } from "../kinds/kind.ts";
import { type PlainField, plainFields } from "./plain-fields.ts";
import { checked } from "./whole-objects.ts";

export function nonBlank(text: string | undefined): string | undefined {
  return text?.trimEnd() === "" ? undefined : text?.trimEnd();
}

/** A leaf that has the text in another notation. The device's spelling of the same text stays. */
export function encodedLeaf(
  path: string,
  decode: (stored: string) => string | undefined = nonBlank,
  encode: (text: string) => string = (text) => text,
): PlainField<string> {
  return {
    read: (node) => (node.exists(path) ? decode(node.value(path) ?? "") : undefined),
    write(node, text, field) {
      node.set(path, node.spelled(path, encode(text), decode), field);
    },
  };
}

/** `paths` has the leaf of each field, from the root. */
export function textLeafs<Spec extends object>(
  kind: Kind<Spec>,
  paths: Readonly<Record<string, string>>,
  row: (path: string) => PlainField<string>,
): Capability<Spec> {
  const fields = plainFields(Object.fromEntries(Object.entries(paths).map(([field, path]) => [field, row(path)])));
  return {
    read({ root }) {
      const given = Object.entries(fields.read(root)).filter(([, text]) => text !== undefined && text !== "");
      const nodes = Object.values(paths).flatMap((path) => (root.exists(path) ? root.at(path) : []));
      return given.length === 0 ? [] : [checked(kind, Object.fromEntries(given) as Spec, nodes)];
    },
    ensure({ root, spec }) {
      fields.write(root, spec);
    },
    delete: ownedNodesOnly,
  };
}

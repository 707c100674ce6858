/** Writes the name and address of an object as expressions, so that the settings of a copy are its own. */
import type { InstancePath } from "../../../model/path.ts";
import { splitName } from "../../../resources/kinds/interface.ts";
import type { NativeValue } from "../../../resources/kinds/native.ts";
import { valuesAt } from "../../../resources/lists.ts";
import { entriesOf } from "../document-text.ts";
import { type ReadObject, escapedSpec } from "../resource-candidates.ts";

/** Gives the template for a key or value. `label` is the name of its list or leaf. */
export type Speller = (text: string, label: string) => string | undefined;

export interface Spellers {
  /** For keys within the object's entry. */
  readonly addresses: Speller;
  /** For values elsewhere, where a number is seldom the object's own. */
  readonly names: Speller;
  /** For keys elsewhere. */
  readonly keys: Speller;
}

const UNIT_LABEL = /^(?:unit|subinterface)$/u;

export function spellersOf({ kind, spec }: ReadObject): Spellers {
  const names = references(spec, ["name", "address", "prefix", ...(kind === "BGPDynamicPeer" ? ["interface"] : [])]);
  const keys = references(spec, ["vrf", "asn", "vni", "id"]);
  const { port, unit } = splitName(kind === "Interface" ? String(valuesAt(spec, "name")[0]) : "");
  if (port !== "" && unit === 0) names.set(`${port}.0`, "${self.name}.0");
  if (unit > 0) names.set(port, "${self.port}");
  const addresses = new Map(["ipv4", "ipv6"].flatMap((field) => onlyAddress(spec, field)));
  const named: Speller = (text, label) =>
    unit > 0 && text === String(unit) && UNIT_LABEL.test(label) ? "${self.unit}" : names.get(text);
  return {
    addresses: (text) => addresses.get(text),
    names: named,
    keys: (text, label) => named(text, label) ?? keys.get(text),
  };
}

/** For a notation, which may refer to any field and to any item of a list. */
export function fieldSpellers(object: ReadObject): Readonly<Record<"keys" | "values", Speller>> {
  const fields = entriesOf(object.spec).flatMap(([field, value]): [unknown, string][] =>
    Array.isArray(value) ? value.map((item, index) => [item, `${field}[${String(index)}]`]) : [[value, field]],
  );
  const find = (isMatch: (value: unknown, field: string) => boolean): string | undefined => {
    const [, field] = fields.find(([value, name]) => isMatch(value, name)) ?? [];
    return field && `\${self.${field}}`;
  };
  const { names } = spellersOf(object);
  const ofText = (text: string): string | undefined => find((value) => value === text);
  return {
    keys: (text, label) => names(text, label) ?? ofText(text),
    values: (text, label) => {
      const [, tag = "", rest = text] = /^(target:)(.*)$/u.exec(text) ?? [];
      const reference = ofText(rest) ?? find((value, field) => field === label && value === Number(text));
      return reference === undefined ? names(text, label) : tag + reference;
    },
  };
}

/** By the value of each field. */
function references(spec: unknown, fields: readonly string[]): Map<string, string> {
  return new Map(fields.flatMap((field) => valuesAt(spec, field).map((value) => [String(value), `\${self.${field}}`])));
}

/** Of several addresses, an index would give the settings of a deleted one to the next. */
function onlyAddress(spec: unknown, field: string): (readonly [string, string])[] {
  const [prefix, ...others] = valuesAt(spec, field).flat();
  if (typeof prefix !== "string" || others.length > 0) return [];
  return [
    [prefix, `\${self.${field}[0]}`],
    [prefix.split("/")[0] ?? "", `\${cidrAddress(self.${field}[0])}`],
  ];
}

export function spelledPath(path: InstancePath, spell: Speller): InstancePath {
  return path.map((segment) => {
    if (segment.kind !== "entry") return segment;
    const keys = segment.keys.map((key) => ({
      ...key,
      value: spell(key.value, segment.name) ?? String(escapedSpec(key.value)),
    }));
    return { ...segment, keys };
  });
}

/** The member `name` is labelled like its list. */
export function spelledValue(value: NativeValue, label: string, spell: Speller): unknown {
  if (typeof value !== "object") return spell(String(value), label) ?? escapedSpec(value);
  if (Array.isArray(value)) return value.map((each: NativeValue) => spelledValue(each, label, spell));
  return Object.fromEntries(
    Object.entries(value).map(([name, each]) => [name, spelledValue(each, name === "name" ? label : name, spell)]),
  );
}

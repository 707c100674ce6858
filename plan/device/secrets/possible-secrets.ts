/** Leafs that look like secrets but match no secret rule, and are therefore stored in clear text. */
import type { DataSchemaNode } from "../../../model/schema.ts";
import { type Children, type DataTree, hasChildren } from "../../../model/tree.ts";
import type { Value } from "../../../model/value.ts";
import type { DeviceProfile } from "../device-profile.ts";
import { hasSecretRule } from "./secret-rule.ts";
import { mayContain, mayMatch } from "../../../model/packed-entries.ts";
import { getOrCreate } from "../../../model/grouped.ts";

const SECRET_NAME =
  /(?:passw(?:or)?d|pwd|pass-?phrase|secret|psk|token|key-?string|community-?string|(?:auth(?:entication)?|priv(?:ate|acy)?|shared|secret|encrypt(?:ed|ion)|md5|api)[-_]?key)(?:[-_]?(?:value|text|string|hash(?:ed)?|encrypted|\d+))?$/i;
/** A generic name that holds the secret if its parent is named like one. */
const VALUE_NAME = /^(?:value|text|string|key|hash|encrypted|clear(?:-?text)?|ascii(?:-text)?|hex(?:adecimal)?)$/i;
const SNMP_COMMUNITY = /snmp.*:community(?:-name|\/[^/]*:name)?$/i;
/** A password hash, a private key, or a URL with a password. */
const SECRET_VALUE = /^\$[0-9a-z]{1,6}\$\S{4}|-----BEGIN [A-Z ]*PRIVATE KEY-----|:\/\/[^\s/:@]*:[^\s/@]+@/;
/** Each such value has one of these. */
const VALUE_MARKS = ["$", "PRIVATE KEY", "@"];

export function hasSecretName({ name, parent, schemaPath }: DataSchemaNode): boolean {
  if (SECRET_NAME.test(name) || SNMP_COMMUNITY.test(schemaPath)) return true;
  return parent?.kind === "container" && VALUE_NAME.test(name) && SECRET_NAME.test(parent.name);
}

/** The same for the names on the way to a node whose schema is unknown. */
export function isSecretName(names: readonly string[]): boolean {
  const [name = "", parent = ""] = names.filter((each) => each !== "config").reverse();
  if (SECRET_NAME.test(name) || SNMP_COMMUNITY.test(names.join("/:"))) return true;
  return VALUE_NAME.test(name) && SECRET_NAME.test(parent);
}

export function hasSecretValue(text: string): boolean {
  return SECRET_VALUE.test(text);
}

/** Their schema paths, sorted. Recognised by name, or by the form of a value. */
export function possibleSecrets(tree: DataTree, profile: DeviceProfile): readonly string[] {
  const suspectNames = new Map<DataSchemaNode, boolean>();
  const suspect = new Map<DataSchemaNode, boolean>();
  const check = (schema: DataSchemaNode, value: Value | undefined): void => {
    if (value?.kind !== "plain" || value.text === "" || (value.type !== "string" && value.type !== "binary")) return;
    suspect.set(schema, (suspect.get(schema) ?? hasSecretName(schema)) || SECRET_VALUE.test(value.text));
  };
  const hasName = mayContain((schema) => getOrCreate(suspectNames, schema, () => hasSecretName(schema)));
  const visit = (children: Children): void => {
    for (const node of children.values()) {
      if (!hasName(node) && !VALUE_MARKS.some((mark) => mayMatch(node, mark))) continue;
      if (node.kind === "entry") for (const [index, key] of node.schema.keys.entries()) check(key, node.keys[index]);
      if (hasChildren(node)) visit(node.children);
      else if (node.kind !== "anydata") check(node.schema, node.value);
    }
  };
  visit(tree.roots);
  return [...suspect]
    .flatMap(([node, is]) => (is && !hasSecretRule(profile.quirks.secrets, node) ? [node.schemaPath] : []))
    .sort();
}

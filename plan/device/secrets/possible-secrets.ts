/** What the name or the value of a secret looks like. */
import type { DataSchemaNode } from "../../../model/schema.ts";

const SECRET_NAME =
  /(?:passw(?:or)?d|pwd|pass-?phrase|secret|psk|token|key-?string|community-?string|(?:auth(?:entication)?|priv(?:ate|acy)?|shared|secret|encrypt(?:ed|ion)|md5|api)[-_]?key)(?:[-_]?(?:value|text|string|hash(?:ed)?|encrypted|\d+))?$/i;
/** A generic name that holds the secret if its parent is named like one. */
const VALUE_NAME = /^(?:value|text|string|key|hash|encrypted|clear(?:-?text)?|ascii(?:-text)?|hex(?:adecimal)?)$/i;
const SNMP_COMMUNITY = /snmp.*:community(?:-name|\/[^/]*:name)?$/i;
/** Lists whose entries are named by an SNMP community. Junos sends the name of a trap group as the community. */
const COMMUNITY_KEY = /(?:snmp\/[^/]*:trap-group|v3\/[^/]*:snmp-community|community-map-list)\/[^/]*:name$/;
/** A password hash, a private key, or a URL with a password. */
const SECRET_VALUE = /^\$[0-9a-z]{1,6}\$\S{4}|-----BEGIN [A-Z ]*PRIVATE KEY-----|:\/\/[^\s/:@]*:[^\s/@]+@/;
/** Matches any JSON that has such a value. */
export const SECRET_VALUE_MARK = /"\$[0-9a-z]{1,6}\$|PRIVATE KEY|:\/\/[^\s/:@]*:[^\s/@]+@/;

export function hasSecretName({ name, parent, schemaPath }: DataSchemaNode): boolean {
  if (SECRET_NAME.test(name) || isCommunity(schemaPath)) return true;
  return parent?.kind === "container" && VALUE_NAME.test(name) && SECRET_NAME.test(parent.name);
}

/** The same for the names on the way to a node whose schema is unknown. */
export function isSecretName(names: readonly string[]): boolean {
  const [name = "", parent = ""] = names.filter((each) => each !== "config").reverse();
  if (SECRET_NAME.test(name) || isCommunity(names.join("/:"))) return true;
  return VALUE_NAME.test(name) && SECRET_NAME.test(parent);
}

function isCommunity(schemaPath: string): boolean {
  return SNMP_COMMUNITY.test(schemaPath) || COMMUNITY_KEY.test(schemaPath);
}

export function hasSecretValue(text: string): boolean {
  return SECRET_VALUE.test(text);
}

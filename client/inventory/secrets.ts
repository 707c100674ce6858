/** Keeps passwords out of labels and variables. They are dropped here, so they never reach the server. */
import type { Variable, Variables } from "../../model/device-metadata.ts";
import type { Skip } from "./host.ts";
import { type Vars, definedOf, isList, mapOf, scalarText } from "./variables.ts";

const SECRET_NAME =
  /pass(?!ive)|pwd|secret|token|communit|credential|vault|kennwort|key_?string|(?:key|psk|pw)s?\d*(?:_|$)|(?:^|_)(?:pin|auth|authentication|priv|md5|hash|creds|snmp_?(?:r[ow]|comm|string))\d*(?:_|$)|^enable$/u;
/** Vault data, a password hash, a private key, a URL with a password, or a line of configuration that sets one. */
const SECRET_VALUE =
  /\$ANSIBLE_VAULT|\$\w{1,6}\$\S{6}|PRIVATE KEY|:\/\/[^\s/:]*:[^\s/]+@|\b(?:password|secret|community|md5|auth sha\S*|key(?:-string)?)[ =:]+\S/iu;
const TEMPLATE = /\{[{%]/u;
/** A shorter password is looked for only as a whole value. */
const DISTINCTIVE_LENGTH = 8;

export function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name.replace(/(?<=[a-z])(?=[A-Z])|[^\w]+/gu, "_").toLowerCase());
}

export function isTemplate(text: string): boolean {
  return TEMPLATE.test(text);
}

/** Without secrets, copies of them, the variables that they refer to, and templates. `all` has the host's passwords. */
export function withoutSecrets(vars: Vars, all: Vars, skip: Skip): Variables {
  const secrets = secretTexts(all);
  const referenced = new Set(secrets.filter(isTemplate).flatMap((text) => text.match(/\w+/gu) ?? []));
  const isCopy = (text: string): boolean =>
    secrets.some((each) => (each.length < DISTINCTIVE_LENGTH ? text === each : text.includes(each)));
  const cleanMap = (map: Vars, above: string): Variables =>
    definedOf(
      Object.fromEntries(
        Object.entries(map).map(([name, value]) => [
          name,
          value === undefined ? value : clean(name, value, above + name),
        ]),
      ),
    );
  const clean = (name: string, value: Variable, path: string): Variable | undefined => {
    if (typeof value === "boolean" || isReference(value)) return value;
    const text = typeof value === "string" ? value : "";
    if ([name, path].some(isSecretName) || referenced.has(path) || SECRET_VALUE.test(text) || isCopy(text))
      skip("secret", path);
    else if (isTemplate(text)) skip("template", path);
    else if (!isList(value)) return typeof value === "object" ? cleanMap(value, `${path}.`) : value;
    else {
      // A list with gaps would silently configure less.
      const items = value.map((item) => clean("", item, path));
      if (items.every((item) => item !== undefined)) return items;
    }
    return undefined;
  };
  return cleanMap(vars, "");
}

/** `{ secretRef: env:NAME }` only says where a secret is. */
function isReference(value: Variable): boolean {
  const { secretRef, ...others } = mapOf(value);
  return Object.keys(others).length === 0 && /^(?:env|file|command):\S+$/u.test(scalarText(secretRef) ?? "");
}

function secretTexts(vars: Vars | readonly Variable[]): readonly string[] {
  return Object.entries(vars).flatMap(([name, value]) => {
    if (typeof value === "object") return secretTexts(value);
    return typeof value === "string" && value !== "" && isSecretName(name) ? [value] : [];
  });
}

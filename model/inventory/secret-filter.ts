/** Keeps passwords out of labels and variables. They are dropped where an inventory is read, before anything is stored. */
import type { Labels, Variable, Variables } from "../device-metadata.ts";
import { isSecretName, isSecretText, listedName } from "./secret-patterns.ts";
import { type Vars, definedOf, isList, mapOf, scalarText, textsOf } from "./variables.ts";
import { DISTINCTIVE_LENGTH, copyTest } from "./secret-copies.ts";

/** Records the name of a column, variable or file that is not imported. */
export type Skip = (
  reason: "secret" | "template" | "unknown column" | "invalid name" | "invalid label value" | "control node" | "not up",
  name: string,
) => void;

const BGP_COMMUNITY = /^(?:(?:target|origin|large):)?\d+:\d+(?::\d+)?$|^no-(?:export|advertise)$/u;
const SWITCH = /^(?:yes|no|on|off|true|false|(?:en|dis)abled?|\d)$/iu;
const TEMPLATE = /\{[{%]/u;

export function isTemplate(text: string): boolean {
  return TEMPLATE.test(text);
}

/** Decides and records what one inventory leaves out. A path is the names from a variable down to a value, joined by dots. */
export class InventoryFilter {
  readonly skip: Skip;
  readonly #harmless: ReadonlySet<string>;
  readonly #allowsReference: (reference: string) => boolean;
  /** The distinctive passwords of all hosts so far. */
  readonly #seen = new Set<string>();

  /** `harmless` has the paths that the user declares not to be secret. */
  constructor(skip: Skip, harmless: readonly string[], allowsReference: (reference: string) => boolean = () => true) {
    this.skip = skip;
    this.#harmless = new Set(harmless);
    this.#allowsReference = allowsReference;
  }

  /** Without secrets, copies of them, the variables that they refer to, and templates. `all` has the host's passwords. */
  clean(vars: Vars, all: Vars): Variables {
    const secrets = this.#secretTexts(all, "");
    for (const each of secrets) if (each.length >= DISTINCTIVE_LENGTH) this.#seen.add(each);
    const referenced = new Set(secrets.filter(isTemplate).flatMap((text) => text.match(/\w+/gu) ?? []));
    const isCopy = copyTest(secrets);
    return this.#without(vars, (value, path, parent) => {
      const text = typeof value === "string" ? value : "";
      return this.#isNamedSecret(value, path, parent) || referenced.has(path) || isSecretText(text) || isCopy(text);
    });
  }

  /** Also without the passwords of the other hosts. Call it after all hosts have been cleaned. */
  finish<Host extends { readonly labels: Labels; readonly variables: Variables }>(host: Host): Host {
    const isCopy = (value: Variable): boolean =>
      typeof value === "string" && [value, ...value.split(/\s+/u)].some((word) => this.#seen.has(word));
    if (!textsOf([host.labels, host.variables]).some(isCopy)) return host;
    const kept = this.#without(host.labels, isCopy);
    return {
      ...host,
      labels: Object.fromEntries(Object.entries(host.labels).filter(([key]) => Object.hasOwn(kept, key))),
      variables: this.#without(host.variables, isCopy),
    };
  }

  #without(vars: Vars, isSecret: (value: Variable, path: string, parent: Vars) => boolean): Variables {
    const cleanMap = (map: Vars, above: string): Variables =>
      definedOf(
        Object.fromEntries(
          Object.entries(definedOf(map)).map(([name, value]) => {
            const path = above + listedName(name);
            if (listedName(name) === name || this.#harmless.has(path)) return [name, cleanValue(value, path, map)];
            this.skip("secret", path);
            return [name, undefined];
          }),
        ),
      );
    const cleanValue = (value: Variable, path: string, parent: Vars = {}): Variable | undefined => {
      const reference = referenceIn(value);
      if (typeof value === "boolean" || (reference !== undefined && this.#allowsReference(reference))) return value;
      const text = typeof value === "string" ? value : "";
      const isRefused = this.#harmless.has(path) ? text.includes("$ANSIBLE_VAULT") : isSecret(value, path, parent);
      if (isRefused || reference !== undefined) this.skip("secret", path);
      else if (isTemplate(text)) this.skip("template", path);
      else if (!isList(value)) return typeof value === "object" ? cleanMap(value, `${path}.`) : value;
      else {
        // A list with gaps would silently configure less.
        const items = value.map((item) => cleanValue(item, path));
        if (items.every((item) => item !== undefined)) return items;
      }
      return undefined;
    };
    return cleanMap(vars, "");
  }

  /** By its own name, or by that together with its parent's, as in `snmp.ro`, or by a field beside it. */
  #isNamedSecret(value: Variable, listed: string, parent: Vars): boolean {
    if (this.#harmless.has(listed)) return false;
    if (listed.endsWith(".enable") && parent["enable"] === value && typeof value === "string" && !SWITCH.test(value))
      return true;
    const path = listed.replace(/(?<=\.)value$/iu, (field) => nameOfPair(parent) ?? field);
    if (!isSecretName(path)) return false;
    if (/communit/iu.test(path) && !/snmp/iu.test(path) && areBgpCommunities(value)) return false;
    const at = path.lastIndexOf(".") + 1;
    return isSecretName(path.slice(at)) || !isSecretName(path.slice(0, at));
  }

  #secretTexts(value: Variable | Vars, path: string, parent: Vars = {}): readonly string[] {
    if (typeof value === "string") return value !== "" && this.#isNamedSecret(value, path, parent) ? [value] : [];
    if (typeof value !== "object") return [];
    if (Array.isArray(value)) return value.flatMap((each: Variable) => this.#secretTexts(each, path));
    return Object.entries(value).flatMap(([name, each = ""]) =>
      this.#secretTexts(each, [path, name].filter(Boolean).join("."), value as Vars),
    );
  }
}

/** The secret's name in a pair such as `{ name: password, value: x }`. */
function nameOfPair(pair: Vars): string | undefined {
  return Object.entries(pair)
    .flatMap(([field, text]) => (/^(?:name|key|type|option)$/iu.test(field) && typeof text === "string" ? [text] : []))
    .find(isSecretName);
}

function areBgpCommunities(value: Variable): boolean {
  const texts = textsOf(value);
  return texts.length > 0 && texts.every((text) => BGP_COMMUNITY.test(text));
}

/** `{ secretRef: env:NAME }` only says where a secret is. */
function referenceIn(value: Variable): string | undefined {
  const { secretRef, ...others } = mapOf(value);
  const text = scalarText(secretRef) ?? "";
  return Object.keys(others).length === 0 && /^(?:env|file|command):\S+$/u.test(text) ? text : undefined;
}

/** Replaces the secrets in the messages of NETCONF, RESTCONF and gNMI: by the profile's rules, and by names and forms. */
import { isSecretKeyword } from "../../codec/cli/broad-secrets.ts";
import { secretStart } from "../../codec/cli/secret-words.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { DataSchemaNode, Schema } from "../../model/schema.ts";
import { type DeviceProfile, isSecretLeaf } from "../device/device-profile.ts";
import { hasSecretValue, isSecretName } from "../device/secrets/possible-secrets.ts";
import { withoutGuessedSecret, withoutPrivateKeys } from "./cli-secrets.ts";
import { localName, mapJsonValues, mapXmlValues } from "./map-values.ts";
import { Pseudonyms } from "./pseudonyms.ts";

/** For the name of each leaf and those of its parents: whether one such leaf is a secret. */
type LeafIndex = ReadonlyMap<string, ReadonlyMap<string, boolean>>;

const YANG_TEXT = /^(?:<!\[CDATA\[)?(?:\s|\/\/.*\n|\/\*(?:[^*]|\*(?!\/))*\*\/)*(?:sub)?module\s+\S+\s*\{/u;
/** These hold the text of a device's configuration or messages. */
const FREE_TEXT = /message|text|output|result|reason|^$/u;
const NO_SECRET = /^(?:true|false|null)$/u;
/** OpenConfig puts these between a list and its leafs. */
const WRAPPER = /^(?:config|state)$/u;

export class DataRedaction {
  readonly names = new Pseudonyms();
  readonly #leafs: LeafIndex;
  /** The names in the URL of the last request. Its reply starts there. */
  #resource: readonly string[] = [];

  /** A session that has read no data has no schema. */
  constructor(profile: DeviceProfile, schema: Schema | undefined) {
    this.#leafs = schema === undefined ? new Map() : leafIndex(profile, schema);
  }

  message(text: string): string {
    const rows = withoutPrivateKeys(text, this.names).split("\n");
    return this.names.conceal(rows.map((row) => withoutGuessedSecret(row, this.names)).join("\n"));
  }

  netconf(text: string): string {
    return mapXmlValues(text, this.#value);
  }

  /** The request line or status and the headers, an empty line, and the body. */
  restconf(text: string): string {
    const at = text.indexOf("\n\n");
    const [head, body] = [text.slice(0, at), text.slice(at + 2)];
    const path = /^[A-Z]+ ([^\s?]+)/u.exec(head)?.[1];
    if (path !== undefined) this.#resource = path.split("/").map((step) => localName(step.replace(/=.*/u, "")));
    const shown = head.replace(/([\w.-]+)=([^\s/?]+)/gu, (_, list: string, keys: string) => this.#keys(list, keys));
    return `${this.names.conceal(shown)}\n\n${this.#body(body)}`;
  }

  /** The name of the RPC or of a status, if any, and a message as JSON. */
  gnmi(text: string): string {
    const at = text.indexOf("{");
    return text.slice(0, at) + JSON.stringify(this.#gnmiPart(JSON.parse(text.slice(at)), []));
  }

  #body(body: string): string {
    if (/^\s*</u.test(body)) return mapXmlValues(body, this.#value, this.#resource);
    if (/^\s*[{[]/u.test(body)) return mapJsonValues(body, this.#value, this.#resource);
    return YANG_TEXT.test(body) ? body : this.message(body);
  }

  /** A URL does not name its keys, so they are hidden if the list has a secret with the name of a key. */
  #keys(list: string, keys: string): string {
    const above = [...this.#resource.slice(0, Math.max(0, this.#resource.indexOf(list))), list];
    const isSecret = this.#isSecret([...above, "name"]) || (/snmp/iu.test(above.join()) && /communit/iu.test(list));
    return `${list}=${isSecret ? this.names.of(keys) : keys}`;
  }

  #gnmiPart(part: unknown, above: readonly string[]): unknown {
    if (Array.isArray(part)) return part.map((each) => this.#gnmiPart(each, above));
    if (typeof part === "string") return this.#value([], part);
    if (typeof part !== "object" || part === null) return part;
    const { prefix, path }: GnmiMessage = part;
    const start = [...above, ...namesIn(prefix)];
    const member = (name: string, value: unknown): unknown => {
      if (name === "elem") return this.#gnmiElements(value as readonly GnmiElement[], above);
      if (name === "val") return this.#gnmiValue(value as object, [...start, ...namesIn(path)]);
      return this.#gnmiPart(value, name === "prefix" ? above : start);
    };
    return Object.fromEntries(Object.entries(part).map(([name, value]) => [name, member(name, value)]));
  }

  #gnmiElements(elem: readonly GnmiElement[], above: readonly string[]): readonly GnmiElement[] {
    return elem.map((element, at) => {
      if (element.key === undefined) return element;
      const list = [...above, ...namesIn({ elem: elem.slice(0, at + 1) })];
      const keys = Object.entries(element.key).map(
        ([key, value]) => [key, this.#value([...list, key], value)] as const,
      );
      return { ...element, key: Object.fromEntries(keys) };
    });
  }

  #gnmiValue(value: object, names: readonly string[]): object {
    const member = (kind: string, content: unknown): unknown => {
      if (kind === "leaflistVal") {
        const { element = [] } = content as { readonly element?: readonly object[] };
        return { element: element.map((each) => this.#gnmiValue(each, names)) };
      }
      if (typeof content !== "string") return content;
      if (kind.startsWith("json")) return mapJsonValues(content, this.#value, names);
      if (kind === "asciiVal") return this.message(content);
      // An encoded message cannot be inspected.
      return kind === "protoBytes" ? this.names.of(content) : this.#value(names, content);
    };
    const members = Object.entries(value).filter(([kind]) => kind !== "anyVal");
    return Object.fromEntries(members.map(([kind, content]) => [kind, member(kind, content)]));
  }

  readonly #value = (path: readonly string[], value: string): string => {
    if (value === "" || NO_SECRET.test(value) || YANG_TEXT.test(value)) return value;
    if (this.#isSecret(path) || hasSecretValue(value)) return this.names.of(value);
    const isCommand = /\s/u.test(value.trim()) && secretStart(value.trim()) !== undefined;
    const isText = value.includes("\n") || (FREE_TEXT.test(path.at(-1) ?? "") && value.includes(" "));
    return (isText || isCommand) && !value.startsWith("<![") ? this.message(value) : this.#inCdata(value);
  };

  #inCdata(value: string): string {
    const [, content] = /^<!\[CDATA\[([^]*?)(?:\]\]>)?$/u.exec(value) ?? [];
    return content === undefined ? this.names.conceal(value) : `<![CDATA[${this.message(content)}]]>`;
  }

  #isSecret(path: readonly string[]): boolean {
    // The body of a RESTCONF message repeats the last name of its URL.
    const names = path.filter((name, at) => !WRAPPER.test(name) && (name !== path[at - 1] || at === path.length - 1));
    const [name = "", parent = ""] = names.toReversed();
    const parents = this.#leafs.get(name);
    const isKnown = parents?.get(parent);
    if (isKnown !== undefined) return isKnown || hasSecretForm(names);
    // In a YANG Patch, or at the start of a body, the parent of a leaf is not known.
    const mayBeSecret = (parent === "value" || parent === name) && [...(parents?.values() ?? [])].includes(true);
    return mayBeSecret || isSecretName(names) || isSecretKeyword(name) || isSecretKeyword(parent);
  }
}

/** For a leaf of the schema, whose type the profile's guess has seen. An exception of the profile does not hold here. */
function hasSecretForm(names: readonly string[]): boolean {
  return isSecretName(names) && !/^(?:key|value)$/u.test(names.at(-1) ?? "");
}

interface GnmiElement {
  readonly name?: string;
  readonly key?: Readonly<Record<string, string>>;
}

interface GnmiPath {
  readonly elem?: readonly GnmiElement[];
}

interface GnmiMessage {
  readonly prefix?: GnmiPath;
  readonly path?: GnmiPath;
}

function namesIn(path: GnmiPath | undefined): readonly string[] {
  return (path?.elem ?? []).map(({ name = "" }) => localName(name));
}

function leafIndex(profile: DeviceProfile, { roots }: Schema): LeafIndex {
  const index = new Map<string, Map<string, boolean>>();
  const add = (node: DataSchemaNode, parent: string): void => {
    if ("children" in node) {
      for (const child of node.children.values()) add(child, WRAPPER.test(node.name) ? parent : node.name);
      return;
    }
    const parents = getOrCreate(index, node.name, () => new Map<string, boolean>());
    parents.set(parent, parents.get(parent) === true || isSecretLeaf(profile, node));
  };
  for (const root of roots.values()) add(root, "");
  return index;
}

/** How the nodes of each schema path are searched. Secret nodes are never compared with the text. */
import { getOrCreate } from "../../model/grouped.ts";
import { patternSteps } from "../../model/paths/path-pattern.ts";
import { pathSegments, segmentsOf, stepOf } from "../../model/paths/path-text.ts";
import type { DataSchemaNode, ListSchema } from "../../model/schema.ts";
import type { Value } from "../../model/value.ts";
import { hasSecretValue } from "../../plan/device/secrets/possible-secrets.ts";
import { type HiddenTest, hiddenTest } from "../query/query-model.ts";
import type { QueryModel } from "../query/subject.ts";
import { type Hit, type TextMatcher, closer } from "./text-matcher.ts";

export interface Found extends Hit {
  readonly text: string;
}

export type NodeSearch =
  | { readonly kind: "skipped" | "opaque" }
  | { readonly kind: "value"; readonly find: (value: Value | undefined) => Found | undefined }
  | { readonly kind: "keys"; readonly find: (value: Value | undefined, path: string) => Found | undefined };

/** Leafs that make a prefix of the address in their entry's key. */
const LENGTH_LEAFS = new Set(["prefix-length", "netmask", "mask"]);

export function nodeSearches(model: QueryModel, matcher: TextMatcher): (schemaPath: string) => NodeSearch {
  const isHidden = hiddenTest(model);
  const known = new Map<string, NodeSearch>();
  return (schemaPath) =>
    getOrCreate(known, schemaPath, () => {
      const segments = segmentsOf(schemaPath);
      const nodes = patternSteps(model.schema, segments).map(({ node }) => node);
      return nodes.length < segments.length ? { kind: "opaque" } : searchOf(nodes, isHidden, matcher);
    });
}

function searchOf(nodes: readonly DataSchemaNode[], isHidden: HiddenTest, { kind, test }: TextMatcher): NodeSearch {
  const node = nodes.at(-1);
  if (node?.kind === "anydata" || node?.kind === "anyxml") return { kind: "opaque" };
  if (node === undefined || node.kind === "container" || nodes.some(isHidden)) return { kind: "skipped" };
  const found = (text: string, hit = test(text)): Found | undefined =>
    hit === undefined || hasSecretValue(text) ? undefined : { ...hit, text };
  if (node.kind === "list")
    return {
      kind: "keys",
      find: (_, path) => {
        const keys = path.endsWith("]") ? lastKeys(node, path) : [];
        if (keys.length < 2) return found(keys[0] ?? "");
        // Together, two keys may be an address and its netmask.
        const text = keys.join(" ");
        return keys.some(hasSecretValue) ? undefined : found(text, [...keys, text].map(test).reduce(closer));
      },
    };
  const inValue = (value: Value | undefined): Found | undefined =>
    value?.kind === "plain" ? found(value.text) : undefined;
  const list = node.parent?.name === "config" && node.parent.kind === "container" ? node.parent.parent : node.parent;
  if (list?.kind !== "list") return { kind: "value", find: inValue };
  // OpenConfig repeats each key in the entry's `config`.
  if (list.keys.some(({ name, type }) => name === node.name && type.kind === "leafref")) return { kind: "skipped" };
  if (kind === "text" || list.keys.length !== 1 || !LENGTH_LEAFS.has(node.name))
    return { kind: "value", find: inValue };
  return {
    kind: "keys",
    find: (value, path) => {
      const [address = ""] = lastKeys(list, path);
      const prefix = value?.kind === "plain" ? found(`${address}/${value.text}`) : undefined;
      // If the key matches, the entry is the result.
      return prefix !== undefined && test(address) === undefined ? prefix : inValue(value);
    },
  };
}

/** The key values of the last entry in the path, which belongs to `list`. */
function lastKeys(list: ListSchema, path: string): readonly string[] {
  const end = path.lastIndexOf("]");
  // No key has a quote in it, so the path need not be split.
  if (list.keys.length === 1 && !path.includes('"')) return [path.slice(path.lastIndexOf("'", end - 2) + 1, end - 1)];
  return stepOf(pathSegments(path.slice(0, end + 1)).at(-1) ?? "").keys.map(([, value]) => value);
}

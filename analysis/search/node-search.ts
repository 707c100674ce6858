/** How the nodes of each schema path are searched. Secret nodes are never compared with the text. */
import { getOrCreate } from "../../model/grouped.ts";
import { patternSteps } from "../../model/paths/path-pattern.ts";
import { pathSegments, segmentsOf, stepOf } from "../../model/paths/path-text.ts";
import type { DataSchemaNode } from "../../model/schema.ts";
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

function searchOf(
  nodes: readonly DataSchemaNode[],
  isHidden: HiddenTest,
  { test, testSubnet }: TextMatcher,
): NodeSearch {
  const node = nodes.at(-1);
  if (node?.kind === "anydata" || node?.kind === "anyxml") return { kind: "opaque" };
  if (node === undefined || node.kind === "container" || nodes.some(isHidden)) return { kind: "skipped" };
  const found = (text: string, hit = test(text)): Found | undefined =>
    hit === undefined || hasSecretValue(text) ? undefined : { match: hit.match, rank: hit.rank, text };
  if (node.kind === "list")
    return {
      kind: "keys",
      find: (_, path) => {
        // The order of a list has the same schema path as its entries.
        if (path.charCodeAt(path.length - 1) !== BRACKET) return undefined;
        if (node.keys.length === 1) return found(lastKey(path));
        const keys = lastKeys(path);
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
  if (testSubnet === undefined || list.keys.length !== 1 || !LENGTH_LEAFS.has(node.name))
    return { kind: "value", find: inValue };
  return {
    kind: "keys",
    find: (value, path) => {
      if (value?.kind !== "plain") return undefined;
      const address = lastKey(path);
      const hit = testSubnet(address, value.text);
      // If the key matches, the entry is the result.
      return hit !== undefined && test(address) === undefined
        ? { match: hit.match, rank: hit.rank, text: `${address}/${value.text}` }
        : inValue(value);
    },
  };
}

/** The key values of the last entry in the path. */
function lastKeys(path: string): readonly string[] {
  return stepOf(pathSegments(path.slice(0, path.lastIndexOf("]") + 1)).at(-1) ?? "").keys.map(([, value]) => value);
}

const [QUOTE, EQUALS, BRACKET] = [39, 61, 93];

/** The same for a list with one key. It runs for every entry of a fleet, so it splits only paths with quotes in that key. */
function lastKey(path: string): string {
  let end = path.length - 1;
  while (end > 0 && path.charCodeAt(end) !== BRACKET) end -= 1;
  let start = end - 2;
  while (start > 0 && path.charCodeAt(start) !== QUOTE) start -= 1;
  const isPlain = path.charCodeAt(end - 1) === QUOTE && path.charCodeAt(start - 1) === EQUALS;
  return isPlain ? path.slice(start + 1, end - 1) : (lastKeys(path)[0] ?? "");
}

/** The nodes that no Native document may state. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { idOf } from "../../codec/cli/pattern.ts";
import { treeFromItems } from "../../codec/items.ts";
import type { Item } from "../../model/item.ts";
import { type InstancePath, formatInstancePath, listPathText, parentPathText } from "../../model/path.ts";
import { stepOf } from "../../model/paths/path-text.ts";
import type { DataSchemaNode, LeafSchema } from "../../model/schema.ts";
import { managedRoots } from "../../plan/device/scope/managed-scope.ts";
import { hasSecretName, hasSecretValue, isSecretName } from "../../plan/device/secrets/possible-secrets.ts";
import { isStringOrBinary } from "../../plan/device/secrets/secret-rule.ts";
import { withoutReserved, withoutVolatile } from "../../plan/device/without-nodes.ts";
import type { SchemaFinder } from "./schema-finder.ts";
import type { DiscoveryTarget } from "./trials.ts";

export interface Withheld {
  /** `reserved` includes volatile entries. */
  readonly reason: "reserved" | "unmanaged" | "secret";
  /** The node with its subtree, or a whole list. It has no secret key. */
  readonly root: string;
}

export type WithheldFinder = (path: string) => Withheld | undefined;

/**
 * Ends of schema paths that vendors use for secrets, and too general for a warning at import. A device may lack its
 * vendor's profile, and a profile may lack a rule.
 */
const GENERAL_SECRET_NAME =
  /\/(?:key|md5|cak|(?:auth|priv)pass|(?:clear|unencryt)-key|community-or-user|[\w-]*key\/(?:string|hex|key-value|key-\d)|authentication\/(?:word|text|string))$/u;

/** A secret leaf that the profile marks is not withheld, because a document refers to it as `existing`. */
export function withheldFinder(target: DiscoveryTarget, schemaOf: SchemaFinder): WithheldFinder {
  const roots = new Map<string, Withheld>();
  for (const [path, { item }] of target.desired.items)
    if (mayLeak(item, schemaOf(path), target)) roots.set(path, { reason: "secret", root: listPathText(path) });
  for (const root of unmanagedPaths(target)) roots.set(root, { reason: "unmanaged", root });
  for (const root of [...reservedPaths(target), ...readOnlyLines(target)])
    roots.set(root, { reason: "reserved", root });
  return (path) => {
    let outermost: Withheld | undefined;
    if (roots.size === 0) return outermost;
    for (let at = path; at !== "/"; at = parentPathText(at))
      outermost = roots.get(listPathText(at)) ?? roots.get(at) ?? outermost;
    return outermost;
  };
}

/** It has a secret that cannot be referred to, or a string that looks like a secret although no rule marks it. */
export function mayLeak(item: Item, node: DataSchemaNode | undefined, { isSecret }: DiscoveryTarget): boolean {
  if (item.kind === "entry" && node?.kind === "list") {
    const isSecretKey = (key: LeafSchema): boolean =>
      isSecret(key) || (isStringOrBinary(key) && isNamedLikeSecret(key));
    const { keys } = stepOf(item.path.slice(parentPathText(item.path).length + 1));
    return node.keys.some(isSecretKey) || keys.some(([, text]) => hasSecretValue(text));
  }
  if (!("value" in item) || node === undefined) return false;
  if (isSecret(node)) return item.kind === "leaf-list-entry";
  const { value } = item;
  if (value.kind === "sealed") return true;
  return (
    (value.type === "string" || value.type === "binary") && (isNamedLikeSecret(node) || hasSecretValue(value.text))
  );
}

function isNamedLikeSecret(node: DataSchemaNode): boolean {
  const isKey = node.kind === "leaf" && node.isKey;
  return hasSecretName(node) || (!isKey && GENERAL_SECRET_NAME.test(node.schemaPath.replaceAll(/[\w.-]+:/gu, "")));
}

/** The same for the names on the way to a value whose schema is unknown. It also matches numbers and enumerations. */
export function hasSecretNames(names: readonly string[], isKey = false): boolean {
  return isSecretName(names) || (!isKey && GENERAL_SECRET_NAME.test(`/${names.join("/")}`));
}

function unmanagedPaths({ schema, readRules, unmanaged = [] }: DiscoveryTarget): readonly string[] {
  if (readRules === undefined) return unmanaged;
  const managed = new Set(managedRoots(schema, readRules));
  const others = [...schema.roots.values()].filter((root) => !managed.has(root));
  return [...unmanaged, ...others.map(({ id }) => `/${id}`)];
}

/** Such as `version` on a CLI device. No plan writes them. */
function readOnlyLines({ schema }: DiscoveryTarget): readonly string[] {
  const patterns = [...(dialectOf(schema)?.root.children.values() ?? [])];
  return patterns.filter(({ has }) => has.readonly !== undefined).map(({ name }) => `/${idOf(name)}`);
}

function reservedPaths({ schema, desired, quirks }: DiscoveryTarget): readonly string[] {
  if (quirks === undefined || quirks.reserved.length + (quirks.volatile?.length ?? 0) === 0) return [];
  const items = [...desired.items.values()].map(({ item }) => item);
  const tree = treeFromItems(schema, items);
  if (tree.kind === "error") return [];
  const paths: string[] = [];
  const add = (path: InstancePath): void => void paths.push(formatInstancePath(path));
  withoutReserved(withoutVolatile(tree.value, quirks, add), quirks, add);
  return paths;
}

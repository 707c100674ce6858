/**
 * Which leafs are secrets, and how a device returns them. That limits what a comparison can know: fingerprints show
 * whether two strings are equal, not whether two encodings mean the same secret.
 */
import type { DataSchemaNode, LeafListSchema, LeafSchema, TypeSchema } from "../../../model/schema.ts";
import { matchesWildcard } from "../../../model/wildcard.ts";
import { getOrCreate } from "../../../model/grouped.ts";

/**
 * - `stable`: as it was written. Fingerprints compare.
 * - `encoded-once`: another text than was written, and the same one until somebody changes it.
 * - `opaque`: another text at each read. Only whether there is one can be known.
 * - `clear`: an exception to later rules; the leaf is not treated as a secret.
 */
export const SECRET_RETURNS = ["stable", "encoded-once", "opaque", "clear"] as const;
export type SecretReturn = (typeof SECRET_RETURNS)[number];

export type SecretRule =
  /** The leaf or leaf-list of this schema path. */
  | { readonly path: string; readonly returned: SecretReturn }
  /** All that carry this extension statement (`module:name`) in their schema. */
  | { readonly extension: string; readonly returned: SecretReturn }
  /** All whose type derives from this typedef (`module:name`, with `*` wildcards), also as a union member. */
  | { readonly typedef: string; readonly returned: SecretReturn }
  /** String and binary leafs whose schema path ends in these steps (`[module:]name/..`, with `*` wildcards). */
  | { readonly leaf: string; readonly returned: SecretReturn };

/** Leafs that a module marks by our own extension statement. */
export const MARKED_SECRETS: SecretRule = { extension: "tenure-extensions:tenure-secret", returned: "stable" };

/** How the device returns the secret that the node is; undefined where it is none. */
export function secretReturnOf(
  rules: readonly SecretRule[],
  node: DataSchemaNode,
): Exclude<SecretReturn, "clear"> | undefined {
  const returned = firstMatch(rules, node);
  return returned === "clear" ? undefined : returned;
}

/** Whether any rule decides about the node, be it an exception. */
export function hasSecretRule(rules: readonly SecretRule[], node: DataSchemaNode): boolean {
  return firstMatch(rules, node) !== undefined;
}

/** A service may give a literal for a secret that is only recognised by its type or name. */
export function acceptsLiteral(rules: readonly SecretRule[], node: DataSchemaNode): boolean {
  return "type" in node && !rules.some((rule) => ("path" in rule || "extension" in rule) && applies(rule, node));
}

function firstMatch(rules: readonly SecretRule[], node: DataSchemaNode): SecretReturn | undefined {
  if (node.kind !== "leaf" && node.kind !== "leaf-list") return undefined;
  if (latest?.rules !== rules) latest = { rules, known: getOrCreate(verdicts, rules, () => new WeakMap()) };
  let verdict = latest.known.get(node);
  if (verdict === undefined) {
    verdict = rules.find((rule) => applies(rule, node))?.returned ?? "none";
    latest.known.set(node, verdict);
  }
  return verdict === "none" ? undefined : verdict;
}

type Verdicts = WeakMap<DataSchemaNode, SecretReturn | "none">;

/** A configuration has many instances of few schema nodes, and a vendor profile has dozens of rules. */
const verdicts = new WeakMap<readonly SecretRule[], Verdicts>();
let latest: { readonly rules: readonly SecretRule[]; readonly known: Verdicts } | undefined;

function applies(rule: SecretRule, node: LeafSchema | LeafListSchema): boolean {
  if ("path" in rule) return rule.path === node.schemaPath;
  if ("extension" in rule) return node.extensions.some(({ module, name }) => `${module}:${name}` === rule.extension);
  if ("typedef" in rule)
    return someType(node.type, ({ typedefs }) => typedefs.some((each) => matchesWildcard(rule.typedef, each)));
  return endsWith(node, rule.leaf) && isStringOrBinary(node);
}

export function isStringOrBinary({ type }: LeafSchema | LeafListSchema): boolean {
  return someType(type, ({ kind }) => kind === "string" || kind === "binary");
}

function someType(type: TypeSchema, test: (type: TypeSchema) => boolean): boolean {
  return test(type) || (type.kind === "union" && type.members.some((member) => someType(member, test)));
}

function endsWith(leaf: DataSchemaNode, pattern: string): boolean {
  let node: DataSchemaNode | undefined = leaf;
  for (const step of pattern.split("/").reverse()) {
    if (node === undefined || !matchesWildcard(step, step.includes(":") ? node.id : node.name)) return false;
    node = node.parent;
  }
  return true;
}

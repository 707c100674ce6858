/**
 * Which leafs are secrets, and how a device returns them. That limits what a comparison can know: fingerprints show
 * whether two strings are equal, not whether two encodings mean the same secret.
 */
import type { DataSchemaNode, LeafListSchema, LeafSchema, TypeSchema } from "../../../model/schema.ts";
import { matchesWildcard } from "../../../model/wildcard.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { hasSecretName, hasSecretValue } from "./possible-secrets.ts";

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
  | { readonly leaf: string; readonly returned: SecretReturn }
  /** Strings that look like a secret. The names and keys of a CLI device are left to its dialect. */
  | { readonly guess: "name-and-value" | "value"; readonly returned: "stable" };

/** The last rule of every profile. It is a rule, so a plan is applied with the secrets that it was made with. */
export const GUESSED_SECRETS: SecretRule = { guess: "name-and-value", returned: "stable" };
export const GUESSED_VALUES: SecretRule = { guess: "value", returned: "stable" };

/** Leafs that a module marks by our own extension statement. */
export const MARKED_SECRETS: SecretRule = { extension: "tenure-extensions:tenure-secret", returned: "stable" };

/** How the device returns the secret that the node is; undefined where it is none. */
export function secretReturnOf(
  rules: readonly SecretRule[],
  node: DataSchemaNode,
): Exclude<SecretReturn, "clear"> | undefined {
  const returned = firstMatch(rules, node)?.returned;
  return returned === "clear" ? undefined : returned;
}

/** Whether the node is a secret, or else `text` makes this instance of it one, as a URL with a password does. */
export function holdsSecret(rules: readonly SecretRule[], node: DataSchemaNode, text?: string): boolean {
  const rule = firstMatch(rules, node);
  if (rule !== undefined) return rule.returned !== "clear";
  if (text === undefined || !hasSecretValue(text)) return false;
  const isKey = node.kind === "leaf" && node.isKey;
  return rules.some((each) => "guess" in each && (each.guess === "name-and-value" || !isKey));
}

/** Whether a rule other than the guess decides about the node, be it an exception. */
export function hasSecretRule(rules: readonly SecretRule[], node: DataSchemaNode): boolean {
  const rule = firstMatch(rules, node);
  return rule !== undefined && !("guess" in rule);
}

function firstMatch(rules: readonly SecretRule[], node: DataSchemaNode): SecretRule | undefined {
  if (node.kind !== "leaf" && node.kind !== "leaf-list") return undefined;
  if (latest?.rules !== rules) latest = { rules, known: getOrCreate(verdicts, rules, () => new WeakMap()) };
  let verdict = latest.known.get(node);
  if (verdict === undefined) {
    verdict = rules.find((rule) => applies(rule, node)) ?? "none";
    latest.known.set(node, verdict);
  }
  return verdict === "none" ? undefined : verdict;
}

type Verdicts = WeakMap<DataSchemaNode, SecretRule | "none">;

/** A configuration has many instances of few schema nodes, and a vendor profile has dozens of rules. */
const verdicts = new WeakMap<readonly SecretRule[], Verdicts>();
let latest: { readonly rules: readonly SecretRule[]; readonly known: Verdicts } | undefined;

function applies(rule: SecretRule, node: LeafSchema | LeafListSchema): boolean {
  if ("path" in rule) return rule.path === node.schemaPath;
  if ("extension" in rule) return node.extensions.some(({ module, name }) => `${module}:${name}` === rule.extension);
  if ("typedef" in rule)
    return someType(node.type, ({ typedefs }) => typedefs.some((each) => matchesWildcard(rule.typedef, each)));
  if ("guess" in rule) return rule.guess === "name-and-value" && hasSecretName(node) && isStringOrBinary(node);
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

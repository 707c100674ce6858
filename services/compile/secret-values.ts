/** Secrets that services set: references are resolved, and every value is encrypted before ownership rules see it. */
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import { formatInstancePath, listPath } from "../../model/path.ts";
import type { DataSchemaNode, LeafListSchema, LeafSchema, Schema } from "../../model/schema.ts";
import { pathText } from "../../model/tree.ts";
import { type PlainValue, type SealedValue, plainValue } from "../../model/value.ts";
import { describeType, parseValue } from "../../model/values/canonical-value.ts";
import type { Yield } from "./yield.ts";
import { notSecretError, referenceError, takesReference } from "./secret-reference.ts";
import { withTakenLines } from "../dialects/named-yields.ts";
import { inChain } from "../nested/chain.ts";
import { type Identify, hasIdentities, localIdentity } from "../../codec/cli/line-identity.ts";
import { identifiedLine, identifiedYields } from "../lines/line-secrets.ts";

export interface SecretKeeper {
  /** Absent offline, where the reference stands in for its secret. `problem` never quotes the secret. */
  readonly resolve?: (reference: string) => Promise<{ readonly text: string } | { readonly problem: string }>;
  readonly seal: (value: PlainValue, path: string) => Promise<SealedValue>;
  /** The same keeper, for the references that `auth.secretRefs` allows. Absent offline. */
  readonly limited?: () => SecretKeeper;
  /** Absent offline, where the identities of CLI lines are local. */
  readonly identifier?: () => Promise<Identify>;
}

interface SecretTarget {
  readonly schema: Schema;
  readonly isSecret: (node: DataSchemaNode, text?: string) => boolean;
  readonly secrets?: SecretKeeper;
}

export async function sealYields(yields: readonly Yield[], target: SecretTarget): Promise<Result<readonly Yield[]>> {
  const clear: Yield[] = [];
  const errors: Diagnostic[] = [];
  for (const each of yields) {
    const pending = resolvedValue(each, target);
    const result = pending && inChain(await pending, each.chain);
    if (result === undefined) clear.push(each);
    else if (result.kind === "ok") clear.push({ ...each, value: result.value });
    else errors.push(...result.diagnostics);
  }
  if (errors.length > 0) return failure(errors);
  // The words of a secret can decide which node holds its CLI line.
  const hasReferences = clear.some(({ secretRef }) => secretRef !== undefined);
  const placed = hasReferences ? withTakenLines(clear, target.schema) : clear;
  const sealed: Yield[] = [];
  for (const each of await withLineIdentities(placed, target)) {
    const { schema, value, secretRef } = each;
    const isSecret = (text: string): boolean =>
      target.isSecret(schema, text) || (secretRef !== undefined && takesReference(schema, target));
    sealed.push(value?.kind === "plain" && isSecret(value.text) ? await sealYield(each, value, target) : each);
  }
  return ok(sealed);
}

/** Undefined if there is nothing to resolve. */
function resolvedValue(made: Yield, target: SecretTarget): Promise<Result<PlainValue>> | undefined {
  const { schema, secretRef, secretWords, value } = made;
  if (value !== undefined) return undefined;
  if (secretWords !== undefined) return lineSecret(made, target);
  return secretRef !== undefined && "type" in schema && takesReference(schema, target)
    ? referencedValue(made, schema, target)
    : undefined;
}

async function lineSecret({ secretWords = [], writer }: Yield, { secrets }: SecretTarget): Promise<Result<PlainValue>> {
  const texts: string[] = [];
  for (const word of secretWords) {
    if (typeof word === "string") {
      texts.push(word);
      continue;
    }
    const resolved = (await secrets?.resolve?.(word.secretRef)) ?? { text: word.secretRef };
    if ("problem" in resolved)
      return referenceError(`cannot read secret ${word.secretRef}: ${resolved.problem}`, writer);
    texts.push(resolved.text);
  }
  return ok(plainValue("string", texts.join(" ")));
}

async function withLineIdentities(
  yields: readonly Yield[],
  { schema, secrets }: SecretTarget,
): Promise<readonly Yield[]> {
  if (!hasIdentities(schema) || !yields.some(identifiedLine)) return yields;
  const identify = await secrets?.identifier?.();
  return identifiedYields(yields, identify ?? ((secret) => localIdentity(schema, secret)));
}

async function sealYield(made: Yield, clear: PlainValue, target: SecretTarget): Promise<Yield> {
  if (target.secrets === undefined) throw new RangeError("a target with secrets needs a secret keeper");
  const leaf = made.schema;
  const value = await target.secrets.seal(clear, formatInstancePath(listPath(made.path)));
  if (leaf.kind === "leaf") return { ...made, value };
  const entry = { kind: "leaf-list-entry", module: leaf.module, name: leaf.name, value: pathText(value) } as const;
  const path = [...made.path.slice(0, -1), entry];
  return { ...made, path, text: formatInstancePath(path), value };
}

async function referencedValue(
  { secretRef = "", writer, text }: Yield,
  leaf: LeafSchema | LeafListSchema,
  { schema, secrets, isSecret }: SecretTarget,
): Promise<Result<PlainValue>> {
  const { type, module, name } = leaf;
  if (secrets?.resolve === undefined) return ok(plainValue("string", secretRef));
  const resolved = await secrets.resolve(secretRef);
  if ("problem" in resolved) return referenceError(`cannot read secret ${secretRef}: ${resolved.problem}`, writer);
  // A read would store it in clear text.
  if (!isSecret(leaf, resolved.text)) return notSecretError(text, writer);
  const value = parseValue(type, resolved.text, { schema, form: { kind: "json", module } });
  if (value.kind === "ok") return value;
  const expected = value.diagnostics[0]?.expected ?? describeType(type);
  return referenceError(`secret ${secretRef} is not a valid value of ${name}; expected ${expected}`, writer);
}

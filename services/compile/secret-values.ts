/** Secrets that services set: references are resolved, and every value is encrypted before ownership rules see it. */
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import { formatInstancePath, listPath } from "../../model/path.ts";
import type { DataSchemaNode, LeafListSchema, LeafSchema, Schema } from "../../model/schema.ts";
import { pathText } from "../../model/tree.ts";
import { type PlainValue, type SealedValue, plainValue } from "../../model/value.ts";
import { describeType, parseValue } from "../../model/values/canonical-value.ts";
import type { Yield } from "./yield.ts";
import { referenceError } from "./secret-reference.ts";
import { inChain } from "../nested/chain.ts";

export interface SecretKeeper {
  /** Absent offline, where the reference stands in for its secret. `problem` never quotes the secret. */
  readonly resolve?: (reference: string) => Promise<{ readonly text: string } | { readonly problem: string }>;
  readonly seal: (value: PlainValue, path: string) => Promise<SealedValue>;
}

interface SecretTarget {
  readonly schema: Schema;
  readonly isSecret: (node: DataSchemaNode) => boolean;
  readonly secrets?: SecretKeeper;
}

export async function sealYields(yields: readonly Yield[], target: SecretTarget): Promise<Result<readonly Yield[]>> {
  const sealed: Yield[] = [];
  const errors: Diagnostic[] = [];
  for (const each of yields) {
    const { schema } = each;
    if (
      !("type" in schema) ||
      (each.value ?? each.secretRef) === undefined ||
      each.value?.kind === "sealed" ||
      !target.isSecret(schema)
    ) {
      sealed.push(each);
      continue;
    }
    const result = inChain(await sealYield(each, schema, target), each.chain);
    if (result.kind === "ok") sealed.push(result.value);
    else errors.push(...result.diagnostics);
  }
  return errors.length > 0 ? failure(errors) : ok(sealed);
}

async function sealYield(made: Yield, leaf: LeafSchema | LeafListSchema, target: SecretTarget): Promise<Result<Yield>> {
  if (target.secrets === undefined) throw new RangeError("a target with secrets needs a secret keeper");
  const clear = made.value?.kind === "plain" ? ok(made.value) : await referencedValue(made, leaf, target);
  if (clear.kind === "error") return clear;
  const value = await target.secrets.seal(clear.value, formatInstancePath(listPath(made.path)));
  if (leaf.kind === "leaf") return ok({ ...made, value });
  const entry = { kind: "leaf-list-entry", module: leaf.module, name: leaf.name, value: pathText(value) } as const;
  const path = [...made.path.slice(0, -1), entry];
  return ok({ ...made, path, text: formatInstancePath(path), value });
}

async function referencedValue(
  { secretRef = "", writer }: Yield,
  { type, module, name }: LeafSchema | LeafListSchema,
  { schema, secrets }: SecretTarget,
): Promise<Result<PlainValue>> {
  if (secrets?.resolve === undefined) return ok(plainValue("string", secretRef));
  const resolved = await secrets.resolve(secretRef);
  if ("problem" in resolved) return referenceError(`cannot read secret ${secretRef}: ${resolved.problem}`, writer);
  const value = parseValue(type, resolved.text, { schema, form: { kind: "json", module } });
  if (value.kind === "ok") return value;
  const expected = value.diagnostics[0]?.expected ?? describeType(type);
  return referenceError(`secret ${secretRef} is not a valid value of ${name}; expected ${expected}`, writer);
}

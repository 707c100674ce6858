import { readValidationPolicy } from "../../../codec/yaml/read-policy.ts";
import type { Schema } from "../../../model/schema.ts";
import type { ValidationPolicy } from "../../../model/validation/policy.ts";
import { readRulePath, refusingPaths, unusablePathText } from "../../../plan/policy-paths.ts";
import { CliError } from "../../cli-error.ts";
import { readTextFile } from "../../text-file.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

/** Reads a validation policy, YAML or JSON. Throws `invalid-policy` with the line of every field that is wrong. */
export async function readPolicyFile(path: string): Promise<ValidationPolicy> {
  const { name, text } = await readTextFile(path, INPUT_LIMITS.policy);
  const policy = readValidationPolicy(name, text);
  if (policy.kind === "ok") return policy.value;
  throw new CliError({
    code: "invalid-policy",
    message: `invalid validation policy: ${name}`,
    diagnostics: policy.diagnostics,
  });
}

/** Throws `invalid-policy` if a rule for errors names a module of these schemas, but a node that none of them has. */
export function requireUsablePolicy(policy: ValidationPolicy | undefined, schemas: readonly Schema[]): void {
  if (policy === undefined) return;
  for (const path of refusingPaths(policy)) {
    const reads = schemas.map((schema) => readRulePath(schema, path));
    const problem = reads.find((read) => "reason" in read);
    if (problem === undefined || reads.some(({ kind }) => kind === "found")) continue;
    throw new CliError({
      code: "invalid-policy",
      message: unusablePathText(policy, path, problem.reason),
      remedy: "correct the path, or use a policy for this release of the modules",
    });
  }
}

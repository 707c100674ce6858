/** Compiles instances so that what they allocate does not depend on the order of their files. */
import { compareText } from "../../model/compare-text.ts";
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import type { PreparedInstance } from "../compile/prepare-instances.ts";
import type { PutInstance } from "../ownership/propose.ts";
import type { Allocator } from "./allocator.ts";

/** The puts keep the order of `prepared`. */
export async function withAllocations(
  prepared: readonly PreparedInstance[],
  allocator: Allocator | undefined,
  compile: (prepared: readonly PreparedInstance[]) => Promise<Result<readonly PutInstance[]>>,
): Promise<Result<readonly PutInstance[]>> {
  if (allocator === undefined) return compile(prepared);
  const compiled = await compile(
    allocator.pools.size === 0 ? prepared : [...prepared].sort((a, b) => compareText(a.instance.name, b.instance.name)),
  );
  if (compiled.kind === "error") return failure(oncePerPool(compiled.diagnostics));
  const puts = new Map(compiled.value.map((put) => [put.name, allocator.record(put)]));
  return ok(
    prepared.flatMap(({ instance }) => puts.get(instance.name) ?? []),
    compiled.warnings,
  );
}

/** Every rule, instance and device that uses a broken pool meets the same problem. */
function oncePerPool(errors: readonly Diagnostic[]): readonly Diagnostic[] {
  const seen = new Set<string>();
  return errors.filter((error) => {
    const problem = problemOf(error);
    return problem === undefined || (!seen.has(problem) && seen.add(problem).size > 0);
  });
}

function problemOf({ code, message, remedy }: Diagnostic): string | undefined {
  // The remedy names the pool. A message has the device in front of it.
  if (code === "unknown-pool" || code === "pool-exhausted") return remedy;
  if (code === "pool-path") return /pool \S+ no device has.*/u.exec(message)?.[0];
  return code === "pool-value" ? /service \S+ asks for.*/u.exec(message)?.[0] : undefined;
}

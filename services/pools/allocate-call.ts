/** The function `allocate()` as expressions see it. */
import { UnsignedInt } from "@marcbachmann/cel-js/evaluator";
import type { Diagnostic, Result } from "../../model/diagnostic.ts";

export interface AllocationRequest {
  readonly pool: string;
  readonly key: string;
  /** Take this value instead of the lowest free one. */
  readonly wanted: string | undefined;
  /** Only the type of the result counts, and nothing is held. */
  readonly dry?: true;
}

/** The allocator of one instance. Its errors lack the location of the expression. */
export type Allocate = (request: AllocationRequest) => Result<string>;

export const ALLOCATE_USAGE = "allocate(POOL), allocate(POOL, KEY) or allocate(POOL, KEY, VALUE)";

const MAX_KEY_LENGTH = 200;

/** The calls of one evaluation. CEL may absorb an error (`x || true`), so the first refusal is kept here. */
export class AllocateCalls {
  refusal: readonly Diagnostic[] | undefined;
  readonly #allocate: Allocate | undefined;

  constructor(allocate: Allocate | undefined) {
    this.#allocate = allocate;
  }

  call([pool, key = "", wanted]: readonly unknown[]): bigint | string {
    if (typeof pool !== "string") throw new TypeError("allocate() takes the name of a pool as a string");
    const request = {
      pool,
      key: textOf(key, "key"),
      wanted: wanted === undefined ? undefined : textOf(wanted, "value"),
    };
    if (this.#allocate === undefined) throw new TypeError("allocate() is not available here");
    if (this.refusal !== undefined) throw new RangeError("allocate() was refused");
    const result = this.#allocate(request);
    if (result.kind === "ok") return /^\d+$/u.test(result.value) ? BigInt(result.value) : result.value;
    this.refusal = result.diagnostics;
    throw new RangeError("allocate() was refused");
  }
}

function textOf(value: unknown, what: string): string {
  if (typeof value === "bigint" || value instanceof UnsignedInt) return value.toString();
  if (typeof value === "string" && value.length <= MAX_KEY_LENGTH && !/[\p{Surrogate}\p{Cc}]/u.test(value))
    return value;
  const limit = String(MAX_KEY_LENGTH);
  throw new TypeError(
    `the ${what} of allocate() must be an integer, or a string of up to ${limit} printable characters`,
  );
}

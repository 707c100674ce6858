/** Gives out the values of pools while one submission is compiled. Nothing is stored: the puts carry what they hold. */
import { compareText } from "../../model/compare-text.ts";
import { type Diagnostic, type Result, failure, mapOk, ok } from "../../model/diagnostic.ts";
import { getOrCreate } from "../../model/grouped.ts";
import { someOf } from "../documents/find-definition.ts";
import type { Allocation, InstanceDetails, UsedDocument } from "../instance-details.ts";
import type { PutInstance } from "../ownership/propose.ts";
import type { Allocate, AllocationRequest } from "./allocate-call.ts";
import { POOL_PREFIX, countOf, indexOf, valueAt } from "./extent.ts";
import { FreeValues } from "./free-values.ts";
import { type Holder, type Holding, holdingsOf, valueId } from "./holdings.ts";
import type { Use } from "./in-use.ts";
import type { Pool, PoolDiagnosticCode, SharedProblem } from "./pool-types.ts";

export interface KnownPool extends Pool {
  readonly version: string;
  /** Digest of its canonical document. */
  readonly document: string;
}

export interface PoolSources {
  /** By name, as they are after the submission. */
  readonly pools: ReadonlyMap<string, KnownPool>;
  /** Every stored instance, also those that the submission removes: their values are not free before it is applied. */
  readonly services: readonly Holder[];
  /** Values that may still be on a device. Only their last holder gets them, for the same key. */
  readonly reserved?: readonly Holding[];
  /** Asked when a pool first gives a new value. Default: none is in use. */
  readonly usesOf?: (pool: Pool) => Result<readonly Use[]>;
  readonly existing?: ExistingValues;
}

/** By pool, further values to skip, because the targets have them. */
export type ExistingValues = ReadonlyMap<string, readonly Use[]>;

interface Ledger {
  /** The holder of each index. */
  readonly held: Map<bigint, string>;
  free?: Result<FreeValues>;
}

export class Allocator {
  readonly pools: ReadonlyMap<string, KnownPool>;
  /** The new values that the pools chose. */
  readonly chosen: Holding[] = [];
  readonly #sources: PoolSources;
  /** By service, then by `slotOf`. */
  readonly #stored = new Map<string, Map<string, Allocation>>();
  readonly #evaluated = new Map<string, Map<string, Allocation>>();
  readonly #ledgers = new Map<string, Ledger>();

  constructor(sources: PoolSources) {
    this.pools = sources.pools;
    this.#sources = sources;
    for (const each of holdingsOf(sources.services)) {
      this.#hold(each);
      this.#remember(each);
    }
    for (const each of sources.reserved ?? []) if (this.#hold(each)) this.#remember(each);
  }

  /** False if the value is held already, or not in the pool. */
  #hold({ service, pool, value }: Holding): boolean {
    const known = this.pools.get(pool);
    const index = known && indexOf(known.extent, value);
    if (index === undefined || this.#ledger(pool).held.has(index)) return false;
    this.#ledger(pool).held.set(index, service);
    return true;
  }

  #remember({ service, pool, key, value }: Holding): void {
    const slots = getOrCreate(this.#stored, service, () => new Map());
    if (!slots.has(slotOf({ pool, key }))) slots.set(slotOf({ pool, key }), { pool, key, value });
  }

  of(service: string): Allocate {
    return (request) => this.#allocate(service, request);
  }

  /** Adds what the instance evaluated. While it waits on a device, its old nodes stay there, and so do its old values. */
  record(put: PutInstance): PutInstance {
    const waits = (put.waitingOn?.size ?? 0) > 0;
    const kept = [...((waits ? this.#stored.get(put.name) : undefined)?.values() ?? [])];
    const allocations = withKept([...(this.#evaluated.get(put.name)?.values() ?? [])], kept);
    if (allocations.length === 0) return put;
    return { ...put, details: { ...put.details, allocations, documents: this.#documents(put.details, allocations) } };
  }

  #documents(details: InstanceDetails | undefined, allocations: readonly Allocation[]): readonly UsedDocument[] {
    const pools = [...new Set(allocations.map(({ pool }) => pool))].flatMap((name) => this.pools.get(name) ?? []);
    return [
      ...(details?.documents ?? []).filter(({ name }) => !name.startsWith(POOL_PREFIX)),
      ...pools.map(({ name, version, document }) => ({ name: POOL_PREFIX + name, version, document })),
    ].sort((a, b) => compareText(a.name, b.name));
  }

  #ledger(pool: string): Ledger {
    return getOrCreate(this.#ledgers, pool, () => ({ held: new Map() }));
  }

  #allocate(service: string, request: AllocationRequest): Result<string> {
    const pool = this.pools.get(request.pool);
    if (pool === undefined) return failure([shared(this.#unknown(request.pool), request.pool)]);
    const slot = slotOf(request);
    const evaluated = getOrCreate(this.#evaluated, service, () => new Map());
    const present = (evaluated.get(slot) ?? this.#stored.get(service)?.get(slot))?.value;
    if (request.dry === true) return ok(present ?? valueAt(pool.extent, 0n));
    let result: Result<string>;
    if (request.wanted !== undefined) result = this.#takeWanted(service, pool, request.wanted, slot);
    else result = present === undefined ? this.#takeLowest(service, pool, request.key) : ok(present);
    if (result.kind === "ok") evaluated.set(slot, { pool: pool.name, key: request.key, value: result.value });
    return result;
  }

  #takeLowest(service: string, pool: KnownPool, key: string): Result<string> {
    const ledger = this.#ledger(pool.name);
    const existing = this.#sources.existing?.get(pool.name) ?? [];
    if (ledger.free === undefined) {
      const uses = (pool.inUse.length === 0 ? undefined : this.#sources.usesOf?.(pool)) ?? ok([]);
      const isHeld = (index: bigint): boolean => ledger.held.has(index);
      ledger.free = mapOk(uses, (watched) => new FreeValues(pool.extent, [...watched, ...existing], isHeld));
    }
    if (ledger.free.kind === "error")
      return failure(ledger.free.diagnostics.map((each, index) => shared(each, pool.name, index)));
    const index = ledger.free.value.lowestFor(service);
    if (index === undefined)
      return failure([shared(exhausted(service, pool, BigInt(ledger.held.size), existing[0]), pool.name)]);
    ledger.held.set(index, service);
    const value = valueAt(pool.extent, index);
    this.chosen.push({ service, pool: pool.name, key, value });
    return ok(value);
  }

  /** Nothing is skipped: this is how a service adopts a value that is configured already. */
  #takeWanted(service: string, pool: KnownPool, wanted: string, slot: string): Result<string> {
    const refused = (why: string, remedy: string): Result<never> =>
      failure([
        shared(
          poolError("pool-value", pool, `service ${service} asks for ${wanted}, ${why}`, remedy),
          pool.name,
          service,
          wanted,
        ),
      ]);
    const index = indexOf(pool.extent, wanted);
    if (index === undefined)
      return refused(`which is no value of pool ${pool.name} (${pool.version})`, "choose a value of the pool");
    const value = valueAt(pool.extent, index);
    const given = this.#evaluated.get(service)?.get(slot)?.value;
    if (given !== undefined && given !== value)
      return refused(
        `but this key of pool ${pool.name} has ${given}`,
        "name the same value in every call with this key",
      );
    if (given !== undefined || this.#stored.get(service)?.get(slot)?.value === value) return ok(value);
    const { held } = this.#ledger(pool.name);
    const holder = held.get(index);
    if (holder !== undefined)
      return refused(`which service ${holder} holds in pool ${pool.name}`, `tenure pool show ${pool.name}`);
    held.set(index, service);
    return ok(value);
  }

  #unknown(name: string): Diagnostic {
    const expected = someOf(name, [...this.pools.keys()].sort());
    return {
      code: "unknown-pool",
      severity: "error",
      message: `there is no pool ${name}`,
      places: [],
      ...(expected !== undefined && { expected }),
      remedy: `include a document with kind: pool and name: ${name} in the same put`,
    };
  }
}

function shared(error: Diagnostic, ...identity: readonly (string | number)[]): SharedProblem {
  return { ...error, problem: JSON.stringify([error.code, ...identity]) };
}

/** Sorted. A kept value whose key has a new one gets a key of its own. */
function withKept(present: readonly Allocation[], kept: readonly Allocation[]): readonly Allocation[] {
  const slots = new Set(present.map(slotOf));
  const values = new Set(present.map(valueId));
  const others = kept
    .filter((each) => !values.has(valueId(each)))
    .map((each) => (slots.has(slotOf(each)) ? { ...each, key: `${each.key} (was ${each.value})`.trim() } : each));
  return [...present, ...others].sort((a, b) => compareText(a.pool, b.pool) || compareText(a.key, b.key));
}

function slotOf({ pool, key }: Pick<Allocation, "pool" | "key">): string {
  return `${pool} ${key}`;
}

function exhausted(service: string, pool: KnownPool, held: bigint, existing: Use | undefined): Diagnostic {
  const skipped = countOf(pool.extent) - held;
  const counts = `${String(held)} held${skipped > 0n ? `, ${String(skipped)} in use on devices` : ""}`;
  const example = existing === undefined ? "" : `, as on ${existing.device} at ${existing.path}`;
  const allow = existing === undefined ? "" : "; if its values name existing objects, give it allowExisting: true";
  return poolError(
    "pool-exhausted",
    pool,
    `pool ${pool.name} (${pool.version}) is exhausted: no value is free for service ${service} (${counts}${example})`,
    `enlarge pool ${pool.name}, or free a value in an earlier plan${allow}`,
  );
}

export function poolError(code: PoolDiagnosticCode, { position }: Pool, message: string, remedy: string): Diagnostic {
  return { code, severity: "error", message, places: [{ kind: "source", position }], remedy };
}

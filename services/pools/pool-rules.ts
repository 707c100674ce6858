/** What must hold of all pools and holders together. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { grouped } from "../../model/grouped.ts";
import { namesOf } from "../compile/device-results.ts";
import type { Allocation } from "../instance-details.ts";
import { type Holder, type KnownPool, poolError } from "./allocator.ts";
import { indexOf } from "./extent.ts";
import { patternOf } from "./in-use.ts";
import type { Pool } from "./pool-document.ts";
import { overlaps } from "./span.ts";

export interface Holding extends Allocation {
  readonly service: string;
}

export function holdingsOf(services: Iterable<Holder>): readonly Holding[] {
  return [...services].flatMap(({ name, details }) =>
    (details?.allocations ?? []).map((each) => ({ service: name, ...each })),
  );
}

/** One error for each changed pool that overlaps an unchanged or an earlier one. */
export function overlapErrors(
  pools: ReadonlyMap<string, KnownPool>,
  changed: readonly string[],
): readonly Diagnostic[] {
  const names = new Set(changed);
  const accepted = [...pools.values()].filter(({ name }) => !names.has(name));
  return changed.flatMap((name) => {
    const pool = pools.get(name);
    if (pool === undefined) return [];
    const other = accepted.find((each) => overlaps(each.extent, pool.extent) && areRelated(each, pool));
    if (other === undefined) {
      accepted.push(pool);
      return [];
    }
    const error = poolError(
      "pool-overlap",
      pool,
      `pool ${name} (${pool.version}) overlaps pool ${other.name} (${other.version})`,
      sharePath(pool, other)
        ? "change one of them; pools with the same inUse path cannot overlap"
        : "change one of them; if their values are unrelated, give each its own space, as in space: vlan",
    );
    return [{ ...error, places: [...error.places, { kind: "source", position: other.position }] }];
  });
}

/** Pools are related unless their documents show otherwise. */
function areRelated(a: Pool, b: Pool): boolean {
  if (sharePath(a, b)) return true;
  if (a.space !== undefined || b.space !== undefined) return a.space === b.space;
  return a.extent.space !== "number" || a.inUse.length === 0 || b.inUse.length === 0;
}

/** Modules and keys aside. A list stands for its key. */
function sharePath(a: Pool, b: Pool): boolean {
  const namesIn = ({ inUse }: Pool): readonly string[] =>
    inUse.map(
      ({ path }) =>
        `${patternOf(path)
          .map(({ name }) => name)
          .join("/")}/`,
    );
  return namesIn(a).some((one) => namesIn(b).some((other) => one.startsWith(other) || other.startsWith(one)));
}

/** One error for each pool that lacks a value that is held. */
export function shrinkErrors(pools: readonly KnownPool[], holdings: readonly Holding[]): readonly Diagnostic[] {
  const byPool = grouped(holdings, ({ pool }) => pool);
  return pools.flatMap((pool) => {
    const outside = (byPool.get(pool.name) ?? []).filter(({ value }) => indexOf(pool.extent, value) === undefined);
    if (outside.length === 0) return [];
    const values = namesOf(outside.map(({ value, service }) => `${value} (service ${service})`));
    const message = `pool ${pool.name} (${pool.version}) would lose values that are held: ${values}`;
    return [poolError("pool-in-use", pool, message, "keep these values in the pool, or remove their services")];
  });
}

/** What must hold of all pools and holders together. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { grouped } from "../../model/grouped.ts";
import { namesOf } from "../compile/device-results.ts";
import { type KnownPool, poolError } from "./allocator.ts";
import { indexOf, shareValues } from "./extent.ts";
import { type Holding, valueId } from "./holdings.ts";
import { patternOf } from "./in-use.ts";
import type { Pool } from "./pool-types.ts";
import { type Steps, mapInSteps } from "../../model/steps.ts";

/** One error for each changed pool that overlaps an unchanged or an earlier one. */
export function* overlapErrors(
  pools: ReadonlyMap<string, KnownPool>,
  changed: readonly string[],
): Steps<readonly Diagnostic[]> {
  const names = new Set(changed);
  const accepted = [...pools.values()].filter(({ name }) => !names.has(name));
  const errors = yield* mapInSteps(changed, (name): readonly Diagnostic[] => {
    const pool = pools.get(name);
    if (pool === undefined) return [];
    const other = accepted.find((each) => shareValues(each.extent, pool.extent) && areRelated(each, pool));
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
  return errors.flat();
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

/** One error for each pool that does not exist, although values of it are held. */
export function missingPoolErrors(
  pools: ReadonlyMap<string, Pool>,
  holdings: readonly Holding[],
): readonly Diagnostic[] {
  const homeless = holdings.filter(({ pool }) => !pools.has(pool));
  return [...grouped(homeless, ({ pool }) => pool)].map(([pool, held]) => ({
    code: "pool-in-use",
    severity: "error",
    message: `pool ${pool} must exist while its values are held by ${namesOf([...new Set(held.map(({ service }) => service))])}`,
    places: [{ kind: "field", path: pool }],
    remedy: `tenure pool show ${pool}`,
  }));
}

/** One error for each value that a change gives to a service, although another one keeps it. */
export function heldTwiceErrors(taken: readonly Holding[], holdings: readonly Holding[]): readonly Diagnostic[] {
  const holders = grouped(holdings, valueId);
  return taken.flatMap(({ service, pool, value }) => {
    const other = holders.get(valueId({ pool, value }))?.find((each) => each.service !== service);
    if (other === undefined) return [];
    return {
      code: "pool-value",
      severity: "error",
      message: `service ${service} cannot get ${value} of pool ${pool} back: service ${other.service} holds it now`,
      places: [{ kind: "field", path: service }],
      remedy: `put service ${service} again to give it a new value, or remove service ${other.service} first`,
    };
  });
}

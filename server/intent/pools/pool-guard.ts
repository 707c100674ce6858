/** Checks every kind of change against the pools, and adds what it assumes of them to its basis. */
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { grouped } from "../../../model/grouped.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { definitionsAfter, withAssumptions } from "../../../services/ownership/basis.ts";
import type { KnownPool } from "../../../services/pools/allocator.ts";
import { POOL_PREFIX } from "../../../services/pools/extent.ts";
import { type Holder, type Holding, holdingsOf, valueId } from "../../../services/pools/holdings.ts";
import { keptValueErrors } from "../../../services/pools/kept-values.ts";
import type { PoolBasis, UnusedValues } from "../../../services/pools/pool-types.ts";
import { checkPoolBasis, poolBasisOf, poolDefinitions, poolConflict } from "../../../services/pools/pool-basis.ts";
import { heldTwiceErrors, missingPoolErrors, overlapErrors, shrinkErrors } from "../../../services/pools/pool-rules.ts";
import { usesOfTaken } from "../../../services/pools/taken-in-use.ts";
import { type CompiledSubmission, refusal } from "../../inventory/compile-context.ts";
import { reservedValues } from "./reserved-values.ts";
import { readUses, storedPools } from "./stored-pools.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { CacheContext } from "../../base/caches.ts";
import { inTurns } from "../../../runtime/in-turns.ts";
import type { Reason } from "../../../plan/review/reason.ts";

/** Throws Refused if a value would be held twice, freed while in use, outside its pool or despite a reservation, or if pools would overlap. */
export async function withPoolBasis(context: CacheContext, compiled: CompiledSubmission): Promise<CompiledSubmission> {
  const { store } = context;
  const { proposal, state } = compiled;
  const { body } = proposal;
  const definitions = definitionsAfter(state, body);
  if (
    ![...state.definitions.keys(), ...definitions.keys()].some((name) => name.startsWith(POOL_PREFIX)) &&
    holdingsOf(body.services).length === 0
  )
    return compiled;
  const all = await store.desiredState({ devices: [], services: "all" }, { revision: state.revision });
  const basis = poolBasisOf(all, body);
  if (basis === undefined) return compiled;
  const pools = await storedPools(store, definitions.values());
  const errors = [
    ...(await poolErrors(basis, pools, [...all.services.values(), ...body.services])),
    ...keptValueErrors(basis, pools, all.services, proposal.keeping),
  ];
  const refused = errors.length > 0 ? errors : (await reservationErrors(store, basis)).map(({ error }) => error);
  if (refused.length > 0) throw refusal(refused);
  const unused = await unusedValues(context, state.revision, pools, takenIn(basis));
  const assumptions = {
    definitions: poolDefinitions(basis),
    pools: { ...basis, ...(unused.length > 0 && { unused }) },
  };
  return { ...compiled, proposal: withAssumptions(proposal, state, assumptions) };
}

function takenIn({ moves }: PoolBasis): readonly Holding[] {
  return moves.flatMap(({ service, takes }) => takes.map((each) => ({ service, ...each })));
}

/** A later holder replaces an earlier one of its name. Pools that the change does not concern cannot refuse it. */
async function poolErrors(
  basis: PoolBasis,
  pools: ReadonlyMap<string, KnownPool>,
  holders: readonly Holder[],
): Promise<readonly Diagnostic[]> {
  const changed = basis.changed.map(({ pool }) => pool);
  const taken = takenIn(basis);
  const concerned = new Set([...changed, ...taken.map(({ pool }) => pool)]);
  const after = new Map(holders.map((each) => [each.name, each]));
  const holdings = holdingsOf(after.values()).filter(({ pool }) => concerned.has(pool));
  return [
    ...heldTwiceErrors(taken, holdings),
    ...missingPoolErrors(pools, holdings),
    ...shrinkErrors([...pools.values()], holdings),
    ...(await inTurns(overlapErrors(pools, changed))),
  ];
}

async function unusedValues(
  context: CacheContext,
  revision: number,
  pools: ReadonlyMap<string, KnownPool>,
  taken: readonly Holding[],
): Promise<readonly UnusedValues[]> {
  const watched = [...grouped(taken, ({ pool }) => pool)].flatMap(([pool, holdings]) => {
    const { version, inUse = [] } = pools.get(pool) ?? {};
    const values = holdings.map(({ value, service }) => ({ value, service }));
    return version === undefined || inUse.length === 0
      ? []
      : [{ pool, version, paths: inUse.map(({ path }) => path), values }];
  });
  const { uses } = await readUses(context, revision, watched);
  return watched.flatMap((each) => {
    const used = usesOfTaken(each, uses.get(each.pool) ?? []);
    const values = each.values.filter((value) => !used.has(value));
    return values.length === 0 ? [] : [{ ...each, values }];
  });
}

interface PoolError {
  readonly pool: string;
  readonly error: Diagnostic;
}

/** One for each value that is reserved for another instance or key. A value that the change itself frees is held, not reserved. */
async function reservationErrors(store: GraphStore, basis: PoolBasis): Promise<readonly PoolError[]> {
  const freed = new Set(basis.moves.flatMap(({ frees }) => frees.map(valueId)));
  const taken = takenIn(basis).filter((each) => !freed.has(valueId(each)));
  const reserved = grouped(taken.length === 0 ? [] : await reservedValues(store), valueId);
  const errors: PoolError[] = [];
  for (const { service, key, pool, value } of taken) {
    const all = reserved.get(valueId({ pool, value })) ?? [];
    const [first] = all;
    if (first === undefined || all.some((each) => each.service === service && each.key === key)) continue;
    const names = await Promise.all(first.devices.map(async (id) => (await store.device(id))?.name ?? id));
    const error: Diagnostic = {
      code: "pool-value",
      severity: "error",
      message: `service ${service} cannot get ${value} of pool ${pool}: it is reserved for service ${first.service}, because plan ${first.plan} may have left it on ${namesText(names)}`,
      places: [{ kind: "field", path: service }],
      remedy: `bring ${namesText(names)} in sync first: tenure plan create --device ${names[0] ?? ""}`,
    };
    errors.push({ pool, error });
  }
  return errors;
}

/** Reasons why a change is stale: a value that it takes is now held, in use or reserved. */
export async function poolStaleness(context: CacheContext, basis: PoolBasis | undefined): Promise<readonly Reason[]> {
  const { store } = context;
  if (basis === undefined) return [];
  const held = checkPoolBasis(await store.desiredState({ devices: [], services: "all" }), basis);
  if (held.length > 0) return held;
  const reserved = await reservationErrors(store, basis);
  return [
    ...(await valuesNowInUse(context, basis)),
    ...reserved.map(({ pool, error }) => ({ ...poolConflict(pool, error.message), remedy: error.remedy })),
  ];
}

export async function valuesNowInUse(context: CacheContext, basis: PoolBasis | undefined): Promise<readonly Reason[]> {
  const { store } = context;
  const unused = basis?.unused ?? [];
  if (unused.length === 0) return [];
  const { uses } = await readUses(context, await store.currentRevision(), unused);
  return unused.flatMap((each) =>
    [...usesOfTaken(each, uses.get(each.pool) ?? [])].map(([{ value }, { device, path }]) =>
      poolConflict(each.pool, `${value} of pool ${each.pool} is now in use on ${device} at ${path}`),
    ),
  );
}

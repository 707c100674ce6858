/** What a revision body assumes of pools, and whether that still holds. This is what keeps a value from being held twice. */
import { grouped } from "../../model/grouped.ts";
import { namesOf } from "../compile/device-results.ts";
import type { DefinitionWrite, DesiredState, RevisionBody } from "../desired-state.ts";
import type { Allocation } from "../instance-details.ts";
import { POOL_PREFIX, extentOfVersion, indexOf, shareValues } from "./extent.ts";
import { type Holder, holdingsOf, valueId } from "./holdings.ts";
import type { PoolBasis } from "./pool-types.ts";
import type { Reason } from "../../plan/review/reason.ts";

/** Needs every service and definition. */
export type PoolState = Pick<DesiredState, "services" | "definitions">;

/** Undefined if the body changes no pool and no allocation. */
export function poolBasisOf(state: PoolState, body: RevisionBody): PoolBasis | undefined {
  const written = new Set(body.devices.map(({ device }) => device));
  const renamed = new Set(body.services.map((write) => (write.kind === "put" ? write.renamedFrom : undefined)));
  const moves = body.services.flatMap((write) => {
    const after = write.kind === "put" ? write : undefined;
    const before = renamed.has(write.name) ? undefined : state.services.get(after?.renamedFrom ?? write.name);
    const [takes, frees] = [heldOnlyBy(after, before), heldOnlyBy(before, after)];
    if (takes.length + frees.length === 0) return [];
    const targets = new Set([...(before?.targets ?? []), ...(after?.targets ?? [])]);
    return [{ service: write.name, takes, frees, devices: [...targets].filter((id) => written.has(id)).sort() }];
  });
  const writes: readonly { readonly name: string; readonly version?: string }[] = [
    ...body.definitions,
    ...(body.removedDefinitions ?? []).map((name) => ({ name })),
  ];
  const changed = writes
    .filter(({ name }) => name.startsWith(POOL_PREFIX))
    .map(({ name, version }) => ({
      pool: name.slice(POOL_PREFIX.length),
      ...(version !== undefined && { version }),
      overlapping: overlapping(state, name, version).map(({ document }) => document),
    }));
  return moves.length + changed.length === 0 ? undefined : { moves, changed };
}

function heldOnlyBy(one: Holder | undefined, other: Holder | undefined): readonly Allocation[] {
  const others = new Set(other?.details?.allocations?.map(valueId));
  return (one?.details?.allocations ?? []).filter((each) => !others.has(valueId(each)));
}

function overlapping(
  { definitions }: PoolState,
  name: string,
  version: string | undefined,
): readonly DefinitionWrite[] {
  const extent = version === undefined ? undefined : extentOfVersion(version);
  return [...definitions.values()].filter((each) => {
    const other = each.name !== name && each.name.startsWith(POOL_PREFIX) ? extentOfVersion(each.version) : undefined;
    return extent !== undefined && other !== undefined && shareValues(extent, other);
  });
}

/**
 * The definitions that the basis must name. A plan also locks them, so of two plans that could conflict, the second is
 * found stale before it writes a device. Every plan that changes a pool shares the name without a pool.
 */
export function poolDefinitions(basis: PoolBasis | undefined): readonly string[] {
  if (basis === undefined) return [];
  const pools = [...basis.moves.flatMap(({ takes }) => takes), ...basis.changed].map(({ pool }) => pool);
  return [...new Set([...pools, ...(basis.changed.length > 0 ? [""] : [])])].map((pool) => POOL_PREFIX + pool);
}

/** Reasons why the body is stale; empty while it is valid. */
export function checkPoolBasis(state: PoolState, basis: PoolBasis): readonly Reason[] {
  const freed = new Set(basis.moves.flatMap(({ frees }) => frees.map(valueId)));
  const staying = holdingsOf(state.services.values()).filter((each) => !freed.has(valueId(each)));
  const holders = new Map(staying.map((each) => [valueId(each), each.service]));
  const reasons = basis.moves.flatMap(({ service, takes }) =>
    takes.flatMap((each) => {
      const holder = holders.get(valueId(each)) ?? service;
      return holder === service
        ? []
        : [poolConflict(each.pool, `${each.value} of pool ${each.pool} is now held by service ${holder}`)];
    }),
  );
  const byPool = grouped(staying, ({ pool }) => pool);
  for (const { pool, version, overlapping: known } of basis.changed) {
    const extent = version === undefined ? undefined : extentOfVersion(version);
    const lost = (byPool.get(pool) ?? []).filter(({ value }) => !extent || indexOf(extent, value) === undefined);
    if (lost.length > 0)
      reasons.push(
        poolConflict(
          pool,
          `pool ${pool} would lose values that are now held: ${namesOf(lost.map(({ value }) => value))}`,
        ),
      );
    for (const { name, document } of overlapping(state, POOL_PREFIX + pool, version))
      if (!known.includes(document))
        reasons.push(
          poolConflict(
            pool,
            `pool ${name.slice(POOL_PREFIX.length)} was changed since the plan was made, and overlaps pool ${pool}`,
          ),
        );
  }
  return reasons;
}

export function poolConflict(pool: string, message: string): Reason {
  return { code: "pool-conflict", subject: { kind: "pool", name: pool }, message };
}

/** `tenure pool list` and `pool show`. */
import type { RevisionQuery } from "../../../contract/api/history/requests.ts";
import type { PoolDetail, PoolView } from "../../../contract/api/pools/views.ts";
import { grouped } from "../../../model/grouped.ts";
import type { KnownPool } from "../../../services/pools/allocator.ts";
import { type Holding, holdingsOf, valueId } from "../../../services/pools/holdings.ts";
import { occupancy } from "../../../services/pools/occupancy.ts";
import { deviceNames } from "../../inventory/devices/device-views.ts";
import { revisionOf } from "../../inventory/history/revision-query.ts";
import { notFound } from "../../base/request-error.ts";
import { type ReservedValue, reservedValues } from "./reserved-values.ts";
import { readUses, storedPools, watchedOf } from "./stored-pools.ts";
import type { CacheContext } from "../../base/caches.ts";

export async function listPools(context: CacheContext, query: RevisionQuery): Promise<readonly PoolView[]> {
  return (await readPools(context, query, () => true)).map(({ view }) => view);
}

export async function getPool(context: CacheContext, name: string, query: RevisionQuery): Promise<PoolDetail> {
  const { store } = context;
  const [found] = await readPools(context, query, (pool) => pool.name === name);
  if (found === undefined) throw notFound("unknown-pool", `there is no pool ${name}`, "tenure pool list");
  const { view, values } = found;
  const names = await deviceNames(store);
  const reservations = values.reserved.map((each) => ({
    ...each,
    devices: each.devices.map((id) => names.get(id) ?? id),
  }));
  return { ...view, allocations: values.held, reservations, skippedValues: values.skipped };
}

interface ReadPool {
  readonly view: PoolView;
  readonly values: {
    readonly held: readonly Holding[];
    readonly reserved: readonly ReservedValue[];
    readonly skipped: PoolDetail["skippedValues"];
  };
}

async function readPools(
  context: CacheContext,
  query: RevisionQuery,
  isWanted: (pool: KnownPool) => boolean,
): Promise<readonly ReadPool[]> {
  const { store } = context;
  const revision = await revisionOf(store, query);
  const pools = [...(await storedPools(store, await store.definitions({ revision }))).values()].filter(isWanted);
  if (pools.length === 0) return [];
  const holdings = holdingsOf(await store.services({ revision }));
  const held = new Set(holdings.map(valueId));
  // Outcomes of plans have no revision, so they say nothing of an earlier one.
  const left = revision === (await store.currentRevision()) ? await reservedValues(store) : [];
  const reserved = new Map(left.filter((each) => !held.has(valueId(each))).map((each) => [valueId(each), each]));
  const [heldIn, reservedIn] = [grouped(holdings, ({ pool }) => pool), grouped(reserved.values(), ({ pool }) => pool)];
  const { uses } = await readUses(context, revision, watchedOf(pools));
  return pools.map(({ name, version, extent, space, inUse }) => {
    const found = occupancy(extent, heldIn.get(name) ?? [], reservedIn.get(name) ?? [], uses.get(name) ?? []);
    const view = {
      name,
      type: extent.space,
      values: version,
      ...(space !== undefined && { space }),
      inUse: inUse.map(({ path }) => path),
      size: String(found.size),
      held: found.held.length,
      reserved: found.reserved.length,
      skipped: String(found.skippedCount),
      free: String(found.free),
      ...(found.next !== undefined && { next: found.next }),
    };
    return { view, values: found };
  });
}

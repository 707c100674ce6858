/** Reads pools, and the values that devices have at their `inUse` paths. */
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { appendTo } from "../../../model/grouped.ts";
import type { DefinitionWrite } from "../../../services/desired-state.ts";
import type { KnownPool } from "../../../services/pools/allocator.ts";
import { POOL_PREFIX, extentOfVersion } from "../../../services/pools/extent.ts";
import { type Use, usesIn, usesOn } from "../../../services/pools/in-use.ts";
import { inUseErrors } from "../../../services/pools/in-use-paths.ts";
import type { UnusedValues } from "../../../services/pools/pool-types.ts";
import type { CompileContext } from "../../inventory/compile-context.ts";
import type { DesiredNow } from "../../inventory/devices/current-desired.ts";
import { storedDefinition } from "../services/definitions.ts";
import type { CacheContext, CacheKind } from "../../base/caches.ts";

/** By the name that `allocate` uses. */
export async function storedPools(
  { documents }: Pick<DesiredNow, "documents">,
  definitions: Iterable<DefinitionWrite>,
): Promise<ReadonlyMap<string, KnownPool>> {
  const pools = new Map<string, KnownPool>();
  for (const { name, version, document } of definitions) {
    if (!name.startsWith(POOL_PREFIX)) continue;
    const { pool } = storedDefinition(await documents.getText(document), name);
    if (pool !== undefined) pools.set(pool.name, { ...pool, version, document });
  }
  return pools;
}

type Watched = Pick<UnusedValues, "pool" | "version" | "paths">;

export function watchedOf(pools: readonly KnownPool[]): readonly Watched[] {
  return pools
    .filter(({ inUse }) => inUse.length > 0)
    .map(({ name, version, inUse }) => ({ pool: name, version, paths: inUse.map(({ path }) => path) }));
}

interface FleetUses {
  /** By pool. */
  readonly uses: ReadonlyMap<string, readonly Use[]>;
  readonly moduleSets: ReadonlySet<string>;
}

interface DeviceUses {
  /** The revision that wrote the device last. */
  readonly written: number;
  readonly moduleSet: string;
  /** By the extent and paths of a pool. */
  readonly uses: Map<string, readonly Use[]>;
}

/** A fleet does not fit into the store's cache of devices, but the few values that pools watch on it do. */
const USES: CacheKind<DeviceUses> = { name: "pool-uses", bytes: ({ uses }) => 300 * [...uses].flat(2).length };

/** Covers every imported device, unless no pool is given. Reads those that changed since the last call, one at a time. */
export async function readUses(
  { store, caches }: CacheContext,
  revision: number,
  watched: readonly Watched[],
): Promise<FleetUses> {
  const uses = new Map<string, Use[]>();
  const moduleSets = new Set<string>();
  if (watched.length === 0) return { uses, moduleSets };
  const newest = await store.newestRevisions();
  const reading = watched.map((each) => ({ ...each, key: JSON.stringify([each.version, each.paths]) }));
  for (const { id, name } of await store.devices()) {
    const written = Math.min(newest.get(id) ?? 0, revision);
    let found = caches.get(USES, id);
    if (found?.written !== written) found = undefined;
    if (found === undefined || reading.some(({ key }) => found?.uses.has(key) !== true)) {
      const device = await store.desiredDevice(id, { revision });
      if (device === undefined) continue;
      found = { written, moduleSet: device.moduleSet, uses: new Map(found?.uses) };
      for (const { key, version, paths } of reading) {
        const extent = extentOfVersion(version);
        found.uses.set(key, extent === undefined ? [] : usesIn(extent, usesOn(device, paths)));
      }
      caches.set(USES, id, found);
    }
    moduleSets.add(found.moduleSet);
    for (const { pool, key } of reading)
      for (const use of found.uses.get(key) ?? []) appendTo(uses, pool, { ...use, device: name });
  }
  return { uses, moduleSets };
}

export interface PoolUsage {
  readonly uses: readonly Use[];
  /** Of the paths that no device has. */
  readonly errors: readonly Diagnostic[];
}

/** By pool. */
export async function readUsage(
  context: Pick<CompileContext, "schemaOf" | "store" | "caches">,
  revision: number,
  pools: readonly KnownPool[],
): Promise<ReadonlyMap<string, PoolUsage>> {
  const { schemaOf } = context;
  const { uses, moduleSets } = await readUses(context, revision, watchedOf(pools));
  const schemas = await Promise.all([...moduleSets].map(schemaOf));
  return new Map(
    pools.map((pool) => [pool.name, { uses: uses.get(pool.name) ?? [], errors: inUseErrors(pool, schemas) }]),
  );
}

/** Reads pools, and the values that devices have at their `inUse` paths. */
import type { GraphStore } from "../../graph/store.ts";
import type { Diagnostic } from "../../model/diagnostic.ts";
import { appendTo } from "../../model/grouped.ts";
import type { DefinitionWrite } from "../../services/desired-state.ts";
import type { KnownPool } from "../../services/pools/allocator.ts";
import { POOL_PREFIX, extentOfVersion } from "../../services/pools/extent.ts";
import { type Use, usesOn } from "../../services/pools/in-use.ts";
import { inUseErrors } from "../../services/pools/in-use-paths.ts";
import type { UnusedValues } from "../../services/pools/pool-types.ts";
import { overlaps } from "../../services/pools/span.ts";
import type { CompileContext } from "../changes/compile-context.ts";
import type { DesiredNow } from "../devices/current-desired.ts";
import { storedDefinition } from "../services/definitions.ts";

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

type Devices = Pick<DesiredNow, "devices" | "desiredDevice">;

export function usageAt(store: GraphStore, revision: number): Devices {
  return { devices: () => store.devices(), desiredDevice: (id) => store.desiredDevice(id, { revision }) };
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

/** Reads every imported device, one at a time, unless no pool is given. */
export async function readUses(store: Devices, watched: readonly Watched[]): Promise<FleetUses> {
  const uses = new Map<string, Use[]>();
  const moduleSets = new Set<string>();
  const reading = watched.map((each) => ({ ...each, extent: extentOfVersion(each.version) }));
  for (const { id } of watched.length === 0 ? [] : await store.devices()) {
    const device = await store.desiredDevice(id);
    if (device === undefined) continue;
    moduleSets.add(device.moduleSet);
    for (const { pool, paths, extent } of reading)
      for (const use of usesOn(device, paths)) if (extent && overlaps(use.span, extent)) appendTo(uses, pool, use);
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
  { schemaOf }: Pick<CompileContext, "schemaOf">,
  store: Devices,
  pools: readonly KnownPool[],
): Promise<ReadonlyMap<string, PoolUsage>> {
  const { uses, moduleSets } = await readUses(store, watchedOf(pools));
  const schemas = await Promise.all([...moduleSets].map(schemaOf));
  return new Map(
    pools.map((pool) => [pool.name, { uses: uses.get(pool.name) ?? [], errors: inUseErrors(pool, schemas) }]),
  );
}

/** Reads pools, and the values that devices have at their `inUse` paths. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import type { DefinitionState } from "../../services/desired-state.ts";
import type { KnownPool } from "../../services/pools/allocator.ts";
import { POOL_PREFIX } from "../../services/pools/extent.ts";
import { type Use, usesOn } from "../../services/pools/in-use.ts";
import { inUseErrors } from "../../services/pools/in-use-paths.ts";
import type { Pool } from "../../services/pools/pool-document.ts";
import { overlaps } from "../../services/pools/span.ts";
import type { CompileContext } from "../changes/compile-context.ts";
import type { DesiredNow } from "../devices/current-desired.ts";
import { storedDefinition } from "../services/definitions.ts";

/** By the name that `allocate` uses. */
export async function storedPools(
  { documents }: Pick<DesiredNow, "documents">,
  definitions: Iterable<Pick<DefinitionState, "name" | "version" | "document">>,
): Promise<ReadonlyMap<string, KnownPool>> {
  const pools = new Map<string, KnownPool>();
  for (const { name, version, document } of definitions) {
    const pool = name.startsWith(POOL_PREFIX)
      ? storedDefinition(await documents.getText(document), name).pool
      : undefined;
    if (pool !== undefined) pools.set(pool.name, { ...pool, version, document });
  }
  return pools;
}

export interface PoolUsage {
  readonly uses: readonly Use[];
  /** Of the paths that no device has. */
  readonly errors: readonly Diagnostic[];
}

/** By pool; only of those with `inUse`. Reads every imported device, one at a time. */
export async function readUsage(
  { schemaOf }: Pick<CompileContext, "schemaOf">,
  store: Pick<DesiredNow, "devices" | "desiredDevice">,
  pools: readonly Pool[],
): Promise<ReadonlyMap<string, PoolUsage>> {
  const reading = pools.filter(({ inUse }) => inUse.length > 0).map((pool) => ({ pool, uses: new Array<Use>() }));
  if (reading.length === 0) return new Map();
  const moduleSets = new Set<string>();
  for (const { id } of await store.devices()) {
    const device = await store.desiredDevice(id);
    if (device === undefined) continue;
    moduleSets.add(device.moduleSet);
    for (const { pool, uses } of reading) {
      const paths = pool.inUse.map(({ path }) => path);
      for (const use of usesOn(device, paths)) if (overlaps(use.span, pool.extent)) uses.push(use);
    }
  }
  const schemas = await Promise.all([...moduleSets].map(schemaOf));
  return new Map(reading.map(({ pool, uses }) => [pool.name, { uses, errors: inUseErrors(pool, schemas) }]));
}

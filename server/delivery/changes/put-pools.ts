/** The pools that a put can allocate from: its own, and the stored ones. */
import { digestOf } from "../../../graph/canonical-json.ts";
import { canonicalText } from "../../../graph/documents/typed-documents.ts";
import { failure, ok } from "../../../model/diagnostic.ts";
import type { DefinitionDocument } from "../../../services/documents/document-types.ts";
import type { KnownPool } from "../../../services/pools/allocator.ts";
import { overlapErrors } from "../../../services/pools/pool-rules.ts";
import type { PoolUsers, Pools } from "../../../services/put/present-state.ts";
import type { DesiredNow } from "../../inventory/devices/current-desired.ts";
import { reservedValues } from "../../intent/pools/reserved-values.ts";
import { readUsage, storedPools } from "../../intent/pools/stored-pools.ts";
import { type CompileContext, refusal } from "../../inventory/compile-context.ts";
import { inTurns } from "../../../runtime/in-turns.ts";

/** Refuses pools that overlap, or whose `inUse` paths no device has. */
export async function poolSources(
  context: CompileContext,
  store: DesiredNow,
  { given, used, retries }: PoolUsers,
): Promise<Pools> {
  const stored = await storedPools(store, await store.definitions());
  const changed = given.flatMap(({ pool, version, json }) =>
    pool === undefined ? [] : [{ ...pool, version, document: digestOf(canonicalText(json as object)) }],
  );
  const pools = new Map<string, KnownPool>([...stored, ...changed.map((pool) => [pool.name, pool] as const)]);
  const written = changed.filter(({ name, document }) => stored.get(name)?.document !== document);
  // Reading every device is spared where nothing can allocate.
  const allocates = retries || [...new Set(used)].some(mayAllocate);
  const { revision } = await store.desiredState({ devices: [], services: [] });
  const usage = await readUsage(context, revision, allocates ? [...pools.values()] : written);
  const errors = [
    ...(await inTurns(
      overlapErrors(
        pools,
        written.map(({ name }) => name),
      ),
    )),
    ...written.flatMap(({ name }) => usage.get(name)?.errors ?? []),
  ];
  if (errors.length > 0) throw refusal(errors);
  return {
    pools,
    reserved: allocates && pools.size > 0 ? await reservedValues(context.store) : [],
    usesOf: ({ name }) => {
      const found = usage.get(name);
      if (found === undefined) throw new RangeError(`the inUse paths of pool ${name} were not read`);
      return found.errors.length === 0 ? ok(found.uses) : failure(found.errors);
    },
  };
}

function mayAllocate({ nested, json }: DefinitionDocument): boolean {
  return nested !== undefined || JSON.stringify(json).includes("allocate");
}

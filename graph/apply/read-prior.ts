import { batches } from "../database/batches.ts";
import type { Run } from "../database/ladybug.ts";
import type { DocumentStore } from "../documents/document-store.ts";
import { DEFINITIONS_AT, KNOWN_SERVICES, SERVICE_AT } from "../statements/reads.ts";
import { OPEN_END } from "../schema/migrations.ts";
import { loadText } from "../database/stored-text.ts";
import type { ServiceForm } from "./forms.ts";
import { type Prior, type PriorKeys, type PriorService, readPriorNodes } from "./prior.ts";
import { graphNodes } from "../baseline/graph-nodes.ts";
import { createRowReader } from "../reads/row-reader.ts";
import type { Catalog } from "../catalog/catalog.ts";

/** Reads from the graph what a record's write set depends on; cost follows the number of keys. */
export async function readPriorFromGraph(
  run: Run,
  catalog: Catalog,
  documents: DocumentStore,
  keys: PriorKeys,
): Promise<Prior> {
  return {
    devices: new Set(keys.devices.filter((id) => catalog.devices.withId(id) !== undefined)),
    conditions: new Set(keys.conditions.filter((id) => catalog.condition(id) !== undefined)),
    ...(await readPriorNodes(graphNodes(createRowReader(run, documents), catalog.baselines), keys)),
    services: await readServices(run, documents, keys.services),
    definitions: await readDefinitions(run, keys.definitions),
  };
}

async function readServices(
  run: Run,
  documents: DocumentStore,
  ids: readonly string[],
): Promise<ReadonlyMap<string, PriorService>> {
  const services = new Map<string, PriorService>();
  for (const batch of batches(ids)) {
    for (const row of await run(KNOWN_SERVICES, { ids: batch }))
      services.set(String(row["service"]), { current: undefined });
  }
  // One at a time: many at once would scan the versions of all services.
  for (const service of services.keys()) {
    const [row] = await run(SERVICE_AT, { service, revision: OPEN_END - 1 });
    if (row === undefined) continue;
    const form = JSON.parse(await loadText(String(row["form"]), documents)) as ServiceForm;
    services.set(service, { current: { version: String(row["id"]), form } });
  }
  return services;
}

async function readDefinitions(run: Run, names: readonly string[]): Promise<ReadonlyMap<string, string>> {
  if (names.length === 0) return new Map();
  const wanted = new Set(names);
  const rows = await run(DEFINITIONS_AT, { revision: OPEN_END - 1 });
  return new Map(
    rows.filter((row) => wanted.has(String(row["name"]))).map((row) => [String(row["name"]), String(row["id"])]),
  );
}

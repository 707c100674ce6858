import { type Run, batches } from "../database/ladybug.ts";
import type { DocumentStore } from "../documents/document-store.ts";
import { DEFINITIONS_AT, ITEMS, KNOWN_SERVICES, SERVICE_AT, VERSIONS } from "../statements/reads.ts";
import { OPEN_END } from "../schema/migrations.ts";
import { loadText } from "../database/stored-text.ts";
import { type ItemForm, type ServiceForm, itemOfVersion, versionId } from "./forms.ts";
import type { Prior, PriorItem, PriorKeys, PriorService } from "./prior.ts";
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
    items: await readItems(run, documents, keys.items),
    services: await readServices(run, documents, keys.services),
    definitions: await readDefinitions(run, keys.definitions),
  };
}

async function readItems(
  run: Run,
  documents: DocumentStore,
  ids: readonly string[],
): Promise<ReadonlyMap<string, PriorItem>> {
  const items = new Map<string, PriorItem>();
  for (const batch of batches(ids)) {
    const versions: string[] = [];
    for (const row of await run(ITEMS, { ids: batch })) {
      const id = String(row["item"]);
      items.set(id, { current: undefined });
      if (row["current"] !== 0) versions.push(versionId(id, Number(row["current"])));
    }
    // An empty list does not bind.
    if (versions.length === 0) continue;
    for (const row of await run(VERSIONS, { ids: versions })) {
      const state = String(row["state"]);
      const form =
        state === "present" ? (JSON.parse(await loadText(String(row["form"]), documents)) as ItemForm) : undefined;
      items.set(itemOfVersion(String(row["id"])), { current: { revision: Number(row["since"]), state, form } });
    }
  }
  return items;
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

/** The vendor documents that a submission can refer to: its own, and the stored ones. */
import { CONFIG_PREFIX, providerConfigsOf } from "../../../services/resources/resource-documents.ts";
import type { DesiredNow } from "../../devices/current-desired.ts";
import { storedDefinition } from "../../services/definitions.ts";
import type {
  DefinitionDocument,
  InstanceDocument,
  ProviderConfig,
} from "../../../services/documents/document-types.ts";
import { definitionReader } from "../put-definitions.ts";

export async function providerConfigs(
  store: Pick<DesiredNow, "documents" | "definitions">,
  given: readonly DefinitionDocument[],
): Promise<ReadonlyMap<string, ProviderConfig>> {
  const stored = (await store.definitions()).filter(({ name }) => name.startsWith(CONFIG_PREFIX));
  const read = await Promise.all(
    stored.map(async ({ name, document }) => storedDefinition(await store.documents.getText(document), name)),
  );
  return providerConfigsOf([...read, ...given]);
}

/** For each instance that keeps earlier documents: `newest`, with its vendor documents replaced by those. */
export async function keptConfigs(
  store: Pick<DesiredNow, "documents">,
  newest: ReadonlyMap<string, ProviderConfig>,
  instances: readonly InstanceDocument[],
): Promise<ReadonlyMap<string, ReadonlyMap<string, ProviderConfig>>> {
  const read = definitionReader(store);
  const configs = new Map<string, ReadonlyMap<string, ProviderConfig>>();
  for (const { name: service, keptDocuments } of instances) {
    if (keptDocuments === undefined) continue;
    const kept = await Promise.all(keptDocuments.map(({ name, document }) => read(document, name)));
    configs.set(service, new Map([...newest, ...providerConfigsOf(kept)]));
  }
  return configs;
}

/** The newest stored vendor documents. */
import { CONFIG_PREFIX, providerConfigsOf } from "../../../services/resources/resource-documents.ts";
import type { DesiredNow } from "../../inventory/devices/current-desired.ts";
import { storedDefinition } from "../services/definitions.ts";
import type { ProviderConfig } from "../../../services/documents/document-types.ts";

export async function providerConfigs(
  store: Pick<DesiredNow, "documents" | "definitions">,
): Promise<ReadonlyMap<string, ProviderConfig>> {
  const stored = (await store.definitions()).filter(({ name }) => name.startsWith(CONFIG_PREFIX));
  const read = await Promise.all(
    stored.map(async ({ name, document }) => storedDefinition(await store.documents.getText(document), name)),
  );
  return providerConfigsOf(read);
}

/** The definitions that a put uses and stores. */
import { digestOf } from "../../../graph/canonical-json.ts";
import { canonicalText } from "../../../graph/documents/typed-documents.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import type { DefinitionWrite, ServiceState } from "../../../services/desired-state.ts";
import type { DefinitionDocument } from "../../../services/documents/document-types.ts";
import { withLimitedTexts } from "../../../services/documents/limited-texts.ts";
import { inputsOf } from "../../../services/inputs/record-inputs.ts";
import type { SubmittedInstance } from "../../../services/inputs/same-output.ts";
import type { DefinitionLibrary } from "../../../services/nested/submission-nesting.ts";
import type { DesiredNow } from "../../inventory/devices/current-desired.ts";
import { storedDefinition } from "../services/definitions.ts";
import { storedJson } from "../services/lifecycle/stored-instance.ts";

export function definitionDigest({ json }: DefinitionDocument): string {
  return digestOf(canonicalText(json as object));
}

export async function definitionLibrary(
  store: DesiredNow,
  given: readonly DefinitionDocument[],
  services: readonly ServiceState[],
): Promise<DefinitionLibrary> {
  return {
    given,
    services,
    stored: await store.definitions(),
    read: definitionReader(store),
    digestOf: definitionDigest,
  };
}

/** Parses each stored document once. */
export function definitionReader({
  documents,
}: Pick<DesiredNow, "documents">): (document: string, name: string) => Promise<DefinitionDocument> {
  const read = new Map<string, Promise<DefinitionDocument>>();
  return (document, name) =>
    getOrCreate(read, document, async () => storedDefinition(await documents.getText(document), name));
}

export async function definitionWrites(
  store: DesiredNow,
  given: readonly DefinitionDocument[],
  limitsSecretRefs = false,
): Promise<readonly DefinitionWrite[]> {
  const stored = new Map((await store.definitions()).map((definition) => [definition.name, definition]));
  const writes: DefinitionWrite[] = [];
  for (const definition of given) {
    const document = await store.documents.putEncrypted(canonicalText(definition.json as object));
    const { name, version, providerConfig, pool, compliance, calendar } = definition;
    if (stored.get(name)?.document === document) continue;
    const isTemplate = (providerConfig ?? pool ?? compliance ?? calendar) === undefined;
    const earlier = stored.get(name)?.limitedTexts?.filter((each) => each !== document) ?? [];
    const texts = limitsSecretRefs && isTemplate ? [...earlier, document] : earlier;
    writes.push(withLimitedTexts({ name, version, document }, texts));
  }
  return writes;
}

/**
 * Chooses the document of a resource, which is its own definition. The stored one stays if the two differ only in how
 * they name the same targets, as they do after a device was decommissioned or renamed.
 */
export async function withOwnDocument(
  { documents }: DesiredNow,
  submitted: SubmittedInstance,
  stored: ServiceState | undefined,
): Promise<SubmittedInstance> {
  const { prepared, written } = submitted;
  const json = prepared.instance.ownDefinition?.json as object | undefined;
  if (json === undefined || prepared.document === stored?.definition.document) return submitted;
  const textOf = (document: object): string => canonicalText({ ...document, targets: undefined });
  const isSame =
    stored?.details?.inputs?.targets.join() === inputsOf(written, []).targets.join() &&
    textOf(await storedJson(documents, stored.definition.document)) === textOf(json);
  const document = isSame ? stored.definition.document : digestOf(canonicalText(json));
  return { ...submitted, prepared: { ...prepared, document } };
}

/** Call after the resources are compiled: a refused one may hold a literal secret. */
export async function storeOwnDocuments(
  { documents }: DesiredNow,
  instances: readonly SubmittedInstance[],
  stored: ReadonlyMap<string, ServiceState>,
): Promise<void> {
  const texts = instances.flatMap(({ prepared: { instance, document } }) =>
    instance.ownDefinition === undefined || document === stored.get(instance.name)?.definition.document
      ? []
      : [canonicalText(instance.ownDefinition.json as object)],
  );
  if (texts.length > 0) await documents.putAll(texts);
}

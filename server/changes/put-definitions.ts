/** The definitions that a put uses and stores. */
import { digestOf } from "../../graph/canonical-json.ts";
import type { Diagnostic } from "../../model/diagnostic.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { DefinitionWrite } from "../../services/desired-state.ts";
import { findDefinition } from "../../services/documents/find-definition.ts";
import { canonicalText } from "../../graph/documents/typed-documents.ts";
import { type DesiredNow } from "../devices/current-desired.ts";
import { storedDefinition } from "../services/definitions.ts";
import type { DefinitionDocument, InstanceDocument } from "../../services/documents/document-types.ts";
import { type KnownDefinition } from "../../services/compile/prepare-instances.ts";
import { collect } from "./compile-context.ts";
import { withNested } from "../../services/nested/submission-nesting.ts";

export async function definitionsOf(
  store: DesiredNow,
  given: readonly DefinitionDocument[],
  instances: readonly InstanceDocument[],
  errors: Diagnostic[],
): Promise<ReadonlyMap<InstanceDocument, KnownDefinition>> {
  const sources = { given, stored: await store.definitions(), services: await store.services() };
  const read = definitionReader(store);
  const known = new Map<InstanceDocument, KnownDefinition>();
  for (const instance of instances) {
    const found = collect(findDefinition(instance, sources), errors);
    switch (found?.kind) {
      case undefined:
        break;
      case "given":
        known.set(instance, {
          definition: found.definition,
          document: await digestOfGiven(store, found.definition, instance),
        });
        break;
      case "stored": {
        const { document } = found;
        known.set(instance, { definition: await read(document, instance.definition.name), document });
      }
    }
  }
  return withNested(
    known,
    { ...sources, read, digestOf: ({ json }) => digestOf(canonicalText(json as object)) },
    errors,
  );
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
): Promise<readonly DefinitionWrite[]> {
  const stored = new Map((await store.definitions()).map((definition) => [definition.name, definition]));
  const writes: DefinitionWrite[] = [];
  for (const definition of given) {
    const document = await store.documents.put(canonicalText(definition.json as object));
    if (stored.get(definition.name)?.document !== document)
      writes.push({ name: definition.name, version: definition.version, document });
  }
  return writes;
}

const digests = new WeakMap<DefinitionDocument, string>();

/** A resource's own definition is not among the definition writes, so it is stored here. */
async function digestOfGiven(
  store: DesiredNow,
  definition: DefinitionDocument,
  instance: InstanceDocument,
): Promise<string> {
  const text = (): string => canonicalText(definition.json as object);
  if (instance.ownDefinition !== undefined) return store.documents.put(text());
  return getOrCreate(digests, definition, () => digestOf(text()));
}

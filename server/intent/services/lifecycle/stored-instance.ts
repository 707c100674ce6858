/** The document of a stored instance, for a refresh, an upgrade or an export. */
import type { GraphStore } from "../../../../graph/store.ts";
import type { ServiceState } from "../../../../services/desired-state.ts";
import { readSubmission } from "../../../../services/documents/documents.ts";
import { checkParameters } from "../../../../services/documents/parameters.ts";
import { withFoundSpellings } from "../../../../services/inputs/found-spellings.ts";
import {
  type InstanceWriting,
  instanceYaml,
  isResource,
  resourceYaml,
} from "../../../../services/inputs/stored-text.ts";
import { storedDefinition } from "../definitions.ts";

type Documents = GraphStore["documents"];

export async function storedJson(documents: Documents, digest: string): Promise<Readonly<Record<string, unknown>>> {
  return JSON.parse(await documents.getText(digest)) as Readonly<Record<string, unknown>>;
}

export async function storedInstanceText(
  store: Pick<GraphStore, "documents" | "linksOf">,
  stored: ServiceState,
  writing: InstanceWriting,
): Promise<string> {
  const { documents } = store;
  const isOlder = stored.details?.inputs === undefined;
  const service = isOlder ? withFoundSpellings(stored, await store.linksOf(stored.name)) : stored;
  const { name, document } = service.definition;
  if (isResource(service)) return resourceYaml(service, await storedJson(documents, document), writing.inventory);
  const text = instanceYaml(service, writing);
  if (!isOlder) return text;
  // An older release stored large integers as text without saying so. The parameter schema tells which is meant.
  const withIntegers = instanceYaml(service, { ...writing, hasLargeIntegers: true });
  if (withIntegers === text) return text;
  const definition = storedDefinition(await documents.getText(document), name);
  const read = readSubmission([{ name, text }]);
  const fits =
    read.kind === "ok" && read.value.instances.every((each) => checkParameters(definition, each).kind === "ok");
  return fits ? text : withIntegers;
}

/** The pull on a lab, whose services were all put from the files `applied`. */
import { KINDS } from "../../../resources/families.ts";
import { readSubmission } from "../../../services/documents/documents.ts";
import { Inventory } from "../../../services/inputs/inventory.ts";
import { resourceYaml } from "../../../services/inputs/stored-text.ts";
import { withChanges } from "../../../services/pull/files/document-edits.ts";
import { type NamedText, type PullSources, documentId } from "../../../services/pull/pull-sources.ts";
import { type Pulled, pull } from "../../../services/pull/pull.ts";
import { presentInMemory } from "../../../services/put/memory/present-in-memory.ts";
import { requestInMemory } from "../../../services/put/memory/request-in-memory.ts";
import { put } from "../../../services/put/put.ts";
import type { ResourceLab } from "../resources/lab.ts";
import { valueOf } from "../results.ts";

export type Files = readonly NamedText[];

const DEVICE = { id: "r1", name: "r1" };

export async function pullInMemory(lab: ResourceLab, files: Files, applied: Files): Promise<Pulled & { after: Files }> {
  const services = [...lab.state.services.values()];
  const onDevice = services.map(({ name, details, definition }) => ({
    name,
    resources: details?.resources?.[0]?.resources ?? [],
    isResource: KINDS.has(definition.name),
  }));
  const target = { ...lab.discoveryTarget, services: onDevice };
  const present = presentInMemory(lab.state, [target]);
  const sources: PullSources = {
    goal: { services, targetOf: () => Promise.resolve(target), searchEdits: () => Promise.resolve(undefined) },
    inventory: [DEVICE],
    devices: [DEVICE.id],
    taken: services.map(({ name }) => name),
    frozen: new Map(),
    storedText: (each) =>
      Promise.resolve(resourceYaml(each, JSON.parse(each.definition.document), new Inventory([DEVICE]))),
    tryPut: async (texts, pruned) => {
      const read = readSubmission(texts);
      const request = read.kind === "ok" ? await requestInMemory(read.value, present, { repair: false }) : read;
      return request.kind === "ok" ? put({ ...request.value, pruned }, present) : request;
    },
    newer: [],
    edited: editedDocuments(files, applied),
    breathe: () => Promise.resolve(),
  };
  const pulled = await pull({ files, documents: valueOf(readSubmission(files)), otherPaths: [] }, sources);
  return { ...pulled, after: withChanges(files, pulled.files) };
}

function editedDocuments(files: Files, applied: Files): ReadonlySet<string> {
  const contents = (some: Files): Map<string, string> =>
    new Map(
      valueOf(readSubmission(some)).instances.map((each) => [
        documentId(each),
        JSON.stringify(each.ownDefinition?.json),
      ]),
    );
  const now = contents(files);
  const before = contents(applied);
  return new Set([...now.keys(), ...before.keys()].filter((id) => now.get(id) !== before.get(id)));
}

/** The pull on a lab, whose services were all put from the files `applied`. */
import { StoredDocuments } from "../../../services/discovery/stored-documents.ts";
import { surveyValues } from "../../../services/discovery/survey.ts";
import type { DiscoveryTarget } from "../../../services/discovery/trials.ts";
import { readSubmission } from "../../../services/documents/documents.ts";
import { Inventory } from "../../../services/inputs/inventory.ts";
import { resourceYaml } from "../../../services/inputs/stored-text.ts";
import { withChanges } from "../../../services/pull/files/document-edits.ts";
import { type Goal, type NamedText, type PullSources, documentId } from "../../../services/pull/pull-sources.ts";
import { type Pulled, pull } from "../../../services/pull/pull.ts";
import { type OriginRevisions, unpulledValues } from "../../../services/pull/unpulled-values.ts";
import { presentInMemory } from "../../../services/put/memory/present-in-memory.ts";
import { requestInMemory } from "../../../services/put/memory/request-in-memory.ts";
import { put } from "../../../services/put/put.ts";
import type { ResourceLab } from "../resources/lab.ts";
import { valueOf } from "../results.ts";

export type Files = readonly NamedText[];

/** With `loaded`, the lab after a load, it is the pull of `load --into`. */
export async function pullInMemory(
  lab: ResourceLab,
  files: Files,
  applied: Files,
  loaded?: ResourceLab,
): Promise<Pulled & { after: Files }> {
  const services = [...lab.state.services.values()];
  const targets = targetsOf(lab);
  const inventory = lab.devices.map((name) => ({ id: name, name }));
  const present = presentInMemory(lab.state, [...targets.values()]);
  const sources: PullSources = {
    goal: goalOf(loaded ?? lab, loaded === undefined ? targets : targetsOf(loaded)),
    before: loaded && goalOf(lab, targets),
    inventory,
    devices: lab.devices,
    taken: services.map(({ name }) => name),
    frozen: new Map(),
    storedText: (each) =>
      Promise.resolve(resourceYaml(each, JSON.parse(each.definition.document), new Inventory(inventory))),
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

function targetsOf(lab: ResourceLab): ReadonlyMap<string, DiscoveryTarget> {
  return new Map(lab.devices.map((name) => [name, lab.fork(name).targetWithServices]));
}

function goalOf({ state }: ResourceLab, targets: ReadonlyMap<string, DiscoveryTarget>): Goal {
  return {
    services: [...state.services.values()],
    targetOf: (id) => Promise.resolve(targets.get(id)),
    searchEdits: () => Promise.resolve(undefined),
  };
}

/** The paths that `tenure status` counts as not pulled, on all devices. */
export async function unpulledPaths(lab: ResourceLab, revisions: OriginRevisions): Promise<string[]> {
  const stored = new StoredDocuments([...lab.state.services.values()], (text) => Promise.resolve(text));
  const options = { origin: "net", stored, breathe: () => Promise.resolve() };
  const paths: string[] = [];
  for (const name of lab.devices) {
    const values = await unpulledValues(surveyValues(lab.fork(name).targetWithServices), revisions, options);
    paths.push(...values.map(({ path }) => path));
  }
  return paths;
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

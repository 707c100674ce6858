/** Compares the documents of two sets of files. */
import type { DocumentNames } from "../../../../contract/commit.ts";
import { inTurns } from "../../../../runtime/in-turns.ts";
import type { ServiceDocument } from "../../../../services/documents/document-types.ts";
import { readFileInSteps } from "../../../../services/documents/documents.ts";
import type { SubmittedFiles } from "../../../../services/documents/origins.ts";
import { inputsOf } from "../../../../services/inputs/record-inputs.ts";
import { jsonDigest } from "../../../base/json-digest.ts";

export interface DocumentDigests {
  /** By kind and name. */
  readonly digests: ReadonlyMap<string, string>;
  /** False if a file is invalid, so that any document may be in it. */
  readonly isComplete: boolean;
}

export async function documentDigests(files: SubmittedFiles["files"]): Promise<DocumentDigests> {
  const digests = new Map<string, string>();
  let isComplete = true;
  for (const { name, text } of files) {
    const read = await inTurns(readFileInSteps(name, text));
    isComplete &&= read.kind === "ok";
    for (const each of read.kind === "ok" ? read.value : []) digests.set(`${each.kind} ${each.name}`, digestOf(each));
  }
  return { digests, isComplete };
}

function digestOf(document: ServiceDocument): string {
  if (document.kind !== "service") return jsonDigest([document.json]);
  const { definition, parametersJson, ownDefinition, renamedFrom, adopt } = document;
  const intents = [renamedFrom?.name ?? "", adopt === true];
  return jsonDigest([definition, parametersJson, inputsOf(document, []), ownDefinition?.json ?? {}, intents]);
}

/** Whether the later files have these documents as the earlier ones do, or lack them as they do. */
export function keepsDocuments(earlier: DocumentDigests, later: DocumentDigests, names: DocumentNames): boolean {
  const keys = [
    ...names.services.map((name) => `service ${name}`),
    ...names.definitions.map((name) => `definition ${name}`),
  ];
  const { digests } = earlier;
  return keys.every((key) => digests.get(key) === later.digests.get(key) && (digests.has(key) || later.isComplete));
}

/** A put of single files leaves its origin's last applied commit as it is, so a document can be ahead of that commit. */
import type { DocumentNames } from "../../../contract/commit.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { documentLabel } from "../../../plan/review/services/document-label.ts";
import { documentDecision } from "../changes/newer-puts/document-history.ts";
import { revisionCommit } from "../../intent/history/revision-people.ts";
import { hasFiledDocument } from "./filed-service.ts";
import { filesOf } from "./record-files.ts";

export interface FileCommit {
  /** Such as `service uplinks`. */
  readonly subject: string;
  readonly commit: string;
}

/** The commits that put these documents, where the last applied commit has another text. */
export async function fileCommits(store: GraphStore, names: DocumentNames): Promise<readonly FileCommit[]> {
  return [...(await serviceCommits(store, names.services)), ...(await definitionCommits(store, names.definitions))];
}

async function definitionCommits(store: GraphStore, names: readonly string[]): Promise<readonly FileCommit[]> {
  const files = store.origins.table.flatMap((applied) => filesOf(store, applied)?.definitions ?? []);
  const found: FileCommit[] = [];
  for (const { name, document, revision } of await store.definitions()) {
    if (!names.includes(name)) continue;
    const texts = files.filter((file) => file.name === name).map((file) => file.document);
    if (texts.length === 0 || texts.includes(document)) continue;
    const commit = revisionCommit(await store.revision(revision));
    if (commit !== undefined) found.push({ subject: documentLabel(name), commit: commit.id });
  }
  return found;
}

async function serviceCommits(store: GraphStore, names: readonly string[]): Promise<readonly FileCommit[]> {
  const wanted = new Set(names);
  const devices = new Map((await store.devices()).map(({ id, name }) => [id, name]));
  const files = store.origins.table.flatMap((applied) => filesOf(store, applied)?.services ?? []);
  const found: FileCommit[] = [];
  for (const file of files.filter(({ name }) => wanted.has(name))) {
    const service = await store.service(file.name);
    if (service === undefined || hasFiledDocument(service, file, devices)) continue;
    const { decision } = await documentDecision(store, service);
    const commit = revisionCommit(await store.revision(decision.revision));
    if (commit !== undefined) found.push({ subject: `service ${file.name}`, commit: commit.id });
  }
  return found;
}

/** A put of single files leaves its origin's last applied commit as it is, so a service can be ahead of that commit. */
import type { GraphStore } from "../../graph/store.ts";
import { documentDecision } from "../changes/newer-puts/document-history.ts";
import { revisionCommit } from "../history/revision-people.ts";
import { hasFiledDocument } from "../origins/filed-service.ts";
import { filesOf } from "../origins/record-files.ts";

export interface FileCommit {
  readonly service: string;
  readonly commit: string;
}

/** The commits that gave these services their documents, where the last applied commit has another document. */
export async function fileCommits(store: GraphStore, names: readonly string[]): Promise<readonly FileCommit[]> {
  const wanted = new Set(names);
  const devices = new Map((await store.devices()).map(({ id, name }) => [id, name]));
  const files = store.origins.table.flatMap((applied) => filesOf(store, applied)?.services ?? []);
  const found: FileCommit[] = [];
  for (const file of files.filter(({ name }) => wanted.has(name))) {
    const service = await store.service(file.name);
    if (service === undefined || hasFiledDocument(service, file, devices)) continue;
    const { decision } = await documentDecision(store, service);
    const commit = revisionCommit(await store.revision(decision.revision));
    if (commit !== undefined) found.push({ service: file.name, commit: commit.id });
  }
  return found;
}

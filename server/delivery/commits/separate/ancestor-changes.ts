/**
 * An ancestor may be applied after a separate commit was first planned. If that commit reverts the ancestor,
 * it then has a change that its first plan lacked.
 *
 *     event                                           service b   documents of commit 3
 *     commit 2 changes b, and is being sent           old
 *     commit 3 reverts b, changes c, passes commit 1  old         c
 *     commit 2 is applied                             new         c, b
 */
import type { DocumentNames, PutCommit } from "../../../../contract/commit.ts";
import type { FiledDefinition, FiledService } from "../../../../graph/access/origin-files-log.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { isSubmitted } from "../../../../services/documents/origins.ts";
import type { CacheContext } from "../../../base/caches.ts";
import { documentDecision } from "../../changes/newer-puts/document-history.ts";
import { revisionCommit } from "../../../intent/history/revision-people.ts";
import { hasFiledDocument } from "../filed-service.ts";
import { readFiled } from "../record-files.ts";
import { ancestorsOf, uncoveredCommit } from "../../../base/stored/origins.ts";
import type { DocumentScope } from "./separate-commits.ts";

/** By name, the revision that gave the document its stored text, or removed it. */
type Decisions = ReadonlyMap<string, number>;

/**
 * The documents within `scope` that an ancestor put, and that the commit's files have otherwise.
 * None once a commit is applied that this one lacks, because that put was responsible for them.
 */
export async function changedByAncestors(
  context: CacheContext,
  { commit, document }: { readonly commit: PutCommit; readonly document: string },
  scope: DocumentScope,
): Promise<DocumentNames> {
  const { store } = context;
  const filed = (await uncoveredCommit(store, commit)) === undefined ? await readFiled(context, document) : undefined;
  if (filed === undefined) return { services: [], definitions: [] };
  const ancestors = new Set(await ancestorsOf(store, commit));
  async function ofAncestors(kind: keyof DocumentNames, decisions: Decisions): Promise<readonly string[]> {
    const names: string[] = [];
    for (const [name, revision] of decisions)
      if (scope(kind, name) && ancestors.has(revisionCommit(await store.revision(revision))?.id ?? ""))
        names.push(name);
    return names;
  }
  return {
    services: await ofAncestors("services", await differingServices(store, commit, filed.services)),
    definitions: await ofAncestors("definitions", await differingDefinitions(store, filed.definitions)),
  };
}

async function differingServices(
  store: GraphStore,
  { origins }: PutCommit,
  filed: readonly FiledService[],
): Promise<Decisions> {
  const devices = new Map((await store.devices()).map(({ id, name }) => [id, name]));
  const files = new Map(filed.map((each) => [each.name, each]));
  const stored = await store.services();
  const decisions = new Map<string, number>();
  for (const service of stored) {
    const file = files.get(service.name);
    const differs = file
      ? !hasFiledDocument(service, file, devices)
      : isSubmitted({ directories: origins }, service.details?.origin);
    if (differs) decisions.set(service.name, (await documentDecision(store, service)).decision.revision);
  }
  for (const { name } of stored) files.delete(name);
  if (files.size === 0) return decisions;
  for (const [name, revision] of await store.serviceEnds()) if (files.has(name)) decisions.set(name, revision);
  return decisions;
}

async function differingDefinitions(store: GraphStore, filed: readonly FiledDefinition[]): Promise<Decisions> {
  const texts = new Map(filed.map(({ name, document }) => [name, document]));
  const differing = (await store.definitions()).filter(
    ({ name, document }) => (texts.get(name) ?? document) !== document,
  );
  return new Map(differing.map(({ name, revision }) => [name, revision]));
}

/**
 * The commits that are applied apart from their order in Git. Each puts only its own documents, and the others leave those out.
 *
 *     event                          last applied   separate   service a   service b
 *     commit 1 changes a, is held    0                         old         old
 *     commit 2 changes b             2              1: a       old         new
 *     the window of commit 1 opens   2                         new         new
 */
import { type DocumentNames, type PutCommit, type SeparateCommit, homeOrigins } from "../../../../contract/commit.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { appliedTo, coveredCommits, isSamePut, separateCommit } from "../../../base/stored/origins.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";

/** Whether a put is responsible for a document. It neither puts nor prunes any other. */
export type DocumentScope = (kind: keyof DocumentNames, name: string) => boolean;

export function onlyDocuments(own: DocumentNames): DocumentScope {
  const names = { services: new Set(own.services), definitions: new Set(own.definitions) };
  return (kind, name) => names[kind].has(name);
}

export function bothDocuments(a: DocumentNames, b: DocumentNames): DocumentNames {
  return {
    services: [...new Set([...a.services, ...b.services])],
    definitions: [...new Set([...a.definitions, ...b.definitions])],
  };
}

export function withoutDocuments(others: readonly DocumentNames[]): DocumentScope {
  const scopes = others.map(onlyDocuments);
  return (kind, name) => !scopes.some((has) => has(kind, name));
}

export function separateCommits(store: GraphStore): readonly SeparateCommit[] {
  return store.originFiles.table.separate ?? [];
}

/** The merged ones of an origin, oldest first. They are not applied, even if the last applied commit descends from them. */
export function separateMerges(store: GraphStore, origin: string): readonly SeparateCommit[] {
  return separateCommits(store).filter(({ commit }) => commit.unmerged !== true && commit.origins.includes(origin));
}

/** Whether desired state still lacks the commit, and no other has replaced it. */
export async function isOutstanding(store: GraphStore, commit: PutCommit): Promise<boolean> {
  if (separateCommit(store, commit) !== undefined) return true;
  const covered = await coveredCommits(store, commit);
  return appliedTo(store, homeOrigins(commit)).every(
    (last) => last.commit !== commit.link.id && covered.has(last.commit),
  );
}

/** Call it before a commit that leaves them out changes desired state. A known commit gains documents. Safe to repeat. */
export async function recordSeparate(store: GraphStore, commits: readonly SeparateCommit[]): Promise<void> {
  const outstanding: SeparateCommit[] = [];
  for (const each of commits)
    if ((await unlessPruned(isOutstanding(store, each.commit))) === true) outstanding.push(each);
  if (outstanding.length === 0) return;
  await store.originFiles.record(({ definitions, services, separate = [] }) => {
    const added = outstanding.filter(({ commit }) => !separate.some((each) => isSamePut(each.commit, commit)));
    const next = [...separate.map((each) => widened(each, outstanding)), ...added];
    const isSame = next.every((each, index) => each === separate[index]);
    return isSame ? undefined : { origins: [], definitions, services, separate: next };
  });
}

/** Returns `known` itself if it has the documents already. */
function widened(known: SeparateCommit, given: readonly SeparateCommit[]): SeparateCommit {
  const both = bothDocuments(known, given.find(({ commit }) => isSamePut(commit, known.commit)) ?? known);
  const hasGrown = both.services.length > known.services.length || both.definitions.length > known.definitions.length;
  return hasGrown ? { ...known, ...both } : known;
}

/** Keeps an older or diverged commit from undoing the last applied one. */
import { type CommitHistory, type PutCommit, type SeparateCommit, shortCommit } from "../../../contract/commit.ts";
import type { Submission } from "../../../contract/workflows.ts";
import type { AppliedCommit } from "../../../graph/access/origin-log.ts";
import { sharedDocument } from "../../../graph/documents/shared-documents.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { isAtOrBelow } from "../../../model/path.ts";
import { refusedBecause } from "../refused-error.ts";
import type { Reason } from "../../../plan/review/reason.ts";

export function commitOf(submission: Submission | undefined): PutCommit | undefined {
  return submission?.kind === "put" ? submission.commit : undefined;
}

/** The last applied commits of these origins, and of those above and below them. */
export function appliedTo(store: GraphStore, origins: readonly string[]): readonly AppliedCommit[] {
  return store.origins.table
    .filter(({ origin }) => origins.some((each) => isAtOrBelow(each, origin) || isAtOrBelow(origin, each)))
    .flatMap((row) => [...(row.beside ?? []).map((commit) => ({ ...row, commit })), row]);
}

/** One commit can be put to several origins. */
export function isSamePut(a: PutCommit, b: PutCommit): boolean {
  return a.link.id === b.link.id && a.origins.join() === b.origins.join();
}

export function separateCommit(store: GraphStore, commit: PutCommit): SeparateCommit | undefined {
  return store.originFiles.table.separate?.find((each) => isSamePut(each.commit, commit));
}

/** Whether one of its origins has an applied commit that it does not descend from. */
export async function isOvertaken(store: GraphStore, commit: PutCommit): Promise<boolean> {
  const covered = await coveredCommits(store, commit);
  const own = appliedTo(store, commit.origins).filter(({ origin }) => commit.origins.includes(origin));
  return own.some((each) => !covered.has(each.commit));
}

export async function ancestorsOf(store: GraphStore, { history }: PutCommit): Promise<readonly string[]> {
  return (await sharedDocument<CommitHistory>((each) => store.documents.getText(each), history)).ancestors;
}

export async function descendsFrom(store: GraphStore, later: PutCommit, { link }: PutCommit): Promise<boolean> {
  return later.link.id !== link.id && (await ancestorsOf(store, later)).includes(link.id);
}

/** The commits that this one includes, or replaces on request. */
export async function coveredCommits(store: GraphStore, commit: PutCommit): Promise<ReadonlySet<string>> {
  return new Set([commit.link.id, ...(await ancestorsOf(store, commit)), ...(commit.overrides ?? [])]);
}

/** A last applied commit that this one could undo. A separate commit cannot undo one. */
export async function missingCommit(store: GraphStore, commit: PutCommit): Promise<AppliedCommit | undefined> {
  return separateCommit(store, commit) === undefined ? uncoveredCommit(store, commit) : undefined;
}

/** A last applied commit that this one is not known to descend from. */
export async function uncoveredCommit(store: GraphStore, commit: PutCommit): Promise<AppliedCommit | undefined> {
  const known = await coveredCommits(store, commit);
  return appliedTo(store, commit.checked).find((applied) => !known.has(applied.commit));
}

export async function commitStaleness(store: GraphStore, commit: PutCommit | undefined): Promise<readonly Reason[]> {
  const missing = commit && (await missingCommit(store, commit));
  if (commit === undefined || missing === undefined) return [];
  const [applied, own] = [shortCommit(missing.commit), shortCommit(commit.link.id)];
  return [
    {
      code: "commit-missing",
      subject: { kind: "commit", name: missing.commit },
      message: `commit ${applied} was applied to ${missing.origin} meanwhile, and commit ${own} is not known to include it`,
      remedy: `put a commit that includes ${applied}`,
    },
  ];
}

/** A repeat for an earlier revision changes nothing. */
export async function recordApplied(store: GraphStore, commit: PutCommit, revision: number): Promise<void> {
  const rowOf = await rowsAfter(store, commit, revision);
  await store.origins.record((table) => {
    const isDone = (origin: string): boolean =>
      table.some((each) => each.origin === origin && each.revision >= revision);
    const open = commit.origins.filter((origin) => !isDone(origin));
    return open.length === 0 ? undefined : { applied: open.map(rowOf) };
  });
}

/**
 * A separate commit may follow its descendant, which then stays the last applied one.
 * An unmerged pull request always becomes the last, because others must wait for its merge.
 */
async function rowsAfter(
  store: GraphStore,
  commit: PutCommit,
  revision: number,
): Promise<(origin: string) => AppliedCommit> {
  const covered = separateCommit(store, commit) && (await coveredCommits(store, commit));
  return (origin) => {
    const own = { origin, commit: commit.link.id, revision };
    const last = store.origins.table.find((each) => each.origin === origin);
    if (covered === undefined || last === undefined) return own;
    const beside = [last.commit, ...(last.beside ?? [])].filter((each) => !covered.has(each));
    if (beside.length === 0) return own;
    return commit.unmerged === true ? { ...own, beside } : { ...last, revision };
  };
}

/** After a loss, revision numbers are used again, and `recordApplied` would take the next commits for repeats. */
export async function forgetLostRevisions(store: GraphStore): Promise<void> {
  const revision = await store.currentRevision();
  await store.origins.record((table) => {
    const applied = table.filter((each) => each.revision > revision).map((each) => ({ ...each, revision }));
    return applied.length === 0 ? undefined : { applied };
  });
  await store.originFiles.record(({ definitions, services, puts = [] }) => {
    if (puts.every((each) => each.revision <= revision)) return undefined;
    const kept = puts.map((each) => ({ ...each, revision: Math.min(each.revision, revision) }));
    return { origins: [], definitions, services, puts: kept };
  });
}

/** Desired state matches the commit already. It counts as applied, so that an earlier commit cannot follow it. */
export async function recordUnchanged(store: GraphStore, commit: PutCommit): Promise<void> {
  const [reason] = await commitStaleness(store, commit);
  if (reason !== undefined) throw refusedBecause([reason]);
  if (commit.unmerged === true || commit.origins.length === 0) return;
  const rowOf = await rowsAfter(store, commit, await store.currentRevision());
  await store.origins.record(() => ({ applied: commit.origins.map(rowOf) }));
}

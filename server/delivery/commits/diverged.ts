/** Refuses a put from a commit that lacks an applied one. */
import { type PutCommit, shortCommit } from "../../../contract/commit.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { instancesEqual } from "../../../services/ownership/instance-differences.ts";
import type { CompiledSubmission } from "../../inventory/compile-context.ts";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { RefusedError } from "../../base/refused-error.ts";
import { type FileCommit, fileCommits } from "./file-commits.ts";
import { coveredCommits, missingCommit } from "../../base/stored/origins.ts";
import type { NextCommand } from "../../../contract/api/plans/views.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { RevisionBody } from "../../../services/desired-state.ts";
import { committedRevision, planCommit, revisionBody, unlessPruned } from "../../base/stored/stored-plan.ts";

type OriginDiagnosticCode = "commit-diverged";

export async function refuseDiverged(
  store: GraphStore,
  commit: PutCommit | undefined,
  compiled: CompiledSubmission,
): Promise<void> {
  const missing = commit && (await firstMissing(store, commit, compiled.proposal.body));
  if (commit === undefined || missing === undefined) return;
  const undone = await undoneBy(store, compiled);
  const message =
    `commit ${shortCommit(commit.link.id)} does not descend from ${shortCommit(missing.commit)}, the last applied commit of ${missing.subject}` +
    (undone.length === 0 ? "" : `; the put would ${undone.join(", ")}`);
  const remedy = `merge or rebase onto ${shortCommit(missing.commit)}; to replace it anyway, use --allow-diverged`;
  const diagnostic: Diagnostic = {
    code: "commit-diverged" satisfies OriginDiagnosticCode,
    severity: "error",
    message,
    places: [],
    remedy,
  };
  throw new RefusedError(message, [diagnostic]);
}

/** Defined if a refresh would be refused, because it repeats a commit that lacks an applied one. */
export async function mergeInsteadOfRefresh(store: GraphStore, view: PlanView): Promise<NextCommand | undefined> {
  const commit = await unlessPruned(planCommit(store, view.plan));
  if (commit === undefined || (await committedRevision(store, view)) !== undefined) return undefined;
  const body = await unlessPruned(revisionBody(store, view.plan.body));
  const missing = await unlessPruned(firstMissing(store, commit, body));
  if (missing === undefined) return undefined;
  return { purpose: "plan again, repeat the put after", command: `git merge ${shortCommit(missing.commit)}` };
}

async function firstMissing(
  store: GraphStore,
  commit: PutCommit,
  body: RevisionBody | undefined,
): Promise<FileCommit | undefined> {
  const applied = await missingCommit(store, commit);
  if (applied !== undefined) return { commit: applied.commit, subject: applied.origin };
  // A directory keeps newer puts, so it may be older than they are.
  if (commit.origins.length > 0 || body === undefined) return undefined;
  const covered = await coveredCommits(store, commit);
  const definitions = body.definitions.map(({ name }) => name);
  const services = body.services.map(({ name }) => name);
  return (await fileCommits(store, { services, definitions })).find((each) => !covered.has(each.commit));
}

const SHOWN = 30;

async function undoneBy(store: GraphStore, { proposal: { body }, state }: CompiledSubmission): Promise<string[]> {
  const stored = new Map((await store.definitions()).map(({ name, document }) => [name, document]));
  const all = [
    ...body.services.flatMap(({ kind, name }) => (kind === "remove" ? [`remove service ${name}`] : [])),
    ...body.services.flatMap((write) => {
      const present = state.services.get(write.name);
      const differs = write.kind === "put" && present !== undefined && !instancesEqual(present, write);
      return differs ? [`change or revert service ${write.name}`] : [];
    }),
    ...body.definitions.flatMap(({ name, document }) =>
      (stored.get(name) ?? document) === document ? [] : [`change or revert definition ${name}`],
    ),
    ...body.services.flatMap(({ kind, name }) =>
      kind === "put" && !state.services.has(name) ? [`create or restore service ${name}`] : [],
    ),
  ];
  return all.length <= SHOWN ? all : [...all.slice(0, SHOWN), `and make ${String(all.length - SHOWN)} more changes`];
}

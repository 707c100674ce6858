/** New services and definitions have no origin, so only the location of their files ties a plan to a directory. */
import type { PutCommit } from "../../../contract/commit.ts";
import type { SubmissionDocument } from "../../../contract/documents.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import type { Submission } from "../../../contract/workflows.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { fileHomes } from "./file-homes.ts";
import { fileLocation, isFileAt } from "../changes/newer-puts/file-location.ts";
import { plannedPut } from "../changes/newer-puts/last-files.ts";
import { readableSubmission } from "../../base/stored/stored-submission.ts";
import type { CacheContext } from "../../base/caches.ts";
import { appliedPaths } from "./single-files.ts";
import { planSubject } from "../../base/stored/plan-subject.ts";
import { coveredCommits } from "../../base/stored/origins.ts";
import { plansBy } from "../../base/stored/groups/plans-by.ts";
import { WRITTEN_BY_COMMIT } from "../../base/stored/groups/groupings.ts";

/** Whether a file of the earlier plan may be in a directory of the later put. In doubt, its approval must not stay valid. */
export async function mayCoverFiles(
  store: GraphStore,
  later: Submission | undefined,
  earlier: PlanView,
): Promise<boolean> {
  const put = await plannedPut(store, earlier.plan);
  if (put === undefined || later?.kind !== "put") return false;
  const single = await readableSubmission(store, put.document);
  const whole = await readableSubmission(store, later.document);
  if (single === undefined || whole === undefined) return true;
  return single.files.some(
    ({ name, directory }) => directory !== undefined && fileLocation(whole, { name, directory }, []) !== "outside",
  );
}

/** Whether every file of the plan is in one of these origins. In doubt, its hold must stay. */
export async function coversAllFiles(
  context: CacheContext,
  origins: readonly string[],
  plan: PlanRecord,
): Promise<boolean> {
  const { store } = context;
  const put = await plannedPut(store, plan);
  const single = put && (await readableSubmission(store, put.document));
  if (put?.commit === undefined || single === undefined) return false;
  const relatedOrigins = await originsOfRepository(context, put.commit);
  const places = appliedPaths(store);
  return single.files.every(({ name, directory }) => {
    if (directory === undefined) return false;
    const homes = fileHomes({ name, directory, relatedOrigins }, places);
    return homes.isCertain && homes.origins.every((origin) => origins.includes(origin));
  });
}

/** The origins to which a plan has applied this commit or one of its ancestors. */
async function originsOfRepository(context: CacheContext, own: PutCommit): Promise<readonly string[]> {
  const covered = await coveredCommits(context.store, own);
  const origins: string[] = [];
  for (const { plan, state } of (await plansBy(context, WRITTEN_BY_COMMIT)).of(covered)) {
    const { commit } = await planSubject(context, plan);
    if (commit !== undefined && state === PlanState.applied) origins.push(...commit.origins);
  }
  return origins;
}

/** Whether each single file of the later plan is a file of the earlier one. A copy shows no revert of the original. */
export async function putsSameFiles(store: GraphStore, later: PlanRecord, earlier: PlanRecord): Promise<boolean> {
  const originals = await plannedFiles(store, earlier);
  const places = originals.map(({ name, directory = "" }) => ({ source: name, directory }));
  return (await plannedFiles(store, later)).every(
    ({ name, directory }) => directory !== undefined && places.some((place) => isFileAt({ name, directory }, place)),
  );
}

async function plannedFiles(store: GraphStore, plan: PlanRecord): Promise<SubmissionDocument["files"]> {
  const put = await plannedPut(store, plan);
  const submission = put && (await readableSubmission(store, put.document));
  return submission?.files ?? [];
}

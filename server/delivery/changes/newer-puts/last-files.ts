/** What the files of a put's directories defined when they were last applied. */
import type { SubmissionDocument } from "../../../../contract/documents.ts";
import type { FiledDefinition, FiledService } from "../../../../graph/access/origin-files-log.ts";
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { getOrCreate } from "../../../../model/grouped.ts";
import type { RevisionFacts } from "../../../../plan/documents/revision-facts.ts";
import { isSubmitted } from "../../../../services/documents/origins.ts";
import type { CacheContext } from "../../../base/caches.ts";
import { appliedTo } from "../../../base/stored/origins.ts";
import { filesOf, readFiled } from "../../commits/record-files.ts";
import { planContents, unlessPruned } from "../../../base/stored/stored-plan.ts";
import { storedSubmission } from "../../../base/stored/stored-submission.ts";
import { writtenPlansAbout } from "../written-puts.ts";
import type { PutCommit } from "../../../../contract/commit.ts";

export interface LastFiles {
  readonly services: ReadonlyMap<string, FiledService>;
  readonly definitions: ReadonlyMap<string, FiledDefinition>;
  /** For a stored service that `services` lacks: an earlier release put its directory, or its file came from another. */
  readonly search: (name: string, directory: string) => Promise<FiledService | undefined>;
}

/** A put that names a commit is compared with the last applied commit, and any other with the last put of its directories. */
export function lastFiles(context: CacheContext, submission: SubmissionDocument, hasCommit: boolean): LastFiles {
  const { store } = context;
  const { services: everywhere = [] } = store.originFiles.table;
  let services = everywhere;
  let definitions = store.originFiles.table.definitions.filter(({ isGone }) => !isGone);
  const commits = hasCommit ? appliedTo(store, submission.directories ?? []) : [];
  // An inner origin comes last, because it may have a newer commit.
  for (const applied of [...commits].sort((a, b) => a.origin.length - b.origin.length)) {
    const files = filesOf(store, applied);
    if (files === undefined) continue;
    services = replacedWithin(applied.origin, services, files.services);
    definitions = replacedWithin(applied.origin, definitions, files.definitions);
  }
  const own = <Row extends FiledService | FiledDefinition>(rows: readonly Row[]): ReadonlyMap<string, Row> =>
    new Map(rows.filter(({ directory }) => isSubmitted(submission, directory)).map((row) => [row.name, row]));
  const planned = new Map<string, Promise<readonly FiledService[]>>();
  return {
    services: own(services),
    definitions: own(definitions),
    async search(name, directory) {
      const recorded = everywhere.filter((each) => each.name === name).at(-1);
      if (recorded !== undefined) return recorded;
      const filed = await getOrCreate(planned, directory, () => filedInLastPlan(context, directory));
      return filed.find((each) => each.name === name);
    },
  };
}

function replacedWithin<Row extends { readonly directory: string }>(
  origin: string,
  rows: readonly Row[],
  newer: readonly Row[],
): Row[] {
  const isWithin = ({ directory }: Row): boolean => isSubmitted({ directories: [origin] }, directory);
  return [...rows.filter((row) => !isWithin(row)), ...newer.filter(isWithin)];
}

/** Releases up to 0.11 recorded the services of a directory only with a commit. */
async function filedInLastPlan(context: CacheContext, directory: string): Promise<readonly FiledService[]> {
  for await (const { plan } of writtenPlansAbout(context, directory)) {
    const put = await plannedPut(context.store, plan);
    if (put && isSubmitted(put, directory)) return (await readFiled(context, put.document))?.services ?? [];
  }
  return [];
}

export interface PlannedPut extends Pick<SubmissionDocument, "directories"> {
  readonly document: string;
  readonly commit: PutCommit | undefined;
  /** It compiles stored services with the present inventory and definitions, as a source sync does. */
  readonly isRefresh: boolean;
  /** It edits the stored document, as a port edit and a form do. */
  readonly isEdit: boolean;
}

/** Undefined if no put made the revision, or its plan was pruned. */
export async function decidingPut(store: GraphStore, { plan }: RevisionFacts): Promise<PlannedPut | undefined> {
  return plan === undefined ? undefined : plannedPut(store, (await store.plan(plan))?.plan);
}

/** Undefined if the plan is no put, or was pruned. */
export async function plannedPut(store: GraphStore, plan: PlanRecord | undefined): Promise<PlannedPut | undefined> {
  if (plan?.direction !== "change") return undefined;
  const { submission } = (await unlessPruned(planContents(store, plan))) ?? {};
  if (submission?.kind !== "put") return undefined;
  const { document, commit } = submission;
  const stored = await unlessPruned(storedSubmission(store, document));
  if (stored === undefined) return undefined;
  const isRefresh = stored.refresh !== undefined && stored.upgrade === undefined;
  const isEdit = stored.portEdit !== undefined || stored.isUnfiled === true;
  return { document, directories: stored.directories, commit, isRefresh, isEdit };
}

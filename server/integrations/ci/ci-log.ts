/** The CI jobs, and what was shown in each pull request. A stored format: add optional fields only. */
import { join } from "node:path";
import type { CiJobView } from "../../../contract/api/ci/views.ts";
import type { ApiErrorBody } from "../../../contract/api/common.ts";
import type { CommitLink } from "../../../contract/commit.ts";
import { type FoldedLog, openFoldedLog } from "../../../graph/disk/folded-log.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { Showing } from "./count-reviews.ts";
import type { Reason } from "../../../plan/review/reason.ts";
import { type Expiring, expiringLog } from "../../../graph/clock/expiring-log.ts";
import type { StatedWindow } from "./terms/read-terms.ts";

export interface CiJob {
  readonly id: string;
  readonly kind: "plan" | "apply";
  readonly repository: string;
  readonly directory: string;
  /** Of `plan`, the head of the pull request; of `apply`, the merged commit. */
  readonly commit: CommitLink;
  /** Epoch milliseconds. */
  readonly created: number;
  /** The newest journal record then. Releases up to 0.14 omit it. */
  readonly createdAfter?: number;
  /** Absent if the job was refused at once. */
  readonly submission?: string | undefined;
  /** Digest of its files and options. */
  readonly input?: string | undefined;
  /** Digest of the options that a plan's header lacks, and their description. */
  readonly permissions?: { readonly digest: string; readonly terms: readonly string[] } | undefined;
  /** What the description of its pull request stated, and the lines that show it. */
  readonly terms?:
    | { readonly digest: string; readonly window?: StatedWindow | undefined; readonly lines: readonly string[] }
    | undefined;
  readonly actor?: string | undefined;
  /** The revision when it began. */
  readonly revision?: number | undefined;
  /** Of a preview: the `inventoryDigest` when it began. */
  readonly inventory?: string | undefined;
  /** Some of the commits that it includes, among them those with unapplied jobs. */
  readonly ancestors?: readonly string[] | undefined;
  /** The last applied commit of its origin when it began. */
  readonly appliedBefore?: string | undefined;
  /** Its commit is not on the protected branch, or lacks the last applied one. */
  readonly isOffBranch?: true | undefined;
  /** Those who cannot approve its plan. */
  readonly authors: readonly string[];
  /** The distinct groups of people who wrote a commit. */
  readonly commitAuthors?: readonly (readonly string[])[] | undefined;
  /** The authors whose commits were merged without enough reviews. Absent: all. */
  readonly unreviewed?: readonly string[] | undefined;
  /** The author addresses of the pull request's commits that belong to no account and map to no user. */
  readonly unknownAuthors?: readonly string[] | undefined;
  /** Why reviews do not count. */
  readonly notes: readonly string[];
  /** No review can count, for a reason in `notes`. */
  readonly needsManualApproval?: true | undefined;
  /** Its commit was applied before, and the pull request keeps that outcome. */
  readonly isRepeat?: true | undefined;
  /** The plans with a hold whose changed documents its commit leaves as they are. */
  readonly keptHolds?: readonly string[] | undefined;
  /** It applies the head of an open pull request. */
  readonly isBeforeMerge?: true | undefined;
  /** Its commit is the one that a merge queue or merge train made for the pull request. */
  readonly isMergeGroup?: true | undefined;
  /** The GitLab pipeline that its statuses join. */
  readonly pipeline?: number | undefined;
  /** The files of the procedures that its own commits add or change. */
  readonly procedureFiles?: readonly string[] | undefined;
  /** It plans this in place of a put. `digest` covers the files; only a preview has `request`. */
  readonly procedure?:
    | {
        readonly name: string;
        readonly digest: string;
        readonly request?: string;
        /** Of an apply job, with those of the steps. Release 0.22.0 omits them. */
        readonly files?: readonly string[];
      }
    | undefined;
  /** The procedures of earlier commits that no job has submitted. */
  readonly skippedProcedures?: readonly { readonly file: string; readonly commit: CommitLink }[] | undefined;
  readonly procedureNotes?: readonly string[] | undefined;
  readonly result?: JobResult | undefined;
  /** The state that the forge shows, a digest of its details, and the plan that has this state. */
  readonly reported?: { readonly state: string; readonly details: string; readonly plan?: string } | undefined;
  /** Of a preview: the services that one plan removes and another moves. */
  readonly warnings?: readonly string[] | undefined;
  /** As last reported: see `CiJobView`. */
  readonly blockers?: readonly string[] | undefined;
  readonly outdated?: readonly string[] | undefined;
  /** The `blockers` and `outdated` of a preview as data. Absent in the jobs of earlier versions. */
  readonly blockedBy?: readonly Reason[] | undefined;
  readonly outdatedReasons?: readonly Reason[] | undefined;
  readonly late?: CiJobView["late"];
  readonly unsent?: CiJobView["unsent"];
  readonly pendingReason?: CiJobView["pendingReason"];
  readonly incomplete?: CiJobView["incomplete"];
  readonly sentBy?: CiJobView["sentBy"];
  readonly awaitedWindow?: string | undefined;
  readonly awaitedStep?: string | undefined;
  readonly review?: CiJobView["review"];
  /** Of a preview: why it differs from the one before. */
  readonly changes?: readonly string[] | undefined;
  readonly comment?: string | undefined;
  readonly reportError?: ApiErrorBody | undefined;
  /** Applied before its merge, and still reported after it. */
  readonly isMerged?: true | undefined;
  /** Nothing more will be reported. */
  readonly isDone?: true | undefined;
}

/** The digests of the documents of a job's plan or draft. */
export interface JobPlan {
  readonly header: string;
  /** Releases up to 0.26 omit it, and the draft of a procedure has none. */
  readonly contents?: string | undefined;
  /** Of the draft of a procedure. Any other plan has them in its contents. */
  readonly routeWarnings?: readonly string[];
}

export type JobResult =
  | { readonly kind: "refused"; readonly error: ApiErrorBody }
  | (JobPlan & {
      readonly kind: "planned";
      readonly digest: string;
      readonly plan?: string | undefined;
      /** Only in jobs of earlier releases. */
      readonly blockers?: readonly string[];
    });

export interface PullRecord {
  /** See `pullKey`. */
  readonly id: string;
  /** Epoch milliseconds. */
  readonly updated: number;
  /** Oldest first. */
  readonly shown: readonly Showing[];
  /** The plan that its reviews were given to. */
  readonly usedBy?: string | undefined;
}

interface CiTable {
  /** Oldest first. */
  readonly jobs: readonly CiJob[];
  readonly pulls: readonly PullRecord[];
}

type CiEvent = ({ readonly job: CiJob } | { readonly pull: PullRecord }) & Expiring;

export type CiLog = FoldedLog<CiTable, CiEvent>;

const DAY_MS = 86_400_000;
export const KEEP_MS = { plan: 7 * DAY_MS, apply: 90 * DAY_MS, pull: 180 * DAY_MS };

export async function openCiLog({ paths, claim, clock }: GraphStore): Promise<CiLog> {
  const log = await openFoldedLog<CiTable, CiEvent>({
    path: join(paths.access, "pull-requests.jsonl"),
    name: "log of pull requests",
    files: claim.files,
    empty: { jobs: [], pulls: [] },
    apply,
    lazy: true,
  });
  return expiringLog(log, clock, KEEP_MS.pull);
}

function apply({ jobs, pulls }: CiTable, event: CiEvent): CiTable {
  const now = Math.min(event.agesFrom ?? Infinity, "job" in event ? event.job.created : event.pull.updated);
  if ("pull" in event)
    return { jobs, pulls: put(pulls, event.pull).filter((pull) => pull.updated > now - KEEP_MS.pull) };
  const isKept = (job: CiJob): boolean =>
    hasProcedurePlan(job) || job.created > now - KEEP_MS[job.isDone ? job.kind : "apply"];
  return { pulls, jobs: put(jobs, event.job).filter(isKept) };
}

/** Such a job is kept for ever, so that its procedure never runs again. */
function hasProcedurePlan({ kind, procedure, result }: CiJob): boolean {
  return kind === "apply" && procedure !== undefined && result?.kind === "planned";
}

function put<Row extends { readonly id: string }>(rows: readonly Row[], row: Row): readonly Row[] {
  return rows.some(({ id }) => id === row.id) ? rows.map((each) => (each.id === row.id ? row : each)) : [...rows, row];
}

export async function saveJob(log: CiLog, job: CiJob): Promise<CiJob> {
  // Errors quote files, which may hold what the log cannot store.
  const storable = JSON.parse(JSON.stringify(job), (_name, value: unknown) =>
    typeof value === "string" ? value.replace(/\p{Cs}/gu, "\uFFFD") : (value ?? undefined),
  ) as CiJob;
  await log.record(() => ({ job: storable }));
  return storable;
}

type Place = Pick<CiJob, "repository" | "directory" | "commit">;

/** One for each comment. */
export function pullKey({ repository, directory, commit }: Place): string {
  return JSON.stringify([repository, commit.pullRequest?.url ?? commit.id, directory]);
}

/** The later jobs that share its comment. */
export function laterJobs({ table }: CiLog, job: CiJob): readonly CiJob[] {
  const key = pullKey(job);
  return table.jobs
    .slice(table.jobs.findIndex(({ id }) => id === job.id) + 1)
    .filter((each) => !each.isMergeGroup && pullKey(each) === key);
}

export function pullRecord(log: CiLog, job: Place): PullRecord {
  const id = pullKey(job);
  return log.table.pulls.find((each) => each.id === id) ?? { id, updated: 0, shown: [] };
}

export async function savePull(log: CiLog, pull: PullRecord): Promise<void> {
  await log.record(() => ({ pull: { ...pull, updated: Date.now() } }));
}

/** What `ci plan` and `ci apply` share: the put of a directory under its fixed origin, or the procedure in its place. */
import { posix } from "node:path";
import type { CiApplyRequest, CiContent, CiProcedure } from "../../../contract/api/ci/requests.ts";
import type { CommitLink } from "../../../contract/commit.ts";
import type { ChangeRequest } from "../../delivery/changes/start-change.ts";
import type { PullRequest } from "../../base/forges/forge.ts";
import { userOf } from "../../base/forges/settings.ts";
import { newRunId } from "../../base/new-id.ts";
import { RequestError, badRequest } from "../../base/request-error.ts";
import { type PutRequest, startPut } from "../../operations/services/service-changes.ts";
import { replacedHeads } from "./applied-pulls.ts";
import { jsonDigest } from "../../base/json-digest.ts";
import { type CiContext, originOf } from "./ci-context.ts";
import { type CiJob, saveJob } from "./ci-log.ts";
import { inputDigest, jobTerms } from "./terms/job-terms.ts";
import { changedProcedures } from "./procedures/changed-procedures.ts";
import { chooseProcedure } from "./procedures/choose-procedure.ts";
import { droppedNotes, endDroppedProcedures } from "./procedures/dropped-procedures.ts";
import { skippedProcedures, skippedWarnings } from "./procedures/skipped-procedures.ts";
import { startJobProcedure } from "./procedures/submit-procedure.ts";
import type { NamedCommit } from "../../base/forges/repositories.ts";

export function newJob(
  { settings, store }: CiContext,
  kind: CiJob["kind"],
  directory: string,
  commit: CommitLink,
): CiJob {
  const place = { repository: settings.name, directory, commit };
  return {
    id: newRunId("ci"),
    kind,
    ...place,
    created: Date.now(),
    createdAfter: store.journal.last.n,
    authors: [],
    notes: [],
  };
}

export function commitLink({ forge, settings }: CiContext, id: string, pull: PullRequest | undefined): CommitLink {
  const pullRequest = pull && {
    number: pull.number,
    url: forge.pullRequestUrl(pull.number),
    title: pull.title?.slice(0, 200).replace(/[\p{Cc}\p{Cs}]/gu, " "),
    author: pull.author && (userOf(settings, pull.author) ?? pull.author),
  };
  return { id, url: forge.commitUrl(id), pullRequest };
}

interface Put extends Pick<ChangeRequest, "actor" | "follows" | "draft"> {
  readonly checkout: CiApplyRequest["checkout"];
  readonly content: CiApplyRequest["content"];
  /** Its description may state terms. */
  readonly pull: PullRequest | undefined;
  /** May refuse the job with a `RequestError`. */
  readonly commit: () => NamedCommit | Promise<NamedCommit>;
}

/** A refusal is the job's result, so that the pull request shows it. */
export async function submitJob(context: CiContext, submitted: CiJob, put: Put): Promise<CiJob> {
  const { content, checkout, pull } = put;
  let job = submitted;
  try {
    if (job.kind === "apply") job = withNotes(job, await endDroppedProcedures(context, job, content));
    if ("problem" in content)
      throw new RequestError(400, {
        code: content.code ?? "ci-files",
        message: content.problem,
        remedy: content.remedy,
      });
    const { changed, skipped } = await changedProcedures(context, job, content, { pull, checkout });
    if (changed.length > 0) job = { ...job, procedureFiles: changed.map(({ file }) => file.name) };
    if (skipped.length > 0) job = { ...job, skippedProcedures: skippedProcedures(context, job, skipped) };
    job = withNotes(job, skippedWarnings(job));
    return await saveJob(context.log, await startJob(context, job, { ...put, content }, changed));
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return saveJob(context.log, { ...job, result: { kind: "refused", error: error.body } });
  }
}

function withNotes(job: CiJob, notes: readonly string[]): CiJob {
  return notes.length === 0 ? job : { ...job, procedureNotes: [...new Set([...(job.procedureNotes ?? []), ...notes])] };
}

async function startJob(
  context: CiContext,
  job: CiJob,
  { content, commit: nameCommit, pull, actor, follows, draft }: Put & { readonly content: CiContent },
  procedures: readonly CiProcedure[],
): Promise<CiJob> {
  const { options, terms } = await jobTerms(context, job, content.options, pull);
  const request = putRequest(context, job, { ...content, options });
  const named = await nameCommit();
  const { heads } = await replacedHeads(context, job);
  const commit = { ...named, ancestors: [...named.ancestors, ...heads] };
  const { chosen, notes } = await chooseProcedure(context, job, procedures, content);
  const dropped = job.kind === "plan" ? await droppedNotes(context, job, content) : [];
  const start = { actor, follows, commit };
  const { procedureNotes = [], ...started }: Partial<CiJob> =
    chosen === undefined
      ? { submission: (await startPut(context, request, { ...start, draft })).submission }
      : await startJobProcedure(context, job, chosen, { ...start, request, options, jobOptions: content.options });
  return {
    ...withNotes(job, [...notes, ...dropped, ...procedureNotes]),
    actor,
    ancestors: [...(job.ancestors ?? []), ...heads],
    input: inputDigest(content, terms),
    terms,
    permissions: permissionsOf(options, terms),
    ...started,
  };
}

function putRequest(context: CiContext, { directory, kind }: CiJob, content: CiContent): PutRequest {
  const { files, skipped, options, allTargets, repair = false } = content;
  const outside = files.find(({ name }) => directory !== "." && !name.startsWith(`${directory}/`));
  if (outside !== undefined) throw badRequest(`${outside.name} is not in ${directory}`);
  return {
    ...options,
    mode: kind === "plan" ? "preview" : "plan",
    files: files.map((file) => ({ ...file, directory: originOf(context, posix.dirname(file.name)) })),
    directories: [originOf(context, directory)],
    skipped: skipped?.map((each) => originOf(context, each)),
    prune: true,
    allTargets,
    repair,
  };
}

function permissionsOf(options: CiContent["options"], stated: CiJob["terms"]): CiJob["permissions"] {
  const { managementPath, unmatchedLines, allowDeleteUnmanaged = [], serviceChecks = "run", checks = [] } = options;
  const { nextCredentials, expectLoss, expectGain, noCheck, checkTiming } = options;
  return {
    digest: jsonDigest({
      managementPath,
      unmatchedLines,
      allowDeleteUnmanaged: [...allowDeleteUnmanaged].sort(),
      serviceChecks,
      checks,
      nextCredentials,
      expectLoss,
      expectGain,
      noCheck,
      checkTiming,
      stated: stated?.digest,
    }),
    terms: [
      ...(stated?.lines ?? []),
      ...(managementPath === undefined ? [] : ["May change management access on devices without automatic rollback."]),
      ...(unmatchedLines === undefined
        ? []
        : ["May write CLI lines without a known undo on devices without automatic rollback."]),
      ...allowDeleteUnmanaged.map((path) => `May delete the unmanaged node ${path}.`),
      ...(nextCredentials === undefined ? [] : [`Switches the written devices to the credentials ${nextCredentials}.`]),
      ...(serviceChecks === "skip" ? ["The health checks of services are skipped."] : []),
    ],
  };
}

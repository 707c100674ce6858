/** Writes a job's comment and commit statuses to the forge. */
import type { ApiErrorBody } from "../../../contract/api/common.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import { markdownCode } from "../../../plan/review/markdown.ts";
import { isLasting } from "../../base/forges/forge-error.ts";
import type { CommitStatus, ForgeComment } from "../../base/forges/forge.ts";
import { RequestError } from "../../base/request-error.ts";
import { jsonDigest } from "../../base/json-digest.ts";
import type { CiContext } from "./ci-context.ts";
import type { CiJob } from "./ci-log.ts";
import type { Reason } from "../../../plan/review/reason.ts";

export interface Status extends Pick<CommitStatus, "state" | "description"> {
  readonly check: "plan" | "review" | "apply";
}

export interface Report {
  readonly statuses: readonly Status[];
  /** Absent: the comment stays as it is. */
  readonly text?: string | undefined;
}

const MAX_PAUSE_MS = 6 * 3_600_000;

/** By the job's `reportError`, so that an entry ends with it. */
const refusals = new WeakMap<ApiErrorBody, { report: string; error: RequestError; since: number; until: number }>();

export function statusName(check: string, directory: string): string {
  return `tenure/${check} (${directory})`;
}

/** Returns the comment's URL. A report that the forge keeps refusing is sent again after a quarter of that time. */
export async function publish(
  context: CiContext,
  job: CiJob,
  report: Report,
  onShown?: (comment: ForgeComment) => Promise<void>,
): Promise<string | undefined> {
  const [digest, now] = [digestOf(JSON.stringify(report)), Date.now()];
  const last = job.reportError && refusals.get(job.reportError);
  if (last?.report === digest && now < last.until) throw last.error;
  try {
    return await send(context, job, report, onShown);
  } catch (error) {
    const since = last?.since ?? now;
    const until = now + Math.min((now - since) / 4, MAX_PAUSE_MS);
    if (job.reportError && isLasting(error)) refusals.set(job.reportError, { report: digest, error, since, until });
    throw error;
  }
}

/** Writes all that it can before it rejects; only a plan's success needs its comment. */
async function send(
  { forge }: CiContext,
  job: CiJob,
  { text, statuses }: Report,
  onShown?: (comment: ForgeComment) => Promise<void>,
): Promise<string | undefined> {
  const { id, pullRequest } = job.commit;
  const place = { pipeline: job.pipeline, pullRequest: pullRequest?.number };
  const refused = new Map<string, RequestError>();
  const set = async ({ check, ...status }: Status, url = pullRequest?.url): Promise<void> => {
    const name = statusName(check, job.directory);
    const error = await forge.setStatus(id, { ...status, context: name, url }, place).catch(asFailure);
    if (error instanceof RequestError) refused.set(name, error);
  };
  const write = async (warning: string): Promise<ForgeComment | undefined> =>
    pullRequest === undefined || text === undefined || job.isMergeGroup
      ? undefined
      : forge.putComment(pullRequest.number, jsonDigest([job.directory]), warning + text);

  // On GitLab, a pipeline is green until its pending statuses exist.
  for (const status of statuses) if (status.state !== "success") await set(status);
  const successes = statuses.filter(({ state }) => state === "success");
  const lacksStatus = job.reportError?.reasons?.some(({ code }) => code === "status-not-set") === true;
  // A retry keeps the warning until the successes are set.
  const earlier = successes.length > 0 && lacksStatus ? job.reportError : undefined;
  const shown = warningOf(earlier ?? statusFailure(refused)?.body);
  const comment = await write(shown).catch(asFailure);
  if (comment instanceof RequestError) {
    for (const status of successes) if (status.check !== "plan") await set(status);
    throw comment;
  }
  if (comment !== undefined) await onShown?.(comment);
  for (const status of successes) await set(status, comment?.url);
  const failure = statusFailure(refused);
  if (warningOf(failure?.body) !== shown) await write(warningOf(failure?.body));
  if (failure !== undefined) throw failure;
  return comment?.url;
}

function asFailure(error: unknown): RequestError {
  if (error instanceof RequestError) return error;
  throw error;
}

function statusFailure(refused: ReadonlyMap<string, RequestError>): RequestError | undefined {
  const [first] = refused.values();
  if (first === undefined) return undefined;
  const reasons = [...refused].map(
    ([name, { body }]): Reason => ({
      code: "status-not-set",
      subject: { kind: "status", name },
      message: body.message,
      remedy: body.remedy,
    }),
  );
  const message = `could not set the status ${[...refused.keys()].join(", ")}: ${first.message}`;
  return new RequestError(first.status, { ...first.body, message, reasons });
}

function warningOf(problem: ApiErrorBody | undefined): string {
  if (problem === undefined) return "";
  const lines = [problem.message.slice(0, 1200), ...(problem.remedy === undefined ? [] : [`try: ${problem.remedy}`])];
  return `**Warning: a status of this commit is missing or out of date.**\n\n${markdownCode("text", lines).join("\n")}\n\n`;
}

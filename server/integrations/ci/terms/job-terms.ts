/** Adds the terms of a pull request to the options of its job, as far as the repository and the job allow. */
import { withStateOptions } from "../../../../analysis/health/state-options.ts";
import type { CiContent } from "../../../../contract/api/ci/requests.ts";
import { DEFAULT_TERMS, type TermName, termName } from "../../../../contract/api/ci/terms.ts";
import type { Diagnostic } from "../../../../model/diagnostic.ts";
import type { FieldPath } from "../../../../model/document-fields.ts";
import { OLDEST_START_DAYS, isOldStart, windowText } from "../../../../plan/approval/approval-window.ts";
import { findDevices } from "../../../inventory/devices/find-device.ts";
import type { PullRequest } from "../../../base/forges/forge.ts";
import { RequestError } from "../../../base/request-error.ts";
import { jsonDigest } from "../../../base/json-digest.ts";
import type { CiContext } from "../ci-context.ts";
import { type CiJob, pullKey } from "../ci-log.ts";
import { type Terms, readTerms, termProblem } from "./read-terms.ts";
import { timestampText } from "../../../../plan/text/time-text.ts";

type Options = CiContent["options"];

/** The options to plan with, and what the job keeps of the terms. Error: `ci-terms`. */
export async function jobTerms(
  context: CiContext,
  job: CiJob,
  own: Options,
  pull: PullRequest | undefined,
): Promise<{ readonly options: Options; readonly terms: CiJob["terms"] }> {
  const read = readTerms(pull?.description, context.timeZone);
  if (read.kind === "error") throw refusal(read.diagnostics);
  const terms = read.value;
  if (terms === undefined) return { options: own, terms: undefined };
  const options = mergedOptions(context, own, terms);
  const problems = [
    ...statedNames(terms).flatMap((name) => forbidden(context, own, terms, name)),
    ...(await unusable(context, terms, options)),
    // After the merge, the plan is still made, so that an approver can give it another window.
    ...(job.kind === "plan" ? ended(context, job, terms) : []),
  ];
  if (problems.length > 0) throw refusal(problems);
  return { options, terms: { digest: terms.digest, window: terms.window, lines: termLines(terms, context.timeZone) } };
}

/** Whether the description no longer has the terms that the job was planned with. */
export function hasOtherTerms(job: CiJob, { description }: PullRequest, zone: string): boolean {
  const read = readTerms(description, zone);
  return read.kind === "error" || read.value?.digest !== job.terms?.digest;
}

/** Whether a plan job of the pull request accepted these terms. The start of a long window is then no typo, however old. */
export function wasPreviewed(jobs: readonly CiJob[], job: CiJob, digest: string): boolean {
  return jobs.some((each) => each.kind === "plan" && each.terms?.digest === digest && pullKey(each) === pullKey(job));
}

/** The digest of a job's files, options and terms. */
export function inputDigest(content: object, terms: CiJob["terms"]): string {
  return jsonDigest({ ...content, terms: terms?.digest });
}

function refusal(diagnostics: readonly Diagnostic[]): RequestError {
  return new RequestError(400, {
    code: "ci-terms",
    message: "the terms in the pull request's description are refused",
    diagnostics: diagnostics.slice(0, 20),
    remedy: "correct the tenure block, then repeat the job",
  });
}

function statedNames({ stated }: Terms): readonly TermName[] {
  return termName.options.filter((name) => stated[name] !== undefined);
}

function isJobOption(name: TermName): name is Exclude<TermName, "window" | "witness" | "reportState"> {
  return name !== "window" && name !== "witness" && name !== "reportState";
}

/** Lists, such as the checks, add to those of the job. A rollout implies its policy if the description may state one. */
function mergedOptions({ settings }: CiContext, own: Options, terms: Terms): Options {
  const merged: Record<string, unknown> = { ...own };
  for (const name of statedNames(terms).filter(isJobOption)) {
    const given: unknown = own[name];
    const stated: unknown = terms.stated[name];
    merged[name] = Array.isArray(given) ? given.concat(stated) : stated;
  }
  if (terms.stated.rollout !== undefined && (settings.terms ?? DEFAULT_TERMS).includes("policy"))
    merged["policy"] ??= "per-device";
  const options: Options = merged;
  const checks = withStateOptions(options.checks ?? [], terms.stated);
  return checks.length === 0 ? options : { ...options, checks };
}

function forbidden({ settings }: CiContext, own: Options, terms: Terms, name: TermName): readonly Diagnostic[] {
  const refuse = (problem: string): readonly Diagnostic[] => [termProblem(terms.document, [name], problem)];
  const given = isJobOption(name) ? own[name] : undefined;
  if (given !== undefined && jsonDigest([given]) === jsonDigest([terms.stated[name]])) return [];
  if (!(settings.terms ?? DEFAULT_TERMS).includes(name))
    return refuse(`not allowed; an admin can add it to terms of repository ${settings.name} in config.yaml`);
  return given === undefined || Array.isArray(given) ? [] : refuse("the CI job sets another value; omit it here");
}

/** Planning would refuse these too, but without their place. */
async function unusable({ store }: CiContext, { stated, document }: Terms, options: Options): Promise<Diagnostic[]> {
  const problems: Diagnostic[] = [];
  const verify = async (path: FieldPath, check: Promise<unknown>): Promise<void> => {
    try {
      await check;
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      problems.push(termProblem(document, path, error.message));
    }
  };
  const { rollout, checks = [], witness } = stated;
  if (witness !== undefined) await verify(["witness"], findDevices(store, witness));
  if (typeof rollout?.canary === "object") await verify(["rollout", "canary"], findDevices(store, rollout.canary));
  if (rollout !== undefined && options.policy !== "per-device")
    problems.push(termProblem(document, ["rollout"], "needs policy: per-device"));
  if (rollout?.batchWait !== undefined && (rollout.canary ?? rollout.batchSize) === undefined)
    problems.push(termProblem(document, ["rollout", "batchWait"], "needs canary or batchSize"));
  for (const [index, { devices }] of checks.entries())
    if (devices !== undefined) await verify(["checks", index, "devices"], findDevices(store, devices));
  return problems;
}

function ended({ log, timeZone }: CiContext, job: CiJob, { window, document, digest }: Terms): readonly Diagnostic[] {
  if (window === undefined) return [];
  const now = Date.now();
  if (window.until <= now)
    return [termProblem(document, ["window", "until"], `${timestampText(window.until, timeZone)} is in the past`)];
  return !wasPreviewed(log.table.jobs, job, digest) && isOldStart(window.at, now)
    ? [termProblem(document, ["window", "from"], `is more than ${String(OLDEST_START_DAYS)} days ago`)]
    : [];
}

/** The review of the plan describes the effect of the options. */
function termLines({ stated, window }: Terms, zone: string): readonly string[] {
  const { window: written, ...options } = stated;
  const local =
    written?.zone === undefined || written.zone === zone
      ? ""
      : ` (${written.from} to ${written.until}, ${written.zone})`;
  const names = Object.keys(options);
  return [
    ...(window === undefined
      ? []
      : [`Maintenance window: ${windowText({ ...window, start: "automatic" }, zone)}${local}.`]),
    ...(names.length === 0 ? [] : [`Options from the description: ${names.join(", ")}.`]),
  ];
}

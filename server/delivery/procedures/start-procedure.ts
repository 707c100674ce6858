/** Submits a procedure: from its files, or as the refresh or revert of another. */
import type { StartedSubmission } from "../../../contract/api/common.ts";
import type { ProcedureFiles } from "../../../contract/api/plans/requests.ts";
import type { PlanPermissions } from "../../../contract/api/changes/requests.ts";
import type { SubmissionDocument } from "../../../contract/documents.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import type { ProcedureRequest, RequestedRound, RequestedStep } from "../../../contract/procedure.ts";
import {
  type PlanLink,
  type PlanOptions,
  type PlanSource,
  type Submission,
  workflowId,
} from "../../../contract/workflows.ts";
import { loadList } from "../../../graph/documents/stored-list.ts";
import { canonicalText } from "../../../graph/documents/typed-documents.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { Result } from "../../../model/diagnostic.ts";
import { durationSeconds } from "../../../services/documents/checks/check-spec.ts";
import { type ExpandedRound, type StepChange, expandProcedure } from "../../../services/procedures/expand-procedure.ts";
import { readProcedure } from "../../../services/procedures/read-procedure.ts";
import { refusePlaceholders } from "../../../services/review/placeholders.ts";
import { keptStateCheck, permissionsOf } from "../changes/start-change.ts";
import { storeEdit } from "../../base/stored/stored-edit.ts";
import { storeSubmission } from "../../base/stored/stored-submission.ts";
import { forbidden } from "../../base/identity/caller.ts";
import { submitterScope } from "../scopes/proposal-scope.ts";
import { deviceReach } from "../scopes/reach.ts";
import { scopeRefusal } from "../scopes/scope-refusal.ts";
import { startPlan } from "../plans/start-plan.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { RequestError, badRequest, conflict } from "../../base/request-error.ts";
import { readFiles } from "../../base/stored/read-files.ts";
import { remainingRequest, reverseRequest } from "./derived-requests.ts";
import { loadFinishedReads } from "./run/finished-reads.ts";
import { runStatus } from "./procedure-status.ts";
import { busyRefusal, undoneRefusal } from "./run/open-procedure.ts";
import { partnersAt } from "./run/partners.ts";
import { effectsOf, readRun } from "./run/procedure-run.ts";
import { isChange } from "./step-jobs.ts";
import { requestOf } from "../../base/stored/stored-procedure.ts";
import { newSubmission } from "../../base/new-id.ts";

const DEFAULT_REVERT_WITHIN = "4h";

interface Submitter {
  readonly actor: string;
  readonly options: PlanOptions;
  readonly follows?: PlanLink | undefined;
}

export async function submitProcedure(
  context: RequestContext,
  files: ProcedureFiles & PlanPermissions,
  actor: string,
  { commit, follows }: Pick<ProcedureRequest, "commit"> & Pick<Submitter, "follows"> = {},
): Promise<StartedSubmission> {
  const { request, options } = await readRequest(context, files);
  return startProcedure(context, { ...request, commit }, { actor, options, follows });
}

/** Previews it without opening a plan. `draftProcedure` takes the digest `request` and the result of the workflow. */
export async function draftProcedure(
  context: RequestContext,
  files: ProcedureFiles & PlanPermissions,
  actor: string,
): Promise<Readonly<Record<"submission" | "request", string>>> {
  const read = await readRequest(context, files);
  const { options } = read;
  const { request, scope, maxDevices } = await storeSource(context, read.request, { actor, options });
  const { submission, plan } = newSubmission();
  await context.temporal.start({
    workflow: "previewProcedure",
    id: workflowId.previewProcedure(plan),
    input: {
      procedure: { plan, actor, options, request },
      terms: { actor, timing: context.timing, scope, maxDevices },
    },
    reuse: "once",
  });
  return { submission, request };
}

/** All that is wrong with the files is reported before anything is stored. */
async function readRequest(
  context: RequestContext,
  { file, files, ...permissions }: ProcedureFiles & PlanPermissions,
): Promise<{ readonly request: ProcedureRequest; readonly options: PlanOptions }> {
  const document = valid(readProcedure(file.name, file.text));
  const options = procedureOptions({ comment: document.description, ...permissions }, context.timeZone);
  const inputs = { devices: await context.store.devices(), files: new Map(files.map((each) => [each.path, each])) };
  const expanded = valid(expandProcedure(document, inputs));
  for (const step of expanded[0]?.steps ?? [])
    if (step.kind === "change" && step.change.kind === "put")
      valid(refusePlaceholders(await readFiles(context.caches, step.change.files)));
  const rounds: RequestedRound[] = [];
  const idOf = new Map(inputs.devices.filter(({ state }) => state !== "removed").map(({ name, id }) => [name, id]));
  const ids = expanded.flatMap(({ device }) => idOf.get(device ?? "") ?? []);
  for (const [index, round] of expanded.entries())
    rounds.push({ ...(await storeRound(context, round, options)), partners: partnersAt(ids, index) });
  const { name, onFailure = "stop", revertWithin = DEFAULT_REVERT_WITHIN } = document;
  const revertSeconds = durationSeconds(revertWithin) ?? 0;
  const request = { format: "tenure-procedure/1", name, onFailure, revertSeconds, rounds } as const;
  return { request, options };
}

export function procedureOptions(
  permissions: PlanPermissions & Pick<PlanOptions, "window">,
  zone: string,
): PlanOptions {
  if (permissions.rollout !== undefined)
    throw badRequest("a procedure has no rollout; to change one device at a time, use each");
  if (permissions.nextCredentials !== undefined)
    throw badRequest("a procedure cannot switch Tenure's credentials; use a plan of its own");
  return {
    policy: "all-or-nothing",
    includeDrift: "leave",
    ...permissionsOf(permissions, zone),
  };
}

function valid<T>(result: Result<T>): T {
  if (result.kind === "ok") return result.value;
  const message = "the procedure is invalid; nothing was stored";
  throw new RequestError(400, { code: "Refused", message, diagnostics: result.diagnostics });
}

async function storeRound(
  context: RequestContext,
  { device, steps: expanded }: ExpandedRound<StepChange>,
  options: PlanOptions,
): Promise<RequestedRound> {
  const steps: RequestedStep[] = [];
  for (const step of expanded)
    steps.push(step.kind === "change" ? { ...step, change: await storeChange(context, step.change, options) } : step);
  return { device, steps };
}

async function storeChange(context: RequestContext, change: StepChange, options: PlanOptions): Promise<Submission> {
  if (change.kind === "put") {
    const files = change.files.map(({ name, text }) => ({ name, text }));
    const submission: SubmissionDocument = {
      format: "tenure-submission/1",
      files,
      onlyDevice: change.device,
      isStep: true,
      keepsOverrides: change.repair ? undefined : true,
    };
    return { kind: "put", document: await storeSubmission(context, submission) };
  }
  const { devices, edit } = change;
  const isStrict = edit.kind === "load" && options.unmatchedLines === undefined;
  return {
    kind: "edit",
    document: await storeEdit(context.store, devices, isStrict ? { ...edit, refusesUnmatched: true } : edit),
  };
}

/** The same request if it has not started. Otherwise its remaining steps, or the way back of all that it has done. */
export async function followProcedure(
  context: RequestContext,
  view: PlanView,
  submitter: Submitter & { readonly follows: PlanLink },
): Promise<StartedSubmission> {
  const { store } = context;
  const { plan } = view.plan;
  const request = await requestOf(store, view.plan);
  const run = await readRun(store, view);
  const options: PlanOptions = {
    ...procedureOptions(submitter.options, context.timeZone),
    ...keptStateCheck(submitter.options, submitter.follows),
    ...(submitter.follows.kind === "revert" && { stateCheck: "way-back" }),
  };
  if (run === undefined) return startProcedure(context, request, { ...submitter, options });
  const unknown = [...effectsOf(run).values()].find(({ state }) => state === "unknown");
  const isRevert = submitter.follows.kind === "revert";
  // After a refresh has finished the present round, the earlier rounds can still be reverted.
  const isRoundGone = view.state !== PlanState.applied && (await runStatus(store, run)).inEffect.length === 0;
  const busy = await busyRefusal(store, run, { ignoresFinished: isRevert && isRoundGone });
  const refusal = busy ?? (isRevert ? undefined : await undoneRefusal(store, run));
  if (refusal !== undefined) throw conflict(refusal.code, refusal.message, refusal.remedy);
  if (isRevert && unknown !== undefined)
    throw conflict(
      "wrong-state",
      `a device may hold a part of plan ${unknown.plan}`,
      `tenure plan show ${unknown.plan}`,
    );
  const gains = await loadList(store, run.progress.gains ?? []);
  const finishedReads = await loadFinishedReads(store, run.progress);
  const next = isRevert
    ? reverseRequest(request, run, { isRoundGone, finishedReads, gains })
    : remainingRequest(request, run);
  if (!next.rounds.some(({ steps }) => steps.some(isChange)))
    throw conflict(
      "wrong-state",
      `plan ${plan} has no change left to ${isRevert ? "revert" : "make"}`,
      `tenure plan show ${plan}`,
    );
  return startProcedure(context, next, { ...submitter, options });
}

async function startProcedure(
  context: RequestContext,
  request: ProcedureRequest,
  submitter: Submitter,
): Promise<StartedSubmission> {
  const { actor, options, follows } = submitter;
  return startPlan(context, { actor, options, follows, source: await storeSource(context, request, submitter) });
}

async function storeSource(
  context: RequestContext,
  request: ProcedureRequest,
  { actor, follows }: Submitter,
): Promise<Extract<PlanSource, { readonly kind: "procedure" }>> {
  const { store, transactionLimit: maxDevices } = context;
  const scope = follows?.isAutomatic ? undefined : submitterScope(store, actor);
  const refusal = scope && (await scopeRefusal(store, { actor, scope }, deviceReach(witnessesOf(request))));
  if (refusal !== undefined) throw forbidden(`a witness is out of scope: ${refusal}`);
  return { kind: "procedure", request: await storeRequest(store, request), devices: [], scope, maxDevices };
}

function witnessesOf({ rounds }: ProcedureRequest): readonly string[] {
  return rounds.flatMap(({ steps }) => steps.flatMap((step) => (step.kind === "check" ? step.witnesses : [])));
}

function storeRequest({ documents }: GraphStore, request: ProcedureRequest): Promise<string> {
  return documents.put(canonicalText(request));
}

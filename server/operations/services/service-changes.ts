import type { StartedSubmission } from "../../../contract/api/common.ts";
import type { PutServicesRequest, RemoveServiceRequest } from "../../../contract/api/services/requests.ts";
import type { ServiceView } from "../../../contract/api/services/views.ts";
import type { SubmissionDocument } from "../../../contract/documents.ts";
import { PAUSED } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import {
  type ChangeContext,
  type ChangeRequest,
  requestedRepair,
  startChange,
} from "../../delivery/changes/start-change.ts";
import { sourceOf } from "../../delivery/changes/newer-puts/newer-edits.ts";
import { deviceNames } from "../../inventory/devices/device-views.ts";
import { RequestError } from "../../base/request-error.ts";
import { readFiles } from "../../base/stored/read-files.ts";
import { findService, serviceView } from "../../intent/services/service-views.ts";
import { putCommit, uncheckedWarnings } from "../../delivery/commits/put-commit.ts";
import { localCommit, type NamedCommit } from "../../base/forges/repositories.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { storeSubmission } from "../../base/stored/stored-submission.ts";
import { refusePlaceholders } from "../../../services/review/placeholders.ts";
import type { Submission } from "../../../contract/workflows.ts";
import type { Diagnostic } from "../../../model/diagnostic.ts";

export function putServices(
  context: ChangeContext & Partial<Pick<RequestContext, "repositories">>,
  { commit, ...request }: PutServicesRequest,
  actor: string,
): Promise<StartedSubmission> {
  const named = commit && { ...localCommit(context.repositories ?? [], commit), allowDiverged: request.allowDiverged };
  return startPut(context, request, { actor, commit: named });
}

export type PutRequest = Omit<PutServicesRequest, "commit">;

export async function startPut(
  context: ChangeContext,
  request: PutRequest,
  { commit, ...start }: Omit<ChangeRequest, "change"> & { readonly commit: NamedCommit | undefined },
): Promise<StartedSubmission> {
  const { submission, change, warnings } = await storePut(context, request, commit);
  const started = await startChange(context, submission, { change, ...start });
  return warnings.length === 0 ? started : { ...started, warnings };
}

/** Syntax errors are reported at once, before anything is stored. */
export async function storePut(
  context: ChangeContext,
  {
    files,
    directories,
    prune,
    skipped,
    expect,
    fromForm,
    adopt,
    allTargets,
    repair,
    allowDiverged,
    ...change
  }: PutRequest,
  named: NamedCommit | undefined,
): Promise<Pick<ChangeRequest, "change"> & { readonly submission: Submission; readonly warnings: Diagnostic[] }> {
  const read = refusePlaceholders(await readFiles(context.caches, files));
  if (read.kind === "error") {
    const message = "the submission is invalid; nothing was written";
    throw new RequestError(400, { code: "Refused", message, diagnostics: read.diagnostics });
  }
  const submission: SubmissionDocument = {
    format: "tenure-submission/1",
    files,
    directories,
    prune,
    skipped,
    expect,
    isUnfiled: fromForm === true || undefined,
    repair: requestedRepair(repair ?? (directories === undefined ? undefined : false), allTargets),
    keepsOverrides: (repair === undefined && directories === undefined && allTargets !== true) || undefined,
    allTargets: change.includeDrift === "include" || allTargets,
  };
  const content = {
    directories: directories ?? [],
    services: read.value.instances.map(({ name }) => name),
    definitions: read.value.definitions.map(({ name }) => name),
  };
  const commit = named && (await putCommit(context.store, named, content));
  // A form, an agent or a script edits the stored document. A preview must work before the files are committed.
  const isOnDisk = directories !== undefined || files.some((file) => sourceOf(submission, file) !== "edit");
  const isUncommitted = !named && isOnDisk && allowDiverged !== true && change.mode !== "preview";
  const unchecked = named || isUncommitted ? [] : await uncheckedWarnings(context.store, content);
  const document = await storeSubmission(context, submission);
  return {
    submission: {
      kind: "put",
      document,
      ...(adopt === true && { adopt }),
      ...(commit && { commit }),
      ...(isUncommitted && { isUncommitted }),
    },
    change,
    warnings: [...read.warnings, ...unchecked],
  };
}

export async function removeService(
  context: ChangeContext,
  service: string,
  { keep, ...change }: RemoveServiceRequest,
  actor: string,
): Promise<StartedSubmission> {
  await findService(context.store, service);
  return startChange(context, { kind: "remove", service, ...(keep === true && { keep }) }, { change, actor });
}

/** A pause is a condition, not a revision: it does not change the desired configuration. */
export async function setPaused(store: GraphStore, name: string, paused: boolean, actor: string): Promise<ServiceView> {
  const service = await findService(store, name);
  if (service.paused !== paused) {
    await store.recordCondition({
      subject: { kind: "service", name },
      type: PAUSED,
      status: paused ? "true" : "false",
      reason: "Asked",
      message: `${paused ? "paused" : "resumed"} by ${actor}`,
      path: undefined,
      revision: undefined,
      observation: undefined,
    });
  }
  return serviceView({ ...service, paused }, await deviceNames(store), true);
}

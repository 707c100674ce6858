/** Commits a revision body, together with the nodes that devices created themselves. */
import type { GraphActivities } from "../../../contract/activities.ts";
import type { CommitRequest, CommitResult } from "../../../contract/activities/transaction.ts";
import type { AdoptedDocument } from "../../../contract/documents.ts";
import { isStoreError } from "../../../graph/store-error.ts";
import type { Item } from "../../../model/item.ts";
import { isAtOrBelow, isWithin } from "../../../model/path.ts";
import type { RevisionBody, Setter } from "../../../services/desired-state.ts";
import { adoptableItems } from "../../inventory/devices/import/adoptable-items.ts";
import { readFormat } from "../../../graph/documents/typed-documents.ts";
import { inGroups } from "../../base/in-groups.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { staleBecause, admitPrepared } from "../plans/guards.ts";
import { learnFromRevision } from "../../inventory/devices/import/imported-changes.ts";
import { commitOf, recordApplied } from "../../base/stored/origins.ts";
import { planContents, unlessPruned } from "../../base/stored/stored-plan.ts";
import { storedSubmission } from "../../base/stored/stored-submission.ts";
import { recordFiles } from "../commits/record-files.ts";
import { changedDevices } from "../../inventory/transactions/unfinished-plans.ts";
import { commitWritten } from "./commit-written.ts";
import { recordDroppedWaits } from "../plans/lifecycle/waiting-writes.ts";
import { objections } from "../plans/objections.ts";
import { presentBody } from "../../inventory/dialects/present-body.ts";
import { recordSingleFiles } from "../commits/single-files.ts";
import { leftOutBy } from "../commits/separate/footprint.ts";
import { recordSeparate } from "../commits/separate/separate-commits.ts";
import { endSeparate } from "../commits/separate/ended-commits.ts";
import { emptyBody } from "../../base/stored/empty-body.ts";

export function revisionSteps(context: ServerContext): Pick<GraphActivities, "commitRevision"> {
  return {
    commitRevision: (request) => commitBody(context, request),
  };
}

interface BodyCommit extends CommitRequest {
  /** A transaction has written the change to its devices. */
  readonly isWritten?: true;
}

export async function commitBody(context: ServerContext, request: BodyCommit): Promise<CommitResult> {
  const body = request.body === undefined ? emptyBody : await presentBody(context, request.body);
  const { cause } = request;
  const record = cause.kind === "change" ? (await context.store.plan(cause.plan))?.plan : undefined;
  const { submission } = record?.direction === "change" ? await planContents(context.store, record) : request;
  const commit = commitOf(submission) ?? request.commit;
  if (cause.kind === "record") {
    await admitPrepared(context, { body: request.body, sections: [], anyDevice: body.devices[0]?.device });
    // A plan has this check in its preflight. Here its devices may be written already.
    const isRepeat = (await context.store.answerTo("revision", request.key)) !== undefined;
    const reasons = isRepeat ? [] : await staleBecause(context, { body, commit });
    if (reasons.length > 0) return { kind: "stale", ...objections(reasons) };
  }
  const adopted = await Promise.all(
    (request.adopted ?? []).map((digest) => readFormat<AdoptedDocument>(context.read, digest, "tenure-adopted/1")),
  );
  const plan = "plan" in cause ? cause.plan : "";
  const fitting = await inGroups(adopted, (each) => fittingPart(context, body, each));
  const whole = withAdopted(body, fitting, { kind: "adopted", plan });
  // Desired state and its history must be readable without the secrets key.
  const documents = [request.body ?? [], body.definitions.map(({ document }) => document)].flat();
  for (const digest of documents) await context.store.documents.storeInClear(digest);
  const leftOut = commit === undefined ? [] : await leftOutBy(context.store, record?.proposal ?? request.proposal);
  await recordSeparate(context.store, leftOut);
  try {
    const entry = {
      body: whole,
      key: request.key,
      actor: request.actor,
      cause: { ...cause, ...(commit && { commit: commit.link }), ...(await requestOf(context, submission)) },
    };
    const { revision } = await (request.isWritten
      ? commitWritten(context.store, entry)
      : context.store.commitRevision(entry));
    const isUndo = submission?.kind === "revert" || submission?.kind === "rollback";
    await recordDroppedWaits(context.store, { body, revision, isUndo });
    if (commit !== undefined) await recordApplied(context.store, commit, revision);
    const unsent = cause.kind === "record" ? { revision, devices: changedDevices(body) } : undefined;
    await recordFiles(context, submission, { unsent, leftOut });
    if (commit !== undefined) await endSeparate(context, commit, leftOut);
    await recordSingleFiles(context, submission);
    await learnFromRevision(context, whole);
    return { kind: "committed", revision };
  } catch (error) {
    if (isStoreError(error, "stale-basis"))
      return { kind: "stale", ...objections([{ code: "stale", message: error.message }]) };
    throw error;
  }
}

/** It is part of the cause, because a recorded change has no plan, and a plan is pruned before its revision. */
async function requestOf({ store }: ServerContext, submission: CommitRequest["submission"]): Promise<object> {
  if (submission?.kind === "rollback" || submission?.kind === "revert") return { request: submission.kind };
  if (submission?.kind !== "put") return {};
  const document = await unlessPruned(storedSubmission(store, submission.document));
  const hasNoFile = document?.format === "tenure-submission/1" && document.files.length === 0;
  return hasNoFile && document.portEdit === undefined ? { request: "refresh" } : {};
}

/** Adopted nodes must not make the desired configuration invalid. */
async function fittingPart(
  context: ServerContext,
  body: RevisionBody,
  adopted: AdoptedDocument,
): Promise<AdoptedDocument> {
  const desired = await context.store.desiredDevice(adopted.device);
  if (desired === undefined) return { ...adopted, items: [] };
  const writes = body.devices.find(({ device }) => device === adopted.device);
  const removed = new Set(writes?.remove);
  const paths = new Set([...desired.items.keys()].filter((path) => !isWithin(path, removed)));
  for (const { item } of writes?.put ?? []) paths.add(item.path);
  const schema = await context.schemaOf(writes?.moduleSet ?? desired.moduleSet);
  return { ...adopted, items: adoptableItems(schema, paths, adopted.items) };
}

/** Adopted nodes have no owner. The body's own writes take precedence. */
function withAdopted(body: RevisionBody, adopted: readonly AdoptedDocument[], setBy: Setter): RevisionBody {
  if (adopted.length === 0) return body;
  const devices = new Map(body.devices.map((writes) => [writes.device, writes]));
  for (const { device, items } of adopted) {
    const writes = devices.get(device) ?? {
      device,
      moduleSet: undefined,
      put: [],
      remove: [],
      putLinks: [],
      removeLinks: [],
    };
    const own = new Set(writes.put.map((put) => put.item.path));
    // A subtree that the body removes and the device created again is drift.
    const isOpen = ({ path }: Item): boolean =>
      !own.has(path) && !writes.remove.some((removed) => isAtOrBelow(path, removed));
    const put = items.filter(isOpen).map((item) => ({ item, setBy, retained: false }));
    devices.set(device, {
      ...writes,
      put: [...writes.put, ...put].sort((a, b) => (a.item.path < b.item.path ? -1 : 1)),
    });
  }
  return { ...body, devices: [...devices.values()].sort((a, b) => (a.device < b.device ? -1 : 1)) };
}

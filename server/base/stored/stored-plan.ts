/** Facts about a stored plan that both the API and the activities read. */
import type { Neighborhood } from "../../../analysis/health/neighborhood.ts";
import type { StorePlanRequest } from "../../../contract/activities/plan.ts";
import { type ApprovalWindow, commonWindow } from "../../../plan/approval/approval-window.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { isLostDocument } from "../../../graph/store-error.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { sharedDocument } from "../../../graph/documents/shared-documents.ts";
import type { RevisionBody } from "../../../services/desired-state.ts";
import type { PutCommit } from "../../../contract/commit.ts";
import type { HeaderNotes } from "../../../plan/review/header-notes.ts";
import type { ProcedureCommit, ProcedureRequest } from "../../../contract/procedure.ts";
import type { UnreadChanges } from "./notices/unread-changes.ts";
import type { ListedRoutes } from "../../../contract/planned-devices.ts";
import { PlanState } from "../../../contract/plan-state.ts";

/** The request and its sections. The plan's digest does not cover them. */
export interface PlanContents extends Pick<StorePlanRequest, "unreachable" | "paths" | "options" | "submission"> {
  readonly format: "tenure-plan-contents/1";
  /** A procedure has those of all its steps, so a device may have several. `isTemporary`: of a drain or its revert. */
  readonly sections: readonly (StorePlanRequest["sections"][number] & { readonly isTemporary?: true })[];
  /** Of a procedure: the digest of its ProcedureRequest. */
  readonly request?: string;
  /** Releases up to 0.30 kept these out of some headers. */
  readonly notes?: HeaderNotes;
  /** Present if a device was not read. Releases up to 0.26 omit it. */
  readonly unreadChanges?: UnreadChanges;
  /** The sections for which the affected routes were listed. A procedure has them in its previews. */
  readonly routes?: readonly ListedRoutes[];
  /** Of the devices whose state is checked. The header has what the approver needs of it. */
  readonly neighborhood?: Neighborhood;
  /** About the routes at the time of planning. They are shown, and not approved. */
  readonly routeWarnings?: readonly string[];
}

export function planContents(store: GraphStore, { contents }: Pick<PlanRecord, "contents">): Promise<PlanContents> {
  return sharedDocument((digest) => store.documents.getText(digest), contents);
}

/** Undefined for a plan without contents, such as the draft of an earlier release. */
export async function keptContents(store: GraphStore, contents: string | undefined): Promise<PlanContents | undefined> {
  return contents === undefined ? undefined : unlessPruned(planContents(store, { contents }));
}

export async function storedRouteWarnings(store: GraphStore, contents: string | undefined): Promise<readonly string[]> {
  return (await keptContents(store, contents))?.routeWarnings ?? [];
}

/** The sections whose operations are sent to a device. */
export async function writtenSections(store: GraphStore, plan: PlanRecord): Promise<PlanContents["sections"]> {
  if (plan.direction === "accept" || plan.direction === "export") return [];
  return (await planContents(store, plan)).sections.filter(({ operations }) => operations > 0);
}

/** The contents with the revision body. Undefined for the goal file of a host, which has neither. */
export async function planParts(
  store: GraphStore,
  plan: PlanRecord,
): Promise<(PlanContents & { readonly body: RevisionBody | undefined }) | undefined> {
  if (plan.direction === "export") return undefined;
  return { ...(await planContents(store, plan)), body: await revisionBody(store, plan.body) };
}

export async function revisionBody(store: GraphStore, digest: string | undefined): Promise<RevisionBody | undefined> {
  return digest === undefined ? undefined : sharedDocument((each) => store.documents.getText(each), digest);
}

/** For a read of documents that may have been pruned. */
export function unlessPruned<T>(reading: Promise<T>): Promise<T | undefined> {
  return reading.catch((error: unknown) => {
    if (isLostDocument(error)) return undefined;
    throw error;
  });
}

export async function planWindow(store: GraphStore, plan: string): Promise<ApprovalWindow> {
  return commonWindow((await store.approvals(plan)).filter((entry) => entry.kind === "approval"));
}

/** Held by the gate, and by no approver. */
export async function isDeferred(store: GraphStore, { plan, state }: PlanView): Promise<boolean> {
  if (state !== PlanState.held) return false;
  return (await store.approvals(plan.plan)).every((each) => each.kind !== "approval" || each.hold === "start");
}

/** The plan's revision, if it has been committed. */
export async function committedRevision(store: GraphStore, { plan, latest }: PlanView): Promise<number | undefined> {
  if (plan.body === undefined) return undefined;
  const revision = await store.answerTo("revision", `plan/${plan.plan}/revision`);
  return revision === undefined ? latest.revision : Number(revision);
}

export async function appliedDevices(store: GraphStore, plan: string): Promise<ReadonlySet<string>> {
  const outcomes = await store.outcomes(plan);
  return new Set(outcomes.filter(({ outcome }) => outcome.kind === "applied").map(({ device }) => device));
}

/** Devices hold the change and desired state does not, for example after a loss of stored data. */
export async function isOnlyOnDevices(store: GraphStore, view: PlanView): Promise<boolean> {
  const { plan, body, operations } = view.plan;
  if (body === undefined || operations === 0 || (await committedRevision(store, view)) !== undefined) return false;
  return (await appliedDevices(store, plan)).size > 0;
}

/** The plan whose request this one repeats, through any number of refreshes. */
async function firstPlan(store: GraphStore, plan: PlanRecord): Promise<PlanRecord> {
  return (await store.planIndex()).refreshed(plan).at(-1)?.plan ?? plan;
}

/** The original requester. */
export async function firstAuthor(store: GraphStore, plan: PlanRecord): Promise<string> {
  return (await firstPlan(store, plan)).author;
}

/** Whether `plan revert` created this plan, or a plan that it refreshes. */
export async function isRevertPlan(store: GraphStore, plan: PlanRecord): Promise<boolean> {
  return (await firstPlan(store, plan)).followsAs === "revert";
}

/** The id of the plan that it reverts. Undefined unless it is a revert, or a step that undoes another. */
export async function revertedPlan(store: GraphStore, plan: PlanRecord): Promise<string | undefined> {
  const submission = plan.step && (await planContents(store, plan)).submission;
  if (submission?.kind === "revert") return submission.plan;
  const { follows, followsAs } = await firstPlan(store, plan);
  return followsAs === "revert" ? follows : undefined;
}

/** The commit that the plan's put named. */
export async function planCommit(store: GraphStore, plan: PlanRecord | undefined): Promise<PutCommit | undefined> {
  const contents = plan?.direction === "change" ? await planContents(store, plan) : undefined;
  return contents?.submission?.kind === "put" ? contents.submission.commit : undefined;
}

/** The commit of the plan's put, or of the procedure that it is or belongs to. */
export async function sourceCommit(store: GraphStore, plan: PlanRecord): Promise<ProcedureCommit | undefined> {
  const procedure = plan.step === undefined ? plan : (await store.plan(plan.step.procedure))?.plan;
  if (procedure?.isProcedure !== true) return planCommit(store, plan);
  const { request = "" } = await planContents(store, procedure);
  return (await sharedDocument<ProcedureRequest>((digest) => store.documents.getText(digest), request)).commit;
}

/** The commit that names the plan's authors: its own, or that of the plan that it refreshes. */
export async function authoredCommit(store: GraphStore, plan: PlanRecord): Promise<ProcedureCommit | undefined> {
  const commit = await sourceCommit(store, plan);
  if (commit?.authors !== undefined) return commit;
  const [earlier] = (await store.planIndex()).refreshed(plan);
  return earlier && authoredCommit(store, earlier.plan);
}

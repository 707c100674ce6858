/** A plan's title, devices and services. They derive from its documents, so plans of every release have them. */
import type { RevisionCause } from "../../../contract/activities/transaction.ts";
import type { Submission } from "../../../contract/workflows.ts";
import { isStoreError } from "../../../graph/store-error.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import { requester } from "../../../contract/attribution.ts";
import { type PlanContents, planContents, sourceCommit, unlessPruned } from "./stored-plan.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { PlanHeader } from "../../../plan/documents/plan-document.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import { defaultTitle, editTitle, revertTitle } from "../../../plan/review/plan-title.ts";
import { readHeader, readSection } from "./plan-document.ts";
import type { CacheContext, CacheKind } from "../caches.ts";
import type { PutCommit } from "../../../contract/commit.ts";
import { commitOf } from "./origins.ts";
import { fileOf } from "../../../services/edits/edit.ts";
import { inGroups } from "../in-groups.ts";
import { submittedEdit } from "./stored-edit.ts";
import { changeSteps } from "../../../plan/procedure/steps.ts";

export interface PlanSubject {
  readonly title: string;
  readonly comment?: string | undefined;
  readonly commit?: PutCommit | undefined;
  readonly reverts?: string | undefined;
  readonly requestedBy?: string | undefined;
  readonly devices: readonly string[];
  readonly services: readonly string[];
  readonly window?: PlanHeader["window"];
}

const SUBJECTS: CacheKind<PlanSubject> = {
  name: "plan-subjects",
  bytes: ({ devices, services }) => 1000 + 50 * (devices.length + services.length),
};

/** A plan whose documents are pruned or damaged is still listed. */
export async function planSubject(context: CacheContext, plan: PlanRecord): Promise<PlanSubject> {
  try {
    return await storedSubject(context, plan);
  } catch (error) {
    if (isStoreError(error) && error.code.startsWith("document-"))
      return { title: plan.direction, devices: [], services: [] };
    throw error;
  }
}

/** Errors: `document-missing`, `document-damaged`. */
export function storedSubject({ store, caches }: CacheContext, plan: PlanRecord): Promise<PlanSubject> {
  return caches.load(SUBJECTS, plan.digest + plan.contents, () => readSubject({ store, caches }, plan));
}

async function readSubject(context: CacheContext, plan: PlanRecord): Promise<PlanSubject> {
  const { store } = context;
  const header = await readHeader(store, plan.digest);
  const { options, submission, notes, sections } = plan.direction === "export" ? {} : await planContents(store, plan);
  const headers = await changeHeaders(store, header);
  const devices = headers.flatMap((each) => [
    ...Object.keys(each.sections),
    ...(each.unread ?? []),
    ...(each.decommissioned ?? []),
  ]);
  const services = headers.flatMap((each) => [...(each.instances ?? []), ...(each.affected ?? [])]);
  return {
    title:
      options?.title ??
      (await submissionTitle(context, header, submission, sections)) ??
      defaultTitle({ ...header, ...notes }),
    comment: options?.comment,
    commit: commitOf(submission),
    reverts: submission?.kind === "revert" ? submission.plan : undefined,
    requestedBy: await requesterOf(store, plan),
    devices: [...new Set(devices)].sort(compareNames),
    services: [...new Set(services.map(({ service }) => service))],
    window: header.window,
  };
}

/** The header itself, or those of the steps of a procedure. */
async function changeHeaders(store: GraphStore, header: PlanHeader): Promise<readonly PlanHeader[]> {
  if (header.procedure === undefined) return [header];
  const headers: PlanHeader[] = [];
  for (const { plan } of changeSteps(header.procedure)) headers.push(await readHeader(store, plan));
  return headers;
}

/** The plan of a late device has no commit. It sends the change of the plan that it follows. */
async function requesterOf(store: GraphStore, plan: PlanRecord): Promise<string | undefined> {
  const followed = plan.lateDevice === undefined ? undefined : await store.plan(plan.follows ?? "");
  if (followed !== undefined) return unlessPruned(requesterOf(store, followed.plan));
  const commit = await sourceCommit(store, plan);
  return requester(commit?.link, commit?.authors);
}

async function submissionTitle(
  context: CacheContext,
  { sections }: PlanHeader,
  submission: Submission | undefined,
  planned: PlanContents["sections"] = [],
): Promise<string | undefined> {
  if (submission?.kind === "rollback") return `roll back to revision ${submission.to}`;
  if (submission?.kind === "revert") return revertTitle(submission.plan, await titleOf(context, submission.plan));
  const [section] = Object.values(sections);
  if (submission?.kind !== "edit" || section === undefined) return undefined;
  const titled = (await sectionOfEachFile(context.store, submission, planned)) ?? [section];
  const read = await inGroups(titled, async (each) => (await readSection(context.store, each)).operations);
  return editTitle(read.flat());
}

/** Of a load with several files: for each file, the section of one device that it changes. */
async function sectionOfEachFile(
  store: GraphStore,
  submission: Submission,
  planned: PlanContents["sections"],
): Promise<readonly string[] | undefined> {
  const edit = planned.length > 1 ? await submittedEdit(store, submission) : undefined;
  if (edit?.kind !== "load" || edit.also === undefined) return undefined;
  const written = planned.filter(({ operations }) => operations > 0);
  const byFile = Map.groupBy(written, ({ device }) => fileOf(edit, device));
  return [...byFile.values()].flatMap(([first]) => first?.section ?? []);
}

async function titleOf(context: CacheContext, plan: string): Promise<string | undefined> {
  const view = await context.store.plan(plan);
  return view && (await planSubject(context, view.plan)).title;
}

/** The title and comment behind a revision. */
export async function revisionReason(
  context: CacheContext,
  cause: RevisionCause | undefined,
): Promise<string | undefined> {
  const { store } = context;
  const view = cause !== undefined && "plan" in cause ? await store.plan(cause.plan) : undefined;
  const given = cause?.kind === "record" ? cause : view && (await planSubject(context, view.plan));
  return [given?.title, given?.comment].filter((text) => text !== undefined).join(": ") || undefined;
}

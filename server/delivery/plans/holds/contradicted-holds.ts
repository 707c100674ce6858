/** The open held plans that a put contradicts. A revert must stop such a plan, or be refused. */
import type { PutCommit } from "../../../../contract/commit.ts";
import type { Reason } from "../../../../plan/review/reason.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import type { CacheContext } from "../../../base/caches.ts";
import { readableSubmission } from "../../../base/stored/stored-submission.ts";
import { type ContradictedDocuments, contradictedDocuments } from "../../commits/contradicted-documents.ts";
import { descendsFrom } from "../../../base/stored/origins.ts";
import { type Submitter, actsWithoutApproval, supersededText } from "../../commits/superseded.ts";
import { readFiled } from "../../commits/record-files.ts";
import { refusedBecause } from "../../../base/refused-error.ts";
import type { PlannedChange } from "../pending-change.ts";
import { planFootprint } from "../plan-footprint.ts";
import { planCommit, unlessPruned } from "../../../base/stored/stored-plan.ts";
import { type Hold, holdText, openHolds } from "./holds.ts";
import type { ZoneContext } from "../../../inventory/server-context.ts";

export interface Put {
  readonly document: string;
  readonly commit?: PutCommit | undefined;
}

interface ContradictedHold extends Hold, ContradictedDocuments {
  readonly heldFor: string;
  /** The put's commit descends from the held one. */
  readonly isAncestor: boolean;
  /** The put's plan supersedes the held one. */
  readonly isSuperseded: boolean;
}

export async function contradictedHolds(
  context: CacheContext & ZoneContext,
  { document, commit }: Put,
  submitter: Submitter,
): Promise<readonly ContradictedHold[]> {
  const { store } = context;
  const maySupersede = actsWithoutApproval(store, submitter);
  const isWholeCommit = commit !== undefined && commit.origins.length > 0;
  const found: ContradictedHold[] = [];
  for (const hold of await holdsOnDocuments(context, document)) {
    if (supersededText(store, hold.view) !== undefined) continue;
    const held = await unlessPruned(planCommit(store, hold.view.plan));
    // A whole commit supersedes the plan of an earlier one, or waits for it.
    if (maySupersede && isWholeCommit && held !== undefined) continue;
    const documents = await contradictedDocuments(context, hold.view.plan, document);
    if (documents.differing.length === 0) continue;
    const isAncestor = commit !== undefined && held !== undefined && (await descendsFrom(store, commit, held));
    const isSuperseded = maySupersede && isAncestor && documents.reverted.length > 0;
    found.push({ ...hold, ...documents, heldFor: await holdText(context, hold), isAncestor, isSuperseded });
  }
  return found;
}

/** The open holds whose plans write a service or definition of the put. */
async function holdsOnDocuments(context: CacheContext, document: string): Promise<readonly Hold[]> {
  const open = await openHolds(context.store);
  const filed = open.length === 0 ? undefined : await readFiled(context, document);
  if (filed === undefined) return [];
  const names = [...filed.services, ...filed.definitions].map(({ name }) => name);
  const holds: Hold[] = [];
  for (const hold of open) {
    const footprint = await unlessPruned(planFootprint(context, hold.view.plan));
    if (names.some((name) => footprint?.documents.has(name))) holds.push(hold);
  }
  return holds;
}

/** Such a put would report "No changes", and the held plan would then replace its documents. */
export async function refuseIneffectiveRevert(
  context: CacheContext & ZoneContext,
  { request }: PlannedChange,
): Promise<void> {
  const { submission, body, sections, actor, options } = request;
  if (submission?.kind !== "put" || submission.commit?.unmerged === true) return;
  if (body !== undefined || sections.some(({ operations }) => operations > 0)) return;
  const reasons: Reason[] = [];
  for (const hold of await contradictedHolds(context, submission, { actor, agent: options.agent })) {
    if (hold.isSuperseded || hold.reverted.length === 0) continue;
    if (hold.isAncestor || (await namesSingleFiles(context, submission))) reasons.push(revertReason(hold));
  }
  if (reasons.length > 0) throw refusedBecause(reasons);
}

/** An unchanged document of a directory, or one that a program submits again, asks for no revert. */
async function namesSingleFiles({ store }: CacheContext, { document }: Put): Promise<boolean> {
  const { directories = [], files = [] } = (await readableSubmission(store, document)) ?? {};
  return directories.length === 0 && files.some(({ directory }) => directory !== undefined);
}

function revertReason({ view, heldFor, reverted }: ContradictedHold): Reason {
  const { plan } = view.plan;
  const remedy = `tenure plan cancel ${plan}`;
  return {
    code: "held-change",
    subject: { kind: "plan", name: plan },
    message:
      `plan ${plan} is scheduled for ${heldFor}, and will change ${namesText(reverted)}. ` +
      `This put changes nothing and cannot stop it. To stop it, run: ${remedy}`,
    remedy,
  };
}

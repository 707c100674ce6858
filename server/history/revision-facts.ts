import type { PlanRecord } from "../../graph/journal/plan-record.ts";
import { givenApprovals } from "../../graph/reads/plan-reads.ts";
import { isStoreError } from "../../graph/store-error.ts";
import type { GraphStore } from "../../graph/store.ts";
import type { RevisionFacts } from "../../plan/documents/revision-facts.ts";
import { type PlanContents, planContents } from "../plans/stored-plan.ts";

/** When and how a revision was made, by whom and why. */
export async function revisionFacts(store: GraphStore, revision: number): Promise<RevisionFacts> {
  const view = await store.revision(revision);
  if (view === undefined) return { revision };
  const { time, cause, actor } = view;
  const known = { revision, time, kind: cause.kind, author: actor };
  if (cause.kind === "record") return { ...known, comment: cause.comment ?? cause.title };
  if (!("plan" in cause)) return known;
  const { plan } = cause;
  const record = (await store.plan(plan))?.plan;
  if (record === undefined) return { ...known, plan };
  const { options, submission } = await keptContents(store, record);
  const approvals = await store.approvals(plan);
  const remarks = approvals.flatMap((each) => (each.kind === "approval" ? (each.comment ?? []) : []));
  const request = submission?.kind === "remove-definition" ? "remove" : submission?.kind;
  return {
    ...known,
    kind: cause.kind === "change" ? (request ?? "change") : cause.kind,
    plan,
    author: record.author,
    approvers: [...new Set(givenApprovals(approvals).map(({ approver }) => approver))],
    comment: options?.comment ?? options?.title ?? remarks[0],
  };
}

/** Reads each revision once. */
export async function revisionsFacts(
  store: GraphStore,
  revisions: Iterable<number>,
): Promise<ReadonlyMap<number, RevisionFacts>> {
  const facts = new Map<number, RevisionFacts>();
  for (const revision of new Set(revisions)) facts.set(revision, await revisionFacts(store, revision));
  return facts;
}

async function keptContents(store: GraphStore, plan: PlanRecord): Promise<Partial<PlanContents>> {
  try {
    return await planContents(store, plan);
  } catch (error) {
    if (isStoreError(error) && error.code.startsWith("document-")) return {};
    throw error;
  }
}

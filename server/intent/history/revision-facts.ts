import { approverNames } from "../../../graph/reads/plan-reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { RevisionFacts } from "../../../plan/documents/revision-facts.ts";
import { planContents, unlessPruned } from "../../base/stored/stored-plan.ts";

/** When and how a revision was made, by whom and why. */
export async function revisionFacts(store: GraphStore, revision: number): Promise<RevisionFacts> {
  const view = await store.revision(revision);
  if (view === undefined) return { revision };
  const { time, cause, actor } = view;
  const pull = "commit" in cause ? cause.commit?.pullRequest : undefined;
  const known = {
    revision,
    time,
    kind: ("request" in cause ? cause.request : undefined) ?? cause.kind,
    author: actor,
    ...(pull && { requestedBy: pull.author, title: pull.title }),
  };
  if (cause.kind === "record") return { ...known, comment: cause.comment ?? cause.title };
  if (!("plan" in cause)) return known;
  const { plan } = cause;
  const record = (await store.plan(plan))?.plan;
  if (record === undefined) return { ...known, plan };
  const { options, submission } = (await unlessPruned(planContents(store, record))) ?? {};
  const approvals = await store.approvals(plan);
  const remarks = approvals.flatMap((each) => (each.kind === "approval" ? (each.comment ?? []) : []));
  const request = submission?.kind === "remove-definition" ? "remove" : submission?.kind;
  return {
    ...known,
    kind: known.kind === "change" ? (request ?? "change") : known.kind,
    plan,
    author: record.author,
    ...(record.agent && { agent: record.agent }),
    approvers: approverNames(approvals),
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

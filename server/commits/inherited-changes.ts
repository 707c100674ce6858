/** Finds the changes of a commit's plan that the plan of an unapplied ancestor had already. */
import { type PutCommit, commitText } from "../../contract/commit.ts";
import { PlanState } from "../../contract/plan-state.ts";
import { canonicalJson } from "../../graph/canonical-json.ts";
import type { GraphStore } from "../../graph/store.ts";
import { appendTo } from "../../model/grouped.ts";
import type { PlannedInstance } from "../../plan/documents/plan-document.ts";
import { INHERITED, PARTLY_INHERITED, withoutMarks } from "../../plan/review/services/inherited.ts";
import { readHeader } from "../plans/plan-document.ts";
import { planCommit, unlessPruned } from "../plans/stored-plan.ts";
import { ancestorsOf, appliedTo } from "./origins.ts";

const UNWRITTEN = Object.values(PlanState).filter(
  (state) => state !== PlanState.applied && state !== PlanState.partial,
);

interface EarlierChange {
  readonly commit: PutCommit;
  readonly instance: PlannedInstance;
}

export async function withInherited(
  store: GraphStore,
  commit: PutCommit | undefined,
  instances: readonly PlannedInstance[],
): Promise<readonly PlannedInstance[]> {
  if (commit === undefined) return instances;
  const earlier = await earlierChanges(store, commit);
  return instances.map((instance) => {
    const changes = earlier.get(instance.service) ?? [];
    const same = changes.find((each) => canonicalJson(each.instance) === canonicalJson(instance));
    const source = same ?? changes[0];
    if (source === undefined) return instance;
    const mark = {
      name: same ? INHERITED : PARTLY_INHERITED,
      after: `unapplied commit ${commitText(source.commit.link)}`,
    };
    return { ...instance, fields: [...(instance.fields ?? []), mark] };
  });
}

/** By service, oldest first. */
async function earlierChanges(store: GraphStore, own: PutCommit): Promise<ReadonlyMap<string, EarlierChange[]>> {
  const ancestors = new Set(await ancestorsOf(store, own));
  ancestors.delete(own.link.id);
  const changes = new Map<string, EarlierChange[]>();
  for (const { plan } of [...(await store.plans(UNWRITTEN))].sort((a, b) => a.opened.localeCompare(b.opened))) {
    const commit = await unlessPruned(planCommit(store, plan));
    if (commit === undefined || commit.unmerged || !ancestors.has(commit.link.id)) continue;
    if (!(await unlessPruned(isUnapplied(store, commit)))) continue;
    const { instances = [] } = (await unlessPruned(readHeader(store, plan.digest))) ?? {};
    for (const instance of instances) appendTo(changes, instance.service, { commit, instance: withoutMarks(instance) });
  }
  return changes;
}

export async function isUnapplied(store: GraphStore, commit: PutCommit): Promise<boolean> {
  const ancestors = await ancestorsOf(store, commit);
  return appliedTo(store, commit.origins).every(
    (last) => last.commit !== commit.link.id && ancestors.includes(last.commit),
  );
}

/** Finds the changes of a commit's plan that the plan of an unapplied ancestor had already. */
import { type PutCommit, commitText, homeOrigins } from "../../../contract/commit.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import { appendTo } from "../../../model/grouped.ts";
import type { PlannedInstance } from "../../../plan/documents/plan-document.ts";
import { INHERITED, PARTLY_INHERITED, withoutMarks } from "../../../plan/review/services/inherited.ts";
import { readHeader } from "../../base/stored/plan-document.ts";
import { unlessPruned } from "../../base/stored/stored-plan.ts";
import { ancestorsOf, appliedTo, descendsFrom } from "../../base/stored/origins.ts";
import type { CacheContext } from "../../base/caches.ts";
import { planSubject } from "../../base/stored/plan-subject.ts";
import { plansBy } from "../../base/stored/groups/plans-by.ts";
import { UNAPPLIED_BY_COMMIT } from "../../base/stored/groups/groupings.ts";
import { isOutstanding, separateCommits } from "./separate/separate-commits.ts";

interface EarlierChange {
  readonly commit: PutCommit;
  readonly instance: PlannedInstance;
}

export async function withInherited(
  context: CacheContext,
  commit: PutCommit | undefined,
  instances: readonly PlannedInstance[],
): Promise<readonly PlannedInstance[]> {
  if (commit === undefined || instances.length === 0) return instances;
  const earlier = await earlierChanges(context, commit);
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
async function earlierChanges(context: CacheContext, own: PutCommit): Promise<ReadonlyMap<string, EarlierChange[]>> {
  const { store } = context;
  const ancestors = await ancestorsSinceApplied(context, own);
  const changes = new Map<string, EarlierChange[]>();
  if (ancestors.size === 0) return changes;
  for (const { plan, state } of (await plansBy(context, UNAPPLIED_BY_COMMIT)).of(ancestors)) {
    const { commit } = await planSubject(context, plan);
    if (commit === undefined || commit.unmerged || state === PlanState.partial) continue;
    if (!(await unlessPruned(isOutstanding(store, commit)))) continue;
    const { instances = [] } = (await unlessPruned(readHeader(store, plan.digest))) ?? {};
    for (const instance of instances) appendTo(changes, instance.service, { commit, instance: withoutMarks(instance) });
  }
  return changes;
}

/** Without the applied commits, and without their ancestors where a plan still has those, unless they are separate. */
async function ancestorsSinceApplied(context: CacheContext, own: PutCommit): Promise<ReadonlySet<string>> {
  const { store } = context;
  const ancestors = new Set(await ancestorsOf(store, own));
  ancestors.delete(own.link.id);
  for (const applied of appliedTo(store, homeOrigins(own))) {
    ancestors.delete(applied.commit);
    const cause = (await store.revision(applied.revision))?.cause;
    const view = cause !== undefined && "plan" in cause ? await store.plan(cause.plan) : undefined;
    const commit = view && (await planSubject(context, view.plan)).commit;
    if (commit?.link.id !== applied.commit) continue;
    for (const id of (await unlessPruned(ancestorsOf(store, commit))) ?? []) ancestors.delete(id);
  }
  for (const { commit } of separateCommits(store))
    if (await descendsFrom(store, own, commit)) ancestors.add(commit.link.id);
  return ancestors;
}

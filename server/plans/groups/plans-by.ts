/**
 * Finds plans by facts that only their documents hold. The first use of a grouping reads its plans; later uses read
 * those that changed. A rebuild or prune replaces the plan index, and the groups with it.
 */
import { createMutex } from "../../../graph/mutex.ts";
import { PlanGroups, type ReadonlyGroups } from "../../../graph/plans/plan-groups.ts";
import type { PlanLookup } from "../../../graph/plans/plan-index.ts";
import { type PlanView, byCreation, inCreationOrder } from "../../../graph/plans/plan-view.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import type { CacheContext } from "../../caches.ts";
import { inGroups } from "../../in-groups.ts";
import { isStoreError } from "../../../graph/store-error.ts";

export interface Grouping {
  /** Must depend only on the view and its documents. A plan with an unreadable document has no keys until that is repaired. */
  readonly keysOf: (view: PlanView, context: CacheContext) => readonly string[] | Promise<readonly string[]>;
  /** For plans with many keys: a group holds only the oldest plan that ever had its key. */
  readonly keepsOnlyOldest?: true;
}

const groupsOfIndex = new WeakMap<PlanLookup, Map<Grouping, GroupedPlans>>();

export async function plansBy(context: CacheContext, grouping: Grouping): Promise<ReadonlyGroups> {
  const index = await context.store.planIndex();
  const known = getOrCreate(groupsOfIndex, index, () => new Map<Grouping, GroupedPlans>());
  return getOrCreate(known, grouping, () => new GroupedPlans(grouping)).catchUp(context, index);
}

/** Undefined if a document cannot be read. */
export async function readKeys(
  context: CacheContext,
  { keysOf }: Grouping,
  view: PlanView,
): Promise<readonly string[] | undefined> {
  try {
    return await keysOf(view, context);
  } catch (error) {
    if (isStoreError(error) && error.code.startsWith("document-")) return undefined;
    throw error;
  }
}

class GroupedPlans {
  readonly #grouping: Grouping;
  readonly #groups = new PlanGroups();
  readonly #keysByPlan = new Map<string, readonly string[]>();
  /** One copy of each key, because thousands of plans name the same devices. */
  readonly #sharedKeys = new Map<string, string>();
  readonly #mutex = createMutex();
  #unreadable: readonly PlanView[] = [];
  #version = 0;

  constructor(grouping: Grouping) {
    this.#grouping = grouping;
  }

  catchUp(context: CacheContext, index: PlanLookup): Promise<ReadonlyGroups> {
    return this.#mutex.run(async () => {
      const { version } = index;
      const due = inCreationOrder([...this.#unreadable, ...index.changedSince(this.#version)]);
      const read = await inGroups(due, (view) => this.#read(context, view));
      this.#unreadable = due.filter((_, at) => read[at] === "unreadable");
      this.#version = version;
      return this.#groups;
    });
  }

  async #read(context: CacheContext, view: PlanView): Promise<"read" | "unreadable"> {
    const keys = await readKeys(context, this.#grouping, view);
    if (this.#grouping.keepsOnlyOldest) this.#keepIfOldest(view, keys ?? []);
    else this.#move(view, keys ?? []);
    return keys === undefined ? "unreadable" : "read";
  }

  #move(view: PlanView, keys: readonly string[]): void {
    const { plan } = view.plan;
    for (const key of this.#keysByPlan.get(plan) ?? []) this.#groups.delete(key, view);
    for (const key of keys) this.#groups.add(key, view);
    if (keys.length === 0) this.#keysByPlan.delete(plan);
    else
      this.#keysByPlan.set(
        plan,
        keys.map((key) => getOrCreate(this.#sharedKeys, key, () => key)),
      );
  }

  #keepIfOldest(view: PlanView, keys: readonly string[]): void {
    for (const key of keys) {
      const oldest = this.#groups.oldest(key);
      if (oldest !== undefined && byCreation(oldest, view) <= 0) continue;
      if (oldest !== undefined) this.#groups.delete(key, oldest);
      this.#groups.add(key, view);
    }
  }
}

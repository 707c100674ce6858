/** The groups of one grouping, kept in step with a plan index. */
import type { PlanState } from "../../../../contract/plan-state.ts";
import { digestOf } from "../../../../graph/canonical-json.ts";
import { createMutex } from "../../../../graph/mutex.ts";
import { PlanGroups, type ReadonlyGroups } from "../../../../graph/plans/plan-groups.ts";
import type { PlanLookup } from "../../../../graph/plans/plan-index.ts";
import { type PlanView, byCreation, inCreationOrder } from "../../../../graph/plans/plan-view.ts";
import { isStoreError } from "../../../../graph/store-error.ts";
import { getOrCreate } from "../../../../model/grouped.ts";
import type { CacheContext } from "../../caches.ts";
import { inGroups } from "../../in-groups.ts";
import { type PlanKeys, loadKeys, saveKeys, stampOf } from "./saved-keys.ts";

export interface Grouping {
  /** The name of the file in which its keys are saved. Absent if `keysOf` reads no document. */
  readonly savedAs?: string;
  /** Plans in other states have no keys. */
  readonly states?: readonly PlanState[];
  /** Must depend only on the view and its documents. A plan with an unreadable document has no keys until that is repaired. */
  readonly keysOf: (view: PlanView, context: CacheContext) => readonly string[] | Promise<readonly string[]>;
  /** For plans with many keys: a group holds one plan, and no older plan ever had its key. */
  readonly keepsOnlyOldest?: true;
}

/** The keys are saved whenever so many more plans have been read. */
const MAX_UNSAVED = 100;

/** Undefined if a document cannot be read. */
export async function readKeys(
  context: CacheContext,
  { states, keysOf }: Grouping,
  view: PlanView,
): Promise<readonly string[] | undefined> {
  try {
    return states?.includes(view.state) === false ? [] : await keysOf(view, context);
  } catch (error) {
    if (isStoreError(error) && error.code.startsWith("document-")) return undefined;
    throw error;
  }
}

export class GroupedPlans {
  readonly #grouping: Grouping;
  readonly #index: PlanLookup;
  readonly #groups = new PlanGroups();
  readonly #known = new Map<string, PlanKeys>();
  /** One copy of each list of keys, because thousands of plans name the same devices. */
  readonly #sharedKeys = new Map<string, readonly string[]>();
  readonly #mutex = createMutex();
  #unreadable: readonly PlanView[] = [];
  #version: number | undefined;
  #unsaved = 0;

  constructor(grouping: Grouping, index: PlanLookup) {
    this.#grouping = grouping;
    this.#index = index;
  }

  get isFilled(): boolean {
    return this.#version !== undefined;
  }

  /** The plans whose keys are unknown, oldest first. */
  get unreadable(): readonly PlanView[] {
    return this.#unreadable;
  }

  catchUp(context: CacheContext): Promise<ReadonlyGroups> {
    return this.#mutex.run(async () => {
      const { version } = this.#index;
      const changed =
        this.#version === undefined ? await this.#restore(context) : this.#index.changedSince(this.#version);
      const due = inCreationOrder([...this.#unreadable, ...changed]);
      const read = await inGroups(due, (view) => this.#read(context, view));
      this.#unreadable = due.filter((_, at) => read[at] === "unreadable");
      this.#version = version;
      this.#unsaved += due.length - this.#unreadable.length;
      if (this.#unsaved >= MAX_UNSAVED) await this.#save(context);
      return this.#groups;
    });
  }

  /** Returns the plans that have yet to be read. */
  async #restore({ store }: CacheContext): Promise<readonly PlanView[]> {
    const { savedAs, states, keepsOnlyOldest } = this.#grouping;
    const saved = savedAs === undefined ? [] : await loadKeys(store, savedAs);
    if (keepsOnlyOldest) this.#restoreOldest(saved);
    else this.#restoreUnchanged(saved);
    const plans = this.#index.classes.of(states ?? ["all"]);
    return plans.filter((view) => this.#known.get(view.plan.plan)?.stamp !== stampOf(view));
  }

  #restoreUnchanged(saved: readonly PlanKeys[]): void {
    for (const { plan, stamp, keys } of saved) {
      const view = this.#index.get(plan);
      if (view !== undefined && stampOf(view) === stamp) this.#move(view, stamp, keys);
    }
  }

  /** Any later plan may have the keys of a pruned one, so the next plan takes them. */
  #restoreOldest(saved: readonly PlanKeys[]): void {
    const pending: string[] = [];
    for (const { plan, stamp, keys } of saved) {
      for (const key of keys) pending.push(key);
      const view = this.#index.get(plan);
      if (view !== undefined) this.#keepIfOldest(view, stamp, pending.splice(0));
    }
  }

  async #save({ store }: CacheContext): Promise<void> {
    const { savedAs } = this.#grouping;
    this.#unsaved = 0;
    if (savedAs === undefined) return;
    const plans = this.#index.classes.of(["all"]).flatMap(({ plan }) => this.#known.get(plan.plan) ?? []);
    await saveKeys(store, savedAs, plans);
  }

  async #read(context: CacheContext, view: PlanView): Promise<"read" | "unreadable"> {
    const keys = await readKeys(context, this.#grouping, view);
    const stamp = keys === undefined ? "unreadable" : stampOf(view);
    if (this.#grouping.keepsOnlyOldest) this.#keepIfOldest(view, stamp, keys ?? []);
    else this.#move(view, stamp, this.#shared(keys ?? []));
    return keys === undefined ? "unreadable" : "read";
  }

  #shared(keys: readonly string[]): readonly string[] {
    return getOrCreate(this.#sharedKeys, digestOf(JSON.stringify(keys)), () => keys);
  }

  #move(view: PlanView, stamp: string, keys: readonly string[]): void {
    for (const key of this.#keysOf(view)) this.#groups.delete(key, view);
    for (const key of keys) this.#groups.add(key, view);
    this.#remember(view, stamp, keys);
  }

  #keepIfOldest(view: PlanView, stamp: string, keys: readonly string[]): void {
    const won = [...this.#keysOf(view)];
    for (const key of keys) {
      const oldest = this.#groups.oldest(key);
      if (oldest !== undefined && byCreation(oldest, view) <= 0) continue;
      if (oldest !== undefined) this.#groups.delete(key, oldest);
      this.#groups.add(key, view);
      won.push(key);
    }
    this.#remember(view, stamp, won);
  }

  #keysOf({ plan }: PlanView): readonly string[] {
    return this.#known.get(plan.plan)?.keys ?? [];
  }

  #remember({ plan: { plan }, state }: PlanView, stamp: string, keys: readonly string[]): void {
    if (keys.length === 0 && this.#grouping.states?.includes(state) === false) this.#known.delete(plan);
    else this.#known.set(plan, { plan, stamp, keys });
  }
}

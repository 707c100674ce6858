import { countBefore } from "../../model/binary-search.ts";
import { getOrCreate } from "../../model/grouped.ts";
import { type PlanView, byCreation, inCreationOrder } from "./plan-view.ts";

export type ReadonlyGroups<Key = string> = Omit<PlanGroups<Key>, "add" | "delete">;

/** Plans by key. Each group is in the order of creation. */
export class PlanGroups<Key = string> {
  readonly #groups = new Map<Key, PlanView[]>();

  /** Replaces an earlier view of the plan. */
  add(key: Key, view: PlanView): void {
    const group = getOrCreate(this.#groups, key, () => []);
    const at = countOlder(group, view);
    if (group[at]?.plan.plan === view.plan.plan) group[at] = view;
    else group.splice(at, 0, view);
  }

  delete(key: Key, view: PlanView): void {
    const group = this.#group(key);
    const at = countOlder(group, view);
    if (group[at]?.plan.plan === view.plan.plan) group.splice(at, 1);
    if (group.length === 0) this.#groups.delete(key);
  }

  /** Those that have a plan. */
  keys(): readonly Key[] {
    return [...this.#groups.keys()];
  }

  count(key: Key): number {
    return this.#group(key).length;
  }

  oldest(key: Key): PlanView | undefined {
    return this.#group(key)[0];
  }

  /** At most `count` plans, newest first. */
  newest(key: Key, count: number): readonly PlanView[] {
    return this.#group(key).slice(-count).reverse();
  }

  /** The plans that have one of the keys, oldest first. */
  of(keys: Iterable<Key>): readonly PlanView[] {
    return inCreationOrder([...keys].flatMap((key) => this.#group(key)));
  }

  /** The plans that are not older than `first`, oldest first. */
  since(key: Key, first: PlanView): readonly PlanView[] {
    const group = this.#group(key);
    return group.slice(countOlder(group, first));
  }

  /** The group may change between two steps. */
  *newestFirst(key: Key): Generator<PlanView> {
    let view = this.#group(key).at(-1);
    while (view !== undefined) {
      yield view;
      const group = this.#group(key);
      view = group[countOlder(group, view) - 1];
    }
  }

  #group(key: Key): PlanView[] {
    return this.#groups.get(key) ?? [];
  }
}

function countOlder(group: readonly PlanView[], view: PlanView): number {
  return countBefore(group, (each) => byCreation(each, view) < 0);
}

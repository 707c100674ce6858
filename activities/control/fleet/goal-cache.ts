/** Renders and stores device goals. Planning and applying ask for the same goal several times. */
import { LRUCache } from "lru-cache";
import { treeFromItems } from "../../../codec/items.ts";
import { renderGoal } from "../../../goal/device-goal.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import type { DocumentStore } from "../../../graph/documents/document-store.ts";
import type { Item } from "../../../model/item.ts";
import type { Schema } from "../../../model/schema.ts";
import { must } from "../../documents.ts";

const MAX_GOALS = 30_000;

export class GoalCache {
  readonly #documents: DocumentStore;
  /** Digests of goals by the digest of their module set and items. */
  readonly #goals = new LRUCache<string, string>({ max: MAX_GOALS });

  constructor(documents: DocumentStore) {
    this.#documents = documents;
  }

  /** A known goal is put again too, which keeps it from being pruned; a lost one is rendered again. */
  async store(moduleSet: string, schema: Schema, items: readonly Item[]): Promise<string> {
    const key = digestOf(JSON.stringify([moduleSet, items]));
    const known = this.#goals.get(key);
    const stored = known === undefined ? undefined : await this.#documents.get(known).catch(() => undefined);
    const goal = await this.#documents.put(stored ?? renderGoal(must("desired state", treeFromItems(schema, items))));
    this.#goals.set(key, goal);
    return goal;
  }
}

/** Renders and stores device goals. Planning and applying ask for the same goal several times. */
import { LRUCache } from "lru-cache";
import { treeFromItems } from "../../codec/items.ts";
import { renderGoal } from "../../goal/device-goal.ts";
import { digestOf } from "../../graph/canonical-json.ts";
import type { DocumentStore } from "../../graph/documents/document-store.ts";
import type { Item } from "../../model/item.ts";
import type { Schema } from "../../model/schema.ts";
import type { DesiredDevice } from "../../services/desired-state.ts";
import { must } from "../../graph/documents/typed-documents.ts";

const MAX_GOALS = 30_000;

export class GoalCache {
  readonly #documents: DocumentStore;
  /** Digests of goals by the digest of their module set and items. */
  readonly #goals = new LRUCache<string, string>({ max: MAX_GOALS });
  readonly #ofDevices = new WeakMap<DesiredDevice["items"], string>();

  constructor(documents: DocumentStore) {
    this.#documents = documents;
  }

  async store(moduleSet: string, schema: Schema, items: readonly Item[]): Promise<string> {
    const key = digestOf(JSON.stringify([moduleSet, items]));
    const goal =
      (await keptDocument(this.#documents, this.#goals.get(key))) ??
      (await this.#documents.put(renderGoal(must("desired state", treeFromItems(schema, items)))));
    this.#goals.set(key, goal);
    return goal;
  }

  /** The graph store returns the same items until a revision changes the device. */
  async storeDesired({ moduleSet, items }: DesiredDevice, schema: Schema): Promise<string> {
    const list = (): readonly Item[] => Array.from(items.values(), ({ item }) => item);
    const goal =
      (await keptDocument(this.#documents, this.#ofDevices.get(items))) ??
      (await this.store(moduleSet, schema, list()));
    this.#ofDevices.set(items, goal);
    return goal;
  }
}

/** Puts a known document again, which keeps it from being pruned. Undefined if it is lost. */
export async function keptDocument(documents: DocumentStore, known: string | undefined): Promise<string | undefined> {
  const stored = known === undefined ? undefined : await documents.get(known).catch(() => undefined);
  return stored && documents.put(stored);
}

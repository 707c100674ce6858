/** The desired configuration of a device as a goal document and as a tree. A change edits the tree of the stored goal. */
import { editedTree, treeFromItems } from "../../../codec/items.ts";
import { writeContent } from "../../../codec/json/content-writer.ts";
import { loadTree, storeEdited } from "../../../graph/documents/content-trees.ts";
import { type SchemaCache, must } from "../../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { Item } from "../../../model/item.ts";
import type { DataTree } from "../../../model/tree.ts";
import { type DesiredDevice, type DeviceWrites, itemsAfter } from "../../../services/desired-state.ts";
import type { CurrentGoals } from "./current-goals.ts";
import type { DesiredTrees } from "../../../services/ownership/unsent-nodes.ts";

interface PlannedGoals {
  readonly goalBefore: string;
  readonly goalAfter: string;
}

export class GoalCache {
  readonly #store: GraphStore;
  readonly #schemas: SchemaCache;
  readonly #current: CurrentGoals;
  /** The store returns the same items until a revision changes the device. */
  readonly #ofItems = new WeakMap<DesiredDevice["items"], { readonly moduleSet: string; readonly goal: string }>();

  constructor(store: GraphStore, schemas: SchemaCache, current: CurrentGoals) {
    this.#store = store;
    this.#schemas = schemas;
    this.#current = current;
  }

  /** Stores the goal, and returns its digest. */
  async goal(desired: DesiredDevice): Promise<string> {
    return (await keptDocument(this.#store.documents, await this.#known(desired))) ?? this.#render(desired);
  }

  async goalAfter(desired: DesiredDevice, writes: DeviceWrites): Promise<string> {
    const { before, after } = await this.trees(desired, writes);
    return storeEdited((text) => this.#store.documents.put(text), before, this.#text(desired, after));
  }

  /** As in a goal, a leaf of unknown origin counts as set. */
  async tree(desired: DesiredDevice): Promise<DataTree> {
    const schema = await this.#schemas.get(desired.moduleSet);
    const load = (goal: string): Promise<DataTree> =>
      loadTree((each) => this.#store.documents.getText(each), schema, goal);
    if (this.#current.inexact.has(desired.device)) return this.#whole(desired);
    const known = await this.#known(desired);
    const tree = known === undefined ? undefined : await load(known).catch(() => undefined);
    if (tree !== undefined) return tree;
    const goal = await this.#render(desired);
    return this.#current.inexact.has(desired.device) ? this.#whole(desired) : load(goal);
  }

  async trees(desired: DesiredDevice, writes: DeviceWrites): Promise<DesiredTrees> {
    const before = await this.tree(desired);
    const edited = editedTree(before, { put: writes.put.map(({ item }) => asInGoal(item)), remove: writes.remove });
    return { before, after: edited.kind === "ok" ? edited.value : await this.#whole(desired, writes) };
  }

  /** A plan has stored the goal of `after` already. It counts only if that plan started from the goal of `before`. */
  async reuse(before: DesiredDevice, after: DesiredDevice, planned: PlannedGoals): Promise<void> {
    if (before.moduleSet !== after.moduleSet || (await this.#known(before)) !== planned.goalBefore) return;
    this.#ofItems.set(after.items, { moduleSet: after.moduleSet, goal: planned.goalAfter });
  }

  async #known({ device, items, moduleSet }: DesiredDevice): Promise<string | undefined> {
    let known = this.#ofItems.get(items);
    if (known === undefined) {
      const current = await this.#current.get(device);
      if (current === undefined || (await this.#store.desiredDevice(device))?.items !== items) return undefined;
      if ((await this.#store.newestRevision({ kind: "device", id: device })) !== current.written) return undefined;
      this.#ofItems.set(items, (known = current));
    }
    return known.moduleSet === moduleSet ? known.goal : undefined;
  }

  async #render(desired: DesiredDevice): Promise<string> {
    const goal = await this.#store.documents.put(this.#text(desired, await this.#whole(desired)));
    this.#ofItems.set(desired.items, { moduleSet: desired.moduleSet, goal });
    return goal;
  }

  async #whole(desired: DesiredDevice, writes?: DeviceWrites): Promise<DataTree> {
    const schema = await this.#schemas.get(desired.moduleSet);
    return must("desired state", treeFromItems(schema, itemsAfter(desired, writes).map(asInGoal)));
  }

  #text({ device }: DesiredDevice, tree: DataTree): string {
    const { text, isExact } = writeContent(tree);
    if (!isExact) this.#current.inexact.add(device);
    return text;
  }
}

function asInGoal(item: Item): Item {
  return item.kind === "leaf" && item.origin === "unknown" ? { ...item, origin: "set" } : item;
}

/** Keeps a known document from being pruned. Undefined if it is lost. */
export async function keptDocument(
  documents: GraphStore["documents"],
  known: string | undefined,
): Promise<string | undefined> {
  return known !== undefined && (await documents.keep(known)) ? known : undefined;
}

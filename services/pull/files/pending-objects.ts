/** Finds the documents that a file has for an object although desired state does not have them there yet. */
import { selects } from "../../../model/device-selector.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import type { DiscoveryTarget } from "../../discovery/trials.ts";
import type { InstanceDocument } from "../../documents/document-types.ts";
import { objectsOf } from "../changes/document-output.ts";
import type { DataMap } from "../data/document-data.ts";
import { type PullDevice, type PullSources, documentId } from "../pull-sources.ts";
import type { Directory } from "./directory.ts";

export interface PendingObject {
  readonly document: InstanceDocument;
  readonly target: DiscoveryTarget;
}

export class PendingObjects {
  readonly #directory: Directory;
  readonly #sources: PullSources;
  /** By device name, then by `objectKey`. */
  readonly #byDevice = new Map<string, Promise<ReadonlyMap<string, InstanceDocument>>>();

  constructor(directory: Directory, sources: PullSources) {
    this.#directory = directory;
    this.#sources = sources;
  }

  /** The document of a file that has the same object on the device as `data`. */
  async find(data: DataMap, name: string): Promise<PendingObject | undefined> {
    const device = this.#sources.inventory.find((each) => each.name === name);
    if (device === undefined) return undefined;
    const objects = await getOrCreate(this.#byDevice, name, () => this.#objectsOn(device));
    const target = objects.size === 0 ? undefined : await this.#sources.goal.targetOf(device.id);
    const [key = ""] = target === undefined ? [] : await objectsOf(data, target, this.#sources);
    const document = objects.get(key);
    return document && target && { document, target };
  }

  async #objectsOn(device: PullDevice): Promise<ReadonlyMap<string, InstanceDocument>> {
    const { goal, edited, newer } = this.#sources;
    const removed = new Set(newer.filter(({ stored }) => stored === undefined).map(documentId));
    const applied = new Set(goal.services.flatMap(({ name, targets }) => (targets.includes(device.id) ? name : [])));
    const pending = this.#directory.instances.filter(
      (each) =>
        each.ownDefinition !== undefined &&
        (edited.has(documentId(each)) || !(applied.has(each.name) || removed.has(documentId(each)))) &&
        each.targets.some(({ name }) => selects(name, device)),
    );
    const objects = new Map<string, InstanceDocument>();
    const target = pending.length === 0 ? undefined : await goal.targetOf(device.id);
    if (target === undefined) return objects;
    for (const document of pending)
      for (const key of await objectsOf(this.#directory.dataOf(document), target, this.#sources))
        objects.set(key, document);
    return objects;
  }
}

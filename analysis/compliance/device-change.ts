/** One device before and after a change, read only as far as rules need it. */
import { changedItems } from "../../codec/packed-items.ts";
import { appendTo, getOrCreate } from "../../model/grouped.ts";
import type { DesiredItem } from "../../model/item.ts";
import { schemaPathOf } from "../../model/path.ts";
import type { Steps } from "../../model/steps.ts";
import type { DesiredDevice, DeviceWrites } from "../../services/desired-state.ts";
import { SortedPaths } from "../../services/ownership/sorted-paths.ts";
import { entryOf, independentList } from "../query/local-entries.ts";
import type { DeviceData, QueryModel, SchemaPaths } from "../query/subject.ts";
import { readerOf, ruleAnswer, withoutAnswer } from "./rule-answer.ts";
import type { RuleAnswer, RuleSubject } from "../../services/documents/rules/rule-types.ts";
import { portListOf, touchedPorts } from "./touched-ports.ts";

export interface Sides<T> {
  readonly before: T;
  readonly after: T;
}

export interface ChangedDevice extends Pick<DeviceData, "unmanaged" | "secretTest"> {
  readonly items: DesiredDevice["items"];
  readonly writes: DeviceWrites;
  /** The same object twice, unless the modules change. */
  readonly models: Sides<QueryModel>;
  /** The spec of its providerConfig. */
  readonly providerConfigs?: Sides<unknown>;
}

type Items = DesiredDevice["items"];

export function noWrites(device: string): DeviceWrites {
  return { device, moduleSet: undefined, put: [], remove: [], putLinks: [], removeLinks: [] };
}

export class DeviceChange {
  readonly #device: ChangedDevice;
  /** The written and removed paths, by schema path. */
  readonly #changed = new Map<string, string[]>();
  /** By the items that were read, then by subject. */
  readonly #known = new Map<Sides<Items>, Map<string, Sides<RuleAnswer>>>();
  readonly #localItems = new Map<string, Sides<Items> | undefined>();
  #whole: Sides<Items> | undefined;

  constructor(device: ChangedDevice) {
    this.#device = device;
    const { put, remove } = device.writes;
    for (const path of [...remove, ...put.map(({ item }) => item.path)])
      appendTo(this.#changed, schemaPathOf(path), path);
  }

  /** False if the subject's nodes are certain to stay the same. `dependsOn` is that of a reading before the change. */
  affects(subject: RuleSubject, dependsOn?: SchemaPaths): boolean {
    const reader = readerOf(subject, this.#device.models.after);
    if (!("read" in reader)) return false;
    const paths = dependsOn ?? reader.schemaPaths;
    return (
      this.#readsDifferently(subject) || paths === "all" || [...this.#changed.keys()].some((path) => paths.has(path))
    );
  }

  /** All nodes of the subject. */
  whole(subject: RuleSubject): Steps<Sides<RuleAnswer>> {
    const { items } = this.#device;
    return this.#answers(subject, (this.#whole ??= { before: items, after: this.#applied(items) }));
  }

  /** Only the nodes in the list entries that the change touches. Undefined if it may affect others. */
  *touched(subject: RuleSubject): Steps<Sides<RuleAnswer> | undefined> {
    const sides = this.#readsDifferently(subject) ? undefined : this.#touchedItems(subject);
    return sides && (yield* this.#answers(subject, sides));
  }

  #readsDifferently(subject: RuleSubject): boolean {
    const { models, providerConfigs } = this.#device;
    return (
      models.before !== models.after ||
      ("kind" in subject && JSON.stringify(providerConfigs?.before) !== JSON.stringify(providerConfigs?.after))
    );
  }

  *#answers(subject: RuleSubject, items: Sides<Items>): Steps<Sides<RuleAnswer>> {
    const known = getOrCreate(this.#known, items, () => new Map<string, Sides<RuleAnswer>>());
    const key = JSON.stringify(subject);
    let answers = known.get(key);
    if (answers !== undefined) return answers;
    const [before, dependsOn] = yield* this.#read(subject, "before", items.before);
    const [after] = this.affects(subject, dependsOn) ? yield* this.#read(subject, "after", items.after) : [before];
    answers = { before, after };
    known.set(key, answers);
    return answers;
  }

  *#read(subject: RuleSubject, side: keyof Sides<unknown>, items: Items): Steps<readonly [RuleAnswer, SchemaPaths]> {
    const { models, unmanaged, providerConfigs, secretTest } = this.#device;
    const reader = readerOf(subject, models[side]);
    if (!("read" in reader)) return [withoutAnswer(reader), "all"];
    const answer = yield* reader.read({ items, unmanaged, secretTest, providerConfig: providerConfigs?.[side] });
    return [ruleAnswer(answer, models[side]), answer.dependsOn ?? "all"];
  }

  #touchedItems(subject: RuleSubject): Sides<Items> | undefined {
    const model = this.#device.models.after;
    const ports = "kind" in subject ? portListOf(subject.kind, model) : undefined;
    if (ports !== undefined) return getOrCreate(this.#localItems, ports, () => this.#touchedPorts(ports));
    const reader = readerOf(subject, model);
    const list = "read" in reader ? independentList(reader, model.schema) : undefined;
    return list === undefined ? undefined : getOrCreate(this.#localItems, list, () => this.#touchedEntries(list));
  }

  #touchedPorts(ports: string): Sides<Items> | undefined {
    const isKept = touchedPorts(ports, [...this.#changed.values()].flat());
    if (isKept === undefined) return undefined;
    const before = new Map<string, DesiredItem>();
    for (const each of this.#device.items.values()) if (isKept(each.item.path)) before.set(each.item.path, each);
    return { before, after: this.#applied(before) };
  }

  /** The touched entries of a list, with their ancestors. */
  #touchedEntries(list: string): Sides<Items> {
    const { items } = this.#device;
    const inList = [...this.#changed].filter(([path]) => path === list || path.startsWith(`${list}/`));
    const entries = new Set(inList.flatMap(([, paths]) => paths.flatMap((path) => entryOf(path) ?? [])));
    const steps = list.split("/");
    const above = steps.slice(2).map((_, index) => steps.slice(0, index + 2).join("/"));
    const sorted = SortedPaths.of(items);
    const before = new Map<string, DesiredItem>();
    for (const path of [...above, ...[...entries].flatMap((entry) => [entry, ...sorted.below(entry)])]) {
      const item = items.get(path);
      if (item !== undefined) before.set(path, item);
    }
    const isKept = (path: string): boolean => above.includes(path) || entries.has(entryOf(path) ?? "");
    return { before, after: this.#applied(before, isKept) };
  }

  #applied(items: Items, isKept: (path: string) => boolean = () => true): Items {
    const { put, remove } = this.#device.writes;
    const changes = new Map<string, DesiredItem | undefined>(remove.map((path) => [path, undefined]));
    for (const each of put) if (isKept(each.item.path)) changes.set(each.item.path, { ...each, since: 0 });
    return changedItems(items, changes);
  }
}

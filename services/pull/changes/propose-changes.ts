/** Finds the changes that make the stored documents of a directory state a desired state. None is verified yet. */
import { appendTo, getOrCreate } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import type { DeviceId, ServiceState } from "../../desired-state.ts";
import { isPort, slug } from "../../discovery/file-places.ts";
import type { RestNode } from "../../discovery/findings.ts";
import { type DeviceFindings, mergeFindings } from "../../discovery/merge-findings.ts";
import { isResource } from "../../inputs/stored-text.ts";
import { resourcesOn } from "../../instance-details.ts";
import { overridesOf } from "../../overrides/overrides.ts";
import { objectKey } from "../../resources/predecessors.ts";
import {
  type DataMap,
  type Field,
  dataKey,
  isList,
  isMap,
  isSameData,
  member,
  parseFieldName,
  textMember,
  withField,
  writtenData,
} from "../data/document-data.ts";
import type { Goal, PullDevice, PullNote, PullSources } from "../pull-sources.ts";
import type { Outcome, Proposed } from "./document-change.ts";
import { withLoadedValues } from "./loaded-values.ts";
import { type DeviceReading, type Discovered, type ReadingSources, type Wording, readDevice } from "./read-device.ts";
import { combined } from "./split-targets.ts";

export interface DeviceRest {
  readonly device: string;
  readonly rest: readonly RestNode[];
}

export interface Proposals {
  readonly proposed: readonly Proposed[];
  /** By service. */
  readonly tenants: ReadonlyMap<string, string>;
  readonly rests: readonly DeviceRest[];
  readonly notes: readonly PullNote[];
}

/** `taken` has the names that a new service cannot have. */
export function proposeChanges(goal: Goal, sources: PullSources, taken: readonly string[]): Promise<Proposals> {
  return new Proposer(goal, sources, taken).run();
}

function statesAll(whole: Field, part: Field): boolean {
  if (!isMap(whole) || !isMap(part)) return isSameData(whole, part);
  return Object.keys(part).every((key) => statesAll(member(whole, key), member(part, key)));
}

class Proposer {
  readonly #goal: Goal;
  readonly #sources: PullSources & ReadingSources;
  readonly #taken: Set<string>;
  readonly #devices: ReadonlyMap<DeviceId, PullDevice>;
  /** By service, then by device. */
  readonly #wordings = new Map<string, Map<DeviceId, readonly Wording[]>>();
  /** The resource documents that further devices may join, by `objectKey`. */
  readonly #shared = new Map<string, ServiceState[]>();
  readonly #added: DeviceFindings[] = [];
  readonly #tenants = new Map<string, string>();
  readonly #rests: DeviceRest[] = [];
  readonly #notes: PullNote[] = [];

  constructor(goal: Goal, sources: PullSources, taken: readonly string[]) {
    const read = new Map<ServiceState, Promise<DataMap>>();
    const storedData = (service: ServiceState): Promise<DataMap> =>
      getOrCreate(read, service, async () => writtenData(await sources.storedText(service)));
    this.#goal = goal;
    this.#sources = { ...sources, storedData };
    this.#taken = new Set(taken);
    this.#devices = new Map(sources.inventory.map((each) => [each.id, each]));
    for (const service of goal.services.filter((each) => isResource(each) && this.#mayBeShared(each)))
      for (const object of resourcesOn(service.details, service.targets[0] ?? ""))
        if (!sources.frozen.has(service.name)) appendTo(this.#shared, objectKey(object), service);
  }

  /** Not a document that is named after its only device. */
  #mayBeShared({ name, targets }: ServiceState): boolean {
    const only = targets.length === 1 ? this.#devices.get(targets[0] ?? "") : undefined;
    return only === undefined || !`-${name}-`.includes(`-${slug(only.name)}-`);
  }

  async run(): Promise<Proposals> {
    const byDevice = new Map<DeviceId, ServiceState[]>();
    for (const service of this.#goal.services) for (const id of service.targets) appendTo(byDevice, id, service);
    for (const id of this.#sources.devices) {
      await this.#sources.breathe();
      const target = await this.#goal.targetOf(id);
      const reading = target && (await readDevice(target, byDevice.get(id) ?? [], this.#sources));
      if (target === undefined || reading === undefined) continue;
      const before = await this.#sources.before?.targetOf(id);
      const wordings = before && (await withLoadedValues(reading.wordings, { before, after: target }, this.#sources));
      await this.#collect(id, target.device, { ...reading, wordings: wordings ?? reading.wordings });
    }
    const proposed: Proposed[] = [];
    for (const service of this.#goal.services) proposed.push(...(await this.#changeOf(service)));
    proposed.push(...this.#newDocuments());
    return { proposed, tenants: this.#tenants, rests: this.#rests, notes: this.#notes };
  }

  async #collect(id: DeviceId, device: string, reading: DeviceReading): Promise<void> {
    for (const [service, wordings] of reading.wordings) this.#wordingsOf(service).set(id, wordings);
    for (const [service, tenant] of reading.tenants) this.#tenants.set(service, tenant);
    const proved: Discovered["document"][] = [];
    for (const each of reading.added) if (!(await this.#joins(id, each))) proved.push(each.document);
    this.#added.push({ device, proved, skipped: [] });
    if (reading.rest.length > 0) this.#rests.push({ device, rest: reading.rest });
    // The verification of a load names exactly what the files would lack of it.
    if (this.#sources.before === undefined) this.#notes.push(...reading.unstated);
    if (reading.obstacle !== undefined)
      this.#notes.push({ reason: "differs", subject: device, message: reading.obstacle });
  }

  #wordingsOf(service: string): Map<DeviceId, readonly Wording[]> {
    return getOrCreate(this.#wordings, service, () => new Map<DeviceId, readonly Wording[]>());
  }

  /** Adds the device to a shared document that says the same. */
  async #joins(id: DeviceId, { document, data, key }: Discovered): Promise<boolean> {
    for (const service of isPort(document) ? [] : (this.#shared.get(key) ?? [])) {
      const stored = await this.#sources.storedData(service);
      const isEqual = ["kind", "spec", "native", "layout", "notation", "for", "when"].every((field) =>
        isSameData(member(stored, field), member(data, field)),
      );
      if (!isEqual || service.targets.includes(id) || !isList(member(stored, "targets"))) continue;
      this.#wordingsOf(service.name).set(id, [stored]);
      return true;
    }
    return false;
  }

  async #changeOf(service: ServiceState): Promise<readonly Proposed[]> {
    const wordings = this.#wordings.get(service.name);
    const isOverridden = overridesOf(service).some(({ device }) => this.#sources.devices.includes(device));
    if (this.#sources.frozen.has(service.name) || (wordings === undefined && !isOverridden)) return [];
    const stored = await this.#sources.storedData(service);
    const outcomes =
      wordings === undefined ? await this.#searched(service, stored) : this.#combined(service, stored, wordings);
    const distinct = new Map(outcomes.map((each) => [dataKey([each.document ?? "", ...each.splits]), each]));
    const [best] = outcomes;
    if (best === undefined || (!isOverridden && best.splits.length === 0 && isSameData(best.document, stored)))
      return [];
    for (const split of outcomes.flatMap(({ splits }) => splits)) this.#taken.add(textMember(split, "name"));
    // Another document may now imply a value, but not own it. The stored one is then longer, and still right.
    const staysRight = !isOverridden && best.splits.length === 0 && statesAll(stored, best.document);
    const unchanged = staysRight ? [{ document: stored, splits: [] }] : [];
    return [{ service: service.name, stored, outcomes: [...distinct.values(), ...unchanged] }];
  }

  #combined(service: ServiceState, stored: DataMap, byDevice: ReadonlyMap<DeviceId, readonly Wording[]>): Outcome[] {
    const withObject = service.targets.filter((id) => resourcesOn(service.details, id).length > 0);
    const known = [...new Set([...withObject, ...byDevice.keys()])].flatMap((id) => this.#devices.get(id) ?? []);
    const devices = sortNaturally(known, ({ name }) => name);
    const overridden = new Set(overridesOf(service).map(({ device }) => device));
    return [0, 1, 2, 3].map((rank) => {
      const all = devices.map((device) => {
        const wordings = byDevice.get(device.id) ?? [stored];
        const isUnchanged = !overridden.has(device.id) && isSameData(wordings[0], stored);
        const wording = wordings[isUnchanged ? 0 : Math.min(rank, wordings.length - 1)];
        return {
          device,
          wording,
          isNew: !service.targets.includes(device.id),
          isOverridden: overridden.has(device.id),
        };
      });
      return combined(stored, all, this.#taken);
    });
  }

  async #searched(service: ServiceState, stored: DataMap): Promise<readonly Outcome[]> {
    const found = await this.#goal.searchEdits(service);
    if (found === undefined) return [];
    let document: Field = stored;
    for (const { field, value } of found.edits) {
      const data = value === undefined ? undefined : member(writtenData(`value: ${value}`), "value");
      document = withField(document, parseFieldName(field), data);
    }
    return [{ document: document as DataMap, splits: [], isPartial: found.remaining > 0 }];
  }

  #newDocuments(): readonly Proposed[] {
    const { files } = mergeFindings(this.#added, this.#taken);
    return files.flatMap(({ path, text, services }) => {
      const texts = text.split(/^---\n/mu).map((each) => each.replace(/^# =====.*\n/u, ""));
      return services.map(({ service, tenant }, at): Proposed => {
        const added = { text: texts[at] ?? "", path: path.replace(/^part-\d+\//u, ""), tenant };
        return { service, stored: undefined, added, outcomes: [{ document: writtenData(added.text), splits: [] }] };
      });
    });
  }
}

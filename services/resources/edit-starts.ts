/** The starting point of an edit: the object on the device, its previous document, and the list items that leave. */
import { getOrCreate, grouped } from "../../model/grouped.ts";
import { KINDS } from "../../resources/families.ts";
import type { Found, ModelFamily } from "../../resources/family.ts";
import { droppedItems, itemsAt, replaceableLists, valuesAt, withField } from "../../resources/lists.ts";
import { type Edit, type Resource, mapResource } from "../../resources/map-resource.ts";
import { isSameSpec } from "../../resources/mapping/whole-objects.ts";
import { type DeviceConfig, type ResourceReader, cachedReader, objectIn } from "../../resources/read-resources.ts";
import type { PreviousResource, ResourceSummary } from "../instance-details.ts";
import { objectKey, predecessorFinder, successions } from "./predecessors.ts";
import type { ExpandedResource, ResourceEdit } from "./resource-edit.ts";

export interface Start
  extends Omit<Edit, "existing" | "isRepair">,
    Pick<ResourceEdit, "before" | "unlisted" | "predecessors" | "succeeds" | "isRepair"> {
  readonly origin: NonNullable<ResourceSummary["origin"]>;
  /** By path, the nodes of the earlier list items with their fields. Those that the put does not state are deleted. */
  readonly earlierItems: ReadonlyMap<string, string>;
}

export interface StartSources {
  readonly family: ModelFamily;
  /** Before the put. */
  readonly config: DeviceConfig;
  readonly resources: readonly ExpandedResource[];
  readonly previous: ReadonlyMap<string, readonly PreviousResource[]>;
  readonly isRepaired: (service: string) => boolean;
  /** Paths of the nodes that the replaced services created, and a reader that does not see them. */
  readonly own: () => { readonly created: ReadonlySet<string>; readonly readWithout: ResourceReader };
}

/** Finds what each resource of a submission starts from. */
export class Starts {
  readonly read: ResourceReader;
  readonly #sources: StartSources;
  /** By object. Several resources may add to its lists. */
  readonly #next: ReadonlyMap<string, readonly ExpandedResource[]>;
  readonly #predecessorsOf: ReturnType<typeof predecessorFinder>;
  readonly #successions: ReadonlyMap<ExpandedResource, PreviousResource>;
  readonly #known = new Map<ExpandedResource, Start>();
  #own: ReturnType<StartSources["own"]> | undefined;

  constructor(sources: StartSources) {
    this.#sources = sources;
    this.read = cachedReader(
      sources.family,
      sources.config,
      sources.resources.map(({ summary }) => summary),
    );
    this.#next = grouped(sources.resources, ({ summary }) => objectKey(summary));
    this.#predecessorsOf = predecessorFinder(sources.previous, this.#next);
    this.#successions = successions(sources.previous, this.#next);
  }

  of(expanded: ExpandedResource, resource: Resource): Start {
    return getOrCreate(this.#known, expanded, () => this.#find(expanded, resource));
  }

  #find(expanded: ExpandedResource, resource: Resource): Start {
    const { service, summary } = expanded;
    const { spec, providerConfig } = resource;
    const kind = KINDS.get(resource.kind);
    if (kind === undefined) throw new RangeError(`unknown kind ${resource.kind}`);
    const recorded = this.#predecessorsOf(expanded);
    const next = (this.#next.get(objectKey(summary)) ?? []).map((each) => each.spec);
    const changed = recorded
      .flatMap((each) => each.spec ?? [])
      .filter((each) => !next.some((one) => isSameSpec(one, each)));
    const isRepair = this.#sources.isRepaired(service);
    // An item that came into a list after the document replaced it is a later decision.
    const settled = isRepair ? [] : recorded.flatMap((each) => each.replaced ?? []);
    const replaced = (resource.replaced ?? []).filter((field) => !settled.includes(field));
    const present = objectIn(this.read(resource.kind, providerConfig), resource.kind, spec);
    const dropped = droppedItems(kind, { next, previous: changed, present: present?.spec, replaced });
    const unlisted = (present?.spec === undefined ? [] : replaceableLists(kind)).filter((field) => {
      const [stated, gone] = [itemsAt(kind, next, field), new Set(dropped.get(field))];
      const isUnlisted = (key: string): boolean => !stated.has(key) && !gone.has(key);
      return valuesAt(spec, field).length > 0 && [...itemsAt(kind, present?.spec, field)].some(isUnlisted);
    });
    const origin = present === undefined ? "created" : (recorded[0]?.origin ?? this.#originByLinks(resource, present));
    const fields = replaced.filter((field) => dropped.has(field));
    const widened = fields.reduce((each, field) => withField(each, field, present?.spec), spec);
    const earlierItems = [...changed, ...(fields.length > 0 ? [widened] : [])].flatMap((earlier) => {
      const edit = {
        present,
        existing: origin === "created" ? undefined : present,
        previous: undefined,
        dropped: new Map(),
      };
      return [
        ...mapResource({ ...resource, spec: earlier }, this.#sources.family, this.#sources.config, edit).listItems,
      ];
    });
    return {
      ...{ present, dropped, origin, unlisted, isRepair, earlierItems: new Map(earlierItems) },
      before: {
        spec: present?.spec,
        ...(present?.session && { session: present.session }),
        ...(present?.reason !== undefined && { reason: present.reason }),
      },
      previous: recorded.some((each) => isSameSpec(each.spec, spec))
        ? spec
        : withoutMovedFields(changed[0], spec, next),
      predecessors: recorded,
      succeeds: present === undefined ? this.#successions.get(expanded) : undefined,
    };
  }

  /** For an object that moves between services, or that a release before 0.6 put. Servers are one object in many entries. */
  #originByLinks({ kind, spec, providerConfig }: Resource, { nodes = [] }: Partial<Found>): Start["origin"] {
    const { created, readWithout } = (this.#own ??= this.#sources.own());
    if (created.size === 0) return "adopted";
    const entries = nodes.filter(({ name }) => name === nodes[0]?.name);
    const isCreated = entries.length > 0 && entries.every(({ text }) => created.has(text));
    return isCreated || objectIn(readWithout(kind, providerConfig), kind, spec) === undefined ? "created" : "adopted";
  }
}

/** A field that moves to another document of the submission is not deleted. */
function withoutMovedFields(previous: unknown, spec: unknown, next: readonly unknown[]): unknown {
  const isMoved = (field: string): boolean => !gives(spec, field) && next.some((each) => gives(each, field));
  return Object.keys(previous ?? {})
    .filter(isMoved)
    .reduce((each, field) => Object.assign({}, each, { [field]: valuesAt(spec, field)[0] }), previous);
}

function gives(spec: unknown, field: string): boolean {
  return valuesAt(spec, field).flat().length > 0;
}

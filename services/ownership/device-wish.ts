/** What a change asks of one device. The planner makes these nodes so in the running configuration, and no others. */
import type { CountedList } from "../../codec/cli/lists/typed-lists.ts";
import { dialectOf } from "../../codec/cli/dialect.ts";
import { compareText } from "../../model/compare-text.ts";
import type { ExclusiveList } from "../../model/exclusive-list.ts";
import { type Item, itemsEqual } from "../../model/item.ts";
import { isWithin, parentPathText } from "../../model/path.ts";
import { capabilityOf } from "../../resources/families.ts";
import type { Yield } from "../compile/yield.ts";
import type { DeviceId } from "../desired-state.ts";
import { enforcedLists } from "../exclusive/enforce-lists.ts";
import { plainCommunities } from "../resources/restricted-communities.ts";
import { type DeviceChange, absentPaths, changedLinks, effectiveYields, filtersOf, ownedIn } from "./apply-changes.ts";
import type { DeviceDraft } from "./draft/device-draft.ts";
import { placedLists } from "./draft/placement.ts";

export interface DeviceWish {
  readonly device: DeviceId;
  readonly put: readonly Item[];
  readonly remove: readonly string[];
  /** Subtrees in which the device must have nothing but `put`, whatever was added out of band. */
  readonly clear?: readonly string[];
  /** Lists in which the device must have no other entries. */
  readonly only?: readonly ExclusiveList[];
  /** Paths of those lists whose deleted entries also lose their parts elsewhere. */
  readonly withParts?: readonly string[];
  /** Paths of SNMP communities that must not replace a line with their secret which only the device has. */
  readonly communities?: readonly string[];
  /** Who asks for the nodes that desired state has already. */
  readonly stated?: readonly StatedNodes[];
  /** The other nodes of the changed services. They are sent only in an entry that the device lacks and `put` needs. */
  readonly standing?: readonly string[];
  /** On a CLI device, the paths of the lines in their author's order. */
  readonly written?: readonly string[];
  readonly counted?: readonly CountedList[];
}

export interface StatedNodes {
  readonly service: string;
  readonly paths: readonly string[];
  /** No document changed them. */
  readonly repair?: true;
}

/** `asserted` are the paths that the change states, whether or not their values change. */
export type DeviceRequest = Omit<DeviceWish, "device" | "put" | "remove"> & { readonly asserted: readonly string[] };

/** What the writes of a draft and the asserted paths want of the device, with what these stand in. */
export function wishOf(draft: DeviceDraft, { asserted, clear = [], ...rest }: DeviceRequest): DeviceWish {
  const writes = draft.writes();
  const put = new Map<string, Item>();
  // Retaining or releasing a node asks nothing of the device, even if the node has drifted.
  for (const { item } of writes.put) {
    const before = draft.base.items.get(item.path)?.item;
    if (before === undefined || !itemsEqual(before, item)) put.set(item.path, item);
  }
  for (const path of asserted) {
    if (draft.item(path) === undefined) continue;
    for (let at = path; at !== "/"; at = parentPathText(at)) {
      const item = draft.item(at)?.item;
      if (item !== undefined) put.set(at, item);
    }
  }
  return {
    device: draft.base.device,
    put: [...put.values()].sort((a, b) => compareText(a.path, b.path)),
    remove: writes.remove,
    ...(clear.length === 0 ? {} : { clear: [...new Set(clear)].sort() }),
    ...rest,
  };
}

export function writtenOrder({ schema }: DeviceDraft, written: readonly string[]): Pick<DeviceWish, "written"> {
  return written.length > 1 && dialectOf(schema) !== undefined ? { written } : {};
}

export interface Effect {
  readonly request: DeviceRequest;
  /** The services that change or repair something on the device. */
  readonly services: readonly string[];
  /** Whether a document or a removal changes anything on it. */
  readonly isRequested: boolean;
}

/** Needs a draft with the changes applied. With `all`, a put that changes nothing is asserted too. */
export function effectOf(draft: DeviceDraft, changes: readonly DeviceChange[], all: boolean): Effect {
  const touched = new Set(draft.touched());
  const relinked = changes.flatMap((change) => changedLinks(draft, change));
  const changed = new Set(relinked.map(({ service }) => service));
  const active = changes.filter(
    (change) =>
      all ||
      changed.has(change.service) ||
      change.drops.length > 0 ||
      change.repair === "always" ||
      (touched.size > 0 && pathsOf(effectiveYields(change)).some((path) => touched.has(path))),
  );
  const sent = active.flatMap(({ repair, yields, requested }) => (repair ? yields : requested));
  const parts = active.map((change) => {
    const requested = new Set([...change.requested.map(({ text }) => text), ...change.lists]);
    const repeated = pathsOf(effectiveYields(change)).filter((path) => !requested.has(path));
    const [repaired, standing] = change.repair ? [repeated, []] : [[], repeated];
    return {
      service: change.service,
      requested: [...requested],
      repaired,
      standing: [...standing, ...carriedNodes(draft, change)],
    };
  });
  const unchanged = (paths: readonly string[]): readonly string[] => paths.filter((path) => !touched.has(path));
  const stated = parts
    .flatMap(({ service, requested, repaired }): readonly StatedNodes[] => [
      { service, paths: unchanged(requested) },
      { service, paths: unchanged(repaired), repair: true },
    ])
    .filter(({ paths }) => paths.length > 0);
  const [only, standing] = [enforcedLists(draft, sent), parts.flatMap((part) => part.standing)];
  const ofObjectsWithParts = new Set(active.flatMap(pathsOfObjectsWithParts));
  const withParts = only.map(({ path }) => path).filter((list) => ofObjectsWithParts.has(list));
  const communities = active.flatMap(({ edits, yields }) => plainCommunities(edits, yields));
  return {
    services: active.map(({ service }) => service),
    isRequested:
      relinked.some(({ implied }) => !implied) ||
      changes.some(({ requested, drops }) => requested.length + drops.length > 0),
    request: {
      asserted: parts.flatMap(({ requested, repaired }) => [...requested, ...repaired]),
      clear: [...absentPaths(sent), ...active.flatMap((change) => newFilterEntries(draft, change))],
      ...(only.length > 0 && { only }),
      ...(withParts.length > 0 && { withParts }),
      ...(communities.length > 0 && { communities }),
      ...(stated.length > 0 && { stated }),
      ...(standing.length > 0 && { standing }),
      ...writtenOrder(
        draft,
        sent.map(({ text }) => text),
      ),
    },
  };
}

/** An exclusive rule deletes only what it names. */
function pathsOfObjectsWithParts({ edits }: DeviceChange): readonly string[] {
  return edits
    .filter(({ family, resource }) => capabilityOf(family, resource.rule.kind)?.partsOf !== undefined)
    .flatMap(({ yields }) => yields.map(({ text }) => text));
}

/** The device may have another entry under the same number, whose matches must not become part of the new one. */
function newFilterEntries(draft: DeviceDraft, { edits }: DeviceChange): readonly string[] {
  return edits.flatMap((edit) => {
    const filters = new Set(filtersOf(edit));
    const isNew = (path: string): boolean => !draft.base.items.has(path) && draft.item(path) !== undefined;
    return edit.yields.flatMap(({ text, schema }) =>
      schema.kind === "list" && isNew(text) && isWithin(parentPathText(text), filters) ? text : [],
    );
  });
}

/** The settings that its resources wrote and left unowned. A device that missed that put needs them with their entry. */
function carriedNodes(draft: DeviceDraft, { edits }: DeviceChange): readonly string[] {
  return edits
    .flatMap(({ yields }) => yields.flatMap(({ text, scope }) => (scope === "subtree" ? draft.below(text) : [])))
    .filter((path) => {
      const { item, setBy } = draft.item(path) ?? {};
      return item?.kind !== "order" && setBy?.kind === "service" && draft.linksAt(path).length === 0;
    });
}

function pathsOf(yields: readonly Yield[]): readonly string[] {
  return [...new Set([...placedLists(yields), ...ownedIn(yields).map(({ text }) => text)])];
}

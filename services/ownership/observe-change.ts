/**
 * From an observation to a write set: an import or an accepted drift makes desired state what the device shows.
 * Definitions, parameters and links stay (but see `followEntries`); services whose requirements are no longer met become inconsistent (rule 7).
 */
import { type Item, itemsEqual, itemsEqualButTypes } from "../../model/item.ts";
import type { Schema } from "../../model/schema.ts";
import { sameText } from "../../model/value.ts";
import { itemValue } from "./draft/assert-yields.ts";
import { basisOf } from "./basis.ts";
import type {
  DesiredState,
  DeviceId,
  Evidence,
  ItemPut,
  RevisionBody,
  ServiceStatus,
  Setter,
  StatusWrite,
} from "../desired-state.ts";
import { type DeviceDraft, draftsOf, linksEqual, optionalValuesEqual } from "./draft/device-draft.ts";
import { followEntries } from "./draft/follow-entries.ts";
import { type Judged, judgedBy } from "./judged.ts";
import { retypeItem, retypeLink, retypeWords } from "./retype.ts";
import { judgedPaths, servicesNear, statusOf, statusesEqual, unmetRequirement } from "../status.ts";

export interface ObservedDevice {
  readonly device: DeviceId;
  readonly items: readonly Item[];
  /** Digest of the observation document. */
  readonly observation: string;
  /** Set when the device is typed against another module set than before. */
  readonly moduleSet: string | undefined;
  /**
   * Newest database revision that was seen on the device before, by an import or by reading back an apply. What a later
   * one brought and the device lacks was not deployed; what was there before disappeared. Left out: all was seen.
   */
  readonly seen?: number;
}

export interface ObserveOptions {
  readonly setBy: Setter;
}

/**
 * The write set that takes over what was observed, whole. The body has no devices, statuses or evidence when nothing differs. Needs the same state as `propose`, complete observations, and of
 * an observed device the schema that its observation was read with.
 *
 * Where that is another one than before, what stands is first put in its form: an item whose type alone is another one
 * keeps its setter, and a link keeps meaning what it required.
 */
export function observeChange(
  state: DesiredState,
  schemas: ReadonlyMap<DeviceId, Schema>,
  observed: readonly ObservedDevice[],
  options: ObserveOptions,
): RevisionBody {
  const drafts = draftsOf(state, schemas);
  const evidence: Evidence[] = [];
  const touched = new Set<DeviceId>();
  const moduleSets = new Map<DeviceId, string>();
  const firstImports = new Map<DeviceId, readonly ItemPut[]>();
  for (const each of observed) {
    const draft = drafts.get(each.device);
    if (draft === undefined) throw new RangeError(`no state of device ${each.device}`);
    if (each.moduleSet !== undefined && each.moduleSet !== draft.base.moduleSet) {
      moduleSets.set(each.device, each.moduleSet);
      if (options.setBy.kind === "import" && draft.base.items.size + draft.base.links.length === 0) {
        firstImports.set(each.device, everyItem(each, options));
        continue;
      }
      retype(draft);
    }
    take(draft, each, options);
    followEntries(draft, state.services);
    evidence.push(...evidenceOf(draft, each));
    if (draft.touched().length > 0) touched.add(each.device);
  }
  const statusWrites = statuses(state, drafts, new Set(moduleSets.keys()));
  return {
    format: "tenure-revision/1",
    devices: [...new Set([...touched, ...moduleSets.keys()])].sort().map((id) => {
      const draft = drafts.get(id);
      if (draft === undefined) throw new RangeError(`no state of device ${id}`);
      const writes = draft.writes();
      return { ...writes, put: firstImports.get(id) ?? writes.put, moduleSet: moduleSets.get(id) };
    }),
    services: [],
    definitions: [],
    statuses: statusWrites,
    evidence,
    basis: basisOfObservation(state, drafts, statusWrites, options),
  };
}

/**
 * An import tells what is, whatever desired state was; only the statuses it gives are judged by what stands elsewhere
 * too. An accepted drift was approved against one state.
 */
function basisOfObservation(
  state: DesiredState,
  drafts: ReadonlyMap<DeviceId, DeviceDraft>,
  statusWrites: readonly StatusWrite[],
  options: ObserveOptions,
): RevisionBody["basis"] {
  const services = statusWrites.map((each) => each.service);
  const judged = new Map<DeviceId, Judged>();
  for (const [id, draft] of drafts) {
    const paths = [...judgedPaths(services, draft), ...draft.readSet];
    if (options.setBy.kind === "import") {
      if (paths.length > 0) judged.set(id, { paths, stands: [], references: [] });
      continue;
    }
    const all = [...draft.touched(), ...paths];
    if (all.length > 0) judged.set(id, judgedBy(draft, draft.writes(), all));
  }
  return basisOf(state, judged, { services, definitions: [] });
}

/** What the schema has no place or value for stays as it is: the device, which does not have it, decides. */
function retype(draft: DeviceDraft): void {
  const { base, schema } = draft;
  for (const { item, setBy, retained } of base.items.values()) {
    const again = retypeItem(item, schema).item;
    if (itemsEqual(again, item)) continue;
    draft.remove(item.path);
    draft.put(again, setBy);
    if (retained) draft.retain(again.path);
  }
  for (const link of base.links) {
    const again = retypeLink(link, schema);
    if (again.path === link.path && linksEqual(link, again)) continue;
    draft.removeLink(link);
    draft.putLink(again);
  }
}

/** A first import meets no node and no link, so it needs no draft. */
function everyItem({ items }: ObservedDevice, { setBy }: ObserveOptions): readonly ItemPut[] {
  return [...items].sort((a, b) => (a.path < b.path ? -1 : 1)).map((item) => ({ item, setBy, retained: false }));
}

function take(draft: DeviceDraft, observed: ObservedDevice, { setBy }: ObserveOptions): void {
  const { items } = observed;
  const present = draft.below("/");
  const shown = new Set(present.length === 0 ? [] : items.map((item) => item.path));
  for (const path of present) if (!shown.has(path)) draft.remove(path);
  for (const item of items) takeItem(draft, item, setBy);
}

/** A read that hides explicitness says nothing about it: the stored word is kept where the value is the same. */
function takeItem(draft: DeviceDraft, item: Item, setBy: Setter): void {
  const { item: stored, retained = false } = draft.item(item.path) ?? {};
  if (stored !== undefined && itemsEqual(stored, item)) return;
  if (
    item.kind === "leaf" &&
    stored?.kind === "leaf" &&
    item.origin === "unknown" &&
    sameText(item.value, stored.value)
  )
    return;
  draft.put(item, setBy);
  if (retained) draft.retain(item.path);
}

interface GatheredEvidence {
  readonly services: Set<string>;
  expected: Evidence["expected"];
}

function evidenceOf(draft: DeviceDraft, observed: ObservedDevice): readonly Evidence[] {
  if (draft.base.items.size + draft.base.links.length === 0) return [];
  const found = new Map<string, Omit<Evidence, "services" | "expected"> & GatheredEvidence>();
  const touched = new Set(draft.touched().filter((path) => !isRetypedAlone(draft, path)));
  for (const link of draft.links()) {
    if (link.absent === true || !touched.has(link.path)) continue;
    const item = draft.item(link.path)?.item;
    const value = item === undefined ? undefined : itemValue(item);
    if (unmetRequirement(draft, { path: link.path, value: link.value }) === undefined) continue;
    const before = found.get(link.path);
    if (before !== undefined) {
      before.services.add(link.service);
      before.expected ??= link.value;
      continue;
    }
    found.set(link.path, {
      device: observed.device,
      path: link.path,
      kind: item === undefined ? absenceOf(draft, link.path, observed) : "contradicted",
      expected: link.value,
      found: value,
      observation: observed.observation,
      services: new Set([link.service]),
    });
  }
  // What the device lacks is gone, whether somebody requires it or not.
  for (const path of touched) {
    const before = draft.base.items.get(path)?.item;
    if (before === undefined || before.kind === "order" || draft.item(path) !== undefined || found.has(path)) continue;
    found.set(path, {
      device: observed.device,
      path,
      kind: absenceOf(draft, path, observed),
      expected: itemValue(before),
      found: undefined,
      observation: observed.observation,
      services: new Set(),
    });
  }
  return [...found.values()]
    .sort((a, b) => (a.path < b.path ? -1 : 1))
    .map((each) => ({ ...each, services: [...each.services].sort() }));
}

/** The same text as before, of another type. */
function isRetypedAlone(draft: DeviceDraft, path: string): boolean {
  const before = draft.base.items.get(path)?.item;
  const after = draft.item(path)?.item;
  return before !== undefined && after !== undefined && itemsEqualButTypes(before, after);
}

function absenceOf(draft: DeviceDraft, path: string, { seen }: ObservedDevice): "not-deployed" | "disappeared" {
  const before = draft.base.items.get(path);
  return before !== undefined && seen !== undefined && before.since > seen ? "not-deployed" : "disappeared";
}

function statuses(
  state: DesiredState,
  drafts: ReadonlyMap<DeviceId, DeviceDraft>,
  retyped: ReadonlySet<DeviceId>,
): readonly StatusWrite[] {
  const writes: StatusWrite[] = [];
  for (const service of [...servicesNear(drafts)].sort()) {
    const before = state.services.get(service)?.status ?? { kind: "consistent" as const };
    const said = retyped.size === 0 ? before : inWordsOf(before, drafts, retyped);
    const status = statusOf(service, drafts, said, { kind: "observation" });
    if (!statusesEqual(status, before)) writes.push({ service, status });
  }
  return writes;
}

/** The same status, about paths and values as the new schemas spell them. */
function inWordsOf(
  status: ServiceStatus,
  drafts: ReadonlyMap<DeviceId, DeviceDraft>,
  retyped: ReadonlySet<DeviceId>,
): ServiceStatus {
  if (status.kind === "consistent") return status;
  const because = status.because.map((words) => {
    const schema = drafts.get(words.device)?.schema;
    if (schema === undefined || !retyped.has(words.device)) return words;
    const again = retypeWords(words, schema);
    const isSame =
      again.path === words.path &&
      optionalValuesEqual(again.required, words.required) &&
      optionalValuesEqual(again.found, words.found);
    return isSame ? words : again;
  });
  return { kind: "inconsistent", because };
}

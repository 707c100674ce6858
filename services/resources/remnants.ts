/**
 * Refuses to remove a resource whose rest would mean something else, such as a filter entry without its match and action.
 * This file finds the entries that stay for another owner. A family finds the objects that depend on one of its kinds.
 */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { getOrCreate } from "../../model/grouped.ts";
import { isAtOrBelow, isWithin, parentPathText, pathsAndAncestors } from "../../model/path.ts";
import { KINDS, capabilitiesOf, capabilityOf, recordedFamily } from "../../resources/families.ts";
import { type ChangedConfig, type ModelFamily, type Reading, entriesOf } from "../../resources/family.ts";
import { NATIVE } from "../../resources/kinds/native.ts";
import { ConfigNode } from "../../resources/mapping/config-node.ts";
import { newMapping } from "../../resources/mapping/mapping.ts";
import { locate } from "../../resources/mapping/native-subtrees.ts";
import { readResources, subjectKey } from "../../resources/read-resources.ts";
import type { DesiredState } from "../desired-state.ts";
import type { ResourceSummary } from "../instance-details.ts";
import type { DeviceChange } from "../ownership/apply-changes.ts";
import type { DeviceDraft } from "../ownership/draft/device-draft.ts";
import { SubmissionView } from "./desired-view.ts";
import { resultView } from "./read-back.ts";
import { isOwned } from "./rule-additions.ts";

/** The change of one service on one device. */
interface Removal {
  readonly draft: DeviceDraft;
  readonly change: DeviceChange;
  /** The service's resources until now, and the family that mapped them. */
  readonly resources: readonly ResourceSummary[];
  readonly family: ModelFamily;
  readonly config: ChangedConfig;
  readonly strandedEntries: () => readonly StrandedEntry[];
}

/** Needs a draft with the changes applied. */
export function remnantErrors(
  draft: DeviceDraft,
  changes: readonly DeviceChange[],
  services: DesiredState["services"],
): readonly Diagnostic[] {
  if (draft.touched().length === 0) return [];
  const stated = new Set(changes.flatMap(({ edits }) => edits.map(({ resource }) => keyOf(resource.summary))));
  const configs = new Map<ModelFamily, ChangedConfig>();
  return changes.flatMap((change) => {
    const record = services.get(change.service)?.details?.resources?.find(({ device }) => device === draft.base.device);
    const family = recordedFamily(record?.family);
    if (record === undefined || family === undefined) return [];
    let entries: readonly StrandedEntry[] | undefined;
    const removal: Removal = {
      draft,
      change,
      resources: record.resources,
      family,
      config: getOrCreate(configs, family, () => changedConfig(draft, family)),
      strandedEntries: () => (entries ??= strandedEntries(draft, change)),
    };
    return record.resources.flatMap((each) => refusals(each, stated.has(keyOf(each)), removal));
  });
}

function keyOf(summary: ResourceSummary): string {
  return `${summary.kind} ${subjectKey(summary.kind, summary)}`;
}

/** `isStated`: a document of the put still has the object. */
function refusals(summary: ResourceSummary, isStated: boolean, removal: Removal): readonly Diagnostic[] {
  const { kind, name } = summary;
  const inherited = KINDS.get(kind)?.inheritedField;
  const action = isStated ? inherited && `lose its ${inherited}` : "be removed";
  if (action === undefined) return [];
  const problem = remnantOf(summary, removal);
  if (problem === undefined) return [];
  return [
    {
      code: "conflict",
      severity: "error",
      places: [{ kind: "field", path: removal.change.service }],
      message: `${`${kind} ${name}`.trimEnd()} cannot ${action}: ${problem}`,
      remedy: "remove that first or in the same put, or keep the configuration with tenure service remove --keep",
    },
  ];
}

function remnantOf(summary: ResourceSummary, removal: Removal): string | undefined {
  if (summary.kind === NATIVE) return nativeRemnant(summary, removal);
  if (KINDS.get(summary.kind)?.isFilter === true) return filterRemnant(summary, removal);
  return objectRemnant(summary, removal);
}

function objectRemnant(subject: ResourceSummary, { draft, family, config }: Removal): string | undefined {
  const { kind } = subject;
  const capability = capabilityOf(family, kind);
  if (capability?.stranded === undefined) return undefined;
  const key = subjectKey(kind, subject);
  const before = config.read(kind, "before").found.get(key);
  const after = config.read(kind, "after").found.get(key);
  const entry = before?.nodes[0]?.text;
  const links = entry === undefined ? [] : draft.linksAtOrBelow(entry);
  const hasOwner = links.some((link) => isOwned(link) && link.path === entry);
  return capability.stranded({ subject, before, after, isOwned: hasOwner, config });
}

function filterRemnant({ kind }: ResourceSummary, removal: Removal): string | undefined {
  const entries = removal.strandedEntries();
  if (entries.length === 0) return undefined;
  const filters = new Set(entriesOf(removal.config.read(kind, "before")).map(({ text }) => text));
  return entries.find(({ entry }) => isWithin(parentPathText(entry), filters))?.problem;
}

function nativeRemnant(summary: ResourceSummary, removal: Removal): string | undefined {
  const { draft, change, family, config } = removal;
  const covers = coverageOf(summary, removal);
  const shared = removal.strandedEntries().find(({ entry }) => covers(entry));
  if (shared !== undefined) return shared.problem;
  const lost = change.before
    .filter((link) => isOwned(link) && link.existedBefore !== undefined && draft.item(link.path) === undefined)
    .map(({ path }) => path);
  return [...capabilitiesOf(family).values()]
    .map((capability) => capability.strandedByNative?.({ lost, covers, config }))
    .find((problem) => problem !== undefined);
}

/** Only the first subtree of a Native resource is recorded, as its name. The entries of other kinds may stay. */
function coverageOf({ name }: ResourceSummary, { draft, resources }: Removal): (path: string) => boolean {
  if (resources.every(({ kind }) => kind === NATIVE)) return () => true;
  const { schema, base } = draft;
  const root = new ConfigNode(newMapping({ schema, desired: new SubmissionView(schema, base) }, true));
  const { node } = locate(root, name, "");
  return (path) => node?.schema !== undefined && isAtOrBelow(path, node.text);
}

function changedConfig(draft: DeviceDraft, family: ModelFamily): ChangedConfig {
  const { schema, base } = draft;
  const readings = new Map<string, Reading>();
  const earlier = new SubmissionView(schema, base);
  return {
    before: new ConfigNode(newMapping({ schema, desired: earlier }, true)),
    read: (kind, side) =>
      getOrCreate(readings, `${kind} ${side}`, () => {
        const desired = side === "after" ? resultView(draft, undefined) : earlier;
        return readResources(kind, family, { schema, desired });
      }),
    stays: ({ text }) => draft.item(text) !== undefined,
  };
}

/** An entry that loses settings of the service, and stays only because another service owns a part of it. */
interface StrandedEntry {
  readonly entry: string;
  readonly problem: string;
}

function strandedEntries(draft: DeviceDraft, { service, before }: DeviceChange): StrandedEntry[] {
  const own = before.filter(isOwned).map(({ path }) => path);
  const shrunk = pathsAndAncestors(own.filter((path) => draft.item(path) === undefined && draft.base.items.has(path)));
  const entries = own.filter((path) => shrunk.has(path) && draft.item(path)?.item.kind === "entry");
  return entries.flatMap((entry) => {
    const inside = [...draft.links()].filter((link) => isOwned(link) && isAtOrBelow(link.path, entry));
    return inside[0] !== undefined && inside.every((link) => link.path !== entry && link.service !== service)
      ? { entry, problem: `${entry} would stay with only the settings of service ${inside[0].service}` }
      : [];
  });
}

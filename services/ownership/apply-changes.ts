/** Applies the puts and removals of a submission to the draft of one device. */
import type { Diagnostic, SourcePosition } from "../../model/diagnostic.ts";
import { grouped } from "../../model/grouped.ts";
import { isWithin, subtreeRoots } from "../../model/path.ts";
import { valuesEqual } from "../../model/value.ts";
import { KINDS } from "../../resources/families.ts";
import { NATIVE } from "../../resources/kinds/native.ts";
import type { Yield } from "../compile/yield.ts";
import { type DesiredState, type DeviceId, type ServiceLink, isExisting } from "../desired-state.ts";
import { enforceLists } from "../exclusive/enforce-lists.ts";
import { type Removal, keepsExisting } from "../instance-details.ts";
import { followCopies } from "../resources/follow-copies.ts";
import { familyIn, leftoverParts } from "../resources/object-parts.ts";
import { leavingLinks, takenObjects } from "../resources/removal/leaving-links.ts";
import { type ResourceHistory, awaitedObjects, resourceHistory } from "../resources/removal/leaving-objects.ts";
import type { DeviceAccess } from "../resources/removal/management-access.ts";
import { releaseWithObjects } from "../resources/removal/release-with-objects.ts";
import { markReplacingNodes } from "../resources/removal/replacing-nodes.ts";
import type { ResourceEdit } from "../resources/resource-edit.ts";
import { unmetRequirement } from "../status.ts";
import { keyProblems } from "./checks/key-references.ts";
import { structuralOverrides } from "./checks/overrides.ts";
import { assertYields, needsNode } from "./draft/assert-yields.ts";
import { deleteNodes } from "./draft/delete-nodes.ts";
import { type DeviceDraft, linkText, linksEqual } from "./draft/device-draft.ts";
import { leaveExisting } from "./draft/existing-nodes.ts";
import { followEntries } from "./draft/follow-entries.ts";
import { keepNodes, withAncestors } from "./draft/keep-nodes.ts";
import { type ComparedOutput, NOTHING_OVERRIDDEN, type Overridden, compareOutput } from "./draft/overridden.ts";
import { placeEntries, placedLists } from "./draft/placement.ts";
import { dropLink, release } from "./draft/release.ts";
import { restoreNodes, restoreRests } from "./draft/restore-nodes.ts";
import type { Explanation } from "./explanation.ts";
import type { Change } from "./change.ts";
import { withTakenYields } from "../dialects/taken-yields.ts";
import { storedPath } from "../dialects/text-paths.ts";
import { addDerivedLines } from "../lines/derived-lines.ts";
import { restoreErasedLines } from "../lines/erased-lines.ts";
import { withStoredYields } from "../lines/stored-yields.ts";

/** Whether a service is put whole on a device, overrides and drift included: in any case, or if it changes there. */
export type Repair = "always" | "if-changed";
export type Repairs = (service: string, device: DeviceId) => Repair | undefined;

/** One put or removal on one device. */
export interface DeviceChange extends ComparedOutput {
  readonly service: string;
  /** Of the document; undefined for a removal. */
  readonly instance: SourcePosition | undefined;
  readonly yields: readonly Yield[];
  readonly edits: readonly ResourceEdit[];
  /** The subtrees that its resources take away, whether or not it owns them. */
  readonly drops: readonly string[];
  /** Its links until now. */
  readonly before: readonly ServiceLink[];
  readonly repair: Repair | undefined;
  /** The overrides that stay in effect. */
  readonly held: Overridden;
  readonly removal: Removal | "released" | undefined;
  readonly leavesDevice: boolean;
  /** Its removal deletes only what it created. */
  readonly keepsExisting: boolean;
  readonly resources: ResourceHistory;
}

/** Renames links, and changes no configuration. Without `repairs`, every output counts as requested. */
export function changesOn(
  draft: DeviceDraft,
  changes: readonly Change[],
  { services }: Pick<DesiredState, "services">,
  repairs: Repairs | undefined,
): readonly DeviceChange[] {
  const { device } = draft.base;
  for (const change of changes)
    for (const link of change.kind === "put" && change.renamedFrom ? draft.linksOf(change.renamedFrom) : []) {
      draft.removeLink(link);
      draft.putLink({ ...link, service: change.name });
    }
  const stated = changes.flatMap((change) => {
    const put = change.kind === "put" ? change : undefined;
    const [before, yields] = [draft.linksOf(change.name), put?.yields.get(device) ?? []];
    const edits = put?.edits?.get(device) ?? [];
    return put?.waitingOn?.has(device) === true || before.length + yields.length + edits.length === 0
      ? []
      : { change, put, before, yields, edits };
  });
  const here = withStoredYields(draft, withTakenYields(draft, stated));
  // An output that moves from one service to another is not new, unless that one had another output for the node.
  const givenUp = grouped(
    here.flatMap(({ before, yields }) => {
      const paths = new Set(yields.map(({ text }) => text));
      return before.filter(({ path, implied }) => !implied && !paths.has(path));
    }),
    ({ path }) => path,
  );
  const awaited = awaitedObjects(device, changes);
  return here.map(({ change, put, before, yields, edits }) => {
    const own = new Set(ownedIn(before).map(({ path, implied }) => !implied && path));
    const taken = yields.flatMap(({ text }) => (own.has(text) ? [] : (givenUp.get(text) ?? [])));
    const compared = repairs
      ? compareOutput(draft, yields, [...before, ...(put?.previousOutput?.get(device) ?? []), ...taken])
      : { requested: ownedIn(yields), lists: placedLists(yields), overridden: NOTHING_OVERRIDDEN };
    const repair = put && repairs?.(change.name, device);
    const stored = services.get(put?.renamedFrom ?? change.name);
    const details = (put ?? stored)?.details;
    const removal = details?.inputs?.onRemove;
    const leavesDevice = put?.yields.has(device) !== true;
    const staysHere = removal === "keep" && !leavesDevice;
    const isReleased = change.kind === "remove" && change.keep === true;
    return {
      ...{ ...compared, service: change.name, instance: put?.position, yields, before, repair, edits },
      drops: [...new Set(edits.flatMap(({ drops }) => drops))],
      held: repair === undefined ? compared.overridden : NOTHING_OVERRIDDEN,
      removal: isReleased ? "released" : staysHere ? undefined : removal,
      leavesDevice,
      keepsExisting: !isReleased && keepsExisting(details),
      resources: resourceHistory(device, stored, put, awaited),
    };
  });
}

export function ownedIn<T extends Pick<Yield, "relation">>(all: readonly T[]): readonly T[] {
  return all.filter(({ relation }) => relation === "owns");
}

/** Without the outputs that stay overridden. */
export function effectiveYields({ yields, held }: DeviceChange): readonly Yield[] {
  return held.outputs.size === 0 ? yields : yields.filter(({ text }) => !held.outputs.has(text));
}

export function absentPaths(yields: readonly Yield[]): readonly string[] {
  return ownedIn(yields).flatMap(({ absent, exclusive, text }) => (absent && exclusive === undefined ? text : []));
}

/** The links of the service that are new, changed or gone. */
export function changedLinks(draft: DeviceDraft, { service, before }: DeviceChange): readonly ServiceLink[] {
  const gone = new Map(before.map((link) => [linkText(link), link]));
  const changed = draft.linksOf(service).filter((link) => {
    const earlier = gone.get(linkText(link));
    gone.delete(linkText(link));
    return !linksEqual(earlier, link);
  });
  return [...changed, ...gone.values()];
}

export interface Applied {
  readonly errors: readonly Diagnostic[];
  readonly warnings?: readonly Diagnostic[];
  readonly explanations: readonly Explanation[];
  /** By path, the service that last wrote it or ended its case. */
  readonly writers: ReadonlyMap<string, string>;
  /** The services that leave all their nodes, or an object in use, on the device. */
  readonly keeping?: readonly string[];
}

/** Rules 1, 2, 4, 5, 8. Releases what is no longer yielded only after everything new is asserted, so that nothing is deleted and created again. */
export function applyChanges(
  draft: DeviceDraft,
  changes: readonly DeviceChange[],
  services: DesiredState["services"],
  access?: DeviceAccess,
  guarded?: ReadonlySet<string>,
): Applied {
  const explain: Explanation[] = [];
  const writers = new Map<string, string>();
  const taken = takenObjects(changes);
  const ended = changes.flatMap((change): readonly Ended[] => {
    const { service, yields, before, held, drops } = change;
    const effective = effectiveYields(change);
    for (const path of absentPaths(effective))
      deleteNodes(draft, draft.subtree(storedPath(draft, path)), { kind: "service", service }, explain);
    const once = yields.filter((each) => each.once);
    const lasting = yields.filter((each) => !each.once);
    const after = assertYields(draft, service, lasting, explain, held.outputs);
    if (once.length > 0) assertYields(draft, service, once, explain, held.outputs);
    for (const link of before) draft.removeLink(link);
    for (const link of after) draft.putLink(link);
    for (const each of ownedIn(effective)) if (each.implied !== true) writers.set(each.text, service);
    const kept = new Set([
      ...after.map(linkText),
      ...once.map(({ text: path }) => linkText({ service, relation: "owns", path })),
    ]);
    const links = before.filter((link) => !kept.has(linkText(link)));
    // An item or a part of a filter that is deleted from a document goes, whatever its `onRemove` says.
    const roots = new Set(drops);
    const edited = new Set([...drops, ...change.edits.flatMap(filtersOf)]);
    if (edited.size === 0) return byRemoval(draft, change, taken, links);
    const inside = links.filter(
      ({ path, relation }) => (relation !== "owns" || !roots.has(path)) && isWithin(path, edited),
    );
    return [
      ...byRemoval(
        draft,
        change,
        taken,
        links.filter(({ path }) => !isWithin(path, edited)),
      ),
      { removal: undefined, links: [...inside, ...drops.map((path) => dropLink(draft, service, path))] },
    ];
  });
  for (const each of explain) if (each.kind === "case-ended") writers.set(each.path, each.service);
  const released = ended.flatMap(({ links, removal }) => {
    if (removal === undefined) return restoreRests(draft, links, explain);
    if (removal === "restore") return restoreNodes(draft, links, explain);
    if (removal === "existing") leaveExisting(draft, links, explain);
    else keepNodes(draft, links, explain, removal === "keep" ? "on-remove-keep" : removal);
    return [];
  });
  // `keep` and `restore` win over another service of the submission that releases the same node.
  const spared = new Set(
    ended.flatMap(({ links, removal }) => {
      const owned = removal && removal !== "existing" ? ownedIn(links).filter(needsNode) : [];
      if (removal !== "restore") return [...withAncestors(owned)];
      return owned.flatMap(({ path, existedBefore }) => (existedBefore ? path : []));
    }),
  );
  const outliving = releaseWithObjects(draft, { changes, services, access, spared, links: released }, explain);
  const effective = changes.flatMap(effectiveYields);
  const staying = new Map(changes.map(({ service, held }) => [service, held.roots]));
  const refused = [...keyProblems(draft, effective), ...enforceLists(draft, effective, explain, staying, guarded)];
  if (refused.length > 0) return { errors: refused, explanations: [], writers };
  const parts = changes.flatMap((change) =>
    leftoverParts(draft, change, services.get(change.service), explain).map((path) =>
      dropLink(draft, change.service, path),
    ),
  );
  release(
    draft,
    parts.filter(({ path }) => !spared.has(path)),
    explain,
  );
  const errors = placeEntries(
    draft,
    changes.flatMap(({ yields }) => yields),
    (service) => ({ kind: "service", service }),
    explain,
    {
      held: new Set(changes.flatMap(({ held }) => [...held.positions])),
      filters: new Map(changes.map(({ service, edits }) => [service, new Set(edits.flatMap(filtersOf))])),
      changed: new Set(changes.flatMap(({ service, requested }) => (requested.length > 0 ? service : []))),
    },
  );
  const endedLinks = ended.flatMap(({ links }) => links);
  const family = changes.map((change) => familyIn(draft, change, services.get(change.service))).find(Boolean);
  const warnings = [
    ...outliving.warnings,
    ...restoreErasedLines(draft, endedLinks, explain),
    ...followCopies(draft, family, explain),
  ];
  addDerivedLines(draft, effective, explain);
  followEntries(draft, services);
  markReplacingNodes(
    draft,
    changes.flatMap((change) => (change.keepsExisting ? change.edits : [])),
  );
  const overrides = structuralOverrides(draft, explain);
  for (const each of overrides) writers.set(each.path, each.service);
  const explanations = withRepairs(
    [
      ...withPlainDeletions(draft, withPlainDrops(explain, changes), services),
      ...overrides,
      ...unmetDependencies(draft, changes),
    ],
    changes,
  );
  const keepingAll = ended.flatMap(({ links, removal }) =>
    removal === "keep" || removal === "released" ? ownedIn(links).map(({ service }) => service) : [],
  );
  return { errors, warnings, explanations, writers, keeping: [...keepingAll, ...outliving.keeping] };
}

/** Links that end, and what becomes of their nodes. */
interface Ended {
  readonly removal: DeviceChange["removal"] | "existing";
  readonly links: readonly ServiceLink[];
}

function byRemoval(
  draft: DeviceDraft,
  change: DeviceChange,
  taken: ReadonlySet<string>,
  links: readonly ServiceLink[],
): readonly Ended[] {
  if (!change.keepsExisting) return [{ removal: change.removal, links }];
  const existing = new Set(leavingLinks(draft, change, taken, links.filter(isExisting)));
  return [
    { removal: "existing", links: [...existing] },
    { removal: undefined, links: links.filter((link) => !existing.has(link)) },
  ];
}

/** The subtrees that an ACL, prefix list or policy states whole. */
export function filtersOf({ resource, yields }: ResourceEdit): readonly string[] {
  if (KINDS.get(resource.rule.kind)?.isFilter !== true) return [];
  return yields.flatMap(({ text, scope }) => (scope === "subtree" ? text : []));
}

/** Deleting an item is the request, and no side effect to warn of. `lossWarnings` names the settings that are lost with it. */
function withPlainDrops(
  explanations: readonly Explanation[],
  changes: readonly DeviceChange[],
): readonly Explanation[] {
  const roots = new Set(changes.flatMap(({ drops }) => drops));
  const edited = new Set([...roots, ...changes.flatMap(({ edits }) => edits.flatMap(filtersOf))]);
  if (edited.size === 0) return explanations;
  return explanations.flatMap((each): Explanation | [] => {
    if (each.kind === "swept" && isWithin(each.with, roots)) return [];
    return each.kind === "removed" && isWithin(each.path, edited) ? { ...each, existedBefore: undefined } : each;
  });
}

/**
 * The document of a resource states its adopted nodes, so deleting them is the request too. A node keeps its warning only if
 * the resource had replaced an earlier value, which `onRemove: restore` would bring back. A Native resource keeps all,
 * because its nodes may have no effects.
 */
function withPlainDeletions(
  { base }: DeviceDraft,
  explanations: readonly Explanation[],
  services: DesiredState["services"],
): readonly Explanation[] {
  return explanations.map((each) => {
    if (each.kind !== "removed" || each.existedBefore === undefined) return each;
    const kind = services.get(each.service)?.definition.name ?? "";
    if (!KINDS.has(kind) || kind === NATIVE) return each;
    const earlier = each.existedBefore.value;
    const item = base.items.get(each.path)?.item;
    const wasReplaced = earlier !== undefined && item?.kind === "leaf" && !valuesEqual(earlier, item.value);
    return wasReplaced ? each : { ...each, existedBefore: undefined };
  });
}

function unmetDependencies(draft: DeviceDraft, changes: readonly DeviceChange[]): readonly Explanation[] {
  return changes
    .flatMap(({ service }) => draft.linksOf(service))
    .flatMap((link): Explanation | [] => {
      const unmet = link.relation === "depends" && link.absent !== true ? unmetRequirement(draft, link) : undefined;
      const { device, path, service, value: required } = link;
      return unmet === undefined ? [] : { kind: "missing", device, path, service, required, found: unmet.found };
    });
}

function withRepairs(explanations: readonly Explanation[], changes: readonly DeviceChange[]): readonly Explanation[] {
  const undone = new Map(changes.flatMap(({ service, repair, overridden }) => (repair ? [[service, overridden]] : [])));
  return explanations.map((each) => {
    const overridden = "service" in each ? undone.get(each.service) : undefined;
    const path = each.kind === "case-ended" ? each.by : each.path;
    const isRepair = each.kind === "placed" ? overridden?.positions.has(path) : isUnder(path, overridden);
    return isRepair === true ? { ...each, repair: true } : each;
  });
}

/** A root may be a whole list. */
export function isUnder(path: string, { roots }: Overridden = NOTHING_OVERRIDDEN): boolean {
  return roots.size > 0 && subtreeRoots(path).some((root) => roots.has(root));
}

/** Says in vendor-neutral words what a change takes away or opens. It claims only what `read` knows. */
import { coded } from "../../model/coded-text.ts";
import { appendTo } from "../../model/grouped.ts";
import { type InstancePath, formatInstancePath, isWithin, segmentKey } from "../../model/path.ts";
import { CORE_KINDS } from "../kinds.ts";
import type { AclSpec } from "../kinds/acl.ts";
import { isFromTemplate } from "../mapping/unread-fields.ts";
import { definitionOf, filterName } from "../references/named-objects.ts";
import { specUsers } from "../references/object-users.ts";
import { type ConfigChange, type DeviceObject, type KindChange, type KindName, type SpecOf } from "./config-change.ts";
import { changedVlans, reservedAddressWarnings } from "./interface-effects.ts";
import { lostSubnetEffect, lostSubnets } from "./lost-subnets.ts";
import { missingActionEffects } from "./missing-actions.ts";
import { foreignRouteEffects } from "./foreign-routes.ts";
import { removalEffects, specEffects } from "./spec-effects.ts";
import { type Statement, removal } from "./statements.ts";
import { labelOf, when } from "./wording.ts";
import { activeInterfaces, interruptedVnis, localBridgeWarnings } from "./fabric-effects.ts";
import { listed } from "../spec-differences.ts";
import { NATIVE } from "../kinds/native.ts";
import { changesOutsideBridges } from "./own-changes.ts";
import { filterUses } from "./filter-uses.ts";
import { featureEffects } from "./feature-effects.ts";

export interface Effect extends Statement {
  readonly kind: string;
  /** The changes at, above or below these paths cause it. None if it affects nothing that existed. */
  readonly paths: readonly InstancePath[];
  /** Something uses an object that is missing after the change. */
  readonly isBrokenReference?: true;
}

/** An object on at least one side. */
interface Pair<Spec = unknown> {
  readonly label: string;
  readonly object: DeviceObject<Spec>;
  readonly before: DeviceObject<Spec> | undefined;
  readonly after: DeviceObject<Spec> | undefined;
  /** The changed nodes that its spec was read from. */
  readonly differences: () => readonly InstancePath[];
}

type Sentence = Omit<Effect, "kind">;
export const FILTER_KINDS = ["ACL", "PrefixList", "CommunityList", "ASPathList", "RoutingPolicy"] as const;
export type FilterKind = (typeof FILTER_KINDS)[number];

function isFilterKind(kind: KindName): kind is FilterKind {
  return FILTER_KINDS.some((each) => each === kind);
}

export function findEffects(change: ConfigChange): readonly Effect[] {
  const ofKinds = (Object.keys(CORE_KINDS) as KindName[]).flatMap((kind) => {
    const { hasFailed, differences } = change.touched(kind);
    const unread = coded("unread-kind", [kind], `the effect on ${kind} resources is unknown`);
    const sentences = hasFailed
      ? causedBy(when(differences.length > 0, unread), () => differences)
      : isFilterKind(kind)
        ? filterSentences(change, kind)
        : pairsOf(change, kind).flatMap((pair) => objectSentences(change, kind, pair));
    const warnings = kind === "Interface" ? [...addressWarnings(change), ...subnetSentences(change)] : [];
    const bridges = kind === "VLAN" ? causedBy(localBridgeWarnings(change), () => []) : [];
    const tunnels = kind === "VTEP" && sentences.length > 0 ? causedBy(interruptedVnis(change), () => differences) : [];
    return [...sentences, ...warnings, ...bridges, ...tunnels]
      .filter((sentence) => !isAboutDescriptions(sentence))
      .map((sentence) => ({ kind, ...sentence }));
  });
  return [...ofKinds, ...featureEffects(change).map((sentence) => ({ kind: NATIVE, ...sentence }))];
}

/** A description can make an object unreadable, but it changes no behaviour. */
function isAboutDescriptions({ paths }: Sentence): boolean {
  return paths.length > 0 && paths.every((path) => path.at(-1)?.name === "description");
}

/** BGPPeer lists dynamic peers as unread, but they have their own effects. */
function isDynamicPeer(change: ConfigChange, { before }: Pair): boolean {
  const [entry] = before?.spec === undefined ? (before?.paths ?? []) : [];
  if (entry === undefined) return false;
  const text = formatInstancePath(entry);
  const dynamic = [...change.of("BGPDynamicPeer").before.values()];
  return dynamic.some(({ paths }) => paths.some((path) => formatInstancePath(path) === text));
}

/**
 * A Junos port or a bridged SR Linux subinterface is read as an object only while it has a setting. An unread port may
 * be lost without a change of its nodes, when its group is no longer applied.
 */
function losesOnlyDescriptions(change: ConfigChange, { paths, spec }: DeviceObject): boolean {
  return paths.every((path) => change.heldOnlyDescriptions(path) || (spec !== undefined && !change.changesAt(path)));
}

/** An interface that could not be read before may have had the address already, and is warned of all the same. */
function addressWarnings(change: ConfigChange): Sentence[] {
  const { before, after } = change.touched("Interface");
  const changed = before === after ? [] : [...after];
  return causedBy(
    changed.flatMap(([key, { spec }]) => reservedAddressWarnings(before.get(key)?.spec, spec)),
    () => [],
  );
}

function subnetSentences(change: ConfigChange): Sentence[] {
  const lost = lostSubnets(change);
  if (lost.size === 0) return [];
  return pairsOf(change, "Interface").flatMap(({ before, differences }) => {
    const users = before && lost.get(before);
    return users === undefined ? [] : causedBy([lostSubnetEffect(users)], differences);
  });
}

function objectSentences(change: ConfigChange, kind: KindName, pair: Pair<SpecOf<KindName>>): Sentence[] {
  const { label, object, before, after, differences } = pair;
  if (before === undefined) return [];
  if (kind === "BGPPeer" && isDynamicPeer(change, pair)) return [];
  if (after === undefined && kind === "Interface" && losesOnlyDescriptions(change, before)) return [];
  if (after === undefined) return removalSentences(kind, pair);
  if (before.spec === undefined || after.spec === undefined || unknownFields(before) !== unknownFields(after)) {
    const isOwn = (path: InstancePath): boolean => kind !== "VRF" || changesOutsideBridges(change, path);
    const changed = [...before.paths, ...after.paths].filter((path) => change.changesAt(path) && isOwn(path));
    const isChanged = changed.length > 0 || before.spec !== after.spec;
    const atRisk = before.spec && "net" in before.spec && !after.spec ? activeInterfaces(before.spec) : undefined;
    const risk = atRisk === undefined ? "" : `, and may lose its adjacencies on ${listed(atRisk)}`;
    const text = coded("changed", [label, atRisk ?? []], `${label} changes${risk}`);
    const statement: Statement = { ...text, fact: { code: "changed", subject: label } };
    return causedBy(when(isChanged, statement), () => (changed.length > 0 ? changed : differences()));
  }
  const vlanPaths = (before.vlanPaths ?? []).filter((path) => change.changesAt(path));
  return [
    ...causedBy(when(vlanPaths.length > 0, changedVlans(object.name)), () => vlanPaths),
    ...causedBy(before === after ? [] : specEffects(kind, label, before.spec, after.spec), differences),
    ...causedBy(foreignRouteEffects(label, before, after), differences),
  ];
}

/** A LAG is removed together with the interface of its name. */
function removalSentences(kind: KindName, { label, object, differences }: Pair<SpecOf<KindName>>): Sentence[] {
  if (kind === "LAG") return causedBy([removal(labelOf("Interface", object), removal(label).message)], differences);
  return causedBy(removalEffects(kind, label, object.spec), differences);
}

/** A session may be reset, or an interface lose traffic, if one of these changes. */
const CRITICAL: ReadonlySet<string> = new Set([
  ...["localAddress", "password", "multihop", "bfd"],
  ...["enabled", "ipv4", "ipv6", "vrf", "vlan", "switchport"],
]);

/** Comparing the specs would take these for unset: unread fields of list items, and those that an object has from a template. */
function unknownFields({ unreadFields = {} }: DeviceObject): string {
  return Object.entries(unreadFields)
    .flatMap(([field, reason]) => {
      if (CRITICAL.has(field) && isFromTemplate(reason)) return `${field}: ${reason}`;
      return field.includes(".") ? field : [];
    })
    .join();
}

/** What a filter permits, and where an access list is attached, is left to the comparison in `services/filters/`. */
function filterSentences(change: ConfigChange, kind: FilterKind): Sentence[] {
  const pairs: readonly Pair[] = pairsOf(change, kind);
  const uses = filterUses(change, kind);
  // Peers and policies report a detachment themselves.
  const [known, stillKnown] = [specUsers(change.side("before"), kind), specUsers(change.side("after"), kind)];
  const isMet = metByReferrers(change, kind);
  const endsWithPeer = inRemovedPeer(change, kind);
  return pairs.flatMap(({ label, object, before, after }) => {
    const name = filterName(object);
    const old = uses.before.get(name) ?? [];
    const now = uses.after.get(name) ?? [];
    const acls = kind === "ACL" ? ([before, after] as (DeviceObject<AclSpec> | undefined)[]) : [];
    const [oldAcl, acl] = acls.map((each) => each?.spec);
    const isRead = [before, after].every((each) => each === undefined || each.spec !== undefined);
    const isMoved = isRead && placesOf(oldAcl).symmetricDifference(placesOf(acl)).size > 0;
    const wasUsed = old.length > 0 || known.has(name) || (oldAcl?.attach ?? []).length > 0;
    const isUsed = now.length > 0 || stillKnown.has(name) || (acl?.attach ?? []).length > 0;
    // A control plane filter is in effect without being named.
    const mayBeUsed = kind === "ACL" && before !== undefined && before.spec === undefined && !wasUsed;
    const changed = [before, after]
      .flatMap((each) => (each !== undefined && ((wasUsed && isUsed) || mayBeUsed) ? definitionOf(kind, each) : []))
      .filter((path) => change.changesAt(path));
    // A use that no spec shows. Any new use of an ACL may drop traffic.
    const otherUses = [...old, ...(kind === "ACL" ? now : [])].filter(
      (path) => change.changesAt(path) && !(known.has(name) && isMet(path)) && !(isUsed && endsWithPeer(path)),
    );
    const inUse = `${label}, which ${mayBeUsed ? "may be" : "is"} in use, ${after === undefined ? "is removed" : "changes"}`;
    const mayBeInUse = coded("changed-maybe-in-use", [label, after === undefined], inUse);
    const removedInUse = { ...removal(label), ...coded("removed-in-use", [label], inUse) };
    const unused = after === undefined ? removal(label) : coded("unused", [label], `${label} is no longer in use`);
    const otherUse = coded("changed-use", [label], `the use of ${label} changes`);
    return [
      ...causedBy(
        when(changed.length > 0 && (mayBeUsed || after === undefined), mayBeUsed ? mayBeInUse : removedInUse),
        () => changed,
      ),
      ...missingActionEffects(change, kind, { before, after, isInUse: changed.length > 0 }),
      ...causedBy(when(otherUses.length > 0 && !isMoved, isUsed ? otherUse : unused), () => otherUses),
    ];
  });
}

/** Is the path at or below a change that the reading of peers or policies met? */
function metByReferrers(change: ConfigChange, kind: FilterKind): (path: InstancePath) => boolean {
  const differences =
    kind === "ACL" ? [] : change.of(kind === "RoutingPolicy" ? "BGPPeer" : "RoutingPolicy").differences;
  const met = new Set(differences.map(formatInstancePath));
  return (path) => isWithin(formatInstancePath(path), met);
}

/** A removed peer has its own effect, also if no spec shows its policies, as with a Junos expression. */
function inRemovedPeer(change: ConfigChange, kind: FilterKind): (path: InstancePath) => boolean {
  if (kind !== "RoutingPolicy") return () => false;
  const { before, after } = change.of("BGPPeer");
  const removed = [...before].flatMap(([key, { paths }]) => (after.has(key) ? [] : paths.slice(0, 1)));
  const entries = new Set(removed.map(formatInstancePath));
  return (path) => isWithin(formatInstancePath(path), entries);
}

function placesOf(acl: AclSpec | undefined): ReadonlySet<string> {
  return new Set(acl?.attach?.map((each) => `${each.interface} ${each.direction}`));
}

function causedBy(statements: readonly Statement[], pathsOf: () => readonly InstancePath[]): Sentence[] {
  const paths = statements.length === 0 ? [] : pathsOf();
  return statements.map((statement) => ({ ...statement, paths }));
}

function pairsOf<Kind extends KindName>(change: ConfigChange, kind: Kind): Pair<SpecOf<Kind>>[] {
  const read = change.touched(kind);
  let byObject: ReadonlyMap<string | undefined, readonly InstancePath[]> | undefined;
  return [...new Map([...read.before, ...read.after])].map(([key, object]) => ({
    label: labelOf(kind, object),
    object,
    before: read.before.get(key),
    after: read.after.get(key),
    differences: () => {
      byObject ??= differencesByObject(read);
      // An object that did not change itself inherits the change, as from a peer group.
      return byObject.get(key) ?? byObject.get(undefined) ?? read.differences;
    },
  }));
}

/** Each difference belongs to the innermost objects that contain it, or to `undefined`. */
function differencesByObject({ before, after, differences }: KindChange): Map<string | undefined, InstancePath[]> {
  const owners = new Map<string, string[]>();
  for (const [key, { paths }] of [...before, ...after])
    for (const path of paths) appendTo(owners, path.map(segmentKey).join("/"), key);
  const result = new Map<string | undefined, InstancePath[]>();
  for (const path of differences) {
    // No effect is derived from these.
    if (/description|mtu/u.test(path.at(-1)?.name ?? "")) continue;
    const steps = path.map(segmentKey);
    while (steps.length > 0 && !owners.has(steps.join("/"))) steps.pop();
    for (const key of new Set(owners.get(steps.join("/")) ?? [undefined])) appendTo(result, key, path);
  }
  return result;
}

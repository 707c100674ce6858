/** The desired state without one earlier change: a three-way merge that never overwrites anything newer. */
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import { type Item, itemsEqualButTypes } from "../../model/item.ts";
import { isWithin, listPathText, parentPathText, pathsAndAncestors, subtreeRoots } from "../../model/path.ts";
import type { DesiredDevice, DesiredState, ServiceLink } from "../desired-state.ts";
import { compactItems } from "../../codec/packed-items.ts";
import { linksEqual } from "./draft/device-draft.ts";
import { instancesEqual } from "./instance-differences.ts";
import { linkText } from "./link-index.ts";
import { setterText } from "./setter-text.ts";
import { documentsOf } from "../instance-details.ts";

/** Something right before the change, right after it, and today. */
export interface Versions<T> {
  readonly before: T;
  readonly after: T;
  readonly now: T;
}

/**
 * The state to roll back to in order to undo `plan` alone. Needs every service in all three states, and the changed
 * devices in `before` and `after`. Error: `revert-conflict` for each path or service that has changed since.
 */
export function withoutChange(states: Versions<DesiredState>, plan: string): Result<DesiredState> {
  const services = undo(
    pick(states, (state) => state.services),
    instancesEqual,
  );
  const conflicts = services.conflicts.map((name) => `service ${name} has changed since`);
  const devices = new Map(states.now.devices);
  const isManual = services.undone.size === 0 && services.conflicts.length === 0;
  const mayOverride = isManual ? followerTest(states.now, states.before.revision) : () => false;
  for (const [id, now] of states.now.devices) {
    const [before, after] = [states.before.devices.get(id), states.after.devices.get(id)];
    if (before === undefined || after === undefined) continue;
    const undone = undoDevice({ before, after, now }, plan, mayOverride);
    devices.set(id, undone.device);
    conflicts.push(...undone.conflicts.map((text) => `${now.name}: ${text}`));
  }
  if (conflicts.length > 0) return failure(conflicts.map(conflictDiagnostic));

  const { merged: definitions } = undo(
    pick(states, (state) => state.definitions),
    (a, b) => a.document === b.document,
  );
  // A definition stays as it is while a newer instance uses it.
  const newer = [...services.merged.values()].filter(({ revision }) => revision > states.after.revision);
  for (const definition of newer.flatMap(documentsOf)) {
    const current = states.now.definitions.get(definition.name);
    if (current?.document === definition.document) definitions.set(definition.name, current);
  }
  return ok({ revision: states.before.revision, devices, services: services.merged, definitions });
}

/**
 * A service that has written nothing since has only taken over what was there, as after a pull. The revert
 * of a manual edit overrides it, as another manual edit would.
 */
function followerTest({ devices }: DesiredState, revision: number): (service: string) => boolean {
  const writers = new Set<string>();
  for (const { items } of devices.values())
    for (const { setBy, since } of items.values())
      if (setBy.kind === "service" && since > revision) writers.add(setBy.service);
  return (service) => !writers.has(service);
}

function conflictDiagnostic(message: string): Diagnostic {
  return { code: "revert-conflict", severity: "error", message, places: [] };
}

interface UndoneDevice {
  readonly device: DesiredDevice;
  readonly conflicts: readonly string[];
}

function undoDevice(
  versions: Versions<DesiredDevice>,
  plan: string,
  mayOverride: (service: string) => boolean,
): UndoneDevice {
  const { after, now } = versions;
  if (now.moduleSet !== after.moduleSet) return { device: now, conflicts: ["its YANG modules have changed since"] };
  const items = undo(
    pick(versions, (device) => device.items),
    (a, b) => sameValue(a.item, b.item) && a.retained === b.retained,
  );
  const linkVersions = pick(versions, linksByKey);
  const links = undo(linkVersions, linksEqual);
  const changed = new Set(items.conflicts);
  const removed = new Set([...items.undone].filter((path) => !items.merged.has(path)));
  for (const [path, { setBy }] of items.merged) {
    if (!isWithin(path, removed)) continue;
    // Nodes that the device added to the plan's entries are deleted with them.
    if (setBy.kind === "adopted" && setBy.plan === plan) items.merged.delete(path);
    else changed.add(path);
  }
  for (const path of items.undone) {
    if (removed.has(path)) continue;
    for (let above = parentPathText(path); above !== "/"; above = parentPathText(above))
      if (after.items.has(above) && !items.merged.has(above)) changed.add(above);
  }
  const newerLinks = now.links.filter(
    (link) => !linkVersions.after.has(linkText(link)) && !linkVersions.before.has(linkText(link)),
  );
  const restored = new Set([...items.undone].filter((path) => !removed.has(path)).flatMap(subtreeRoots));
  const returning = [...items.undone].filter((path) => !now.items.has(path));
  const regrown = new Set([...returning.map(listPathText), ...pathsAndAncestors(returning.map(parentPathText))]);
  const needed = newerLinks.filter(({ service, path, value, absent, exclusive }) => {
    if (mayOverride(service)) return false;
    if (exclusive !== undefined) return regrown.has(path);
    return absent === true
      ? restored.has(path)
      : isWithin(path, removed) || (value !== undefined && items.undone.has(path));
  });
  return {
    device: { ...now, items: compactItems(items.merged), links: [...links.merged.values()] },
    conflicts: [
      ...[...changed].sort().map((path) => changeText(now, path)),
      ...needed.map(({ path, service }) => `${path} is now also used by service ${service}`),
    ],
  };
}

function changeText(now: DesiredDevice, path: string): string {
  const item = now.items.get(path);
  if (item === undefined) return `${path} was deleted since`;
  return `${path} was changed in revision ${String(item.since)} by ${setterText(item.setBy)}`;
}

function linksByKey({ links }: DesiredDevice): ReadonlyMap<string, ServiceLink> {
  return new Map(links.map((link) => [linkText(link), link]));
}

/** An import may change how a value is tagged without changing the value. */
export function sameValue(a: Item, b: Item): boolean {
  return itemsEqualButTypes(a, a.kind === "leaf" && b.kind === "leaf" ? { ...b, origin: a.origin } : b);
}

interface Merge<T> {
  readonly merged: Map<string, T>;
  /** Keys that got their earlier value back. */
  readonly undone: ReadonlySet<string>;
  /** Keys that the change wrote and that have a third value now. They keep it. */
  readonly conflicts: readonly string[];
}

function undo<T>({ before, after, now }: Versions<ReadonlyMap<string, T>>, equal: (a: T, b: T) => boolean): Merge<T> {
  const same = (a: T | undefined, b: T | undefined): boolean =>
    a === undefined || b === undefined ? a === b : equal(a, b);
  const merged = new Map(now);
  const undone = new Set<string>();
  const conflicts: string[] = [];
  for (const key of new Set([...before.keys(), ...after.keys()])) {
    const earlier = before.get(key);
    if (same(earlier, after.get(key)) || same(earlier, now.get(key))) continue;
    if (!same(after.get(key), now.get(key))) {
      conflicts.push(key);
      continue;
    }
    undone.add(key);
    if (earlier === undefined) merged.delete(key);
    else merged.set(key, earlier);
  }
  return { merged, undone, conflicts };
}

function pick<T, U>({ before, after, now }: Versions<T>, part: (whole: T) => U): Versions<U> {
  return { before: part(before), after: part(after), now: part(now) };
}

/**
 * Is a service consistent? It is when every item it owns or depends on exists with the value it requires, or
 * has that value by default. An inconsistency keeps the words in which it was first found until the requirement is met again.
 */
import { itemValue } from "./ownership/draft/assert-yields.ts";
import type { DeviceId, Inconsistency, ServiceLink, ServiceStatus } from "./desired-state.ts";
import { type DeviceDraft, optionalValuesEqual, placementsEqual } from "./ownership/draft/device-draft.ts";
import { isConfigured } from "../model/item.ts";
import { listPathText, subtreeRoots } from "../model/path.ts";
import { sameText } from "../model/value.ts";
import { isDefaultInEffect, requiresDefault } from "./ownership/draft/default-in-effect.ts";
import { isPlaced } from "./ownership/draft/list-order.ts";
import { linkedNode } from "./ownership/link-index.ts";
import { byKey } from "../model/compare-text.ts";
import { grouped } from "../model/grouped.ts";
import { requirementsOf } from "./exclusive/foreign-entries.ts";
import { patternPath, spelledListPath, storedPath } from "./dialects/text-paths.ts";

export type StatusCause =
  /** `writers` gives the service that last wrote a path, or ended its case, in the submission. */
  | {
      readonly kind: "submission";
      readonly writers: (device: DeviceId, path: string) => string | undefined;
      /** The earlier decision that the submission leaves in effect against this link, if any. */
      readonly decisions?: ((link: ServiceLink) => Pick<Inconsistency, "by" | "revision"> | undefined) | undefined;
    }
  | { readonly kind: "observation" };

/** Inconsistencies on devices without a draft stay as they are. */
export function statusOf(
  service: string,
  drafts: ReadonlyMap<DeviceId, DeviceDraft>,
  before: ServiceStatus,
  cause: StatusCause,
): ServiceStatus {
  const because = new Map<string, Inconsistency>();
  const said = grouped(reasonsIn(before), linkedNode);
  for (const words of reasonsIn(before))
    if (!drafts.has(words.device)) because.set(reasonKey(words, words.required), words);
  for (const draft of drafts.values()) {
    for (const link of draft.linksOf(service).flatMap((each) => requirementsOf(draft, each))) {
      const problem = unmetRequirement(draft, link);
      if (problem === undefined) continue;
      // Owning and depending on one item is one reason, not two.
      const key = reasonKey(link, link.value);
      if (!because.has(key))
        because.set(key, earlierWords(said, link, problem) ?? newWords(link, problem, service, cause));
    }
  }
  if (because.size === 0) return { kind: "consistent" };
  return { kind: "inconsistent", because: [...because].sort(byKey).map(([, words]) => words) };
}

/** Do two statuses say the same? Words that were kept are the very same objects. */
export function statusesEqual(a: ServiceStatus | undefined, b: ServiceStatus): boolean {
  if (a?.kind !== "inconsistent" || b.kind === "consistent") return a?.kind === b.kind;
  const said = new Set(b.because);
  return a.because.length === b.because.length && a.because.every((each) => said.has(each));
}

export function reasonsIn(status: ServiceStatus | undefined): readonly Inconsistency[] {
  return status?.kind === "inconsistent" ? status.because : [];
}

function reasonKey(place: Pick<ServiceLink, "device" | "path">, required: ServiceLink["value"]): string {
  return `${linkedNode(place)} ${JSON.stringify([required])}`;
}

/** Services with a link to an item that changes: they are judged anew. */
export function servicesNear(drafts: ReadonlyMap<DeviceId, DeviceDraft>): Set<string> {
  const near = new Set<string>();
  for (const draft of drafts.values()) {
    for (const service of draft.relinked) near.add(service);
    const touched = new Set(draft.touched());
    let roots: ReadonlySet<string> | undefined;
    for (const link of draft.links()) {
      const changed = link.absent === true ? (roots ??= new Set([...touched].flatMap(subtreeRoots))) : touched;
      if (watchedPaths(draft, link).some((path) => changed.has(path))) near.add(link.service);
      // A default is in effect or not by the nodes around it.
      else if (touched.size > 0 && draft.item(link.path) === undefined && requiresDefault(draft.schema, link))
        near.add(link.service);
    }
  }
  return near;
}

/** Paths that the statuses of these services are judged by: when one of them changes, a status may be another. */
export function judgedPaths(services: Iterable<string>, draft: DeviceDraft): readonly string[] {
  return [...services].flatMap((service) => draft.linksOf(service).flatMap((link) => watchedPaths(draft, link)));
}

function watchedPaths({ schema }: DeviceDraft, { path, insert, absent }: ServiceLink): readonly string[] {
  if (absent === true) return [...new Set([path, patternPath(schema, path), spelledListPath(schema, path)])];
  return insert === undefined ? [path] : [path, listPathText(path)];
}

export interface Unmet {
  readonly kind: "missing" | "differs";
  readonly found: Inconsistency["found"];
  /** Set if the entry exists at another position. */
  readonly insert?: Inconsistency["insert"];
}

/** What is wrong with the item that a link requires; undefined where nothing is. An exclusive link needs `requirementsOf` first. */
export function unmetRequirement(
  draft: DeviceDraft,
  link: Pick<ServiceLink, "path" | "value" | "absent" | "insert">,
): Unmet | undefined {
  const item = draft.item(link.path)?.item;
  if (link.absent === true)
    return draft.subtree(storedPath(draft, link.path)).some((path) => isConfigured(draft.item(path)?.item))
      ? { kind: "differs", found: item && itemValue(item) }
      : undefined;
  if (item === undefined) return isDefaultInEffect(draft, link) ? undefined : { kind: "missing", found: undefined };
  if (link.insert !== undefined) {
    const list = listPathText(link.path);
    if (!isPlaced(draft.order(list), link.path.slice(list.length), link.insert))
      return { kind: "differs", found: undefined, insert: link.insert };
  }
  if (link.value === undefined) return undefined;
  const found = itemValue(item);
  return found !== undefined && sameText(found, link.value) ? undefined : { kind: "differs", found };
}

function earlierWords(
  said: ReadonlyMap<string, readonly Inconsistency[]>,
  link: ServiceLink,
  problem: Unmet,
): Inconsistency | undefined {
  return said
    .get(linkedNode(link))
    ?.find(
      (each) =>
        each.absent === link.absent &&
        (each.exclusive === true) === (link.exclusive !== undefined) &&
        placementsEqual(each.insert, problem.insert) &&
        optionalValuesEqual(each.required, link.value) &&
        optionalValuesEqual(each.found, problem.found),
    );
}

function newWords(link: ServiceLink, problem: Unmet, service: string, cause: StatusCause): Inconsistency {
  const writer = cause.kind === "submission" ? cause.writers(link.device, link.path) : undefined;
  const decision = cause.kind === "submission" && writer === undefined ? cause.decisions?.(link) : undefined;
  const by = writer === service ? undefined : (writer ?? decision?.by);
  return {
    reason: by !== undefined ? "overridden" : problem.kind === "missing" ? "missing" : "contradicted",
    device: link.device,
    path: link.path,
    required: link.value,
    ...(link.absent && { absent: true }),
    ...(link.exclusive && { exclusive: true }),
    ...(problem.insert && { insert: problem.insert }),
    found: problem.found,
    by,
    revision: decision?.revision ?? 0,
  };
}

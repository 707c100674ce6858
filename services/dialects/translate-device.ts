/** The desired state of one device in another dialect: its nodes with their origins, its links, and its inconsistencies. */
import { compactItems } from "../../codec/packed-items.ts";
import { compareText } from "../../model/compare-text.ts";
import { grouped } from "../../model/grouped.ts";
import { parentPathText } from "../../model/path.ts";
import type { DesiredDevice, DesiredItem, Inconsistency, ServiceLink, ServiceStatus } from "../desired-state.ts";
import { requirementsOf } from "../exclusive/foreign-entries.ts";
import { DeviceDraft } from "../ownership/draft/device-draft.ts";
import { linkedNode } from "../ownership/link-index.ts";
import { reasonsIn, unmetRequirement } from "../status.ts";
import { type MovedLinks, distinctLinks, translateLinks } from "./translate-links.ts";
import { type DialectChange, Translation } from "./translation.ts";
import type { GuessedOrder } from "../../plan/device/device-memory.ts";
import { entryPath } from "../ownership/draft/list-order.ts";

export interface TranslatedDevice {
  readonly device: DesiredDevice;
  readonly guessedOrders: readonly GuessedOrder[];
  /** The new paths of the line that an earlier path names. */
  readonly pathsOf: (earlier: string) => readonly string[];
  /** Returns the same status if it says nothing about this device. */
  readonly statusOf: (service: string, earlier: ServiceStatus) => ServiceStatus;
}

export function translateDevice(change: DialectChange, earlier: DesiredDevice): TranslatedDevice {
  const translation = new Translation(
    change,
    Array.from(earlier.items.values(), ({ item }) => item),
  );
  const links = translateLinks(translation, earlier.links);
  const items = compactItems(withOrigins(translation, earlier));
  const device = { ...earlier, moduleSet: change.moduleSet, items, links: distinctLinks(links) };
  const drafts = {
    before: new DeviceDraft(earlier, change.from.schema),
    after: new DeviceDraft(device, change.to.schema),
  };
  return {
    device,
    guessedOrders: guessedOrders(translation),
    pathsOf: (path) => translation.pathsOf(path),
    statusOf: (service, status) => translateStatus({ ...drafts, links }, service, status),
  };
}

export function guessedOrders(translation: Translation): readonly GuessedOrder[] {
  const wasOrdered = (entry: string): boolean =>
    translation.move(translation.sources.get(entry) ?? entry)?.source?.pattern.isOrdered !== false;
  return [...translation.items.values()].flatMap((item) => {
    if (item.kind !== "order" || item.order.length < 2) return [];
    const { path, order } = item;
    return wasOrdered(entryPath(path, order[0] ?? "")) ? [] : { path, order };
  });
}

/** Each node keeps who set its line, and when. A new group or order takes that from the oldest line in it. */
function withOrigins({ items, sources }: Translation, earlier: DesiredDevice): Map<string, DesiredItem> {
  const ownOrigin = (path: string): DesiredItem | undefined =>
    earlier.items.get(path) ?? earlier.items.get(sources.get(path) ?? "");
  const oldestBelow = new Map<string, DesiredItem>();
  for (const path of items.keys()) {
    const origin = ownOrigin(path);
    for (let at = path; origin !== undefined && at !== "/";) {
      at = parentPathText(at);
      if (origin.since >= (oldestBelow.get(at)?.since ?? Infinity)) break;
      oldestBelow.set(at, { ...origin, retained: false });
    }
  }
  const result = new Map<string, DesiredItem>();
  for (const [path, item] of items) {
    const parent = parentPathText(path);
    const ofLine = "value" in item ? ownOrigin(parent) : undefined;
    const origin =
      ownOrigin(path) ?? ofLine ?? oldestBelow.get(path) ?? oldestBelow.get(parent) ?? oldestBelow.get("/");
    if (origin === undefined) throw new RangeError(`${path} comes from no line of ${earlier.name}`);
    result.set(path, { ...origin, item });
  }
  return result;
}

interface Sides {
  readonly before: DeviceDraft;
  readonly after: DeviceDraft;
  readonly links: MovedLinks;
}

/** An inconsistency follows its link, and keeps the service and revision that caused it. */
function translateStatus({ before, after, links }: Sides, service: string, status: ServiceStatus): ServiceStatus {
  const isHere = ({ device }: Inconsistency): boolean => device === before.base.device;
  const here = grouped(reasonsIn(status).filter(isHere), ({ path }) => path);
  if (here.size === 0) return status;
  const moved = new Map<string, Inconsistency>();
  for (const link of before.linksOf(service)) {
    const [cause] = requirementsOf(before, link).flatMap(({ path }) => here.get(path) ?? []);
    if (cause === undefined) continue;
    for (const required of (links.get(link) ?? []).flatMap((each) => requirementsOf(after, each))) {
      const unmet = inconsistency(after, required, here.get(required.path)?.[0] ?? cause);
      if (unmet !== undefined) moved.set(unmet.path, unmet);
    }
  }
  const because = [...reasonsIn(status).filter((each) => !isHere(each)), ...moved.values()];
  because.sort((a, b) => compareText(linkedNode(a), linkedNode(b)));
  return because.length === 0 ? { kind: "consistent" } : { kind: "inconsistent", because };
}

function inconsistency(draft: DeviceDraft, link: ServiceLink, cause: Inconsistency): Inconsistency | undefined {
  const unmet = unmetRequirement(draft, link);
  if (unmet === undefined) return undefined;
  const reason = cause.reason === "missing" && unmet.kind === "differs" ? "contradicted" : cause.reason;
  const { path, absent, value: required } = link;
  return { ...cause, reason, path, absent, required, found: unmet.found, insert: unmet.insert };
}

/** Finds the neighbors that the state check of a plan reads. */
import {
  type CheckedDevice,
  type Neighborhood,
  neighborhoodOf,
  neighborsOf,
} from "../../../../analysis/health/neighborhood.ts";
import type { StorePlanRequest } from "../../../../contract/activities/plan.ts";
import type { PlanHeader } from "../../../../plan/documents/plan-document.ts";
import { compareNames } from "../../../../plan/review/device-ranges.ts";
import { listedLosses } from "../../../../plan/state/expected-state.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import type { LinkContext } from "../../../intent/links/network-links.ts";
import type { PlanLinks } from "../../../intent/links/plan-links.ts";

interface PlanNeighbors {
  readonly header: Pick<PlanHeader, "neighbors">;
  readonly contents: { readonly neighborhood?: Neighborhood };
}

export async function planNeighbors(
  context: LinkContext,
  { sections, options }: Pick<StorePlanRequest, "sections" | "options">,
  { linksOf }: PlanLinks,
): Promise<PlanNeighbors> {
  const checked = new Map<string, CheckedDevice>();
  // The changed devices and the named witnesses are read however many neighbors there are.
  const alwaysRead: string[] = [];
  for (const { device, section } of sections.filter(({ operations }) => operations > 0)) {
    const stored = await storedSection(context.store, section);
    const { state, deletedPrefixes = [] } = stored;
    if (state !== undefined && state.noTables === undefined)
      alwaysRead.push(device, ...state.witnesses.map((witness) => witness.device));
    if (state?.reach !== undefined)
      checked.set(device, { down: listedLosses(stored), except: state.except, deletedPrefixes, reach: state.reach });
  }
  if (checked.size === 0) return { header: {}, contents: {} };
  const network = await linksOf([...checked.keys()]);
  if (network.links.length === 0) return { header: {}, contents: {} };
  const neighborhood = neighborhoodOf(network, checked, options.expectLoss);
  const all = Object.entries(neighborhood.devices).sort(([, a], [, b]) => compareNames(a.name, b.name));
  const namesOf = (ids: readonly string[]): string[] =>
    [...new Set(ids)].map((id) => neighborhood.devices[id]?.name ?? id).sort(compareNames);
  const changed = [...checked.keys()];
  const transactions = options.policy === "per-device" ? changed.map((id) => [id]) : [changed];
  const parts = transactions.map((ids) => neighborsOf(neighborhood, ids));
  const readNeighbors = parts.flatMap((part) => part.read);
  const read = new Set([...alwaysRead, ...readNeighbors]);
  const unchecked = namesOf(parts.flatMap((part) => part.unchecked).filter((id) => !read.has(id)));
  const neighbors = {
    names: namesOf(readNeighbors.filter((id) => !checked.has(id))),
    ...(unchecked.length > 0 && { unchecked }),
    farEnds: all
      .map(([, { name, down }]) => ({ name, ...down }))
      .filter(({ interfaces, sessions }) => interfaces.length + sessions.length > 0),
    prefixes: neighborhood.prefixes,
  };
  return { header: { neighbors }, contents: { neighborhood } };
}

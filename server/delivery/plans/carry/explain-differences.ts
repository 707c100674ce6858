/** The differences between two plans of a change, with the nodes and values. */
import type { GraphStore } from "../../../../graph/store.ts";
import { sectionDifference } from "../../../../plan/review/section-difference.ts";
import { readSection } from "../../../base/stored/plan-document.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import { type ChangeParts, changeDifferences, partDifference } from "./compare-changes.ts";

/** The other devices share one sentence. */
const EXPLAINED_DEVICES = 3;

/** Empty if it is the same change. */
export async function explainedDifferences(
  store: GraphStore,
  approved: ChangeParts,
  now: ChangeParts,
): Promise<readonly string[]> {
  const differing = [...now.devices].filter(([id, part]) => partDifference(approved.devices.get(id), part));
  const details = new Map<string, string>();
  for (const [id] of differing.slice(0, EXPLAINED_DEVICES)) {
    const detail = await explainSections(store, approved.sections.get(id), now.sections.get(id));
    if (detail !== undefined) details.set(id, detail);
  }
  return changeDifferences(approved, now, details);
}

/** Takes the digests of two sections. A device that was not read has none. */
export async function explainSections(
  store: GraphStore,
  approved: string | undefined,
  now: string | undefined,
): Promise<string | undefined> {
  if (approved === undefined || now === undefined) return undefined;
  const sections = await unlessPruned(Promise.all([readSection(store, approved), readSection(store, now)]));
  return sections && sectionDifference(...sections);
}

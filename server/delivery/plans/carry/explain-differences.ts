/** The differences between two plans of a change, with the nodes and values. */
import type { GraphStore } from "../../../../graph/store.ts";
import { sectionDifference } from "../../../../plan/review/section-difference.ts";
import { readSection } from "../../../base/stored/plan-document.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import { type PartsContext, stepParts } from "./change-parts.ts";
import { type ChangeParts, changeDifferences, partDifference } from "./compare-changes.ts";
import type { EffectsContext } from "./released-effects.ts";
import { type StoredPart, restated } from "./same-effects.ts";

/** The other devices share one sentence. */
const EXPLAINED_DEVICES = 3;

/** Empty if it is the same change. */
export async function explainedDifferences(
  context: EffectsContext & PartsContext,
  stored: ChangeParts,
  now: ChangeParts,
): Promise<readonly string[]> {
  const { store } = context;
  const partIn = ({ devices, sections }: ChangeParts, id: string): StoredPart => ({
    part: devices.get(id),
    section: sections.get(id),
  });
  const devices = new Map(stored.devices);
  for (const [id, part] of stored.devices)
    devices.set(id, (await restated(context, partIn(stored, id), partIn(now, id))) ?? part);
  const approved = { ...stored, devices, common: await restatedTerms(context, stored, now) };
  const differing = [...now.devices].filter(([id, part]) => partDifference(approved.devices.get(id), part));
  const details = new Map<string, string>();
  for (const [id] of differing.slice(0, EXPLAINED_DEVICES)) {
    const detail = await explainSections(store, approved.sections.get(id), now.sections.get(id));
    if (detail !== undefined) details.set(id, detail);
  }
  return changeDifferences(approved, now, details);
}

/** The digest of a procedure covers those of its previews. If it differs, they are compared like any two plans. */
async function restatedTerms(
  context: EffectsContext & PartsContext,
  { common, steps }: ChangeParts,
  now: ChangeParts,
): Promise<ChangeParts["common"]> {
  const digest = now.common.get("procedure");
  if (digest === undefined || digest === common.get("procedure") || steps?.outline !== now.steps?.outline)
    return common;
  for (const [index, preview] of (steps?.previews ?? []).entries()) {
    const approved = await stepParts(context, preview);
    const present = await stepParts(context, now.steps?.previews[index] ?? preview);
    if ((await explainedDifferences(context, approved, present)).length > 0) return common;
  }
  return new Map(common).set("procedure", digest);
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

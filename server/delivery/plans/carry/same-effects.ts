/** Whether an approval covers a section that has the same operations, but another digest. */
import { isDeepStrictEqual } from "node:util";
import { type StoredText, furtherTexts } from "../../../../model/coded-text.ts";
import { cliNotes } from "../../../../plan/documents/cli-notes.ts";
import { type PlanSection, effectMeanings } from "../../../../plan/documents/plan-document.ts";
import { IMPACT_CLASSES } from "../../../../plan/operation.ts";
import { readSection } from "../../../base/stored/plan-document.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import type { DevicePart } from "./compare-changes.ts";
import { type EffectsContext, haveSameRecomputedEffects } from "./released-effects.ts";

export interface StoredPart {
  readonly part: DevicePart | undefined;
  /** The digest of its section. */
  readonly section: string | undefined;
}

/** The approved part, with the digest of the present one if they have the same operations and effects. */
export async function restated(
  context: EffectsContext,
  approved: StoredPart,
  now: StoredPart,
): Promise<DevicePart | undefined> {
  const { part } = approved;
  if (part === undefined || now.part?.read === undefined || part.read === now.part.read) return part;
  if (approved.section === undefined || now.section === undefined || part.writes !== now.part.writes) return part;
  const isSame = await unlessPruned(haveSameEffects(context, approved.section, now.section));
  return isSame === true ? { ...part, read: now.part.read } : part;
}

async function haveSameEffects(context: EffectsContext, approvedDigest: string, digest: string): Promise<boolean> {
  const approved = await readSection(context.store, approvedDigest);
  const now = await readSection(context.store, digest);
  if (addsRisk(approved, now)) return false;
  if (!approved.hasCodes || !now.hasCodes) return haveSameRecomputedEffects(context, approved, now);
  return isDeepStrictEqual(effectMeanings(approved.effects), effectMeanings(now.effects));
}

/** The sections have the same operations. A weaker class or one warning less needs no new review. */
function addsRisk(approved: PlanSection, now: PlanSection): boolean {
  const rank = ({ operations }: PlanSection, at: number): number =>
    IMPACT_CLASSES.indexOf(operations[at]?.impact ?? "ordinary");
  const notes = ({ cli }: PlanSection): readonly StoredText[] => {
    const { unsure, warnings } = cliNotes(cli);
    return [...unsure, ...warnings];
  };
  return (
    now.operations.some((_operation, at) => rank(now, at) < rank(approved, at)) ||
    furtherTexts(notes(now), notes(approved)).length > 0
  );
}

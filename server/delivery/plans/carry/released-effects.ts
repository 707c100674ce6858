/**
 * Releases up to 0.30 stored effects as sentences, and found fewer of them. To compare such a section with another, both
 * changes are read again, from the configurations that the plans keep.
 */
import { isDeepStrictEqual } from "node:util";
import { furtherTexts } from "../../../../model/coded-text.ts";
import { type PlanSection, effectMeanings } from "../../../../plan/documents/plan-document.ts";
import { sectionEffects } from "../../../../plan/section/effects.ts";
import { changeReader } from "../../../../services/resources/read-change.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { loadSectionBase } from "../../../inventory/transactions/section-base.ts";

export type EffectsContext = Pick<ServerContext, "store" | "read" | "schemaOf">;

/** These effects come from the way in which a change is written, and not from the two configurations. */
const OF_THE_WRITE: ReadonlySet<string> = new Set(["gap", "session", "login", "unsaved", "unwritable"]);

export async function haveSameRecomputedEffects(
  context: EffectsContext,
  approved: PlanSection,
  now: PlanSection,
): Promise<boolean> {
  if (!isDeepStrictEqual(writeEffects(approved), writeEffects(now))) return false;
  // Two gaps of one command differ only in their sentences.
  if (furtherTexts(gapsOf(now), gapsOf(approved)).length > 0) return false;
  const present = await baseOf(context, now);
  const meaningsOf = ({ planned, expected, operations }: typeof present): ReturnType<typeof effectMeanings> =>
    effectMeanings(sectionEffects(changeReader(present.profile)(planned, expected), operations));
  return isDeepStrictEqual(meaningsOf(await baseOf(context, approved)), meaningsOf(present));
}

function writeEffects({ effects = [] }: PlanSection): readonly (readonly string[])[] {
  return effects.filter(({ kind }) => OF_THE_WRITE.has(kind)).map(({ kind, operations }) => [kind, ...operations]);
}

function gapsOf({ effects = [] }: PlanSection): NonNullable<PlanSection["effects"]> {
  return effects.filter(({ kind }) => kind === "gap");
}

async function baseOf({ read, schemaOf }: EffectsContext, section: PlanSection): ReturnType<typeof loadSectionBase> {
  return loadSectionBase(read, await schemaOf(section.moduleSet), section);
}

/** How a review tells of a change that a later step undoes, and of an undo. */
import type { PlanSection, SectionEffect } from "../../documents/plan-document.ts";
import { namesText } from "../../text/value-text.ts";
import { overriddenServices } from "./remaining-breaks.ts";
import { type StepDocuments, isInverse } from "./step-documents.ts";

export interface StepRole {
  /** Such as `step 1 (drain)`. */
  readonly name: string;
  /** The name of the step that undoes it. */
  readonly until: string | undefined;
  /** It undoes an earlier step of its round. */
  readonly isUndo: boolean;
}

/** These effects arise while a step is written, whatever configuration it leads to. */
const WRITE_EFFECTS: ReadonlySet<string> = new Set(["gap", "session", "login", "unwritable"]);

export function temporaryNotes({ until }: StepRole, previews: readonly StepDocuments[]): readonly string[] {
  if (until === undefined) return [];
  const services = overriddenServices(previews);
  const overrides = `; until then it overrides service${services.length === 1 ? "" : "s"} ${namesText(services)}`;
  return [`Temporary: ${until} undoes it${services.length === 0 ? "" : overrides}.`];
}

/** The effects of a temporary step get their duration. An undo only returns to the configuration before that step. */
export function withEffectsOf({ name, until, isUndo }: StepRole, { header, sections }: StepDocuments): StepDocuments {
  const told = (effect: SectionEffect): SectionEffect | [] => {
    if (WRITE_EFFECTS.has(effect.kind)) return effect;
    if (isUndo) return [];
    const isStatement = effect.kind !== "policy" && effect.kind !== "unknown";
    return until !== undefined && isStatement
      ? { ...effect, message: `${effect.message} from ${name} until ${until}` }
      : effect;
  };
  return { header, sections: sections.map((each) => ({ ...each, effects: (each.effects ?? []).flatMap(told) })) };
}

export function isPlainWayBack(step: StepDocuments | undefined, back: StepDocuments | undefined): boolean {
  return back !== undefined && isInverse(step, back) && !back.sections.some(hasWriteRisks);
}

function hasWriteRisks({ effects = [], cli }: PlanSection): boolean {
  return effects.some(({ kind }) => WRITE_EFFECTS.has(kind)) || (cli?.warnings.length ?? 0) > 0;
}

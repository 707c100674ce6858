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
  /** If it undoes an earlier step: that step's ways back, which were planned as if no other step followed. */
  readonly directUndos: readonly StepDocuments[];
}

/** These effects arise while a step is written, whatever configuration it leads to. */
const WRITE_EFFECTS: ReadonlySet<string> = new Set(["gap", "session", "login", "unwritable"]);

export function temporaryNotes({ until }: StepRole, previews: readonly StepDocuments[]): readonly string[] {
  if (until === undefined) return [];
  const services = overriddenServices(previews);
  const overrides = `; until then it overrides service${services.length === 1 ? "" : "s"} ${namesText(services)}`;
  return [`Temporary: ${until} undoes it${services.length === 0 ? "" : overrides}.`];
}

/** The effects of a temporary step get their duration. An undo keeps those that the steps in between have caused. */
export function withEffectsOf(role: StepRole, { header, sections }: StepDocuments): StepDocuments {
  const direct = role.directUndos.flatMap((each) => each.sections);
  const withShownEffects = (section: PlanSection): PlanSection => {
    const restoring = direct.filter(({ name }) => name === section.name).flatMap(({ effects = [] }) => effects);
    const isAdded = ({ kind, message }: SectionEffect): boolean =>
      WRITE_EFFECTS.has(kind) || !restoring.some((each) => each.message === message);
    return { ...section, effects: (section.effects ?? []).filter(isAdded).map((each) => withDuration(each, role)) };
  };
  return { header, sections: sections.map(withShownEffects) };
}

function withDuration(effect: SectionEffect, { name, until }: StepRole): SectionEffect {
  const isState = !WRITE_EFFECTS.has(effect.kind) && effect.kind !== "policy" && effect.kind !== "unknown";
  if (until === undefined || !isState) return effect;
  const duration = ` from ${name} until ${until}`;
  const filter = effect.filter && { ...effect.filter, subject: effect.filter.subject + duration };
  return { ...effect, message: effect.message + duration, ...(filter && { filter }) };
}

export function isPlainWayBack(step: StepDocuments | undefined, back: StepDocuments | undefined): boolean {
  return back !== undefined && isInverse(step, back) && !back.sections.some(hasWriteRisks);
}

function hasWriteRisks({ effects = [], cli }: PlanSection): boolean {
  return effects.some(({ kind }) => WRITE_EFFECTS.has(kind)) || (cli?.warnings.length ?? 0) > 0;
}

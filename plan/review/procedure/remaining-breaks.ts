/** The services that a procedure leaves broken. Only what remains after its last step is compared with their files. */
import { groupBy } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { isAtOrBelow } from "../../../model/path.ts";
import type { AffectedService, PlanSection, ServiceLine } from "../../documents/plan-document.ts";
import type { Round } from "../../documents/procedure-terms.ts";
import { foldWarnings } from "../fold-warnings.ts";
import type { PlanListOrders } from "../list-orders.ts";
import { nodeTextFor } from "../node-text.ts";
import { ownershipNote } from "../notes.ts";
import { sharedNotes } from "../review-plan.ts";
import type { PlanReview } from "../review.ts";
import { type Previews, type StepDocuments, distinct, previewOf, undoingSteps } from "./step-documents.ts";

export function remainingBreaks(
  rounds: readonly Round[],
  previews: Previews,
  orders: PlanListOrders = {},
): Pick<PlanReview, "breaks" | "foldedWarnings"> {
  const statuses = rounds.flatMap((round) => [...lastStatuses(round, previews)]);
  const breaks = sortNaturally(
    distinct(statuses.flatMap(([service, status]) => (status === "inconsistent" ? service : []))),
    String,
  );
  const restored = new Set(statuses.map(([service]) => service).filter((service) => !breaks.includes(service)));
  const lasting = rounds.flatMap((round) => lastingPreviews(round, previews));
  const sections = lasting.flatMap((each) => each.sections);
  const nodeTexts = new Map(sections.map(({ name, moduleSet }) => [name, nodeTextFor(orders[moduleSet])]));
  const devices = sections.map(({ name, services }) => ({
    name,
    lines: [],
    notes: services
      .flatMap(({ service, lines }) => lines.flatMap((line) => ownershipNote(service, line, nodeTexts.get(name)) ?? []))
      .filter(({ unmet }) => unmet !== undefined && !restored.has(unmet.service)),
  }));
  const affected = lasting.flatMap(({ header }) => header.affected ?? []);
  const broken = breaks.map((service) => brokenService(service, affected));
  return { breaks, foldedWarnings: foldWarnings(sharedNotes(devices, "warning"), broken, nodeTexts) };
}

/** The documents without all that `remainingBreaks` reports on. */
export function withoutBreaks({ header, sections }: StepDocuments): StepDocuments {
  const isUnmet = ({ kind }: ServiceLine): boolean => kind === "overrides" || kind === "missing";
  const withoutUnmet = (section: PlanSection): PlanSection => ({
    ...section,
    services: section.services.map((each) => ({ ...each, lines: each.lines.filter((line) => !isUnmet(line)) })),
  });
  return { header: { ...header, affected: [] }, sections: sections.map(withoutUnmet) };
}

export function overriddenServices(previews: readonly StepDocuments[]): readonly string[] {
  const lines = previews.flatMap(({ sections }) =>
    sections.flatMap(({ services }) => services.flatMap((each) => each.lines)),
  );
  return sortNaturally(distinct(lines.flatMap((line) => (line.kind === "overrides" ? line.overridden : []))), String);
}

/** A header lists only the services whose status its step changes. */
function lastStatuses({ steps }: Round, previews: Previews): ReadonlyMap<string, AffectedService["status"]> {
  const changes = steps.flatMap((step) => previewOf(step, previews)?.header.affected ?? []);
  return new Map(changes.map(({ service, status }) => [service, status]));
}

function lastingPreviews({ steps }: Round, previews: Previews): readonly StepDocuments[] {
  const pairs = [...undoingSteps(steps, previews)];
  return steps.flatMap((step, index) => {
    const preview = previewOf(step, previews);
    if (preview === undefined || pairs.flat().includes(index)) return [];
    const around = pairs.filter(([first, undo]) => first < index && index < undo);
    const temporary = around.flatMap(([first]) => previewOf(steps[first], previews)?.sections ?? []);
    const affected = (preview.header.affected ?? []).map((each) => withoutTemporary(each, temporary));
    return { ...preview, header: { ...preview.header, affected } };
  });
}

/** Under a drain, a step's header also has the drain among its reasons, and its edits would put the drain in the file. */
function withoutTemporary(affected: AffectedService, temporary: readonly PlanSection[]): AffectedService {
  const because = affected.because.filter(
    ({ device, path }) =>
      !temporary.some(
        ({ name, operations }) => name === device && operations.some((each) => isAtOrBelow(path, each.path)),
      ),
  );
  const mayHaveMore = affected.more !== undefined && temporary.length > 0;
  if (because.length === affected.because.length && !mayHaveMore) return affected;
  const { fileEdits: _fileEdits, more: _more, ...rest } = affected;
  return { ...rest, because };
}

/** If a drain broke the service first, no lasting step lists it, and the notes of the devices give the reasons. */
function brokenService(service: string, affected: readonly AffectedService[]): AffectedService {
  const own = affected.filter((each) => each.service === service && each.status === "inconsistent");
  const because = groupBy(
    own.flatMap((each) => each.because),
    ({ device, path }) => `${device} ${path}`,
  ).map(([first]) => first);
  return { ...own[0], service, status: "inconsistent", because };
}

/** An override of a service with a file is no risk: the file is behind, and `tenure pull` corrects it. */
import { sortNaturally } from "../../../model/natural-order.ts";
import type { AffectedService, PlanHeader, PlanSection, ServiceLine } from "../../documents/plan-document.ts";

interface Documents {
  readonly header: PlanHeader;
  readonly sections: readonly PlanSection[];
}

/** The services with a file in one of `origins` that the plan only overrides. One that loses a dependency is broken. */
export function pulledOverrides(
  { header, sections }: Pick<Documents, "header"> & { readonly sections: readonly Pick<PlanSection, "services">[] },
  origins: readonly string[] = [],
): readonly string[] {
  const deprived = new Set(
    sections
      .flatMap(({ services }) => services)
      .flatMap(({ service, lines }) => (lines.some(({ kind }) => kind === "missing") ? service : [])),
  );
  const isPulled = ({ service, file = "", because }: AffectedService): boolean =>
    origins.some((origin) => file.startsWith(`${origin}/`)) &&
    because.every(({ reason }) => reason !== "missing") &&
    !deprived.has(service);
  const services = (header.affected ?? []).filter(isPulled).map(({ service }) => service);
  return sortNaturally(services, String);
}

/** For a review that does not warn of these services. */
export function withoutOverrides<All extends Documents>(documents: All, services: readonly string[]): All {
  if (services.length === 0) return documents;
  const names = new Set(services);
  const isShown = (line: ServiceLine): boolean => line.kind !== "overrides" || !names.has(line.overridden);
  const affected = documents.header.affected?.filter(({ service }) => !names.has(service));
  const sections = documents.sections.map((section) => ({
    ...section,
    services: section.services.map((each) => ({ ...each, lines: each.lines.filter(isShown) })),
  }));
  return { ...documents, header: { ...documents.header, affected }, sections };
}

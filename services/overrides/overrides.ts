import type { Inconsistency, ServiceLink, ServiceState } from "../desired-state.ts";
import { linkedNode } from "../ownership/link-index.ts";

/** The unmet requirements that another revision caused: not a false `when`, nor what the service's own put lacked. */
export function overridesOf({ status, revision }: Pick<ServiceState, "status" | "revision">): readonly Inconsistency[] {
  if (status.kind === "consistent") return [];
  return status.because.filter(
    (each) => each.when === undefined && (each.by !== undefined || each.revision !== revision),
  );
}

/** A repair does not restore a node that a rule only depends on. A resource depends on a default until it is overridden. */
export function isRepairable(service: ServiceState, links: readonly ServiceLink[]): boolean {
  const overrides = overridesOf(service);
  const nodes = new Set(overrides.map(linkedNode));
  return (
    overrides.some(
      ({ exclusive, insert, required }) => exclusive ?? insert ?? (required && service.details?.resources),
    ) || links.some((link) => link.relation === "owns" && nodes.has(linkedNode(link)))
  );
}

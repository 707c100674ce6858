import type { OverrideView } from "../../../../contract/api/services/views.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { ServiceState } from "../../../../services/desired-state.ts";
import { overridesOf } from "../../../../services/overrides/overrides.ts";
import { revisionsFacts } from "../../history/revision-facts.ts";

/** The overrides on the devices in `names`, newest first. Only the revisions of the first `limit` are read. */
export async function overrideViews(
  store: GraphStore,
  services: readonly ServiceState[],
  names: ReadonlyMap<string, string>,
  limit = Infinity,
): Promise<{ readonly overrides: readonly OverrideView[]; readonly overrideCount: number }> {
  const all = services
    .flatMap((service) => overridesOf(service).map((node) => ({ service: service.name, node })))
    .filter(({ node }) => names.has(node.device));
  const shown = all.sort((a, b) => b.node.revision - a.node.revision).slice(0, limit);
  const facts = await revisionsFacts(
    store,
    shown.map(({ node }) => node.revision),
  );
  const overrides = shown.map(({ service, node }) => ({
    ...{ service, ...node, device: names.get(node.device) ?? node.device },
    ...facts.get(node.revision),
  }));
  return { overrides, overrideCount: all.length };
}

import type { DesiredState, DeviceId, ServiceLink } from "../../services/desired-state.ts";
import type { Change } from "../../services/ownership/propose.ts";
import type { DesiredNow } from "../devices/current-desired.ts";

/**
 * The links on devices outside `state` that could close a dependency cycle: those of every service that is connected to
 * it through shared devices.
 */
export async function linksElsewhere(
  store: Pick<DesiredNow, "services" | "linksOf">,
  state: DesiredState,
  changes: readonly Change[],
): Promise<readonly ServiceLink[]> {
  const depends = changes.some(
    (change) =>
      change.kind === "put" &&
      [...change.yields.values()].some((yields) => yields.some((each) => each.relation === "depends")),
  );
  if (!depends) return [];
  const near = new Set<DeviceId>(state.devices.keys());
  const links: ServiceLink[] = [];
  let rest = await store.services();
  for (let before = -1; before !== rest.length; ) {
    before = rest.length;
    const reached = rest.filter(({ targets }) => targets.some((id) => near.has(id)));
    rest = rest.filter((each) => !reached.includes(each));
    for (const { name, targets } of reached) {
      for (const id of targets) near.add(id);
      if (targets.every((id) => state.devices.has(id))) continue;
      links.push(...(await store.linksOf(name)).filter(({ device }) => !state.devices.has(device)));
    }
  }
  return links;
}

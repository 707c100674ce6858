/** What a service configures, in a few words for each object. */
import type { ServiceDetail } from "../../../contract/api/services/views.ts";
import { grouped } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { objectSteps } from "../../../plan/review/path-words.ts";
import type { ServiceLink, ServiceState } from "../../../services/desired-state.ts";

export function serviceObjects(
  { targets, details }: Pick<ServiceState, "targets" | "details">,
  links: readonly ServiceLink[],
  names: ReadonlyMap<string, string>,
): NonNullable<ServiceDetail["objects"]> {
  const resources = new Map(details?.resources?.map((each) => [each.device, each.resources]));
  const owned = grouped(
    links.filter(({ relation, absent }) => relation === "owns" && !absent),
    ({ device }) => device,
  );
  const all = targets.flatMap((id) => {
    const typed = (resources.get(id) ?? []).map(({ kind, name, vrf }) =>
      [kind, name, vrf && `in VRF ${vrf}`].filter(Boolean).join(" "),
    );
    const objects = typed.length > 0 ? typed : innermostEntries(owned.get(id) ?? []);
    return [...new Set(objects)].map((object) => ({ object, device: names.get(id) ?? id }));
  });
  return sortNaturally(
    grouped(all, ({ object }) => object),
    ([object]) => object,
  ).map(([object, same]) => ({
    object,
    devices: sortNaturally(
      same.map(({ device }) => device),
      String,
    ),
  }));
}

function innermostEntries(links: readonly ServiceLink[]): readonly string[] {
  const outer = new Set<string>();
  const entries = links.map(({ path }) => {
    const words = objectSteps(path);
    for (const index of words.keys()) outer.add(words.slice(0, index).join(" "));
    return words.join(" ");
  });
  return entries.filter((entry) => !outer.has(entry));
}

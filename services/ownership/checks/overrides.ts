/** Finds the requirements of other services that a change breaks by deleting, creating or moving nodes. */
import { listPathText, subtreeRoots } from "../../../model/path.ts";
import { type ServiceLink, MANUAL_EDIT } from "../../desired-state.ts";
import { unmetRequirement } from "../../status.ts";
import { DeviceDraft } from "../draft/device-draft.ts";
import type { Explanation } from "../explanation.ts";
import { requirementText } from "../draft/list-order.ts";
import { requirementsOf } from "../../exclusive/foreign-entries.ts";
import { storedPath } from "../../dialects/text-paths.ts";

type Override = Extract<Explanation, { readonly kind: "overrides" }>;

/** `explained` is the change to this device so far, which already covers overridden values. */
export function structuralOverrides(draft: DeviceDraft, explained: readonly Explanation[]): readonly Override[] {
  if (explained.length === 0) return [];
  const unmet = [...draft.links()]
    .flatMap((link) => requirementsOf(draft, link))
    .filter((link) => unmetRequirement(draft, link) !== undefined && !isAlsoRuledOut(draft, link));
  if (unmet.length === 0) return [];
  const before = new DeviceDraft(draft.base, draft.schema);
  const writerOf = writers(draft, explained);
  return unmet.flatMap((link): readonly Override[] => {
    const service = writerOf(link);
    if (service === undefined || service === link.service || unmetRequirement(before, link) !== undefined) return [];
    const requirement = requirementText(link) ?? (link.value === undefined ? "present" : undefined);
    const { device, path, value } = link;
    return [
      {
        kind: "overrides",
        device,
        path,
        service,
        overridden: link.service,
        requirement,
        before: value,
        after: undefined,
      },
    ];
  });
}

/** A put that deletes a foreign node of an exclusive subtree also links to that node's absence. One override is enough. */
function isAlsoRuledOut(draft: DeviceDraft, { service, path, exclusive }: ServiceLink): boolean {
  return (
    exclusive !== undefined && draft.linksAt(path).some((link) => link.service === service && link.absent === true)
  );
}

function writers(draft: DeviceDraft, explained: readonly Explanation[]): (link: ServiceLink) => string | undefined {
  const deleted = new Map<string, string>();
  const written = new Map<string, string>();
  for (const each of explained) {
    if (each.kind === "removed" || (each.kind === "case-ended" && each.service === MANUAL_EDIT))
      deleted.set(each.path, each.service);
    if (each.kind === "set" || each.kind === "created" || each.kind === "placed")
      for (const root of subtreeRoots(each.path)) written.set(root, each.service);
  }
  return ({ path, absent, insert }) => {
    if (absent === true) return written.get(storedPath(draft, path));
    if (draft.item(path) === undefined) return subtreeRoots(path).flatMap((root) => deleted.get(root) ?? [])[0];
    return insert && written.get(listPathText(path));
  };
}

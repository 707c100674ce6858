/** Deletes nodes from a draft regardless of their owners. */
import { parseCanonicalPath } from "../../../model/values/canonical-value.ts";
import { MANUAL_EDIT, type Setter } from "../../desired-state.ts";
import type { DeviceDraft } from "./device-draft.ts";
import type { Explanation } from "../explanation.ts";

/** Also takes an entry out of the order of its list. */
export function removeItem(draft: DeviceDraft, path: string, setBy: Setter): void {
  const parsed = parseCanonicalPath(draft.schema, path);
  draft.remove(path);
  if (parsed.kind === "ok") draft.reorder(parsed.value.path, "take-out", setBy);
}

/** Deletes each node with its descendants. Needs parents before their children. */
export function deleteNodes(draft: DeviceDraft, paths: readonly string[], setBy: Setter, explain: Explanation[]): void {
  for (const path of paths) {
    const item = draft.item(path)?.item;
    if (item === undefined || item.kind === "order") continue;
    for (const below of draft.below(path)) draft.remove(below);
    removeItem(draft, path, setBy);
    explain.push({
      kind: "removed",
      device: draft.base.device,
      path,
      service: writerName(setBy),
      existedBefore: undefined,
    });
  }
}

export function writerName(setBy: Setter): string {
  return setBy.kind === "service" ? setBy.service : MANUAL_EDIT;
}

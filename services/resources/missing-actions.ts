/** Warns of filter and policy terms that a change leaves without a final action. On Junos, such a filter term accepts. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { isWithin } from "../../model/path.ts";
import { NATIVE } from "../../resources/kinds/native.ts";
import { type DeviceChange, filtersOf } from "../ownership/apply-changes.ts";
import type { DeviceDraft } from "../ownership/draft/device-draft.ts";

/** The end of the path from a term to its final action, on Junos, SR Linux and OpenConfig. */
const FINAL_ACTION =
  /(?<=\])\/(?:then|action|actions\/config)\/(?:accept|reject|discard|drop|next|policy-result|forwarding-action)$/u;

/** Needs a draft with the changes applied. */
export function missingActionWarnings(draft: DeviceDraft, changes: readonly DeviceChange[]): readonly Diagnostic[] {
  // The document of a portable filter states each action, or that there is none.
  const stated = new Set(changes.flatMap(({ edits }) => edits.flatMap(filtersOf)));
  return changes.flatMap((change) =>
    [...termsThatLoseAction(draft, change), ...newEmptyTerms(draft, change)]
      .filter((term) => draft.item(term) !== undefined && !isWithin(term, stated))
      .map(
        (term): Diagnostic => ({
          code: "resource",
          severity: "warning",
          places: [{ kind: "field", path: change.service }],
          message: `${term} will have no final action, so what it matches may be accepted`,
          remedy: "give it an action or delete it",
        }),
      ),
  );
}

function termsThatLoseAction(draft: DeviceDraft, { before }: DeviceChange): readonly string[] {
  const termOf = (path: string): string => path.replace(FINAL_ACTION, "");
  return before
    .filter(({ path }) => !draft.item(path) && draft.base.items.has(path) && FINAL_ACTION.test(path))
    .map(({ path }) => termOf(path))
    .filter((term) => !draft.below(term).some((path) => termOf(path) === term));
}

/** A term that is listed only for its position is created if the device lacks it. */
function newEmptyTerms(draft: DeviceDraft, { edits }: DeviceChange): readonly string[] {
  return edits
    .flatMap(({ resource, yields }) => (resource.rule.kind === NATIVE ? yields : []))
    .filter(({ schema, text }) => schema.name === "term" && draft.isNew(text) && draft.below(text).length === 0)
    .map(({ text }) => text);
}

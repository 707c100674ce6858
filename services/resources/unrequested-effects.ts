/** The warnings of mappings that refuse a user's put, until its document asks for the effect. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import type { DeviceChange } from "../ownership/apply-changes.ts";
import { UNREQUESTED_EFFECT } from "../unrequested-effect.ts";
import { replacedItems } from "./replaced-items.ts";
import { resourceError } from "./resource-yields.ts";

export function unrequestedEffects(
  changes: readonly DeviceChange[],
  guarded: ReadonlySet<string> = new Set(),
): readonly Diagnostic[] {
  return changes
    .flatMap(({ service, edits }) => (guarded.has(service) ? edits : []))
    .flatMap((edit) =>
      [...edit.warnings, ...replacedItems(edit)].flatMap(({ remedy, ...note }): Diagnostic | [] => {
        if (remedy === undefined) return [];
        return {
          ...resourceError(edit.resource, { ...note, reason: "InvalidArgument" }),
          code: UNREQUESTED_EFFECT,
          remedy,
        };
      }),
    );
}

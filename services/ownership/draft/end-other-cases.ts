/** Setting a node of one case deletes the other cases of the choice, at every level of the path (RFC 7950, 7.9). */
import { otherCases } from "../../../model/other-cases.ts";
import type { InstancePath } from "../../../model/path.ts";
import type { DeviceDraft } from "./device-draft.ts";

/**
 * Removes the nodes of other cases than those along `path`, and returns their paths. Each choice is handled once per
 * draft: a submission that selects two of its cases was refused earlier.
 */
export function endOtherCases(draft: DeviceDraft, path: InstancePath): readonly string[] {
  const ended: string[] = [];
  for (const { choices, others } of otherCases(draft.schema, path)) {
    // Each is noted, also where the first is new already.
    if (choices.filter((choice) => draft.chooseCase(choice)).length === 0) continue;
    for (const each of others().flatMap((other) => draft.subtree(other))) {
      draft.remove(each);
      ended.push(each);
    }
  }
  return ended;
}

/** Says in one sentence how desired state differs from a service. It never shows a secret. */
import { isWithin, parentPathText } from "../../../model/path.ts";
import type { Value } from "../../../model/value.ts";
import type { DeviceId, Inconsistency } from "../../desired-state.ts";
import { withoutModules } from "../../discovery/omitted-comment.ts";
import { requirementText } from "../../ownership/draft/list-order.ts";

const SHOWN = 3;

/** Empty if there are none. A deleted entry stands for its nodes. */
export function overrideText(overrides: readonly Inconsistency[], nameOf: (device: DeviceId) => string): string {
  const missing = new Set(overrides.flatMap(({ path, found, absent }) => (found === undefined && !absent ? path : [])));
  const tops = overrides.filter(({ path }) => !isWithin(parentPathText(path), missing));
  const texts = tops
    .slice(0, SHOWN)
    .map((each) => `${nameOf(each.device)} ${withoutModules(each.path)} ${differenceText(each)}`);
  return [...texts, ...(tops.length > SHOWN ? [`and ${String(tops.length - SHOWN)} more`] : [])].join("; ");
}

function differenceText(override: Inconsistency): string {
  const { found, required } = override;
  const requirement = requirementText(override);
  if (requirement !== undefined) return `is not ${requirement}`;
  if (found === undefined) return "is missing";
  return found.kind === "plain" ? `is ${quoted(found)}, not ${quoted(required)}` : "is another secret";
}

function quoted(value: Value | undefined): string {
  return value?.kind === "plain" ? JSON.stringify(value.text) : "the service's value";
}

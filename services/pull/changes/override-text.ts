/** Says in one sentence how desired state differs from a service. It never shows a secret. */
import { isWithin, parentPathText } from "../../../model/path.ts";
import type { Value } from "../../../model/value.ts";
import type { DeviceId, Inconsistency } from "../../desired-state.ts";
import { withoutModules } from "../../discovery/omitted-comment.ts";
import { hasSecretNames } from "../../discovery/withheld-nodes.ts";
import { requirementText } from "../../ownership/draft/list-order.ts";
import { containsSecret, namesAlong, shownPath } from "../public-text.ts";

const SHOWN = 3;

/** Empty if there are none. A deleted entry stands for its nodes. */
export function overrideText(overrides: readonly Inconsistency[], nameOf: (device: DeviceId) => string): string {
  const missing = new Set(overrides.flatMap(({ path, found, absent }) => (found === undefined && !absent ? path : [])));
  const tops = overrides.filter(({ path }) => !isWithin(parentPathText(path), missing));
  const texts = tops
    .slice(0, SHOWN)
    .map((each) => `${nameOf(each.device)} ${shownPath(each.path)} ${differenceText(each)}`);
  return [...texts, ...(tops.length > SHOWN ? [`and ${String(tops.length - SHOWN)} more`] : [])].join("; ");
}

function differenceText(override: Inconsistency): string {
  const { path, found, required, insert } = override;
  // A placement names the neighboring entry.
  if (insert !== undefined && shownPath(path) !== withoutModules(path)) return "is out of order";
  const requirement = requirementText(override);
  if (requirement !== undefined) return `is not ${requirement}`;
  if (found === undefined) return "is missing";
  if (found.kind !== "plain") return "is another secret";
  if (mayBeSecret(path, found) || mayBeSecret(path, required)) return "has another value, which may be a secret";
  return `is ${quoted(found)}, not ${quoted(required)}`;
}

function mayBeSecret(path: string, value: Value | undefined): boolean {
  if (value?.kind !== "plain" || (value.type !== "string" && value.type !== "binary")) return false;
  return hasSecretNames(namesAlong(path)) || containsSecret(value.text);
}

function quoted(value: Value | undefined): string {
  return value?.kind === "plain" ? JSON.stringify(value.text) : "the service's value";
}

/** Terminal text of unmet requirements and overrides. */
import type { OverrideView, ServiceDetail } from "../../../contract/api/services/views.ts";
import { grouped } from "../../../model/grouped.ts";
import { keepLines, repairText } from "../../../plan/text/override-text.ts";
import { revisionText } from "../../../plan/text/revision-text.ts";
import { type Inconsistency, MANUAL_EDIT } from "../../../services/desired-state.ts";
import { overridesOf } from "../../../services/overrides/overrides.ts";
import { requirementText } from "../../../services/ownership/draft/list-order.ts";
import { valueText } from "../output/value-text.ts";

export function unmetLines(detail: ServiceDetail): readonly string[] {
  const { status, overrides = [] } = detail;
  const overridden = new Set(overridesOf(detail));
  const others = status.kind === "consistent" ? [] : status.because.filter((each) => !overridden.has(each));
  return [
    ...others.map((each) => `  ${each.reason} in revision ${each.revision}: ${nodeText(each)}`),
    ...overrideLines(overrides, ({ reason, by }) =>
      by === undefined ? reason : `${reason} by ${by === MANUAL_EDIT ? "a" : "service"} ${by}`,
    ),
    ...keepLines(detail).map((line) => `  ${line}`),
    ...(detail.repairable === true ? [`  ${repairText(detail.name)}`] : []),
  ];
}

export function overrideLines(
  overrides: readonly OverrideView[],
  label: (override: OverrideView) => string,
): readonly string[] {
  return [...grouped(overrides, ({ revision }) => String(revision)).values()].flatMap((group) => [
    ...group.slice(0, 1).map((first) => `  ${revisionText(first)}`),
    ...group.map((each) => `    ${label(each)}: ${nodeText(each)}`),
  ]);
}

function nodeText(inconsistency: Inconsistency | OverrideView): string {
  const { device, path, required, found, when } = inconsistency;
  if (when !== undefined) return `${device} ${path} is not sent because its when condition is false: ${when}`;
  const requirement = requirementText(inconsistency);
  if (requirement !== undefined) return `${device} ${path} must be ${requirement}`;
  return `${device} ${path} requires ${valueText(required)}, is ${found === undefined ? "nothing" : valueText(found)}`;
}

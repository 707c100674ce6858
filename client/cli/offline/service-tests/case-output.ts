/** The text of an expected file. It has no positions and no fingerprints, so only a change of behaviour changes it. */
import serialize from "canonicalize";
import { compareText } from "../../../../model/compare-text.ts";
import { FIXED_REASONS } from "../../../../plan/review/notes.ts";
import type { DeviceResult } from "../../../../services/documents/rules/rule-types.ts";
import type { Explanation } from "../../../../services/ownership/explanation.ts";
import type { PutInstance } from "../../../../services/ownership/propose.ts";
import { linesText } from "../../output/terminal-text.ts";
import type { ChangedDevice, OfflineCompilation } from "../compile-offline.ts";
import { withoutFingerprints } from "../marked-secrets.ts";
import { compiledServices } from "../services/compiled-services.ts";
import { serviceLines } from "../services/compiled-text.ts";
import { setByText, valueText } from "../../output/value-text.ts";
import { placementText } from "../../../../services/ownership/draft/list-order.ts";

export function caseOutput(compilation: OfflineCompilation): string {
  const { services, devices } = compiledServices(compilation);
  const changes = [...compilation.changes].sort((a, b) => compareText(a.name, b.name));
  const sorted = [...services].sort((a, b) => compareText(a.name, b.name));
  const lines = sorted.flatMap((each) => serviceLines(each, `definition ${each.definition} ${each.version}`));
  lines.push(...[...compilation.removed].sort(compareText).map((name) => `service ${name}: removed`));
  for (const device of compilation.devices) {
    const { explanations = [], effects = [] } = devices.find((each) => each.device === device.name) ?? {};
    const body = [
      ...[...explanations].sort((a, b) => compareText(a.path, b.path)).map(changeLine),
      ...orderLines(device),
      ...effects.map((each) => `effect: ${each}`),
      ...changes.flatMap((change) => checkLines(change, device.name)),
    ];
    lines.push("", `device ${device.name}`, ...(body.length === 0 ? ["no changes"] : body).map((line) => `  ${line}`));
  }
  for (const { rule, results } of [...compilation.compliance].sort((a, b) => compareText(a.rule, b.rule)))
    lines.push("", `compliance ${rule}`, ...(results.length === 0 ? ["  no devices"] : results.flatMap(resultLines)));
  return withoutFingerprints(linesText(lines[0] === "" ? lines.slice(1) : lines));
}

function resultLines({ device, result, reason, violations }: DeviceResult): readonly string[] {
  return [
    `  ${device}: ${result}${reason === undefined ? "" : ` (${reason})`}`,
    ...violations.map(
      ({ path, message, waiver }) => `    ${path}: ${message}${waiver === undefined ? "" : " (waived)"}`,
    ),
  ];
}

/** Why a node without an owner keeps another one. */
const HOLDING: Readonly<Partial<Record<Extract<Explanation, { readonly kind: "kept" }>["reason"], string>>> = {
  referenced: "refers to it",
  "holds-others": "is kept below it",
  "holds-unowned": "is below it and has no owner",
};

/** Users keep these lines in their expected files, so the wording cannot follow that of plans. */
function changeLine(each: Explanation): string {
  switch (each.kind) {
    case "set":
      return each.before === undefined
        ? `+ ${each.path}: ${valueText(each.after)} (${each.service})`
        : `~ ${each.path}: ${valueText(each.before)} -> ${valueText(each.after)} (${each.service})`;
    case "created":
      return `+ ${each.path} (${each.service})`;
    case "placed":
      return `> ${each.path}: ${placementText(each.insert)} (${each.service})`;
    case "taken":
      return `@ ${each.path}: unchanged, now owned (${each.service})`;
    case "overrides":
      if (each.after === undefined)
        return `! ${each.path}: no longer ${each.requirement ?? valueText(each.before)}, ${each.service} overrides ${each.overridden}`;
      return `! ${each.path}: ${valueText(each.before)} -> ${valueText(each.after)}, ${each.service} overrides ${each.overridden}`;
    case "removed": {
      const { existedBefore } = each;
      const value = existedBefore?.value === undefined ? "" : ` with value ${valueText(existedBefore.value)}`;
      const existed =
        existedBefore === undefined
          ? ""
          : `; it existed before the service since revision ${existedBefore.since}${value}`;
      return `- ${each.path} (${each.service}${existed})`;
    }
    case "swept":
      return `- ${each.path}: has no owner, deleted with ${each.with}`;
    case "case-ended":
      return `- ${each.path}: deleted implicitly, because ${each.by} selects another case`;
    case "kept": {
      const keepers = [
        ...each.keepers.map(
          (keeper) =>
            `${keeper.service} ${keeper.relation === "owns" ? "owns" : "depends on"} ${keeper.path === each.path ? "it" : keeper.path}`,
        ),
        ...each.referrers.map((holder) => `${holder} ${HOLDING[each.reason] ?? ""}`),
      ];
      // Users' expected files have `on-remove-keep` as it is.
      const reason =
        each.reason === "on-remove-keep" || each.reason === "linked"
          ? each.reason
          : (FIXED_REASONS[each.reason] ?? each.reason);
      const why = keepers.length === 0 ? reason : keepers.join("; ");
      const value = each.value === undefined ? "" : ` at ${valueText(each.value)}`;
      const setter = each.setBy === undefined ? "" : `; set by ${setByText(each.setBy)}`;
      return `= ${each.path} is kept${value}: ${why}${setter}`;
    }
    case "missing":
      return each.found === undefined
        ? `? ${each.path}: ${each.service} depends on it, but it is not there`
        : `? ${each.path}: ${each.service} depends on it at ${valueText(each.required)}, but it is at ${valueText(each.found)}`;
    case "restored":
    case "undone":
    case "relinked":
    case "left-alone":
      throw new RangeError("a test case is never a rollback");
  }
}

/** Sorting by path hides the order of a user-ordered list. */
function orderLines({ writes }: ChangedDevice): readonly string[] {
  return (writes?.put ?? [])
    .flatMap(({ item }) => (item.kind === "order" ? [`order of ${item.path}: ${item.order.join(" ")}`] : []))
    .sort(compareText);
}

function checkLines({ name, details }: PutInstance, device: string): readonly string[] {
  const checks = details?.checks?.find((each) => each.device === device)?.checks ?? [];
  return checks.map((check) => `check: ${serialize(check) ?? ""} (${name})`);
}

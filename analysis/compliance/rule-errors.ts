/** The faults of a rule that only the inventory and its models show. */
import { type SelectableDevice, checkSelectorCost, isSelector, selectDevices } from "../../model/device-selector.ts";
import { type Diagnostic, sourceError } from "../../model/diagnostic.ts";
import { formatInstancePath } from "../../model/path.ts";
import { conditionMistake, expressionMistake } from "../query/check-condition.ts";
import { overlapTest } from "../../model/paths/path-pattern.ts";
import type { NodeReader, QueryModel, Unanswerable } from "../query/subject.ts";
import { type ValueShape, eitherShape } from "../query/value-shape.ts";
import { appliesTo, subjectText } from "./evaluate-rule.ts";
import { readerOf } from "./rule-answer.ts";
import { EXPRESSION_FIELDS } from "../../services/documents/rules/rule-expression.ts";
import type { ComplianceRule, FoundNodes, Waiver } from "../../services/documents/rules/rule-types.ts";
import type { Steps } from "../../model/steps.ts";
import type { FleetBudget } from "../../services/documents/rules/rule-budget.ts";
import { judgeNodes } from "./judge-nodes.ts";

type RuleDiagnosticCode = "compliance-expression" | "compliance-subject";

export interface ModelledDevice {
  readonly record: SelectableDevice;
  /** Undefined if it is not imported. */
  readonly model: QueryModel | undefined;
}

type Field = readonly (string | number)[];

export function ruleErrors(rule: ComplianceRule, inventory: readonly ModelledDevice[]): readonly Diagnostic[] {
  const records = inventory.map(({ record }) => record);
  const unknown = selectionErrors(rule, records);
  if (unknown.length > 0) return unknown;
  const models = [...new Set(inventory.flatMap(({ record, model }) => (appliesTo(rule, record) ? (model ?? []) : [])))];
  const readers = models.map((model) => readerOf(rule.subject, model));
  const usable = readers.filter((each) => "read" in each);
  if (usable.length === 0)
    return [
      subjectError(
        rule,
        ["kind" in rule.subject ? "resource" : (Object.keys(rule.subject)[0] ?? "")],
        subjectText(rule),
        readers,
      ),
    ];
  return [
    ...expressionErrors(rule, eitherShape(usable.map(({ shape }) => shape))),
    ...rule.waivers.flatMap((waiver, index) => waiverErrors(rule, waiver, ["waivers", index, "path"], models)),
  ];
}

export function expressionErrors(rule: ComplianceRule, shape: ValueShape): readonly Diagnostic[] {
  return EXPRESSION_FIELDS.flatMap((field) => {
    const text = rule[field];
    const mistake =
      text && (field === "where" || field === "condition" ? conditionMistake : expressionMistake)(text, shape);
    return mistake
      ? sourceError(
          "compliance-expression" satisfies RuleDiagnosticCode,
          `${field}: ${mistake}`,
          rule.positionOf([field]),
        )
      : [];
  });
}

/** Stops at the first node of the device on which the rule reaches a limit. */
export function* costError(
  rule: ComplianceRule,
  device: string,
  { nodes, unreadFields }: Pick<FoundNodes, "nodes" | "unreadFields">,
  budget: FleetBudget,
): Steps<Diagnostic | undefined> {
  const work = budget.nextDevice(nodes);
  for (const node of nodes) {
    const { limit } = yield* judgeNodes(rule, { nodes: [node], unreadFields }, work);
    if (limit === undefined) continue;
    const problem = budget.hasCutShort
      ? "the submitted rules take too many steps on all devices together"
      : limit.problem;
    const message = `${limit.field} reaches a cost limit on ${device} at ${limit.path}: ${problem}`;
    return {
      ...sourceError("compliance-expression" satisfies RuleDiagnosticCode, message, rule.positionOf([limit.field])),
      remedy: "use fewer loops within loops, or apply the rule to fewer nodes",
    };
  }
  return undefined;
}

type Selection = Pick<ComplianceRule, "devices" | "positionOf"> & Partial<Pick<ComplianceRule, "waivers">>;

/** The names and selectors of a rule or calendar that match no device, or cost too much. */
export function selectionErrors(rule: Selection, records: readonly SelectableDevice[]): readonly Diagnostic[] {
  const { waivers = [] } = rule;
  const cost = checkSelectorCost(
    [rule, ...waivers].flatMap(({ devices }) => devices),
    records.length,
  );
  if (cost.kind === "error")
    return cost.diagnostics.map((each) => ({
      ...each,
      places: [{ kind: "source", position: rule.positionOf(["devices"]) }],
    }));
  return [
    ...deviceErrors(rule, rule.devices, ["devices"], records),
    ...waivers.flatMap(({ devices }, index) => deviceErrors(rule, devices, ["waivers", index, "devices"], records)),
  ];
}

function deviceErrors(
  rule: Selection,
  names: readonly string[],
  field: Field,
  records: readonly SelectableDevice[],
): readonly Diagnostic[] {
  return names.flatMap((name, index): readonly Diagnostic[] => {
    const position = rule.positionOf([...field, index]);
    if (!isSelector(name))
      return records.some((each) => each.name === name)
        ? []
        : [
            sourceError(
              "unknown-device",
              `there is no device ${name}`,
              position,
              "a name that tenure device list shows",
            ),
          ];
    const selected = selectDevices(name, records);
    return selected.kind === "ok"
      ? []
      : selected.diagnostics.map((each) => ({ ...each, places: [{ kind: "source", position }] }));
  });
}

function subjectError(
  rule: ComplianceRule,
  field: Field,
  subject: string,
  readers: readonly (NodeReader | Unanswerable)[],
): Diagnostic {
  const refusals = readers.filter((each) => "reason" in each);
  const why = refusals.find(({ reason }) => reason !== "not-in-model") ?? refusals[0];
  const error = sourceError(
    "compliance-subject" satisfies RuleDiagnosticCode,
    `${subject} cannot be checked on any device of rule ${rule.name}: ${why?.message ?? "none is imported"}`,
    rule.positionOf(field),
    why?.diagnostics?.[0]?.expected,
  );
  const lacksKind = why !== undefined && "kind" in rule.subject;
  return lacksKind ? { ...error, remedy: "check a path or lines of these devices instead, or delete the rule" } : error;
}

/** A waiver that can cover nothing would be a silent mistake. */
function waiverErrors(
  rule: ComplianceRule,
  { path }: Waiver,
  field: Field,
  models: readonly QueryModel[],
): readonly Diagnostic[] {
  const { subject } = rule;
  if (path === undefined || "lines" in subject) return [];
  const wrong = (expected: string): readonly Diagnostic[] => [
    sourceError("compliance-subject", `${path} covers no node of rule ${rule.name}`, rule.positionOf(field), expected),
  ];
  if ("kind" in subject)
    return `${path} `.startsWith(`${subject.kind} `) ? [] : wrong(`${subject.kind} and the id of a resource`);
  const readers = models.map((model) => readerOf({ path }, model));
  if (!readers.some((each) => "read" in each)) return [subjectError(rule, field, path, readers)];
  const patternsOf = (text: string, model: QueryModel): NonNullable<NodeReader["patterns"]> => {
    const reader = readerOf({ path: text }, model);
    return ("read" in reader ? reader.patterns : undefined) ?? [];
  };
  const isAbove = models.some((model) =>
    patternsOf(path, model).some((waived) =>
      patternsOf(subject.path, model).some(
        (checked) => waived.length <= checked.length && overlapTest(waived)(formatInstancePath(checked)),
      ),
    ),
  );
  return isAbove ? [] : wrong(`a path at or above ${subject.path}`);
}

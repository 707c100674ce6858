import { compareText } from "../../model/compare-text.ts";
import { isWithin, parentPathText } from "../../model/path.ts";
import { describeNeeds } from "../approval/approvals.ts";
import type { GoalChange } from "../compare/goal-changes.ts";
import { causeText } from "../attribute.ts";
import { checkText } from "./check-text.ts";
import { describeFinding, describeServiceLine } from "./finding-text.ts";
import type { Finding } from "../finding.ts";
import type { OperationDocument } from "../documents/operation-json.ts";
import { type ShownOperation, operationLines, overviewLines } from "./operation-text.ts";
import { IMPACT_CLASSES, type OperationCause } from "../operation.ts";
import type {
  AffectedService,
  PlanDirection,
  PlanHeader,
  PlanScope,
  PlanSection,
  PlannedDefinition,
  PlannedInstance,
  SectionService,
} from "../documents/plan-document.ts";
import type { PlainJson } from "../documents/plain-json.ts";
import { counted, namesText, valueText, visibleText } from "./value-text.ts";
import { writeText, writeWarnings } from "./write-text.ts";
import { rolloutLines } from "../rollout/rollout-text.ts";

/**
 * The plan as the person reads it who signs it. First what it is and what holds for all of it, then the number of changes on each device and
 * the services that it affects; then the devices by name, in each the changes in plan order, gathered under what caused them, with values
 * before and after, and beside each service what of it goes, stays and why; last the findings.
 *
 * Everything that the documents say stands here. A long list has an overview before it, never instead of it.
 */
export function summarisePlan(header: PlanHeader, sections: readonly PlanSection[]): string {
  const sorted = [...sections].sort((a, b) => compareText(a.name, b.name));
  const warnings = [...sorted.flatMap(unmanagedDeletes), ...writeWarnings(sorted)].map((text) => `Warning: ${text}`);
  const lines = [
    ...conditionLines(header),
    ...wayInLines(sorted),
    ...(sorted.length > 1
      ? ["", ...sorted.map((section) => `${section.name}: ${countText(section, header.direction)}`)]
      : []),
    ...instanceLines(header.instances ?? []),
    ...affectedLines(header.affected ?? []),
    ...definitionLines(header.definitions ?? []),
    ...(header.changes === undefined ? [] : ["", ...header.changes.flatMap(goalLines)]),
    ...sorted.flatMap((section) => ["", ...sectionLines(section, header.direction)]),
    ...(warnings.length === 0 ? [] : ["", ...warnings]),
  ];
  return lines.map((line) => `${visibleText(line)}\n`).join("");
}

function unmanagedDeletes({ name, findings }: PlanSection): readonly string[] {
  return findings.flatMap((each) =>
    each.kind === "unmanaged" && each.effect === "deleted"
      ? [`${name}: deletes the unmanaged node ${each.path}, which Tenure cannot restore`]
      : [],
  );
}

/** A goal file is plain JSON: its paths have no keys, its members no other meaning than their own, and all of them are shown. */
function goalLines({ op, path, before, after }: GoalChange): readonly string[] {
  if (op === "replace") return [`~ ${path}: ${JSON.stringify(before)} -> ${JSON.stringify(after)}`];
  const [mark, value] = op === "create" ? ["+", after] : ["-", before];
  const [first = "", ...more] = JSON.stringify(value, undefined, 2).split("\n");
  return [`${mark} ${path}: ${first}`, ...more.map((line) => `    ${line}`)];
}

function conditionLines(header: PlanHeader): readonly string[] {
  const { scope, approval, sections } = header;
  // Those of earlier versions say it by their scope.
  const without = scope.kind === "devices" ? scope.devices.filter((device) => !Object.hasOwn(sections, device)) : [];
  const { unread = without } = header;
  const nothing =
    header.revisionBody === undefined
      ? "nothing is planned for it"
      : "nothing is sent to it, and its desired state changes all the same";
  const others = approval.author === "may-approve" ? "" : ", not by its author";
  return [
    `${directionText(header.direction)}${scope.kind === "host" ? hostText(scope) : `, ${header.policy}`}`,
    ...(scope.kind === "devices" ? scope.paths.map((path) => `only at and below ${path}`) : []),
    ...rolloutLines(header.rollout),
    ...(header.includeDrift ? ["makes good all other drift on these devices too"] : []),
    ...(header.allowUnrelated ? ["applies even if unrelated configuration changes until then"] : []),
    ...unread.map((device) => `${device} could not be read: ${nothing}`),
    `needs ${describeNeeds(approval)}${others} (policy ${approval.policy})`,
  ];
}

/** Said once, since most devices do not show it: beside every change it would hide what is special. */
function wayInLines(sections: readonly PlanSection[]): readonly string[] {
  const devices = new Map<string, string[]>();
  for (const { name, findings } of sections)
    for (const finding of findings) {
      if (finding.kind !== "management-path-unknown") continue;
      const missing = finding.missing.join(" and ");
      devices.set(missing, [...(devices.get(missing) ?? []), name]);
    }
  return [...devices].map(
    ([missing, names]) =>
      `Warning: cannot identify the management ${missing} on ${namesText(names)}. Check that this plan keeps management access.`,
  );
}

function directionText(direction: PlanDirection): string {
  switch (direction) {
    case "change":
      return "change of desired state";
    case "enforce":
      return "drift: the device gets the desired configuration";
    case "accept":
      return "drift: desired state takes what the device has";
    case "export":
      return "goal file";
  }
}

function hostText({ host, exported }: Extract<PlanScope, { readonly kind: "host" }>): string {
  return ` for host ${host} to fetch, ${exported === undefined ? "its first" : `in place of ${exported}`}`;
}

function affectedLines(affected: readonly AffectedService[]): readonly string[] {
  if (affected.length === 0) return [];
  return [
    "",
    "services",
    ...affected.flatMap(({ service, status, because, more }) => [
      `  ${service} becomes ${status}`,
      ...because.map(({ device, path, reason, required, found }) => {
        const needs = required === undefined ? "to be there" : valueText(required);
        return `    ${reason}: ${device} ${path}: required ${needs}, found ${valueText(found)}`;
      }),
      ...(more === undefined ? [] : [`    and ${String(more)} more`]),
    ]),
  ];
}

/** A new instance with all that it says, one that changes with what differs. */
function instanceLines(instances: readonly PlannedInstance[]): readonly string[] {
  if (instances.length === 0) return [];
  return ["", "instances", ...instances.flatMap(instanceText).map((line) => `  ${line}`)];
}

function instanceText({ service, before, after }: PlannedInstance): readonly string[] {
  if (after === undefined) return [`- ${service}`];
  if (before === undefined) {
    const parameters = membersOf(after.parameters).map(([name, value]) => `    ${name}: ${valueText(value)}`);
    return [`+ ${service} (${after.definition}) on ${namesText(after.targets)}`, ...parameters];
  }
  const [old, now] = [new Map(membersOf(before.parameters)), new Map(membersOf(after.parameters))];
  const changed = (what: string, from: string, to: string): readonly string[] =>
    from === to ? [] : [`    ${what}: ${from} -> ${to}`];
  const lines = [
    ...changed("definition", before.definition, after.definition),
    ...targetLines(before.targets, after.targets),
    ...[...new Set([...old.keys(), ...now.keys()])].flatMap((name) =>
      changed(name, valueText(old.get(name)), valueText(now.get(name))),
    ),
  ];
  return [`~ ${service}`, ...(lines.length === 0 ? [`    other rules of ${after.definition}`] : lines)];
}

/** Which devices the instance comes to, and which it leaves. */
function targetLines(before: readonly string[], after: readonly string[]): readonly string[] {
  const [old, now] = [new Set(before), new Set(after)];
  const added = after.filter((name) => !old.has(name));
  const left = before.filter((name) => !now.has(name));
  return [
    ...(added.length === 0 ? [] : [`    comes to ${namesText(added)}`]),
    ...(left.length === 0 ? [] : [`    leaves ${namesText(left)}`]),
  ];
}

function membersOf(parameters: PlainJson): readonly (readonly [string, PlainJson])[] {
  return typeof parameters === "object" && parameters !== null ? Object.entries(parameters) : [];
}

function definitionLines(definitions: readonly PlannedDefinition[]): readonly string[] {
  if (definitions.length === 0) return [];
  return [
    "",
    "definitions",
    ...definitions.map(({ name, version, effect }) => `  ${effect === "removed" ? "-" : "+"} ${name} ${version}`),
  ];
}

/** The number of changes, and of those of each class. */
function countText(section: PlanSection, direction: PlanDirection): string {
  if (direction === "accept") {
    const { length } = section.findings.flatMap(takenOver);
    return length === 0 ? "nothing to take over" : `${counted(length, "change")} of desired state`;
  }
  const classes = IMPACT_CLASSES.flatMap((impact) => {
    const count = section.impact[impact];
    return count === undefined ? [] : [`${String(count)} ${impact}`];
  });
  const { length } = section.operations;
  return length === 0 ? "no operations" : `${counted(length, "operation")}: ${classes.join(", ")}`;
}

function sectionLines(section: PlanSection, direction: PlanDirection): readonly string[] {
  const read = section.completeness === "complete" ? "" : ` (observation ${section.completeness})`;
  const lines = [`device ${section.name}: ${countText(section, direction)}${read}`];
  if (section.write !== undefined && section.operations.length > 0) lines.push(`  ${writeText(section.write)}`);
  lines.push(...(section.checks ?? []).map((check) => `  ${checkText(check)}`));
  const groups = new Map<string, OperationDocument[]>();
  for (const operation of section.operations) {
    const cause = operation.causes.map(causeText).join(" and ");
    const group = groups.get(cause);
    if (group === undefined) groups.set(cause, [operation]);
    else group.push(operation);
  }
  const told = new Set<SectionService>();
  for (const [cause, operations] of groups) {
    lines.push(`  because of ${cause}`, ...listLines(operations));
    const service = section.services.find((each) => causeText(causeOf(each)) === cause);
    if (service === undefined) continue;
    told.add(service);
    lines.push(...service.lines.map((line) => `    ${describeServiceLine(line)}`));
  }
  // Who has no operation of its own: what it asks for is there, or shares its operations with others.
  for (const service of section.services) {
    if (told.has(service) || (service.effect === "affected" && service.lines.length === 0)) continue;
    lines.push(`  ${causeText(causeOf(service))}: no operation for it alone`);
    lines.push(...service.lines.map((line) => `    ${describeServiceLine(line)}`));
  }
  if (direction === "accept") lines.push(...takenLines(section.findings));
  const others = section.findings.filter(
    (finding) =>
      finding.kind !== "management-path-unknown" && (direction !== "accept" || takenOver(finding).length === 0),
  );
  if (others.length > 0) {
    const isActedOn = actedOn(section.operations);
    const told = (finding: Finding): string => {
      const isDone = finding.kind === "drift" && finding.scope === "touched" && finding.op !== "move";
      if (direction !== "change" || !isDone || isActedOn(finding.path)) return describeFinding(finding, direction);
      const { path, found } = finding;
      return found === undefined
        ? `the device lacks it already: ${path}`
        : `the device has it already: ${path}: ${valueText(found)}`;
    };
    lines.push("  findings", ...others.map((finding) => `    ${told(finding)}`));
  }
  return lines;
}

/** What desired state takes over, and apart from that what it loses by it although nobody changed the device. */
function takenLines(findings: readonly Finding[]): readonly string[] {
  const sinceOf = (each: Finding): number | undefined => (each.kind === "drift" ? each.undoes : undefined);
  const [since] = findings.flatMap((each) => sinceOf(each) ?? []);
  const undone = findings.filter((each) => sinceOf(each) !== undefined).flatMap(takenOver);
  const taken = findings.filter((each) => sinceOf(each) === undefined).flatMap(takenOver);
  return [
    ...(taken.length === 0 ? [] : ["  desired state before -> after", ...listLines(taken)]),
    ...(undone.length === 0
      ? []
      : [
          `  takes back changes of desired state since revision ${String(since)} that were never sent`,
          ...listLines(undone),
        ]),
  ];
}

/** Does an operation act on the path, on something above it or on something in it, or does one of these go by itself? */
function actedOn(operations: readonly OperationDocument[]): (path: string) => boolean {
  const paths = new Set(operations.flatMap(({ path, implied = [] }) => [path, ...implied.map((gone) => gone.path)]));
  const above = new Set<string>();
  for (const path of paths) for (let at = path; at !== "/" && !above.has(at); at = parentPathText(at)) above.add(at);
  return (path) => above.has(path) || isWithin(path, paths);
}

function listLines(operations: readonly ShownOperation[]): readonly string[] {
  const overview = overviewLines(operations);
  const all = operations.flatMap(operationLines);
  return [...overview, ...(overview.length === 0 ? [] : ["all of them:"]), ...all].map((line) => `    ${line}`);
}

function causeOf({ service, effect }: SectionService): OperationCause {
  return effect === "removed" ? { kind: "service-remove", service } : { kind: "service-put", service };
}

/** What an accepting plan changes in desired state; none where the finding is of something else. */
function takenOver(finding: Finding): readonly ShownOperation[] {
  if (finding.kind !== "drift" || finding.scope !== "touched") return [];
  const { op, path, expected, found, insert } = finding;
  switch (op) {
    // The device lacks it, so desired state loses it.
    case "create":
      return [{ op: "delete", path, ...(expected === undefined ? {} : { before: expected }) }];
    case "delete":
      return [
        {
          ...{ op: "create", path },
          ...(found === undefined ? {} : { after: found }),
          ...(insert === undefined ? {} : { insert }),
        },
      ];
    case "replace":
      return [
        {
          ...{ op, path },
          ...(expected === undefined ? {} : { before: expected }),
          ...(found === undefined ? {} : { after: found }),
        },
      ];
    case "move":
      return [{ op, path, ...(insert === undefined ? {} : { insert }) }];
  }
}

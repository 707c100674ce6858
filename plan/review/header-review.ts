/** The parts of a review that come from the plan's header: terms, services, a host's goal file. */
import { subjectNames } from "../text/check-text.ts";
import { isObjectStatement } from "../state/broken-references.ts";
import { NEIGHBOR_LIMIT } from "../state/reach.ts";
import { isPrefixStatement } from "../state/stated-losses.ts";
import type { PlainJson } from "../documents/plain-json.ts";
import { sortNaturally } from "../../model/natural-order.ts";
import { describeNeeds } from "../approval/approvals.ts";
import type { GoalChange } from "../compare/goal-changes.ts";
import type { AffectedService, PlanHeader, PlannedAllocation, PlannedInstance } from "../documents/plan-document.ts";
import { counted, namesText, valueText } from "../text/value-text.ts";
import { deviceRanges } from "./device-ranges.ts";
import type { SharedNote } from "./notes.ts";
import { type NodeText, pathWithValue } from "./node-text.ts";
import type { DiffLine, ReviewBlock } from "./review.ts";
import { rolloutLines } from "../rollout/rollout-text.ts";
import { type Abridged, definitionLines, definitionWarnings } from "./services/definition-lines.ts";
import { complianceWarnings } from "./services/compliance-warnings.ts";
import { groupBy } from "../../model/grouped.ts";
import { REDACTED } from "../../model/redacted.ts";
import { testTermsText } from "../device-test/terms.ts";
import { putWarnings } from "./services/difference-text.ts";
import { fieldLines, parameterLines } from "./services/parameter-lines.ts";
import { consentTerms } from "./services/consent-terms.ts";
import {
  MIN_COUNTED,
  type Writes,
  adoptedDocuments,
  adoptedInstances,
  adoptedLines,
} from "./brief/adopted-services.ts";
import { definitionName, isBuiltInKind } from "./services/document-label.ts";
import { unreadWarnings } from "./unread-devices.ts";

const SHOWN_LINK_LOSSES = 20;

const POLICY_TEXTS = {
  "all-or-nothing": "All-or-nothing: if one device fails, the others are rolled back.",
  "per-device": "Per-device: if one device fails, the others keep the change.",
};

export function expectedLossLines(statements: readonly string[] = []): readonly string[] {
  if (statements.length === 0) return [];
  const hasPeerOrPort = statements.some((each) => !isPrefixStatement(each) && !isObjectStatement(each));
  const supplied = hasPeerOrPort ? ", with the prefixes that have no other source" : "";
  return [`Expected loss: ${statements.join(", ")}${supplied}.`];
}

export function expectedGainLines(statements: readonly string[] = []): readonly string[] {
  const gains = statements.map((each) => (isPrefixStatement(each) ? each : `any route to ${each}`));
  return gains.length === 0 ? [] : [`May newly advertise: ${gains.join(", ")}.`];
}

function neighborLines({ neighbors }: PlanHeader): readonly string[] {
  if (neighbors === undefined) return [];
  const { names, unchecked, farEnds, prefixes } = neighbors;
  const ends = farEnds.flatMap((end) => subjectNames(end).map((subject) => `${subject} on ${end.name}`));
  const lost = [...ends, ...prefixes.filter((prefix) => !/^[\d.]+\/32$|\/128$/u.test(prefix))];
  return [
    ...(names.length === 0 ? [] : [`The state check also reads ${deviceRanges(names)}.`]),
    ...(unchecked === undefined ? [] : [`Not checked: ${deviceRanges(unchecked)} (${NEIGHBOR_LIMIT}).`]),
    ...(lost.length === 0 ? [] : [`Expected loss on links: ${namesText(lost, SHOWN_LINK_LOSSES)}.`]),
  ];
}

export function planTerms(header: PlanHeader): readonly string[] {
  const { scope } = header;
  return [
    header.test === undefined ? policyText(header) : testTermsText(header.test),
    ...rolloutLines(header.rollout),
    ...(scope.kind === "devices" ? scope.paths.map((path) => `Limited to ${path}.`) : []),
    ...(header.includeDrift ? ["Also corrects all other drift on these devices."] : []),
    ...(header.allowUnrelated ? ["Applies even if unrelated configuration changes first."] : []),
    ...expectedLossLines(header.expectLoss),
    ...expectedGainLines(header.expectGain),
    ...neighborLines(header),
    ...(header.noCheck ? ["Not checked after the write (--no-check): no loss undoes this change."] : []),
    ...(header.agent === undefined ? [] : [`Proposed by agent ${header.agent}. Only a person can approve it.`]),
    ...approvalTerms(header),
  ];
}

/** The state of a plan says who must approve it. With one device, both policies do the same. */
export function usualTerms({
  approval,
  sections = {},
  unread = [],
}: Pick<PlanHeader, "approval" | "unread"> & Partial<PlanHeader>): readonly string[] {
  const hasOneDevice = Object.keys(sections).length + unread.length <= 1;
  return [POLICY_TEXTS["all-or-nothing"], ...(hasOneDevice ? [POLICY_TEXTS["per-device"]] : []), needsText(approval)];
}

export function approvalTerms({ approval, consent }: PlanHeader): readonly string[] {
  return [needsText(approval), ...consentTerms(consent)];
}

function needsText(approval: PlanHeader["approval"]): string {
  const author = approval.author === "may-approve" ? "" : ", not from its author";
  return `Needs ${describeNeeds(approval)}${author} (policy ${approval.policy}).`;
}

function policyText({ scope, direction, policy, ownershipOnly, decommissioned }: PlanHeader): string {
  if (scope.kind === "host")
    return scope.exported === undefined
      ? `Exports the first goal file of host ${scope.host}.`
      : `Replaces goal file ${scope.exported} of host ${scope.host}.`;
  if (decommissioned !== undefined)
    return `Removes ${deviceRanges(decommissioned)} from Tenure and keeps the history. No device is contacted.`;
  if (ownershipOnly !== undefined) return "Changes ownership only. Nothing is sent to devices.";
  if (direction === "accept") return "Updates desired state only. Nothing is sent to devices.";
  return POLICY_TEXTS[policy];
}

export function headerBlock(header: PlanHeader, writes: Writes, cut?: Abridged): ReviewBlock {
  const { scope, instances = [], affected = [], changes = [] } = header;
  if (scope.kind === "host")
    return { title: `Host ${scope.host}`, devices: [], lines: changes.flatMap(goalLines), notes: [] };
  // The others are warnings.
  const repaired = affected.filter(({ status }) => status === "consistent");
  return { ...servicesBlock(header, writes, cut), notes: statusNotes(repaired, instances) };
}

interface StatusChange {
  readonly service: string;
  readonly status: string;
  readonly file?: string | undefined;
}

export function statusNote({ service, status, file }: StatusChange): string {
  return `Service ${service} becomes ${status}${file === undefined ? "" : ` (${file})`}`;
}

/** A new or waiting service needs no note that it is consistent. */
export function statusNotes(
  changes: readonly StatusChange[],
  instances: readonly PlannedInstance[],
): readonly string[] {
  const plain = new Set(instances.flatMap(({ service, before, waiting }) => (!before || waiting ? service : [])));
  return sortNaturally(changes, ({ service }) => service)
    .filter(({ service, status }) => status !== "consistent" || !plain.has(service))
    .map(statusNote);
}

type Documents = Pick<PlanHeader, "definitions" | "upgrades" | "instances">;

export function servicesBlock(documents: Documents, writes: Writes, cut?: Abridged): ReviewBlock {
  const { instances = [], definitions = [] } = documents;
  const block = { title: "Services", devices: [], lines: documentLines(documents, cut), notes: [] };
  const adopted = new Set(adoptedInstances(instances, writes));
  const moves = sharedMoves(instances);
  const summarised = new Set([...adopted, ...moves.flat()]);
  if (summarised.size === 0) return block;
  const others = instances.filter((each) => !summarised.has(each));
  const shown =
    adopted.size === instances.length && writes.devices.size === 0
      ? adoptedDocuments(definitions, instances)
      : definitions;
  const rest = documentLines({ ...documents, definitions: shown, instances: others }, cut);
  const moved = moves.flatMap((group) => [
    line("update", 0, counted(group.length, "service")),
    ...instanceLines(group[0]).slice(1),
  ]);
  return {
    ...block,
    brief: { isCounted: true, lines: [...rest, ...moved, ...(adopted.size === 0 ? [] : adoptedLines([...adopted]))] },
  };
}

/** Groups of services whose only change is the same new origin, as when CI takes over a directory. */
function sharedMoves(
  instances: readonly PlannedInstance[],
): readonly (readonly [PlannedInstance, ...PlannedInstance[]])[] {
  const moved = instances.filter((each) => each.fields?.[0]?.name === "origin" && instanceLines(each).length === 2);
  return groupBy(moved, ({ fields }) => JSON.stringify(fields)).filter(({ length }) => length >= MIN_COUNTED);
}

function documentLines(documents: Documents, cut?: Abridged): readonly DiffLine[] {
  const instances = sortNaturally(documents.instances ?? [], ({ service }) => service);
  return [...definitionLines(documents, cut), ...instances.flatMap(instanceLines)];
}

/** All but those about services that become inconsistent. */
export function headerWarnings(header: PlanHeader, cut?: Abridged): readonly SharedNote[] {
  const texts = [
    ...unreadWarnings(header),
    ...(header.decommissioned === undefined ? [] : [decommissionText(header.decommissioned)]),
    ...Object.entries(header.notRestored ?? {}).map(([name, services]) => notRestoredText(name, services)),
    ...Object.entries(header.importedLater ?? {}).map(([name, revision]) => importedLaterText(name, revision)),
    ...definitionWarnings(header, cut),
  ];
  return [
    ...texts.map((text) => ({ names: [], text })),
    ...putWarnings(header),
    ...complianceWarnings(header.compliance),
    ...waitingWarnings(header),
  ];
}

function waitingWarnings({ instances = [] }: PlanHeader): readonly SharedNote[] {
  const topic = "unmet preconditions keep services waiting";
  return instances.flatMap(({ service, waiting = [] }) =>
    waiting.map((each) => ({ names: [], text: `service ${service} waits and changes nothing on ${each}.`, topic })),
  );
}

export function unchangedText({ services, devices, unread }: NonNullable<PlanHeader["unchanged"]>): string {
  const subject = counted(services, "unchanged service");
  if (unread === 0) return `${subject}.`;
  const whose = services === 1 ? "its" : "their";
  if (unread === devices) return `${subject}; ${whose} devices were not read.`;
  return `${subject}; ${String(unread)} of ${whose} ${String(devices)} devices ${unread === 1 ? "was" : "were"} not read.`;
}

function decommissionText(devices: readonly string[]): string {
  return `${deviceRanges(devices)}: the configuration is left as it is, including all that services wrote and any unresolved change. A rollback cannot undo this plan.`;
}

export function notRestoredText(device: string, services: readonly string[]): string {
  const lost = services.length === 0 ? "" : `, nor its part of ${services.map((name) => `service ${name}`).join(", ")}`;
  return `${device}: decommissioned since. The rollback does not restore the device or its configuration${lost}.`;
}

export function importedLaterText(device: string, revision: number): string {
  return `${device}: first imported at revision ${revision}, after the rollback target. It loses whatever its removed services own. To return to its imported configuration, use --to ${revision}.`;
}

/** `nodeTexts` is by device name. */
export function inconsistencyText(
  { service, because, more }: AffectedService,
  nodeTexts?: ReadonlyMap<string, NodeText>,
): string {
  const unmet = sortNaturally(because, ({ device, path }) => `${device} ${path}`).map(
    ({ device, path, required, found, exclusive }) => {
      const nodeText = nodeTexts?.get(device) ?? pathWithValue;
      if (exclusive) return { device, text: `its exclusive list has the foreign entry ${nodeText(path)}` };
      return { device, text: requiresText(path, required, found, nodeText) };
    },
  );
  const reasons = groupBy(unmet, ({ text }) => text).map(
    (group) => `${deviceRanges(group.map(({ device }) => device))}: ${group[0].text}`,
  );
  const rest = more === undefined ? [] : [`and ${String(more)} more`];
  return `service ${service} becomes inconsistent (${[...reasons, ...rest].join("; ")}).`;
}

export function requiresText(
  path: string,
  required: PlainJson | undefined,
  found: PlainJson | undefined,
  nodeText: NodeText = pathWithValue,
): string {
  return `requires ${nodeText(path, required)}, finds ${valueText(found)}`;
}

function line(kind: DiffLine["kind"], depth: number, text: string): DiffLine {
  return { kind, depth, text };
}

function goalLines({ op, path, before, after }: GoalChange): readonly DiffLine[] {
  if (op === "replace") return [line("update", 0, `${path} ${JSON.stringify(before)} -> ${JSON.stringify(after)}`)];
  const json = JSON.stringify(op === "create" ? after : before, undefined, 2);
  return json.split("\n").map((text, index) => line(op, 0, index === 0 ? `${path} ${text}` : text));
}

export function instanceLines(instance: PlannedInstance): readonly DiffLine[] {
  const { service, renamedFrom, before, after, fields = [], allocations = [] } = instance;
  if (after === undefined) return [line("delete", 0, `service ${service}`), ...allocations.map(allocationLine)];
  const details = [
    ...fieldLines("name", renamedFrom ?? service, service),
    ...definitionChange(before?.definition, after.definition),
    ...targetLines("create", after.targets, before?.targets ?? []),
    ...targetLines("delete", before?.targets ?? [], after.targets),
    ...parameterLines(before?.parameters, after.parameters),
    ...fields.flatMap((each) => fieldLines(each.name, each.before, each.after)),
    ...allocations.map(allocationLine),
  ];
  // A redacted parameter looks the same before and after a change.
  const secret = valueText(after.parameters).includes(REDACTED) ? ", possibly in a secret parameter" : "";
  const remark = details.length === 0 ? `its document changed${secret}` : undefined;
  return [{ ...line(before === undefined ? "create" : "update", 0, `service ${service}`), remark }, ...details];
}

/** Each has the form `NAME VERSION`. */
function definitionChange(before: string | undefined, after: string): readonly DiffLine[] {
  const old = before && definitionName(before);
  const next = definitionName(after);
  if (!isBuiltInKind(after)) return fieldLines("definition", old, next);
  if (old !== next) return fieldLines("kind", old, next);
  return fieldLines(`version of kind ${next}:`, before?.slice(next.length + 1), after.slice(next.length + 1));
}

function allocationLine({ pool, key, value, effect }: PlannedAllocation): DiffLine {
  const text = `${value} from pool ${pool}${key === "" ? "" : `, key ${JSON.stringify(key)}`}`;
  return effect === "taken" ? line("create", 1, `allocates ${text}`) : line("delete", 1, `frees ${text}`);
}

export function targetLines(
  kind: DiffLine["kind"],
  names: readonly string[],
  except: readonly string[],
): readonly DiffLine[] {
  const excluded = new Set(except);
  const changed = names.filter((name) => !excluded.has(name));
  return changed.length === 0 ? [] : [line(kind, 1, `targets ${deviceRanges(changed)}`)];
}

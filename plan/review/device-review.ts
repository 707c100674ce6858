/** One device's section as a diff with its notes. */
import { sortNaturally } from "../../model/natural-order.ts";
import { isWithin, parentPathText } from "../../model/path.ts";
import { shownCause } from "./shown-cause.ts";
import {
  type PlanDirection,
  type PlanSection,
  type SectionEffect,
  disruptivePaths,
} from "../documents/plan-document.ts";
import type { OperationDocument } from "../documents/operation-json.ts";
import type { SourceChange } from "../documents/source-change.ts";
import { type Finding, findingPaths } from "../finding.ts";
import { IMPACT_CLASSES, type ImpactClass } from "../operation.ts";
import { checkText, lossNotes, stateNotes } from "../text/check-text.ts";
import { writeLimits } from "../text/write-text.ts";
import type { ListOrders } from "./list-orders.ts";
import { type Change, changeKind, nestedDiff, withImpliedDeletes } from "./nested-diff.ts";
import {
  type Note,
  bookkeeping,
  findingNote,
  isStandingFact,
  note,
  ownershipNote,
  risk,
  warning,
  topicNote,
} from "./notes.ts";
import { objectsBehind, objectText, sourceNotes } from "./services/source-remarks.ts";
import { type NodeText, nodeTextFor } from "./node-text.ts";
import type { ChangeKind, ReviewBlock } from "./review.ts";
import { grouped } from "../../model/grouped.ts";
import { briefDiff } from "./brief/brief-diff.ts";
import { limitsAtStake } from "./limits-at-stake.ts";
import { deletionsOf, removalNotes } from "./removal-notes.ts";

interface Diff extends Pick<ReviewBlock, "cause" | "lines"> {
  /** Only one device of a block needs them. Absent: they follow from `lines`. */
  readonly briefLines?: ((isLinked: boolean) => ReviewBlock["lines"]) | undefined;
}

export interface DeviceChanges extends Diff {
  readonly name: string;
  readonly notes: readonly Note[];
  /** `lines` with the URLs of NetBox objects, which only a block of one device can show. */
  readonly linkedLines?: ReviewBlock["lines"] | undefined;
}

export interface DeviceReview extends DeviceChanges {
  readonly kinds: readonly ChangeKind[];
  /** The changes that no document asked for. They are not among `lines`. */
  readonly repairs?: Diff;
  /** The changes of earlier commits that were not applied. They are not among `lines` either. */
  readonly inherited: readonly (Diff & { readonly commit: string })[];
}

type Drift = Extract<Finding, { readonly kind: "drift" }>;

interface Changes {
  readonly cause: string | undefined;
  readonly changes: readonly Change[];
}

const RISKS: Readonly<Partial<Record<ImpactClass, { readonly label: string; readonly text: string }>>> = {
  "management-path": { label: "management access", text: "this change may cut management access." },
  "whole-device": { label: "whole device", text: "this change affects the whole device." },
  "session-reset": { label: "session reset", text: "this change may reset protocol sessions." },
};

const SAVES_DRIFT = "saving this change also saves the out-of-band changes that the plan does not correct.";

const EFFECT_TOPICS = new Map([
  ["reference", "broken references"],
  ["gap", "gaps between commands"],
  ["outage", "drains and shutdowns"],
  ["login", "changes to Tenure's login"],
  ["session", "risks to Tenure's session"],
  ["unsaved", "changes that may not be saved"],
]);

export function reviewDevice(
  section: PlanSection,
  direction: PlanDirection,
  orders?: ListOrders,
  sources: readonly SourceChange[] = [],
  commits: ReadonlyMap<string, string> = new Map(),
): DeviceReview {
  const isRepair = ({ causes }: OperationDocument): boolean =>
    causes.length > 0 && causes.every((each) => "repair" in each);
  const byCommit = grouped(
    section.operations.filter((each) => !isRepair(each)),
    (each) => inheritedFrom(each, commits),
  );
  const requested = { ...section, operations: byCommit.get("") ?? [] };
  const inherited = [...byCommit].flatMap(([commit, operations]) =>
    commit === "" ? [] : { commit, ...written({ ...section, operations }) },
  );
  const repairs = written({ ...section, operations: section.operations.filter(isRepair) });
  const { cause, changes } = direction === "accept" ? accepted(section) : written(requested);
  const all = [...changes, ...inherited.flatMap((each) => each.changes), ...repairs.changes];
  const nodeText = nodeTextFor(orders);
  const objects = objectsBehind(requested, sources);
  const deletions = deletionsOf(section.operations);
  const remarked = (isLinked: boolean): readonly Change[] =>
    changes.map((change, index) => {
      const object = objects[index];
      if (object === undefined) return change;
      const source = `NetBox ${objectText(object)}${isLinked ? ` ${object.url}` : ""}`;
      return { ...change, remark: [change.remark ?? [], source].flat().join("; ") };
    });
  const diffOf = (part: Changes): Diff => ({
    cause: part.cause,
    lines: nestedDiff(part.changes, orders),
    briefLines: () => briefDiff(part.changes, orders),
  });
  return {
    name: section.name,
    cause,
    lines: nestedDiff(remarked(false), orders),
    linkedLines: objects.length === 0 ? undefined : nestedDiff(remarked(true), orders),
    briefLines: (isLinked) => briefDiff(remarked(isLinked), orders),
    ...(repairs.changes.length > 0 && { repairs: diffOf(repairs) }),
    inherited: inherited.map((each) => ({ commit: each.commit, ...diffOf(each) })),
    kinds: withImpliedDeletes(all).map(changeKind),
    notes: [
      ...sourceNotes(sources),
      ...sortNaturally(section.services, ({ service }) => service).flatMap(({ service, lines }) => [
        ...removalNotes(service, lines, deletions, nodeText),
        ...sortNaturally(lines, ({ path }) => path).flatMap((line) => ownershipNote(service, line, nodeText) ?? []),
      ]),
      ...(direction === "accept" ? acceptedNotes(section, nodeText) : findingNotes(section, direction, all, nodeText)),
      ...(section.effects ?? []).map((each) =>
        isVlanMove(each, section.operations) ? bookkeeping(note(each.message)) : effectNote(each),
      ),
      ...(section.completeness === "complete" ? [] : [warning("only part of the running configuration was read.")]),
      ...(section.checks ?? []).map((check) => note(checkText(check))),
      ...stateNotes(section).map((text) => (section.state?.isDefault ? bookkeeping(note(text)) : note(text))),
      ...lossNotes(section).map((text) => note(text)),
      ...[...(section.cli?.warnings ?? []), ...(section.cli?.unsure ?? [])].map((text) => warning(`${text}.`)),
      ...writeNotes(section),
    ].map(limitsAtStake(section, all)),
  };
}

/** `access vlan 10 -> 40`, marked as disruptive, already says that the port leaves VLAN 10. */
function isVlanMove({ message, operations: paths }: SectionEffect, operations: readonly OperationDocument[]): boolean {
  const lost = / no longer carries VLAN (\d+)$/u.exec(message)?.[1];
  const move = lost === undefined || paths.length !== 1 ? undefined : operations.find(({ path }) => path === paths[0]);
  return move?.op === "replace" && [lost, Number(lost)].some((vlan) => vlan === move.before);
}

function effectNote({ kind, message, filter }: SectionEffect): Note {
  if (filter?.verdict === "same") return filter.findings.length === 0 ? bookkeeping(note(message)) : note(message);
  if (filter !== undefined)
    return { ...warning(filter.subject, filter.mayOpen ? "filters may permit more" : "filters change"), filter };
  if (kind === "policy" || kind === "unknown") return note(message);
  // A restore must list all that it leaves out.
  if (kind === "unwritable") return warning(`${message}.`);
  return warning(`${message}.`, EFFECT_TOPICS.get(kind) ?? `effects on ${kind} resources`);
}

/** `commits` has those of the inherited services. Empty for an operation of the plan's own commit. */
function inheritedFrom({ causes }: OperationDocument, commits: ReadonlyMap<string, string>): string {
  const found = causes.map((cause) => ("service" in cause ? commits.get(cause.service) : undefined));
  return found.includes(undefined) ? "" : (found[0] ?? "");
}

function written(section: PlanSection): Changes {
  const { operations } = section;
  const disruptive = disruptivePaths(section);
  const opening = disruptivePaths({ effects: (section.effects ?? []).filter(({ filter }) => filter?.mayOpen) });
  const causes = operations.map((operation) => operation.causes.map(shownCause).join(" and "));
  const cause = new Set(causes).size === 1 ? causes[0] : undefined;
  const changes = operations.map((operation, index) => ({
    ...operation,
    risk: riskLabel(operation.impact, disruptive.has(operation.path), opening.has(operation.path)),
    remark: cause === undefined ? causes[index] : undefined,
  }));
  return { cause, changes };
}

function findingNotes(
  { findings }: PlanSection,
  direction: PlanDirection,
  changes: readonly Change[],
  nodeText: NodeText,
): readonly Note[] {
  const isWritten = touches(findings.length === 0 ? [] : changes);
  return inDisplayOrder(findings).map((finding) => {
    if (direction === "change" && isStandingFact(finding, isWritten))
      return bookkeeping(findingNote(finding, nodeText));
    if (direction !== "change" || !isTouchedDrift(finding) || finding.op === "move" || isWritten(finding.path))
      return findingNote(finding, nodeText);
    const topic = finding.found === undefined ? "Already absent from the device" : "Already on the device";
    return topicNote(topic, finding, nodeText(finding.path, finding.found));
  });
}

function inDisplayOrder(findings: readonly Finding[]): readonly Finding[] {
  return sortNaturally(findings, (finding) => `${finding.kind} ${findingPaths(finding).join(" ")}`);
}

function riskLabel(impact: ImpactClass, isDisruptive: boolean, opensFilter: boolean): string | undefined {
  const labels = [RISKS[impact]?.label, isDisruptive && "disruptive", opensFilter && "opens filter"];
  return labels.filter(Boolean).join(", ") || undefined;
}

/** Is there a change at, above or below a path? */
function touches(changes: readonly Change[]): (path: string) => boolean {
  const paths = new Set(withImpliedDeletes(changes).map(({ path }) => path));
  const above = new Set<string>();
  for (const path of paths) for (let at = path; at !== "/" && !above.has(at); at = parentPathText(at)) above.add(at);
  return (path) => above.has(path) || isWithin(path, paths);
}

function isTouchedDrift(finding: Finding): finding is Drift & { readonly scope: "touched" } {
  return finding.kind === "drift" && finding.scope === "touched";
}

function accepted({ findings }: PlanSection): Changes {
  const drift = findings.filter(isTouchedDrift);
  return { cause: drift.length === 0 ? undefined : "accepted drift", changes: drift.map(acceptedChange) };
}

function acceptedNotes({ findings }: PlanSection, nodeText: NodeText): readonly Note[] {
  const discards = findings.filter(isTouchedDrift).some(({ undoes }) => undoes !== undefined);
  return [
    ...inDisplayOrder(findings).flatMap((finding) => (isTouchedDrift(finding) ? [] : findingNote(finding, nodeText))),
    ...(discards ? [warning("discards recorded changes that were never sent to the device.")] : []),
  ];
}

/** A finding has the operation that would correct the device; desired state takes the opposite one. */
function acceptedChange({ op, path, expected, found, insert, undoes, lines }: Drift): Change {
  return {
    op: op === "create" ? "delete" : op === "delete" ? "create" : op,
    path,
    ...(expected === undefined || op === "move" ? {} : { before: expected }),
    ...(found === undefined ? {} : { after: found }),
    ...(insert === undefined ? {} : { insert }),
    ...(lines && { lines: { context: lines.context, before: lines.after, after: lines.before } }),
    remark: undoes === undefined ? undefined : `discards a change recorded after revision ${String(undoes)}`,
  };
}

function writeNotes({ operations, impact, write, savesDrift }: PlanSection): readonly Note[] {
  const risks = IMPACT_CLASSES.flatMap((each) => (each in impact ? (RISKS[each]?.text ?? []) : [])).map(risk);
  const saved = savesDrift ? [warning(SAVES_DRIFT, "out-of-band changes are saved")] : [];
  if (write === undefined || operations.length === 0) return [...risks, ...saved];
  return [
    bookkeeping(note(`Protocol ${write.protocol}, commit class ${write.commitClass}`)),
    ...risks,
    ...writeLimits(write).map(({ text, label }) => ({ ...risk(`${text}.`), limit: label })),
    ...saved,
  ];
}

import { compareNatural, sortNaturally } from "../../../model/natural-order.ts";
import type { ProposalDocument, ProposalFinding } from "../../../contract/documents.ts";
import { compareText } from "../../../model/compare-text.ts";
import type { Explanation } from "../../../services/ownership/explanation.ts";
import { setByText, valueText } from "../output/value-text.ts";
import { placementText } from "../../../services/ownership/draft/list-order.ts";
import { linesText } from "../output/terminal-text.ts";
import {
  importedLaterText,
  instanceLines,
  notRestoredText,
  unchangedText,
  waitingInstances,
} from "../../../plan/review/header-review.ts";
import { diffLineText } from "../../../plan/review/review-text.ts";
import { CHANGE_MARKS, type DiffLine } from "../../../plan/review/review.ts";
import { type Abridged, definitionLines, definitionWarnings } from "../../../plan/review/services/definition-lines.ts";
import { notCorrectedLines, putWarnings } from "../../../plan/review/services/difference-text.ts";

const ABRIDGED: Abridged = { showAll: "--json shows all" };

/** Lists by device the nodes that are set, deleted and kept, with the reasons. */
export function proposalText(proposal: ProposalDocument): string {
  const names = new Map(proposal.wishes.map((wish) => [wish.device, wish.name]));
  const instances = new Map(proposal.instances?.map((each) => [each.service, instanceLines(each).slice(1)]));
  const renamed = new Set(proposal.instances?.map(({ renamedFrom }) => renamedFrom));
  const services = sortNaturally(proposal.services, ({ name }) => name).flatMap(({ name, effect }) => [
    `service ${name} is ${renamed.has(name) ? "renamed" : effect}`,
    ...(instances.get(name) ?? []).map(markedText),
  ]);
  const definitions = definitionLines(proposal, ABRIDGED).map(markedText);
  const head = proposal.to === undefined ? [] : [`back to revision ${proposal.to}`];
  const lines = [...head, ...definitions, ...services];
  for (const each of proposal.explanations) if (each.kind === "left-alone") lines.push(explanationText(each));
  const removed = new Set(proposal.services.filter(({ effect }) => effect === "removed").map(({ name }) => name));
  const explained = proposal.explanations.filter(
    // A removed service obviously loses its links.
    (each) =>
      each.kind !== "left-alone" && !(each.kind === "relinked" && each.change === "ended" && removed.has(each.service)),
  );
  const nameOf = (device: string): string => names.get(device) ?? device;
  const devices = [...new Set(explained.map((each) => each.device))].sort((a, b) =>
    compareNatural(nameOf(a), nameOf(b)),
  );
  for (const device of devices) {
    lines.push(`device ${nameOf(device)}`);
    for (const each of inDisplayOrder(explained.filter((one) => one.device === device)))
      lines.push(`  ${explanationText(each)}${each.repair ? " [repair]" : ""}`);
  }
  const waiting = waitingInstances(proposal.instances);
  for (const { service, status, file } of sortNaturally(proposal.statuses, (each) => each.service))
    lines.push(
      `service ${service} ${status === "consistent" && waiting.has(service) ? "is waiting" : `becomes ${status}`}${file === undefined ? "" : ` (${file})`}`,
    );
  const notCorrected = notCorrectedLines(proposal);
  if (notCorrected.length > 0) lines.push("Not corrected", ...notCorrected.map((text) => `  ${text}`));
  for (const text of [...definitionWarnings(proposal, ABRIDGED), ...putWarnings(proposal)])
    lines.push(`Warning: ${text}`);
  for (const each of proposal.findings ?? []) lines.push(findingText(each));
  if (proposal.moreFindings !== undefined)
    lines.push(`and ${String(proposal.moreFindings)} more violated YANG constraints`);
  if (explained.length === 0) lines.push("no configuration changes");
  if (proposal.unchanged !== undefined) lines.push(unchangedText(proposal.unchanged));
  return linesText(lines);
}

/** These follow a service's rules, whose order may be that of a user-ordered list. */
const IN_RULE_ORDER: ReadonlySet<Explanation["kind"]> = new Set([
  "set",
  "created",
  "placed",
  "taken",
  "overrides",
  "missing",
]);

function inDisplayOrder(explanations: readonly Explanation[]): readonly Explanation[] {
  const runs: Explanation[][] = [];
  for (const each of explanations) {
    const run = runs.at(-1);
    if (run?.[0]?.kind === each.kind && !IN_RULE_ORDER.has(each.kind)) run.push(each);
    else runs.push([each]);
  }
  return runs.flatMap((run) => sortNaturally(run, ({ path }) => path));
}

function markedText(line: DiffLine): string {
  return diffLineText(line, CHANGE_MARKS[line.kind]);
}

/** The warnings about entries that a load left out. */
export function skippedLines({ findings = [] }: Pick<ProposalDocument, "findings">): readonly string[] {
  return findings.filter(({ code }) => code === "volatile-entry").map(findingText);
}

function findingText({ severity, name, path, message, code }: ProposalFinding): string {
  return `${severity}: device ${name} ${path}: ${message} [${code}]`;
}

/** Why a node without an owner keeps another one. */
const HOLDING: Readonly<Partial<Record<Extract<Explanation, { readonly kind: "kept" }>["reason"], string>>> = {
  referenced: "refers to it",
  "holds-others": "is kept below it",
  "holds-unowned": "is below it and has no owner",
};

export function explanationText(each: Explanation): string {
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
      return `@ ${each.path}: ${each.service} takes ownership; unchanged since revision ${String(each.since)}`;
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
      const reason = each.reason === "released" ? "released by service remove --keep" : each.reason;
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
      return restoredText(each);
    case "undone":
      return `- ${each.path}${each.before === undefined ? "" : `: ${valueText(each.before)}`}: not there at revision ${each.revision} (set by ${setByText(each.setBy)})`;
    case "relinked": {
      const relation = each.relation === "owns" ? "owns" : "depends on";
      const how = { added: "again", changed: "as it did then", ended: "no longer" }[each.change];
      return `@ ${each.path}: ${each.service} ${relation} it ${how}`;
    }
    case "left-alone":
      if (each.services !== undefined) return `Warning: ${notRestoredText(each.name, each.services)}`;
      return each.importedAt === undefined
        ? `= device ${each.name} has been removed and is not changed`
        : `Warning: ${importedLaterText(each.name, each.importedAt)}`;
  }
}

function restoredText(each: Extract<Explanation, { readonly kind: "restored" }>): string {
  const { path, before, after, revision } = each;
  const why = `(as at revision ${revision}, set by ${setByText(each.setBy)})`;
  switch (each.change) {
    case "added":
      return `+ ${path}${after === undefined ? "" : `: ${valueText(after)}`} ${why}`;
    case "changed":
      return after === undefined ? `~ ${path} ${why}` : `~ ${path}: ${valueText(before)} -> ${valueText(after)} ${why}`;
    case "flag":
      return `= ${path}: retained flag restored to revision ${revision}`;
  }
}

/** The command that deploys a recorded change. Empty if no node changes. */
export function followText({ wishes, explanations }: ProposalDocument): string {
  const changed = new Set(explanations.filter(changesNode).map(({ device }) => device));
  const names = wishes.flatMap(({ device, name }) => (changed.has(device) ? [name] : [])).sort(compareText);
  if (names.length === 0) return "";
  return `the devices do not have it yet; next: tenure plan create ${names.map((name) => `--device ${name}`).join(" ")}\n`;
}

function changesNode(each: Explanation): boolean {
  switch (each.kind) {
    case "set":
    case "created":
    case "removed":
    case "swept":
    case "case-ended":
    case "placed":
    case "undone":
      return true;
    case "restored":
      return each.change !== "flag";
    case "overrides":
    case "taken":
    case "kept":
    case "missing":
    case "relinked":
    case "left-alone":
      return false;
  }
}

/** What has changed between two plans of one device, for the person who is asked to approve again. */
import { withMeanings } from "../documents/cli-notes.ts";
import { furtherTexts } from "../../model/coded-text.ts";
import type { OperationDocument } from "../documents/operation-json.ts";
import type { PlanSection } from "../documents/plan-document.ts";
import { withoutRevisions } from "../procedure/without-revisions.ts";
import { clipped, namesText, valueText } from "../text/value-text.ts";
import { pathWords } from "./path-words.ts";
import { holdsSecret, publicLine, publicPath } from "./title-values.ts";

const SHOWN = 2;
const VALUE_WIDTH = 100;

const PARTS: readonly (readonly [string, (section: PlanSection) => unknown])[] = [
  ["the way in which it is written or saved", ({ write }) => write],
  ["its health checks", ({ checks }) => checks],
  ["its commands", ({ cli }) => cli && withMeanings(cli)],
  ["its impact", ({ impact }) => impact],
  ["the services that own this configuration", ({ services }) => withoutRevisions(services)],
];

/**
 * Such as `interfaces interface eth0 mtu: approved 1500 -> 9000, now 1400 -> 9000`. Like a title, it omits what looks
 * like a secret. Undefined if it finds nothing to name.
 */
export function sectionDifference(approved: PlanSection, now: PlanSection): string | undefined {
  const found = [operationDifferences, effectDifferences, partDifferences].map((compare) => compare(approved, now));
  const texts = found.find(({ length }) => length > 0);
  if (texts === undefined) return undefined;
  const more = texts.length > SHOWN ? [`and ${String(texts.length - SHOWN)} more`] : [];
  return [...texts.slice(0, SHOWN), ...more].join("; ");
}

function operationDifferences(approved: PlanSection, now: PlanSection): readonly string[] {
  const before = new Map(approved.operations.map((each) => [each.path, each]));
  const after = new Map(now.operations.map((each) => [each.path, each]));
  return [...new Map([...before, ...after])].flatMap(([path, operation]) => {
    const old = changeText(before.get(path));
    const present = changeText(after.get(path));
    return old === present ? [] : `${placeText(operation)}: approved ${old}, now ${present}`;
  });
}

function placeText({ path, lines }: OperationDocument): string {
  if (lines === undefined) return pathWords(publicPath(path));
  return lines.context.map((line) => publicLine(line.trim())).join(" > ") || "global configuration";
}

function changeText(operation: OperationDocument | undefined): string {
  if (operation === undefined) return "no change";
  if (operation.op === "move") return "a move";
  const sides = (["before", "after"] as const).map((side) => clipped(sideText(operation, side), VALUE_WIDTH));
  return sides.join(" -> ");
}

function sideText(operation: Exclude<OperationDocument, { op: "move" }>, side: "before" | "after"): string {
  const lines = operation.lines?.[side].map((line) => publicLine(line.trim()));
  if (lines !== undefined) return valueText(lines.join("; ") || undefined);
  const before = operation.op === "create" ? undefined : operation.before;
  const after = operation.op === "delete" ? undefined : operation.after;
  const value = side === "before" ? before : after;
  return holdsSecret(operation.path, value) ? "a secret" : valueText(value);
}

function effectDifferences({ effects: before = [] }: PlanSection, { effects = [] }: PlanSection): readonly string[] {
  const added = furtherTexts(effects, before).map(({ message }) => `new effect: ${message}`);
  const gone = furtherTexts(before, effects).map(({ message }) => `no longer true: ${message}`);
  return [...new Set([...added, ...gone])];
}

function partDifferences(approved: PlanSection, now: PlanSection): readonly string[] {
  const changed = PARTS.filter(([, of]) => JSON.stringify(of(approved)) !== JSON.stringify(of(now)));
  return changed.length === 0 ? [] : [`changed since the review: ${namesText(changed.map(([name]) => name))}`];
}

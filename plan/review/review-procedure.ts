/** The review of a procedure: each step, then the ways back. The rounds of `each` share the blocks of a step. */
import { expectedGainLines, expectedLossLines } from "./header-review.ts";
import { durationText } from "../../model/duration.ts";
import { groupBy } from "../../model/grouped.ts";
import type { PlanHeader, PlanSection } from "../documents/plan-document.ts";
import type { ChangeStep, ProcedureTerms, Round, Step } from "../documents/procedure-terms.ts";
import { drainedReadOf } from "../procedure/drained-checks.ts";
import { stepText } from "../procedure/steps.ts";
import { deletedText } from "../text/check-text.ts";
import { counted, namesText } from "../text/value-text.ts";
import { deviceRanges } from "./device-ranges.ts";
import { approvalTerms, usualTerms } from "./header-review.ts";
import type { PlanListOrders } from "./list-orders.ts";
import { checkNotes } from "./procedure-check-notes.ts";
import { reviewPlan, totalsText } from "./review-plan.ts";
import type { FoldedWarning, PlanReview, ReviewBlock, ReviewTotals } from "./review.ts";
import type { Abridged } from "./services/definition-lines.ts";
import { remainingBreaks, withoutBreaks } from "./procedure/remaining-breaks.ts";
import {
  type Previews,
  type StepDocuments,
  distinct,
  joinedHeader,
  undoingSteps,
  wayBackOf,
} from "./procedure/step-documents.ts";
import { type StepRole, isPlainWayBack, temporaryNotes, withEffectsOf } from "./procedure/temporary-steps.ts";

interface Sources {
  readonly previews: Previews;
  readonly cut: Abridged | undefined;
  readonly orders: PlanListOrders | undefined;
}

/** One step, or its way back, in all rounds that have the same steps. */
interface Part {
  /** Such as `step 3 (mtu)`. */
  readonly name: string;
  readonly isBack: boolean;
  /** It is a way back that only inverts its step. It has no warnings, and only a full review shows it. */
  readonly isPlain?: boolean;
  readonly notes: readonly string[];
  readonly warnings: readonly string[];
  /** Absent unless it is a change that was previewed. */
  readonly review?: PlanReview | undefined;
}

const MAX_NAMED_STEPS = 3;

export function reviewProcedure(header: PlanHeader, terms: ProcedureTerms, sources: Sources): PlanReview {
  const groups = groupBy(terms.rounds, ({ steps }) => JSON.stringify(steps.map(({ label }) => label)));
  const parts = groups.flatMap((rounds) => roundParts(rounds, groups.length > 1, sources));
  const reviews = parts.flatMap(({ review }) => review ?? []);
  const forward = parts.flatMap(({ isBack, review }) => (isBack ? [] : (review ?? [])));
  const devices = new Set(forward.flatMap(({ blocks }) => blocks.flatMap(changedDevices)));
  const totals = totalsOf(forward, devices.size);
  const remaining = remainingBreaks(terms.rounds, sources.previews, sources.orders);
  const foldedWarnings = [
    ...remaining.foldedWarnings,
    ...sharedWarnings(parts.filter(({ isPlain }) => isPlain !== true)),
  ];
  const findings = forward.flatMap(({ compliance }) => compliance?.findings ?? []);
  const windowTerm = `If a maintenance window closes, reverts may still run for ${durationText(terms.revertSeconds)}.`;
  return {
    terms: [...procedureTerms(terms), windowTerm, ...approvalTerms(header)],
    usualTerms: [windowTerm, ...usualTerms(header)],
    limits: forward.flatMap(({ limits }) => limits),
    blocks: partBlocks(parts),
    warnings: foldedWarnings.flatMap(({ text, findings = [], details }) => [text, ...findings, ...details]),
    breaks: remaining.breaks,
    foldedWarnings,
    impact: impactOf(reviews),
    ...(findings.length > 0 && { compliance: { findings } }),
    totals,
    summary: summaryOf(terms, totals),
  };
}

function procedureTerms({ rounds, onFailure }: ProcedureTerms): readonly string[] {
  const devices = rounds.flatMap(({ device }) => device ?? []);
  const failure = onFailure === "revert" ? "takes its way back" : "stops, and the earlier steps stay in effect";
  return [
    ...(devices.length === 0 ? [] : [`One device at a time, in this order: ${devices.join(", ")}.`]),
    "Not atomic: each change is confirmed on its own.",
    `If a step fails, the procedure ${failure}.`,
  ];
}

function roundParts(rounds: readonly Round[], namesDevices: boolean, sources: Sources): readonly Part[] {
  const where = namesDevices ? deviceRanges(rounds.flatMap(({ device }) => device ?? [])) : undefined;
  const forward: Part[] = [];
  const back: Part[] = [];
  const isChecked = rounds.some(({ steps }) => steps.some(({ kind }) => kind === "check"));
  const steps = rounds[0]?.steps ?? [];
  const names = steps.map((step, index) => stepText(index, step, where || undefined));
  const undoing = sharedUndoing(rounds, sources.previews);
  for (const [index, name] of names.entries()) {
    const alike = rounds.flatMap((round) => round.steps[index] ?? []);
    const changes = alike.filter((each) => each.kind === "change");
    if (changes.length === 0)
      forward.push({ name, isBack: false, notes: stepNotes(alike, drainedReadOf(steps, index)), warnings: [] });
    else {
      const undone = [...undoing].find(([, undo]) => undo === index)?.[0] ?? -1;
      const directUndos = rounds.flatMap((round) => wayBackOf(round.steps[undone], sources.previews) ?? []);
      const role = { name, until: names[undoing.get(index) ?? -1], directUndos };
      forward.push(forwardPart(role, changes, sources, isChecked));
      back.unshift(backPart(name, changes, sources));
    }
  }
  return [...forward, ...back];
}

/** A step counts as temporary only if it is so in every round. */
function sharedUndoing(rounds: readonly Round[], previews: Previews): ReadonlyMap<number, number> {
  const [first = [], ...others] = rounds.map(({ steps }) => undoingSteps(steps, previews));
  return new Map([...first].filter(([index, undo]) => others.every((other) => other.get(index) === undo)));
}

function forwardPart(role: StepRole, changes: readonly ChangeStep[], sources: Sources, isChecked: boolean): Part {
  const previews = changes.flatMap(({ plan }) => sources.previews.get(plan) ?? []);
  const idle = previews.filter(({ sections }) => sections.every(({ operations }) => operations.length === 0));
  const names = distinct(idle.flatMap(({ sections }) => sections.map((section) => section.name)));
  const warnings = idle.length === 0 ? [] : [`it changes nothing on ${deviceRanges(names) || "a device"}`];
  const deleted = previews.flatMap(({ sections }) => sections.flatMap((section) => section.deletedPrefixes ?? []));
  const stated = [
    ...expectedLossLines(distinct(previews.flatMap(({ header }) => header.expectLoss ?? []))),
    ...expectedGainLines(distinct(previews.flatMap(({ header }) => header.expectGain ?? []))),
  ];
  const notes = [...temporaryNotes(role, previews), ...stated, ...(isChecked ? deletedText(distinct(deleted)) : [])];
  const shown = previews.map((each) => withEffectsOf(role, withoutBreaks(each)));
  return { name: role.name, isBack: false, notes, warnings, review: reviewTogether(shown, sources) };
}

function backPart(name: string, changes: readonly ChangeStep[], sources: Sources): Part {
  const previews = changes.flatMap(({ back }) => sources.previews.get(back ?? "") ?? []);
  const warnings = distinct(changes.flatMap(({ noWayBack }) => noWayBack ?? [])).map(
    (why) => `it cannot be reverted: ${why}`,
  );
  return {
    name: `the way back of ${name}`,
    isBack: true,
    isPlain: changes.every(({ plan, back = "" }) =>
      isPlainWayBack(sources.previews.get(plan), sources.previews.get(back)),
    ),
    notes: [],
    warnings,
    review: reviewTogether(previews.map(withoutBreaks), sources),
  };
}

function stepNotes(alike: readonly Step[], drainedBefore: number | undefined): readonly string[] {
  const checks = alike.filter((step) => step.kind === "check");
  return distinct(
    alike.flatMap((step) => {
      if (step.kind === "confirm") return `Waits until a person confirms: ${JSON.stringify(step.text)}`;
      if (step.kind === "wait") return `Waits for ${durationText(step.seconds)}.`;
      return step.kind === "check" ? checkNotes(step, checks, drainedBefore) : [];
    }),
  );
}

function reviewTogether(previews: readonly StepDocuments[], { cut, orders }: Sources): PlanReview | undefined {
  const [first, ...others] = previews.map(({ header }) => header);
  if (first === undefined) return undefined;
  const sections = previews.flatMap((each) => each.sections).map(withoutRollbacks);
  return reviewPlan(others.reduce(joinedHeader, first), sections, cut, orders);
}

/** A revert is compiled as a rollback, here to a revision that does not exist yet. */
function withoutRollbacks(section: PlanSection): PlanSection {
  const operations = section.operations.map((operation) => ({
    ...operation,
    causes: operation.causes.filter(({ kind }) => kind !== "rollback"),
  }));
  return { ...section, operations };
}

/** A way back often has the changes of a step that is shown already. */
function partBlocks(parts: readonly Part[]): readonly ReviewBlock[] {
  const shown = new Map<string, string>();
  const blocksOf = ({ name, isBack, notes, review }: Part): readonly ReviewBlock[] => {
    const title = name.charAt(0).toUpperCase() + name.slice(1);
    const blocks = review?.blocks ?? [];
    if (blocks.length === 0) return [{ title, devices: [], lines: [], notes: review ? [review.summary] : notes }];
    const content = JSON.stringify(blocks.map(({ devices, lines }) => [devices, lines]));
    const same = isBack ? shown.get(content) : undefined;
    if (same !== undefined) return [{ title, devices: [], lines: [], notes: [`The same changes as ${same}.`] }];
    shown.set(content, name);
    const first = blocks.find(({ devices }) => devices.length > 0);
    return blocks.map((block) => ({
      ...withNotes(block, block === first ? notes : []),
      title: `${title}: ${block.title}`,
      cause: block.cause || undefined,
    }));
  };
  return parts.flatMap((part) =>
    part.isPlain === true ? blocksOf(part).map((block) => ({ ...block, brief: { isHidden: true } })) : blocksOf(part),
  );
}

function withNotes(block: ReviewBlock, notes: readonly string[]): ReviewBlock {
  const brief = block.brief && { ...block.brief, notes: [...notes, ...(block.brief.notes ?? block.notes)] };
  return { ...block, notes: [...notes, ...block.notes], brief };
}

/** A warning that several steps have is stated once. */
function sharedWarnings(parts: readonly Part[]): readonly FoldedWarning[] {
  const all = parts.flatMap((part) => {
    const own = part.warnings.map((text): FoldedWarning => ({ text, details: [] }));
    return [...own, ...(part.review?.foldedWarnings ?? [])].map((warning) => ({ part, warning }));
  });
  return groupBy(all, ({ warning }) => JSON.stringify(warning)).map((same) => {
    const [{ part, warning }] = same;
    if (warning.isDeviceLimit === true || warning.text.includes(part.name)) return warning;
    const steps = same.map((each) => each.part.name);
    return { ...warning, text: `${namesText(steps, MAX_NAMED_STEPS)}: ${warning.text}` };
  });
}

function changedDevices({ devices, lines }: ReviewBlock): readonly string[] {
  return lines.length === 0 ? [] : devices;
}

function totalsOf(reviews: readonly PlanReview[], devices: number): ReviewTotals {
  const sum = (kind: keyof ReviewTotals): number => reviews.reduce((total, { totals }) => total + totals[kind], 0);
  return { create: sum("create"), update: sum("update"), delete: sum("delete"), move: sum("move"), devices };
}

function impactOf(reviews: readonly PlanReview[]): PlanReview["impact"] {
  const counts: Record<string, number> = {};
  for (const [name, count] of reviews.flatMap(({ impact }) => Object.entries(impact)))
    counts[name] = (counts[name] ?? 0) + count;
  return counts;
}

function summaryOf({ rounds }: ProcedureTerms, totals: ReviewTotals): string {
  const steps = rounds.reduce((sum, round) => sum + round.steps.length, 0);
  const where = rounds.length > 1 ? ` in ${counted(rounds.length, "round")}` : "";
  return `${counted(steps, "step")}${where}, with ${totalsText(totals, `on ${counted(totals.devices, "device")}`)}.`;
}

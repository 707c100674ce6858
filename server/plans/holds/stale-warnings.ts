/** Warns of the held plans that a plan would make stale, because it writes to their devices first. */
import { FINAL_PLAN_STATES } from "../../../contract/plan-state.ts";
import { isWithin } from "../../../model/path.ts";
import { heldText } from "../../../plan/approval/approval-window.ts";
import type { NodeChange } from "../../../plan/approval/node-changes.ts";
import type { Reason } from "../../../plan/review/reason.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { supersededText } from "../../commits/superseded.ts";
import type { PlanParts } from "../plan-scope.ts";
import { planParts, unlessPruned } from "../stored-plan.ts";
import { type Hold, unmetHolds } from "./holds.ts";
import { type HoldContext, changesOn } from "./planned-changes.ts";

interface Writer extends PlanParts {
  readonly plan: string;
  /** The plans that these name need no warning. */
  readonly blockedBy: readonly Reason[];
}

export async function staleHoldWarnings(context: HoldContext, writer: Writer): Promise<readonly string[]> {
  // The plan already says that documents are damaged.
  if (writer.blockedBy.some(({ code }) => code === "not-checked")) return [];
  const skipped = new Set([writer.plan, ...writer.blockedBy.map(({ subject }) => subject?.name)]);
  const warnings: string[] = [];
  for (const hold of await unmetHolds(context.store)) {
    const { view, window } = hold;
    const { plan } = view.plan;
    const hasEnded = FINAL_PLAN_STATES.has(view.state) || supersededText(context.store, view) !== undefined;
    if (hasEnded || skipped.has(plan)) continue;
    const names = (await unlessPruned(staleDevices(context, hold, writer))) ?? [];
    if (names.length === 0) continue;
    warnings.push(
      `plan ${plan} is held for ${heldText(window)}, and becomes stale if this plan changes ${namesText(names)} first. ` +
        `It then needs a new approval, after: tenure plan refresh ${plan}`,
    );
  }
  return warnings;
}

async function staleDevices(context: HoldContext, { view }: Hold, writer: PlanParts): Promise<readonly string[]> {
  const held = await planParts(context.store, view.plan);
  if (held === undefined) return [];
  const names: string[] = [];
  for (const { device } of held.sections) {
    const own = await changesOn(context, writer, device);
    if (own.length === 0) continue;
    if (held.options.unrelated === "allow" && !overlap(own, await changesOn(context, held, device))) continue;
    names.push((await context.store.device(device))?.name ?? device);
  }
  return names;
}

function overlap(a: readonly NodeChange[], b: readonly NodeChange[]): boolean {
  return hasChangeWithin(a, b) || hasChangeWithin(b, a);
}

function hasChangeWithin(changes: readonly NodeChange[], outer: readonly NodeChange[]): boolean {
  const roots = new Set(outer.map(({ path }) => path));
  return changes.some(({ path }) => isWithin(path, roots));
}

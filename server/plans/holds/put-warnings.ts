/** Warns of the held plans that a put contradicts: those that stay approved, and those that it supersedes. */
import type { PutCommit } from "../../../contract/commit.ts";
import { FINAL_PLAN_STATES } from "../../../contract/plan-state.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { heldText } from "../../../plan/approval/approval-window.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { CacheContext } from "../../caches.ts";
import { laterCommitText, supersededText } from "../../commits/superseded.ts";
import { hasFiledDocument } from "../../origins/filed-service.ts";
import { readFiled } from "../../origins/record-files.ts";
import { planCommit, revisionBody, unlessPruned } from "../stored-plan.ts";
import { approvedHold, unmetHolds } from "./holds.ts";

export async function differingHoldWarnings(
  context: CacheContext,
  { document, commit }: { readonly document: string; readonly commit?: PutCommit | undefined },
): Promise<readonly string[]> {
  const { store } = context;
  const isWholeCommit = commit !== undefined && commit.origins.length > 0;
  const warnings: string[] = [];
  for (const { view, window } of await unmetHolds(store)) {
    if (FINAL_PLAN_STATES.has(view.state) || supersededText(store, view) !== undefined) continue;
    // A whole commit supersedes the plan of an earlier one, or waits for it.
    if (isWholeCommit && (await unlessPruned(planCommit(store, view.plan))) !== undefined) continue;
    const names = await differingDocuments(context, view.plan, document);
    if (names.length === 0) continue;
    const { plan } = view.plan;
    warnings.push(
      `plan ${plan} is held for ${heldText(window)}, and differs from these files in ${namesText(names)}. ` +
        `To stop it, run: tenure plan withdraw ${plan}`,
    );
  }
  return warnings;
}

async function differingDocuments(
  context: CacheContext,
  held: PlanRecord,
  document: string,
): Promise<readonly string[]> {
  const body = await unlessPruned(revisionBody(context.store, held.body));
  const filed = body && (await readFiled(context, document));
  if (body === undefined || filed === undefined) return [];
  const devices = new Map((await context.store.devices()).map(({ id, name }) => [id, name]));
  const files = new Map(filed.services.map((each) => [each.name, each]));
  const services = body.services.filter((write) => {
    const file = files.get(write.name);
    return file !== undefined && (write.kind === "remove" || !hasFiledDocument(write, file, devices));
  });
  const texts = new Map(filed.definitions.map((each) => [each.name, each.document]));
  const definitions = body.definitions.filter((each) => texts.has(each.name) && texts.get(each.name) !== each.document);
  return [...services.map(({ name }) => `service ${name}`), ...definitions.map(({ name }) => `definition ${name}`)];
}

export async function supersededHoldWarnings(store: GraphStore, later: PlanRecord): Promise<readonly string[]> {
  const commit = await planCommit(store, later);
  if (commit === undefined) return [];
  const reason = laterCommitText(commit.link.id, later.plan);
  const warnings: string[] = [];
  for (const { plan } of store.superseded.table.filter((each) => each.reason === reason)) {
    const view = await store.plan(plan);
    const hold = view && (await approvedHold(store, view));
    if (hold === undefined) continue;
    warnings.push(
      `this plan supersedes plan ${plan}, which was approved for ${heldText(hold.window)}. ` +
        "It does not inherit that condition. To keep it, approve with --at, --until or --hold",
    );
  }
  return warnings;
}

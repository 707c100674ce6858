/** The server's part of preflight: does desired state still want the plan, and may its devices be written now? */
import type { BaseQuestion, BaseVerdict } from "../../contract/activities/transaction.ts";
import type { PlanRecord } from "../../graph/journal/plan-record.ts";
import { assertedBody, movedBasis } from "../plans/staleness/changed-basis.ts";
import { pausedReasons } from "./paused-writes.ts";
import { rekeyStaleness } from "../secrets/last-rotation.ts";
import { quarantineOf } from "./quarantine.ts";
import { fewReasons } from "../plans/staleness/device-changes.ts";
import type { ServerContext } from "../server-context.ts";
import { movedGoals, unwantedWrites } from "../plans/staleness/changed-goals.ts";
import { IMPORTED } from "../devices/record-condition.ts";
import { contentsOf } from "./record-outcomes.ts";
import { entriesFor } from "../../graph/documents/shared-documents.ts";

export async function checkBase(context: ServerContext, question: BaseQuestion): Promise<BaseVerdict> {
  const { store } = context;
  const { plan, digest, devices, writes } = question;
  const view = await store.plan(plan);
  if (view?.plan.digest !== digest)
    return { kind: "stale", reasons: [`the digest of plan ${plan} differs from the approved digest`] };
  const anyDevice = devices[0] ?? (await contentsOf(context, view.plan.contents)).sections[0]?.device;
  const stale = [
    ...(await rekeyStaleness(store, view.opened, anyDevice)),
    ...(await desiredChanges(context, view.plan, question)),
    ...(await failedImports(context, devices)),
  ];
  if (stale.length > 0) return { kind: "stale", reasons: fewReasons(stale) };
  if (devices.length === 0) return { kind: "valid" };
  const { sections } = await contentsOf(context, view.plan.contents);
  const quarantined = await Promise.all(devices.map((device) => quarantineOf(store, device)));
  const blocked = [
    ...quarantined.filter((reason) => reason !== undefined).slice(0, 3),
    ...fewReasons(await pausedReasons(store, entriesFor(sections, writes))),
  ];
  return blocked.length === 0 ? { kind: "valid" } : { kind: "paused", reasons: blocked };
}

async function desiredChanges(
  context: ServerContext,
  plan: PlanRecord,
  { body, devices }: BaseQuestion,
): Promise<readonly string[]> {
  if (body !== undefined) return movedBasis(context.store, body);
  const asserted = await assertedBody(context.store, plan);
  if (asserted !== undefined) return movedBasis(context.store, asserted, devices.length === 0 ? undefined : devices);
  const sections = entriesFor((await contentsOf(context, plan.contents)).sections, devices);
  return plan.direction === "enforce" ? movedGoals(context, sections) : unwantedWrites(context, sections);
}

async function failedImports(context: ServerContext, devices: readonly string[]): Promise<readonly string[]> {
  const reasons: string[] = [];
  for (const id of devices) {
    if ((await context.store.condition({ kind: "device", id }, IMPORTED))?.status !== "false") continue;
    const { name } = await context.device(id);
    reasons.push(
      `${name}: the last import failed, so the desired configuration may be out of date. Run: tenure import ${name}`,
    );
  }
  return reasons;
}

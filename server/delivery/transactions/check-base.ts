/** The server's part of preflight: is the plan stale, and may its devices be written now? */
import type { BaseQuestion, BaseVerdict } from "../../../contract/activities/transaction.ts";
import { entriesFor } from "../../../graph/documents/shared-documents.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { isTooEarly, windowText } from "../../../plan/approval/approval-window.ts";
import { blockedBy } from "../plans/guards.ts";
import { staleCauses } from "../plans/staleness/stale-rules.ts";
import { planContents, planWindow, revisionBody } from "../../base/stored/stored-plan.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { type PlannedWrites, pausedServiceReasons } from "./paused-writes.ts";
import { objections } from "../plans/objections.ts";
import type { Reason } from "../../../plan/review/reason.ts";
import { sectionsInUse } from "../../inventory/dialects/present-section.ts";
import { spaceReasons } from "../../inventory/disk/new-work.ts";
import { mayStart } from "../plans/start-gate.ts";
import { timestampText } from "../../../plan/text/time-text.ts";

export async function checkBase(context: ServerContext, question: BaseQuestion): Promise<BaseVerdict> {
  const { store } = context;
  const { plan, digest, body, devices, writes } = question;
  const view = await store.plan(plan);
  if (view?.plan.digest !== digest)
    return { kind: "stale", reasons: [`the digest of plan ${plan} differs from the approved digest`] };
  const { sections, options } = await planContents(store, view.plan);
  const stale: Reason[] = [];
  for await (const { reason } of staleCauses(context, { view, sections, body, devices })) stale.push(reason);
  if (stale.length > 0) return { kind: "stale", ...objections(stale) };
  const early = await earlyStart(context, plan);
  if (early !== undefined) return { kind: "paused", ...objections([early]) };
  const blocked =
    devices.length === 0
      ? spaceReasons(store).concat(await pausedReleases(store, await sectionsInUse(context, sections), body))
      : await blockedBy(context, {
          plan,
          options,
          devices,
          writes: await sectionsInUse(context, entriesFor(sections, writes)),
          isPreflight: true,
        });
  return blocked.length === 0 ? { kind: "valid" } : { kind: "paused", ...objections(blocked) };
}

/** For a per-device plan, under its locks: desired state is about to change, before any device has its preflight. */
export async function checkRevision(context: ServerContext, question: BaseQuestion): Promise<BaseVerdict> {
  const base = await checkBase(context, question);
  const view = await context.store.plan(question.plan);
  if (base.kind !== "valid" || view === undefined) return base;
  const start = await mayStart(context, view, { trigger: "revision" });
  return start.kind === "start" ? base : { kind: "paused", mayBeRetried: true, ...objections([start.reason]) };
}

/** Temporal's clock starts a scheduled plan. If the server's disagrees, either may be the one that the approver meant. */
async function earlyStart({ store, timeZone }: ServerContext, plan: string): Promise<Reason | undefined> {
  const window = await planWindow(store, plan);
  const now = Date.now();
  if (!isTooEarly(window, now)) return undefined;
  const remedy = "correct the clock of the server or of Temporal";
  const fact = `the plan is approved only ${windowText(window, timeZone)}, but Temporal started it at ${timestampText(now, timeZone)} by the server's clock`;
  return { code: "clocks-differ", message: `${fact}; ${remedy}`, remedy };
}

/** A per-device plan commits first. After that, no preflight can tell that a paused service owned the nodes that it deletes. */
async function pausedReleases(
  store: GraphStore,
  sections: readonly PlannedWrites[],
  body: string | undefined,
): Promise<readonly Reason[]> {
  const { devices = [] } = (await revisionBody(store, body)) ?? {};
  const releasing = new Set(devices.flatMap(({ removeLinks }) => removeLinks.map(({ service }) => service)));
  return pausedServiceReasons(store, sections, (name) => releasing.has(name));
}

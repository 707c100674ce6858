/** The server's part of preflight: is the plan stale, and may its devices be written now? */
import type { BaseQuestion, BaseVerdict } from "../../contract/activities/transaction.ts";
import { entriesFor } from "../../graph/documents/shared-documents.ts";
import type { GraphStore } from "../../graph/store.ts";
import { blockedBy } from "../plans/guards.ts";
import { fewReasons } from "../plans/staleness/device-changes.ts";
import { type StaleCause, staleCauses } from "../plans/staleness/stale-rules.ts";
import { planContents, revisionBody } from "../plans/stored-plan.ts";
import type { ServerContext } from "../server-context.ts";
import { type PlannedWrites, pausedServiceReasons } from "./paused-writes.ts";

export async function checkBase(context: ServerContext, question: BaseQuestion): Promise<BaseVerdict> {
  const { store } = context;
  const { plan, digest, body, devices, writes } = question;
  const view = await store.plan(plan);
  if (view?.plan.digest !== digest)
    return { kind: "stale", reasons: [`the digest of plan ${plan} differs from the approved digest`] };
  const { sections } = await planContents(store, view.plan);
  const [stale, failedImports]: [string[], string[]] = [[], []];
  for await (const cause of staleCauses(context, { view, sections, body, devices }))
    (cause.kind === "import-failed" ? failedImports : stale).push(await reasonText(context, cause));
  const reasons = fewReasons([...stale, ...failedImports]);
  if (reasons.length > 0) return { kind: "stale", reasons };
  const blocked = fewReasons(
    devices.length === 0
      ? await pausedReleases(store, sections, body)
      : await blockedBy(store, { devices, writes: entriesFor(sections, writes) }),
  );
  return blocked.length === 0 ? { kind: "valid" } : { kind: "paused", reasons: blocked };
}

/** A per-device plan commits first. After that, no preflight can tell that a paused service owned the nodes that it deletes. */
async function pausedReleases(
  store: GraphStore,
  sections: readonly PlannedWrites[],
  body: string | undefined,
): Promise<readonly string[]> {
  const { devices = [] } = (await revisionBody(store, body)) ?? {};
  const releasing = new Set(devices.flatMap(({ removeLinks }) => removeLinks.map(({ service }) => service)));
  return pausedServiceReasons(store, sections, (name) => releasing.has(name));
}

async function reasonText(context: ServerContext, cause: StaleCause): Promise<string> {
  if ("text" in cause) return cause.text;
  const { name } = await context.device(cause.device);
  if (cause.kind === "import-failed")
    return `${name}: the last import failed, so the desired configuration may be out of date. Run: tenure import ${name} --keep-desired`;
  return cause.path === undefined
    ? `the desired configuration of ${name} has changed since the plan was made`
    : `the desired configuration of ${name} changed at ${cause.path}. Nothing was sent. Run: tenure plan create --device ${name}`;
}

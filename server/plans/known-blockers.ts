/** What is already known to stop the apply of an open plan or a preview. No device is contacted. */
import type { ProposalDocument } from "../../contract/documents.ts";
import { IMPORTED } from "../devices/record-condition.ts";
import type { RequestContext } from "../request-context.ts";
import type { PlannedWrites } from "../transactions/paused-writes.ts";
import { blockedBy } from "./guards.ts";
import { sectionFacts } from "./plan-document.ts";
import { type DeviceInScope, type PlanParts, desiredChanges, planScope } from "./plan-scope.ts";
import { fewReasons } from "./staleness/device-changes.ts";
import { revisionBody } from "./stored-plan.ts";

type Context = Pick<RequestContext, "store" | "caches" | "schemaOf">;

/** Preflight does not ask about a device that the plan never contacts, such as one of a renamed service. */
function contacted(parts: PlanParts): readonly DeviceInScope[] {
  const unread = new Set(parts.unreachable?.map(({ device }) => device));
  return planScope(parts).filter(({ device, section }) => section !== undefined || unread.has(device));
}

/** `kind` is that of the submission. On a device that was not read, the change of desired state stands for the operations. */
export async function knownBlockers(context: Context, parts: PlanParts, kind?: string): Promise<readonly string[]> {
  const { store } = context;
  const scope = contacted(parts);
  const services =
    kind === "put" || kind === "remove" ? new Set(parts.body?.services.map(({ name }) => name)) : undefined;
  // Comparing desired configurations is spared while nothing is paused.
  const hasPauses =
    (await store.services()).some(({ paused }) => paused) ||
    (await store.devices()).some(({ state }) => state === "paused");
  const writes: PlannedWrites[] = [];
  for (const each of hasPauses ? scope : []) {
    const { device, section } = each;
    if (section === undefined) {
      const changes = await desiredChanges(context, each);
      if (changes.length > 0) writes.push({ device, changes, newLinks: each.writes?.putLinks ?? [], services });
    } else if ((await sectionFacts(context, section)).operations > 0) writes.push({ device, section });
  }
  return blockedBy(store, { devices: scope.map(({ device }) => device), writes });
}

export async function proposalBlockers(context: Context, digest: string): Promise<readonly string[]> {
  const { kind, wishes, body } = JSON.parse(await context.store.documents.getText(digest)) as ProposalDocument;
  return previewBlockers(
    context,
    { sections: [], unreachable: wishes, body: await revisionBody(context.store, body) },
    kind,
  );
}

/** Adds the failed imports, which an open plan shows as staleness. */
export async function previewBlockers(context: Context, parts: PlanParts, kind?: string): Promise<readonly string[]> {
  const reasons = [...(await knownBlockers(context, parts, kind))];
  for (const { device: id } of contacted(parts)) {
    if ((await context.store.condition({ kind: "device", id }, IMPORTED))?.status !== "false") continue;
    const name = (await context.store.device(id))?.name ?? id;
    reasons.push(`the last import of ${name} failed. Run: tenure import ${name} --keep-desired`);
  }
  return fewReasons(reasons);
}

/** Compares the files of a put with the documents that an earlier, unapplied plan would write. */
import type { Submission } from "../../../contract/workflows.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { CacheContext } from "../../base/caches.ts";
import { hasFiledDocument } from "./filed-service.ts";
import { readFiled } from "./record-files.ts";
import { revisionBody, unlessPruned } from "../../base/stored/stored-plan.ts";

/** Each is a label such as `service uplinks`. */
export interface ContradictedDocuments {
  readonly differing: readonly string[];
  /** Those whose files have the stored text that the plan would replace. Putting them does not make the plan stale. */
  readonly reverted: readonly string[];
}

export async function contradictedDocuments(
  context: CacheContext,
  earlier: PlanRecord,
  document: string,
): Promise<ContradictedDocuments> {
  const { store } = context;
  const differing: string[] = [];
  const reverted: string[] = [];
  const body = await unlessPruned(revisionBody(store, earlier.body));
  const filed = body && (await readFiled(context, document));
  if (body === undefined || filed === undefined) return { differing, reverted };

  const devices = new Map((await store.devices()).map(({ id, name }) => [id, name]));
  const files = new Map(filed.services.map((each) => [each.name, each]));
  const revisions = new Map(body.basis.services.map(({ name, revision }) => [name, revision]));
  for (const write of body.services) {
    const file = files.get(write.name);
    if (file === undefined || (write.kind === "put" && hasFiledDocument(write, file, devices))) continue;
    differing.push(`service ${write.name}`);
    const stored = await store.service(write.name);
    if (stored === undefined || stored.revision !== revisions.get(write.name)) continue;
    if (hasFiledDocument(stored, file, devices)) reverted.push(`service ${write.name}`);
  }

  const texts = new Map(filed.definitions.map((each) => [each.name, each.document]));
  const earlierTexts = new Map(body.basis.definitions.map((each) => [each.name, each.document]));
  for (const write of body.definitions) {
    const text = texts.get(write.name);
    if (text === undefined || text === write.document) continue;
    differing.push(`definition ${write.name}`);
    if (text === earlierTexts.get(write.name)) reverted.push(`definition ${write.name}`);
  }
  return { differing, reverted };
}

export async function revertsPlan(
  context: CacheContext,
  later: Submission | undefined,
  earlier: PlanRecord,
): Promise<boolean> {
  return later?.kind === "put" && (await contradictedDocuments(context, earlier, later.document)).reverted.length > 0;
}

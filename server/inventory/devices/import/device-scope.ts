/** The scope report of a device's latest import or drift check, kept as a condition that names the report's document. */
import type { ScopeDocument } from "../../../../contract/documents.ts";
import type { ScopeReport } from "../../../../plan/device/scope/scope-report.ts";
import type { GraphStore } from "../../../../graph/store.ts";

type Store = Pick<GraphStore, "condition" | "recordCondition" | "documents">;

const FULLY_MANAGED = "FullyManaged";

export async function readScopeReport(
  store: Pick<Store, "documents">,
  digest: string | undefined,
): Promise<ScopeReport | undefined> {
  return digest === undefined ? undefined : (JSON.parse(await store.documents.getText(digest)) as ScopeDocument).report;
}

/** Undefined if the latest read had nothing to report. */
export async function deviceScope(store: Store, device: string): Promise<ScopeReport | undefined> {
  return readScopeReport(store, await scopeDigest(store, device));
}

export async function scopeDigest(store: Pick<Store, "condition">, device: string): Promise<string | undefined> {
  return (await store.condition({ kind: "device", id: device }, FULLY_MANAGED))?.observation;
}

export async function recordScope(store: Store, device: string, digest: string | undefined): Promise<void> {
  const subject = { kind: "device", id: device } as const;
  if ((await store.condition(subject, FULLY_MANAGED))?.observation === digest) return;
  const { unmanaged = [], excludedModules = [] } = (await readScopeReport(store, digest)) ?? {};
  const isFull = unmanaged.length + excludedModules.length === 0;
  await store.recordCondition({
    subject,
    type: FULLY_MANAGED,
    status: isFull ? "true" : "false",
    reason: isFull ? "AllRead" : "Unmanaged",
    message: `unmanaged nodes: ${unmanaged.length}, excluded modules: ${excludedModules.length}`,
    path: undefined,
    revision: undefined,
    observation: digest,
  });
}

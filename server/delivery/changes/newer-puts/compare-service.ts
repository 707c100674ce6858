/** Compares a service's document in three places: its file, that file when it was last applied, and the store. */
import type { FiledService } from "../../../../graph/access/origin-files-log.ts";
import type { RevisionFacts } from "../../../../plan/documents/revision-facts.ts";
import type { ServiceState } from "../../../../services/desired-state.ts";
import type { InstanceDocument } from "../../../../services/documents/document-types.ts";
import { isSubmitted } from "../../../../services/documents/origins.ts";
import { revisionFacts } from "../../../intent/history/revision-facts.ts";
import { filedService, hasFiledDocument, isSameFile } from "../../commits/filed-service.ts";
import { type Comparison, isOwnPut } from "./comparison.ts";
import { documentDecision } from "./document-history.ts";
import type { FilePlace } from "./file-location.ts";
import { plannedPut } from "./last-files.ts";

export type Standing =
  /** The store has the file's document. */
  | { readonly kind: "same"; readonly service: ServiceState }
  /** The file is new or changed, or its put was reverted. The next stage decides. */
  | { readonly kind: "file" }
  /** The file and the stored document have both changed. */
  | {
      readonly kind: "both";
      readonly decision: RevisionFacts;
      readonly service: ServiceState;
      readonly filed: FiledService;
    }
  | { readonly kind: "newer"; readonly decision: RevisionFacts; readonly service: ServiceState }
  | { readonly kind: "removed"; readonly decision: RevisionFacts };

const FILE: Standing = { kind: "file" };

/** `live` is `written` without its decommissioned targets. */
export async function compareService(
  comparison: Comparison,
  written: InstanceDocument,
  live: InstanceDocument,
): Promise<Standing> {
  const { submission, services, deviceIds, deviceNames } = comparison;
  const directory = comparison.directories.get(written.position.source);
  if (directory === undefined || !isSubmitted(submission, directory)) return FILE;
  const file = { ...filedService(written, directory, deviceIds), source: written.position.source };
  const liveFile = filedService(live, directory, deviceIds);
  // The put reports a device that does not exist.
  if (liveFile.devices.length + liveFile.selectors.length < live.targets.length) return FILE;
  const service = services.get(written.name) ?? services.get(written.renamedFrom?.name ?? "");
  if (service === undefined) return compareRemoved(comparison, file);
  if (hasFiledDocument(service, liveFile, deviceNames)) return { kind: "same", service };
  return compareStored(comparison, file, service);
}

async function compareStored(
  comparison: Comparison,
  file: FiledService & FilePlace,
  service: ServiceState,
): Promise<Standing> {
  const { history, last, deviceNames } = comparison;
  const filed = last.services.get(service.name) ?? (await last.search(service.name, file.directory));
  if (filed !== undefined && hasFiledDocument(service, filed, deviceNames)) return FILE;
  if (await isReverted(comparison, service.name, filed ?? file)) return FILE;
  const { decision, before } = await documentDecision(history, service);
  if (before !== "unknown" && (await isOwnPut(comparison, decision, file))) return FILE;
  if (filed === undefined)
    return (await wasFiled(comparison, file, service)) ? { kind: "newer", decision, service } : FILE;
  const isBehind = isSameFile(filed, file, deviceNames) || (await precedesEdits(comparison, file, service));
  return isBehind ? { kind: "newer", decision, service } : { kind: "both", decision, service, filed };
}

/** Whether the service had the file's document before its last edits in the console, as when it is edited while a pull is in review. */
async function precedesEdits(comparison: Comparison, file: FiledService, service: ServiceState): Promise<boolean> {
  const { history, deviceNames } = comparison;
  const { decision, before } = await documentDecision(history, service);
  if (typeof before !== "object" || decision.plan === undefined) return false;
  const put = await plannedPut(history, (await history.plan(decision.plan))?.plan);
  if (put?.isEdit !== true) return false;
  return hasFiledDocument(before, file, deviceNames) || precedesEdits(comparison, file, before);
}

/** Without a record of the file: whether the service had its document before the puts of single files that followed. */
async function wasFiled(comparison: Comparison, file: FiledService, service: ServiceState): Promise<boolean> {
  const { history, submission, deviceNames } = comparison;
  const { decision, before } = await documentDecision(history, service);
  if (typeof before !== "object" || decision.plan === undefined) return false;
  const put = await plannedPut(history, (await history.plan(decision.plan))?.plan);
  if (put === undefined || put.directories !== undefined) return false;
  if (isSubmitted(submission, before.details?.origin) && hasFiledDocument(before, file, deviceNames)) return true;
  return wasFiled(comparison, file, before);
}

async function compareRemoved(comparison: Comparison, file: FiledService & FilePlace): Promise<Standing> {
  const filed = comparison.last.services.get(file.name);
  if (filed === undefined || !isSameFile(filed, file, comparison.deviceNames)) return FILE;
  const revision = (await comparison.serviceEnds()).get(file.name);
  if (await isReverted(comparison, file.name, file)) return FILE;
  if (revision === undefined) {
    const pruned = await comparison.history.prunedAt();
    return pruned === undefined ? FILE : { kind: "removed", decision: { revision: pruned.revision } };
  }
  const decision = await revisionFacts(comparison.history, revision);
  if (decision.kind === "decommission" || (await isOwnPut(comparison, decision, file))) return FILE;
  return { kind: "removed", decision };
}

/** Whether a revert undid the put of this file, and not a later put. */
async function isReverted({ revertOf, deviceNames }: Comparison, name: string, file: FiledService): Promise<boolean> {
  const { service: last = "removed" } = (await revertOf(name, file.directory)) ?? {};
  return typeof last === "object" ? hasFiledDocument(last, file, deviceNames) : last === "unknown";
}

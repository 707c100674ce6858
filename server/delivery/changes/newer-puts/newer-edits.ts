/** A file that is put alone may have no record, so the history says which edits in the console or the API it may lack. */
import type { FiledService } from "../../../../graph/access/origin-files-log.ts";
import type { RevisionFacts } from "../../../../plan/documents/revision-facts.ts";
import type { ServiceState } from "../../../../services/desired-state.ts";
import type { InstanceDocument } from "../../../../services/documents/document-types.ts";
import { readableSubmission } from "../../../base/stored/stored-submission.ts";
import { filedService, hasFiledDocument } from "../../commits/filed-service.ts";
import type { Comparison } from "./comparison.ts";
import { documentDecision } from "./document-history.ts";
import { decidingPut } from "./last-files.ts";

interface NewerEdits {
  readonly service: ServiceState;
  /** That of the last edit. */
  readonly decision: RevisionFacts;
  /** The service as a file last had it, or else as it was created. */
  readonly filed: ServiceState;
}

/** Undefined unless the file differs from its service, and edits have followed the service's last file. */
export async function newerEdits(comparison: Comparison, file: InstanceDocument): Promise<NewerEdits | undefined> {
  const { services, history, deviceIds } = comparison;
  const service = services.get(file.name) ?? services.get(file.renamedFrom?.name ?? "");
  if (service === undefined) return undefined;
  const filed = await beforeEdits(comparison, service, filedService(file, "", deviceIds));
  if (filed === undefined || filed === service) return undefined;
  return { service, filed, decision: (await documentDecision(history, service)).decision };
}

/** Undefined if the history was pruned. */
async function beforeEdits(
  comparison: Comparison,
  service: ServiceState,
  file: FiledService,
): Promise<ServiceState | undefined> {
  const { history, deviceNames } = comparison;
  if (hasFiledDocument(service, file, deviceNames)) return service;
  const recorded = history.originFiles.table.services?.findLast(({ name }) => name === service.name);
  if (recorded !== undefined && hasFiledDocument(service, recorded, deviceNames)) return service;
  const { decision, before } = await documentDecision(history, service);
  if (before === "none" || !(await isEdit(comparison, decision))) return service;
  return before === "unknown" ? undefined : beforeEdits(comparison, before, file);
}

/** A form, an agent or a script sends documents that are in no directory. */
async function isEdit({ history }: Comparison, decision: RevisionFacts): Promise<boolean> {
  const put = await decidingPut(history, decision);
  if (put === undefined || put.directories !== undefined) return false;
  if (put.isEdit) return true;
  const { files = [] } = (await readableSubmission(history, put.document)) ?? {};
  return files.length > 0 && files.every(({ directory }) => directory === undefined);
}

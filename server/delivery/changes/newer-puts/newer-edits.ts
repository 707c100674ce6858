/** A file that is put alone or was exported may have no record, so the history says which edits in the console or the API it may lack. */
import type { SubmissionDocument } from "../../../../contract/documents.ts";
import type { RevisionFacts } from "../../../../plan/documents/revision-facts.ts";
import type { DefinitionState, ServiceState } from "../../../../services/desired-state.ts";
import type { InstanceDocument } from "../../../../services/documents/document-types.ts";
import { readableSubmission } from "../../../base/stored/stored-submission.ts";
import { revisionFacts } from "../../../intent/history/revision-facts.ts";
import { filedService, hasFiledDocument } from "../../commits/filed-service.ts";
import type { Comparison } from "./comparison.ts";
import { documentDecision } from "./document-history.ts";
import { decidingPut } from "./last-files.ts";

interface NewerEdits<Version> {
  /** That of the last edit. */
  readonly decision: RevisionFacts;
  /** The versions that the edits have replaced, newest first. The file may be a copy of any of them. */
  readonly replaced: readonly Version[];
}

/** Undefined unless the file differs from its service, and edits have followed the service's last file. */
export async function newerServiceEdits(
  comparison: Comparison,
  file: InstanceDocument,
  service: ServiceState,
): Promise<NewerEdits<ServiceState> | undefined> {
  const { history, deviceIds, deviceNames } = comparison;
  const recorded = history.originFiles.table.services?.findLast(({ name }) => name === service.name);
  const filed = [filedService(file, "", deviceIds), ...(recorded === undefined ? [] : [recorded])];
  return editsOf(comparison, service, async (version) => {
    if (filed.some((each) => hasFiledDocument(version, each, deviceNames))) return undefined;
    const { decision, before } = await documentDecision(history, version);
    return typeof before === "object" ? { decision, before } : undefined;
  });
}

/** The same for a template, pool, rule, calendar or vendor document. `digest` is that of the file's document. */
export async function newerDefinitionEdits(
  comparison: Comparison,
  digest: string,
  stored: DefinitionState,
): Promise<NewerEdits<DefinitionState> | undefined> {
  const { history } = comparison;
  const recorded = history.originFiles.table.definitions.findLast(({ name }) => name === stored.name);
  return editsOf(comparison, stored, async ({ name, document, revision }) => {
    if (document === digest || document === recorded?.document) return undefined;
    if (revision <= ((await history.prunedAt())?.revision ?? 1)) return undefined;
    const before = (await history.definitions({ revision: revision - 1 })).find((each) => each.name === name);
    return before && { decision: await revisionFacts(history, revision), before };
  });
}

/** `originOf` is undefined for a version that a file has had, and for the first one in the history. */
async function editsOf<Version>(
  comparison: Comparison,
  newest: Version,
  originOf: (version: Version) => Promise<{ readonly decision: RevisionFacts; readonly before: Version } | undefined>,
): Promise<NewerEdits<Version> | undefined> {
  const origin = await originOf(newest);
  if (origin === undefined || !(await isEdit(comparison, origin.decision))) return undefined;
  const earlier = await editsOf(comparison, origin.before, originOf);
  return { decision: origin.decision, replaced: [origin.before, ...(earlier?.replaced ?? [])] };
}

type Source = "directory" | "export" | "procedure" | "edit";

/** A form, an agent or a script sends documents that are in no file. */
export function sourceOf({ isStep }: SubmissionDocument, file: SubmissionDocument["files"][number]): Source {
  if (file.directory !== undefined) return "directory";
  if (isStep) return "procedure";
  return file.isExported === true ? "export" : "edit";
}

/** The put of an export or a procedure is an edit too, except to another of its kind, which may take it back. */
async function isEdit({ history, submission }: Comparison, decision: RevisionFacts): Promise<boolean> {
  const put = await decidingPut(history, decision);
  if (put === undefined || put.directories !== undefined) return false;
  if (put.isEdit) return true;
  const earlier = await readableSubmission(history, put.document);
  if (earlier === undefined || earlier.files.length === 0) return false;
  const own = new Set(submission.files.map((file) => sourceOf(submission, file)));
  const sources = earlier.files.map((file) => sourceOf(earlier, file));
  return sources.every((source) => source === "edit" || (source !== "directory" && !own.has(source)));
}

/** What the comparisons of files with stored services and definitions share. */
import type { PutCommit } from "../../../../contract/commit.ts";
import type { SubmissionDocument } from "../../../../contract/documents.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { Difference, FileRemedy } from "../../../../plan/documents/difference.ts";
import type { PlainJson } from "../../../../plan/documents/plain-json.ts";
import type { RevisionFacts } from "../../../../plan/documents/revision-facts.ts";
import type { ServiceState } from "../../../../services/desired-state.ts";
import { isSubmitted } from "../../../../services/documents/origins.ts";
import type { DocumentSources } from "../../../inventory/compile-context.ts";
import type { RevertFinder } from "../../../../services/put/present-state.ts";
import { type FilePlace, isFileAt } from "./file-location.ts";
import { type LastFiles, type PlannedPut, decidingPut } from "./last-files.ts";
import { coveredCommits } from "../../../base/stored/origins.ts";
import { readableSubmission } from "../../../base/stored/stored-submission.ts";
import type { DocumentScope } from "../../commits/separate/separate-commits.ts";

export interface DocumentTerms {
  readonly commit?: PutCommit | undefined;
  /** Without it, the put is responsible for all documents of its files and directories. */
  readonly documentScope?: DocumentScope | undefined;
  /** The names of a service's secret parameters. Without it, all count as secret. */
  readonly hiddenOf?: (service: ServiceState) => Promise<readonly string[]>;
}

export interface Comparison extends DocumentSources, DocumentTerms {
  readonly submission: SubmissionDocument;
  readonly last: LastFiles;
  readonly services: ReadonlyMap<string, ServiceState>;
  /** The directory of each submitted file. */
  readonly directories: ReadonlyMap<string, string | undefined>;
  readonly deviceIds: ReadonlyMap<string, string>;
  readonly deviceNames: ReadonlyMap<string, string>;
  readonly revertOf: RevertFinder;
  readonly serviceEnds: () => Promise<ReadonlyMap<string, number>>;
}

/**
 * Whether the revision put the file's directory, or the file alone from a commit that this one includes.
 * Such a put is not newer than the file. They can still differ, after a Git revert or a loss of stored revisions.
 */
export async function isOwnPut(
  { history, commit }: Comparison,
  decision: RevisionFacts,
  place: FilePlace,
): Promise<boolean> {
  const put = await decidingPut(history, decision);
  if (put === undefined) return false;
  if (isSubmitted(put, place.directory)) return put.commit !== undefined || commit === undefined;
  if (put.directories !== undefined || put.commit === undefined || commit === undefined) return false;
  if (!(await coveredCommits(history, commit)).has(put.commit.link.id)) return false;
  return (await filesAt(history, put, place)).length > 0;
}

/** The files of a put of single files that are this file of a directory, in any checkout. */
export async function filesAt(
  history: GraphStore,
  put: PlannedPut,
  place: FilePlace,
): Promise<SubmissionDocument["files"]> {
  const { files = [] } = (await readableSubmission(history, put.document)) ?? {};
  return files.filter(({ name, directory = "" }) => isFileAt({ name, directory }, place));
}

export function newerPut(name: string, decision: RevisionFacts, remedy: FileRemedy): Difference {
  return { service: name, reason: "revert", decision, required: remedy as unknown as PlainJson };
}

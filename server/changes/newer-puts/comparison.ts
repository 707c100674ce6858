/** What the comparisons of files with stored services and definitions share. */
import type { SubmissionDocument } from "../../../contract/documents.ts";
import type { Difference, FileRemedy } from "../../../plan/documents/difference.ts";
import type { PlainJson } from "../../../plan/documents/plain-json.ts";
import type { RevisionFacts } from "../../../plan/documents/revision-facts.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import { isSubmitted } from "../../../services/documents/origins.ts";
import type { DocumentSources } from "../compile-context.ts";
import type { RevertFinder } from "../reverted-puts.ts";
import { type LastFiles, plannedPut } from "./last-files.ts";

export interface DocumentTerms {
  readonly hasCommit?: boolean;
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

/** Such a put is not newer than the files. They can still differ from it, for example after stored revisions were lost. */
export async function isOwnPut(
  { history, hasCommit = false }: Comparison,
  { plan }: RevisionFacts,
  directory: string,
): Promise<boolean> {
  const put = plan === undefined ? undefined : await plannedPut(history, (await history.plan(plan))?.plan);
  return put !== undefined && isSubmitted(put, directory) && (put.hasCommit || !hasCommit);
}

export function newerPut(name: string, decision: RevisionFacts, remedy: FileRemedy): Difference {
  return { service: name, reason: "revert", decision, required: remedy as unknown as PlainJson };
}

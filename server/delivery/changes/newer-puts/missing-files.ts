/** A service that a single file created has no origin. Finds those whose file a directory put with `--prune` lacks. */
import type { PutCommit } from "../../../../contract/commit.ts";
import type { SubmissionDocument } from "../../../../contract/documents.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import type { ServiceState } from "../../../../services/desired-state.ts";
import { isSubmitted } from "../../../../services/documents/origins.ts";
import { fileHomes, originPaths } from "../../commits/file-homes.ts";
import { fileLocation } from "./file-location.ts";
import type { CacheContext } from "../../../base/caches.ts";
import { coveredCommits } from "../../../base/stored/origins.ts";
import { appliedPaths, lastPutFiles } from "../../commits/single-files.ts";

export interface MissingFiles {
  /** The services whose file was deleted in Git. */
  readonly deleted: readonly string[];
  /** About the others, which stay: the checkout may be older than their put. */
  readonly notices: readonly string[];
}

/** `absent` are the stored services that the submission does not define. */
export async function missingFiles(
  context: CacheContext,
  submission: SubmissionDocument,
  commit: PutCommit | undefined,
  absent: readonly ServiceState[],
): Promise<MissingFiles> {
  if (submission.prune !== true) return { deleted: [], notices: [] };
  const covered = commit === undefined ? new Set<string>() : await coveredCommits(context.store, commit);
  const origins = context.store.origins.table.map(({ origin }) => origin);
  const others = appliedPaths(context.store).filter(({ origin }) => submission.directories?.includes(origin) !== true);
  const places = [...originPaths(submission), ...others];
  const deleted: string[] = [];
  const kept: string[] = [];
  for (const [name, file] of await lastPutFiles(context, absent)) {
    const location = fileLocation(submission, file, origins);
    if (location === "outside") continue;
    if (location === "inside" && file.commit !== undefined && covered.has(file.commit)) deleted.push(name);
    else if (fileHomes(file, places).origins.some((origin) => isSubmitted(submission, origin))) kept.push(name);
  }
  return { deleted, notices: kept.length === 0 ? [] : [keptNotice(kept)] };
}

function keptNotice(names: readonly string[]): string {
  return (
    `--prune keeps services that were put from single files and are not in this directory: ${namesText(names)}. ` +
    "To remove one, as after a Git revert, run: tenure service remove SERVICE"
  );
}

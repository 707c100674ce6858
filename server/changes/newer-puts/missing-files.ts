/** A service that a single file created has no origin. Finds those whose file a directory put with `--prune` lacks. */
import type { PutCommit } from "../../../contract/commit.ts";
import type { SubmissionDocument } from "../../../contract/documents.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import { type SingleFile, fileLocation } from "./file-location.ts";
import type { CacheContext } from "../../caches.ts";
import { coveredCommits } from "../../commits/origins.ts";
import { revisionFacts } from "../../history/revision-facts.ts";
import { readFiles } from "../../services/read-files.ts";
import { readableSubmission } from "../stored-submission.ts";
import { documentDecision } from "./document-history.ts";
import { plannedPut } from "./last-files.ts";

export interface MissingFiles {
  /** The services whose file was deleted in Git. */
  readonly deleted: readonly string[];
  /** About the others, which stay: the checkout may be older than their put. */
  readonly notices: readonly string[];
}

interface PutFile extends SingleFile {
  readonly commit: string | undefined;
}

type FilesByService = ReadonlyMap<string, PutFile>;

/** `absent` are the stored services that the submission does not define. */
export async function missingFiles(
  context: CacheContext,
  submission: SubmissionDocument,
  commit: PutCommit | undefined,
  absent: readonly ServiceState[],
): Promise<MissingFiles> {
  const single = absent.filter(({ details }) => details?.file !== undefined && details.origin === undefined);
  if (submission.prune !== true || single.length === 0) return { deleted: [], notices: [] };
  const covered = commit === undefined ? new Set<string>() : await coveredCommits(context.store, commit);
  const origins = context.store.origins.table.map(({ origin }) => origin);
  const deleted: string[] = [];
  const kept: string[] = [];
  for (const [name, file] of await lastPutFiles(context, single)) {
    const location = fileLocation(submission, file, origins);
    if (location === "inside" && file.commit !== undefined && covered.has(file.commit)) deleted.push(name);
    else if (location !== "outside") kept.push(name);
  }
  return { deleted, notices: kept.length === 0 ? [] : [keptNotice(kept)] };
}

function keptNotice(names: readonly string[]): string {
  return (
    `--prune keeps services that were put from single files and are not in this directory: ${namesText(names)}. ` +
    "To remove one, as after a Git revert, run: tenure service remove SERVICE"
  );
}

async function lastPutFiles(context: CacheContext, services: readonly ServiceState[]): Promise<FilesByService> {
  const puts = new Map<number, Promise<FilesByService>>();
  const filesAt = (revision: number): Promise<FilesByService> =>
    getOrCreate(puts, revision, () => filesPutBy(context, revision));
  const found = new Map<string, PutFile>();
  for (const service of services) {
    let files = await filesAt(service.revision);
    // A refresh writes a service without a file.
    if (!files.has(service.name)) {
      const { decision } = await documentDecision(context.store, service);
      files = await filesAt(decision.revision);
    }
    const file = files.get(service.name);
    if (file !== undefined) found.set(service.name, file);
  }
  return found;
}

async function filesPutBy({ store, caches }: CacheContext, revision: number): Promise<FilesByService> {
  const found = new Map<string, PutFile>();
  const { plan } = await revisionFacts(store, revision);
  const put = plan === undefined ? undefined : await plannedPut(store, (await store.plan(plan))?.plan);
  if (put === undefined) return found;
  const { files = [] } = (await readableSubmission(store, put.document)) ?? {};
  const read = await readFiles(caches, files);
  if (read.kind === "error") return found;
  const directories = new Map(files.map(({ name, directory }) => [name, directory]));
  for (const { name, position } of read.value.instances) {
    const directory = directories.get(position.source);
    if (directory !== undefined) found.set(name, { name: position.source, directory, commit: put.commit?.link.id });
  }
  return found;
}

/** A service that a single file created has no origin. Only the location of that file ties it to a directory. */
import type { Submission } from "../../../contract/workflows.ts";
import type { SingleFileRecord } from "../../../graph/access/origin-files-log.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import type { CacheContext, CacheKind } from "../../base/caches.ts";
import { documentDecision } from "../changes/newer-puts/document-history.ts";
import type { OriginPath, RepositoryFile } from "./file-homes.ts";
import { plannedPut } from "../changes/newer-puts/last-files.ts";
import { readableSubmission } from "../../base/stored/stored-submission.ts";
import { coveredCommits } from "../../base/stored/origins.ts";
import { revisionFacts } from "../../intent/history/revision-facts.ts";
import { unlessPruned } from "../../base/stored/stored-plan.ts";
import { readFiles } from "../../base/stored/read-files.ts";
import { filesOf } from "./record-files.ts";

interface PutFile extends RepositoryFile {
  /** Known only while the plan of the put is stored. */
  readonly commit?: string | undefined;
}

type FilesByService = ReadonlyMap<string, PutFile>;

const FILES: CacheKind<FilesByService> = { name: "single-files", bytes: ({ size }) => 300 * size };

export function appliedPaths(store: GraphStore): readonly OriginPath[] {
  return store.origins.table.map((each) => ({ origin: each.origin, anyFile: filesOf(store, each)?.anyFile }));
}

/** Keeps the locations, because a plan is pruned and `--record` has none. Call it after the revision. Safe to repeat. */
export async function recordSingleFiles(context: CacheContext, submission: Submission | undefined): Promise<void> {
  const { store } = context;
  if (submission?.kind !== "put" || store.origins.table.length === 0) return;
  const services = (await store.services()).filter(isFromSingleFile);
  if (services.length === 0) return;
  const files = await submittedFiles(context, submission.document);
  const covered = submission.commit && (await unlessPruned(coveredCommits(store, submission.commit)));
  const relatedOrigins = store.origins.table.filter(({ commit }) => covered?.has(commit)).map(({ origin }) => origin);
  const given = services.flatMap(({ name }): SingleFileRecord | [] => {
    const file = files.get(name);
    return file === undefined ? [] : { ...file, service: name, relatedOrigins };
  });
  await store.originFiles.record((table) => {
    const known = new Set(table.singleFiles?.map((each) => canonicalJson(each)));
    const singleFiles = given.filter((each) => !known.has(canonicalJson(each)));
    return singleFiles.length === 0 ? undefined : { ...table, origins: [], singleFiles };
  });
}

/** The files of those services that have no origin. */
export async function lastPutFiles(context: CacheContext, services: readonly ServiceState[]): Promise<FilesByService> {
  const records = new Map(context.store.originFiles.table.singleFiles?.map((each) => [each.service, each]));
  const puts = new Map<number, Promise<FilesByService>>();
  const filesAt = (revision: number): Promise<FilesByService> =>
    getOrCreate(puts, revision, () => filesPutBy(context, revision));
  const found = new Map<string, PutFile>();
  for (const service of services.filter(isFromSingleFile)) {
    let files = await filesAt(service.revision);
    // A refresh writes a service without a file.
    if (!files.has(service.name)) {
      const { decision } = await documentDecision(context.store, service);
      files = await filesAt(decision.revision);
    }
    const record = records.get(service.name);
    const file = files.get(service.name) ?? record;
    if (file !== undefined) found.set(service.name, { ...file, relatedOrigins: record?.relatedOrigins });
  }
  return found;
}

function isFromSingleFile({ details }: ServiceState): boolean {
  return details?.file !== undefined && details.origin === undefined;
}

async function filesPutBy(context: CacheContext, revision: number): Promise<FilesByService> {
  const { store } = context;
  const { plan } = await revisionFacts(store, revision);
  const put = plan === undefined ? undefined : await plannedPut(store, (await store.plan(plan))?.plan);
  if (put === undefined) return new Map();
  const files = await submittedFiles(context, put.document);
  return new Map([...files].map(([service, file]) => [service, { ...file, commit: put.commit?.link.id }]));
}

async function submittedFiles({ store, caches }: CacheContext, document: string): Promise<FilesByService> {
  const known = caches.get(FILES, document);
  if (known !== undefined) return known;
  const found = new Map<string, PutFile>();
  const submission = await readableSubmission(store, document);
  if (submission === undefined) return found;
  const read = await readFiles(caches, submission.files);
  if (read.kind === "error") return found;
  const directories = new Map(submission.files.map(({ name, directory }) => [name, directory]));
  for (const { name, position } of read.value.instances) {
    const directory = directories.get(position.source);
    if (directory !== undefined) found.set(name, { name: position.source, directory });
  }
  return caches.set(FILES, document, found);
}

/**
 * Until the files are put, the edits of a pull look like a person's. A later pull would keep them although desired state
 * has changed again, and a put would repeat a reverted change. So each pull is remembered, and the next one of the same
 * directory first takes those edits back.
 *
 *     step                  last applied   file       desired state
 *     paste, pull           mtu 1500       mtu 9000   mtu 9000
 *     revert                mtu 1500       mtu 9000   mtu 1500
 *     pull                  mtu 1500       mtu 1500   mtu 1500
 */
import type { PullRequest, PulledFiles } from "../../../contract/api/pulls/routes.ts";
import type { LastPull } from "../../../graph/access/origin-files-log.ts";
import { canonicalJson, digestOf } from "../../../graph/canonical-json.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { appendTo } from "../../../model/grouped.ts";
import { Directory, type FileChange, type PullFiles } from "../../../services/pull/files/directory.ts";
import {
  type DocumentEdit,
  carryEdit,
  concerns,
  editsBetween,
  reversed,
  withChanges,
} from "../../../services/pull/files/document-edits.ts";
import { type NamedText, documentId } from "../../../services/pull/pull-sources.ts";
import { decrypted, putEncrypted } from "./pull-documents.ts";
import type { Moment } from "./pull-moment.ts";

const FORMAT = "tenure-pulled-edits/1";
/** A CI job may get a new directory for each run. */
const MAX_DIRECTORIES = 100;

type Place = Pick<LastPull, "origin" | "directory">;

interface Remembered extends DocumentEdit {
  /** From `stampFinder`. */
  readonly stamp: string;
}

/** Pulls into the files as they would be without the last pull, and carries the result into the real ones. */
export async function withoutEarlierPull(
  { context: { store }, held }: Moment,
  request: PullFiles & Pick<PullRequest, "origin" | "directory" | "isPreview">,
  pull: (files: readonly NamedText[]) => Promise<PulledFiles>,
): Promise<PulledFiles> {
  const { files, origin = "", directory = "" } = request;
  const place = { origin, directory };
  const earlier = await earlierEdits(store, place);
  // The documents of a procedure's devices are not pulled, so their edits must stay.
  const heldDevices = (await store.devices()).filter(({ id }) => held.has(id));
  const kept = earlier.filter((edit) => concerns(edit, heldDevices));
  const open = earlier.filter((edit) => !kept.includes(edit));
  const undone = open.length === 0 ? [] : carried(request, open.map(reversed).reverse());
  const own = withChanges(files, undone);
  const pulled = await pull(own);
  const result = withChanges(own, pulled.files);
  const changes = undone.length === 0 ? pulled.files : carried(request, editsBetween(files, result));
  const edits = [...kept, ...editsBetween(own, result)];
  if (request.isPreview !== true) await rememberEdits(store, { ...place, complete: completion(pulled, edits) }, edits);
  return { ...pulled, files: changes };
}

function completion(
  { origin, revision, notPulled }: PulledFiles,
  edits: readonly DocumentEdit[],
): LastPull["complete"] {
  const hasDeletion = edits.some(({ to }) => to === undefined);
  return notPulled.length === 0 ? { origin, revision, hasDeletion } : undefined;
}

function carried(files: PullFiles, edits: readonly DocumentEdit[]): readonly FileChange[] {
  const directory = new Directory(files);
  for (const edit of edits) carryEdit(directory, edit);
  return directory.changes();
}

/** Without the edits of files that were put since. A prune deletes an old record. */
async function earlierEdits(store: GraphStore, place: Place): Promise<readonly DocumentEdit[]> {
  const last = store.originFiles.table.pulls?.find((each) => isAt(each, place));
  const edits = last && ((await decrypted(store, FORMAT, last.edits)) as readonly Remembered[] | undefined);
  if (edits === undefined) return [];
  const stampOf = await stampFinder(store);
  return edits.filter(({ id, stamp }) => stampOf(id).includes(stamp));
}

/** They replace those of the last pull of that directory. */
async function rememberEdits(
  store: GraphStore,
  place: Omit<LastPull, "edits">,
  edits: readonly DocumentEdit[],
): Promise<void> {
  const stampOf = await stampFinder(store);
  const stamped = edits.map((each): Remembered => ({ ...each, stamp: stampOf(each.id)[0] }));
  const own = edits.length === 0 ? [] : [{ ...place, edits: await putEncrypted(store, FORMAT, stamped) }];
  await store.originFiles.record(({ definitions, services, pulls = [] }) => {
    const others = pulls.filter((each) => !isAt(each, place));
    if (own.length === 0 && others.length === pulls.length) return undefined;
    return { origins: [], definitions, services, pulls: [...others, ...own].slice(-MAX_DIRECTORIES) };
  });
}

function isAt(pull: LastPull, { origin, directory }: Place): boolean {
  return pull.origin === origin && pull.directory === directory;
}

/**
 * A stamp changes when a put records another file for the document. Without such a record, the stored document counts as
 * the last applied one, so its put changes the stamp too.
 *
 * Releases before 0.29 counted every put. Their stamps are the second ones.
 */
async function stampFinder(store: GraphStore): Promise<(id: string) => readonly [string, string]> {
  const { services: filedServices = [], definitions: filedDefinitions } = store.originFiles.table;
  const services = await store.services();
  const stored = new Map<string, unknown>([
    ...services.map(({ name, revision }) => [serviceId(name), revision] as const),
    ...(await store.definitions()).map(({ name, document }) => [definitionId(name), document] as const),
  ]);
  const unfiled = new Set(services.flatMap(({ name, details }) => (details?.unfiled ? serviceId(name) : [])));
  const filed = new Map<string, unknown[]>();
  for (const each of filedServices) appendTo(filed, serviceId(each.name), each);
  for (const each of filedDefinitions) appendTo(filed, definitionId(each.name), each);
  return (id) => {
    const files = filed.get(id) ?? [];
    const all = stored.has(id) ? [stored.get(id), ...files] : files;
    const counted = files.length > 0 || unfiled.has(id) ? files : all;
    return [digestOf(canonicalJson(counted)), digestOf(canonicalJson(all))];
  };
}

function serviceId(name: string): string {
  return documentId({ kind: "service", name });
}

function definitionId(name: string): string {
  return documentId({ kind: "definition", name });
}

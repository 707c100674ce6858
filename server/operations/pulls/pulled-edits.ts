/** The edits that pulls have made in the files of an origin, until these are put. */
import type { LastPull } from "../../../graph/access/origin-files-log.ts";
import { canonicalJson, digestOf } from "../../../graph/canonical-json.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { appendTo } from "../../../model/grouped.ts";
import type { DocumentEdit } from "../../../services/pull/files/document-edits.ts";
import { documentId } from "../../../services/pull/pull-sources.ts";
import { decrypted, putEncrypted } from "./pull-documents.ts";

const FORMAT = "tenure-pulled-edits/1";
const MAX_ORIGINS = 100;
/** After this time, a file with an edit that was taken back has it from a person. */
const TAKEN_BACK_MS = 30 * 24 * 60 * 60 * 1000;

export type Place = Pick<LastPull, "origin" | "directory">;

export interface PulledEdit extends DocumentEdit {
  /** The checkouts whose last pull made it. */
  readonly directories: readonly string[];
  /** A later pull did not make it. `file` is the digest of the file from which the last pull removed it. */
  readonly takenBack?: { readonly time: number; readonly file: string | undefined } | undefined;
}

/** Releases up to 0.30 have one record for each directory, and omit `directories`. */
type Stored = DocumentEdit &
  Partial<PulledEdit> & {
    /** From `stampFinder`. */
    readonly stamp: string;
  };

/** The oldest first, and without the edits of files that were put since. A prune deletes an old record. */
export async function earlierEdits(store: GraphStore, place: Place): Promise<readonly PulledEdit[]> {
  const edits: (Stored & PulledEdit)[] = [];
  for (const record of store.originFiles.table.pulls?.filter((each) => isAt(each, place)) ?? []) {
    const stored = (await decrypted(store, FORMAT, record.edits)) as readonly Stored[] | undefined;
    for (const edit of stored ?? []) edits.push({ directories: [record.directory], ...edit });
  }
  if (edits.length === 0) return [];
  const stampOf = await stampFinder(store);
  const isRecent = ({ takenBack }: PulledEdit): boolean => Date.now() - (takenBack?.time ?? Infinity) < TAKEN_BACK_MS;
  return edits.filter((edit) => stampOf(edit.id).includes(edit.stamp) && isRecent(edit));
}

/** They replace the earlier ones of the origin. */
export async function rememberEdits(
  store: GraphStore,
  place: Omit<LastPull, "edits">,
  edits: readonly PulledEdit[],
): Promise<void> {
  const stampOf = await stampFinder(store);
  const stamped = edits.map((each): Stored => ({ ...each, stamp: stampOf(each.id)[0] }));
  const own = edits.length === 0 ? [] : [{ ...place, edits: await putEncrypted(store, FORMAT, stamped) }];
  await store.originFiles.record(({ definitions, services, pulls = [] }) => {
    const others = pulls.filter((each) => !isAt(each, place));
    if (own.length === 0 && others.length === pulls.length) return undefined;
    return { origins: [], definitions, services, pulls: [...others, ...own].slice(-MAX_ORIGINS) };
  });
}

/** Releases up to 0.30 recorded the origin of the request, which may be empty. */
function isAt(pull: LastPull, { origin, directory }: Place): boolean {
  return (pull.complete ?? pull).origin === origin || (pull.origin === "" && pull.directory === directory);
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

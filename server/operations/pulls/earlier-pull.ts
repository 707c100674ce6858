/**
 * Until the files are put, the edits of a pull look like a person's. A later pull would keep them although desired state
 * has changed again, and a put would repeat a reverted change. So the edits are remembered for their origin, and the next
 * pull in any checkout first takes them back.
 *
 *     step                  last applied   file       desired state
 *     paste, pull           mtu 1500       mtu 9000   mtu 9000
 *     revert                mtu 1500       mtu 9000   mtu 1500
 *     pull                  mtu 1500       mtu 1500   mtu 1500
 *
 * The server does not learn whether the result of a pull was written and committed. So it also remembers the edits that a
 * pull took back. If the next pull gets the very same file, it takes them back again. In any other file, a person may have
 * repeated the edit, so it stays and is named.
 */
import type { PullRequest, PulledFiles } from "../../../contract/api/pulls/routes.ts";
import type { LastPull } from "../../../graph/access/origin-files-log.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import { fieldName } from "../../../services/pull/data/document-data.ts";
import { Directory, type FileChange, type PullFiles } from "../../../services/pull/files/directory.ts";
import {
  type DocumentEdit,
  carryEdit,
  concerns,
  editedFields,
  editsBetween,
  reversed,
  withChanges,
} from "../../../services/pull/files/document-edits.ts";
import type { NamedText, PullNote } from "../../../services/pull/pull-sources.ts";
import type { Moment } from "./pull-moment.ts";
import { type Place, type PulledEdit, earlierEdits, rememberEdits } from "./pulled-edits.ts";

type Pull = (files: readonly NamedText[]) => Promise<PulledFiles>;

/** A CI job may get a new directory for each run. */
const MAX_DIRECTORIES = 20;
const NAMED_FIELDS = 3;

/** Pulls into the files as they would be without the earlier pulls, and carries the result into the real ones. */
export async function withoutEarlierPull(
  { context: { store }, held }: Moment,
  request: PullFiles & Place & Pick<PullRequest, "isPreview">,
  pull: Pull,
): Promise<PulledFiles> {
  const { files, origin, directory } = request;
  const earlier = await earlierEdits(store, request);
  // The documents of a procedure's devices are not pulled, so their edits must stay.
  const heldDevices = (await store.devices()).filter(({ id }) => held.has(id));
  const kept = new Set(earlier.filter((edit) => concerns(edit, heldDevices)));
  const open = earlier.filter((edit) => !kept.has(edit));
  const fileOf = fileDigests(request);
  const isCertain = (edit: PulledEdit): boolean =>
    edit.takenBack === undefined || edit.directories.includes(directory) || edit.takenBack.file === fileOf(edit);
  const certain = open.filter(isCertain);

  const undone = takenBack(request, certain);
  const own = withChanges(files, undone);
  const found = await pull(own);
  const result = withChanges(own, found.files);
  const withoutAll = certain.length === open.length ? own : withChanges(files, takenBack(request, open));
  const doubts = await doubtNotes({ own, result, withoutAll }, found.notPulled, pull);
  const pulled = { ...found, notPulled: [...found.notPulled, ...doubts] };

  const edits = editsBetween(own, result);
  if (request.isPreview !== true) {
    const changed = new Set(undone.flatMap(({ documents }) => documents.map(({ name }) => name)));
    const takenFrom = (edit: PulledEdit): string | undefined =>
      isCertain(edit) && changed.has((edit.to ?? edit.from)?.name ?? "") ? fileOf(edit) : undefined;
    const next = [...kept, ...afterPull(open, edits, directory, takenFrom)];
    await rememberEdits(store, { origin, directory, complete: completion(pulled, [...kept, ...edits]) }, next);
  }
  return { ...pulled, files: undone.length === 0 ? pulled.files : carried(request, editsBetween(files, result)) };
}

/** By edit: the digest of the file that has its document, or had it. */
function fileDigests(request: PullFiles): (edit: DocumentEdit) => string {
  const directory = new Directory(request);
  const digests = new Map(request.files.map(({ name, text }) => [name, digestOf(text)]));
  return ({ id, from, to }) => digests.get(directory.find(id)?.position.source ?? (to ?? from)?.path ?? "") ?? "";
}

/** The newest first. A document that several pulls deleted returns once. */
function takenBack(files: PullFiles, edits: readonly DocumentEdit[]): readonly FileChange[] {
  if (edits.length === 0) return [];
  const lastDeletions = new Map(edits.filter(({ to }) => to === undefined).map((edit) => [edit.id, edit]));
  const distinct = edits.filter((edit) => edit.to !== undefined || lastDeletions.get(edit.id) === edit);
  return carried(files, distinct.map(reversed).reverse());
}

function carried(files: PullFiles, edits: readonly DocumentEdit[]): readonly FileChange[] {
  const directory = new Directory(files);
  for (const edit of edits) carryEdit(directory, edit);
  return directory.changes();
}

/** Names what would be different if the doubtful edits were taken back too. */
async function doubtNotes(
  { own, result, withoutAll }: Readonly<Record<"own" | "result" | "withoutAll", readonly NamedText[]>>,
  notes: readonly Pick<PullNote, "subject">[],
  pull: Pull,
): Promise<readonly PullNote[]> {
  if (editsBetween(own, withoutAll).length === 0) return [];
  const named = new Set(notes.map(({ subject }) => subject));
  const differences = editsBetween(result, withChanges(withoutAll, (await pull(withoutAll)).files));
  return differences
    .filter(({ id }) => !named.has(id))
    .map((edit) => ({
      reason: "conflict",
      subject: edit.id,
      file: (edit.from ?? edit.to)?.path,
      message: `${doubtfulPart(edit)} comes from an earlier pull, and desired state has changed since. Put the directory to apply it again, or undo it in the file`,
    }));
}

function doubtfulPart(edit: DocumentEdit): string {
  if (edit.from === undefined) return "its deletion";
  if (edit.to === undefined) return "the document";
  return `the edit of ${editedFields(edit).slice(0, NAMED_FIELDS).map(fieldName).join(", ")}`;
}

/** An earlier edit that this pull did not make again is taken back. */
function afterPull(
  earlier: readonly PulledEdit[],
  edits: readonly DocumentEdit[],
  directory: string,
  takenFrom: (edit: PulledEdit) => string | undefined,
): readonly PulledEdit[] {
  const keyOf = ({ id, from, to }: DocumentEdit): string => JSON.stringify([id, from?.text, to?.text]);
  const elsewhere = (edit: PulledEdit | undefined): readonly string[] =>
    edit?.directories.filter((each) => each !== directory) ?? [];
  const known = new Map(earlier.map((edit) => [keyOf(edit), edit]));
  const repeated = new Set(edits.map(keyOf));
  const outdated = [...known].flatMap(([key, edit]): PulledEdit | [] => {
    const time = edit.takenBack?.time ?? Date.now();
    return repeated.has(key)
      ? []
      : { ...edit, directories: elsewhere(edit), takenBack: { time, file: takenFrom(edit) } };
  });
  const made = edits.map((edit) => ({
    ...edit,
    directories: [...elsewhere(known.get(keyOf(edit))), directory].slice(-MAX_DIRECTORIES),
  }));
  return [...outdated, ...made];
}

function completion(
  { origin, revision, notPulled }: PulledFiles,
  edits: readonly DocumentEdit[],
): LastPull["complete"] {
  const hasDeletion = edits.some(({ to }) => to === undefined);
  return notPulled.length === 0 && edits.length > 0 ? { origin, revision, hasDeletion } : undefined;
}

/** The difference between two versions of a directory, by document. It can be carried into a third version. */
import { type SelectableDevice, selects } from "../../../model/device-selector.ts";
import { grouped } from "../../../model/grouped.ts";
import { readServiceDocuments } from "../../documents/documents.ts";
import { type DataMap, type FieldPath, differingFields, isSameData, member, readData } from "../data/document-data.ts";
import { mergeData } from "../data/merge-data.ts";
import { type NamedText, documentId } from "../pull-sources.ts";
import { DocumentFile } from "../text/document-file.ts";
import type { Directory, FileChange } from "./directory.ts";

export interface DocumentVersion {
  readonly name: string;
  readonly path: string;
  readonly text: string;
  /** The id of the nearest document in its file that both versions of the directory have. */
  readonly neighbour?: string | undefined;
}

export interface DocumentEdit {
  /** Its `documentId`. */
  readonly id: string;
  /** Absent: it is added. */
  readonly from?: DocumentVersion | undefined;
  /** Absent: it is deleted. */
  readonly to?: DocumentVersion | undefined;
}

interface Found extends DocumentVersion {
  readonly id: string;
}

export function withChanges(files: readonly NamedText[], changes: readonly FileChange[]): readonly NamedText[] {
  const changed = new Set(changes.map(({ path }) => path));
  const written = changes.flatMap(({ path, text }) => (text === undefined ? [] : { name: path, text }));
  return [...files.filter(({ name }) => !changed.has(name)), ...written];
}

/** A document that has only moved, or has other comments, has no edit. */
export function editsBetween(before: readonly NamedText[], after: readonly NamedText[]): readonly DocumentEdit[] {
  const old = differingFiles(before, after).flatMap(documentsIn);
  const next = differingFiles(after, before).flatMap(documentsIn);
  const from = withNeighbours(old, next);
  const to = withNeighbours(next, old);
  const edits = [...new Set([...from.keys(), ...to.keys()])].map((id) => ({ id, from: from.get(id), to: to.get(id) }));
  return edits.filter((each) => each.from?.text !== each.to?.text && !isSameData(dataOf(each.from), dataOf(each.to)));
}

export function reversed({ id, from, to }: DocumentEdit): DocumentEdit {
  return { id, from: to, to: from };
}

export function editedFields({ from, to }: DocumentEdit): readonly FieldPath[] {
  return differingFields(dataOf(from), dataOf(to));
}

/** Whether either version targets one of the devices. */
export function concerns({ from, to }: DocumentEdit, devices: readonly SelectableDevice[]): boolean {
  if (devices.length === 0) return false;
  const targets = [from, to].flatMap((each) => member(dataOf(each), "targets") ?? []);
  return targets.some((each) => typeof each === "string" && devices.some((device) => selects(each, device)));
}

/** Makes the edit as far as the directory has what the edit replaces. Any other value stays. */
export function carryEdit(directory: Directory, { id, from, to }: DocumentEdit): void {
  const written = directory.find(id);
  if (written === undefined) {
    if (from === undefined && to !== undefined) add(directory, to);
    return;
  }
  if (from === undefined || !directory.isSeparate(written)) return;
  const versions = { base: dataOf(from), file: directory.dataOf(written), desired: dataOf(to) };
  if (to !== undefined) directory.replace(written, mergeData(versions, ({ file }) => file) as DataMap);
  else if (isSameData(versions.base, versions.file)) directory.delete(written);
}

function add(directory: Directory, { name, path, text, neighbour = "" }: DocumentVersion): void {
  const sibling = directory.find(neighbour);
  if (sibling === undefined) directory.addTo(path, name, text);
  else directory.addAfter(sibling, name, text);
}

function dataOf(version: DocumentVersion | undefined): DataMap | undefined {
  return version && readData(version.text);
}

function differingFiles(files: readonly NamedText[], others: readonly NamedText[]): readonly NamedText[] {
  const texts = new Map(others.map(({ name, text }) => [name, text]));
  return files.filter(({ name, text }) => texts.get(name) !== text);
}

function documentsIn({ name: path, text }: NamedText): readonly Found[] {
  const read = readServiceDocuments(path, text);
  const file = new DocumentFile(path, text);
  return (read.kind === "ok" ? read.value : []).map((each) => ({
    id: documentId(each),
    name: each.name,
    path,
    text: file.bareAt(each.position.line),
  }));
}

/** By id. */
function withNeighbours(documents: readonly Found[], others: readonly Found[]): ReadonlyMap<string, DocumentVersion> {
  const common = new Set(others.map(({ id }) => id));
  const versions = new Map<string, DocumentVersion>();
  for (const inFile of grouped(documents, ({ path }) => path).values()) {
    let neighbour = inFile.find(({ id }) => common.has(id))?.id;
    for (const { id, ...version } of inFile) {
      versions.set(id, { ...version, neighbour });
      if (common.has(id)) neighbour = id;
    }
  }
  return versions;
}

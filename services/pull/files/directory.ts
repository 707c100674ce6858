/** The files of a directory while they are edited, and the place of each document. */
import { getOrCreate } from "../../../model/grouped.ts";
import type { InstanceDocument, ServiceDocument } from "../../documents/document-types.ts";
import { type Submission, readServiceDocuments } from "../../documents/documents.ts";
import { type DataMap, isSameData, member, readData } from "../data/document-data.ts";
import { type NamedText, documentId } from "../pull-sources.ts";
import { DocumentFile } from "../text/document-file.ts";
import { editDocument } from "../text/edit-document.ts";

export interface PullFiles {
  /** Their names are relative to the directory, with `/`. */
  readonly files: readonly NamedText[];
  /** What they define. */
  readonly documents: Submission;
  /** The paths of the directory's other files. */
  readonly otherPaths: readonly string[];
}

export interface FileChange {
  readonly path: string;
  /** Absent: the file is deleted. */
  readonly text?: string | undefined;
  readonly documents: readonly PulledDocument[];
}

export interface PulledDocument {
  readonly name: string;
  readonly change: "added" | "changed" | "deleted";
}

/** A comment of `tenure discover`, which is true only for the targets that it wrote. */
const SELECTOR_HINT = /^# The same devices, and any that match later: .*\r?\n/mu;

export class Directory {
  readonly instances: readonly InstanceDocument[];
  readonly #texts: ReadonlyMap<string, string>;
  readonly #byId = new Map<string, ServiceDocument>();
  /** In lower case, because some file systems ignore case. */
  readonly #paths: Set<string>;
  readonly #opened = new Map<string, DocumentFile>();
  /** By the path that was asked for. */
  readonly #created = new Map<string, DocumentFile>();
  readonly #changes = new Map<DocumentFile, PulledDocument[]>();

  constructor({ files, documents, otherPaths }: PullFiles) {
    this.instances = documents.instances;
    this.#texts = new Map(files.map(({ name, text }) => [name, text]));
    this.#paths = new Set([...this.#texts.keys(), ...otherPaths].map((path) => path.toLowerCase()));
    for (const each of documents.instances)
      if (each.renamedFrom !== undefined) this.#byId.set(documentId({ ...each, name: each.renamedFrom.name }), each);
    for (const each of [...documents.definitions, ...documents.instances]) this.#byId.set(documentId(each), each);
  }

  /** Also finds the document that is to rename a service. */
  find(id: string): ServiceDocument | undefined {
    return this.#byId.get(id);
  }

  /** Only such a document can be read, edited or deleted. */
  isSeparate(document: ServiceDocument): boolean {
    return this.#fileOf(document).isSeparate(document.position.line);
  }

  dataOf(document: ServiceDocument): DataMap {
    if (!this.isSeparate(document)) return {};
    return readData(this.#fileOf(document).documentAt(document.position.line)) ?? {};
  }

  /** False if the text cannot be edited, or the result is no valid document. */
  replace(document: ServiceDocument, data: DataMap): boolean {
    const file = this.#fileOf(document);
    const before = file.documentAt(document.position.line);
    const after = validEdit(before, data, file.isJson);
    if (after === undefined || after === before) return after === before;
    file.replace(document.position.line, after);
    this.#record(file, document.name, "changed");
    return true;
  }

  delete(document: ServiceDocument): void {
    const file = this.#fileOf(document);
    file.delete(document.position.line);
    this.#record(file, document.name, "deleted");
  }

  /** The text of the document, edited to hold `data`. */
  copyOf(document: ServiceDocument, data: DataMap): string | undefined {
    return validEdit(this.#fileOf(document).copyOf(document.position.line), data, false);
  }

  /** A file that has its document's name holds no other, so the new one gets a file beside it. */
  addAfter(sibling: ServiceDocument, name: string, text: string): void {
    const file = this.#fileOf(sibling);
    const [, folder = "", stem] = /^(.*\/)?(.*)\.\w+$/su.exec(file.path) ?? [];
    if (file.isJson || (stem === sibling.name && this.#isAlone(sibling))) {
      this.addTo(`${folder}${name}.yaml`, name, text);
      return;
    }
    file.addAfter(sibling.position.line, text);
    this.#record(file, name, "added");
  }

  /** Adds to a new file. If the path is taken, the file gets a number. */
  addTo(path: string, name: string, text: string): void {
    const file = getOrCreate(this.#created, path, () => {
      const created = new DocumentFile(this.#freePath(path), "");
      created.delete(1);
      return created;
    });
    file.addAfter(1, text);
    this.#record(file, name, "added");
  }

  changes(): readonly FileChange[] {
    return [...this.#changes].map(([file, documents]) => ({ path: file.path, text: file.text(), documents }));
  }

  #isAlone(document: ServiceDocument): boolean {
    return !this.instances.some((each) => each !== document && each.position.source === document.position.source);
  }

  #freePath(wanted: string): string {
    let path = wanted;
    for (let number = 2; this.#paths.has(path.toLowerCase()); number += 1)
      path = wanted.replace(/\.yaml$/u, `.${String(number)}.yaml`);
    this.#paths.add(path.toLowerCase());
    return path;
  }

  #fileOf({ position: { source } }: ServiceDocument): DocumentFile {
    return getOrCreate(this.#opened, source, () => new DocumentFile(source, this.#texts.get(source) ?? ""));
  }

  #record(file: DocumentFile, name: string, change: PulledDocument["change"]): void {
    getOrCreate(this.#changes, file, (): PulledDocument[] => []).push({ name, change });
  }
}

function validEdit(text: string, data: DataMap, isJson: boolean): string | undefined {
  const hasSameTargets = isSameData(member(readData(text), "targets"), member(data, "targets"));
  const edited = editDocument(hasSameTargets ? text : text.replace(SELECTOR_HINT, ""), data, isJson);
  return edited !== undefined && readServiceDocuments("", edited).kind === "ok" ? edited : undefined;
}

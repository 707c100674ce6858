/** Carries changes of documents into the files, and keeps every edit that the files have had since they were last applied. */
import { selects } from "../../../model/device-selector.ts";
import { flowText } from "../../discovery/document-text.ts";
import type { InstanceDocument, ServiceDocument } from "../../documents/document-types.ts";
import type { DocumentChange, NewDocument } from "../changes/document-change.ts";
import { closestDocument } from "../changes/wordings.ts";
import {
  type DataMap,
  type Field,
  dataText,
  differingFields,
  fieldAt,
  fieldName,
  isList,
  isSameData,
  member,
  present,
  textMember,
  withMembers,
  writtenData,
} from "../data/document-data.ts";
import { type Conflict, type Versions, mergeData } from "../data/merge-data.ts";
import { type NewerDocument, type PullNote, type PullSources, documentId } from "../pull-sources.ts";
import type { Directory } from "./directory.ts";
import { LiteralSecrets, mayHoldSecret } from "./literal-secrets.ts";
import { type PendingObject, PendingObjects } from "./pending-objects.ts";
import { placeDocument } from "./place-document.ts";

/** How one document of desired state differs from the last applied files. At least one of the two is there. */
export interface Difference extends Pick<NewerDocument, "kind" | "name"> {
  readonly newer?: NewerDocument | undefined;
  readonly change?: DocumentChange | undefined;
}

interface LastApplied {
  readonly base: Field;
  /** The file has changed the document since. */
  readonly isEdited: boolean;
}

const SHOWN_VALUE = 80;
const SECRET_IN_DOCUMENT = "its stored document has a secret in clear text. Put it with a secretRef";
const SECRET_ON_DEVICE =
  "a new value may be a secret. Add its node to the secrets of the device's profile, or edit the file yourself";

export class FileEditor {
  readonly notes: PullNote[] = [];
  readonly #directory: Directory;
  readonly #sources: PullSources;
  readonly #tenants: ReadonlyMap<string, string>;
  readonly #pending: PendingObjects;
  readonly #secrets: LiteralSecrets;

  constructor(directory: Directory, sources: PullSources, tenants: ReadonlyMap<string, string>) {
    this.#directory = directory;
    this.#sources = sources;
    this.#tenants = tenants;
    this.#pending = new PendingObjects(directory, sources);
    this.#secrets = new LiteralSecrets(sources.goal);
  }

  async apply(difference: Difference): Promise<void> {
    const { name, newer, change } = difference;
    const id = documentId(difference);
    const written = this.#directory.find(id);
    const file = written && this.#directory.dataOf(written);
    const desired = change === undefined ? dataIn(newer?.stored) : change.document;
    const documents = [...present(desired), ...(change?.splits ?? [])];
    if (written !== undefined && !this.#directory.isSeparate(written))
      this.#note("conflict", id, written, "its text cannot be separated from the other documents of the file");
    else if (await this.#secrets.isAddedBy({ name, file, desired: documents, newer }))
      this.#note("differs", id, written, newer === undefined ? SECRET_ON_DEVICE : SECRET_IN_DOCUMENT);
    else if (change?.added !== undefined && desired !== undefined) await this.#add(desired, change.added);
    else await this.#update(difference, written, { file, desired });
  }

  async #update(
    difference: Difference,
    written: ServiceDocument | undefined,
    { file, desired }: Omit<Versions<DataMap | undefined>, "base">,
  ): Promise<void> {
    const { newer, change } = difference;
    const id = documentId(difference);
    const isEdited = this.#sources.edited.has(id);
    const base = newer === undefined ? change?.stored : (dataIn(newer.base) ?? (isEdited ? undefined : file));
    for (const split of change?.splits ?? []) await this.#addSplit(split, { base, isEdited }, written);
    if (desired === undefined) this.#delete(id, written);
    else if (written !== undefined) this.#merge(written, { base, file, desired }, isEdited);
    else if (isEdited)
      this.#note("conflict", id, written, "the files no longer have it, but it has changed in desired state");
    else
      this.#place(desired, { text: this.#textOf(desired, newer), path: `${difference.name}.yaml`, tenant: undefined });
  }

  /** A copy gets the comments and the field order of the document that it was split from. */
  #textOf(data: DataMap, newer: NewerDocument | undefined): string {
    const source = this.#directory.find(documentId({ kind: "service", name: newer?.splitFrom ?? "" }));
    const copy = source && this.#directory.isSeparate(source) ? this.#directory.copyOf(source, data) : undefined;
    return copy ?? dataText(data);
  }

  #delete(id: string, written: ServiceDocument | undefined): void {
    if (written === undefined) return;
    if (!this.#sources.edited.has(id)) this.#directory.delete(written);
    else this.#note("conflict", id, written, "the file has an edit, but desired state no longer has the object");
  }

  /** A file without edits can still be worded differently from the stored document. That is no conflict. */
  #merge(written: ServiceDocument, versions: Versions, isEdited: boolean): void {
    const merged = mergeData(versions, (conflict) =>
      isEdited ? this.#conflict(written, conflict, versions) : conflict.desired,
    );
    if (this.#directory.replace(written, merged as DataMap)) return;
    const differences = differingFields(versions.file, merged).map((path) =>
      differenceText({ path, file: fieldAt(versions.file, path), desired: fieldAt(merged, path) }, versions),
    );
    const message = `the text at line ${String(written.position.line)} cannot be edited into a valid document: ${differences.join("; ")}`;
    this.#note("conflict", documentId(written), written, message);
  }

  #conflict(written: ServiceDocument, conflict: Conflict, documents: Versions): Field {
    this.#note("conflict", documentId(written), written, differenceText(conflict, documents));
    return conflict.file;
  }

  /** The copy gets the comments and the edits of the shared document. */
  async #addSplit(split: DataMap, { base, isEdited }: LastApplied, shared: ServiceDocument | undefined): Promise<void> {
    const devices: string[] = [];
    const merged = new Set<InstanceDocument>();
    for (const device of targetsOf(split)) {
      const { document } = (await this.#pending.find(split, device)) ?? {};
      if (document === undefined || document === shared) devices.push(device);
      else merged.add(document);
    }
    for (const document of merged) {
      const file = this.#directory.dataOf(document);
      this.#merge(document, { base: withPlaceOf(file, base), file, desired: withPlaceOf(file, split) }, true);
    }
    if (devices.length === 0) return;
    const name = textMember(split, "name");
    if (shared?.kind !== "service" || !devices.every((device) => this.#targets(shared, device))) {
      this.#note(
        "conflict",
        `service ${textMember(base, "name")}`,
        shared,
        `the files no longer have it on ${devices.join(", ")}, but it has changed there`,
      );
      return;
    }
    const desired = { ...split, targets: devices };
    const file = withPlaceOf(desired, this.#directory.dataOf(shared));
    const versions = { base: withPlaceOf(desired, base), file, desired };
    const data = mergeData(versions, (conflict) =>
      isEdited ? this.#conflict(shared, conflict, versions) : conflict.desired,
    ) as DataMap;
    this.#directory.addAfter(shared, name, this.#directory.copyOf(shared, data) ?? dataText(data));
  }

  #targets({ targets }: InstanceDocument, name: string): boolean {
    const device = this.#sources.inventory.find((each) => each.name === name) ?? { name };
    return targets.some((each) => selects(each.name, device));
  }

  async #add(document: DataMap, added: NewDocument): Promise<void> {
    const devices: string[] = [];
    for (const device of targetsOf(document)) {
      const pending = await this.#pending.find(document, device);
      if (pending === undefined) devices.push(device);
      else await this.#mergePending(pending, document);
    }
    const data = { ...document, targets: devices };
    if (devices.length > 0) this.#place(data, isSameData(data, document) ? added : { ...added, text: dataText(data) });
  }

  /** A file already has a document for the new object. */
  async #mergePending({ document, target }: PendingObject, discovered: DataMap): Promise<void> {
    const file = this.#directory.dataOf(document);
    const content = ["kind", "spec", "native"].map((key) => [key, member(discovered, key)] as const);
    const wanted = withMembers(file, Object.fromEntries(content));
    const desired = (await closestDocument(file, wanted, { ...this.#sources, target })) ?? wanted;
    if (isSameData(desired, file)) return;
    if (isSameData(member(file, "targets"), [target.device])) {
      this.#merge(document, { base: {}, file, desired }, true);
      return;
    }
    const message = `it is not yet applied to ${target.device}, which has the object with other settings`;
    this.#note("conflict", documentId(document), document, message);
  }

  #place(data: DataMap, added: NewDocument): void {
    const kind = textMember(data, "definition") || textMember(data, "kind");
    placeDocument(
      this.#directory,
      { ...added, name: textMember(data, "name"), kind, targets: targetsOf(data), data },
      this.#tenants,
    );
  }

  #note(reason: PullNote["reason"], subject: string, written: ServiceDocument | undefined, message: string): void {
    this.notes.push({ reason, subject, file: written?.position.source, message });
  }
}

function dataIn(text: string | undefined): DataMap | undefined {
  return text === undefined ? undefined : writtenData(text);
}

function targetsOf(document: DataMap): readonly string[] {
  const targets = member(document, "targets");
  return isList(targets) ? targets.filter((each) => typeof each === "string") : [];
}

/** `document` with the fields of `model` that say which service it is and where it applies. */
function withPlaceOf(model: DataMap, document: Field): DataMap {
  const fields = ["name", "targets", "when", "renamedFrom"].map((key) => [key, member(model, key)] as const);
  return withMembers((document ?? {}) as DataMap, Object.fromEntries(fields));
}

function differenceText({ path, file, desired }: Omit<Conflict, "base">, documents: Versions): string {
  const isSecret = mayHoldSecret(file, documents.file) || mayHoldSecret(desired, documents.desired);
  return isSecret
    ? `${fieldName(path)} differs between the file and desired state, and may be a secret`
    : `${fieldName(path)} is ${valueText(file)} in the file, and ${valueText(desired)} in desired state`;
}

function valueText(value: Field): string {
  const text = value === undefined ? "absent" : flowText(value);
  return text.length > SHOWN_VALUE ? `${text.slice(0, SHOWN_VALUE)}...` : text;
}

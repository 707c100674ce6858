import { type AppliedRecord, applyRecord } from "../apply/apply-record.ts";
import { type ReadPrior, priorKeysOf } from "../apply/prior.ts";
import type { DocumentStore } from "../documents/document-store.ts";
import type { JournalRecord } from "../journal/record.ts";
import type { StoredBody } from "../journal/stored-body.ts";
import { storeOverflow } from "../database/stored-text.ts";
import { breathe } from "../../runtime/in-turns.ts";

/** A record that was just appended brings the body of its revision, which saves reading and parsing the document. */
export type RecordWithContent = JournalRecord & { readonly content?: StoredBody | undefined };

/** The write set of one record against a graph or an image; long texts are stored before it is handed out. */
export async function writeSetOf(
  record: RecordWithContent,
  documents: DocumentStore,
  readPrior: ReadPrior,
): Promise<AppliedRecord> {
  return writeSetOfBody({ record, body: record.content ?? (await bodyOf(record, documents)) }, documents, readPrior);
}

export async function bodyOf(record: JournalRecord, documents: DocumentStore): Promise<StoredBody | undefined> {
  return record.kind === "revision" ? (JSON.parse(await documents.getText(record.body.body)) as StoredBody) : undefined;
}

/** `body` may be a part of the revision's body. */
export async function writeSetOfBody(
  { record, body }: { readonly record: JournalRecord; readonly body: StoredBody | undefined },
  documents: DocumentStore,
  readPrior: ReadPrior,
): Promise<AppliedRecord> {
  // Each of these steps takes some 200 ms for 100,000 items: others may run in between.
  await breathe();
  const keys = priorKeysOf(record, body);
  await breathe();
  const prior = await readPrior(keys);
  const applied = await applyRecord(record, body, prior);
  await storeOverflow(applied.overflow, documents);
  return applied;
}

/** Stores and reads the request of a put. Its files are encrypted, because they may hold secrets. */
import type { EncryptedSubmission, SubmissionDocument } from "../../../contract/documents.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import { requireFormat } from "../../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { Result } from "../../../model/diagnostic.ts";
import { inTurns } from "../../../runtime/in-turns.ts";
import { type Submission, readSubmissionInSteps } from "../../../services/documents/documents.ts";
import type { CacheContext } from "../caches.ts";
import { decryptJson, encryptJson } from "./encrypted-json.ts";
import { readFiles } from "./read-files.ts";
import { isDefect } from "../defect.ts";

type StoredSubmission = SubmissionDocument | EncryptedSubmission;

/** A stored submission is compiled again when its change is planned again, so it records that it is guarded. */
export async function storeSubmission({ store, caches }: CacheContext, given: SubmissionDocument): Promise<string> {
  const { documents } = store;
  const submission: SubmissionDocument = { ...given, isGuarded: true };
  if (submission.files.length === 0) return documents.put(canonicalJson(submission));
  const files = await encryptJson(store, submission.files);
  const services = instanceNames(await readFiles(caches, submission.files));
  return documents.put(
    canonicalJson({ ...submission, format: "tenure-submission/2", files, services } satisfies EncryptedSubmission),
  );
}

/** Needs no key. */
export async function storedSubmission({ documents }: GraphStore, digest: string): Promise<StoredSubmission> {
  const stored = JSON.parse(await documents.getText(digest)) as StoredSubmission;
  if (stored.format !== "tenure-submission/1") requireFormat(stored, digest, "tenure-submission/2");
  return stored;
}

export async function decryptedSubmission(store: GraphStore, digest: string): Promise<SubmissionDocument> {
  const stored = await storedSubmission(store, digest);
  if (stored.format === "tenure-submission/1") return stored;
  const files = (await decryptJson(store, stored.files)) as SubmissionDocument["files"];
  return { ...stored, format: "tenure-submission/1", files };
}

/** Undefined if the submission was pruned or its key is missing. */
export function readableSubmission(store: GraphStore, digest: string): Promise<SubmissionDocument | undefined> {
  return decryptedSubmission(store, digest).catch((error: unknown) => {
    if (isDefect(error)) throw error;
    return undefined;
  });
}

export async function submittedServices(stored: StoredSubmission): Promise<readonly string[]> {
  if (stored.format === "tenure-submission/2") return stored.services;
  return instanceNames(await inTurns(readSubmissionInSteps(stored.files)));
}

function instanceNames(parsed: Result<Submission>): readonly string[] {
  return parsed.kind === "ok" ? parsed.value.instances.map(({ name }) => name) : [];
}

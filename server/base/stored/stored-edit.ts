/** An edit is stored encrypted, because it may hold secrets, and compiled later. */
import type { EditDocument } from "../../../contract/documents.ts";
import type { Submission } from "../../../contract/workflows.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import { readFormat } from "../../../graph/documents/typed-documents.ts";
import { isLostDocument } from "../../../graph/store-error.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { SecretError } from "../../../runtime/secrets/secrets.ts";
import type { Edit } from "../../../services/edits/edit.ts";
import { decryptJson, encryptJson } from "./encrypted-json.ts";

export type StoredEdit = Edit | { readonly kind: "restore"; readonly version: number };

export async function storeEdit(store: GraphStore, devices: readonly string[], edit: StoredEdit): Promise<string> {
  const sealed = await encryptJson(store, edit);
  return store.documents.put(canonicalJson({ format: "tenure-edit/1", devices, edit: sealed } satisfies EditDocument));
}

/** Undefined for another kind of submission, and for an edit whose document or key is gone. */
export async function submittedEdit(
  store: GraphStore,
  submission: Submission | undefined,
): Promise<StoredEdit | undefined> {
  if (submission?.kind !== "edit") return undefined;
  const read = (digest: string): Promise<string> => store.documents.getText(digest);
  try {
    const { edit } = await readFormat<EditDocument>(read, submission.document, "tenure-edit/1");
    return (await decryptJson(store, edit)) as StoredEdit;
  } catch (error) {
    if (error instanceof SecretError || isLostDocument(error)) return undefined;
    throw error;
  }
}

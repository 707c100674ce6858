/** An edit is stored encrypted, because it may hold secrets, and compiled later. */
import type { EditDocument } from "../../contract/documents.ts";
import { canonicalJson } from "../../graph/canonical-json.ts";
import type { GraphStore } from "../../graph/store.ts";
import type { Edit } from "../../services/edits/edit.ts";

export type StoredEdit = Edit | { readonly kind: "restore"; readonly version: number };

export async function storeEdit(store: GraphStore, devices: readonly string[], edit: StoredEdit): Promise<string> {
  const sealed = await store.documents.encrypt(JSON.stringify(edit));
  return store.documents.put(canonicalJson({ format: "tenure-edit/1", devices, edit: sealed } satisfies EditDocument));
}

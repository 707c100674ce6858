import type { GivenModulesDocument, ModuleFolderDocument } from "../../../../contract/module-documents.ts";
import { canonicalJson, digestOf } from "../../../../graph/canonical-json.ts";
import type { DocumentStore } from "../../../../graph/documents/document-store.ts";
import { outlineModule } from "../../../../model/module-outline.ts";
import { badRequest } from "../../../base/request-error.ts";

const FILES_AT_ONCE = 64;

/** Stores the modules of a `--yang` directory, and returns the digest of their index. */
export async function storeModuleFolder(
  documents: DocumentStore,
  modules: GivenModulesDocument["modules"],
): Promise<string> {
  const files: ModuleFolderDocument["files"][number][] = [];
  for (let from = 0; from < modules.length; from += FILES_AT_ONCE) {
    const batch = modules.slice(from, from + FILES_AT_ONCE);
    await documents.putAll(batch.map(({ text }) => text));
    for (const { name: path, text } of batch) {
      const { name, revision, version } = outlineModule(text) ?? {};
      if (name !== undefined) files.push({ path, name, revision, version, text: digestOf(text) });
    }
  }
  if (files.length === 0) throw badRequest("none of the given files is a YANG module");
  return documents.put(canonicalJson({ format: "tenure-module-folder/1", files } satisfies ModuleFolderDocument));
}

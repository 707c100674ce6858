/** Receives and stores the modules of a `--yang` folder. */
import type { RouteShorthandOptions } from "fastify";
import type { GivenModulesDocument, ModuleFolderDocument } from "../../contract/module-documents.ts";
import { canonicalJson, digestOf } from "../../graph/canonical-json.ts";
import type { DocumentStore } from "../../graph/documents/document-store.ts";
import { outlineModule } from "../../model/module-outline.ts";
import { RequestError, badRequest } from "../../server/request-error.ts";

const DEFAULT_LIMIT_MB = 256;
const FILES_AT_ONCE = 64;

/** For routes whose body can hold a folder. */
export function uploadOptions(environment: NodeJS.ProcessEnv = process.env): RouteShorthandOptions {
  const megabytes = Number(environment["TENURE_MAX_YANG_MB"] ?? DEFAULT_LIMIT_MB);
  if (!Number.isInteger(megabytes) || megabytes < 1)
    throw new RangeError("TENURE_MAX_YANG_MB must be a positive whole number");
  return {
    bodyLimit: megabytes * 1024 * 1024,
    errorHandler: (error, _request, reply) => {
      if (error.code !== "FST_ERR_CTP_BODY_TOO_LARGE") throw error;
      // A client that is still sending would see a closed connection instead of this error.
      reply.removeHeader("connection");
      throw new RequestError(413, {
        code: "bad-request",
        message: `the YANG modules are too large: the limit is ${String(megabytes)} MB`,
        remedy: "give the folder of one release, or raise TENURE_MAX_YANG_MB for the Tenure server",
      });
    },
  };
}

/** Returns the digest of the folder's index. */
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

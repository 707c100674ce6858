/** Documents in their typed form: module sets with their compiled schema, and observations. */
import canonicalize from "canonicalize";
import type { ObservationDocument } from "../../contract/documents.ts";
import type { ModuleSetDocument } from "../../contract/module-documents.ts";
import { type Result, formatDiagnostic } from "../../model/diagnostic.ts";
import type { Schema } from "../../model/schema.ts";
import type { CompileJob } from "../../runtime/schema/compile-thread.ts";
import { schemaLoader } from "../../runtime/schema/schema-loader.ts";
import { digestOf, nativeText } from "../canonical-json.ts";

/** Reads a document's text by digest. */
export type ReadDocument = (digest: string) => Promise<string>;

/** A document of ours that does not read back: damage or a bug, never a person's mistake. */
export class DocumentError extends Error {
  constructor(what: string, detail: string) {
    super(`${what}: ${detail}`);
    this.name = "DocumentError";
  }
}

export function canonicalText(value: object): string {
  const json: unknown = JSON.parse(JSON.stringify(value));
  const text = nativeText(json) ?? canonicalize(json);
  if (text === undefined) throw new DocumentError("document", "cannot be encoded as JSON");
  return text;
}

export async function readObservation(read: ReadDocument, digest: string): Promise<ObservationDocument> {
  return readFormat<ObservationDocument>(read, digest, "tenure-observation/1");
}

/** Reads one of our own JSON documents and checks its format word. */
export async function readFormat<T extends { readonly format: string }>(
  read: ReadDocument,
  digest: string,
  format: T["format"],
): Promise<T> {
  const value = JSON.parse(await read(digest)) as T;
  requireFormat(value, digest, format);
  return value;
}

export function requireFormat(value: { readonly format: string }, digest: string, format: string): void {
  if (value.format !== format) throw new DocumentError(digest, `is ${value.format}, expected ${format}`);
}

export function must<T>(what: string, result: Result<T>): T {
  if (result.kind === "ok") return result.value;
  throw new DocumentError(what, result.diagnostics.map(formatDiagnostic).join("; "));
}

/** A vendor's set has over a thousand texts, more than a process may open at once. */
const TEXTS_AT_ONCE = 32;

/** Compiled schemas of stored module sets, by digest. All instances share the cache of the process. */
export class SchemaCache {
  readonly #read: ReadDocument;

  constructor(read: ReadDocument) {
    this.#read = read;
  }

  async get(moduleSet: string): Promise<Schema> {
    return must("module set", await this.load(moduleSet));
  }

  /** The schema with the warnings of its compile. */
  load(moduleSet: string): Promise<Result<Schema>> {
    return schemaLoader.load(moduleSet, async () => {
      const document = await readFormat<ModuleSetDocument>(this.#read, moduleSet, "tenure-module-set/1");
      const texts: string[] = [];
      while (texts.length < document.modules.length) {
        const next = document.modules.slice(texts.length, texts.length + TEXTS_AT_ONCE);
        texts.push(...(await Promise.all(next.map((module) => this.#read(module.text)))));
      }
      return compileJobOf(document, texts);
    });
  }
}

/**
 * The schema of a module set that need not be stored yet; `texts` are in the order of its modules. It is cached under
 * the digest that the stored set will have.
 */
export function loadModuleSet(document: ModuleSetDocument, texts: readonly string[]): Promise<Result<Schema>> {
  const modules = document.modules.map((module, index) => ({ ...module, text: digestOf(texts[index] ?? "") }));
  return schemaLoader.load(digestOf(canonicalText({ ...document, modules })), () => compileJobOf(document, texts));
}

function compileJobOf(document: ModuleSetDocument, texts: readonly string[]): CompileJob {
  const sources = document.modules.map((module, index) => ({
    name: module.revision === undefined ? module.name : `${module.name}@${module.revision}`,
    text: texts[index] ?? "",
  }));
  const implemented = document.modules.filter((module) => module.role === "implement");
  const options = {
    implement: implemented.map(({ name, revision }) => ({ name, revision })),
    features: new Map(implemented.map((module) => [module.name, new Set(module.features)])),
  };
  return { sources, options };
}

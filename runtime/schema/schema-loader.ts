/** Loads the schema of a module set: from memory, else from the disk cache, else by a tolerant compile. */
import { createHash } from "node:crypto";
import { LRUCache } from "lru-cache";
import type { Diagnostic, Result } from "../../model/diagnostic.ts";
import type { Schema } from "../../model/schema.ts";
import { compileYang } from "../../model/yang/compile-yang.ts";
import { schemaFromDocument } from "../../model/yang/schema-document.ts";
import { type CompileJob, compileInThread, compilerVersion } from "./compile-thread.ts";
import { DiskCache } from "./disk-cache.ts";
import { maxSchemaNodes, schemaCacheFolder } from "./settings.ts";
import { cacheBytes, countedBytes } from "../cache-budget.ts";

export interface SchemaLoaderOptions {
  /** Default: `schemaCacheFolder()`. */
  readonly folder?: string;
  /** Schemas kept in memory while nothing uses them. */
  readonly maxSchemas?: number;
}

const MAX_SCHEMAS = 16;
const LEAST_SCHEMAS = 4;
/** An estimate: a schema builds its nodes on first use. */
const BYTES_PER_CHARACTER = 2;
/** Up to this size a set compiles in about the time that a thread takes to start, and is not written to disk. */
const SMALL = { characters: 200_000, nodes: 10_000, bytes: 4_000_000 };

export class SchemaLoader {
  readonly #folder: string | undefined;
  readonly #recent: LRUCache<string, Schema>;
  /** Trees compare schema nodes by identity, so an evicted schema is reused as long as anything holds it. */
  readonly #alive = new Map<string, WeakRef<Schema>>();
  readonly #warnings = new WeakMap<Schema, readonly Diagnostic[]>();
  readonly #bytes = new WeakMap<Schema, number>();
  readonly #loading = new Map<string, Promise<Result<Schema>>>();
  /** One large compile at a time: each can take a gigabyte. */
  #queue: Promise<unknown> = Promise.resolve();
  #version: string | undefined;

  constructor({ folder, maxSchemas = MAX_SCHEMAS }: SchemaLoaderOptions = {}) {
    this.#folder = folder;
    this.#recent = new LRUCache({
      max: maxSchemas,
      maxSize: cacheBytes("schemas"),
      sizeCalculation: (schema) => countedBytes("schemas", this.#bytes.get(schema) ?? SMALL.bytes, LEAST_SCHEMAS),
    });
  }

  /** `key` identifies the sources and options; `readJob` is called only if the set must be compiled. Errors are not cached. */
  async load(key: string, readJob: () => Promise<CompileJob> | CompileJob): Promise<Result<Schema>> {
    const schema = this.#alive.get(key)?.deref();
    if (schema !== undefined) {
      this.#recent.set(key, schema);
      return { kind: "ok", value: schema, warnings: this.#warnings.get(schema) ?? [] };
    }
    const loading =
      this.#loading.get(key) ??
      this.#readOrCompile(key, readJob)
        .then((result) => this.#remember(key, result))
        .finally(() => this.#loading.delete(key));
    this.#loading.set(key, loading);
    return loading;
  }

  #remember(key: string, result: Result<Schema>): Result<Schema> {
    if (result.kind === "error") return result;
    for (const [other, schema] of this.#alive) if (schema.deref() === undefined) this.#alive.delete(other);
    this.#alive.set(key, new WeakRef(result.value));
    this.#recent.set(key, result.value);
    this.#warnings.set(result.value, result.warnings);
    return result;
  }

  async #readOrCompile(key: string, readJob: () => Promise<CompileJob> | CompileJob): Promise<Result<Schema>> {
    const limit = maxSchemaNodes();
    if (limit.kind === "error") return limit;
    this.#version ??= await compilerVersion();
    const disk = new DiskCache(this.#folder ?? schemaCacheFolder());
    const entry = createHash("sha256")
      .update(`${this.#version} ${String(limit.value)} ${key}`)
      .digest("hex");
    const cached = this.#parse((await disk.read(entry)) ?? "");
    if (cached.kind === "ok") return cached;
    const { sources, options } = await readJob();
    const job = { sources, options: { ...options, tolerant: true, maxNodes: limit.value } };
    return compileIfSmall(job, limit.value) ?? this.#compileLarge(job, disk, entry);
  }

  #parse(document: string): Result<Schema> {
    const result = schemaFromDocument(document);
    if (result.kind === "ok") this.#bytes.set(result.value, BYTES_PER_CHARACTER * document.length);
    return result;
  }

  async #compileLarge(job: CompileJob, disk: DiskCache, entry: string): Promise<Result<Schema>> {
    const compiling = this.#queue.then(() => compileInThread(job));
    this.#queue = compiling.then(
      () => undefined,
      () => undefined,
    );
    const document = await compiling;
    if (document.kind === "error") return document;
    await disk.write(entry, document.value).catch((error: unknown) => {
      process.emitWarning(
        `Cannot cache the compiled schema (${String(error)}). Set TENURE_CACHE_DIR to a writable directory.`,
      );
    });
    return this.#parse(document.value);
  }
}

function compileIfSmall({ sources, options }: CompileJob, maxNodes: number): Result<Schema> | undefined {
  if (sources.reduce((sum, { text }) => sum + text.length, 0) > SMALL.characters) return undefined;
  const result = compileYang(sources, { ...options, maxNodes: Math.min(maxNodes, SMALL.nodes) });
  return result.kind === "error" && result.diagnostics[0]?.code === "schema-too-large" ? undefined : result;
}

/** The loader that the API, the activities and the offline commands of a process share. */
export const schemaLoader: SchemaLoader = new SchemaLoader();

/** Each step of a transaction needs the device's plan section. A digest fixes all that is loaded for it, so that is done once. */
import { LRUCache } from "lru-cache";
import { digestOf } from "../../graph/canonical-json.ts";
import { type ReadDocument, type SchemaCache, must } from "../../graph/documents/typed-documents.ts";
import { parseSectionDocument } from "../../plan/documents/read-document.ts";
import { cacheBytes, countedBytes, expiresAfter } from "../../runtime/cache-budget.ts";
import {
  type SectionBase,
  type SectionParts,
  loadSectionParts,
  withTrees,
} from "../../server/inventory/transactions/section-base.ts";

const MANY_OPERATIONS = 5000;
/** An estimate, with its nodes in the trees before and after. */
const OPERATION_BYTES = 4000;
const BYTES_PER_CHARACTER = 10;

interface Loaded {
  readonly parts: SectionParts;
  /** Only a large section keeps its trees, which take seconds to unpack. Those of a whole fleet would not fit. */
  readonly whole: SectionBase | undefined;
}

export class LoadedSections {
  readonly #read: ReadDocument;
  readonly #schemas: SchemaCache;
  readonly #loaded = new LRUCache<string, Loaded>({
    maxSize: cacheBytes("loadedSections"),
    ...expiresAfter(60_000),
  });

  constructor(read: ReadDocument, schemas: SchemaCache) {
    this.#read = read;
    this.#schemas = schemas;
  }

  async get(digest: string): Promise<SectionBase> {
    const { parts, whole } = this.#loaded.get(digest) ?? (await this.#load(digest));
    return whole ?? withTrees(this.#read, parts);
  }

  async #load(digest: string): Promise<Loaded> {
    const text = await this.#read(digest);
    const section = must("plan section", parseSectionDocument(text, { expected: digest, actual: digestOf(text) }));
    const parts = await loadSectionParts(this.#read, await this.#schemas.get(section.moduleSet), section);
    const whole = parts.operations.length >= MANY_OPERATIONS ? await withTrees(this.#read, parts) : undefined;
    const loaded = { parts, whole };
    const bytes = Math.max(OPERATION_BYTES * parts.operations.length, BYTES_PER_CHARACTER * text.length);
    this.#loaded.set(digest, loaded, { size: countedBytes("loadedSections", bytes, 2) });
    return loaded;
  }
}

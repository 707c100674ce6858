/**
 * Downloads each module once per software release. Name and revision do not identify a text: vendors change modules
 * without a new revision. Texts are therefore shared only between devices that advertise exactly the same.
 */
import { LRUCache } from "lru-cache";
import type { DownloadIndexDocument, DownloadsDocument } from "../../../contract/module-documents.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import { readModuleHeader } from "../../../model/yang/compile-yang.ts";
import type { FetchModule, ModuleList } from "../../../providers/capability.ts";
import { type ReadDocument, canonicalText, readFormat } from "../../../graph/documents/typed-documents.ts";
import { isProtocolModule, moduleLabel } from "./resolve-modules.ts";
import { cacheBytes } from "../../../runtime/cache-budget.ts";

export function releaseDigest(announcement: readonly string[], { modules, release, contentId }: ModuleList): string {
  return digestOf(canonicalText({ announcement, release, contentId, modules: modules.map(canonicalText).sort() }));
}

export interface DownloadRequest {
  readonly release: string;
  readonly fetch: FetchModule["fetchModule"];
  /** Digest of a DownloadIndexDocument. */
  readonly index: string | undefined;
  readonly refresh: boolean;
}

export interface Downloader {
  readonly fetch: FetchModule["fetchModule"];
  /** The texts obtained so far that another device may use, by `NAME@REVISION`. */
  readonly shared: ReadonlyMap<string, string>;
}

export class DownloadCache {
  readonly #read: ReadDocument;
  /** For what no device record holds yet: a probe, or an attempt that lost its session. */
  readonly #recent = new LRUCache<string, string>({
    maxSize: cacheBytes("moduleDownloads"),
    sizeCalculation: (text) => text.length + 1,
    ttl: 60 * 60 * 1000,
  });

  constructor(read: ReadDocument) {
    this.#read = read;
  }

  async open({ release, fetch, index, refresh }: DownloadRequest): Promise<Downloader> {
    const stored = await this.#stored(index, release);
    const shared = new Map<string, string>();
    const cached = async (label: string): Promise<string | undefined> => {
      const [digest, conflicting] = new Set(stored.flatMap((texts) => texts.get(label) ?? []));
      if (refresh || conflicting !== undefined) return undefined;
      return digest === undefined ? this.#recent.get(`${release}/${label}`) : this.#read(digest);
    };
    return {
      shared,
      fetch: async (module) => {
        const label = moduleLabel(module);
        const text = shared.get(label) ?? (await cached(label)) ?? (await fetch(module)) ?? "";
        if (isShareable(module.name, text)) {
          shared.set(label, text);
          this.#recent.set(`${release}/${label}`, text);
        }
        return text === "" ? undefined : text;
      },
    };
  }

  async #stored(index: string | undefined, release: string): Promise<readonly ReadonlyMap<string, string>[]> {
    if (index === undefined) return [];
    const { releases } = await readFormat<DownloadIndexDocument>(this.#read, index, "tenure-download-index/1");
    const documents = releases
      .filter((each) => each.release === release)
      .map(({ texts }) => readFormat<DownloadsDocument>(this.#read, texts, "tenure-module-downloads/1"));
    return (await Promise.all(documents)).map(({ texts }) => new Map(Object.entries(texts)));
  }
}

/**
 * A module without a revision can change with no sign in the module list. A refusal (empty text) can be due to one
 * device's access rules, so it is remembered only for the protocol's own modules.
 */
function isShareable(name: string, text: string): boolean {
  if (text === "") return isProtocolModule(name) && !name.endsWith("-types");
  return readModuleHeader({ name, text })?.revision !== undefined;
}

export function downloadsDocument(shared: Downloader["shared"]): string {
  const texts = Object.fromEntries([...shared].map(([label, text]) => [label, digestOf(text)]));
  return canonicalText({ format: "tenure-module-downloads/1", texts } satisfies DownloadsDocument);
}

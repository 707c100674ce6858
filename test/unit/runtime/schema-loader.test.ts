import { mkdtemp, readFile, readdir, rm, utimes, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { digestOf } from "../../../graph/canonical-json.ts";
import { SchemaCache, canonicalText, loadModuleSet } from "../../../graph/documents/typed-documents.ts";
import type { CompileJob } from "../../../runtime/schema/compile-thread.ts";
import { DiskCache } from "../../../runtime/schema/disk-cache.ts";
import { SchemaLoader } from "../../../runtime/schema/schema-loader.ts";
import { schemaCacheFolder } from "../../../runtime/schema/settings.ts";
import { valueOf } from "../../support/results.ts";
import { EVERYTHING, paths, yangModule } from "../model/yang-fixture.ts";

const job = (body: string): CompileJob => ({ sources: [yangModule("m", body)], options: EVERYTHING });
const small = (): CompileJob => job("leaf a { type int8; } leaf b { type int8; }");
const large = (): CompileJob => job(`${" ".repeat(300_000)} leaf a { type int8; } uses nope;`);
const unread = (): Promise<never> => Promise.reject(new Error("the modules were read"));

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "tenure-schemas-"));
});
afterEach(async () => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  await rm(folder, { recursive: true });
});

it("compiles once for concurrent callers and later processes, and keeps the warnings", async () => {
  const loader = new SchemaLoader({ folder });
  const [first, second] = await Promise.all([loader.load("set", large), loader.load("set", unread)]);
  expect(valueOf(second)).toBe(valueOf(first));
  const later = await new SchemaLoader({ folder }).load("set", unread);
  expect(paths(valueOf(later))).toEqual(["/m:a"]);
  expect(later).toMatchObject({ warnings: [{ code: "unknown-grouping", severity: "warning" }] });
});

it("rebuilds an entry that is truncated, altered or of another version", async () => {
  await new SchemaLoader({ folder }).load("set", large);
  const file = join(folder, ...(await readdir(folder)));
  const text = await readFile(file, "utf8");
  for (const damaged of [text.slice(0, 99), text.replace("int8", "int9"), text.replace('"version":', '"version":9')]) {
    await writeFile(file, damaged);
    expect(paths(valueOf(await new SchemaLoader({ folder }).load("set", large)))).toEqual(["/m:a"]);
    expect(await readFile(file, "utf8")).toBe(text);
  }
});

it("treats a short text with many nodes as large, and stores each grouping once", async () => {
  const levels = Array.from(
    { length: 13 },
    (_, n) => `grouping g${n + 1} { container a { uses g${n}; } container b { uses g${n}; } }`,
  );
  const loaded = await new SchemaLoader({ folder }).load("set", () =>
    job(`grouping g0; ${levels.join(" ")} uses g13;`),
  );
  expect(new Set(paths(valueOf(loaded))).size).toBe(2 ** 14 - 2);
  expect((await readFile(join(folder, ...(await readdir(folder))))).length).toBeLessThan(5000);
});

it("warns and continues if the cache cannot be written", async () => {
  const warn = vi.spyOn(process, "emitWarning").mockReturnValue();
  await writeFile(join(folder, "file"), "");
  expect((await new SchemaLoader({ folder: join(folder, "file") }).load("set", large)).kind).toBe("ok");
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("TENURE_CACHE_DIR"));
});

it("returns the same schema after eviction while a caller holds it", async () => {
  const loader = new SchemaLoader({ folder, maxSchemas: 1 });
  const held = valueOf(await loader.load("one", small));
  await loader.load("two", small);
  expect(valueOf(await loader.load("one", unread))).toBe(held);
});

it("case 102: obeys TENURE_YANG_MAX_NODES and caches no failure", async () => {
  const loader = new SchemaLoader({ folder });
  await expect(loader.load("set", unread)).rejects.toThrow("the modules were read");
  for (const [limit, code] of [
    ["1", "schema-too-large"],
    ["many", "setting-invalid"],
  ]) {
    vi.stubEnv("TENURE_YANG_MAX_NODES", limit);
    expect(await loader.load("set", small)).toMatchObject({ diagnostics: [{ code }] });
  }
  vi.stubEnv("TENURE_YANG_MAX_NODES", "2");
  expect((await loader.load("set", small)).kind).toBe("ok");
});

it("shares a newly discovered set with every reader of the stored set", async () => {
  const { text } = yangModule("m", "leaf discovered { type int8; }");
  const document = {
    format: "tenure-module-set/1",
    modules: [{ name: "m", role: "implement", features: [], text: digestOf(text) }],
  } as const;
  const schema = valueOf(await loadModuleSet(document, [text]));
  expect(await new SchemaCache(unread).get(digestOf(canonicalText(document)))).toBe(schema);
});

it("evicts the least recently used file and nothing foreign", async () => {
  const disk = new DiskCache(folder, 10);
  await writeFile(join(folder, "notes.txt"), "longer than the limit");
  for (const [index, key] of ["a", "b"].entries()) {
    await disk.write(key, "1234");
    await utimes(join(folder, `${key}.schema`), index, index);
  }
  await disk.read("a");
  await disk.write("c", "1234");
  expect((await readdir(folder)).sort()).toEqual(["a.schema", "c.schema", "notes.txt"]);
});

it("prefers TENURE_CACHE_DIR to XDG_CACHE_HOME", () => {
  expect(schemaCacheFolder({ TENURE_CACHE_DIR: "/a", XDG_CACHE_HOME: "/b" })).toBe("/a/schemas");
  expect(schemaCacheFolder({ XDG_CACHE_HOME: "/b" })).toBe("/b/tenure/schemas");
});

/** The planner from sources that may have been changed: they are compiled in memory, and what they import besides is the real thing. */
import { readFile } from "node:fs/promises";
import { compileFunction } from "node:vm";
import { transformSync } from "esbuild";
import type { Planner } from "./laws.ts";

const ROOT = new URL("../../../", import.meta.url);

/** Sources by their names from the top of the project; the first is the one of `compare`. */
export type Sources = ReadonlyMap<string, string>;

export async function readSources(files: readonly string[]): Promise<Sources> {
  return new Map(
    await Promise.all(files.map(async (file) => [file, await readFile(new URL(file, ROOT), "utf8")] as const)),
  );
}

/** Everything that sources import and that is not among them. */
export async function importsOf(sources: Sources): Promise<ReadonlyMap<string, object>> {
  const names = [...sources].flatMap(([file, text]) =>
    [...text.matchAll(/ from "(\..+?)";/gu)].map(([, name = ""]) => resolve(file, name)),
  );
  const others = [...new Set(names)].filter((name) => !sources.has(name));
  return new Map(
    await Promise.all(
      others.map(
        async (name) => [name, (await import(/* @vite-ignore */ new URL(name, ROOT).href)) as object] as const,
      ),
    ),
  );
}

/** `compare` of these sources. Throws where they do not compile. */
export function plannerOf(sources: Sources, imports: ReadonlyMap<string, object>): Planner {
  const loaded = new Map<string, object>(imports);
  const load = (file: string): object => {
    const known = loaded.get(file);
    if (known !== undefined) return known;
    const text = sources.get(file);
    if (text === undefined) throw new RangeError(`${file} is not among the sources`);
    const module = { exports: {} };
    const run = compileFunction(commonJsOf(text), ["module", "require"]) as (
      module: object,
      require: (name: string) => object,
    ) => void;
    run(module, (name) => load(resolve(file, name)));
    loaded.set(file, module.exports);
    return module.exports;
  };
  const [first = ""] = sources.keys();
  return (load(first) as { readonly compare: Planner }).compare;
}

const compiled = new Map<string, string>();

function commonJsOf(text: string): string {
  let code = compiled.get(text);
  if (code === undefined) {
    code = transformSync(text, { loader: "ts", format: "cjs", banner: '"use strict";' }).code;
    compiled.set(text, code);
  }
  return code;
}

function resolve(file: string, name: string): string {
  return new URL(name, `file:///${file}`).pathname.slice(1);
}

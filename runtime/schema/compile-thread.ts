/** Compiles in a worker thread: heartbeats and requests continue, and the compiler's memory is freed afterwards. */
import { createHash } from "node:crypto";
import { readFile, readdir } from "node:fs/promises";
import { join } from "node:path";
import { type Diagnostic, type Result, failure } from "../../model/diagnostic.ts";
import type { CompileOptions, YangSource } from "../../model/yang/compile-yang.ts";
import { packageRoot } from "../package-root.ts";
import { ThreadEnded, inThread } from "../threads/thread.ts";

export interface CompileJob {
  readonly sources: readonly YangSource[];
  readonly options: CompileOptions;
}

export interface Compiler {
  compile(job: CompileJob): Result<string>;
}

const BUILD = join(packageRoot, "dist");

const OUT_OF_MEMORY: Diagnostic = {
  code: "schema-too-large",
  severity: "error",
  message: "the YANG compiler ran out of memory",
  places: [],
  remedy: "raise the heap limit (NODE_OPTIONS=--max-old-space-size=8192), or use fewer modules",
};

/** The schema document of a module set. Settles after the thread has exited. */
export async function compileInThread(job: CompileJob): Promise<Result<string>> {
  try {
    return await inThread<Compiler, Result<string>>("runtime/schema/compile-worker", (thread) => thread.compile(job));
  } catch (error) {
    if (error instanceof ThreadEnded && error.kind === "memory") return failure([OUT_OF_MEMORY]);
    throw error;
  }
}

/** The folders of `model/` whose code decides the result of a compile. */
const COMPILER = [".", "yang", "values", "patterns", "paths", "xpath"];

/** A digest of the compiler's code, so that an upgrade never uses the schemas of an older compiler. */
export async function compilerVersion(): Promise<string> {
  const hash = createHash("sha256");
  for (const part of COMPILER) {
    const folder = join(BUILD, "model", part);
    const names = (await readdir(folder, { recursive: part !== "." })).filter((name) => name.endsWith(".js")).sort();
    for (const code of await Promise.all(names.map((name) => readFile(join(folder, name))))) hash.update(code);
  }
  return hash.digest("hex");
}

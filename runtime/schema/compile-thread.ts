/** Compiles in a worker thread: heartbeats and requests continue, and the compiler's memory is freed afterwards. */
import { createHash } from "node:crypto";
import { readFile, readdir } from "node:fs/promises";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { type Diagnostic, type Result, failure } from "../../model/diagnostic.ts";
import type { CompileOptions, YangSource } from "../../model/yang/compile-yang.ts";
import { packageRoot } from "../package-root.ts";

export interface CompileJob {
  readonly sources: readonly YangSource[];
  readonly options: CompileOptions;
}

/** A thread cannot run TypeScript, so it always runs the build. */
const BUILD = join(packageRoot, "dist");

const OUT_OF_MEMORY: Diagnostic = {
  code: "schema-too-large",
  severity: "error",
  message: "the YANG compiler ran out of memory",
  places: [],
  remedy: "raise the heap limit (NODE_OPTIONS=--max-old-space-size=8192), or use fewer modules",
};

/** The schema document of a module set. Settles after the thread has exited. */
export function compileInThread(job: CompileJob): Promise<Result<string>> {
  return new Promise((resolve, reject) => {
    let reply: Result<string> | undefined;
    new Worker(join(BUILD, "runtime", "schema", "compile-worker.js"), { workerData: job, execArgv: [] })
      .on("message", (message: Result<string>) => {
        reply = message;
      })
      .on("error", (error: NodeJS.ErrnoException) => {
        if (error.code === "ERR_WORKER_OUT_OF_MEMORY") reply = failure([OUT_OF_MEMORY]);
        else reject(error);
      })
      .on("exit", (code) => {
        if (reply === undefined) reject(new Error(`the YANG compiler thread exited with code ${String(code)}`));
        else resolve(reply);
      });
  });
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

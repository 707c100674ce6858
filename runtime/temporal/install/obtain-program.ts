import { chmod, copyFile, mkdtemp, rename, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { makeDurableFolder } from "../../durable-folder.ts";
import { errorMessage } from "../../error-message.ts";
import { type ResolveTemporalOptions, findProgram, installedPath, programMissing } from "../resolve-temporal.ts";
import type { TemporalProgram } from "./programs.ts";
import { sourcesOf } from "./sources.ts";

export interface ObtainOptions extends ResolveTemporalOptions {
  readonly report: (line: string) => void;
  readonly signal?: AbortSignal;
}

/** Returns the program's path, after installing it if this machine has none. Several processes may do so at once. */
export async function obtainProgram(program: TemporalProgram, options: ObtainOptions): Promise<string> {
  const found = findProgram(program, options);
  if (found !== undefined) return found;
  const { env = process.env, signal = new AbortController().signal, report } = options;
  const target = installedPath(program, options);
  await makeDurableFolder(dirname(target));
  for (const source of sourcesOf(program, env)) {
    report(`installing ${program.name} from ${source.description}`);
    const scratch = await mkdtemp(`${target}.`);
    try {
      // Copied, because a package manager may have linked the file into its cache.
      const staged = join(scratch, "staged");
      await copyFile(await source.obtain({ scratch, env, signal }), staged);
      await chmod(staged, 0o755);
      await rename(staged, target);
      report(`installed ${target}`);
      return target;
    } catch (error) {
      signal.throwIfAborted();
      report(`that source failed: ${errorMessage(error).trim().split("\n").slice(-3).join(" ")}`);
    } finally {
      await rm(scratch, { recursive: true, force: true });
    }
  }
  throw programMissing(program);
}

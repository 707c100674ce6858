/** Finds Temporal's programs on this machine. A setting that does not work is an error, never a reason to look further. */
import { accessSync, constants, statSync } from "node:fs";
import { delimiter, join } from "node:path";
import { type Environment, variable } from "../environment.ts";
import { isClone, packageRoot } from "../package-root.ts";
import { cacheFolder } from "../paths.ts";
import { TEMPORAL_CLI, TEST_SERVER, type TemporalProgram } from "./install/programs.ts";
import { TemporalServerError } from "./temporal-server-error.ts";

export interface ResolveTemporalOptions {
  /** Default: this process's environment. */
  readonly env?: Environment;
  /** Default: Tenure's own. */
  readonly projectFolder?: string;
}

/** Throws a TemporalServerError, `program-unusable` or `program-missing`. */
export function resolveTemporalProgram(options: ResolveTemporalOptions = {}): { readonly path: string } {
  return requireProgram(TEMPORAL_CLI, options);
}

export function resolveTestServerProgram(options: ResolveTemporalOptions = {}): { readonly path: string } {
  return requireProgram(TEST_SERVER, options);
}

function requireProgram(program: TemporalProgram, options: ResolveTemporalOptions): { readonly path: string } {
  const path = findProgram(program, options);
  if (path === undefined) throw programMissing(program);
  return { path };
}

/** Looks at the program's variable, on PATH, and for a copy that this or an earlier release installed. */
export function findProgram(program: TemporalProgram, options: ResolveTemporalOptions): string | undefined {
  const { env = process.env, projectFolder = packageRoot } = options;
  const { name, setting } = program;
  const configured = variable(setting, env);
  if (configured !== undefined && !isExecutable(configured))
    throw new TemporalServerError("program-unusable", `${setting} is ${configured}, which is not an executable file.`);
  const copies = [join(projectFolder, ".venv", "bin", name), installedPath(program, options)];
  return configured ?? findOnPath(name, env) ?? copies.find(isExecutable);
}

/** An installed package may be read-only and is replaced by an upgrade, so it uses the user's cache. */
export function installedPath(
  { name }: TemporalProgram,
  { env, projectFolder = packageRoot }: ResolveTemporalOptions,
): string {
  return join(isClone(projectFolder) ? join(projectFolder, ".cache") : cacheFolder(env), "programs", name);
}

export function findOnPath(name: string, env: Environment): string | undefined {
  const folders = (env["PATH"] ?? "").split(delimiter).filter((folder) => folder !== "");
  return folders.map((folder) => join(folder, name)).find(isExecutable);
}

export function programMissing({ name, setting }: TemporalProgram): TemporalServerError {
  const server = name === TEMPORAL_CLI.name ? " To use a running server instead, set TEMPORAL_ADDRESS." : "";
  return new TemporalServerError(
    "program-missing",
    `The program ${name} is not installed. Put it on PATH, or set ${setting} to its path.${server}`,
  );
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

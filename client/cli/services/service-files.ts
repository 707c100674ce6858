/** Reads the files and directories that `service put` and `service compile` are given. */
import { realpath, stat } from "node:fs/promises";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import type { SubmittedFiles } from "../../../services/documents/origins.ts";
import { usageError } from "../../cli-error.ts";
import { DOCUMENT_NAME, listFiles } from "../../list-files.ts";
import { type TextFile, checkedFile, readTextFile, readTextFileSync, totalChecker } from "../../text-file.ts";
import type { GitUser } from "../ci/git-checkout.ts";
import { filesOfProcedures, proceduresAmong } from "./procedure-directories.ts";
import { INPUT_LIMITS, type InputLimit } from "../../../model/input-limits.ts";

export interface DirectoryOptions {
  readonly prune?: true;
  readonly origin?: string;
}

interface ReadOptions extends DirectoryOptions {
  /** The error code for a file beyond its limit, in place of the limit's own. */
  readonly limitCode?: string;
}

type SubmittedFile = SubmittedFiles["files"][number];

export const EXPORT_MARKER = {
  path: ".tenure-export",
  text: "While this file exists, tenure service put keeps the origin of these services, unless it has --prune or --origin.\n",
};

export async function readServiceFiles(
  paths: readonly string[],
  options?: ReadOptions,
  session?: GitUser,
): Promise<SubmittedFiles> {
  return (await readDocuments(paths, options, session)).put;
}

/** `procedures` are those that the put skips. */
export async function readDocuments(
  paths: readonly string[],
  { prune, origin, limitCode }: ReadOptions = {},
  session: GitUser = { terminal: { environment: process.env } },
): Promise<{ readonly put: SubmittedFiles; readonly procedures: readonly TextFile[] }> {
  const withCode = (limit: InputLimit): InputLimit => (limitCode === undefined ? limit : { ...limit, code: limitCode });
  const fileLimit = withCode(INPUT_LIMITS.serviceFiles);
  const found: SubmittedFile[] = [];
  const directories: string[] = [];
  const ofProcedures = new Set<SubmittedFile>();
  const read = async (path: string, root: string): Promise<readonly SubmittedFile[]> => {
    const all = await readDirectory(path, root, fileLimit);
    for (const file of await filesOfProcedures(session, path, all)) ofProcedures.add(file);
    return all.filter((file) => !ofProcedures.has(file));
  };
  for (const path of paths) {
    const kind = await stat(path).catch(() => undefined);
    if (kind?.isDirectory() === true && (prune ?? origin) === undefined && (await isExported(path)))
      found.push(...(await read(path, "")).map(({ name, text }) => ({ name, text, isExported: true })));
    else if (kind?.isDirectory() === true) {
      const root = origin ?? (await realpath(path));
      directories.push(root);
      found.push(...(await read(path, root)));
    } else {
      const file = await readTextFile(path, fileLimit);
      if (kind?.isFile() !== true) found.push(file);
      else if (await isExported(dirname(path))) found.push({ ...file, isExported: true });
      else found.push({ ...file, directory: await realpath(dirname(path)) });
    }
  }
  const { files, skipped: ofTests } = await withoutTests(found, paths);
  for (const file of files) checkedFile(file, withCode(INPUT_LIMITS.service));
  const procedures = await proceduresAmong([...ofProcedures], files);
  const skipped = [...new Set([...ofTests, ...[...ofProcedures].flatMap(({ directory }) => directory || [])])];
  if (directories.length === 0 && (prune ?? origin) !== undefined)
    throw usageError("--prune and --origin need a directory");
  if (files.length === 0 && prune !== true)
    throw usageError(`no .yaml, .yml or .json documents in ${paths.join(", ")}`);
  if (directories.length === 0) return { put: { files }, procedures };
  return { put: { files, directories, prune, ...(prune && skipped.length > 0 && { skipped }) }, procedures };
}

export async function hasDirectory(paths: readonly string[]): Promise<boolean> {
  const kinds = await Promise.all(paths.map((path) => stat(path).catch(() => undefined)));
  return kinds.some((kind) => kind?.isDirectory() === true);
}

/** Loads the parsers only if a file may be a service test. */
async function withoutTests(
  files: SubmittedFile[],
  roots: readonly string[],
): Promise<{ readonly files: SubmittedFile[]; readonly skipped: string[] }> {
  const candidates = files.filter(({ text }) => /\bkind["']?\s*:\s*["']?test\b/u.test(text));
  if (candidates.length === 0) return { files, skipped: [] };
  const tests = (await import("../offline/service-tests/find-tests.ts")).partsOfTests(candidates, roots);
  const below = files.filter(({ name }) => tests.directories.some((each) => resolve(name).startsWith(each + sep)));
  return {
    files: files.filter((file) => !tests.includes(file)),
    skipped: [...new Set(below.flatMap(({ directory }) => directory ?? []))],
  };
}

/** An export keeps its instances in `services`, beside the marker. */
async function isExported(directory: string): Promise<boolean> {
  const places = basename(resolve(directory)) === "services" ? [".", ".."] : ["."];
  const markers = places.map((up) => stat(join(directory, up, EXPORT_MARKER.path)).catch(() => undefined));
  return (await Promise.all(markers)).some((each) => each !== undefined);
}

/** A file that holds only comments counts as deleted. */
async function readDirectory(directory: string, root: string, limit: InputLimit): Promise<readonly SubmittedFile[]> {
  const files: SubmittedFile[] = [];
  const counted = totalChecker(directory, limit);
  for (const path of await listFiles(directory, DOCUMENT_NAME, "follow")) {
    // Thousands of small files are read several times faster without the thread pool.
    const file = counted(readTextFileSync(path, limit));
    if (/^[ \t]*(?!---\s*$)[^\s#]/mu.test(file.text))
      files.push({ ...file, directory: [root, relative(directory, dirname(path))].filter(Boolean).join("/") });
  }
  return files;
}

/** Reads a directory for a pull, and writes the result. It writes nothing outside the directory or through a link. */
import { lstat, realpath, rm, stat } from "node:fs/promises";
import { join, relative, sep } from "node:path";
import type { PullRequest, PulledFiles } from "../../../contract/api/pulls/routes.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { DOCUMENT_NAME, listFiles } from "../../list-files.ts";
import { replaceFile } from "../../replace-file.ts";
import { readFileBytes } from "../../text-file.ts";
import { gitRunner, isInClone } from "../ci/git-checkout.ts";
import { hasDirectory, readServiceFiles } from "../services/service-files.ts";
import type { Session } from "../session.ts";

const BYTE_ORDER_MARK = "\uFEFF";

export async function readDirectory(session: Session, directory: string): Promise<PullRequest> {
  if (!(await hasDirectory([directory]))) throw usageError(`${directory} is not a directory`);
  const inside = (path: string): string => relative(directory, path).split(sep).join("/");
  // With `prune`, a directory without documents is no error.
  const read = await readServiceFiles([directory], { prune: true }, session);
  const files = read.files.map(({ name, text }) => ({ name: inside(name), text }));
  const names = new Set(files.map(({ name }) => name));
  const all = (await listFiles(directory, DOCUMENT_NAME, "follow")).map(inside);
  return {
    files,
    otherPaths: all.filter((path) => !names.has(path)),
    directory: await realpath(directory),
    isCommitted: await isCommitted(session, directory),
  };
}

async function isCommitted(session: Session, directory: string): Promise<boolean> {
  if (!(await isInClone(session, directory))) return false;
  const status = ["-c", "core.fsmonitor=false", "status", "--porcelain", "--", "."];
  return (await gitRunner(session)(directory, status).catch(() => undefined)) === "";
}

interface Write {
  readonly path: string;
  /** Undefined: the file is deleted. */
  readonly text: string | undefined;
}

/** Checks every file before it writes the first. */
export async function writeFiles(directory: string, sent: PullRequest, files: PulledFiles["files"]): Promise<void> {
  const texts = new Map(sent.files.map(({ name, text }) => [name, text]));
  const writes: Write[] = [];
  for (const { path: name, text } of files) {
    const path = await pathWithin(directory, name);
    const mark = await unchangedMark(path, texts.get(name));
    writes.push({ path, text: text && mark + text });
  }
  for (const { path, text } of writes)
    await (text === undefined ? rm(path) : replaceKeepingMode(path, text)).catch((error: unknown) => {
      const message = `cannot write ${path}: ${errorMessage(error)}. Other files may have been changed`;
      throw new CliError({ code: "unwritable", message, remedy: "correct that, and repeat the command" }, error);
    });
}

function refusal(problem: string, remedy: string): CliError {
  return new CliError({ code: "unwritable", message: `${problem}. No file was changed`, remedy });
}

async function pathWithin(directory: string, name: string): Promise<string> {
  const steps = name.split("/");
  if (!DOCUMENT_NAME.test(name) || steps.some((step) => /^(?:\.|$)|\\/u.test(step)))
    throw refusal(`${JSON.stringify(name)} is not a document of ${directory}`, "use the CLI of the server's release");
  let path = directory;
  for (const step of steps) {
    path = join(path, step);
    if ((await lstat(path).catch(() => undefined))?.isSymbolicLink() === true)
      throw refusal(`${name} needs an edit, but ${path} is a symbolic link`, "replace the link with what it points to");
  }
  return path;
}

/** The file's byte order mark, if it has one. `sent` is undefined for a new file. */
async function unchangedMark(path: string, sent: string | undefined): Promise<string> {
  const present = await readFileBytes(path, INPUT_LIMITS.serviceFiles).then(
    ({ bytes }) => Buffer.from(bytes).toString("utf8"),
    () => undefined,
  );
  if (present === sent) return "";
  if (sent !== undefined && present === BYTE_ORDER_MARK + sent) return BYTE_ORDER_MARK;
  throw refusal(`${path} has changed during the command, or is not UTF-8`, "save it as UTF-8, and repeat the command");
}

async function replaceKeepingMode(path: string, text: string): Promise<void> {
  const { mode = 0o666 } = (await stat(path).catch(() => undefined)) ?? {};
  await replaceFile(path, text, mode);
}

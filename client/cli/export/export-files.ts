/** The name and the text of a device's file, and writing it into a plain directory. */
import { join } from "node:path";
import { grouped } from "../../../model/grouped.ts";
import { visibleText } from "../../../model/visible-text.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import { CliError } from "../../cli-error.ts";
import { replaceFile } from "../../replace-file.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";
import { readOptionalText } from "../../text-file.ts";

export interface ExportReport {
  readonly files: readonly string[];
  readonly commits?: number;
  /** Devices whose file is missing or may be outdated. */
  readonly problems: readonly DeviceProblem[];
  /** Paused devices whose file may be outdated. */
  readonly warnings?: readonly DeviceProblem[];
}

export interface DeviceProblem {
  readonly device: string;
  readonly reason: string;
}

interface FileContent {
  readonly comment: string;
  readonly guessesSecrets: boolean;
  readonly text: string;
  readonly omitted: readonly string[];
  readonly skippedReads?: readonly string[] | undefined;
}

/** In the first line of each file. */
const MARK = "exported by Tenure";

/** It has no time or version, so that two files differ only where the configurations do. */
export function fileText(title: string, content: FileContent): string {
  const { comment, guessesSecrets, text, omitted, skippedReads = [] } = content;
  const header = [
    `${title}, ${MARK}.`,
    `Secrets are masked${guessesSecrets ? ", as far as their words show them" : ""}.`,
    ...omitted.map((line) => `Omitted: ${line}`),
    ...skippedReads.map((name) => `Omitted: the lines of the separate read ${name} (skipReads)`),
  ];
  return header.map((line) => `${comment} ${visibleText(line)}\n`).join("") + text;
}

/**
 * Gives a device's file name. Some file systems ignore case, so of `SW1` and `sw1` the capitals are escaped:
 * `%53%571.cfg` and `sw1.cfg`.
 */
export function fileNamer(names: readonly string[]): (name: string) => string {
  const alike = grouped([...new Set(names)], (name) => name.toLowerCase());
  const escaped = (character: string): string => Buffer.from(character).toString("hex").replaceAll(/../gu, "%$&");
  return (name) => {
    const isAmbiguous = (alike.get(name.toLowerCase())?.length ?? 0) > 1;
    return `${name.replaceAll(isAmbiguous ? /^\.|[^a-z0-9_.-]/gu : /^\.|[^\w.-]/gu, escaped)}.cfg`;
  };
}

/** Replaces only a file of an earlier export. */
export async function writeExported(folder: string, file: string, text: string): Promise<void> {
  const path = join(folder, file);
  const present = await readOptionalText(path, INPUT_LIMITS.export);
  if (present?.split("\n", 1)[0]?.includes(MARK) === false)
    throw exportError(`${path} was not written by an export`, "move it, or give another directory");
  await writeWhole(folder, file, text);
}

/** Never leaves half a file. */
export async function writeWhole(folder: string, file: string, text: string, mode = 0o666): Promise<void> {
  const path = join(folder, file);
  try {
    await replaceFile(path, text, mode);
  } catch (error) {
    throw exportError(`cannot write ${path}: ${errorMessage(error)}`);
  }
}

export function exportError(message: string, remedy?: string): CliError {
  return new CliError({ code: "export", message, remedy });
}

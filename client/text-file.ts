import { writeFile } from "node:fs/promises";
import { type FileDecoding, decodeFile } from "../codec/input/decode-file.ts";
import { CliError } from "./cli-error.ts";
import { type Excess, type InputLimit, excessText, textExcess, totalExcess } from "../model/input-limits.ts";
import {
  InputLimitError,
  STANDARD_INPUT,
  readLossyFile,
  readStandardInput,
  readUserBytes,
  readUserBytesSync,
} from "../runtime/user-file.ts";

export interface TextFile {
  /** As a person named it; `-` is `standard input`. */
  readonly name: string;
  readonly text: string;
}

/**
 * A text that a person named; `-` is standard input. A byte order mark is dropped. Throws `unreadable` where there is no
 * such file, and `not-utf8` with the place of the first octet that is none: nothing is ever replaced. A file beyond the
 * limit is refused with the limit's code.
 */
export async function readTextFile(path: string, limit: InputLimit, decoding?: FileDecoding): Promise<TextFile> {
  const { name, bytes } = await readFileBytes(path, limit);
  return checkedFile({ name, text: textOf(bytes, name, decoding) }, limit);
}

/** For files that options name; does not read standard input. */
export function readTextFileSync(path: string, limit: InputLimit): TextFile {
  let bytes: Uint8Array;
  try {
    bytes = readUserBytesSync(path, limit);
  } catch (error) {
    throw unreadable(path, error);
  }
  return checkedFile({ name: path, text: textOf(bytes, path) }, limit);
}

/** `readTextFile` without decoding, so only the size is checked. */
export async function readFileBytes(
  path: string,
  limit: InputLimit,
): Promise<{ readonly name: string; readonly bytes: Uint8Array }> {
  const name = path === "-" ? STANDARD_INPUT : path;
  try {
    return { name, bytes: await (path === "-" ? readStandardInput(limit) : readUserBytes(path, limit)) };
  } catch (error) {
    throw unreadable(name, error);
  }
}

/** Undefined for a file that is missing or unreadable, but not for one beyond the limit. */
export function readOptionalText(path: string, limit: InputLimit): Promise<string | undefined> {
  return readLossyFile(path, limit).catch((error: unknown) => {
    if (error instanceof InputLimitError) throw unreadable(path, error);
    return undefined;
  });
}

/** Also for a stricter limit that applies once the format is known. */
export function checkedFile(file: TextFile, limit: InputLimit): TextFile {
  const excess = textExcess(file.text, limit);
  if (excess !== undefined) throw beyondLimit(file.name, limit, excess);
  return file;
}

/** The result adds up the files that are read for `name`, such as a directory, and throws when they exceed the limit. */
export function totalChecker(name: string, limit: InputLimit): (file: TextFile) => TextFile {
  let total = 0;
  return (file) => {
    total += file.text.length;
    const excess = totalExcess(total, limit);
    if (excess !== undefined) throw beyondLimit(name, limit, excess);
    return file;
  };
}

function beyondLimit(name: string, { code = "unreadable", remedy }: InputLimit, excess: Excess): CliError {
  return new CliError({ code, message: excessText(name, excess), remedy });
}

/** What the usual codes of the system mean to a person. */
const REASONS: Readonly<Record<string, string>> = {
  ENOENT: "no such file or directory",
  EISDIR: "it is a directory, not a file",
  ENOTDIR: "it is not a directory",
  EACCES: "permission denied",
};

export function unreadable(path: string, error: unknown): CliError {
  if (error instanceof InputLimitError) return beyondLimit(path, error.limit, error.excess);
  const code = error instanceof Error && "code" in error ? String(error.code) : "";
  const reason = REASONS[code] ?? (error instanceof Error ? error.message : String(error));
  return new CliError({ code: "unreadable", message: `${path} cannot be read: ${reason}` }, error);
}

export function textOf(bytes: Uint8Array, name: string, decoding?: FileDecoding): string {
  const text = decodeFile(bytes, name, decoding);
  if (text.kind === "ok") return text.value;
  const { diagnostics } = text;
  if (diagnostics[0]?.code === "not-utf8")
    throw new CliError({ code: "not-utf8", message: `${name} is not UTF-8 or UTF-16 text`, diagnostics });
  throw new CliError({ code: "unreadable", message: `${name} cannot be read`, diagnostics });
}

/** Writes a text to the last byte; `new` never over a file that is there. Throws `unwritable`. */
export async function writeTextFile(path: string, text: string, how: "new" | "replace"): Promise<void> {
  try {
    await writeFile(path, text, { flag: how === "new" ? "wx" : "w" });
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new CliError({ code: "unwritable", message: `${path} cannot be written: ${reason}` }, error);
  }
}

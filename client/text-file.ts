import { readFileSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { type FileDecoding, decodeFile } from "../codec/input/decode-file.ts";
import { CliError } from "./cli-error.ts";

export interface TextFile {
  /** As a person named it; `-` is `standard input`. */
  readonly name: string;
  readonly text: string;
}

/**
 * A text that a person named; `-` is standard input. A byte order mark is dropped. Throws `unreadable` where there is no
 * such file, and `not-utf8` with the place of the first octet that is none: nothing is ever replaced.
 */
export async function readTextFile(path: string, decoding?: FileDecoding): Promise<TextFile> {
  const { name, bytes } = await readFileBytes(path);
  return { name, text: textOf(bytes, name, decoding) };
}

/** For files that options name; does not read standard input. */
export function readTextFileSync(path: string): TextFile {
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    throw unreadable(path, error);
  }
  return { name: path, text: textOf(bytes, path) };
}

/** `readTextFile` without decoding. */
export async function readFileBytes(path: string): Promise<{ readonly name: string; readonly bytes: Uint8Array }> {
  return path === "-"
    ? { name: "standard input", bytes: await readStandardInput() }
    : { name: path, bytes: await readBytes(path) };
}

async function readBytes(path: string): Promise<Uint8Array> {
  try {
    return await readFile(path);
  } catch (error) {
    throw unreadable(path, error);
  }
}

async function readStandardInput(): Promise<Uint8Array> {
  const pieces: Buffer[] = [];
  for await (const piece of process.stdin) pieces.push(piece as Buffer);
  return Buffer.concat(pieces);
}

/** What the usual codes of the system mean to a person. */
const REASONS: Readonly<Record<string, string>> = {
  ENOENT: "no such file or directory",
  EISDIR: "it is a directory, not a file",
  ENOTDIR: "it is not a directory",
  EACCES: "permission denied",
};

export function unreadable(path: string, error: unknown): CliError {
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

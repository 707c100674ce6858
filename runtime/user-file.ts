/** The only reader of a user's files and of standard input. Every read needs a limit from `INPUT_LIMITS`. */
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { open } from "node:fs/promises";
import { decodeFile } from "../codec/input/decode-file.ts";
import { formatDiagnostic } from "../model/diagnostic.ts";
import { type Excess, type InputLimit, excessText, sizeExcess, textExcess } from "../model/input-limits.ts";

export const STANDARD_INPUT = "standard input";

export class InputLimitError extends Error {
  override readonly name = "InputLimitError";
  readonly limit: InputLimit;
  readonly excess: Excess;

  constructor(file: string, limit: InputLimit, excess: Excess) {
    super(`${excessText(file, excess)}; ${limit.remedy}`);
    this.excess = excess;
    this.limit = limit;
  }
}

/** Counts what is read, because a pipe or a device has no size, and a file may grow. */
class BoundedBytes {
  readonly #pieces: Uint8Array[] = [];
  readonly #name: string;
  readonly #limit: InputLimit;
  #size = 0;

  constructor(name: string, limit: InputLimit) {
    this.#name = name;
    this.#limit = limit;
  }

  /** Throws InputLimitError if that many more bytes exceed the limit. */
  expect(bytes: number): void {
    if (this.#size + bytes > this.#limit.bytes)
      throw new InputLimitError(this.#name, this.#limit, sizeExcess(this.#limit));
  }

  /** Copies the piece, so that its buffer can be used again. */
  add(piece: Uint8Array): void {
    this.expect(piece.length);
    this.#size += piece.length;
    this.#pieces.push(Buffer.from(piece));
  }

  get all(): Buffer {
    return Buffer.concat(this.#pieces);
  }
}

const PIECE_BYTES = 256 * 1024;

/** Checks only the size. Throws InputLimitError, and the errors of the system. */
export async function readUserBytes(path: string, limit: InputLimit): Promise<Buffer> {
  const bytes = new BoundedBytes(path, limit);
  const file = await open(path);
  try {
    bytes.expect((await file.stat()).size);
    const piece = Buffer.allocUnsafeSlow(PIECE_BYTES);
    for (let length; (length = (await file.read(piece, 0, PIECE_BYTES)).bytesRead) > 0;)
      bytes.add(piece.subarray(0, length));
    return bytes.all;
  } finally {
    await file.close();
  }
}

const SHARED_PIECE = Buffer.allocUnsafeSlow(PIECE_BYTES);

export function readUserBytesSync(path: string, limit: InputLimit): Buffer {
  const bytes = new BoundedBytes(path, limit);
  const file = openSync(path, "r");
  try {
    bytes.expect(fstatSync(file).size);
    for (let length; (length = readSync(file, SHARED_PIECE)) > 0;) bytes.add(SHARED_PIECE.subarray(0, length));
    return bytes.all;
  } finally {
    closeSync(file);
  }
}

/** Reads to the end, or until `isLast` accepts a piece. */
export async function readStandardInput(limit: InputLimit, isLast?: (piece: Buffer) => boolean): Promise<Buffer> {
  const bytes = new BoundedBytes(STANDARD_INPUT, limit);
  for await (const piece of process.stdin as AsyncIterable<Buffer>) {
    bytes.add(piece);
    if (isLast?.(piece) === true) break;
  }
  return bytes.all;
}

/** Throws if the file is not text in a known encoding. */
export async function readUserFile(path: string, limit: InputLimit): Promise<string> {
  return withinLimit(userText(await readUserBytes(path, limit), path), path, limit);
}

/** For files in which a byte that is not UTF-8 does no harm. It becomes U+FFFD. */
export async function readLossyFile(path: string, limit: InputLimit): Promise<string> {
  return withinLimit((await readUserBytes(path, limit)).toString(), path, limit);
}

/** Throws if the bytes are not text in a known encoding. */
export function userText(bytes: Uint8Array, path: string): string {
  const text = decodeFile(bytes, path);
  if (text.kind === "ok") return text.value;
  throw new Error(text.diagnostics.map(formatDiagnostic).join("\n"));
}

function withinLimit(text: string, name: string, limit: InputLimit): string {
  const excess = textExcess(text, limit);
  if (excess !== undefined) throw new InputLimitError(name, limit, excess);
  return text;
}

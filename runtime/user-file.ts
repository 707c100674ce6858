/** Reads the settings, policies, profiles and credentials that an operator saves for the server. */
import { readFile } from "node:fs/promises";
import { decodeFile } from "../codec/input/decode-file.ts";
import { formatDiagnostic } from "../model/diagnostic.ts";

export async function readUserFile(path: string): Promise<string> {
  return userText(await readFile(path), path);
}

/** Throws if the bytes are not text in a known encoding. */
export function userText(bytes: Uint8Array, path: string): string {
  const text = decodeFile(bytes, path);
  if (text.kind === "ok") return text.value;
  throw new Error(text.diagnostics.map(formatDiagnostic).join("\n"));
}

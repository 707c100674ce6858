/** Reads the secret behind `env:NAME`, `file:PATH` or `command:PATH`. */
import { execFile } from "node:child_process";
import { stat } from "node:fs/promises";
import { promisify } from "node:util";
import { errorCode } from "../durable-folder.ts";
import { readUserBytes, userText } from "../user-file.ts";
import { INPUT_LIMITS } from "../../model/input-limits.ts";

export type ResolvedSecret = { readonly text: string } | { readonly problem: string };

const COMMAND_TIMEOUT_MS = 10_000;
const MAX_BYTES = INPUT_LIMITS.secret.bytes;

/** A problem never quotes the secret or a command's output. */
export async function resolveSecret(
  reference: string,
  environment: NodeJS.ProcessEnv = process.env,
): Promise<ResolvedSecret> {
  const name = reference.slice(reference.indexOf(":") + 1);
  if (reference.startsWith("env:")) {
    const text = environment[name];
    return typeof text === "string" && text !== ""
      ? { text }
      : { problem: "not set in the environment of the Tenure server" };
  }
  if (reference.startsWith("file:")) {
    return fromFile(name).catch((error: unknown) => ({
      problem: errorCode(error) === "ENOENT" ? "no such file on the Tenure server" : "the file is not readable",
    }));
  }
  if (!reference.startsWith("command:")) return { problem: "unknown kind of reference" };
  try {
    const { stdout } = await promisify(execFile)(name, [], {
      timeout: COMMAND_TIMEOUT_MS,
      maxBuffer: MAX_BYTES,
      encoding: "buffer",
    });
    return decoded(stdout);
  } catch {
    return { problem: "the command failed or timed out" };
  }
}

async function fromFile(path: string): Promise<ResolvedSecret> {
  const file = await stat(path);
  if (!file.isFile() || file.size > MAX_BYTES) return { problem: "not a regular file of at most 1 MiB" };
  if ((file.mode & 0o077) !== 0) return { problem: "other users have access to the file; set its mode to 0600" };
  return decoded(await readUserBytes(path, INPUT_LIMITS.secret));
}

function decoded(bytes: Uint8Array): ResolvedSecret {
  try {
    const text = userText(bytes, "").replace(/\r?\n$/, "");
    return text === "" ? { problem: "the secret is empty" } : { text };
  } catch {
    return { problem: "the secret is not UTF-8" };
  }
}

/** The secrets keys: files `0001.key` and so on in a directory, or TENURE_SECRET_KEYS. The last key is the current one. */
import { createHash, randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { chmod, link, open, readdir, rename, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { errorCode, makeDurableFolder, syncFolder } from "../durable-folder.ts";
import { secretVariable } from "../environment.ts";
import { readUserBytes } from "../user-file.ts";
import { INPUT_LIMITS } from "../../model/input-limits.ts";

export const KEYS_VARIABLE = "TENURE_SECRET_KEYS";
const KEY_BYTES = 32;

export class SecretError extends Error {
  override readonly name = "SecretError";
  readonly code: "unknown-key" | "not-authentic" | "key-file";

  constructor(code: SecretError["code"], message: string) {
    super(message);
    this.code = code;
  }
}

export interface KeyRing {
  readonly keys: readonly Buffer[];
  /** The directory, or `KEYS_VARIABLE`. */
  readonly source: string;
  /** Set while there is no key, and none may be created. It gives fingerprints that only this process can compare. */
  readonly standIn?: Buffer;
}

/** The key id of a fingerprint from `standIn`. Its ciphertext is never stored. */
export const NO_KEY = "missing";
export const KEY_REMEDY =
  `Set ${KEYS_VARIABLE}_FILE to the exported key and restart Tenure, or restore again with --recovery-key. ` +
  "If the key is lost, stop Tenure and run: tenure admin secrets accept-loss";

const STAND_IN = randomBytes(KEY_BYTES);

/** While this is set, an empty directory gets no new key. The file is beside it, so the user can copy the directory in. */
export async function setKeyAwaited(folder: string, isAwaited: boolean): Promise<void> {
  await (isAwaited ? writeFile(awaitedFile(folder), "") : rm(awaitedFile(folder), { force: true }));
}

function awaitedFile(folder: string): string {
  return `${folder}.missing`;
}

export function keyIdOf(key: Uint8Array): string {
  return createHash("sha256").update("tenure key id").update(key).digest("hex").slice(0, 16);
}

/** Error: `key-file` for a key that others may read, or of the wrong length. */
export async function readKeyRing(folder: string): Promise<KeyRing> {
  const given = secretVariable(KEYS_VARIABLE);
  if (given !== undefined) return { keys: parseKeys(given), source: KEYS_VARIABLE };
  if (existsSync(awaitedFile(folder)) && (!existsSync(folder) || (await keyFiles(folder)).length === 0))
    return { keys: [], source: folder, standIn: STAND_IN };
  await makeDurableFolder(folder);
  const keys = await Promise.all((await keyFiles(folder)).map((name) => readKey(join(folder, name))));
  // The process that made a key may have died before the key was durable.
  await syncFolder(folder);
  return { keys, source: folder };
}

/** Atomic: if another process is first, its key is kept. */
export async function makeKey(
  folder: string,
  name = "0001.key",
  key: Uint8Array = randomBytes(KEY_BYTES),
): Promise<void> {
  const temporary = join(folder, `tmp-${randomBytes(8).toString("hex")}`);
  const handle = await open(temporary, "wx", 0o600);
  try {
    await handle.writeFile(key);
    await handle.sync();
  } finally {
    await handle.close();
  }
  try {
    await link(temporary, join(folder, name));
  } catch (error) {
    if (errorCode(error) !== "EEXIST") throw error;
  } finally {
    await rm(temporary, { force: true });
  }
  await chmod(folder, 0o700);
}

/** Makes a key whose file sorts last, also after a file that the user named. */
export async function makeNextKey(folder: string, key?: Uint8Array): Promise<void> {
  const last = (await keyFiles(folder)).at(-1) ?? "0000.key";
  const next = `${String(Number(/^\d{4}/u.exec(last)?.[0] ?? 0) + 1).padStart(4, "0")}.key`;
  await makeKey(folder, next > last ? next : last.replace(/\.key$/u, "_next.key"), key);
}

/** Appends those that the directory lacks. */
export async function addKeys(folder: string, keys: readonly Buffer[]): Promise<void> {
  for (const key of keys) {
    await makeDurableFolder(folder);
    const present = await Promise.all((await keyFiles(folder)).map((name) => readKey(join(folder, name))));
    if (!present.some((each) => each.equals(key))) await makeNextKey(folder, key);
    await syncFolder(folder);
  }
}

/** Moves all keys but the current one to `retired/`, where they are not used. Returns their new paths. */
export async function retireOldKeys(folder: string): Promise<readonly string[]> {
  const retired = join(folder, "retired");
  await makeDurableFolder(retired);
  const paths: string[] = [];
  for (const name of (await keyFiles(folder)).slice(0, -1)) {
    const path = join(retired, name.replace(/\.key$/u, `-${keyIdOf(await readKey(join(folder, name)))}.key`));
    await rename(join(folder, name), path);
    paths.push(path);
  }
  await syncFolder(retired);
  await syncFolder(folder);
  return paths;
}

async function keyFiles(folder: string): Promise<readonly string[]> {
  return (await readdir(folder)).filter((name) => name.endsWith(".key")).sort();
}

async function readKey(path: string): Promise<Buffer> {
  if (((await stat(path)).mode & 0o077) !== 0)
    throw new SecretError("key-file", `other users can read ${path}; set its mode to 0600`);
  const bytes = await readUserBytes(path, INPUT_LIMITS.secret);
  if (bytes.length !== KEY_BYTES) throw new SecretError("key-file", `${path} does not hold a key of 32 bytes`);
  return bytes;
}

/** Base64, oldest first, separated by commas or white space. */
function parseKeys(text: string): readonly Buffer[] {
  return text
    .trim()
    .split(/[\s,]+/u)
    .map((key, index) => {
      if (/^[\w+/-]{43}=?$/u.test(key)) return Buffer.from(key, "base64");
      throw new SecretError("key-file", `key ${String(index + 1)} of ${KEYS_VARIABLE} is not 32 bytes in base64`);
    });
}

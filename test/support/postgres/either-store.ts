/**
 * The store on the back end of this test run. In the `postgres` project each data directory gets a schema of its own
 * in the database that TENURE_TEST_POSTGRES names; child processes inherit the variable.
 */
import { createHash } from "node:crypto";
import { cpSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { claimBackend } from "../../../graph/backend/open-backend.ts";
import { type FileOperations, realFiles } from "../../../graph/disk/files.ts";
import { type GraphStore, type StoreOptions, openStore as openProductStore } from "../../../graph/store.ts";
import { sql, sqlNow } from "./server.ts";

export type { GraphStore, StoreOptions };

const database = process.env["TENURE_TEST_POSTGRES"] ?? "";
export const onPostgres = database !== "";

const claimed = new Map<string, FileOperations>();

function filesAt(path: string): FileOperations {
  return [...claimed].find(([folder]) => path.startsWith(`${folder}/`))?.[1] ?? realFiles;
}

/** What a test wraps to watch or break the files of a store, on either back end. */
export const storeFiles: FileOperations = {
  openForWriting: (path) => filesAt(path).openForWriting(path),
  read: (path) => filesAt(path).read(path),
  size: (path) => filesAt(path).size(path),
  modified: (path) => filesAt(path).modified(path),
  touch: (path) => filesAt(path).touch(path),
  list: (path) => filesAt(path).list(path),
  makeFolder: (path) => filesAt(path).makeFolder(path),
  rename: (from, to) => filesAt(from).rename(from, to),
  remove: (path) => filesAt(path).remove(path),
  syncFolder: (path) => filesAt(path).syncFolder(path),
  inDatabase: (path) => filesAt(path).inDatabase?.(path),
};

/** `inDatabase` of `storeFiles`, with `around` wrapped around each whole write. */
export function aroundReplace(
  around: (path: string, write: () => Promise<void>) => Promise<void>,
): NonNullable<FileOperations["inDatabase"]> {
  return (path) => {
    const stored = storeFiles.inDatabase?.(path);
    return stored && { ...stored, replace: (bytes) => around(path, () => stored.replace(bytes)) };
  };
}

export async function openStore(options: StoreOptions): Promise<GraphStore> {
  if (!onPostgres) return openProductStore(options);
  const { dataFolder } = options;
  await sql(database, `CREATE SCHEMA IF NOT EXISTS ${schemaOf(dataFolder)}`);
  const claim = await claimBackend({ dataFolder, postgres: { url: urlOf(dataFolder), leaseMs: 60_000 } });
  claimed.set(dataFolder, claim.files);
  try {
    const store = await openProductStore({ ...options, claim: { ...claim, files: options.files ?? claim.files } });
    let released: Promise<void> | undefined;
    return { ...store, close: () => store.close().finally(() => (released ??= claim.release())) };
  } catch (error) {
    await claim.release();
    throw error;
  }
}

/** Runs a statement on the tables of a data directory, and returns the first column. */
export function sqlOn(folder: string, text: string): readonly string[] {
  return sqlNow(urlOf(folder), text);
}

/** Copies a closed store. Its documents stay as old as they are. */
export function copyStore(from: string, to: string): void {
  cpSync(from, to, { recursive: true, preserveTimestamps: true });
  if (!onPostgres) return;
  const copies = ["tenure_leader", "tenure_chunks"].map((table) => {
    const source = `${schemaOf(from)}.${table}`;
    return `CREATE TABLE ${table} (LIKE ${source} INCLUDING ALL); INSERT INTO ${table} TABLE ${source};`;
  });
  sqlOn(to, `CREATE SCHEMA ${schemaOf(to)}; ${copies.join(" ")}`);
}

/** `name` is relative to the data directory. */
export function ageFile(folder: string, name: string, time: Date): void {
  if (onPostgres) ageStored(folder, name, time);
  else utimesSync(join(folder, name), time, time);
}

export function ageStored(folder: string, prefix: string, time: Date): void {
  sqlOn(folder, `UPDATE tenure_chunks SET modified = '${time.toISOString()}' WHERE starts_with(path, '${prefix}')`);
}

/** Overwrites a file of a store behind its back; without content, removes it. */
export function damageFile(folder: string, name: string, content?: string): void {
  const rows = `WHERE path = '${name}'`;
  if (!onPostgres && content === undefined) rmSync(join(folder, name));
  else if (!onPostgres) writeFileSync(join(folder, name), content ?? "");
  else if (content === undefined) sqlOn(folder, `DELETE FROM tenure_chunks ${rows}`);
  else
    sqlOn(folder, `UPDATE tenure_chunks SET bytes = decode('${Buffer.from(content).toString("hex")}', 'hex') ${rows}`);
}

function schemaOf(folder: string): string {
  return `store_${createHash("sha256").update(folder).digest("hex").slice(0, 24)}`;
}

function urlOf(folder: string): string {
  return `${database}?options=-csearch_path%3D${schemaOf(folder)}`;
}

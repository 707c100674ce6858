/** Decides which paths of a data directory are kept in the database. All others are local. */
import { relative, sep } from "node:path";
import type { FileOperations } from "../disk/files.ts";
import type { StoredFiles } from "./postgres/stored-files.ts";

/** Entries of the data directory. */
const STORED =
  /^(journal(\.incoming)?|documents|secrets|locks|sources|(access|running)(\.before-restore-[^/]+)?|(drift-watches|temporal-identity)\.json)(\/|$)/u;

/** In the database while `tenure store move` is unfinished. */
export const MOVE_MARK = "move";

export function isStored(name: string): boolean {
  return STORED.test(name);
}

export function routedFiles(folder: string, local: FileOperations, stored: StoredFiles): FileOperations {
  function nameOf(path: string): string | undefined {
    const name = relative(folder, path).replaceAll(sep, "/");
    return isStored(name) ? name : undefined;
  }
  function route<T>(path: string, call: (files: FileOperations, path: string) => T): T {
    const name = nameOf(path);
    return name === undefined ? call(local, path) : call(stored, name);
  }
  return {
    openForWriting: (path) => route(path, (files, name) => files.openForWriting(name)),
    read: (path) => route(path, (files, name) => files.read(name)),
    size: (path) => route(path, (files, name) => files.size(name)),
    modified: (path) => route(path, (files, name) => files.modified(name)),
    touch: (path) => route(path, (files, name) => files.touch(name)),
    list: (path) => route(path, (files, name) => files.list(name)),
    makeFolder: (path) => route(path, (files, name) => files.makeFolder(name)),
    remove: (path) => route(path, (files, name) => files.remove(name)),
    syncFolder: (path) => route(path, (files, name) => files.syncFolder(name)),
    rename(from, to) {
      const [source, target] = [nameOf(from), nameOf(to)];
      if (source !== undefined && target !== undefined) return stored.rename(source, target);
      if (source === undefined && target === undefined) return local.rename(from, to);
      return Promise.reject(new Error(`cannot rename ${from} to ${to}: only one of them is in the database`));
    },
    inDatabase(path) {
      const name = nameOf(path);
      return name === undefined ? undefined : stored.inDatabase(name);
    },
  };
}

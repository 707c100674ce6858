/** The data directory as a back end. Its lock is the claim, so the claim cannot be lost. */
import { stat } from "node:fs/promises";
import { hostname } from "node:os";
import type { DataPaths } from "../../runtime/paths.ts";
import { type DirectoryLock, readHolderInfo } from "../disk/directory-lock.ts";
import type { FileOperations } from "../disk/files.ts";
import type { Backend } from "./backend.ts";

export function directoryBackend(paths: DataPaths, files: FileOperations, lock: DirectoryLock): Backend {
  const holds = (): Promise<void> => Promise.resolve();
  return {
    kind: "directory",
    description: paths.folder,
    files,
    tryLead: async () => ({
      epoch: 0,
      files,
      isNew: (await files.size(paths.journal)) === undefined,
      lost: new Promise(() => undefined),
      storageId: () => journalInode(paths),
      renew: holds,
      confirm: holds,
      announce: (address) => lock.announce(address),
      release: holds,
    }),
    async leader() {
      const info = await readHolderInfo(paths.ownerInfo);
      return info && { epoch: 0, holder: holderName(), since: info.since, address: info.api };
    },
    asynchronousReplicas: () => Promise.resolve([]),
    close: () => lock.release(),
  };
}

export async function journalInode(paths: DataPaths): Promise<string> {
  return String((await stat(paths.journal, { bigint: true })).ino);
}

export function holderName(): string {
  return `process ${String(process.pid)} on ${hostname()}`;
}

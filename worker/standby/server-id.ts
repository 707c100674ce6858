import { randomUUID } from "node:crypto";
import { readFile, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { errorCode } from "../../runtime/durable-folder.ts";

const FILE = "server-id";

/** Stays the same over restarts. With the inode, a standby that was set up from a copy of the directory has its own. */
export async function serverId(dataFolder: string): Promise<string> {
  const file = join(dataFolder, FILE);
  await writeFile(file, randomUUID(), { flag: "wx", mode: 0o600, flush: true }).catch((error: unknown) => {
    if (errorCode(error) !== "EEXIST") throw error;
  });
  return `${await readFile(file, "utf8")}:${String((await stat(file, { bigint: true })).ino)}`;
}

/** A clone of a disk has even the same inode. With the leader's id, its takeover would count as a restart. */
export async function standbyId(dataFolder: string, runningLeader: string | undefined): Promise<string> {
  if ((await serverId(dataFolder)) === runningLeader) await rm(join(dataFolder, FILE));
  return serverId(dataFolder);
}

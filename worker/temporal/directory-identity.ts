/** The identity under which a data directory uses a shared Temporal server. Backups omit it. */
import { randomBytes } from "node:crypto";
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import { readIfThere } from "../../graph/backup/backup-files.ts";
import { realFiles, replaceFile } from "../../graph/disk/files.ts";
import { dataPaths } from "../../runtime/paths.ts";

const identitySchema = z.object({
  id: z.string().regex(/^[0-9a-f]{8}$/u),
  /** The names that its open workflows have. `unused`: it has started none. */
  names: z.enum(["unused", "plain", "scoped"]),
  /** Of the journal directory. A copy has another one. */
  inode: z.string(),
});
export type DirectoryIdentity = z.infer<typeof identitySchema>;

function identityFile(dataFolder: string): string {
  return join(dataFolder, "temporal-identity.json");
}

export async function journalInode(dataFolder: string): Promise<string> {
  return String((await stat(dataPaths(dataFolder).journal, { bigint: true })).ino);
}

export async function readIdentity(dataFolder: string): Promise<DirectoryIdentity | undefined> {
  const file = identityFile(dataFolder);
  const bytes = await readIfThere(realFiles, file);
  try {
    return bytes && identitySchema.parse(JSON.parse(Buffer.from(bytes).toString("utf8")));
  } catch (cause) {
    throw new Error(`${file} is damaged. To continue without its open workflows, run: tenure temporal detach`, {
      cause,
    });
  }
}

/** Binds the identity to the directory where it is now. Without an id, a new one is made. */
export async function writeIdentity(
  dataFolder: string,
  names: DirectoryIdentity["names"],
  id: string = randomBytes(4).toString("hex"),
): Promise<DirectoryIdentity> {
  const identity = { id, names, inode: await journalInode(dataFolder) };
  const file = identityFile(dataFolder);
  await replaceFile(realFiles, file, `${file}.tmp`, Buffer.from(`${JSON.stringify(identity)}\n`));
  await realFiles.syncFolder(dataFolder);
  return identity;
}

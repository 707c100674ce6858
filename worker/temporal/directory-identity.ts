/** The identity under which a data directory uses a shared Temporal server. Backups omit it. */
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { z } from "zod";
import type { Claim } from "../../graph/backend/backend.ts";
import { readIfThere } from "../../graph/backup/backup-files.ts";
import { type FileOperations, replaceFile } from "../../graph/disk/files.ts";

const identitySchema = z.object({
  id: z.string().regex(/^[0-9a-f]{8}$/u),
  /** The names that its open workflows have. `unused`: it has started none. */
  names: z.enum(["unused", "plain", "scoped"]),
  /** The storage id: for a data directory, the inode of its journal. A copy has another one. */
  inode: z.string(),
});
export type DirectoryIdentity = z.infer<typeof identitySchema>;

function identityFile(dataFolder: string): string {
  return join(dataFolder, "temporal-identity.json");
}

/** False if no server has used this storage with a shared Temporal server. */
export async function hasIdentity(dataFolder: string, files: FileOperations): Promise<boolean> {
  return (await files.size(identityFile(dataFolder))) !== undefined;
}

/** An open store is one. */
export interface Storage {
  readonly paths: { readonly folder: string };
  readonly claim: Pick<Claim, "files" | "storageId">;
}

export async function readIdentity({ paths, claim }: Storage): Promise<DirectoryIdentity | undefined> {
  const file = identityFile(paths.folder);
  const bytes = await readIfThere(claim.files, file);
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
  { paths, claim }: Storage,
  names: DirectoryIdentity["names"],
  id: string = randomBytes(4).toString("hex"),
): Promise<DirectoryIdentity> {
  const identity = { id, names, inode: await claim.storageId() };
  const file = identityFile(paths.folder);
  await replaceFile(claim.files, file, `${file}.tmp`, Buffer.from(`${JSON.stringify(identity)}\n`));
  await claim.files.syncFolder(paths.folder);
  return identity;
}

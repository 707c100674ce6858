/** The settings in a backup: `config.yaml`, and the policy and profile files in the data directory. Never a private key. */
import { isAbsolute, join, relative, resolve, sep } from "node:path";
import { parseDocument } from "yaml";
import { z } from "zod";
import type { DataPaths } from "../../runtime/paths.ts";
import { digestOf } from "../canonical-json.ts";
import type { FileOperations } from "../disk/files.ts";
import { type FileWriter, type ListedFile, backupBroken, readIfThere } from "./backup-files.ts";

/** Tolerant, so that a mistake in `config.yaml` does not prevent a backup. */
const policySetting = z
  .object({ policy: z.string().min(1) })
  .transform(({ policy }) => [policy])
  .catch([]);
const referencedFiles = z
  .object({ approval: policySetting, validation: policySetting, profiles: z.array(z.string().min(1)).catch([]) })
  .transform((sections) => Object.values(sections).flat())
  .catch([]);

export async function copySettings(
  { from, to }: { readonly from: DataPaths; readonly to: string },
  files: FileOperations,
  writer: FileWriter,
): Promise<readonly ListedFile[]> {
  const listed: ListedFile[] = [];
  for (const name of await settingsNames(from, files)) {
    const content = await readIfThere(files, join(from.folder, name));
    if (content === undefined) continue;
    await writer.write(join(to, name), content);
    listed.push({ name, bytes: content.byteLength, sha256: digestOf(content) });
  }
  return listed;
}

/** Error: `backup-broken`. */
export async function readSettingsFile(
  folder: string,
  { name, sha256 }: ListedFile,
  files: FileOperations,
): Promise<Uint8Array> {
  const content = isInside(name) ? await readIfThere(files, join(folder, name)) : undefined;
  if (content !== undefined && digestOf(content) === sha256) return content;
  throw backupBroken(`settings/${name} of the backup is missing or was changed`, { file: name });
}

async function settingsNames(
  { folder, configFile, recoveryKey, driftWatches, sources, profiles }: DataPaths,
  files: FileOperations,
): Promise<ReadonlySet<string>> {
  const config = parseDocument(new TextDecoder().decode(await readIfThere(files, configFile)));
  const paths = [
    configFile,
    recoveryKey,
    driftWatches,
    ...(await files.list(sources)).filter((name) => name.endsWith(".json")).map((name) => join(sources, name)),
    ...referencedFiles.parse(config.toJS()).map((path) => resolve(folder, path)),
    ...(await files.list(profiles))
      .filter((name) => /\.(ya?ml|json)$/iu.test(name))
      .map((name) => join(profiles, name)),
  ];
  return new Set(paths.map((path) => relative(folder, path)).filter(isInside));
}

function isInside(name: string): boolean {
  return name !== "" && !isAbsolute(name) && !name.split(sep).includes("..");
}

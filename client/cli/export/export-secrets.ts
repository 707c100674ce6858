/** `export --secrets`: loadable files that only their owner can read. */
import { existsSync, realpathSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { SecretExportRequest } from "../../../contract/api/history/secret-export.ts";
import { fetchSecrets } from "../history/show-secrets.ts";
import type { Session } from "../session.ts";
import { type DeviceChoice, inventoryOf, outdatedFiles, writeEach } from "./export-devices.ts";
import { type ExportReport, exportError, writeWhole } from "./export-files.ts";

const OWNER_ONLY = 0o600;

export async function exportWithSecrets(
  session: Session,
  folder: string,
  source: SecretExportRequest["source"],
  { isSelected }: DeviceChoice,
): Promise<ExportReport> {
  const repository = repositoryAround(resolve(folder));
  if (repository !== undefined)
    throw exportError(`${repository} is a Git repository, which must not get secrets`, "give a directory outside it");
  const { all, fileOf } = await inventoryOf(session);
  const selected = all.filter(({ name, removed }) => !removed && isSelected(name));
  const written = await writeEach(selected, async ({ device, name }) => {
    const exported = await fetchSecrets(session, device, { source });
    // Another name than that of the masked file, so that neither export replaces the other.
    const file = fileOf(name).replace(/\.cfg$/u, exported.format === "xml" ? ".secrets.xml" : ".secrets.cfg");
    await writeWhole(folder, file, exported.text, OWNER_ONLY);
    for (const line of exported.omitted) session.remark(`${name}: not included: ${line}`);
    return file;
  });
  if (source === "desired") return written;
  const { problems, warnings } = outdatedFiles(selected.filter(({ latest }) => latest !== undefined));
  return { files: written.files, problems: [...written.problems, ...problems], warnings };
}

/** The top of the working tree that has this path, or would have it. */
function repositoryAround(path: string): string | undefined {
  const real = existsSync(path) ? realpathSync(path) : path;
  if (existsSync(join(real, ".git"))) return real;
  return dirname(real) === real ? undefined : repositoryAround(dirname(real));
}

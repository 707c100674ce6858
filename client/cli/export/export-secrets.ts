/** `export --secrets`: loadable files that only their owner can read. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { SecretExportRequest } from "../../../contract/api/history/secret-export.ts";
import { CliError } from "../../cli-error.ts";
import { fetchSecrets } from "../history/show-secrets.ts";
import type { Session } from "../session.ts";
import { type DeviceProblem, type ExportReport, exportError, fileNamer, writeWhole } from "./export-files.ts";
import type { DeviceChoice } from "./export-running.ts";

const OWNER_ONLY = 0o600;

export async function exportWithSecrets(
  session: Session,
  folder: string,
  source: SecretExportRequest["source"],
  { isSelected }: DeviceChoice,
): Promise<ExportReport> {
  if (existsSync(join(folder, ".git")))
    throw exportError(`${folder} is a Git repository, which must not get secrets`, "give another directory");
  const all = (await session.api.call("GET /v1/running/devices")).filter(({ removed }) => !removed);
  const fileOf = fileNamer(all.map(({ name }) => name));
  const files: string[] = [];
  const problems: DeviceProblem[] = [];
  for (const { device, name } of all.filter((each) => isSelected(each.name))) {
    const exported = await fetchSecrets(session, device, { source }).catch((error: unknown) => {
      if (!isAboutDevice(error)) throw error;
      problems.push({ device: name, reason: `not exported: ${error.message}` });
    });
    if (exported === undefined) continue;
    // Another name than that of the masked file, so that neither export replaces the other.
    const file = fileOf(name).replace(/\.cfg$/u, exported.format === "xml" ? ".secrets.xml" : ".secrets.cfg");
    await writeWhole(folder, file, exported.text, OWNER_ONLY);
    files.push(file);
    for (const line of exported.omitted) session.remark(`${name}: not included: ${line}`);
  }
  return { files, problems };
}

const DEVICE_ERRORS: ReadonlySet<string> = new Set([
  "NotImported",
  "never-read",
  "secret-unreadable",
  "not-expressible",
]);

function isAboutDevice(error: unknown): error is Error {
  return error instanceof CliError && DEVICE_ERRORS.has(error.body.code);
}

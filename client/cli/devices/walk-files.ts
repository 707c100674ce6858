/** The files that a walk reads and writes. */
import { relative } from "node:path";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";
import type { WalkFile } from "../../../plan/device-test/walk/walk-file.ts";
import { walkLines } from "../../../plan/device-test/walk/walk-text.ts";
import { usageError } from "../../cli-error.ts";
import { listFiles } from "../../list-files.ts";
import { readTextFile, writeTextFile } from "../../text-file.ts";
import type { Session } from "../session.ts";
import { SHARING_NOTE } from "../trace-option.ts";

export async function readWalkFolder(folder: string): Promise<readonly WalkFile[]> {
  const files: WalkFile[] = [];
  for (const path of await listFiles(folder, /\.(?:cfg|conf|txt)$/iu, "strict"))
    files.push({ name: relative(folder, path), text: (await readTextFile(path, INPUT_LIMITS.cliCommands)).text });
  if (files.length === 0) throw usageError(`${folder} has no file whose name ends in .cfg, .conf or .txt`);
  return files;
}

/** The proposed profile is written beside the report. */
export async function writeReport(session: Session, plan: string, file: string): Promise<void> {
  const report = await session.api.call("GET /v1/plans/:plan/walk-report", { params: { plan } });
  await writeTextFile(file, `${JSON.stringify(report, undefined, 1)}\n`, "replace");
  for (const line of ["", ...walkLines(report), "", `Wrote ${file}. ${SHARING_NOTE}`]) session.remark(line);
  if (report.proposal === undefined) return;
  const profile = `${file.replace(/\.json$/iu, "")}-profile.yaml`;
  await writeTextFile(profile, report.proposal.yaml, "replace");
  session.remark(`Wrote ${profile}. Copy it to profiles/ in the data directory, restart the server, and run:`);
  session.remark(
    `  tenure device set ${report.device} --profile ${report.proposal.name} && tenure import ${report.device}`,
  );
}

/** Only one export at a time writes to a repository. */
import { rm, writeFile } from "node:fs/promises";
import { errorMessage } from "../../../runtime/error-message.ts";
import { identifyProcess } from "../../../runtime/process-identity.ts";
import { exportError } from "./export-files.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";
import { readOptionalText } from "../../text-file.ts";

/**
 * Creates the lock file, which the caller deletes. One that names no running process is that of a killed export, whose
 * Git commands may have left `gitLocks`. Those are deleted only then: otherwise they belong to somebody else.
 */
export async function lockExport(file: string, gitLocks: readonly string[]): Promise<void> {
  const holder = await readOptionalText(file, INPUT_LIMITS.export);
  if (holder !== undefined) {
    const pid = Number(holder.split(" ")[0]);
    if (holder === holderText(pid))
      throw exportError(`another export is writing to this repository (process ${String(pid)})`, "wait until it ends");
    // The own lock goes last, in case this process is killed too.
    for (const each of [...gitLocks, file]) await rm(each, { force: true });
  }
  await writeFile(file, holderText(process.pid) ?? "", { flag: "wx" }).catch((error: unknown) => {
    throw exportError(`cannot lock the repository: ${errorMessage(error)}`);
  });
}

function holderText(pid: number): string | undefined {
  const identity = pid > 0 ? identifyProcess(pid) : undefined;
  return identity && `${String(pid)} ${identity.started}\n`;
}

/** Reads the procedures of a directory, each with the last commit that changed it. */
import { realpath } from "node:fs/promises";
import type { CiProcedure } from "../../../contract/api/ci/requests.ts";
import { CliError } from "../../cli-error.ts";
import type { TextFile } from "../../text-file.ts";
import { type Clone, inClone, refuseOtherFiles } from "./git-checkout.ts";

export async function checkoutProcedures(clone: Clone, id: string, found: readonly TextFile[]): Promise<CiProcedure[]> {
  const procedures: CiProcedure[] = [];
  for (const { name } of found) procedures.push(await checkoutProcedure(clone, id, name));
  return procedures;
}

async function checkoutProcedure(clone: Clone, id: string, name: string): Promise<CiProcedure> {
  const { readProcedureFiles } = await import("../plans/procedure-files.ts");
  const read = await readProcedureFiles(name).catch(namingMissingFiles(name));
  const local = [read.file, ...read.files].map((each) => each.name);
  await refuseOtherFiles(clone, id, local);
  const committed = async <File extends TextFile>(file: File): Promise<File> => ({
    ...file,
    name: inClone(clone.root, await realpath(file.name)),
  });
  const file = await committed(read.file);
  const files = await Promise.all(read.files.map(committed));
  const names = [file, ...files].map((each) => each.name);
  return { file, files, changedBy: await clone.git("log", "-1", "--format=%H", id, "--", ...names) };
}

/** A job reports only the message of its problem. */
function namingMissingFiles(name: string): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof CliError)) throw error;
    const problems = error.body.diagnostics?.map(({ message }) => message) ?? [error.message];
    throw new CliError({ code: "procedure-file", message: `procedure ${name}: ${problems.join("; ")}` });
  };
}

/** A put skips the directories `procedures`. As a service, the file of a step would make a drain permanent. */
import { realpath } from "node:fs/promises";
import { dirname, relative, resolve, sep } from "node:path";
import { formatDiagnostic } from "../../../model/diagnostic.ts";
import { grouped } from "../../../model/grouped.ts";
import { CliError } from "../../cli-error.ts";
import type { TextFile } from "../../text-file.ts";
import { type GitUser, isInClone, openClone } from "../ci/git-checkout.ts";

/** A POSIX expression, so that Git can search for it too. */
const KIND = `kind["']? *: *["']?procedure([^A-Za-z0-9_-]|$)`;

const isProcedure = ({ text }: TextFile): boolean => new RegExp(KIND, "mu").test(text);

/**
 * The files below `root` that a put skips. A directory of that name that has never had a procedure holds services.
 * Error: `procedure-file`, if a procedure was deleted and the files of its steps are left, or if that is unknown.
 */
export async function filesOfProcedures<File extends TextFile>(
  session: GitUser,
  root: string,
  files: readonly File[],
): Promise<readonly File[]> {
  const skipped: File[] = [];
  for (const [directory, own] of grouped(files, ({ name }) => proceduresDirectory(root, name) ?? "")) {
    if (directory === "") continue;
    if (own.some(isProcedure)) skipped.push(...own);
    else if (await hadProcedure(session, directory))
      throw refusal(
        `the procedure in ${directory} was deleted, but ${own[0]?.name ?? ""} is left and would be put as a service`,
        "delete the file too, or move it to another directory",
      );
  }
  return skipped;
}

/** The outermost directory `procedures` below `root` that contains the file. */
function proceduresDirectory(root: string, file: string): string | undefined {
  const steps = relative(root, dirname(file)).split(sep);
  const depth = steps.indexOf("procedures");
  return depth < 0 ? undefined : resolve(root, ...steps.slice(0, depth + 1));
}

/** False outside a Git clone. */
async function hadProcedure(session: GitUser, directory: string): Promise<boolean> {
  if (!(await isInClone(session, directory))) return false;
  const unknown = (reason: string, remedy: string): CliError =>
    refusal(
      `cannot tell whether ${directory} holds services or the files of a deleted procedure: ${reason}`,
      `${remedy}; or, if they are services, rename the directory`,
    );
  const found = await searchHistory(session, directory).catch((error: unknown) => {
    throw error instanceof CliError ? unknown(error.message, error.body.remedy ?? "make git log work there") : error;
  });
  if (found === "shallow")
    throw unknown("the clone is shallow", "run git fetch --unshallow, or set fetch-depth: 0 or GIT_DEPTH: 0 in CI");
  return found === "procedure";
}

async function searchHistory(session: GitUser, directory: string): Promise<"procedure" | "none" | "shallow"> {
  const { git, paths } = await openClone(session, [directory]);
  // Before the first commit, git log fails.
  if ((await git("rev-list", "-1", "--all")) === "") return "none";
  const commit = await git("log", "-1", "--format=%H", "--no-textconv", "--text", `-G${KIND}`, "--", ...paths);
  if (commit !== "") return "procedure";
  return (await git("rev-parse", "--is-shallow-repository")) === "true" ? "shallow" : "none";
}

/** The procedures among the skipped files. Error: `procedure-file`, unless the put of the others is safe. */
export async function proceduresAmong(
  skipped: readonly TextFile[],
  submitted: readonly TextFile[],
): Promise<readonly TextFile[]> {
  const procedures = skipped.filter(isProcedure);
  if (procedures.length === 0) return [];
  const paths = new Set(await Promise.all(submitted.map(({ name }) => realpath(name).catch(() => name))));
  for (const procedure of procedures) await refuseSubmittedSteps(procedure, paths);
  return procedures;
}

async function refuseSubmittedSteps({ name, text }: TextFile, submitted: ReadonlySet<string>): Promise<void> {
  const { procedureFiles, readProcedure } = await import("../../../services/procedures/read-procedure.ts");
  const document = readProcedure(name, text);
  if (document.kind === "error") {
    const lines = document.diagnostics.map((each) => formatDiagnostic(each));
    throw refusal([`procedure ${name} is invalid, so the files of its steps are unknown`, ...lines].join("\n"));
  }
  for (const { path } of procedureFiles(document.value)) {
    const file = await realpath(resolve(dirname(name), path)).catch(() => undefined);
    if (file !== undefined && submitted.has(file))
      throw refusal(
        `${path} is the file of a step of ${name}, and would also be put as a service`,
        "move it into the directory procedures",
      );
  }
}

function refusal(message: string, remedy?: string): CliError {
  return new CliError({ code: "procedure-file", message, remedy });
}

/** `tenure init`: writes the files of a repository that do not exist yet. */
import { lstatSync } from "node:fs";
import { mkdir, readdir } from "node:fs/promises";
import { join, posix } from "node:path";
import { type Command, InvalidArgumentError } from "commander";
import { errorMessage } from "../../../runtime/error-message.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { gitRunner } from "../ci/git-checkout.ts";
import { type CliRun, addCommand, choice, option } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import { writeNewFiles } from "../services/write-new-files.ts";
import type { Session } from "../session.ts";
import {
  EDITOR_SETTINGS,
  type Forge,
  WORKFLOW_PATHS,
  editorSettings,
  exampleFiles,
  settingsFiles,
  workflowFiles,
} from "./starter-files.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";
import { readOptionalText } from "../../text-file.ts";

interface InitOptions {
  readonly forge?: Forge;
  readonly directory: string;
  readonly branch?: string;
}

interface InitResult {
  readonly directory: string;
  readonly written: readonly string[];
  readonly kept: readonly string[];
  readonly notes: readonly string[];
}

export function addInit(program: Command, cli: CliRun): void {
  addCommand<InitOptions>(program, cli, {
    usage: "init [dir]",
    summary:
      "Create a Git repository with an example inventory, a compliance rule and editor settings. Overwrites nothing, and needs no server.",
    examples: ["tenure init --forge github", "tenure init backbone --forge gitlab --branch production"],
    options: [
      choice("--forge <forge>", "also write the CI workflow for this forge", Object.keys(WORKFLOW_PATHS)),
      option("--directory <path>", "directory of the services in the repository")
        .argParser(plainPath)
        .default("network"),
      option("--branch <name>", "the protected branch (default: the repository's, or main)").argParser(plainPath),
    ],
    run: async ({ session, args, options }) => {
      const result = await init(session, args[0] ?? ".", options);
      session.result(result, () => initText(result));
      return ExitCode.ok;
    },
  });
}

/** These names are written into YAML and shell commands without quotes. */
const PLAIN_PATH = /^(?!(?:true|false|null|yes|no|on|off)$)[a-z][\w-]*(?:[./]\w[\w-]*)*$/iu;

function plainPath(text: string): string {
  const path = text.replace(/^\.\/|\/$/gu, "");
  if (PLAIN_PATH.test(path)) return path;
  throw new InvalidArgumentError("Expected a name that starts with a letter and has only letters, digits and . _ - /");
}

async function init(session: Session, folder: string, options: InitOptions): Promise<InitResult> {
  await mkdir(folder, { recursive: true }).catch((error: unknown) => {
    throw new CliError({ code: "unwritable", message: `cannot create directory ${folder}: ${errorMessage(error)}` });
  });
  const git = (...args: string[]): Promise<string> => gitRunner(session)(folder, args);
  const prefix = await git("rev-parse", "--show-prefix").catch(() => undefined);
  const branch = options.branch ?? (prefix === undefined ? "main" : await defaultBranch(git));
  const { forge, directory } = options;
  const inRepository = posix.join(prefix ?? "", directory);
  const unusable = forge && [branch, inRepository].find((name) => !PLAIN_PATH.test(name));
  if (unusable !== undefined) throw usageError(`cannot write "${unusable}" into a workflow; leave out --forge`);

  // The next put would apply an example that was added to existing services.
  const hasServices = (await readdir(join(folder, directory)).catch(() => [])).length > 0;
  const workflows = forge === undefined ? [] : workflowFiles(forge, inRepository, branch);
  const [workflow] = workflows;
  const files = [...(hasServices ? [] : await exampleFiles(directory)), ...settingsFiles(directory), ...workflows];
  const kept = files.filter(({ path }) => exists(join(folder, path)));
  const missing = files.filter((file) => !kept.includes(file));
  await writeNewFiles(folder, missing);

  const notes: string[] = [];
  if (prefix === undefined)
    await git("init", `--initial-branch=${branch}`).catch((error: unknown) =>
      notes.push(`No Git repository was created: ${errorMessage(error)}`),
    );
  if (hasServices) notes.push(`${directory}/ has files, so it got no examples.`);
  const settings = (await readOptionalText(join(folder, EDITOR_SETTINGS), INPUT_LIMITS.settings)) ?? "";
  if (!settings.includes(`${directory}/**/*.yaml`))
    notes.push(`${EDITOR_SETTINGS} needs this setting: ${JSON.stringify(editorSettings(directory)).slice(1, -1)}`);
  const hasWorkflow = Object.values(WORKFLOW_PATHS).some((path) => exists(join(folder, path)));
  if (!hasWorkflow) notes.push("For pull requests, repeat this with --forge github, gitlab or gitea.");
  else if (workflow && kept.includes(workflow))
    notes.push(`If ${workflow.path} lacks Tenure's jobs, run this in an empty directory and copy them.`);
  else if (workflow && inRepository !== directory)
    notes.push(`Move ${workflows.map(({ path }) => path).join(" and ")} to the root of the Git repository.`);
  return { directory: folder, written: missing.map(({ path }) => path), kept: kept.map(({ path }) => path), notes };
}

/** A broken link exists too. */
function exists(path: string): boolean {
  try {
    return Boolean(lstatSync(path));
  } catch {
    return false;
  }
}

/** The remote's default branch, else a usual name that exists, else the current branch. */
async function defaultBranch(git: (...args: string[]) => Promise<string>): Promise<string> {
  const format = "--format=%(if)%(symref)%(then)%(symref:lstrip=3)%(else)%(refname:lstrip=2)%(end)";
  for (const ref of ["remotes/origin/HEAD", "heads/main", "heads/master"]) {
    const name = await git("for-each-ref", "--count=1", format, `refs/${ref}`);
    if (name !== "") return name;
  }
  return (await git("branch", "--show-current")) || "main";
}

function initText({ directory, written, kept, notes }: InitResult): string {
  const list = (title: string, paths: readonly string[]): readonly string[] => {
    const shown = new Set(paths.map((path) => path.replace(/(\/(?:schemas|tests)\/).*|\.gitkeep$/u, "$1")));
    return paths.length === 0 ? [] : [title, ...[...shown].map((path) => `  ${path}`)];
  };
  return [
    ...list(directory === "." ? "Created:" : `Created in ${directory}:`, written),
    ...list("Already there, not changed:", kept),
    ...notes,
    ...(written.includes("README.md") ? ["README.md has the next steps."] : []),
  ].join("\n");
}

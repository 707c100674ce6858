/** The `tenure` command: parses a command line and returns its exit code. */
import { Command, CommanderError } from "commander";
import { packageVersion } from "../../runtime/package-version.ts";
import { ExitCode } from "./exit-code.ts";
import { type RawTerminal, escapedTerminal, processTerminal } from "./output/terminal.ts";
import type { CliRun } from "./command.ts";
import { addEverydaySummaries, addGroups } from "./command-groups.ts";

/** The hidden command that completion scripts call. */
const COMPLETE = "__complete";

const SHORT_HELP_END = `
All commands and exit codes: tenure --help --all
Options and examples:        tenure COMMAND --help`;

const FULL_HELP_END = `
Results go to standard output, everything else to standard error.
Exit codes: 0 ok, 1 refused or failed, 2 usage, 3 drift found, 4 stale, 5 waiting (ci apply).`;

/**
 * Runs one command line, `argv` without the program's own name, and returns its exit code. Never rejects for a wrong
 * command line: it says what is wrong on standard error and returns 2. Help and version go to standard output.
 */
export async function runCli(argv: readonly string[], raw: RawTerminal = processTerminal()): Promise<number> {
  const terminal = escapedTerminal(raw);
  let code: number = ExitCode.ok;
  const json = argv.includes("--json");
  const cli: CliRun = {
    terminal,
    finish: (ended) => {
      code = ended;
    },
  };
  const program = new Command("tenure")
    .description("Keep a network's configuration as desired state, and change it through approved plans.")
    .showHelpAfterError("(add --help for usage)")
    .exitOverride()
    .configureOutput({
      writeOut: (text) => terminal.out(text),
      writeErr: (text) => {
        if (!json) terminal.err(text);
      },
    });
  // Commander would take the `--version` of these commands for the program's own.
  if (!/^(?:show|definition show|device restore) /u.test(`${argv.join(" ")} `)) program.version(packageVersion());
  const word = firstWord(argv);
  if (word === undefined && argv[0] !== COMPLETE && !argv.includes("--all"))
    addEverydaySummaries(program.addHelpText("after", SHORT_HELP_END));
  else await addGroups(program.addHelpText("after", FULL_HELP_END), cli, word);
  if (argv[0] === COMPLETE) {
    await (await import("./system/completion.ts")).complete(program, argv.slice(1), terminal);
    return ExitCode.ok;
  }
  try {
    if (argv.length === 0) program.help({ error: true });
    // Commander's own help command takes only one word.
    const isNestedHelp = argv[0] === "help" && argv.length > 2 && !argv.some((each) => each.startsWith("-"));
    await program.parseAsync(isNestedHelp ? [...argv.slice(1), "--help"] : [...argv], { from: "user" });
    return code;
  } catch (error) {
    // Commander reports help and version as errors too, with its own exit code 0.
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode === 0) return ExitCode.ok;
    if (json) terminal.err(`${JSON.stringify({ code: "usage", message: error.message.replace(/^error: /, "") })}\n`);
    return ExitCode.usage;
  }
}

/** `tenure help WORD` is about that word. */
function firstWord(argv: readonly string[]): string | undefined {
  return argv.find((each) => !each.startsWith("-") && each !== "help" && each !== COMPLETE);
}

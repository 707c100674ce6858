/** Shell completion. The scripts call `tenure __complete WORDS..`, so they never go out of date. */
import type { Command } from "commander";
import { usageError } from "../../cli-error.ts";
import { ExitCode } from "../exit-code.ts";
import { createSession } from "../session.ts";
import type { Terminal } from "../output/terminal.ts";
import { type CliRun, addCommand, argument } from "../command.ts";

const SCRIPTS = new Map(
  Object.entries({
    bash: `_tenure() {
  COMPREPLY=($("$1" __complete "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null))
}
complete -o default -F _tenure tenure`,
    zsh: `_tenure() {
  local -a found
  found=($("$words[1]" __complete "\${(@)words[2,CURRENT]}" 2>/dev/null))
  compadd -a found || _files
}
compdef _tenure tenure`,
    fish: `function __tenure_complete
  set -l words (commandline -opc)
  set -l current (commandline -ct)
  $words[1] __complete $words[2..] "$current" 2>/dev/null | string match -e ''; or __fish_complete_path "$current"
end
complete -c tenure -f -a '(__tenure_complete)'`,
  }),
);

export function addCompletion(program: Command, cli: CliRun): void {
  addCommand(program, cli, {
    usage: "completion <shell>",
    summary: "Print a completion script for bash, zsh or fish.",
    examples: ['eval "$(tenure completion bash)"', "tenure completion fish | source"],
    run: ({ session, args }) => {
      const script = SCRIPTS.get(argument(args, 0));
      if (script === undefined) throw usageError("the shell must be bash, zsh or fish");
      session.result({ script }, () => script);
      return Promise.resolve(ExitCode.ok);
    },
  });
}

/** The last word is the one being typed. Only words that are safe for a shell without quotes are offered. */
export async function complete(program: Command, words: readonly string[], terminal: Terminal): Promise<void> {
  const typed = words.at(-1) ?? "";
  const found = await candidates(program, words[0] === "help" && words.length > 1 ? words.slice(1) : words, (kind) =>
    namesOf(kind, terminal),
  );
  for (const word of found) if (word.startsWith(typed) && /^[\w.@+-]+$/u.test(word)) terminal.out(`${word}\n`);
}

async function candidates(
  command: Command,
  words: readonly string[],
  names: (kind: string) => Promise<readonly string[]>,
): Promise<readonly string[]> {
  const before = words.slice(0, -1);
  const child = command.commands.find((each) => each.name() === before[0]);
  if (child !== undefined) return candidates(child, words.slice(1), names);
  const valued = new Map(command.options.filter(({ required }) => required).map((each) => [each.long, each]));
  const option = valued.get(before.at(-1));
  if (option !== undefined) return option.argChoices ?? names(option.name());
  if (words.at(-1)?.startsWith("-")) return [...command.options.flatMap(({ long }) => long ?? []), "--help"];
  const position = before.filter((word, index) => !word.startsWith("-") && !valued.has(before[index - 1])).length;
  const commands = position === 0 ? command.commands.map((each) => each.name()) : [];
  return [...commands, ...(await names(argumentKind(command, position)))];
}

/** `<name>` is of the kind that its command group manages. */
function argumentKind({ registeredArguments: all, parent }: Command, position: number): string {
  const name = (all[position] ?? all.find(({ variadic }) => variadic))?.name().replace(/s$/u, "") ?? "";
  if (name !== "name") return name;
  return parent?.parent ? parent.name() : "device";
}

const LISTED = ["device", "plan", "service", "definition", "user"] as const;

async function namesOf(kind: string, terminal: Terminal): Promise<readonly string[]> {
  if (kind === "shell") return [...SCRIPTS.keys()];
  const { api } = createSession(terminal, "json");
  if (kind === "change") {
    const plans = await api.call("GET /v1/plans", { query: { state: "waiting" } }).catch(() => []);
    return plans.map(({ plan }) => plan);
  }
  const listed = LISTED.find((each) => each === kind);
  if (listed === undefined) return [];
  const rows = await api.call(`GET /v1/${listed}s`).catch(() => []);
  return rows.map((row) => ("plan" in row ? row.plan : row.name));
}

import { Command, InvalidArgumentError, Option } from "commander";
import { usageError } from "../cli-error.ts";
import { reportFailure } from "./command-failure.ts";
import type { ExitCode } from "./exit-code.ts";
import { type Session, createSession, reportTimeDoubt } from "./session.ts";
import type { OutputForm, Terminal } from "./output/terminal.ts";
import { DURATION_FORM, parseDuration } from "../../model/duration.ts";
import { withZone } from "./output/zone.ts";

/** The running command line. `finish` receives the command's exit code. */
export interface CliRun {
  readonly terminal: Terminal;
  finish(code: ExitCode): void;
}

export interface CommandCall<Options> {
  readonly session: Session;
  readonly args: readonly string[];
  readonly options: Options;
}

export interface CommandSpec<Options> {
  /** Name and arguments in commander's notation: `show <device> [path]`. */
  readonly usage: string;
  readonly summary: string;
  /** Whole command lines. */
  readonly examples: readonly string[];
  readonly options?: readonly Option[];
  /** Accepts more arguments than `usage` has, and reduces them to those. */
  readonly join?: (args: readonly string[], options: Options) => readonly string[];
  /** For a command that logs in to devices: their names or selectors, or none for all. It adds `--trace`. */
  readonly traces?: (args: readonly string[], options: Options) => readonly string[];
  readonly run: (call: CommandCall<Options>) => Promise<ExitCode>;
}

/** In the order of help, which shows the common options before them. */
const OPTION_GROUPS = [
  "Output",
  "List order",
  "Health check",
  "Rollout",
  "Repair",
  "Override",
  "SSH",
  "TLS",
  "YANG",
  "Session",
] as const;

export function optionGroup(name: (typeof OPTION_GROUPS)[number], options: readonly Option[]): readonly Option[] {
  return options.map((each) => each.helpGroup(`${name} options:`));
}

/** Adds a command with `--json`, examples and structured errors. */
export function addCommand<Options extends object>(parent: Command, cli: CliRun, spec: CommandSpec<Options>): void {
  const command = parent
    .command(spec.usage)
    .description(spec.summary)
    .allowExcessArguments(spec.join !== undefined);
  const tracing =
    spec.traces === undefined
      ? []
      : [option("--trace <file>", "write the device sessions to this file, without secrets")];
  const flags = [...(spec.options ?? []), ...tracing, option("--json", "print the result as one JSON object")];
  const rank = ({ helpGroupHeading }: Option): number =>
    OPTION_GROUPS.findIndex((name) => helpGroupHeading === `${name} options:`);
  for (const each of flags.sort((a, b) => rank(a) - rank(b))) command.addOption(each);
  command.configureOutput({
    outputError: (text, write) => {
      write(text.includes("too many arguments") ? `${text}try: quotes around a path or text with spaces\n` : text);
    },
  });
  command.addHelpText("after", `\nExamples:\n${spec.examples.map((line) => `  ${line}\n`).join("")}`);
  command.action(async () => {
    const options = command.opts<Options & { readonly json?: true; readonly apply?: true; readonly trace?: string }>();
    const form: OutputForm = options.json === true ? "json" : "text";
    const session = createSession(cli.terminal, form);
    try {
      // Checked before the command creates a plan.
      if (options.apply === true && cli.terminal.ask === undefined)
        throw usageError("--apply needs a terminal. In a script, run: tenure approve PLAN --digest SHA256");
      const args = spec.join?.(command.args, options) ?? command.args;
      const run = (): Promise<ExitCode> => spec.run({ session, args, options });
      const traced = async (file: string): Promise<ExitCode> => {
        const { withTrace } = await import("./trace-option.ts");
        return withTrace(session, { file, devices: spec.traces?.(args, options) ?? [] }, run);
      };
      const { trace } = options;
      cli.finish(await withZone(session.zone, trace === undefined ? run : () => traced(trace)));
      reportTimeDoubt(session);
    } catch (error) {
      session.progress.clear();
      if (form === "text") reportTimeDoubt(session);
      cli.finish(reportFailure(session, error));
    }
  });
}

/** For `traces`. */
export const firstArgument = (args: readonly string[]): readonly string[] => args.slice(0, 1);
export const allArguments = (args: readonly string[]): readonly string[] => args;

/** An argument that commander has already validated. */
export function argument(args: readonly string[], index: number): string {
  const value = args[index];
  if (value === undefined) throw usageError(`argument ${index + 1} is missing`);
  return value;
}

export function option(flags: string, description: string): Option {
  return new Option(flags, description);
}

export function choice(flags: string, description: string, choices: readonly string[]): Option {
  return new Option(flags, description).choices(choices);
}

/** A repeatable option; values keep their order. */
export function repeated(flags: string, description: string): Option {
  return new Option(flags, description).argParser<readonly string[]>(
    (value, previous: readonly string[] | undefined) => [...(previous ?? []), value],
  );
}

export const noWait = (): Option => new Option("--no-wait", "print the id and return without waiting");

export const atRevision = (timed = "desired state"): readonly Option[] => [
  new Option("--revision <n>", "read desired state at this revision").argParser(revisionNumber).conflicts("at"),
  new Option("--at <time>", `read ${timed} at this time, e.g. '2030-01-31 14:00', 'mon 06:00' or -2h`),
];

export interface AtRevisionOptions {
  readonly revision?: number;
  readonly at?: string;
}

function revisionNumber(text: string): number {
  if (!/^[0-9]+$/.test(text)) throw new InvalidArgumentError("Expected a revision number.");
  return Number(text);
}

export function duration(text: string): string {
  if (parseDuration(text) === undefined) throw new InvalidArgumentError(`Expected ${DURATION_FORM}.`);
  return text;
}

/** Requires `NAME..` or `--all`, so that the selection is never empty by accident. */
export function deviceSelection(
  args: readonly string[],
  all: true | undefined,
): { readonly devices?: readonly string[] } {
  if (all === true && args.length > 0) throw usageError("give either device names or --all");
  if (all !== true && args.length === 0) throw usageError("name the devices, or give --all");
  return all === true ? {} : { devices: args };
}

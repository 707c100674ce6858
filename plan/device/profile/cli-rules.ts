/** Profile fields of the CLI provider: the syntax of the configuration, and the commands of a session. */
import { z } from "zod";
import { type DialectSource, readDialect } from "../../../codec/cli/dialect.ts";
import { OPAQUE, type Pattern, idOf, needsChild } from "../../../codec/cli/pattern.ts";
import { isRegExp } from "../../../codec/cli/grammar/word-types.ts";
import { CliTextError, MAX_DEPTH } from "../../../codec/cli/split-lines.ts";
import type { DeviceQuirks } from "../device-quirks.ts";
import { cliAccess } from "./cli-access.ts";
import { cliPing, cliReadOnly } from "./cli-exec.ts";
import { cliExtraReads } from "./cli-extra-reads.ts";
import { cliHiddenState } from "./cli-hidden-state.ts";
import { cliPolicy } from "./cli-policy.ts";
import { cliRoles } from "./cli-roles.ts";
import { cliPortTickets } from "./cli-port-tickets.ts";
import { type TableRule, cliPrefixes, cliTables, statusRule } from "./cli-tables.ts";
import type { TableName } from "../../state/tables.ts";

const regExp = z.string().min(1).refine(isRegExp, "expected a regular expression");
const regExps = z.array(regExp).exactOptional();
const command = z.string().regex(/^[ -~]+$/, "expected one line of ASCII text");

const secretLine = z.union([
  regExp.transform((line) => ({ line })),
  z.strictObject({ line: regExp, within: regExp.exactOptional().describe("Only below a line that matches it.") }),
]);
export const question = { asks: regExp, answer: z.string().regex(/^\w*$/) };

const guard = z.strictObject({
  command,
  refuse: regExp,
  accept: regExp.exactOptional(),
  problem: z.string(),
  remedy: z.string().exactOptional(),
  unlessShow: regExp.exactOptional().describe("The values of show that print everything although the guard fails."),
});
export type ReadGuard = Readonly<z.output<typeof guard>>;

const patterns = z.union([z.string().transform((text) => [text]), z.array(z.string())]);

const sessionCommand = command.exactOptional();
const sessionCommands = z.strictObject({
  enter: sessionCommand.describe("Enters configuration mode."),
  leave: sessionCommand.describe("Leaves configuration mode from any depth."),
  exit: sessionCommand.describe("Leaves a mode that a line without a pattern has opened."),
  exec: sessionCommand.describe("Runs the operational {command} in configuration mode."),
  commit: sessionCommand.describe("Puts the lines into effect. Without it, they act at once."),
  discard: sessionCommand.describe("Drops uncommitted lines."),
  pending: sessionCommand.describe("Prints the whole configuration with the uncommitted lines."),
  probe: sessionCommand.describe("Shows whether the device has a rollback timer."),
  timed: sessionCommand.describe("Starts the rollback timer."),
  timers: sessionCommand.describe("Shows the running timers."),
  timersJson: sessionCommand.describe("Shows them as JSON. If it is refused, timers is used."),
  confirm: sessionCommand.describe("Stops the timer and keeps the change."),
  cancel: sessionCommand.describe("Rolls the change back."),
});

export const cliRules = z.object({
  dialect: z
    .strictObject({
      patterns: patterns.exactOptional().describe("Line patterns, nested by indentation."),
      ignore: regExps.describe("Lines that are not configuration."),
      keep: regExps.describe("Lines that are configuration although ignore matches them."),
      blocks: z
        .array(z.strictObject({ start: regExp, end: command.exactOptional(), until: regExp.exactOptional() }))
        .exactOptional()
        .describe(
          "Text blocks, up to the row end or a row that matches until. Otherwise a delimiter follows the start.",
        ),
      brackets: z
        .array(z.strictObject({ start: regExp, end: command }))
        .exactOptional()
        .describe("Blocks that end with a line of their own. Indentation then has no meaning."),
      sections: regExp.exactOptional().describe("Lines that start a block whose lines are not indented."),
      separator: z
        .string()
        .regex(/^[!-~]*$/, "expected one word, or none")
        .exactOptional()
        .describe("A row that ends all blocks. It is printed after each top-level block in place of !."),
      closingLine: command.exactOptional().describe("Ends a file, and is not configuration. Default: shell.end."),
      continuation: command.exactOptional().describe("At the end of a row, it joins the next row to the line."),
      depth: z.int().min(1).max(MAX_DEPTH).exactOptional().describe("Levels of lines without a pattern. Default: 8."),
      broadSecrets: z
        .boolean()
        .exactOptional()
        .describe(
          "Hide whatever may be a secret in a line without a pattern. A profile that writes does not inherit it.",
        ),
      secretLines: z
        .array(secretLine)
        .exactOptional()
        .describe("Lines without a pattern that are secret from the first group on, or else from the second word."),
      opaqueSecrets: regExps.describe(
        "Lines without a pattern whose secret differs in each read, and is not compared.",
      ),
      refused: regExps.describe("Text that no command may contain."),
      omitted: regExps.describe("Words that a command may have, and that the device does not print."),
      secretCommands: z
        .array(z.strictObject({ line: regExp, send: command }))
        .exactOptional()
        .describe("In a line with a secret, the match of line is sent as send, in which $1 is the first group."),
      negation: z
        .string()
        .regex(/^[a-z]+$/, "expected one word")
        .exactOptional()
        .describe("The word that negates a line. Default: no."),
      reset: z
        .string()
        .regex(/^[a-z]+$/, "expected one word")
        .exactOptional()
        .describe("The word that returns a line to its default, such as default."),
      indent: z.int().min(1).max(8).exactOptional().describe("Spaces for each level of printed text."),
      complete: z.boolean().exactOptional().describe("The patterns cover every line that the device prints."),
      ordered: z.boolean().exactOptional().describe("The order of unmatched top-level lines counts."),
      patternOrder: z
        .boolean()
        .exactOptional()
        .describe("The order of the patterns overrides the author's. Default: true."),
      policy: cliPolicy,
      roles: cliRoles.exactOptional().describe("The roles by which commands are ordered to keep management access."),
      hiddenState: cliHiddenState,
      reads: cliExtraReads,
    })
    .exactOptional()
    .describe("The configuration syntax of a CLI device."),
  shell: z
    .strictObject({
      prompt: regExp.exactOptional().describe("Any prompt, as a whole line."),
      mode: regExp.exactOptional().describe("Its first group is the mode in a prompt."),
      commands: sessionCommands.exactOptional().describe("The fixed commands of a write."),
      terminal: z
        .boolean()
        .exactOptional()
        .describe("False: run each command in an SSH exec channel. Only for reading."),
      enable: z.boolean().exactOptional().describe("Send enable at a prompt that ends with >."),
      setup: z.array(command).exactOptional().describe("Commands that turn paging off."),
      noise: regExps.describe("Rows that the terminal prints before the output of any command. No parser sees them."),
      version: command.exactOptional().describe("The command whose output announces is matched against."),
      show: command.exactOptional().describe("Prints the running configuration."),
      header: regExp.exactOptional().describe("A row that every configuration has, and no refusal."),
      end: command.exactOptional().describe("Its last line. Without one, two reads must be equal."),
      failures: regExps.describe("Lines that make a read fail."),
      daemons: command.exactOptional().describe("Lists the daemons that contribute to the configuration."),
      guards: z
        .array(guard)
        .exactOptional()
        .describe("A read fails if a line of the command's output matches refuse, or none matches accept."),
      changeGuards: z
        .array(z.strictObject({ line: regExp, when: regExp, command, refuse: regExp, problem: z.string() }))
        .exactOptional()
        .describe(
          "On a device with the line when, a change of line is refused if the command's output matches refuse.",
        ),
      write: z
        .enum(["terminal", "eos-session", "ios-archive", "none"])
        .exactOptional()
        .describe("How changes are made. Default: none."),
      netconfProfile: z.string().exactOptional().describe("The profile that the refusal of a write suggests."),
      untested: z.boolean().exactOptional().describe("The first write needs a passed device test."),
      portTickets: cliPortTickets,
      errors: regExps.describe("Output with which the device refuses a configuration command."),
      busy: regExps.describe("Errors that may pass in a moment. A configuration line is sent up to three more times."),
      warnings: regExps.describe("Harmless output of a configuration command. The write continues without a read."),
      fillsBlocks: z
        .boolean()
        .exactOptional()
        .describe("The device adds lines of its own to a new block. Default: true."),
      questions: z
        .array(z.strictObject({ ...question, after: regExp.exactOptional() }))
        .exactOptional()
        .describe("Questions that commands ask. With after, only a command that matches it gets the answer."),
      loginQuestions: z.array(z.strictObject(question)).exactOptional().describe("Questions before the first prompt."),
      save: z.strictObject({ command, success: regExp }).exactOptional().describe("Saves the configuration."),
      interfaces: statusRule.exactOptional().describe("Prints the status of interfaces."),
      bgp: statusRule.exactOptional().describe("Prints the status of BGP sessions."),
      tables: cliTables,
      prefixes: cliPrefixes.exactOptional().describe("Lists the routes and BGP prefixes that the tables count."),
      readOnly: cliReadOnly,
      ping: cliPing.exactOptional().describe("Pings from the device, for tenure exec and the ping check."),
      access: cliAccess.exactOptional().describe("Finds the lines that carry Tenure's session."),
    })
    .exactOptional()
    .describe("The commands of a CLI session."),
  roles: cliRoles.exactOptional().describe("What the lines of a CLI device mean for traffic and management access."),
});

export type CliRules = Readonly<z.output<typeof cliRules>>;
export type ShellRules = NonNullable<CliRules["shell"]>;

/** Interfaces and BGP sessions are read as health checks read them, without the follow-ups for prefix counts. */
export function tableRules(rules: ShellRules, name: TableName): readonly TableRule[] {
  if (name !== "interfaces" && name !== "bgp") return rules.tables?.[name] ?? [];
  const rule = rules[name];
  if (rule === undefined) return [];
  return [name === "bgp" ? { ...rule, followUps: [] } : rule];
}

export function isWritable(shell: ShellRules | undefined): boolean {
  return (shell?.write ?? "none") !== "none";
}

/** Lists extend those of the base, except `setup` and `blocks`. */
export function extendedCliRules(base: CliRules, own: CliRules): CliRules {
  const merged = <Fields extends Record<string, unknown>>(a: Fields | undefined, b: Fields): Fields => {
    const lists = Object.entries(b).flatMap(([name, list]) => {
      const earlier: unknown = a?.[name];
      return Array.isArray(earlier) && name !== "setup" && name !== "blocks"
        ? [[name, earlier.concat(list)] as const]
        : [];
    });
    return { ...a, ...b, ...Object.fromEntries(lists) };
  };
  const commands = own.shell?.commands && { commands: merged(base.shell?.commands, own.shell.commands) };
  // A line with a guessed secret cannot be written.
  const guesses = own.dialect?.broadSecrets ?? (isWritable(own.shell) ? false : base.dialect?.broadSecrets);
  const roles = own.dialect?.roles && { roles: merged(base.dialect?.roles, own.dialect.roles) };
  const { broadSecrets: _, ...inherited } = { ...merged(base.dialect, own.dialect ?? {}), ...roles };
  const closingLine = own.dialect?.closingLine ?? closingLineOf(inherited, own.shell?.end);
  const dialect = { ...inherited, ...(closingLine !== undefined && { closingLine }) };
  return {
    ...((own.dialect ?? base.dialect) && { dialect: { ...dialect, ...(guesses === true && { broadSecrets: true }) } }),
    ...(own.roles && { roles: merged(base.roles, own.roles) }),
    ...(own.shell && { shell: { ...merged(base.shell, own.shell), ...commands } }),
  };
}

/** The last line of a read is no configuration. It needs no rule if it ends a bracket, or is ignored already. */
function closingLineOf({ ignore = [], brackets = [] }: DialectSource, end: string | undefined): string | undefined {
  if (end === undefined || brackets.some((each) => each.end === end)) return undefined;
  return ignore.some((each) => new RegExp(each, "u").test(end)) ? undefined : end;
}

export function patternProblem(dialect: DialectSource): string | undefined {
  try {
    readDialect(dialect);
    return undefined;
  } catch (error) {
    if (!(error instanceof CliTextError)) throw error;
    return `pattern line ${String(error.line)}: ${error.message}`;
  }
}

const OPAQUE_RULE = { leaf: idOf(OPAQUE), returned: "opaque" } as const;

/** Adds what the patterns say about the device's behaviour. */
export function withPatternQuirks(quirks: DeviceQuirks, dialect: DialectSource | undefined): DeviceQuirks {
  if (dialect === undefined) return quirks;
  const below = ({ children }: Pattern, above: string): readonly (readonly [string, Pattern])[] =>
    [...children.values()].flatMap((each) => {
      const path = `${above}/${idOf(each.name)}`;
      return [[path, each] as const, ...below(each, path)];
    });
  const all = below(readDialect(dialect).root, "");
  const plus = (listed: readonly string[], test: (pattern: Pattern) => boolean): readonly string[] => [
    ...new Set([...listed, ...all.flatMap(([path, pattern]) => (test(pattern) ? path : []))]),
  ];
  return {
    ...quirks,
    secrets: [...(dialect.opaqueSecrets === undefined ? [] : [OPAQUE_RULE]), ...quirks.secrets],
    prunedWhenEmpty: plus(quirks.prunedWhenEmpty, needsChild),
    sessionReset: plus(quirks.sessionReset, ({ has }) => has.resets !== undefined),
    undeletable: plus(quirks.undeletable, ({ has, kind }) => kind === "leaf" && has.permanent !== undefined),
  };
}

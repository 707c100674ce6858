/** Reads the running configuration, and refuses any read that may lack a part of it. */
import { type Dialect, dialectOf } from "../../codec/cli/dialect.ts";
import { hasMatch } from "../../codec/cli/extra-reads.ts";
import { treeOfLines } from "../../codec/cli/read-lines.ts";
import { type Line, located, splitLines } from "../../codec/cli/split-lines.ts";
import { hiddenStart, isOpaque } from "../../codec/cli/secret-rules.ts";
import { type Result, formatDiagnostic } from "../../model/diagnostic.ts";
import type { Schema } from "../../model/schema.ts";
import type { ReadGuard, ShellRules } from "../../plan/device/profile/cli-rules.ts";
import { ProviderError } from "../error.ts";
import { type ConfigRead, type RawRead, digestOfParts, withReplyDigest } from "../read.ts";
import { deviceText } from "../transport/device-text.ts";
import { withExtraLines } from "./read-extra.ts";
import { type Shell, matchesAny, refusedSetup, rowsOf, samePrompt } from "./shell.ts";

export function requireDialect({ target }: Shell, schema: Schema): Dialect {
  const dialect = dialectOf(schema);
  if (dialect !== undefined) return dialect;
  const message = `the recorded modules of ${target} are not those of a CLI device`;
  throw new ProviderError({ code: "CapabilityMissing", message, remedy: "run tenure device set, then import it" });
}

/** `facts` are the profile's patterns for the release and the last editor, which are mostly in ignored lines. */
export async function readRunning(
  shell: Shell,
  rules: ShellRules,
  schema: Schema,
  facts: readonly string[] = [],
): Promise<RawRead> {
  const dialect = requireDialect(shell, schema);
  const { lines: running, output: remarks } = await readLines(shell, rules, dialect);
  const readAgain = async (): Promise<string> => steadyText(dialect, (await readLines(shell, rules, dialect)).lines);
  if (rules.end === undefined && steadyText(dialect, running) !== (await readAgain()))
    throw incomplete(
      shell,
      "two reads in a row differ",
      "repeat the command; add lines that always change to dialect.ignore",
    );
  requireDaemons(shell, dialect.daemons, await runningDaemons(shell, rules));
  const lines = await withExtraLines(shell, dialect, running);
  const stated = facts.map((pattern) => new RegExp(pattern, "mu").exec(remarks)?.[0] ?? "");
  const digest = digestOfParts([textOf(lines), ...stated]);
  return { digest, parse: () => withReplyDigest({ ...configRead(shell, schema, lines), remarks, lines }, digest) };
}

/** Without the guards, which refuse a router whose daemon is down. */
export async function readPartly(shell: Shell, rules: ShellRules, schema: Schema): Promise<ConfigRead> {
  const dialect = requireDialect(shell, schema);
  const { lines } = await readLines(shell, rules, dialect);
  const running = await runningDaemons(shell, { ...rules, guards: [] });
  const stopped = dialect.daemons.filter((each) => !running.includes(each));
  if (stopped.length === 0) return (await readRunning(shell, rules, schema)).parse();
  return { ...configRead(shell, schema, await withExtraLines(shell, dialect, lines)), stopped };
}

/** A read in configuration mode, between two commands of a write. */
export async function readInMode(shell: Shell, show: string, prompt: string, schema: Schema): Promise<ConfigRead> {
  const dialect = requireDialect(shell, schema);
  const { lines: running } = await readLines(shell, { ...shell.rules, show }, dialect, prompt);
  return configRead(shell, schema, await withExtraLines(shell, dialect, running, prompt));
}

function configRead(shell: Shell, schema: Schema, lines: readonly Line[]): ConfigRead {
  const tree = located("reply", () => treeOfLines(schema, requireDialect(shell, schema), lines));
  return { datastore: "running", defaultsMode: "explicit", basicMode: "explicit", tree: parsed(shell, tree) };
}

/** Without the secrets that differ in each read. */
function steadyText(dialect: Dialect, lines: readonly Line[]): string {
  return textOf(lines, (text) => (isOpaque(dialect.secrets, text) ? withoutSecret(dialect, text) : text));
}

function textOf(lines: readonly Line[], shown = (text: string): string => text): string {
  return lines
    .map(({ text, body = "", children }) => `${shown(text)}\0${body}\0${textOf(children, shown)}\x01`)
    .join("");
}

function withoutSecret({ secrets }: Dialect, text: string): string {
  return text.slice(0, hiddenStart(secrets, text));
}

async function readLines(
  shell: Shell,
  { show = "", header, end, failures = [] }: ShellRules,
  dialect: Dialect,
  prompt = shell.prompt,
): Promise<{ readonly lines: readonly Line[]; readonly output: string }> {
  const hasEnd = (text: string): boolean => end === undefined || text.trimEnd().endsWith(`\n${end}`);
  let split = located("reply", (): readonly Line[] => []);
  const output = await shell.run(show, {
    timeout: "read",
    until: (line) => samePrompt(line, prompt),
    isWhole: (text) => (split = located("reply", () => splitLines(text, dialect))).kind === "ok" && hasEnd(text),
  });
  const lines = parsed(shell, split);
  const tests = failures.map((each) => new RegExp(each, "u"));
  const failure = firstFailure(lines, tests) ?? (end === undefined ? shortRefusal(output) : undefined);
  if (failure !== undefined)
    throw incomplete(shell, `"${show}" printed: ${deviceText(withoutSecret(dialect, failure))}`);
  if (header !== undefined && !new RegExp(header, "mu").test(output))
    throw incomplete(shell, `"${show}" printed no row that matches shell.header (${header})`);
  if (!hasEnd(output)) throw incomplete(shell, `its last line is not "${end ?? ""}"`);
  if (end === undefined && lines.length < 2) throw incomplete(shell, `"${show}" printed no configuration`);
  return { lines, output };
}

const REFUSAL_WORDS =
  /\b(?:denied|permission|not (?:allowed|permitted|authori[sz]ed)|unauthori[sz]ed|insufficient|unrecogni[sz]ed|unknown|invalid|error|fail(?:ed|ure)?)\b/iu;
const MAX_REFUSAL_ROWS = 4;

/** No profile knows the words of every refusal, but a configuration is longer than one. */
function shortRefusal(output: string): string | undefined {
  const rows = rowsOf(output);
  return rows.length > MAX_REFUSAL_ROWS ? undefined : rows.find((row) => REFUSAL_WORDS.test(row));
}

/** A message of the device is a top-level line, or indented below one. */
function firstFailure(lines: readonly Line[], tests: readonly RegExp[]): string | undefined {
  const isFailure = ({ text }: Line): boolean => tests.some((test) => test.test(text));
  for (const line of lines) {
    const failure = isFailure(line) ? line : line.children.find(isFailure);
    if (failure !== undefined) return failure.text;
  }
  return undefined;
}

function parsed<T>(shell: Shell, result: Result<T>): T {
  if (result.kind === "ok") return result.value;
  throw incomplete(shell, result.diagnostics.map(formatDiagnostic).join("; "));
}

/** Sorted. Runs the guards too. */
export async function runningDaemons(shell: Shell, rules: ShellRules): Promise<readonly string[]> {
  const { daemons, guards = [], show = "" } = rules;
  for (const guard of guards) {
    const failure = guardFailure(shell, guard, await shell.run(guard.command));
    if (failure === undefined) continue;
    if (!hasMatch(guard.unlessShow, [show])) throw failure;
    shell.isRestricted = true;
  }
  if (daemons === undefined) return [];
  const output = await shell.run(daemons);
  const refusal = probeRefusal(shell, { command: daemons }, output);
  if (refusal !== undefined) throw refusal;
  return [...(output.match(/\S+/gu) ?? [])].sort();
}

function guardFailure(shell: Shell, guard: ReadGuard, output: string): ProviderError | undefined {
  const { refuse, problem, remedy = "correct that on the device" } = guard;
  const row = rowsOf(output).find((each) => matchesAny([refuse], each));
  if (row === undefined) return probeRefusal(shell, guard, output);
  return incomplete(shell, `${problem}: ${deviceText(row)}`, remedy);
}

/** A refused command proves nothing. With `accept`, neither does any answer but that one. */
function probeRefusal(
  shell: Shell,
  { command, accept }: Pick<ReadGuard, "command" | "accept">,
  output: string,
): ProviderError | undefined {
  const has = (patterns?: readonly string[]): boolean => rowsOf(output).some((row) => matchesAny(patterns, row));
  if (accept === undefined ? !has(shell.rules.failures) : has([accept])) return undefined;
  return incomplete(shell, `"${command}" printed: ${deviceText(output) || "nothing"}`);
}

/** A new daemon is refused too: its lines would be imported, and its next stop would go unnoticed. */
function requireDaemons(shell: Shell, recorded: readonly string[], running: readonly string[]): void {
  const stopped = recorded.filter((each) => !running.includes(each));
  const started = running.filter((each) => !recorded.includes(each));
  const remedy = "run tenure device set, then tenure import";
  if (stopped.length > 0)
    throw incomplete(
      shell,
      `not running: ${deviceText(stopped.join(", "))}`,
      `start it; if it is off for good, ${remedy}`,
    );
  if (started.length > 0) throw incomplete(shell, `new daemon: ${deviceText(started.join(", "))}`, remedy);
}

function incomplete(
  shell: Shell,
  why: string,
  remedy = "repeat the command; check the user's rights and the device's profile",
): ProviderError {
  return new ProviderError({
    code: "ProtocolError",
    message: [`the configuration of ${shell.target} was not read whole: ${why}`, ...refusedSetup(shell)].join("; "),
    remedy,
  });
}

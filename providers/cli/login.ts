/** The dialogue before the first read: the first prompt, `enable`, and the commands that set up the terminal. */
import { isWritable } from "../../plan/device/profile/cli-rules.ts";
import type { ConnectRequest } from "../capability.ts";
import { EnableRefusedError, ProviderError } from "../error.ts";
import { deviceText } from "../transport/device-text.ts";
import { type Expectation, LOGIN, type Shell, matchesAny, rowsOf, samePrompt } from "./shell.ts";

type Credentials = ConnectRequest["credentials"];

const MAX_ROUNDS = 10;
/** A question ends otherwise, or offers its answers in brackets. */
const LIKELY_PROMPT = /^.{0,200}[#>$%]$/u;

/** Waits for the first prompt, and returns the text before it. An unknown prompt is learned if an empty line repeats it. */
export async function awaitLogin(shell: Shell): Promise<string> {
  const answerTo = (line: string): string | undefined =>
    shell.rules.loginQuestions?.find(({ asks }) => matchesAny([asks], line))?.answer;
  const isKnown = (line: string): boolean => shell.isPrompt(line) || answerTo(line) !== undefined;
  // A write depends on the modes in the profile's prompt.
  const untilSilent = (line: string): boolean => !isWritable(shell.rules) && LIKELY_PROMPT.test(line);
  const expectation: Expectation = { shown: LOGIN, echo: "", until: isKnown, untilSilent };
  let { prompt, output: greeting } = await shell.send(undefined, expectation);
  for (let round = 0; !shell.isPrompt(prompt); round += 1) {
    if (round === MAX_ROUNDS) throw noSteadyPrompt(shell, prompt);
    const answer = answerTo(prompt);
    const repeats = (line: string): boolean => answer === undefined && samePrompt(line, prompt);
    const next = await shell.send(answer ?? "", { ...expectation, until: (line) => isKnown(line) || repeats(line) });
    if (repeats(next.prompt)) shell.learnPrompt(prompt);
    prompt = next.prompt;
    greeting += next.output;
  }
  shell.prompt = prompt;
  return greeting;
}

function noSteadyPrompt({ target }: Shell, line: string): ProviderError {
  return new ProviderError({
    code: "ProtocolError",
    message: `${target} showed no steady prompt after the login; its last line was "${deviceText(line)}"`,
    remedy: "set shell.prompt in the profile",
  });
}

/** A login banner may imitate a prompt, so the one that follows the echo of a command decides again. */
export async function prepare(shell: Shell, { credentials }: Pick<ConnectRequest, "credentials">): Promise<void> {
  const { setup = [], version } = shell.rules;
  const enablesFirst = needsEnable(shell, credentials);
  if (enablesFirst) await enable(shell, credentials);
  await setUp(shell, setup);
  if (setup.length === 0 && version !== undefined && shell.rules.terminal !== false) await shell.runAndLearn(version);
  if (enablesFirst || !needsEnable(shell, credentials)) return;
  await enable(shell, credentials);
  await setUp(shell, [...shell.refusedSetup.keys()]);
}

/** A read-only account may be denied these commands. Its pager is answered instead. */
async function setUp(shell: Shell, commands: readonly string[]): Promise<void> {
  for (const command of commands) {
    const refusal = refusalOf(shell, await shell.runAndLearn(command));
    if (refusal === undefined) shell.refusedSetup.delete(command);
    else shell.refusedSetup.set(command, refusal);
  }
}

/** The row with which the device refuses a command. */
export function refusalOf({ rules: { errors = [], failures = [] } }: Shell, output: string): string | undefined {
  const rows = rowsOf(output).filter((row) => matchesAny([...errors, ...failures], row));
  const row = rows.find((each) => each !== "^") ?? rows[0];
  return row && deviceText(row);
}

/** In `<r1>`, the bracket is no privilege level. */
function needsEnable({ prompt, rules }: Shell, credentials: Credentials): boolean {
  return prompt.endsWith(">") && (rules.enable ?? (credentials.enable !== undefined && !prompt.includes("<")));
}

/** A log message may follow on the same line. */
function asksPassword(line: string): boolean {
  return /password:$|^password: .*%\w+-\d-\w+:/iu.test(line);
}

function asksUser(line: string): boolean {
  return /^(?:user ?name|login):$/iu.test(line);
}

async function enable(shell: Shell, { username, enable: password, enableGate }: Credentials): Promise<void> {
  const until = (line: string): boolean => asksPassword(line) || asksUser(line) || shell.isPrompt(line);
  const isTypable = (text: string | undefined): text is string => text !== undefined && !/\p{Cc}/u.test(text);
  // An abandoned password prompt may count as a failure too.
  await enableGate?.enter();
  await shell.runAndLearn("enable", { until });
  const hasAsked = !shell.isPrompt(shell.prompt);
  if (asksUser(shell.prompt) && isTypable(username))
    await shell.runAndLearn(username, { until, echo: "", shown: "enable" });
  if (asksPassword(shell.prompt) && isTypable(password))
    await shell.runAndLearn(password, { until, echo: "", shown: "enable", secrets: [password] });
  if (shell.prompt.endsWith("#")) {
    enableGate?.accepted();
    return;
  }
  // One set of credentials may also serve platforms without this command.
  if (!hasAsked && shell.rules.enable === undefined) return;
  throw new EnableRefusedError({
    code: "AuthenticationFailed",
    message: `${shell.target} ${password === undefined ? "needs an enable password" : "refused the enable password"}`,
    remedy: "set enable in the credentials, or PREFIX_ENABLE for env:PREFIX",
  });
}

/** How a platform starts and ends a change, with or without a rollback timer. */
import { ProviderError, type ProviderErrorCode } from "../../error.ts";
import { deviceText } from "../../transport/device-text.ts";
import type { ConfirmedCommit, RollbackTimer } from "../../write.ts";
import { type Shell, matchesAny, rowsOf } from "../shell.ts";
import { filled, sessionCommands } from "./session-commands.ts";

export interface Mechanism {
  /** Lines have no effect before `finish`. */
  readonly isAtomic: boolean;
  /** Throws while any rollback timer runs: it would undo a change, and a save would keep an unconfirmed one. */
  readonly requireIdle: () => Promise<void>;
  /** Returns the top configuration mode. */
  readonly begin: (timer: RollbackTimer | undefined) => Promise<string>;
  readonly finish: (timer: RollbackTimer | undefined) => Promise<void>;
  /** Leaves configuration mode after a refusal. */
  readonly abandon: () => Promise<unknown>;
  /** Prints, in configuration mode, the configuration with the lines sent so far. */
  readonly show: string | undefined;
  /** The probe for a rollback timer has failed, so every write will be refused. */
  readonly warning?: string | undefined;
  readonly confirmedCommit?: ConfirmedCommit;
}

/** Lines act at once, or with the profile's commit command. */
export function terminal(shell: Shell): Mechanism {
  const commands = sessionCommands("terminal", shell.rules);
  const { commit, discard, pending, exec } = commands;
  const outside = shell.modeOf(shell.prompt);
  const run = (command: string): Promise<string> => shell.runAndLearn(command, { timeout: "commit" });
  const leaveAfter = async (command: string | undefined): Promise<void> => {
    if (command !== undefined) await run(command);
    if (command === undefined || shell.modeOf(shell.prompt) !== outside) await run(commands.leave);
  };
  return {
    isAtomic: commit !== undefined,
    requireIdle: () => Promise.resolve(),
    begin: () => enter(shell, commands.enter),
    async finish() {
      if (commit === undefined) return leaveAfter(undefined);
      const output = await run(commit);
      const isRefused = hasKnownError(shell, output);
      if (shell.modeOf(shell.prompt) !== outside) await leaveAfter(isRefused ? discard : undefined);
      if (isRefused) throw refusal(shell, commit, output);
    },
    abandon: () => leaveAfter(discard),
    show: commit === undefined ? filled(exec, { command: shell.rules.show ?? "" }) : pending,
  };
}

/** Returns the mode. The output must contain `expected`. */
export async function enter(shell: Shell, command: string, expected = ""): Promise<string> {
  const { output, prompt } = await shell.send(command, { until: shell.isPrompt, timeout: "commit" });
  const mode = shell.modeOf(prompt);
  const hasEntered = mode !== shell.modeOf(shell.prompt);
  if (hasEntered && output.includes(expected)) return mode;
  if (hasEntered) await shell.runAndLearn(sessionCommands("terminal", shell.rules).leave);
  const answer = output.trim() || `the prompt ${prompt}; check shell.mode in the profile`;
  throw refusal(shell, command, answer, /\block/iu.test(output) ? "LockDenied" : "DeviceRejected");
}

export function hasKnownError(shell: Shell, output: string): boolean {
  const { errors, warnings } = shell.rules;
  const isError = (row: string): boolean => matchesAny(errors, row) && !matchesAny(warnings, row);
  return hasBusyError(shell, output) || rowsOf(output).some(isError);
}

export function hasBusyError({ rules }: Shell, output: string): boolean {
  return rowsOf(output).some((row) => matchesAny(rules.busy, row));
}

/** The row that points at the wrong word means nothing in a message of one line. */
export function withoutCaret(output: string): string {
  return output.replace(/^\s*\^\s*$/mu, "");
}

export function refusal(
  { target }: Shell,
  command: string,
  output: string,
  code: ProviderErrorCode = "DeviceRejected",
): ProviderError {
  const message = deviceText(withoutCaret(output));
  return new ProviderError({
    code,
    message: `${target} answered "${deviceText(command)}" with: ${message || "no output"}`,
    reports: [{ type: "application", tag: "operation-failed", severity: "error", message, info: [] }],
  });
}

export function timerRuns({ target }: Shell, whose: string): ProviderError {
  return new ProviderError({
    code: "FailedPrecondition",
    message: `${target} has an unconfirmed change with a rollback timer (${deviceText(whose)})`,
    remedy: "wait for the timer, or confirm or revert that change on the device",
  });
}

/** How a platform starts and ends a change, with or without a rollback timer. */
import { ProviderError, type ProviderErrorCode } from "../../error.ts";
import { deviceText } from "../../transport/device-text.ts";
import type { Change, ConfirmedCommit, RollbackTimer } from "../../write.ts";
import type { Shell } from "../shell.ts";

export interface Mechanism {
  /** Lines have no effect before `finish`. */
  readonly isAtomic: boolean;
  /** Throws while any rollback timer runs: it would undo a change, and a save would keep an unconfirmed one. */
  readonly requireIdle: () => Promise<void>;
  /** Returns the top configuration mode. */
  readonly begin: (change: Change, timer: RollbackTimer | undefined) => Promise<string>;
  readonly finish: (timer: RollbackTimer | undefined) => Promise<void>;
  /** Leaves configuration mode after a refusal. */
  readonly abandon: () => Promise<unknown>;
  readonly confirmedCommit?: ConfirmedCommit;
}

/** Lines act at once. */
export function terminal(shell: Shell): Mechanism {
  const end = async (): Promise<void> => {
    await shell.runAndLearn("end", { timeout: "commit" });
  };
  return {
    isAtomic: false,
    requireIdle: () => Promise.resolve(),
    begin: () => enter(shell, "configure terminal"),
    finish: end,
    abandon: end,
  };
}

/** Empty outside configuration mode. A supervisor's number, as in `r1(s1)#`, is no mode. */
export function modeOf(prompt: string): string {
  return /\((?!s\d\))([^()]+)\)#$/u.exec(prompt)?.[1] ?? "";
}

/** The output must contain `expected`. */
export async function enter(shell: Shell, command: string, expected = ""): Promise<string> {
  const { output, prompt } = await shell.send(command, { until: shell.isPrompt, timeout: "commit" });
  const hasEntered = modeOf(prompt).startsWith("conf");
  if (hasEntered && output.includes(expected)) return modeOf(prompt);
  if (hasEntered) await shell.runAndLearn("end");
  throw refusal(shell, command, output, /\block/iu.test(output) ? "LockDenied" : "DeviceRejected");
}

export function refusal(
  { target }: Shell,
  command: string,
  output: string,
  code: ProviderErrorCode = "DeviceRejected",
): ProviderError {
  const message = deviceText(output.replace(/^\s*\^$/mu, ""));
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

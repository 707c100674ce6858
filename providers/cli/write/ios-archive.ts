/** IOS with `archive`: lines act at once, under `revert timer`. A timer has no id, so its start time, length and user serve as one. */
import { ProviderError } from "../../error.ts";
import type { PendingCommitReply } from "../../write.ts";
import { type Shell, rowsOf } from "../shell.ts";
import { type Mechanism, enter, refusal, terminal, timerRuns } from "./mechanism.ts";
import { filled, sessionCommands } from "./session-commands.ts";

const NO_ARCHIVE = /Archive feature not enabled|Archive path not configured/iu;
const START = "Time configured";
const MAX_MINUTES = 120;
/** As in `22:50:48 UTC Sat Feb 21 2009`. */
const START_TIME = /(?<time>\d\d:\d\d:\d\d)\S* \S+ \w+ (?<date>\w+ +\d+ \d{4})/u;
/** Time zones differ by a multiple of 15 minutes, and by at most 26 hours. */
const ZONE_STEP_MS = 15 * 60_000;
const MAX_ZONE_SHIFT_MS = 26 * 3_600_000;

export async function iosArchive(shell: Shell): Promise<Mechanism> {
  const direct = terminal(shell);
  const commands = sessionCommands("ios-archive", shell.rules);
  const archive = await shell.run(commands.probe);
  if (NO_ARCHIVE.test(archive)) return direct;
  const failure = archive.includes("next archive file")
    ? undefined
    : failedProbe(refusal(shell, commands.probe, archive));
  let started: string | undefined;
  return {
    ...direct,
    warning: failure?.message,
    async requireIdle() {
      if (failure !== undefined) throw failure;
      const pending = await pendingTimer(shell);
      if (pending !== undefined) throw timerRuns(shell, pending);
    },
    async begin(timer) {
      if (timer === undefined) return direct.begin(timer);
      const command = filled(commands.timed, { minutes: String(minutesOf(timer.seconds)) });
      const mode = await enter(shell, command, "Backing up current running config");
      const show = filled(commands.exec, { command: commands.timers });
      started = await pendingTimer(shell, show).catch(async (error: unknown) => {
        // No later session could tell that this timer is ours.
        await direct.abandon();
        await shell.run(commands.cancel, { timeout: "commit" });
        throw error;
      });
      if (started === undefined) {
        await direct.abandon();
        throw refusal(shell, command, "no timer was started");
      }
      await timer.onStart?.(started);
      return mode;
    },
    confirmedCommit: {
      persistent: true,
      confirm: (id) => settle(shell, started ?? id, commands.confirm),
      cancel: (id) => settle(shell, started ?? id, commands.cancel),
    },
  };
}

function failedProbe({ message }: ProviderError): ProviderError {
  return new ProviderError({
    code: "ProtocolError",
    message: `cannot tell whether the device has a rollback timer: ${message}`,
    remedy:
      "authorize this command for the user; if the release has no archive, set shell.write to terminal in the profile",
  });
}

/** Rounded down: after the confirm window, Tenure takes a change that is still there to be permanent. */
function minutesOf(seconds: number): number {
  if (seconds >= 60) return Math.min(Math.floor(seconds / 60), MAX_MINUTES);
  const remedy = "set confirmWindow, or --timer of a device test, to at least 60 seconds";
  throw new ProviderError({
    code: "InvalidArgument",
    message: "the rollback timer of IOS counts whole minutes",
    remedy,
  });
}

async function settle(shell: Shell, own: string | undefined, command: string): Promise<PendingCommitReply> {
  const pending = await pendingTimer(shell);
  if (pending === undefined) return { kind: "not-pending", message: "no rollback timer is running" };
  if (!isSameTimer(pending, own)) throw timerRuns(shell, `not known to be that of this plan: ${pending}`);
  const output = await shell.runAndLearn(command, { timeout: "commit" });
  if (isSameTimer(await pendingTimer(shell), own)) throw refusal(shell, command, output);
  return { kind: "done", warnings: [] };
}

/** The start is printed in the present time zone, which the change or summer time may have altered. */
function isSameTimer(shown: string | undefined, own: string | undefined): boolean {
  if (shown === undefined || own === undefined) return false;
  if (shown === own) return true;
  const shift = Math.abs(startOf(shown) - startOf(own));
  const isShifted = shift % ZONE_STEP_MS === 0 && shift <= MAX_ZONE_SHIFT_MS;
  return isShifted && shown.replace(START_TIME, "") === own.replace(START_TIME, "");
}

/** NaN for an unknown form. */
function startOf(timer: string): number {
  const { time, date } = START_TIME.exec(timer)?.groups ?? {};
  return time === undefined || date === undefined ? NaN : Date.parse(`${date} ${time} UTC`);
}

/** Any other answer leaves the state unknown, like no answer. */
async function pendingTimer(
  shell: Shell,
  command = sessionCommands("ios-archive", shell.rules).timers,
): Promise<string | undefined> {
  const output = await shell.run(command, { until: shell.isPrompt });
  if (output.includes("No Rollback Confirmed Change pending")) return undefined;
  const facts = rowsOf(output).filter((row) => [START, "Timer value", "User"].some((label) => row.startsWith(label)));
  if (!facts.some((row) => row.startsWith(START))) throw refusal(shell, command, output, "Unreachable");
  return facts.join("; ");
}

/** The write primitives of a CLI device. */
import { allowedUndo } from "../../../plan/apply/cli/allowed-undo.ts";
import { type Command, commandsBetween } from "../../../plan/cli/commands.ts";
import { firstDifference } from "../../../plan/cli/listed-commands.ts";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import type { ShellRules } from "../../../plan/device/profile/cli-rules.ts";
import { replyTimeouts } from "../../../plan/device/profile/write-rules.ts";
import { revealOperations } from "../../../plan/render/reveal.ts";
import { ProviderError, isProviderError } from "../../error.ts";
import { deviceError } from "../../transport/device-error.ts";
import { formatSeconds } from "../../transport/limits.ts";
import {
  type Change,
  type DeviceWriter,
  type RollbackTimer,
  type Saving,
  type WriteReply,
  otherCommandsError,
} from "../../write.ts";
import { requireDialect } from "../read-running.ts";
import { type Shell, matchesAny } from "../shell.ts";
import { CommandSender } from "./command-sender.ts";
import { eosSession } from "./eos-session.ts";
import { iosArchive } from "./ios-archive.ts";
import { type Mechanism, refusal, terminal } from "./mechanism.ts";
import { typeCommand } from "./type-command.ts";

const MECHANISMS = { terminal, "eos-session": eosSession, "ios-archive": iosArchive };

/** Undefined: the profile is read-only. */
export async function mechanismOf(shell: Shell, { write = "none" }: ShellRules): Promise<Mechanism | undefined> {
  return write === "none" ? undefined : MECHANISMS[write](shell);
}

interface Session {
  readonly shell: Shell;
  readonly profile: DeviceProfile;
  readonly mechanism: Mechanism;
}

export function cliWriter(shell: Shell, profile: DeviceProfile, mechanism: Mechanism): DeviceWriter {
  const session = { shell, profile, mechanism };
  const { confirmedCommit, isAtomic } = mechanism;
  return {
    check: (change) => {
      requireTime(shell, change, commandsOf(shell, change));
      return mechanism.requireIdle();
    },
    commit: (change, timer) => commit(session, change, timer),
    typeCommand: (typed) => typeCommand(shell, mechanism, typed),
    sequence: isAtomic ? undefined : "ordered",
    ...(confirmedCommit && { confirmedCommit }),
    isTimerUnknown: mechanism.warning !== undefined,
    saving: savingOf(session),
  };
}

function commandsOf(
  shell: Shell,
  { base: { tree }, operations, reveal, commands: listed, written, undo }: Change,
): readonly Command[] {
  const dialect = requireDialect(shell, tree.schema);
  const target = applyOperations(tree, revealOperations(operations, { reveal }));
  if (undo !== undefined) return allowedUndo(dialect, tree, target, undo);
  const rendered = commandsBetween(dialect, tree, target, { written, writesSetup: true });
  if (rendered.kind === "error")
    throw new ProviderError({ code: "UnsupportedField", message: rendered.diagnostics[0]?.message ?? "" });
  if (listed !== undefined) requireListed(listed, rendered.value.commands);
  return rendered.value.commands;
}

/** Commands also depend on lines that the plan does not change. Only the plan's line is quoted: the other may hold a secret. */
function requireListed(listed: readonly string[], commands: readonly Command[]): void {
  const at = firstDifference(listed, commands);
  if (at === undefined) return;
  const line = listed[at]?.trim();
  const place = line === undefined ? "after the last line" : `at line ${String(at + 1)} (${JSON.stringify(line)})`;
  throw otherCommandsError(`the change now needs other commands than were approved, first ${place} of the plan's list`);
}

/** Half of the session's time is kept for the verification and an undo. An undo itself gets as far as it can. */
function requireTime(shell: Shell, { undo }: Change, { length }: readonly Command[], timerMs = Infinity): void {
  const availableMs = Math.min(shell.timeLeftMs / 2, timerMs);
  const neededMs = length * shell.roundTripMs;
  if (undo !== undefined || neededMs <= availableMs) return;
  throw new ProviderError({
    code: "LimitExceeded",
    message: `${String(length)} commands for ${shell.target} need at least ${formatSeconds(neededMs)}, and a write has ${formatSeconds(availableMs)}. Nothing was sent`,
    remedy: "split the change, or raise confirmWindow and timeouts.commit",
  });
}

type Phase = "begin" | "lines" | "finish";

async function commit(session: Session, change: Change, timer?: RollbackTimer): Promise<WriteReply> {
  const { shell, profile, mechanism } = session;
  const commands = commandsOf(shell, change);
  // A line that arrived after the timer would stay. The device may have rounded the timer down.
  const timerMs = timer === undefined || mechanism.isAtomic ? undefined : (timer.seconds * 1000) / 2;
  requireTime(shell, change, commands, timerMs);
  const deadline = timerMs === undefined ? undefined : performance.now() + timerMs;
  const leaseMs = replyTimeouts(profile).commitMs / 2;
  const sender = new CommandSender({ shell, mechanism, change, commands, leaseMs, deadline });
  let phase: Phase = "begin";
  try {
    const mode = await mechanism.begin(timer);
    phase = "lines";
    await sender.sendAll(mode);
    if (mechanism.isAtomic) await sender.reserve(commands.length);
    phase = "finish";
    await mechanism.finish(timer);
  } catch (error) {
    if (!isProviderError(error)) throw error;
    const failure = await abandon(session, error, phase);
    await change.onProgress?.(mechanism.isAtomic ? { ...sender.progress, accepted: 0 } : sender.progress);
    throw failure;
  }
  await change.onProgress?.(sender.progress);
  const report = { type: "application", tag: "warning", severity: "warning", info: [] } as const;
  return { warnings: Array.from(sender.notices, (message) => ({ ...report, message })) };
}

/** Returns the error of the write. */
async function abandon({ profile, mechanism }: Session, error: ProviderError, phase: Phase): Promise<ProviderError> {
  const { message, reports, details, remedy, code } = error;
  const isAnswered = code !== "Unreachable" && code !== "Cancelled";
  if (isAnswered && phase === "lines") await mechanism.abandon().catch(() => undefined);
  // Even a line that printed an error may have taken effect.
  const isUnchanged = isAnswered && (phase === "begin" || (phase === "lines" && mechanism.isAtomic));
  return deviceError(
    { message, reports, details, ...(isUnchanged ? { code, remedy } : { code: "OutcomeUnknown" }) },
    profile.errors,
  );
}

function savingOf({ shell, profile, mechanism }: Session): Saving {
  const rule = profile.shell?.save;
  if (profile.save === "by-commit") return { method: "by-commit" };
  if (rule === undefined || profile.save === "none" || profile.save === "not-needed") return { method: "none" };
  return {
    method: "copy-config",
    async save() {
      await mechanism.requireIdle();
      const output = await shell.run(rule.command, { timeout: "commit" });
      if (!matchesAny([rule.success], output) || /^%|can't|error|failed/imu.test(output))
        throw refusal(shell, rule.command, output);
      return { warnings: [] };
    },
  };
}

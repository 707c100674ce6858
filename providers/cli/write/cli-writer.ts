/** The write primitives of a CLI device. */
import { segmentKey } from "../../../model/path.ts";
import { type Command, commandsBetween } from "../../../plan/cli/commands.ts";
import { firstDifference } from "../../../plan/cli/listed-commands.ts";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import type { ShellRules } from "../../../plan/device/profile/cli-rules.ts";
import { replyTimeouts } from "../../../plan/device/profile/write-rules.ts";
import { type Operation, operationPath } from "../../../plan/operation.ts";
import { revealNode } from "../../../plan/render/reveal.ts";
import { ProviderError, isProviderError } from "../../error.ts";
import { deviceError } from "../../transport/device-error.ts";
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
import { eosSession } from "./eos-session.ts";
import { iosArchive } from "./ios-archive.ts";
import { type Mechanism, refusal, terminal } from "./mechanism.ts";
import { sendCommand } from "./send-command.ts";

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
      commandsOf(shell, change);
      return mechanism.requireIdle();
    },
    commit: (change, timer) => commit(session, change, timer),
    sequence: isAtomic ? undefined : "ordered",
    ...(confirmedCommit && { confirmedCommit }),
    saving: savingOf(session),
  };
}

function commandsOf(
  shell: Shell,
  { base: { tree }, operations, reveal, commands: listed, written }: Change,
): readonly Command[] {
  const revealed = operations.map((each) =>
    "after" in each ? ({ ...each, after: revealNode(each.after, each.path, { reveal }) } as Operation) : each,
  );
  const rendered = commandsBetween(requireDialect(shell, tree.schema), tree, applyOperations(tree, revealed), {
    written,
  });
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

async function commit(
  { shell, profile, mechanism }: Session,
  change: Change,
  timer?: RollbackTimer,
): Promise<WriteReply> {
  const commands = commandsOf(shell, change);
  // Recovery relies on it: no line is sent later than this.
  const deadline = performance.now() + replyTimeouts(profile).commitMs;
  const warnings: string[] = [];
  const reached = new Set<string>();
  let phase = "begin" as "begin" | "lines" | "finish";
  try {
    const modes = [await mechanism.begin(change, timer)];
    phase = "lines";
    for (const command of commands) {
      if (performance.now() > deadline) throw tooSlow(shell);
      reached.add(command.top);
      warnings.push(...(await sendCommand(shell, profile.shell ?? {}, command, modes)));
    }
    phase = "finish";
    await mechanism.finish(timer);
  } catch (error) {
    if (!isProviderError(error)) throw error;
    const isAnswered = error.code !== "Unreachable" && error.code !== "Cancelled";
    if (isAnswered && phase === "lines") await mechanism.abandon().catch(() => undefined);
    // Even a line that printed an error may have taken effect.
    const isUnchanged = isAnswered && (phase === "begin" || (phase === "lines" && mechanism.isAtomic));
    reportReached(change, reached);
    const { message, reports, details, remedy, code } = error;
    throw deviceError(
      { message, reports, details, ...(isUnchanged ? { code, remedy } : { code: "OutcomeUnknown" }) },
      profile.errors,
    );
  }
  return {
    warnings: warnings.map((message) => ({
      type: "application",
      tag: "warning",
      severity: "warning",
      message,
      info: [],
    })),
  };
}

/** A line may erase others of its top-level block, so all operations in a block that was entered may have had an effect. */
function reportReached({ operations, onAnswer }: Change, reached: ReadonlySet<string>): void {
  for (const operation of operations)
    if (operation.path.slice(0, 1).some((top) => reached.has(segmentKey(top))))
      onAnswer?.({ path: operationPath(operation), answer: "failed" });
}

function tooSlow(shell: Shell): ProviderError {
  const message = `the commands for ${shell.target} took longer than timeouts.commit; raise it, or split the change`;
  return new ProviderError({ code: "LimitExceeded", message, reports: refusal(shell, "", message).reports });
}

function savingOf({ shell, profile, mechanism }: Session): Saving {
  const rule = profile.shell?.save;
  if (rule === undefined || profile.save === "none") return { method: "none" };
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

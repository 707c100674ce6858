/** The output of a read-only command or a ping, for `tenure exec` and the ping check. */
import { answerOf, refusalIn } from "../../analysis/exec/answer.ts";
import { type PingTarget, pingCommand, repliesIn } from "../../analysis/exec/ping.ts";
import type { PingResult } from "../../analysis/health/check-read.ts";
import type { CliRules } from "../../plan/device/profile/cli-rules.ts";
import { type DeviceConnection, canReadOutput, capabilityMissing } from "../../providers/capability.ts";
import { ShowCommandError } from "../../providers/read-state.ts";

/** Throws ShowCommandError if the device refuses the command. */
export async function ping(connection: DeviceConnection, profile: CliRules, target: PingTarget): Promise<PingResult> {
  const rule = profile.shell?.ping;
  if (rule === undefined) throw capabilityMissing(connection, "ping");
  const output = await outputOf(connection, profile, pingCommand(rule, target), rule.stopAfter);
  return { output, replies: repliesIn(rule, output) };
}

export async function outputOf(
  connection: DeviceConnection,
  profile: CliRules,
  command: string,
  stopAfterSeconds?: number,
): Promise<string> {
  if (!canReadOutput(connection)) throw capabilityMissing(connection, "readOutput");
  const output = await connection.readOutput(command, stopAfterSeconds);
  const refusal = refusalIn(output, profile);
  if (refusal === undefined) return output;
  throw new ShowCommandError(`the device refused "${command}": ${answerOf(refusal, profile, []).text}`);
}

/** Sends one command in its mode, whatever the profile predicts for it. */
import { broadSecretStart } from "../../../codec/cli/broad-secrets.ts";
import { secretStart } from "../../../codec/cli/secret-words.ts";
import { MASK } from "../../../codec/cli/statements.ts";
import type { DeviceWriter, TypedCommand } from "../../write.ts";
import type { Shell } from "../shell.ts";
import type { Mechanism } from "./mechanism.ts";
import { type Answer, sendPatiently } from "./send-command.ts";

export async function typeCommand(
  shell: Shell,
  mechanism: Mechanism,
  { blocks, command, secrets }: TypedCommand,
): ReturnType<NonNullable<DeviceWriter["typeCommand"]>> {
  await mechanism.requireIdle();
  const modes = [await mechanism.begin(undefined)];
  const refuse = async ({ output }: Answer): ReturnType<typeof typeCommand> => {
    await mechanism.abandon();
    return { output, isRefused: true };
  };
  for (const text of blocks) {
    const answer = await sendPatiently(shell, { text, shown: shownOf(text), mode: "enters", changes: [] }, modes);
    // In another mode, the command would have another meaning.
    if (answer.kind !== "accepted") return refuse(answer);
  }
  const shown = secrets?.reduce((text, secret) => text.replaceAll(secret, MASK), command) ?? shownOf(command);
  const answer = await sendPatiently(shell, { text: command, shown, mode: "stays", changes: [] }, modes);
  if (answer.kind === "refused") return refuse(answer);
  await mechanism.finish(undefined);
  return { output: answer.output, isRefused: false };
}

function shownOf(text: string): string {
  const start = Math.min(secretStart(text) ?? Infinity, broadSecretStart(text, []) ?? Infinity);
  return start === Infinity ? text : text.slice(0, start) + MASK;
}

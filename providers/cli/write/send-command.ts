/** Sends one configuration command, and judges its output and the mode after it. */
import { setTimeout } from "node:timers/promises";
import type { Command } from "../../../plan/cli/commands.ts";
import { deviceText } from "../../transport/device-text.ts";
import { type Reply, type Shell, matchesAny, rowsOf } from "../shell.ts";
import { hasBusyError, hasKnownError, refusal, withoutCaret } from "./mechanism.ts";
import { sessionCommands } from "./session-commands.ts";

export interface Answer extends Reply {
  /** `unknown`: the profile does not know the output, so a read must decide. */
  readonly kind: "accepted" | "refused" | "unknown" | "wrong-mode";
  /** It was refused, and may be sent again from the same mode. */
  readonly isBusy?: boolean;
}

export type SentCommand = Pick<Command, "text" | "shown" | "mode" | "changes">;

/** Before each repeat of a command that the device was too busy for. */
const BUSY_PAUSES_MS = [50, 250, 1200];

/** `sendCommand`, repeated while the device is busy. */
export async function sendPatiently(
  shell: Shell,
  command: SentCommand,
  modes: string[],
  beforeRepeat?: () => Promise<void>,
): Promise<Answer> {
  let answer = await sendCommand(shell, command, modes);
  for (const pauseMs of BUSY_PAUSES_MS) {
    if (answer.isBusy !== true) break;
    await setTimeout(pauseMs);
    await beforeRepeat?.();
    answer = await sendCommand(shell, command, modes);
  }
  return answer;
}

/** `modes` are the current ones, outermost first. The output is one line, without the command's secret. */
export async function sendCommand(shell: Shell, command: SentCommand, modes: string[]): Promise<Answer> {
  const { text, shown } = command;
  const secrets = text.split(" ").filter((word) => word.length > 1 && !shown.split(" ").includes(word));
  const reply = text.includes("\n")
    ? await sendBlock(shell, text)
    : await shell.send(text, { shown, secrets, timeout: "commit", until: shell.isPrompt });
  const output = deviceText(withoutCaret(reply.output), secrets);
  if (hasKnownError(shell, reply.output)) {
    const isBusy = hasBusyError(shell, reply.output) && shell.modeOf(reply.prompt) === modes.at(-1);
    return { ...reply, kind: "refused", output, isBusy };
  }
  const prompt = await leaveUnplannedMode(shell, command, reply.prompt, modes);
  const isKnown = isHarmless(shell, reply.output);
  const mode = shell.modeOf(prompt);
  const hasStayed = mode === modes.at(-1);
  if (command.mode === "enters") {
    if (hasStayed && !isKnown) return { kind: "refused", output, prompt };
    // A nested mode may repeat the prompt of its parent.
    const hasEntered = hasStayed ? modes.length > 1 : mode !== "" && !modes.includes(mode);
    modes.push(mode);
    return { kind: hasEntered ? "accepted" : "wrong-mode", output, prompt };
  }
  if (command.mode === "leaves") modes.pop();
  const switches = command.changes.some(({ pattern }) => pattern.has.switches !== undefined);
  if (switches && mode !== "" && !modes.includes(mode)) modes.splice(-1, 1, mode);
  if (mode !== modes.at(-1)) return { kind: "wrong-mode", output, prompt };
  return { kind: isKnown ? "accepted" : "unknown", output, prompt };
}

/** Indented rows continue the message above them. */
function isHarmless({ rules }: Shell, output: string): boolean {
  const firstRows = rowsOf(output.trimStart().replace(/^[ \t].*/gmu, ""));
  return firstRows.every((row) => matchesAny(rules.warnings, row));
}

/** A line without a pattern may open a mode. Returns the prompt. */
async function leaveUnplannedMode(
  shell: Shell,
  command: SentCommand,
  prompt: string,
  modes: readonly string[],
): Promise<string> {
  const mode = shell.modeOf(prompt);
  if (command.mode !== "unknown" || mode === "" || modes.includes(mode)) return prompt;
  const { exit } = sessionCommands("terminal", shell.rules);
  return (await shell.send(exit, { until: shell.isPrompt })).prompt;
}

/** The text follows only if the device asks for it. Otherwise its rows would run as commands. */
async function sendBlock(shell: Shell, text: string): Promise<Reply> {
  const [head = "", ...rows] = text.split("\n");
  const asked = await shell.send(head, {
    until: (line, before) => shell.isPrompt(line) || /\nEnter TEXT message.*\n$/u.test(before),
  });
  if (asked.prompt !== "") throw refusal(shell, head, asked.output);
  const last = `\n${rows.at(-1) ?? ""}\n`;
  const until = (line: string, before: string): boolean => shell.isPrompt(line) && `\n${before}`.includes(last);
  const { output, prompt } = await shell.send(rows.join("\n"), { shown: head, echo: "", until, timeout: "commit" });
  return { output: `\n${output}`.split(last).at(-1) ?? "", prompt };
}

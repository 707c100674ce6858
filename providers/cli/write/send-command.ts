/** Sends one configuration command, and judges its output and the mode after it. */
import type { Command } from "../../../plan/cli/commands.ts";
import type { ShellRules } from "../../../plan/device/profile/cli-rules.ts";
import { deviceText } from "../../transport/device-text.ts";
import { type Reply, type Shell, matchesAny, rowsOf } from "../shell.ts";
import { refusal } from "./mechanism.ts";

/** `modes` are the current ones, outermost first. Returns the warnings. Throws DeviceRejected for any other output. */
export async function sendCommand(
  shell: Shell,
  rules: ShellRules,
  command: Command,
  modes: string[],
): Promise<readonly string[]> {
  const { text, shown, mode: effect } = command;
  const { output, prompt } = text.includes("\n") ? await sendBlock(shell, text) : await sendLine(shell, rules, command);
  const secrets = text.split(" ").filter((word) => word.length > 1 && !shown.split(" ").includes(word));
  const rows = rowsOf(output)
    .filter((row) => row !== "^")
    .map((row) => deviceText(row, secrets));
  if (!rows.every((row) => matchesAny(rules.warnings, row))) throw refusal(shell, shown, rows.join("\n"));
  let mode = shell.modeOf(prompt);
  const isNew = mode !== "" && !modes.includes(mode);
  if (effect === "unknown" && isNew) mode = shell.modeOf((await shell.send("exit", { until: shell.isPrompt })).prompt);
  if (effect === "leaves") modes.pop();
  if (effect === "enters" ? !isNew : mode !== modes.at(-1))
    throw refusal(shell, shown, `the unexpected prompt ${prompt}`);
  if (effect === "enters") modes.push(mode);
  return rows;
}

async function sendLine(shell: Shell, { questions = [] }: ShellRules, { text, shown }: Command): Promise<Reply> {
  const answerTo = (line: string): string | undefined => questions.find(({ asks }) => matchesAny([asks], line))?.answer;
  const reply = await shell.send(text, {
    shown,
    timeout: "commit",
    until: (line) => shell.isPrompt(line) || answerTo(line) !== undefined,
  });
  const answer = answerTo(reply.prompt);
  return answer === undefined ? reply : shell.send(answer, { shown, timeout: "commit", until: shell.isPrompt });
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

/** `tenure exec`. */
import type { Command } from "commander";
import type { AnswerView, RunResult } from "../../../contract/api/devices/run-results.ts";
import { grouped } from "../../../model/grouped.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import type { TextLine } from "../../../plan/review/review-text.ts";
import { omittedText, withoutTabs } from "../../../plan/text/answer-text.ts";
import { type CliRun, addCommand, argument, firstArgument } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import type { Session } from "../session.ts";
import { waitForRun } from "../wait.ts";

type SharedAnswer = AnswerView & { readonly devices: readonly string[] };

export function addExec(program: Command, cli: CliRun): void {
  addCommand(program, cli, {
    usage: "exec <devices> <command>",
    traces: firstArgument,
    join: ([devices = "", ...words]) => [devices, words.join(" ")],
    summary:
      "Run a read-only command or a ping on CLI devices, and print equal answers once. Secrets are hidden. " +
      "A command may end with | include, exclude, begin or section. Exits with 1 if a device fails, and otherwise with 3 if a ping gets no reply.",
    examples: [
      "tenure exec role=access 'show version | include Version'",
      "tenure exec sw1,sw2 'show ip route vrf red'",
      "tenure exec site=ams 'ping 192.0.2.1 vrf red'",
    ],
    run: ({ session, args }) => exec(session, argument(args, 0), argument(args, 1)),
  });
}

async function exec(session: Session, selector: string, command: string): Promise<ExitCode> {
  const { run } = await session.api.call("POST /v1/execs", { body: { devices: [selector], command } });
  const { answers: groups, failures } = await waitForRun(session, "exec", run, "running the command");
  const answers: SharedAnswer[] = [];
  for (const { answer, devices } of groups)
    answers.push({ devices, ...(await session.api.call("GET /v1/answers/:answer", { params: { answer } })) });
  session.result({ answers, failures }, () => answers.flatMap(answerLines).slice(1));
  for (const line of failureLines(failures)) session.remark(line);
  if (failures.length > 0) return ExitCode.failed;
  return answers.some(({ noReply }) => noReply) ? ExitCode.drift : ExitCode.ok;
}

/** A device's text is indented, so that it cannot pass for the heading of another device. */
function answerLines({ devices, text, omittedLines, noReply }: SharedAnswer): readonly TextLine[] {
  const remark = noReply ? " no reply" : text === "" ? " no output" : "";
  const rows = text === "" ? [] : withoutTabs(text).split("\n");
  return [
    "",
    { text: `${deviceRanges(devices)}:${remark}`, style: noReply ? "warning" : "heading" },
    ...rows.map((row) => `  ${row}`.trimEnd()),
    ...(omittedLines === undefined ? [] : [{ text: omittedText(omittedLines), style: "warning" } as const]),
  ];
}

function failureLines(failures: RunResult<"exec">["failures"]): readonly string[] {
  return [...grouped(failures, ({ message }) => message)].map(
    ([message, same]) => `error: ${deviceRanges(same.map(({ name }) => name))}: ${message}`,
  );
}

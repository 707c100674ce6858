/** A walk's report for people. */
import { counted } from "../../text/value-text.ts";
import type { WalkReport } from "./walk-record.ts";

type Shown = Omit<WalkReport, "dialect">;

export function walkSummary({ commands, findings, parts }: Shown): string {
  const skipped = parts.flatMap((part) => part.skipped).length;
  const repaired = findings.filter(({ isRepaired }) => isRepaired).length;
  const result =
    findings.length === 0
      ? "no wrong prediction"
      : `${counted(findings.length, "wrong prediction")}, ${String(repaired)} with a proposed repair`;
  return `${counted(commands, "command")}, ${result}${skipped === 0 ? "" : `; ${counted(skipped, "line")} not tested`}`;
}

export function walkLines(report: Shown): readonly string[] {
  return [
    `Walk of ${report.device} under profile ${report.profile}: ${walkSummary(report)}`,
    ...report.findings.flatMap(({ kind, command, origin, message, isRepaired }) => [
      `  ${kind.padEnd(8)}  ${command}${origin === undefined ? "" : `  (${origin})`}`,
      `            ${message}${isRepaired ? "" : "; no repair is proposed"}`,
    ]),
    ...report.parts.flatMap(({ skipped }) => skipped.map(({ origin, reason }) => `  skipped   ${origin}: ${reason}`)),
  ];
}

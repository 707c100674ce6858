import type { ComplianceReport } from "../../../contract/api/compliance/views.ts";
import type { TextLine } from "../../../plan/review/review-text.ts";
import * as words from "../../../contract/api/compliance/report/wording.ts";
import { shownZone } from "../output/zone.ts";

export function reportText(report: ComplianceReport): readonly TextLine[] {
  const verdict = words.verdictLine(report);
  if (report.rules.length === 0)
    return [verdict, "To add a rule, put a kind: compliance document with: tenure service put FILE"];
  return [
    words.scopeLine(report, shownZone()),
    ...report.rules.flatMap(({ rule, counts, results }): readonly TextLine[] => [
      "",
      { style: "heading", text: `${rule.name} (${rule.severity}): ${words.countsText(counts)}` },
      ...(rule.description === undefined ? [] : [`  ${words.oneLine(rule.description)}`]),
      ...(results.length === 0 ? [`  ${words.NO_DEVICE}`] : words.resultGroups(results).flatMap(groupLines)),
    ]),
    "",
    ...words.driftLines(report).map((text) => ({ style: "warning", text }) as const),
    verdict,
  ];
}

function groupLines(group: words.ResultGroup): readonly TextLine[] {
  const { device, result, reason } = group;
  const text = `  ${words.RESULT_WORDS[result].padEnd(16)}${device}${reason === undefined ? "" : `: ${reason}`}`;
  const style = result === "fail" ? "delete" : result === "unknown" ? "warning" : undefined;
  return [
    style === undefined ? text : { style, text },
    ...words.violationLines(group, shownZone()).map((line) => `    ${line}`),
  ];
}

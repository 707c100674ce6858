/** One suite for each rule, and one case for each device. */
import type { ComplianceReport, DeviceResultView, RuleView } from "../../../contract/api/compliance/views.ts";
import { readAgesText } from "../../../plan/text/read-ages.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { type JunitCase, junitXml } from "../output/junit.ts";
import { verdictLine, violationLines } from "../../../contract/api/compliance/report/wording.ts";
import { shownZone } from "../output/zone.ts";

export function reportJunit(report: ComplianceReport): string {
  const cases = report.rules.flatMap(({ rule, results }) =>
    results.map(
      (each): JunitCase => ({
        suite: rule.name,
        name: each.device,
        outcome: outcomeOf(rule, each),
        lines: violationLines(each, shownZone()),
      }),
    ),
  );
  // CI systems show a report without cases as a success.
  const outcome = { kind: "error", type: "nothing-checked", message: verdictLine(report) } as const;
  const shown = cases.length > 0 ? cases : [{ suite: "compliance", name: "rules", outcome, lines: [] }];
  return junitXml("tenure compliance", shown, {
    checked: report.reads ? `running configuration, ${readAgesText(report.reads)}` : "desired state",
    revision: String(report.revision),
    drifted: report.drifted.join(" "),
  });
}

function outcomeOf({ severity }: RuleView, view: DeviceResultView): JunitCase["outcome"] {
  const { result, reason = result, violations, omitted = 0 } = view;
  switch (result) {
    case "pass":
      return undefined;
    case "not-applicable":
      return { kind: "skipped", message: reason };
    case "unknown":
      return { kind: "error", type: "unknown", message: reason };
    case "fail":
      return { kind: "failure", type: severity, message: counted(violations.length + omitted, "violation") };
  }
}

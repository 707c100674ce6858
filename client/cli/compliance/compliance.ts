import type { Command } from "commander";
import type { ComplianceReport } from "../../../contract/api/compliance/views.ts";
import { usageError } from "../../cli-error.ts";
import { type AtRevisionOptions, type CliRun, addCommand, atRevision, choice, option } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import { printDocument } from "../output/terminal-text.ts";
import type { RunningFlag } from "../queries/running-option.ts";
import { type FixFlags, fixFlags, planFix, refuseFixFlags } from "./fix.ts";
import { reportText } from "./report-text.ts";
import { driftLines, scopeLine, verdictLine } from "../../../contract/api/compliance/report/wording.ts";

const DOCUMENTS = {
  csv: async () => (await import("./report-csv.ts")).reportCsv,
  junit: async () => (await import("./report-junit.ts")).reportJunit,
  html: async () => (await import("../../../contract/api/compliance/report/html.ts")).reportHtml,
};

interface ComplianceOptions extends AtRevisionOptions, RunningFlag, FixFlags {
  readonly desired?: true;
  readonly rule?: string;
  readonly fix?: string;
  readonly as: "text" | keyof typeof DOCUMENTS;
}

export function addCompliance(program: Command, cli: CliRun): void {
  addCommand<ComplianceOptions>(program, cli, {
    usage: "compliance [selector]",
    summary:
      "Check the last read of each device against the compliance rules, or plan a fix. Exit code 3: a violation without a waiver. " +
      "Otherwise 1: a result is unknown, or nothing was checked.",
    examples: [
      "tenure compliance",
      "tenure compliance role=leaf --rule ntp",
      "tenure compliance --desired",
      "tenure compliance site=ams --fix syslog",
      "tenure compliance --at 2030-01-31T00:00Z --as html > audit.html",
    ],
    options: [
      option("--rule <name>", "check only this rule"),
      option("--desired", "check or fix desired state alone").conflicts("running"),
      option("--running", "check or fix the last read (default)").conflicts(["revision", "at"]),
      ...atRevision("desired state, or with --fix apply the fix,"),
      choice("--as <form>", "text, CSV, JUnit XML or one HTML page", ["text", ...Object.keys(DOCUMENTS)]).default(
        "text",
      ),
      option("--fix <rule>", "plan the correction of this rule's violations").conflicts(["rule", "revision"]),
      ...fixFlags(),
    ],
    run: async ({ session, args: [selector], options }) => {
      const { rule, revision, at, as, fix, desired } = options;
      if (fix !== undefined && as !== "text") throw usageError(`give either --fix or --as ${as}`);
      if (fix !== undefined)
        return planFix(session, { rule: fix, selector, running: desired ? false : undefined }, options);
      refuseFixFlags(options);
      if (session.form === "json" && as !== "text") throw usageError(`give either --json or --as ${as}`);
      const report = await session.api.call("GET /v1/compliance", {
        query: { selector, rule, revision, at, running: desired ? "false" : undefined },
      });
      if (as === "text") session.result(report, () => reportText(report));
      else {
        printDocument(session.terminal, (await DOCUMENTS[as]())(report, session.zone()));
        for (const line of [scopeLine(report, session.zone()), ...driftLines(report), verdictLine(report)])
          session.remark(line);
      }
      return exitCodeOf(report);
    },
  });
}

function exitCodeOf({ totals }: ComplianceReport): ExitCode {
  if (totals.fail > 0) return ExitCode.drift;
  return totals.unknown > 0 || totals.pass + totals.notApplicable === 0 ? ExitCode.failed : ExitCode.ok;
}

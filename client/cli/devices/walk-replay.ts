/** `tenure device replay` for the report of a walk. */
import type { DialectSource } from "../../../codec/cli/dialect.ts";
import { withoutPauses } from "../../../model/steps.ts";
import { type WalkReport, walkReport } from "../../../plan/device-test/walk/walk-record.ts";
import { walkLines } from "../../../plan/device-test/walk/walk-text.ts";
import { reportOfWalk } from "../../../plan/device-test/walk/walk-verdict.ts";
import { type CliRules, extendedCliRules, patternProblem } from "../../../plan/device/profile/cli-rules.ts";
import { CliError } from "../../cli-error.ts";
import type { TextFile } from "../../text-file.ts";
import { ExitCode } from "../exit-code.ts";
import { loadProfile, loadProfileFile } from "../offline/profile-file.ts";
import type { Session } from "../session.ts";

export async function replayReport(session: Session, file: TextFile, profile: string | undefined): Promise<ExitCode> {
  const recorded = parsedReport(file);
  const record = profile === undefined ? recorded : { ...recorded, ...(await underProfile(recorded, profile)) };
  const problem = patternProblem(record.dialect);
  if (problem !== undefined)
    throw new CliError({ code: "invalid-profile", message: `${profile ?? file.name}: ${problem}` });
  const report = withoutPauses(reportOfWalk(record));
  const { parts: _parts, dialect: _dialect, ...verdict } = report;
  session.result(verdict, () => walkLines(report));
  return report.findings.length === 0 ? ExitCode.ok : ExitCode.failed;
}

function parsedReport({ name, text }: TextFile): WalkReport {
  try {
    return walkReport.parse(JSON.parse(text));
  } catch (error) {
    throw new CliError({ code: "invalid-data", message: `${name} is neither the report of a walk nor a trace` }, error);
  }
}

/** A file may extend the profile of the report, which only the report has. */
async function underProfile(report: WalkReport, nameOrFile: string): Promise<Pick<WalkReport, "profile" | "dialect">> {
  const file = await loadProfileFile(nameOrFile);
  const { daemons = [] } = report.dialect;
  const extended = (): DialectSource | undefined =>
    extendedCliRules({ dialect: report.dialect as CliRules["dialect"] & object }, file.settings).dialect;
  const dialect = file.extends === report.profile ? extended() : (await loadProfile(nameOrFile)).dialect;
  return { profile: file.name, dialect: { ...dialect, daemons } };
}

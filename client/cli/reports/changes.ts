import { type Command, InvalidArgumentError } from "commander";
import type { ChangeReport } from "../../../analysis/changes/change-report.ts";
import { changeReportHtml } from "../../../analysis/changes/report-html.ts";
import { SHEET_COLUMNS, sheetRows } from "../../../analysis/changes/report-sheet.ts";
import { csv } from "../../../runtime/csv.ts";
import { usageError } from "../../cli-error.ts";
import { type CliRun, addCommand, choice, option } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import { printDocument } from "../output/terminal-text.ts";
import type { Session } from "../session.ts";
import { closingLines, reportText, unfinishedTable } from "./changes-text.ts";

const DOCUMENTS = {
  csv: (report: ChangeReport, zone: string): string => csv(SHEET_COLUMNS, sheetRows(report, zone)),
  html: changeReportHtml,
};

interface ChangesOptions {
  readonly since?: string;
  readonly until?: string;
  readonly limit?: number;
  readonly as: "text" | keyof typeof DOCUMENTS;
}

const TABLE_ROWS = 1000;

export function addChanges(program: Command, cli: CliRun): void {
  addCommand<ChangesOptions>(program, cli, {
    usage: "changes [selector]",
    summary: "List unfinished changes. With --since, report every write to a device and every out-of-band change.",
    examples: [
      "tenure changes",
      "tenure changes site=ams --since -7d",
      "tenure changes --since 2030-01-01 --until 2030-02-01 --as html > january.html",
    ],
    options: [
      option("--since <time>", "report from this time, e.g. 2030-01-01, 'mon 08:00' or -30d"),
      option("--until <time>", "end before this time; a date means its start (default: now)"),
      choice("--as <form>", "text, CSV or one HTML page", ["text", ...Object.keys(DOCUMENTS)]).default("text"),
      option("--limit <n>", `only the newest n rows (default for text: ${String(TABLE_ROWS)})`).argParser(rowCount),
    ],
    run: async ({ session, args: [selector], options }) => {
      const { since } = options;
      if (since === undefined) await listUnfinished(session, selector, options);
      else await printReport(session, selector, { ...options, since });
      return ExitCode.ok;
    },
  });
}

function rowCount(text: string): number {
  if (!/^[1-9]\d{0,8}$/u.test(text)) throw new InvalidArgumentError("Expected a number from 1.");
  return Number(text);
}

async function listUnfinished(session: Session, selector: string | undefined, options: ChangesOptions): Promise<void> {
  if (options.as !== "text" || (options.until ?? options.limit) !== undefined)
    throw usageError("--until, --as and --limit are for a report; add its start, e.g. --since -30d");
  const list = await session.api.call("GET /v1/changes", { query: { selector } });
  session.result(list, () => unfinishedTable(list.changes));
}

async function printReport(
  session: Session,
  selector: string | undefined,
  options: ChangesOptions & { readonly since: string },
): Promise<void> {
  const { since, until, as } = options;
  if (session.form === "json" && as !== "text") throw usageError(`give either --json or --as ${as}`);
  const isTable = session.form === "text" && as === "text";
  const limit = options.limit ?? (isTable ? TABLE_ROWS : undefined);
  const report = await session.api.call("GET /v1/change-report", { query: { selector, since, until, limit } });
  if (as === "text") session.result(report, () => reportText(report, session.zone()));
  else {
    printDocument(session.terminal, DOCUMENTS[as](report, session.zone()));
    for (const line of closingLines(report, session.zone())) session.remark(line);
  }
}

import type { Command } from "commander";
import type { AuditQuery } from "../../../contract/api/identity/requests.ts";
import type { AuditEntry } from "../../../contract/api/identity/views.ts";
import type { ApiClient } from "../../../contract/api/client.ts";
import { usageError } from "../../cli-error.ts";
import { ExitCode } from "../exit-code.ts";
import { table } from "../output/table.ts";
import { type CliRun, addCommand, choice, option } from "../command.ts";
import { commitText, timeText } from "../output/value-text.ts";
import { sourceText } from "../../../contract/decision-source.ts";
import { auditActor, entryText, peopleText } from "../../../contract/attribution.ts";

type Filter = Omit<AuditQuery, "before" | "limit">;

interface AuditOptions extends Filter {
  readonly plan?: string;
  readonly limit: string;
  readonly all?: true;
}

const PAGE = 1000;

export function addAudit(program: Command, cli: CliRun): void {
  addCommand<AuditOptions>(program, cli, {
    usage: "audit",
    summary: "List decisions, refusals and changes to users, devices and desired state, oldest first.",
    examples: [
      "tenure audit --since 24h",
      "tenure audit --plan p-7k2m4xqa",
      "tenure audit --search CHG-1044",
      "tenure audit --result refused --all --json",
    ],
    options: [
      option("--actor <name>", "only entries by this user"),
      option("--plan <id>", "only entries about this plan").conflicts("subject"),
      option("--subject <name>", "only entries about this device, service or user"),
      option("--action <prefix>", "only these actions, e.g. plan.approve or token"),
      choice("--result <result>", "only entries with this result", ["ok", "refused", "failed", "started"]),
      option("--search <text>", "only entries with this text in a title, ticket, name or reason"),
      option("--since <time>", "from this time, or this long ago, e.g. '2030-01-31 12:00' or 7d"),
      option("--until <time>", "up to this time"),
      option("--limit <n>", "the newest N entries").default("100"),
      option("--all", "no limit").conflicts("limit"),
    ],
    run: async ({ session, options }) => {
      if (!/^[1-9]\d*$/u.test(options.limit)) throw usageError("--limit takes a positive whole number");
      const limit = options.all ? Infinity : Number(options.limit);
      const { actor, plan, subject = plan, action, result, search, since, until } = options;
      const filter = { actor, subject, action, result, search, since, until };
      const found = await newestEntries(session.api, filter, limit + 1);
      const entries = found.slice(0, limit).reverse();
      session.result(entries, () =>
        table(["time", "actor", "action", "subject", "result", "detail"], entries.map(row), "No entries."),
      );
      if (found.length > limit) session.remark("Older entries are not shown; use --all or --limit.");
      return ExitCode.ok;
    },
  });
}

async function newestEntries(api: ApiClient, filter: Filter, count: number): Promise<readonly AuditEntry[]> {
  const entries: AuditEntry[] = [];
  while (entries.length < count) {
    const limit = Math.min(PAGE, count - entries.length);
    const page = await api.call("GET /v1/audit", { query: { ...filter, limit, before: entries.at(-1)?.id } });
    entries.push(...page);
    if (page.length < limit) break;
  }
  return entries;
}

function row(entry: AuditEntry): readonly string[] {
  const { time, action, subject = "-", result, ...rest } = entry;
  const source = sourceText(rest);
  const text = entryText(entry);
  const details = [...(source === undefined ? [] : [`[${source}]`]), ...(text === undefined ? [] : [text])];
  if (rest.commit !== undefined) details.push(`from commit ${commitText(rest.commit)}`);
  return [timeText(time), peopleText(auditActor(entry) ?? "-", rest), action, subject, result, details.join(" ")];
}

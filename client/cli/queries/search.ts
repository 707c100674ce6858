import type { Command } from "commander";
import { hasUnread, matchRemark, searchSummary } from "../../../plan/text/search-text.ts";
import type { SearchResult } from "../../../contract/api/queries/views.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import { parseVlans } from "../../../resources/kinds/notation.ts";
import { type CliRun, addCommand, argument, option } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import { table } from "../output/table.ts";
import { type RunningFlag, runningOption, runningQuery } from "./running-option.ts";
import { warningLines } from "./query-text.ts";

export function addSearch(program: Command, cli: CliRun): void {
  addCommand<RunningFlag & { readonly devices?: string; readonly limit: string }>(program, cli, {
    usage: "search <text>",
    join: (args) => [args.join(" ")],
    summary: "Find a text, address, prefix or VLAN in desired configuration and service parameters, except in secrets.",
    examples: ["tenure search 192.0.2.1", "tenure search 2001:db8::/32", "tenure search vlan 20 --devices site=ams"],
    options: [
      option("--devices <selector>", "only these devices and their services (default: all)"),
      option("--limit <n>", "show this many matches, at most 5000").default("100"),
      runningOption(),
    ],
    run: async ({ session, args, options: { devices, limit, ...flags } }) => {
      const result = await session.api.call("GET /v1/search", {
        query: { text: argument(args, 0), devices, limit: Number(limit), ...runningQuery(flags) },
      });
      session.result(result, () => resultText(result));
      for (const line of warningLines(result.notes)) session.remark(line);
      const vlan = result.vlan === undefined ? mentionedVlan(argument(args, 0)) : undefined;
      if (vlan !== undefined)
        session.remark(
          `This text search does not look inside ranges. For all ports of a VLAN: tenure search vlan ${vlan}`,
        );
      if (result.rows.length < result.total || result.parameters.length < result.totalParameters)
        session.remark("Only the closest matches are shown. Raise --limit, or select --devices.");
      return result.answered === 0 || hasUnread(result) ? ExitCode.failed : ExitCode.ok;
    },
  });
}

/** The number in `20`, `Vlan20` or `allowed vlan 20`. */
function mentionedVlan(text: string): number | undefined {
  const [, id = ""] = /(?:^(?=\d+$)|vlan\D*)(\d+)/iu.exec(text.trim()) ?? [];
  return parseVlans(id)?.[0];
}

function resultText(result: SearchResult): string {
  const value = (row: SearchResult["rows" | "parameters"][number]): string => row.text + matchRemark(row.match);
  const nodes = result.rows.map((row) => [row.device, pathWords(row.path), value(row), row.owners.join(", ") || "-"]);
  const parameters = result.parameters.map((row) => [row.service, row.parameter, value(row)]);
  return [
    `${searchSummary(result)}.`,
    table(["device", "path", "value", "owners"], nodes, ""),
    table(["service", "parameter", "value"], parameters, ""),
  ]
    .map((part) => part.trimEnd())
    .filter((part) => part !== "")
    .join("\n\n");
}

import type { Command } from "commander";
import type { QueryPage } from "../../../contract/api/queries/views.ts";
import { usageError } from "../../cli-error.ts";
import { type AtRevisionOptions, type CliRun, addCommand, argument, atRevision, choice, option } from "../command.ts";
import { joinPath } from "../path-arguments.ts";
import { ExitCode } from "../exit-code.ts";
import { type RunningFlag, runningOption, runningQuery } from "./running-option.ts";
import { hasUnread } from "../../../plan/text/search-text.ts";
import { noteLines, resultCsv, resultTable } from "./query-text.ts";

interface QueryOptions extends AtRevisionOptions, RunningFlag {
  readonly kind?: string;
  readonly where?: string;
  readonly groupBy?: "value";
  readonly as: "table" | "csv";
}

const PAGE_ROWS = 5000;

export function addQuery(program: Command, cli: CliRun): void {
  addCommand<QueryOptions>(program, cli, {
    usage: "query <selector> [path]",
    join: (args) => joinPath(args),
    summary: "Find data nodes or resources in the desired or running configuration of many devices.",
    examples: [
      "tenure query '*' /vlans/vlan --where 'value.id == 20'",
      "tenure query role=leaf /interfaces/interface/mtu --group-by value",
      "tenure query site=ams --kind BGPPeer --where '!has(value.importPolicy)' --as csv",
    ],
    options: [
      option("--kind <kind>", "a resource kind such as BGPPeer, in place of a path"),
      option("--where <cel>", "keep the nodes for which this condition on value is true"),
      runningOption(),
      ...atRevision(),
      choice("--group-by <field>", "count the nodes with each value", ["value"]),
      choice("--as <form>", "output format", ["table", "csv"]).default("table"),
    ],
    run: async ({ session, args, options }) => {
      const { kind, where, groupBy, revision, at } = options;
      const path = args[1];
      if ((path === undefined) === (kind === undefined)) throw usageError("give either a path or --kind");
      if (where?.trim() === "") throw usageError("--where is empty");
      const query = {
        selector: argument(args, 0),
        path,
        kind,
        where,
        groupBy,
        revision,
        at,
        ...runningQuery(options),
        limit: PAGE_ROWS,
      };
      const { next, ...first } = await session.api.call("GET /v1/query", { query });
      const pages: QueryPage[] = [first];
      for (let cursor = next; cursor !== undefined; cursor = pages.at(-1)?.next)
        pages.push(await session.api.call("GET /v1/query", { query: { ...query, cursor } }));
      const result = {
        ...first,
        rows: pages.flatMap(({ rows }) => rows),
        groups: first.groups && pages.flatMap(({ groups = [] }) => groups),
      };
      const isPartial = hasUnread(result) || missesDevices(result, (revision ?? at) !== undefined);
      session.result(result, () => (options.as === "csv" ? resultCsv(result) : resultTable(result, isPartial)));
      for (const line of noteLines(result)) session.remark(line);
      return result.answered === 0 || isPartial ? ExitCode.failed : ExitCode.ok;
    },
  });
}

/** A device has no rows to miss if its model lacks the path, or if the query is about a time before its import. */
function missesDevices({ answered, devices, notes }: QueryPage, isPast: boolean): boolean {
  const empty = notes.filter(({ reason }) => reason === "not-in-model" || (isPast && reason === "not-imported"));
  return answered + new Set(empty.map(({ device }) => device)).size < devices;
}

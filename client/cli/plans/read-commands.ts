/** `plan list` and `plan show`. */
import type { Command } from "commander";
import type { PlanFilter } from "../../../contract/api/plans/requests.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { ExitCode } from "../exit-code.ts";
import type { ShowOptions } from "./show-plan.ts";
import { planTable } from "./plan-text.ts";
import { PROTOCOL_NAMES } from "./request-text.ts";
import { type CliRun, addCommand, argument, choice, option } from "../command.ts";

type ListOptions = Omit<PlanFilter, "limit"> & { readonly limit?: string; readonly all?: true; readonly full?: true };

const TERMINAL_PLANS = 50;

export function addPlanReads(plan: Command, cli: CliRun): void {
  addCommand<ListOptions>(plan, cli, {
    usage: "list",
    summary: "List plans, oldest first.",
    examples: ["tenure plan list --open", "tenure plan list --device r1 --state applied --limit 5"],
    options: [
      option("--open", "only plans that have not ended").implies({ state: "open" }),
      choice("--state <state>", "only plans in this state", ["open", ...Object.values(PlanState)]),
      option("--author <name>", "only plans by this author"),
      option("--device <name>", "only plans for this device or selector"),
      option("--service <name>", "only plans that change this service or its status"),
      option("--limit <n>", `only the newest n (default on a terminal: ${TERMINAL_PLANS})`),
      option("--all", "list all matching plans on a terminal too").conflicts("limit"),
      option("--full", "show whole titles and the services"),
    ],
    run: async ({ session, options: { state, author, device, service, limit, all, full } }) => {
      const isForPerson = session.terminal.outIsTerminal && session.form === "text";
      const isShortened = isForPerson && limit === undefined && !all && state !== "open";
      // One more shows whether there are older plans.
      const defaultLimit = isShortened ? TERMINAL_PLANS + 1 : undefined;
      const query = { state, author, device, service, limit: limit === undefined ? defaultLimit : Number(limit) };
      const plans = await session.api.call("GET /v1/plans", { query });
      const shown = isShortened ? plans.slice(-TERMINAL_PLANS) : plans;
      const hint =
        shown.length < plans.length
          ? `\n\nShowing the newest ${TERMINAL_PLANS} plans. For older ones, add --limit N or --all.`
          : "";
      session.result(plans, () => planTable(shown, "no plans", { full }) + hint);
      return ExitCode.ok;
    },
  });

  addCommand<ShowOptions>(plan, cli, {
    usage: "show <plan>",
    summary: "Show a plan or a plan file: changes, warnings and digest.",
    examples: [
      "tenure plan show p-abcdefgh",
      "tenure plan show p-abcdefgh --as markdown --max-length 65000",
      "tenure plan show p-abcdefgh --observation r1",
      "tenure plan show r1.plan",
    ],
    options: [
      choice(
        "--as <form>",
        "output format; a protocol shows the equivalent requests; undo shows the CLI commands that reverse the plan",
        [...["text", "markdown", "json"], ...Object.keys(PROTOCOL_NAMES), "undo"],
      ).default("text"),
      option("--full", "list every service, node and warning that is otherwise counted"),
      option("--max-length <n>", "shorten Markdown to at most n characters; warnings, totals and the digest are kept"),
      option("--observation <device>", "print the running configuration that the plan is based on"),
      option("--out <file>", "save the plan to a file"),
    ],
    run: async ({ session, args, options }) =>
      (await import("./show-plan.ts")).show(session, argument(args, 0), options),
  });
}

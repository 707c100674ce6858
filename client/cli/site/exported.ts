import type { Command } from "commander";
import { readTextFile, writeTextFile } from "../../text-file.ts";
import { ExitCode } from "../exit-code.ts";
import { table } from "../output/table.ts";
import { type CliRun, addCommand, argument, option } from "../command.ts";
import { waitForPlan } from "../wait.ts";
import { timeText } from "../output/value-text.ts";
import { printDocument } from "../output/terminal-text.ts";
import { presentPlan } from "../plans/new-plan.ts";
import { type WindowFlags, windowFlags } from "../plans/plan-options.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

/** The `site` commands that need a server. */
export function addExported(site: Command, cli: CliRun): void {
  addCommand<WindowFlags>(site, cli, {
    usage: "put <host> <file>",
    summary: "Plan a new goal file for a host. FILE - is standard input.",
    examples: ["tenure site put studio studio.json", "tenure site put studio studio.json --at 'sat 22:00'"],
    options: windowFlags(),
    run: async ({ session, args, options: { at, until } }) => {
      const { text: goal } = await readTextFile(argument(args, 1), INPUT_LIMITS.load);
      const params = { host: argument(args, 0) };
      const body = { goal, at, until };
      const { submission } = await session.api.call("POST /v1/hosts/:host/goals", { params, body });
      const plan = await waitForPlan(session, submission);
      return presentPlan(session, { submission, ...plan }, {});
    },
  });

  addCommand(site, cli, {
    usage: "list",
    summary: "List hosts that have an approved goal file.",
    examples: ["tenure site list"],
    run: async ({ session }) => {
      const hosts = await session.api.call("GET /v1/hosts");
      session.result(hosts, () => {
        const rows = hosts.map(({ host, digest, since, message }) => [host, digest, timeText(since), message]);
        return table(["host", "digest", "since", "how"], rows, "no host has a goal file yet");
      });
      return ExitCode.ok;
    },
  });

  addCommand<{ readonly out?: string }>(site, cli, {
    usage: "export <host>",
    summary: "Print the approved goal file of a host, byte for byte.",
    examples: ["tenure site export studio --out studio.json"],
    options: [option("--out <file>", "write it to this file")],
    run: async ({ session, args, options }) => {
      const host = argument(args, 0);
      const text = await session.api.text("GET /v1/hosts/:host/goal", { params: { host } });
      if (options.out !== undefined) await writeTextFile(options.out, text, "replace");
      if (session.form === "json") session.result({ host, goal: JSON.parse(text) as unknown }, () => "");
      else if (options.out === undefined) printDocument(session.terminal, text);
      return ExitCode.ok;
    },
  });
}

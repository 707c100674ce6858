import type { Command } from "commander";
import { ExitCode } from "../exit-code.ts";
import { table } from "../output/table.ts";
import { type AtRevisionOptions, type CliRun, addCommand, argument, atRevision } from "../command.ts";
import { followChange } from "../changes/change.ts";

export function addDefinition(program: Command, cli: CliRun): void {
  const definition = program.command("definition").description("List, show and remove service definitions");
  addCommand(definition, cli, {
    usage: "remove <name>",
    summary: "Remove a definition that no instance uses. No device changes; a rollback restores it.",
    examples: ["tenure definition remove mtu"],
    run: async ({ session, args }) => {
      const started = await session.api.call("POST /v1/definitions/:definition/removal", {
        params: { definition: argument(args, 0) },
        body: { mode: "record" },
      });
      return followChange(session, started, { wait: true });
    },
  });
  addCommand<AtRevisionOptions>(definition, cli, {
    usage: "list",
    summary: "List service definitions.",
    examples: ["tenure definition list", "tenure definition list --revision 12"],
    options: atRevision(),
    run: async ({ session, options }) => {
      const query = { revision: options.revision, at: options.at };
      const definitions = await session.api.call("GET /v1/definitions", { query });
      session.result(definitions, () =>
        table(
          ["name", "version", "revision"],
          definitions.map((each) => [each.name, each.version, String(each.revision)]),
          "no definitions",
        ),
      );
      return ExitCode.ok;
    },
  });
  addCommand<AtRevisionOptions>(definition, cli, {
    usage: "show <name>",
    summary: "Show a service definition.",
    examples: [
      "tenure definition show mtu",
      "tenure definition show mtu --revision 12",
      "tenure definition show mtu > mtu.json",
    ],
    options: atRevision(),
    run: async ({ session, args, options }) => {
      const params = { definition: argument(args, 0) };
      const query = { revision: options.revision, at: options.at };
      const detail = await session.api.call("GET /v1/definitions/:definition", { params, query });
      // Only the document goes to stdout, so that it can be saved, edited and put again.
      session.remark(`definition ${detail.name} ${detail.version}, revision ${detail.revision}`);
      session.result(detail, () => JSON.stringify(detail.content, undefined, 2));
      return ExitCode.ok;
    },
  });
}

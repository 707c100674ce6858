import type { Command } from "commander";
import { ExitCode } from "../exit-code.ts";
import { table } from "../output/table.ts";
import { type AtRevisionOptions, type CliRun, addCommand, argument, atRevision, option } from "../command.ts";
import { followChange } from "../changes/change.ts";
import { type WindowFlags, windowFlags } from "../plans/plan-options.ts";
import { usageError } from "../../cli-error.ts";
import type { DefinitionView } from "../../../contract/api/services/views.ts";
import { KIND_WORDS, isRestriction, documentLabel } from "../../../plan/review/services/document-label.ts";
import { counted } from "../../../plan/text/value-text.ts";

interface ShowOptions extends AtRevisionOptions {
  readonly version?: string;
  readonly document?: string;
}

export function addDefinition(program: Command, cli: CliRun): void {
  const definition = program.command("definition").description("List, show and remove service definitions");
  addCommand<WindowFlags>(definition, cli, {
    usage: "remove <name>",
    summary:
      "Remove an unused definition, vendor document or pool, or plan the removal of a compliance rule or calendar. No device changes; a rollback restores it.",
    examples: [
      "tenure definition remove mtu",
      "tenure definition remove pool.vlans",
      "tenure definition remove compliance.ntp",
    ],
    options: windowFlags(),
    run: async ({ session, args, options: { at, until } }) => {
      const name = argument(args, 0);
      const mode = isRestriction(name) ? "plan" : "record";
      if (mode === "record" && (at ?? until) !== undefined)
        throw usageError(`--at and --until need a compliance rule or a calendar; ${name} is removed without a plan`);
      const started = await session.api.call("POST /v1/definitions/:definition/removal", {
        params: { definition: name },
        body: { mode, at, until },
      });
      return followChange(session, started, { wait: true });
    },
  });
  addCommand<AtRevisionOptions>(definition, cli, {
    usage: "list",
    summary:
      "List definitions, vendor documents, pools, compliance rules and calendars, with the older texts that instances still use.",
    examples: ["tenure definition list", "tenure definition list --revision 12"],
    options: atRevision(),
    run: async ({ session, options }) => {
      const query = { revision: options.revision, at: options.at };
      const definitions = await session.api.call("GET /v1/definitions", { query });
      session.result(definitions, () =>
        table(
          ["name", "version", "revision", "kind", "instances", "document"],
          definitions.flatMap(definitionRows),
          "no definitions",
        ),
      );
      return ExitCode.ok;
    },
  });
  addCommand<ShowOptions>(definition, cli, {
    usage: "show <name>",
    summary: "Show a service definition.",
    examples: [
      "tenure definition show mtu",
      "tenure definition show mtu --version 1",
      "tenure definition show mtu --revision 12",
      "tenure definition show mtu > mtu.json",
    ],
    options: [
      option("--version <version>", "an older version that instances still use"),
      option("--document <digest>", "the text with this digest, from definition list"),
      ...atRevision(),
    ],
    run: async ({ session, args, options: { revision, at, version, document } }) => {
      const params = { definition: argument(args, 0) };
      const query = { revision, at, version, document };
      const detail = await session.api.call("GET /v1/definitions/:definition", { params, query });
      // Only the document goes to stdout, so that it can be saved, edited and put again.
      const isOlder = detail.older.some((each) => each.document === detail.document);
      const state = isOlder
        ? `an older text, used by ${counted(detail.instances, "instance")}`
        : `revision ${String(detail.revision)}`;
      session.remark(`${documentLabel(detail.name, detail.version)}, ${state}`);
      session.result(detail, () => JSON.stringify(detail.content, undefined, 2));
      return ExitCode.ok;
    },
  });
}

function definitionRows(view: DefinitionView): readonly (readonly string[])[] {
  return [view, ...view.older].map((text) => [
    view.name,
    text.version,
    text === view ? String(view.revision) : "older",
    KIND_WORDS[view.kind],
    String(text.instances),
    text.document.slice(0, 12),
  ]);
}

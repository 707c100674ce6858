import type { Command } from "commander";
import { ExitCode } from "../exit-code.ts";
import { table } from "../output/table.ts";
import { type CliRun, addCommand, argument } from "../command.ts";

export function addWebhook(program: Command, cli: CliRun): void {
  const webhook = program.command("webhook").description("List and test webhooks");

  addCommand(webhook, cli, {
    usage: "list",
    summary: "List the webhooks of config.yaml with their undelivered events.",
    examples: ["tenure webhook list"],
    run: async ({ session }) => {
      const webhooks = await session.api.call("GET /v1/webhooks");
      const rows = webhooks.map(({ name, origin, events, pending, error = "" }) => [
        name,
        origin,
        events.join(", "),
        String(pending),
        error,
      ]);
      session.result(webhooks, () => table(["name", "receiver", "events", "pending", "error"], rows, "No webhooks."));
      return ExitCode.ok;
    },
  });

  addCommand(webhook, cli, {
    usage: "test <name>",
    summary: "Send a signed test event, once.",
    examples: ["tenure webhook test chat"],
    run: async ({ session, args }) => {
      const view = await session.api.call("POST /v1/webhooks/:name/test", { params: { name: argument(args, 0) } });
      session.result(view, () => `${view.origin} accepted the test event.`);
      return ExitCode.ok;
    },
  });
}

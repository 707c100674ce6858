import type { Command } from "commander";
import type { WebhookView } from "../../contract/api/webhooks.ts";
import { ExitCode } from "./exit-code.ts";
import { table } from "./table.ts";
import { type CliRun, addVerb, argument } from "./verb.ts";

export function addWebhook(program: Command, cli: CliRun): void {
  const webhook = program.command("webhook").description("List and test webhooks");

  addVerb(webhook, cli, {
    usage: "list",
    summary: "List the webhooks of config.yaml with their undelivered events.",
    examples: ["tenure webhook list"],
    run: async ({ session }) => {
      const webhooks = await session.api.get<readonly WebhookView[]>("/webhooks");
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

  addVerb(webhook, cli, {
    usage: "test <name>",
    summary: "Send a signed test event, once.",
    examples: ["tenure webhook test chat"],
    run: async ({ session, args }) => {
      const view = await session.api.post<WebhookView>(`/webhooks/${encodeURIComponent(argument(args, 0))}/test`);
      session.result(view, () => `${view.origin} accepted the test event.`);
      return ExitCode.ok;
    },
  });
}

import type { Command } from "commander";
import type { WebhookView } from "../../../contract/api/system/webhooks.ts";
import { ExitCode } from "../exit-code.ts";
import { table } from "../output/table.ts";
import { type CliRun, addCommand, argument } from "../command.ts";
import { timeText } from "../output/value-text.ts";

export function addWebhook(program: Command, cli: CliRun): void {
  const webhook = program.command("webhook").description("List, test and resume webhooks");

  addCommand(webhook, cli, {
    usage: "list",
    summary: "List the webhooks of config.yaml with their undelivered events.",
    examples: ["tenure webhook list"],
    run: async ({ session }) => {
      const webhooks = await session.api.call("GET /v1/webhooks");
      const rows = webhooks.map((view) => [
        view.name,
        view.origin,
        view.events.join(", "),
        String(view.pending),
        problemOf(view),
      ]);
      session.result(webhooks, () => table(["name", "receiver", "events", "pending", "error"], rows, "No webhooks."));
      return ExitCode.ok;
    },
  });

  addCommand(webhook, cli, {
    usage: "test <name>",
    summary: "Send a test event, once.",
    examples: ["tenure webhook test chat"],
    run: async ({ session, args }) => {
      const view = await session.api.call("POST /v1/webhooks/:name/test", { params: { name: argument(args, 0) } });
      session.result(view, () => {
        const note = view.disabledSince === undefined ? "" : ` The webhook is still disabled. Run: ${resumeOf(view)}`;
        return `${view.origin} accepted the test event.${note}`;
      });
      return ExitCode.ok;
    },
  });

  addCommand(webhook, cli, {
    usage: "resume <name>",
    summary: "Resume delivery after the receiver answered 410 or Retry-After.",
    examples: ["tenure webhook resume chat"],
    run: async ({ session, args }) => {
      const view = await session.api.call("POST /v1/webhooks/:name/resume", { params: { name: argument(args, 0) } });
      session.result(view, () => `Webhook ${view.name} is enabled. Pending events: ${String(view.pending)}.`);
      return ExitCode.ok;
    },
  });
}

function problemOf(view: WebhookView): string {
  const { error = "", disabledSince, retryAt } = view;
  if (disabledSince !== undefined) return `${error}; disabled since ${timeText(disabledSince)}. Run: ${resumeOf(view)}`;
  return retryAt === undefined ? error : `${error}; next attempt after ${timeText(retryAt)}`;
}

function resumeOf({ name }: WebhookView): string {
  return `tenure webhook resume ${name}`;
}

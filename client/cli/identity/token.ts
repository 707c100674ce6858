import type { Command } from "commander";
import { ExitCode } from "../exit-code.ts";
import { table } from "../output/table.ts";
import { type CliRun, addCommand, argument, option } from "../command.ts";
import { timeText } from "../output/value-text.ts";
import { issuersText } from "../../../contract/decision-source.ts";

export function addToken(program: Command, cli: CliRun): void {
  const token = program.command("token").description("Create, list and revoke personal tokens");

  addCommand<Partial<Record<"user" | "label" | "expires", string>>>(token, cli, {
    usage: "create",
    summary: "Create a personal token and print it. It cannot be shown again.",
    examples: ["tenure token create --label laptop", "tenure token create --user pipeline --expires 30d"],
    options: [
      option("--user <name>", "for another user (admins only)"),
      option("--label <text>", "a note on where the token is used"),
      option("--expires <duration>", "its lifetime, up to 365d (default: 90d)"),
    ],
    run: async ({ session, options: { user, label, expires } }) => {
      const issued = await session.api.call("POST /v1/tokens", { body: { user, label, expires } });
      session.remark(`Created token ${issued.id} for ${issued.user}. It expires ${timeText(issued.expires)}.`);
      if (issued.endsWith !== undefined)
        session.remark(
          `Revoking ${issued.endsWith} also revokes it. To replace that token, ask an admin for a new one.`,
        );
      session.result(issued, () => issued.token);
      return ExitCode.ok;
    },
  });

  addCommand(token, cli, {
    usage: "list",
    summary: "List your tokens. An admin sees all tokens.",
    examples: ["tenure token list"],
    run: async ({ session }) => {
      const tokens = await session.api.call("GET /v1/tokens");
      const rows = tokens.map(({ id, user, state, expires, label, issuers }) => [
        id,
        user,
        state,
        timeText(expires),
        issuers === undefined ? "not recorded" : issuersText(issuers),
        label,
      ]);
      session.result(tokens, () => table(["id", "user", "state", "expires", "issued by", "label"], rows, "No tokens."));
      return ExitCode.ok;
    },
  });

  addCommand(token, cli, {
    usage: "revoke <id>",
    summary: "Revoke a token and end the console sessions that were started with it.",
    examples: ["tenure token revoke t-3f9c0a71d2e4"],
    run: async ({ session, args }) => {
      const revoked = await session.api.call("DELETE /v1/tokens/:id", { params: { id: argument(args, 0) } });
      session.result(revoked, () => `Revoked token ${revoked.id} of ${revoked.user}.`);
      for (const id of revoked.alsoRevoked ?? []) session.remark(`Also revoked ${id}, which was created with it.`);
      return ExitCode.ok;
    },
  });
}

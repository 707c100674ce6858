import type { Command, Option } from "commander";
import { type CliRun, addCommand, option } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import { linesText } from "../output/terminal-text.ts";

export const keepTokensOption = (): Option =>
  option("--keep-tokens", "keep the personal tokens, although the lost data may have revoked some");

export function addAcceptLoss(store: Command, cli: CliRun): void {
  addCommand<{ readonly comment?: string; readonly keepTokens?: true }>(store, cli, {
    usage: "accept-loss",
    summary:
      "Accept the loss of data that tenure status reports. Revokes all personal tokens, ends the open plans and reads all devices.",
    options: [option("--comment <text>", "the reason, for the audit log"), keepTokensOption()],
    examples: ['tenure store accept-loss --comment "failover to a lagging replica"'],
    run: async ({ session, options: { comment, keepTokens } }) => {
      const accepted = await session.api.call("POST /v1/store/accept-loss", { body: { comment, keepTokens } });
      session.result(accepted, () =>
        linesText([
          "The loss is accepted.",
          ...accepted.lost.map((line) => `  ${line}`),
          ...accepted.plans.map((plan) => `Plan ${plan} was open. For its result, run: tenure plan show ${plan}`),
          ...(accepted.pending ?? []),
          "The devices are being read. Lost changes appear as drift in: tenure status",
          `${accepted.advice}.`,
        ]),
      );
      return ExitCode.ok;
    },
  });
}

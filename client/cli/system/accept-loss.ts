import type { Command } from "commander";
import { type CliRun, addCommand, option } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import { linesText } from "../output/terminal-text.ts";

export function addAcceptLoss(store: Command, cli: CliRun): void {
  addCommand<{ readonly comment?: string }>(store, cli, {
    usage: "accept-loss",
    summary: "Accept the loss of data that tenure status reports. Ends the open plans and reads all devices.",
    options: [option("--comment <text>", "the reason, for the audit log")],
    examples: ['tenure store accept-loss --comment "failover to a lagging replica"'],
    run: async ({ session, options: { comment } }) => {
      const accepted = await session.api.call("POST /v1/store/accept-loss", { body: { comment } });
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

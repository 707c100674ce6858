import type { Command } from "commander";
import { type CliRun, addCommand } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import { timeText } from "../output/value-text.ts";

export function addAcceptClock(store: Command, cli: CliRun): void {
  addCommand(store, cli, {
    usage: "accept-clock",
    summary: "Confirm that the server's clock is right. Clears the alerts about it.",
    examples: ["tenure store accept-clock"],
    run: async ({ session }) => {
      const accepted = await session.api.call("POST /v1/store/accept-clock");
      session.result(accepted, () => `Accepted the server's clock: ${timeText(accepted.time)}. No record was changed.`);
      return ExitCode.ok;
    },
  });
}

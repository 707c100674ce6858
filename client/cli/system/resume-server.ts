import type { Command } from "commander";
import { type CliRun, addCommand } from "../command.ts";
import { ExitCode } from "../exit-code.ts";

export function addResumeServer(store: Command, cli: CliRun): void {
  addCommand(store, cli, {
    usage: "resume",
    summary: "Put a restored server into service. Starts its drift checks, webhooks, syncs and schedules.",
    examples: ["tenure store resume"],
    run: async ({ session }) => {
      const reply = await session.api.call("POST /v1/store/resume");
      session.result(reply, () => (reply.wasPaused ? "The server is in service." : "The server was not paused."));
      return ExitCode.ok;
    },
  });
}

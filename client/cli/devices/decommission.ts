import type { Command } from "commander";
import { type ChangeFlags, followChange } from "../changes/change.ts";
import { type CliRun, addCommand, noWait } from "../command.ts";
import { reviewFlags } from "../plans/plan-options.ts";

export function addDeviceDecommission(device: Command, cli: CliRun): void {
  addCommand<ChangeFlags>(device, cli, {
    usage: "decommission <names...>",
    summary:
      "Plan to take devices out of their services and remove them, keeping their history. They are not contacted, and keep their configuration.",
    examples: ["tenure device decommission r1", 'tenure device decommission site=ams --comment "site closed"'],
    options: [...reviewFlags(), noWait()],
    run: async ({ session, args, options }) => {
      const { title, comment, at, until } = options;
      const body = { devices: [...args], title, comment, at, until };
      return followChange(session, await session.api.call("POST /v1/decommissions", { body }), options);
    },
  });
}

import type { Command } from "commander";
import { usageError } from "../../cli-error.ts";
import { type ChangeFlags, changeFlags, changeOptions, followChange } from "./change.ts";
import { type CliRun, addCommand, option, repeated } from "../command.ts";

interface RollbackFlags extends ChangeFlags {
  readonly to: string;
  readonly device?: readonly string[];
}

export function addRollback(program: Command, cli: CliRun): void {
  addCommand<RollbackFlags>(program, cli, {
    usage: "rollback",
    summary: "Plan a return to the configuration, services and definitions of an earlier revision.",
    examples: [
      "tenure rollback --to 7 --preview",
      "tenure rollback --to 7",
      "tenure rollback --to 7 --device r1 --device r2 --record",
    ],
    options: [
      option("--to <n>", "the revision to return to").makeOptionMandatory(),
      repeated("--device <name>", "only this device, or those of a selector; repeatable"),
      ...changeFlags(),
    ],
    run: async ({ session, options }) => {
      if (!/^[1-9][0-9]{0,14}$/.test(options.to)) throw usageError(`${options.to} is not a revision number`);
      const body = { ...(await changeOptions(options)), to: Number(options.to), devices: options.device };
      return followChange(session, await session.api.call("POST /v1/rollbacks", { body }), options);
    },
  });
}

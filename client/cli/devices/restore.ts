import type { Command } from "commander";
import { usageError } from "../../cli-error.ts";
import { type ChangeFlags, changeFlags, changeOptions, followChange } from "../changes/change.ts";
import { type CliRun, addCommand, argument, option } from "../command.ts";

/** A restore corrects all drift, on one device. */
const IMPLIED = new Set(["--include-drift", "--policy"]);

export function addDeviceRestore(device: Command, cli: CliRun): void {
  addCommand<ChangeFlags & { readonly version: string }>(device, cli, {
    usage: "restore <name>",
    summary:
      "Plan a return to a version of the device's running configuration. It also becomes the desired configuration.",
    examples: ["tenure device restore r1 --version 12 --preview", "tenure device restore r1 --version 12"],
    options: [
      option("--version <n>", "the version, as listed by tenure history DEVICE").makeOptionMandatory(),
      ...changeFlags().filter(({ long = "" }) => !IMPLIED.has(long)),
    ],
    run: async ({ session, args, options }) => {
      if (!/^[1-9][0-9]{0,14}$/u.test(options.version)) throw usageError(`${options.version} is not a version number`);
      const { includeDrift: _drift, policy: _policy, ...change } = await changeOptions(options);
      const started = await session.api.call("POST /v1/devices/:device/restore", {
        params: { device: argument(args, 0) },
        body: { ...change, version: Number(options.version) },
      });
      return followChange(session, started, options, { isLoad: true });
    },
  });
}

/** `tenure device resolve` and `tenure device save`. */
import type { Command } from "commander";
import type { ResolveDeviceRequest } from "../../../contract/api/devices/requests.ts";
import type { ResolveReply } from "../../../contract/api/devices/views.ts";
import { ExitCode } from "../exit-code.ts";
import { type CliRun, addCommand, firstArgument, argument, option } from "../command.ts";

export function addDeviceRecovery(device: Command, cli: CliRun): void {
  addCommand<ResolveDeviceRequest>(device, cli, {
    usage: "resolve <name>",
    summary: "End the quarantine of a device: run recovery now, or release a device that recovery cannot restore.",
    examples: ["tenure device resolve r1", 'tenure device resolve r1 --force --comment "chassis replaced"'],
    options: [
      option("--force", "release the device without contacting it, even if a rollback may be pending"),
      option("--comment <text>", "reason for the release, recorded in the journal"),
    ],
    run: async ({ session, args, options: { force, comment } }) => {
      const params = { device: argument(args, 0) };
      const reply = await session.api.call("POST /v1/devices/:device/resolve", { params, body: { force, comment } });
      session.result(reply, () => resolvedText(reply));
      return ExitCode.ok;
    },
  });

  addCommand(device, cli, {
    usage: "save <name>",
    traces: firstArgument,
    summary:
      "Save the running configuration of a device, so that it survives a reboot. Drift that nobody approved is refused.",
    examples: ["tenure device save r1"],
    run: async ({ session, args }) => {
      const reply = await session.api.call("POST /v1/devices/:device/save", { params: { device: argument(args, 0) } });
      const isSaved = reply.result === "saved";
      session.result(reply, () =>
        isSaved
          ? `${reply.device} is saved.`
          : `${reply.device} is not saved yet; the save continues. Run: tenure status`,
      );
      return isSaved ? ExitCode.ok : ExitCode.failed;
    },
  });
}

function resolvedText({ device, result, plan = "", outcome = "unknown" }: ResolveReply): string {
  switch (result) {
    case "not-quarantined":
      return `${device} is not quarantined.`;
    case "recovered":
      return `${device} is recovered: ${outcome}. Run: tenure plan show ${plan}`;
    case "released":
      return `${device} is released; its configuration was not changed. Run: tenure drift ${device}`;
  }
}

/** `tenure device resolve` and `tenure device save`. */
import type { Command } from "commander";
import type {
  ResolveDeviceAnswer,
  ResolveDeviceRequest,
  SaveDeviceAnswer,
} from "../../../contract/api/devices/recovery.ts";
import { ExitCode } from "../exit-code.ts";
import { type CliRun, addCommand, argument, option } from "../command.ts";

export function addDeviceRecoveryVerbs(device: Command, cli: CliRun): void {
  const path = (args: readonly string[]): string => `/devices/${encodeURIComponent(argument(args, 0))}`;

  addCommand<ResolveDeviceRequest>(device, cli, {
    usage: "resolve <name>",
    summary: "End the quarantine of a device: run recovery now, or release a device that recovery cannot restore.",
    examples: ["tenure device resolve r1", 'tenure device resolve r1 --force --comment "chassis replaced"'],
    options: [
      option("--force", "release the device without contacting it, even if a rollback may be pending"),
      option("--comment <text>", "reason for the release, recorded in the journal"),
    ],
    run: async ({ session, args, options: { force, comment } }) => {
      const answer = await session.api.post<ResolveDeviceAnswer>(`${path(args)}/resolve`, { force, comment });
      session.result(answer, () => resolvedText(answer));
      return ExitCode.ok;
    },
  });

  addCommand(device, cli, {
    usage: "save <name>",
    summary: "Save the running configuration of a device, so that it survives a reboot.",
    examples: ["tenure device save r1"],
    run: async ({ session, args }) => {
      const answer = await session.api.post<SaveDeviceAnswer>(`${path(args)}/save`);
      const isSaved = answer.result === "saved";
      session.result(answer, () =>
        isSaved
          ? `${answer.device} is saved.`
          : `${answer.device} is not saved yet; the save continues. Run: tenure status`,
      );
      return isSaved ? ExitCode.ok : ExitCode.failed;
    },
  });
}

function resolvedText({ device, result, plan = "", outcome = "unknown" }: ResolveDeviceAnswer): string {
  switch (result) {
    case "not-quarantined":
      return `${device} is not quarantined.`;
    case "recovered":
      return `${device} is recovered: ${outcome}. Run: tenure plan show ${plan}`;
    case "released":
      return `${device} is released; its configuration was not changed. Run: tenure drift ${device}`;
  }
}

/** `tenure device trace` and `tenure device replay`. */
import type { Command } from "commander";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";
import { CliError } from "../../cli-error.ts";
import { readTextFile } from "../../text-file.ts";
import { type CliRun, addCommand, argument, option } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import type { Session } from "../session.ts";
import { runSimulator } from "../simulate/run-simulator.ts";
import { writeTrace } from "../trace-option.ts";

export function addDeviceTrace(device: Command, cli: CliRun): void {
  addCommand(device, cli, {
    usage: "trace <name> <file>",
    summary: "Write the latest traced sessions of a device to a file. See --tracing of device set.",
    examples: ["tenure device trace r1 r1-trace.json"],
    run: async ({ session, args }) => {
      const name = argument(args, 0);
      const trace = await session.api.call("GET /v1/devices/:device/trace", { params: { device: name } });
      if (trace.sessions.length === 0) {
        const message = `the server has no traced session of ${name}`;
        throw new CliError({ code: "wrong-state", message, remedy: `tenure device set ${name} --tracing` });
      }
      const file = argument(args, 1);
      await writeTrace(session, file, trace);
      session.result({ file, sessions: trace.sessions.length }, () => []);
      return ExitCode.ok;
    },
  });

  addCommand<{ readonly profile?: string }>(device, cli, {
    usage: "replay <file>",
    summary:
      "Without a server or a device: judge the report of a walk again, or play a trace as a device on 127.0.0.1 until Ctrl-C.",
    examples: ["tenure device replay r1-report.json --profile frr-r1.yaml", "tenure device replay r1-trace.json"],
    options: [option("--profile <name|file>", "for a report: judge it under this profile")],
    run: async ({ session, args, options }) => {
      const file = await readTextFile(argument(args, 0), INPUT_LIMITS.simulator);
      if (file.text.slice(0, 100).includes('"tenure-trace/1"')) return playTrace(session, file.name);
      const { replayReport } = await import("./walk-replay.ts");
      return replayReport(session, file, options.profile);
    },
  });
}

async function playTrace(session: Session, file: string): Promise<ExitCode> {
  await runSimulator([file], ["--trace"], ([player]) => {
    session.result({ ...player }, () => [
      `Playing ${player?.name ?? ""} until Ctrl-C. It accepts any user and password. In another terminal:`,
      `  tenure device add ${player?.name ?? ""}-replay --credentials REF ${player?.options ?? ""}`,
    ]);
  });
  return ExitCode.ok;
}

import type { Command } from "commander";
import { usageError } from "../../cli-error.ts";
import { type AtRevisionOptions, type CliRun, addCommand, atRevision, option } from "../command.ts";
import { joinPath } from "../path-arguments.ts";
import { ExitCode } from "../exit-code.ts";
import { impactText } from "./impact-text.ts";

interface ImpactOptions extends AtRevisionOptions {
  readonly service?: string;
  readonly full?: true;
}

export function addImpact(program: Command, cli: CliRun): void {
  addCommand<ImpactOptions>(program, cli, {
    usage: "impact [device] [path]",
    join: (args) => joinPath(args),
    summary: "Show the services and data nodes that break without a data node or a service. Reads desired state only.",
    examples: [
      'tenure impact r1 "/network-instances/network-instance[name=RED]"',
      "tenure impact --service uplinks",
      "tenure impact r1 /interfaces --revision 7 --json",
    ],
    options: [
      option("--service <name>", "the removal of this service, in place of a device and a path"),
      option("--full", "do not shorten long lists"),
      ...atRevision(),
    ],
    run: async ({ session, args: [device, path], options: { service, full, revision, at } }) => {
      const ask = () => {
        if (service !== undefined && service !== "" && device === undefined)
          return session.api.call("GET /v1/services/:service/impact", { params: { service }, query: { revision, at } });
        if (service !== undefined || device === undefined || path === undefined)
          throw usageError("give either DEVICE and PATH, or --service NAME");
        return session.api.call("GET /v1/devices/:device/impact", {
          params: { device },
          query: { path, revision, at },
        });
      };
      const impact = await ask();
      session.result(impact, () => impactText(impact, full ? Infinity : 50));
      return ExitCode.ok;
    },
  });
}

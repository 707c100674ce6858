import type { Command } from "commander";
import type { FreezeView } from "../../../contract/api/freezes/views.ts";
import { appointmentText } from "../../../plan/text/time-text.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { usageError } from "../../cli-error.ts";
import { type CliRun, type CommandCall, addCommand, option } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import { table } from "../output/table.ts";
import { reviewFlags } from "../plans/plan-options.ts";
import { type ChangeFlags, followChange } from "./change.ts";

interface FreezeFlags extends Pick<ChangeFlags, "title" | "comment" | "apply" | "as"> {
  readonly from?: string;
  readonly until?: string;
  readonly reason?: string;
  readonly end?: true;
}

const REVIEW_FLAGS = ["apply", "title", "comment", "as"];

export function addFreeze(program: Command, cli: CliRun): void {
  addCommand<FreezeFlags>(program, cli, {
    usage: "freeze [devices...]",
    summary: "List freezes, or plan the start or the end of one. In a freeze, only an exception allows a change.",
    examples: [
      "tenure freeze",
      "tenure freeze site=ams --until 'mon 06:00' --reason stocktaking",
      "tenure freeze '*' --from 2030-12-20 --until '2031-01-06 06:00' --reason 'year end'",
      "tenure freeze site=ams --end",
    ],
    options: [
      option("--until <time>", "the end of the freeze, e.g. 'mon 06:00' or +2d"),
      option("--reason <text>", "shown with each change that waits for its end"),
      option("--from <time>", "the start of the freeze (default: as soon as its plan is approved)"),
      option("--end", "end the freeze of these devices, or of this calendar").conflicts(["from", "until", "reason"]),
      ...reviewFlags().filter((each) => REVIEW_FLAGS.includes(each.name())),
    ],
    run: (call) => {
      const { args, options } = call;
      if (options.end) return end(call);
      return args.length === 0 && (options.from ?? options.until ?? options.reason) === undefined
        ? list(call)
        : start(call);
    },
  });
}

async function list({ session }: CommandCall<FreezeFlags>): Promise<ExitCode> {
  const freezes = await session.api.call("GET /v1/freezes");
  const head = ["devices", "state", "from", "until", "reason", "exceptions by", "calendar"];
  session.result(freezes, () => table(head, freezes.map(freezeRow), "no freezes"));
  return ExitCode.ok;
}

function freezeRow(freeze: FreezeView): readonly string[] {
  const { devices, isActive, from, until, zone, reason, exceptionsBy = "nobody", calendar } = freeze;
  const times = [from, until].map((time) => appointmentText(Date.parse(time), zone));
  return [namesText(devices), isActive ? "active" : "coming", ...times, reason, exceptionsBy, calendar];
}

async function start({ session, args: devices, options }: CommandCall<FreezeFlags>): Promise<ExitCode> {
  const { from, until, reason, title, comment } = options;
  if (devices.length === 0) throw usageError("name the devices to freeze, or give '*' for all");
  if (until === undefined || reason === undefined)
    throw usageError("a freeze needs --until and --reason. To end one, give --end; to list them, run: tenure freeze");
  const body = { devices, from, until, reason, title, comment };
  return followChange(session, await session.api.call("POST /v1/freezes", { body }), { ...options, wait: true });
}

async function end({ session, args: names, options }: CommandCall<FreezeFlags>): Promise<ExitCode> {
  const body = { names, title: options.title, comment: options.comment };
  return followChange(session, await session.api.call("POST /v1/freezes/end", { body }), { ...options, wait: true });
}

import { sortNaturally } from "../../../model/natural-order.ts";
import type { Command } from "commander";
import type { DriftWatchStatus, WatchView } from "../../../contract/api/devices/watches.ts";
import { durationText } from "../../../model/duration.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { ExitCode } from "../exit-code.ts";
import { table } from "../output/table.ts";
import { type CliRun, addCommand, deviceSelection, duration, option } from "../command.ts";
import { syncText, timeText } from "../output/value-text.ts";

interface StartOptions extends Partial<Record<"name" | "every" | "jitter" | "debounce", string>> {
  readonly all?: true;
  readonly notifications: boolean;
}

/** With more devices, only those that need attention are listed. */
const MAX_LISTED = 30;

export function addWatch(program: Command, cli: CliRun): void {
  const watch = program.command("watch").description("Check for drift on a schedule and when devices report changes");

  addCommand<StartOptions>(watch, cli, {
    usage: "start [devices...]",
    summary:
      "Check devices for drift now, at an interval, and when they report a change. Replaces the watch of the same name.",
    examples: ["tenure watch start --all", "tenure watch start role=core --name core --every 10m"],
    options: [
      option("--all", "all devices, including those added later"),
      option("--name <name>", "to run several watches (default: default)"),
      option("--every <duration>", "time between checks (default: 1h)").argParser(duration),
      option("--jitter <duration>", "longest random delay of a check, or 0 (default: a tenth of --every)"),
      option("--debounce <duration>", "quiet time between a notification and its check (default: 5s)").argParser(
        duration,
      ),
      option("--no-notifications", "do not keep a session open to each device"),
    ],
    run: async ({ session, args, options: { all, name, every, jitter, debounce, notifications } }) => {
      const body = { ...deviceSelection(args, all), name, every, jitter, debounce, notifications };
      const started = await session.api.call("POST /v1/drift-watches", { body });
      session.result(
        started,
        () => `Started drift watch ${started.name}: ${selectionText(started)}, every ${intervalText(started.everyMs)}.`,
      );
      session.remark(
        started.matched === 0
          ? "Devices are watched once they are imported: tenure import"
          : "Next: tenure watch status",
      );
      return ExitCode.ok;
    },
  });

  addCommand<{ readonly all?: true }>(watch, cli, {
    usage: "status",
    summary: "Show the drift watches, and each device's sync status and subscription.",
    examples: ["tenure watch status"],
    options: [option("--all", `list healthy devices too when there are more than ${MAX_LISTED}`)],
    run: async ({ session, options }) => {
      const status = await session.api.call("GET /v1/drift-watches");
      session.result(status, () => watchTable(status) + deviceTable(status, options.all === true));
      return ExitCode.ok;
    },
  });

  addCommand(watch, cli, {
    usage: "stop [name]",
    summary: "Stop a drift watch and close its sessions. A check that is running finishes.",
    examples: ["tenure watch stop", "tenure watch stop core"],
    run: async ({ session, args: [name = "default"] }) => {
      const stopped = await session.api.call("DELETE /v1/drift-watches/:name", { params: { name } });
      session.result(stopped, () => `Stopped drift watch ${name}.`);
      return ExitCode.ok;
    },
  });
}

function selectionText({ devices, matched }: WatchView): string {
  return `${devices.length === 0 ? "all devices" : namesText(devices)} (${matched})`;
}

function intervalText(ms: number): string {
  return durationText(ms / 1000) || "0";
}

function watchTable({ watches }: DriftWatchStatus): string {
  const rows = watches.map((each) => [
    each.name,
    selectionText(each),
    ...[each.everyMs, each.jitterMs].map(intervalText),
    each.problem === undefined ? each.state : "failing",
    ...[each.lastRun, each.nextRun].map((time) => (time === undefined ? "-" : timeText(time))),
  ]);
  const head = ["watch", "devices", "every", "jitter", "state", "last check", "next check"];
  const problems = new Set(watches.flatMap(({ problem }) => problem ?? []));
  const notes = [...problems].map((problem) => `\nChecks fail: ${problem}\n`);
  return table(head, rows, "No drift watch is running. Start one with: tenure watch start --all") + notes.join("");
}

function deviceTable({ devices }: DriftWatchStatus, showAll: boolean): string {
  const listed = showAll || devices.length <= MAX_LISTED ? devices : devices.filter(needsAttention);
  const rows = sortNaturally(listed, ({ name }) => name).map(({ name, sync, notifications, problem = "" }) => [
    name,
    syncText(sync),
    notifications,
    problem,
  ]);
  const hidden = devices.length - listed.length;
  return [
    rows.length === 0 ? "" : `\n${table(["device", "sync", "notifications", "problem"], rows, "")}`,
    hidden === 0 ? "" : `\nIn sync and not listed: ${hidden} of ${devices.length} devices (--all lists them).\n`,
  ].join("");
}

function needsAttention({ sync, notifications, problem }: DriftWatchStatus["devices"][number]): boolean {
  return sync.kind !== "in-sync" || notifications === "unassigned" || problem !== undefined;
}

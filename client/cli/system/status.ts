import { sortNaturally } from "../../../model/natural-order.ts";
import type { Command } from "commander";
import type { Alert, LockLine, StatusView, UpkeepView } from "../../../contract/api/system/views.ts";
import { unrevertedGroups } from "../../../contract/unreverted-text.ts";
import { ExitCode } from "../exit-code.ts";
import { planTable } from "../plans/plan-text.ts";
import { table } from "../output/table.ts";
import { type CliRun, addCommand } from "../command.ts";
import { deviceStatusText, timeText } from "../output/value-text.ts";
import { visibleText } from "../../../model/visible-text.ts";
import { outdatedText } from "../services/outdated-text.ts";
import { overrideLines } from "../services/override-text.ts";
import { linesText } from "../output/terminal-text.ts";
import { originText } from "./origin-text.ts";
import { grouped } from "../../../model/grouped.ts";
import { freezeLine } from "../../../plan/text/schedule-text.ts";
import { namesText } from "../../../plan/text/value-text.ts";

export function addStatus(program: Command, cli: CliRun): void {
  addCommand(program, cli, {
    usage: "status [selector]",
    summary: "Show open and failed plans, freezes, locks, device sync status, and where Git and the network differ.",
    examples: ["tenure status", "tenure status site=ams", "tenure status --json"],
    run: async ({ session, args }) => {
      const status = await session.api.call("GET /v1/status", { query: { selector: args[0], shares: "true" } });
      session.result(status, () => statusText(status));
      return ExitCode.ok;
    },
  });
}

/** Devices with the same cause share a line. */
function failedReadsText(devices: StatusView["devices"]): readonly string[] {
  const failed = sortNaturally(devices, ({ name }) => name).filter(({ readError }) => readError !== undefined);
  if (failed.length === 0) return [];
  const byCause = grouped(failed, ({ readError = "" }) => readError);
  const rows = [...byCause].map(([cause, group]) => [namesText(group.map(({ name }) => name)), cause]);
  return [table(["failed read", "cause"], rows, "")];
}

function planningText({ planning = [] }: StatusView): readonly string[] {
  if (planning.length === 0) return [];
  const rows = planning.map(({ plan, actor = "-", title = "-", since }) => [plan, actor, timeText(since), title]);
  const plans = table(["plan", "author", "since", "title"], rows, "");
  return [`being planned (to stop one: tenure plan cancel PLAN)\n${plans}`];
}

function approvedChangesText({ spoiled = [], owed = [] }: StatusView): readonly string[] {
  const late = sortNaturally(owed, ({ device }) => device).map((each) => [
    each.device,
    each.plan,
    each.title,
    each.message,
  ]);
  const lines = spoiled.map(({ plan, message }) => `  ${plan}: ${message}`);
  return [
    ...(lines.length === 0
      ? []
      : [linesText(["changes that need attention (for details: tenure plan show PLAN)", ...lines])]),
    ...(late.length === 0 ? [] : [table(["pending on", "plan", "title", "next"], late, "")]),
  ];
}

function unrevertedText({ unreverted = [] }: StatusView): readonly string[] {
  return unrevertedGroups(unreverted).map(({ text, since, next }) =>
    linesText([
      `Warning: ${text} (since ${timeText(since)})`,
      ...next.map(({ purpose, command }) => `  To ${purpose}: ${command}`),
    ]),
  );
}

function statusText(status: StatusView): string {
  const { health, failedPlans = [], origins = [] } = status;
  const ui = health.temporal.ui === undefined ? "" : `, web UI ${health.temporal.ui}`;
  const leader = health.leader === undefined ? "" : `leader ${health.leader.holder}, epoch ${health.leader.epoch}\n`;
  const zone =
    health.timeZone === undefined ? "" : `time zone ${health.timeZone}, rules ${health.zoneRules ?? "unknown"}\n`;
  const parts = [
    ...(status.alerts ?? []).map(alertText),
    ...unrevertedText(status),
    `tenure ${health.version}, process ${health.pid}, revision ${health.revision}\n${leader}data directory ${health.dataFolder}\nTemporal ${health.temporal.address}${ui}\n${zone}`,
    table(
      ["device", "state", "sync"],
      sortNaturally(status.devices, ({ name }) => name).map((each) => [each.name, each.state, deviceStatusText(each)]),
      "no devices",
    ),
    ...failedReadsText(status.devices),
    ...(status.freezes === undefined ? [] : [linesText(status.freezes.map(freezeLine))]),
    planTable([...status.openPlans, ...(status.pendingPlans ?? [])], "no open plans", { byStatus: true }),
    ...planningText(status),
    ...(failedPlans.length === 0 ? [] : [`failed plans\n${planTable(failedPlans, "")}`]),
    ...approvedChangesText(status),
    ...origins.map(originText),
  ];
  if (status.inconsistentServices.length > 0)
    parts.push(
      `inconsistent services: ${sortNaturally(status.inconsistentServices, String).join(", ")} (for details: tenure service show NAME)\n`,
    );
  const { overrides = [], overrideCount = 0 } = status;
  if (overrides.length > 0)
    parts.push(
      linesText([
        "overridden nodes",
        ...overrideLines(overrides, ({ service }) => service),
        ...(overrideCount > overrides.length ? [`  and ${overrideCount - overrides.length} more`] : []),
        "  To list all of a service and see how to resolve them: tenure service show NAME",
      ]),
    );
  const outdated = outdatedText(status.outdatedServices ?? []).trimStart();
  if (outdated !== "") parts.push(outdated);
  if (status.pausedServices.length > 0)
    parts.push(`paused services: ${sortNaturally(status.pausedServices, String).join(", ")}\n`);
  const { waitingServices = [] } = status;
  if (waitingServices.length > 0)
    parts.push(
      `waiting services: ${sortNaturally(waitingServices, String).join(", ")} (for details: tenure service show NAME)\n`,
    );
  for (const { device, type, message } of status.attention ?? [])
    parts.push(`${device}: ${type}: ${visibleText(message)}\n`);
  const { upkeep = [] } = status;
  if (status.devices.length > 0 && !upkeep.some(({ task }) => task === "backup")) parts.push(backupLine(status));
  if (upkeep.length > 0) parts.push(upkeep.map(upkeepLine).join(""));
  const names = new Map(status.devices.map(({ id, name }) => [`device/${id}`, `device/${name}`]));
  const locks = [
    ...status.holders.filter(({ request }) => request.keys.length > 0).map((each) => lockRow("holds", each, names)),
    ...status.waiters.map((each) => lockRow("waits for", each, names)),
  ];
  if (locks.length > 0) parts.push(table(["who", "", "locks", "since"], locks, ""));
  return parts.join("\n");
}

function alertText({ severity, message, details = [], remedy }: Alert): string {
  const lines = [...details, ...(remedy === undefined ? [] : [remedy])].map((line) => `  ${line}`);
  return linesText([`${severity === "error" ? "Error" : "Warning"}: ${message}`, ...lines]);
}

function backupLine({ lastBackup }: StatusView): string {
  return lastBackup === undefined
    ? "No backup of Tenure's own data is recorded. Run tenure admin backup DIR, or set upkeep.backup in config.yaml\n"
    : `last backup of Tenure's own data: ${timeText(lastBackup)}; none is scheduled\n`;
}

function upkeepLine({ task, everySeconds, ageSeconds, lastSuccess, error }: UpkeepView): string {
  const last = lastSuccess === undefined ? "has not succeeded yet" : `last succeeded ${timeText(lastSuccess)}`;
  const overdue = ageSeconds > 2 * everySeconds ? ", overdue" : "";
  return `scheduled ${task}: ${last}${overdue}${error === undefined ? "" : `; the last run failed: ${visibleText(error)}`}\n`;
}

function lockRow(state: string, { request, since }: LockLine, names: ReadonlyMap<string, string>): readonly string[] {
  return [request.workflowId, state, request.keys.map((key) => names.get(key) ?? key).join(" "), timeText(since)];
}

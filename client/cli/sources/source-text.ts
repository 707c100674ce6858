import type { ApiErrorBody } from "../../../contract/api/common.ts";
import type {
  DeviceChange,
  SourceDetail,
  SourceNote,
  SourceView,
  SyncReport,
} from "../../../contract/api/sources/views.ts";
import { formatDiagnostic } from "../../../model/diagnostic.ts";
import { grouped } from "../../../model/grouped.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { timeText } from "../output/value-text.ts";

const SHOWN_CHANGES = 10;

export function sourceRow({ name, url, counts, lastSuccess, lastAttempt, plan }: SourceView): readonly string[] {
  const planText = plan === undefined ? "" : `${plan.plan} (${plan.state})`;
  return [
    name,
    url,
    String(counts?.["devices"] ?? ""),
    lastSuccess === undefined ? "never" : timeText(lastSuccess),
    planText,
    lastAttempt?.error?.code ?? "",
  ];
}

export function detailText(source: SourceDetail): readonly string[] {
  const { name, url, filters, counts, everySeconds, webhook, lastSuccess, lastAttempt, plan, notes } = source;
  const triggers = ["on request", everySeconds && `every ${String(everySeconds)} s`, webhook && "after a webhook"];
  const filterText = Object.entries(filters).map(([key, values]) => `${key}=${values.join("|")}`);
  return [
    `Source ${name}: ${url}`,
    `Filters: ${filterText.join(", ") || "none"}`,
    `Syncs: ${triggers.filter(Boolean).join(", ")}`,
    `Last success: ${lastSuccess === undefined ? "never" : timeText(lastSuccess)}`,
    ...(counts === undefined ? [] : [`Snapshot: ${countsText(counts)}`]),
    ...(plan === undefined ? [] : [`Plan: ${plan.plan} (${plan.state})`]),
    ...noteLines(notes),
    ...(lastAttempt?.error
      ? errorLines(`The last sync (${lastAttempt.trigger}, ${timeText(lastAttempt.time)}) failed`, lastAttempt.error)
      : []),
  ];
}

/** Errors, totals and the plan come last, where a long list leaves the reader. */
export function syncText(report: SyncReport): readonly string[] {
  const { source, preview, counts, devices, leftOut, notes, drops, confirm = "" } = report;
  const having = (action: DeviceChange["action"]): readonly DeviceChange[] =>
    devices.filter((each) => each.action === action);
  const count = (action: DeviceChange["action"]): string =>
    String(new Set(having(action).map(({ device }) => device)).size);
  const failed = new Set(
    [...having("failed"), ...notes.filter(({ kind }) => kind === "failed")].map(({ device }) => device),
  );
  const added = having("add").map(({ device }) => device);
  const dropText = drops.map(({ kind, before, after }) => `${kind} ${String(before)} -> ${String(after)}`).join(", ");
  return [
    `Read from ${source}: ${countsText(counts)}.`,
    ...having("add").map(({ device, changes }) => `+ ${device}: ${changes.join(", ")}`),
    ...having("update").flatMap(updateLines),
    ...leftOut.map(({ reason, path, devices: names }) => `Not imported (${reason}): ${path} on ${namesText(names)}`),
    ...noteLines(notes),
    ...having("failed").map(({ device, changes, error }) => `! ${[device, ...changes, error?.message].join(": ")}`),
    ...(preview && drops.length > 0
      ? [`Warning: large drop in rows (${dropText}). The sync needs --confirm ${confirm}`]
      : []),
    preview
      ? `Preview: ${count("add")} to add, ${count("update")} to update, ${String(failed.size)} with errors.`
      : `${count("add")} added, ${count("update")} updated, ${String(failed.size)} failed.`,
    ...(!preview && added.length > 0
      ? [`Next: tenure import ${added.length > SHOWN_CHANGES ? "NAME|SELECTOR" : added.join(" ")}, then sync again`]
      : []),
    ...planLines(report),
  ];
}

function updateLines({ device, changes }: DeviceChange): readonly string[] {
  const more = changes.length - SHOWN_CHANGES;
  const shown = [...changes.slice(0, SHOWN_CHANGES), ...(more > 0 ? [`and ${String(more)} more`] : [])];
  return [`~ ${device}`, ...shown.map((change) => `    ${change}`)];
}

function planLines({ preview, services, plan: outcome, withdrawn, planError }: SyncReport): readonly string[] {
  const names = namesText(services);
  const before = withdrawn === undefined ? [] : [`Withdrew plan ${withdrawn}, which was out of date.`];
  if (planError !== undefined)
    return [...before, ...errorLines(`The inventory is updated, but ${names} cannot be planned`, planError)];
  if (outcome === undefined)
    return [...before, preview && services.length > 0 ? `Services to plan: ${names}.` : "No service to plan."];
  const { plan, state, action } = outcome;
  const text = {
    opened: `Opened plan ${plan} for ${names}. Review it: tenure plan show ${plan}`,
    kept: `Plan ${plan} (${state}) already has the changes of ${names}. Review it: tenure plan show ${plan}`,
    declined: `Plan ${plan} for the same changes was ${state}. To plan them again: tenure plan refresh ${plan}`,
    deferred: `Plan ${plan} (${state}) has earlier data from this source. Sync again when it has ended, or cancel it.`,
  }[action];
  return [...before, text];
}

function noteLines(notes: readonly SourceNote[]): readonly string[] {
  return [...grouped(notes, ({ message }) => message)].map(([message, same]) => {
    const names = namesText(same.map(({ device, service = "" }) => device ?? `service ${service}`));
    return `${same[0]?.kind === "failed" ? "!" : "Note:"} ${names}: ${message}`;
  });
}

function errorLines(what: string, { message, diagnostics = [], remedy }: ApiErrorBody): readonly string[] {
  const details = [
    ...diagnostics.flatMap((each) => formatDiagnostic(each).split("\n")),
    ...(remedy === undefined ? [] : [remedy]),
  ];
  return [`! ${what}: ${message}`, ...details.map((line) => `    ${line}`)];
}

function countsText(counts: SyncReport["counts"]): string {
  return ["devices", "interfaces", "addresses"].map((kind) => `${kind} ${String(counts[kind] ?? 0)}`).join(", ");
}

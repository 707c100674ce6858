/** Turns the outcome records of plans into writes, and groups those into the rows of a report. Pure. */
import type { ReportOutcome } from "../../../analysis/changes/change-report.ts";
import { type DeviceOutcomeKind, PlanState } from "../../../contract/plan-state.ts";
import type { TransactionRecord } from "../../../contract/transaction-record.ts";
import type { OutcomeView } from "../../../graph/reads.ts";
import type { WriteAtRisk } from "../../../plan/lifecycle/change.ts";
import { namesText } from "../../../plan/text/value-text.ts";

/** What one run of a plan did to one device. */
export interface DeviceWrite {
  readonly plan: string;
  /** Empty for the first run. */
  readonly run: string;
  /** Its id. */
  readonly device: string;
  /** In epoch milliseconds. */
  readonly time: number;
  readonly outcome: ReportOutcome;
  readonly message?: string | undefined;
}

export type WriteGroup = [DeviceWrite, ...DeviceWrite[]];

const OUTCOMES: Readonly<Record<DeviceOutcomeKind, ReportOutcome>> = {
  applied: "applied",
  "not-applied": "not-applied",
  "rolled-back": "rolled-back",
  compensated: "rolled-back",
  "compensation-refused": "undo-failed",
  unknown: "unknown",
};

/** The parts of transaction ids and of outcome keys that do not tell runs apart. */
const NO_RUN: ReadonlySet<string> = new Set(["rollback", ...Object.values(PlanState)]);

/** A row has one time, so a slow rollout gets several rows. */
const ROW_SPAN_MS = 10 * 60_000;

/** `records` are oldest first. Recovery corrects the outcome of a write, which keeps its time. */
export function deviceWrites(
  records: readonly OutcomeView[],
  open: readonly TransactionRecord[],
): readonly DeviceWrite[] {
  const writes = new Map<string, DeviceWrite>();
  for (const write of [...records.flatMap(recordedWrite), ...open.flatMap(runningWrites)]) {
    const key = `${write.plan} ${write.run} ${write.device}`;
    const earlier = writes.get(key);
    if (earlier === undefined || earlier.outcome === "not-applied") writes.set(key, write);
    else if (corrects(write, earlier)) writes.set(key, { ...write, time: earlier.time });
  }
  return [...writes.values()];
}

/** A write counts as applied only once it is saved. A later rollback has an out-of-band row of its own. */
export function withRisks(writes: readonly DeviceWrite[], risks: readonly WriteAtRisk[]): readonly DeviceWrite[] {
  const byWrite = new Map(risks.filter(({ waits }) => !waits).map((each) => [`${each.plan} ${each.device}`, each]));
  return writes.map((write) => {
    const risk = write.outcome === "applied" ? byWrite.get(`${write.plan} ${write.device}`) : undefined;
    if (risk === undefined) return write;
    return { ...write, outcome: risk.isLost ? write.outcome : "not-saved", message: risk.message };
  });
}

function corrects(later: DeviceWrite, earlier: DeviceWrite): boolean {
  // The first round of a device test has written, even if the second does not.
  if (later.outcome === "not-applied") return earlier.outcome !== "rolled-back";
  return later.outcome !== "applying";
}

function recordedWrite(record: OutcomeView): DeviceWrite | [] {
  const { plan, device, transaction, key, time, outcome } = record;
  // It only notes that the plan of a late device has been applied.
  if (key === `${plan}/${device}/late`) return [];
  const write = { plan, device, run: runOf(transaction ?? key, record), time: Date.parse(time) };
  const result = OUTCOMES[outcome.kind];
  if (outcome.test !== undefined && result === "rolled-back")
    return { ...write, outcome: "tested", message: outcome.test.passed ? "passed" : "failed" };
  return { ...write, outcome: result, message: result === "applied" ? undefined : outcome.message };
}

function runningWrites({ plan, transaction, devices, openedAt }: TransactionRecord): readonly DeviceWrite[] {
  const sent = Object.values(devices).filter(({ state, recorded }) => state !== "intended" && recorded !== true);
  return sent.map(({ device, sentAt = openedAt }) => {
    return { plan, device, run: runOf(transaction, { plan, device }), time: sentAt, outcome: "applying" };
  });
}

/** `p-1/retry-2/d-3` gives `retry-2`. */
function runOf(id: string, { plan, device }: Pick<DeviceWrite, "plan" | "device">): string {
  const parts = id.split("/").filter((part) => part !== plan && part !== device && !NO_RUN.has(part));
  return parts.join("/");
}

/** The devices that had the same outcome in one run, at about the same time. Oldest first. */
export function groupWrites(writes: readonly DeviceWrite[]): readonly WriteGroup[] {
  const groups: WriteGroup[] = [];
  const latest = new Map<string, WriteGroup>();
  for (const write of [...writes].sort((a, b) => a.time - b.time)) {
    const key = `${write.plan} ${write.run} ${write.outcome}`;
    const group = latest.get(key);
    if (group !== undefined && write.time - group[0].time <= ROW_SPAN_MS) group.push(write);
    else {
      const started: WriteGroup = [write];
      groups.push(started);
      latest.set(key, started);
    }
  }
  return groups;
}

/** The message of some devices in a row of `total`. It names a device once, and not at all if the row has only that one. */
export function detailLine(message: string, names: readonly string[], total: number): string {
  const [first = ""] = names;
  if (total === 1)
    return message
      .split("; ")
      .map((part) => withoutName(part, first))
      .join("; ");
  const isNamed = names.some((name) => message.startsWith(`${name}: `) || message.startsWith(`${name} `));
  return isNamed || names.length === total ? message : `${namesText(names)}: ${message}`;
}

/** `r1: timed out` and `r1 /system: changed` lose the name. `r1 is paused` keeps it. */
function withoutName(text: string, name: string): string {
  const hasPrefix = text.startsWith(`${name}: `) || text.startsWith(`${name} /`);
  return hasPrefix ? text.slice(name.length + 1).trimStart() : text;
}

/** Evaluates health checks against a device's state before and after a change. */
import type { DataTree } from "../../model/tree.ts";
import { matchesWildcard } from "../../model/wildcard.ts";
import type {
  CheckSubject,
  HealthCheck,
  PathCheck,
  PingCheck,
  StatusCheck,
  StayUpCheck,
} from "../../plan/documents/health-check.ts";
import { compareTables } from "../../plan/state/compare-tables.ts";
import { stateFailures } from "../../plan/state/state-text.ts";
import { isUp } from "../../plan/state/tables.ts";
import { KIND_NOUNS, pingText } from "../../plan/text/check-text.ts";
import { CompileBudget } from "../../services/compile/compile-budget.ts";
import { decodeValue, encodeValue, readCondition, shownValue, usesBefore } from "../../services/compile/condition.ts";
import { type CheckRead, STATUS_TABLES } from "./check-read.ts";
import { type DeviceState, statusReader } from "./device-state.ts";
import { establishedSession, prefixBaseline, prefixFailures } from "./prefix-check.ts";
import { mapInSteps, withPauses } from "../../model/steps.ts";

/** What one check needs of the time before the change: ids with their states, or paths with encoded values. */
export type Baseline = readonly (readonly [string, string])[];

const SHOWN_CHARACTERS = 200;

/** Reads for every kind of check, so that an unreadable one fails before the first write. */
export async function readBaseline(check: CheckSubject, read: CheckRead, running: DataTree): Promise<Baseline> {
  if (check.kind === "path") {
    const { values, unreadable } = await read.state.values(check.path);
    if (!usesBefore(check.condition)) return [];
    if (unreadable.length > 0) throw new Error(unreadable[0]);
    return [...values].map(([path, value]) => [path, encodeValue(value)]);
  }
  if (check.kind === "status") return (await statusFailures(check, read)).length === 0 ? [[check.id, check.state]] : [];
  if (check.kind === "ping") return (await pingFailures(check, read)).length === 0 ? [[check.address, "up"]] : [];
  if (check.kind === "stay-up") return upBefore(check, read, running);
  const sessions =
    check.id === undefined
      ? (await upBefore({ kind: "stay-up", of: "BGPPeer", except: check.except }, read, running)).map(([id]) => id)
      : [await establishedSession(check.id, read)];
  return prefixBaseline(sessions, read);
}

async function upBefore(check: StayUpCheck, read: CheckRead, running: DataTree): Promise<Baseline> {
  const rows = await read.rows(check.of);
  // Access control hides data without an error, and an empty baseline would pass any change.
  const configured = statusReader(read.state.model, check.of)?.enabled(running) ?? [];
  if (configured.length > 0 && rows.every(({ value }) => value === "unknown"))
    throw new Error(
      `the device reports no status for any configured ${KIND_NOUNS[check.of]}; check the user's read permissions`,
    );
  return rows
    .filter(({ key, value }) => isUp(value) && !isExcepted(check, key))
    .map(({ key, value }) => [key, String(value)]);
}

/**
 * A check that passed before the write may pass after it on the earlier state. So may any path check: its condition
 * can be true of some nodes, or compare a counter that grows under either configuration.
 */
export function holdSecondsOf({ kind, holdSeconds = 0 }: HealthCheck, baseline: Baseline): number {
  return kind === "path" || baseline.length > 0 ? holdSeconds : 0;
}

/** An interface includes its subinterfaces. */
function isExcepted({ of, except }: StayUpCheck, id: string): boolean {
  return except.some((pattern) => matchesWildcard(pattern, id) || (of === "Interface" && id.startsWith(`${pattern}.`)));
}

/** What contradicts the check; empty if it passes. */
export function checkFailures(
  check: CheckSubject,
  read: CheckRead,
  baseline: Baseline,
  breathe?: () => Promise<void>,
): Promise<readonly string[]> {
  switch (check.kind) {
    case "stay-up":
      return stayUpFailures(check, read, baseline);
    case "status":
      return statusFailures(check, read);
    case "prefixes":
      return prefixFailures(check, read, baseline);
    case "ping":
      return pingFailures(check, read);
    case "path":
      return pathFailures(check, read.state, new Map(baseline), breathe);
  }
}

/** The comparison of the state check, on one table. */
async function stayUpFailures({ of }: StayUpCheck, read: CheckRead, baseline: Baseline): Promise<readonly string[]> {
  const name = STATUS_TABLES[of];
  const before = baseline.map(([key, value]) => ({ key, value }));
  return stateFailures(compareTables([{ name, rows: before }], [{ name, rows: await read.rows(of) }]));
}

async function statusFailures({ of, id, state: expected }: StatusCheck, read: CheckRead): Promise<readonly string[]> {
  const { value } = (await read.row(of, id)) ?? {};
  if (value !== undefined && value !== "unknown" && isUp(value) === (expected === "up")) return [];
  return [`${KIND_NOUNS[of]} ${id} is ${value ?? "missing"}, expected ${expected}`];
}

/** One reply is enough, because the first request is often lost while the next hop is resolved. */
async function pingFailures(check: PingCheck, read: CheckRead): Promise<readonly string[]> {
  const { output, replies } = await read.ping(check);
  if (replies !== undefined) return replies > 0 ? [] : [`${pingText(check)} got no reply`];
  const lastRow = output.trim().split("\n").at(-1) ?? "";
  return [`${pingText(check)} failed: ${lastRow.slice(0, SHOWN_CHARACTERS) || "no output"}`];
}

async function pathFailures(
  { path, condition }: PathCheck,
  state: DeviceState,
  baseline: ReadonlyMap<string, string>,
  breathe: (() => Promise<void>) | undefined,
): Promise<readonly string[]> {
  const { values, unreadable } = await state.values(path);
  if (unreadable.length > 0) return unreadable;
  if (values.size === 0) return [`no data at ${path}`];
  const program = readCondition(condition);
  if (typeof program !== "function") return [`${condition}: ${program.message}`];
  const budget = new CompileBudget();
  const steps = mapInSteps(values, ([at, value]) => {
    // The node that spent the budget has failed the check.
    if (budget.spent) return [];
    budget.work.startStretch();
    const earlier = baseline.get(at);
    const before = earlier === undefined ? null : decodeValue(earlier);
    const outcome = program({ value, before }, budget);
    if (outcome.kind === "value" && outcome.value === true) return [];
    const was = before === null ? "" : ` (before: ${shownValue(before, condition).slice(0, SHOWN_CHARACTERS)})`;
    const found = `${at} is ${shownValue(value, condition).slice(0, SHOWN_CHARACTERS)}${was}, expected ${condition}`;
    if (outcome.kind === "problem") return [`${found}: ${outcome.problem.message}`];
    return [outcome.value === false ? found : `${found}: the condition is not a boolean`];
  });
  const failures = (await withPauses(steps, breathe)).flat();
  return [...failures, ...[...baseline.keys()].filter((at) => !values.has(at)).map((at) => `${at} no longer exists`)];
}

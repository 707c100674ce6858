/** The warnings of a plan or procedure about today's routes, and about the state checks that their loss would fail. */
import { groupBy } from "../../model/grouped.ts";
import type { PlanSection } from "../documents/plan-document.ts";
import type { CheckStep, Round, Step } from "../documents/procedure-terms.ts";
import { drainedReadOf } from "../procedure/drained-checks.ts";
import { isTemporary, revertOf, stepText } from "../procedure/steps.ts";
import { compareNames, deviceRanges } from "../review/device-ranges.ts";
import { exceptAdvice } from "../state/except-hint.ts";
import { isExcepted } from "../state/expected-state.ts";
import { PrefixNames, prefixName } from "../state/prefix-names.ts";
import { keyParts } from "../state/totals.ts";
import { counted } from "../text/value-text.ts";
import type { AffectedRoutes, RouteLoss } from "./affected-routes.ts";

export interface DeviceRoutes extends Pick<PlanSection, "name" | "state" | "deletedPrefixes"> {
  readonly routes: AffectedRoutes;
}

export interface RoundRoutes {
  /** The `except` of its checks is in the form of `exceptPatterns`. */
  readonly steps: Round["steps"];
  /** By the index of the step. */
  readonly changes: ReadonlyMap<number, readonly DeviceRoutes[]>;
}

interface Warning {
  readonly name: string;
  readonly text: string;
}

const MOST_WARNINGS = 20;

export function planRouteWarnings(devices: readonly DeviceRoutes[]): readonly string[] {
  return warningLines(devices.flatMap(noteWarnings), devices.flatMap(ownCheckWarnings));
}

/** A drain affects routes on purpose, so only its checks matter. */
export function procedureRouteWarnings(rounds: readonly RoundRoutes[]): readonly string[] {
  const notes = rounds.flatMap(({ steps, changes }) =>
    [...steps.entries()].flatMap(([index, step]) => {
      const devices = isTemporary(steps, index) ? [] : (changes.get(index) ?? []);
      const own = [...devices.flatMap(noteWarnings), ...devices.flatMap(ownCheckWarnings)];
      return own.map(({ name, text }) => ({ name, text: `in ${stepText(index, step)}, ${text}` }));
    }),
  );
  return warningLines(notes, rounds.flatMap(roundCheckWarnings));
}

function noteWarnings({ name, routes }: DeviceRoutes): readonly Warning[] {
  return routes.notes.map((text) => ({ name, text }));
}

function ownCheckWarnings(device: DeviceRoutes): readonly Warning[] {
  const { name, state } = device;
  const losses = state?.onLoss === "undo" ? lossesBeyond(device, state.except) : [];
  return losses.length === 0 ? [] : [{ name, text: failureText("the state check", losses) }];
}

/** For each device, the first check that fails. */
function roundCheckWarnings(round: RoundRoutes): readonly Warning[] {
  const all = [...round.steps.entries()].flatMap(([index, step]) =>
    step.kind === "check" ? stepCheckWarnings(round, index, step) : [],
  );
  return groupBy(all, ({ name }) => name).map(([first]) => first);
}

function stepCheckWarnings({ steps, changes }: RoundRoutes, check: number, step: CheckStep): readonly Warning[] {
  const inEffect = [...changes]
    .filter(([index]) => isComparedBy(steps, index, check))
    .flatMap(([, devices]) => devices);
  return groupBy(inEffect, ({ name }) => name).flatMap((own) => {
    const [{ name }] = own;
    // Each step is compared with today's routes, so a later one may restore what an earlier one loses.
    const losses = own.flatMap((device) =>
      lossesBeyond(device, step.except).map((loss) => (device === own.at(-1) ? loss : { ...loss, isCertain: false })),
    );
    const subject = `the state check in step ${String(check + 1)}`;
    return losses.length === 0 ? [] : [{ name, text: failureText(subject, losses) }];
  });
}

/** Whether the change lies between the two reads of the check, and is still in effect. */
function isComparedBy(steps: readonly Step[], change: number, check: number): boolean {
  const isBetween = change >= (drainedReadOf(steps, check) ?? 0) && change < check;
  return isBetween && (revertOf(steps, change) ?? Infinity) > check;
}

function lossesBeyond({ routes, deletedPrefixes = [] }: DeviceRoutes, except: readonly string[] = []): RouteLoss[] {
  const allowed = new PrefixNames([...except, ...deletedPrefixes]);
  return routes.losses
    .filter(({ table, row }) => table !== "bgp-sent" || !isExcepted(except, table, row))
    .map((loss) => {
      const { vrf } = keyParts(loss.row.key);
      return { ...loss, prefixes: loss.prefixes.filter((prefix) => !allowed.has(prefix, vrf)) };
    })
    .filter(({ prefixes }) => prefixes.length > 0);
}

function failureText(subject: string, losses: readonly RouteLoss[]): string {
  const entries = losses.flatMap(({ row, prefixes }) => {
    const { vrf } = keyParts(row.key);
    return prefixes.map((prefix) => prefixName(prefix, vrf));
  });
  const will = losses.some(({ isCertain }) => isCertain) ? "will" : "may";
  return `${subject} ${will} fail. If the loss is intended, ${exceptAdvice([...new Set(entries)])}`;
}

/** Devices with the same warning share a line. */
function warningLines(notes: readonly Warning[], checks: readonly Warning[]): readonly string[] {
  const linesOf = (warnings: readonly Warning[], topic: string): readonly string[] => {
    const sorted = warnings.toSorted((a, b) => compareNames(a.name, b.name));
    const lines = groupBy(sorted, ({ text }) => text).map(
      (same) => `${deviceRanges([...new Set(same.map(({ name }) => name))])}: ${same[0].text}`,
    );
    const more = lines.length - MOST_WARNINGS;
    return more > 0 ? [...lines.slice(0, MOST_WARNINGS), `${counted(more, "more warning")} about ${topic}`] : lines;
  };
  return [...linesOf(notes, "today's routes"), ...linesOf(checks, "state checks")];
}

/** The warnings of a plan or procedure about today's routes, and about the state checks that their loss would fail. */
import { groupBy } from "../../model/grouped.ts";
import type { PlanSection } from "../documents/plan-document.ts";
import type { CheckStep, Round, Step } from "../documents/procedure-terms.ts";
import { drainedReadOf } from "../procedure/drained-checks.ts";
import { isTemporary, revertOf, stepText } from "../procedure/steps.ts";
import { compareNames, deviceRanges } from "../review/device-ranges.ts";
import { lossAdvice } from "../state/except-hint.ts";
import { areAllStated, isExcepted } from "../state/expected-state.ts";
import { PrefixNames, statedName } from "../state/prefix-names.ts";
import { statedOn } from "../state/stated-losses.ts";
import { keyParts } from "../state/totals.ts";
import { counted, namesText } from "../text/value-text.ts";
import type { AffectedRoutes, RouteLoss } from "./affected-routes.ts";

export interface DeviceRoutes extends Pick<PlanSection, "name" | "state" | "deletedPrefixes" | "takesDown"> {
  readonly routes: AffectedRoutes;
  readonly expectLoss?: readonly string[] | undefined;
}

/** Harm that is known before the write. */
export interface UnstatedLoss {
  /** A sentence without its period. */
  readonly problem: string;
  /** The entries of `expectLoss` that would allow it. */
  readonly statements: readonly string[];
  /** It is a new advertisement, so they belong in `expectGain`. */
  readonly isGain?: true;
}

/** A check of one device, and the losses that it does not allow. */
interface Failure {
  readonly name: string;
  readonly check: string;
  readonly losses: readonly RouteLoss[];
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
/** For more prefixes than this, one statement names their peer. */
const MOST_STATED = 10;

export function planLosses(devices: readonly DeviceRoutes[]): readonly UnstatedLoss[] {
  return withoutMoved(devices).flatMap(ownCheckFailures).flatMap(certainLoss);
}

export function procedureLosses(rounds: readonly RoundRoutes[]): readonly UnstatedLoss[] {
  return rounds.flatMap(roundCheckFailures).flatMap(certainLoss);
}

/** A subnet that one device gets and another deletes is moving. */
function withoutMoved(devices: readonly DeviceRoutes[]): readonly DeviceRoutes[] {
  const deleted = new PrefixNames(devices.flatMap(({ deletedPrefixes = [] }) => deletedPrefixes));
  const isMoved = ({ by, row, prefixes }: RouteLoss): boolean =>
    by === "address" && prefixes.every((prefix) => deleted.has(prefix, keyParts(row.key).vrf));
  return devices.map((device) => {
    const losses = device.routes.losses.filter((loss) => !isMoved(loss));
    return { ...device, routes: { ...device.routes, losses } };
  });
}

function certainLoss({ name, losses }: Failure): readonly UnstatedLoss[] {
  const certain = losses.filter(({ isCertain }) => isCertain);
  const kindOf = ({ table, isDeleted, cause, newPort, by }: RouteLoss): string =>
    [table, isDeleted, cause, newPort, by].join();
  return groupBy(certain, kindOf).map((same) => {
    const [{ table, isDeleted, cause = "whose prefixes may have no other path" }] = same;
    const prefixes = namesText([...new Set(same.flatMap((loss) => loss.prefixes))]);
    const rows = namesText([...new Set(same.map(({ row }) => row.of ?? row.key))]);
    const problems = {
      "bgp-sent": `stop advertising ${prefixes} to ${rows}`,
      "bgp-received": `lose ${prefixes} from ${rows}, its only source`,
      bgp: `lose the BGP session with ${rows}, ${cause}`,
      interfaces: isDeleted
        ? `keep only a part of ${prefixes} on ${rows}`
        : `lose ${rows}, its only route to ${prefixes}`,
      routes: routeProblem(same[0], prefixes, rows),
    };
    return { problem: `${name} would ${problems[table]}`, statements: statementsFor(same) };
  });
}

function routeProblem({ by, newPort, isDeleted }: RouteLoss, prefixes: string, rows: string): string {
  if (by === "stub area") return `stop advertising ${prefixes} in OSPF: a stub area carries no redistributed routes`;
  if (by === "address")
    return `lose its path to ${prefixes}: that subnet is in use elsewhere, and ${newPort} would get it too`;
  if (newPort !== undefined)
    return `lose its path to ${prefixes}: a static route leads over ${newPort} instead, and no check can test that`;
  return isDeleted
    ? `lose its only route to ${prefixes}`
    : `discard traffic to ${prefixes}, which is a part of its route to ${rows}`;
}

function statementsFor(losses: readonly RouteLoss[]): readonly string[] {
  const statements = losses.flatMap(({ row, prefixes }) => {
    const { name: peer, vrf } = keyParts(row.key);
    const subjects = prefixes.length === 0 || prefixes.length > MOST_STATED ? [peer] : prefixes;
    return subjects.map((each) => statedName(each, vrf));
  });
  return [...new Set(statements)];
}

export function planRouteWarnings(devices: readonly DeviceRoutes[]): readonly string[] {
  return warningLines(devices.flatMap(noteWarnings), withoutMoved(devices).flatMap(ownCheckWarnings));
}

/** A drain affects routes on purpose, so only its checks matter. */
export function procedureRouteWarnings(rounds: readonly RoundRoutes[]): readonly string[] {
  const notes = rounds.flatMap(({ steps, changes }) =>
    [...steps.entries()].flatMap(([index, step]) => {
      const devices = isTemporary(steps, index) ? [] : (changes.get(index) ?? []);
      const own = [...devices.flatMap(noteWarnings), ...withoutMoved(devices).flatMap(ownCheckWarnings)];
      return own.map(({ name, text }) => ({ name, text: `in ${stepText(index, step)}, ${text}` }));
    }),
  );
  return warningLines(notes, rounds.flatMap(roundCheckFailures).map(failureWarning));
}

function noteWarnings({ name, routes }: DeviceRoutes): readonly Warning[] {
  return routes.notes.map((text) => ({ name, text }));
}

function ownCheckWarnings(device: DeviceRoutes): readonly Warning[] {
  return ownCheckFailures(device).map(failureWarning);
}

function ownCheckFailures(device: DeviceRoutes): readonly Failure[] {
  const { name, state } = device;
  const losses = state?.onLoss === "undo" ? lossesBeyond(device, state.except) : [];
  return losses.length === 0 ? [] : [{ name, check: "the state check", losses }];
}

/** For each device, the first check that fails. */
function roundCheckFailures(round: RoundRoutes): readonly Failure[] {
  const all = [...round.steps.entries()].flatMap(([index, step]) =>
    step.kind === "check" ? stepCheckFailures(round, index, step) : [],
  );
  return groupBy(all, ({ name }) => name).map(([first]) => first);
}

function stepCheckFailures({ steps, changes }: RoundRoutes, check: number, step: CheckStep): readonly Failure[] {
  const inEffect = [...changes]
    .filter(([index]) => isComparedBy(steps, index, check))
    .flatMap(([, devices]) => devices);
  const stated = inEffect.flatMap(({ expectLoss = [] }) => expectLoss);
  return groupBy(withoutMoved(inEffect), ({ name }) => name).flatMap((own) => {
    const [{ name }] = own;
    // Each step is compared with today's routes, so a later one may restore what an earlier one loses.
    const losses = own.flatMap((device) =>
      lossesBeyond({ ...device, expectLoss: stated }, step.except).map((loss) =>
        device === own.at(-1) ? loss : { ...loss, isCertain: false },
      ),
    );
    const subject = `the state check in step ${String(check + 1)}`;
    return losses.length === 0 ? [] : [{ name, check: subject, losses }];
  });
}

/** Whether the change lies between the two reads of the check, and is still in effect. */
function isComparedBy(steps: readonly Step[], change: number, check: number): boolean {
  const isBetween = change >= (drainedReadOf(steps, check) ?? 0) && change < check;
  return isBetween && (revertOf(steps, change) ?? Infinity) > check;
}

function lossesBeyond(device: DeviceRoutes, ofCheck: readonly string[] = []): RouteLoss[] {
  const { name, routes, expectLoss, deletedPrefixes = [] } = device;
  const stated = statedOn(name, expectLoss);
  const except = [...ofCheck, ...stated];
  const named = new PrefixNames(except);
  const deleted = new PrefixNames(deletedPrefixes);
  const statesPorts = areAllStated(device.takesDown?.interfaces, except);
  return routes.losses
    .filter(({ isSevered }) => !(isSevered && statesPorts))
    .filter(({ table, row, isCertain }) => !isExcepted(table === "bgp-sent" || isCertain ? except : stated, table, row))
    .map((loss) => {
      const { vrf } = keyParts(loss.row.key);
      const isAllowed = (prefix: string): boolean =>
        named.has(prefix, vrf) || (!loss.isDeleted && deleted.has(prefix, vrf));
      return { ...loss, prefixes: loss.prefixes.filter((prefix) => !isAllowed(prefix)) };
    })
    .filter(({ table, prefixes }) => table === "bgp" || prefixes.length > 0);
}

function failureWarning({ name, check, losses }: Failure): Warning {
  const will = losses.some(({ isCertain }) => isCertain) ? "will" : "may";
  return { name, text: `${check} ${will} fail. If the loss is intended, ${lossAdvice(statementsFor(losses))}` };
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

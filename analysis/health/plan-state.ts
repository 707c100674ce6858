/** Turns the requested comparisons of state into the one of a plan section. */
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { type StateTerms, longestTiming } from "../../plan/documents/health-check.ts";
import { SETTLE_SECONDS } from "../../plan/state/settling.ts";
import { DEFAULT_TOLERANCE, TABLE_NAMES } from "../../plan/state/tables.ts";
import { peerSubject } from "../../resources/status.ts";
import { type CheckSpec, durationSeconds } from "../../services/documents/checks/check-spec.ts";
import type { Timing } from "./assign-checks.ts";
import { subjectId } from "./device-state.ts";
import { sessionPattern } from "./plan-checks.ts";

export type StateSpec = Extract<CheckSpec, { readonly check: "state" }>;

const DELAY_SECONDS = 10;
const REPORT_SETTLE_SECONDS = 20;
/** OSPF drops a silent neighbor after 40 s by default, and IS-IS after 30 s. */
const HOLD_SECONDS = 45;

export function planState(specs: readonly StateSpec[], witnesses: StateTerms["witnesses"]): StateTerms | undefined {
  if (specs.length === 0) return undefined;
  const onLoss = specs.every((spec) => spec.onLoss === "report") ? "report" : "undo";
  const timings = specs.map(({ delay = "", settle = "", hold = "" }) => ({
    delaySeconds: durationSeconds(delay) ?? DELAY_SECONDS,
    settleSeconds: durationSeconds(settle) ?? (onLoss === "report" ? REPORT_SETTLE_SECONDS : SETTLE_SECONDS),
    holdSeconds: onLoss === "report" ? 0 : (durationSeconds(hold) ?? HOLD_SECONDS),
  }));
  const except = exceptPatterns(specs.flatMap((spec) => spec.except ?? []));
  return { onLoss, except, witnesses, ...countTerms(specs), ...longestTiming(timings) };
}

/**
 * The check that nobody asked for. It takes over what the request says in its other checks: their exact exceptions, the times
 * that they give, and the witnesses of a report.
 */
export function defaultState(
  specs: readonly CheckSpec[],
  witnesses: StateTerms["witnesses"],
  timing: Timing = {},
): StateTerms {
  const longest = (field: "delay" | "settle" | "hold"): number | undefined => {
    const given = [timing, ...specs].flatMap((spec) => durationSeconds(spec[field] ?? "") ?? []);
    return given.length === 0 ? undefined : Math.max(...given);
  };
  return {
    onLoss: "undo",
    isDefault: true,
    except: exceptPatterns(specs.flatMap(exceptionsOf).filter(namesOneThing)),
    witnesses,
    ...countTerms(specs.filter((spec) => spec.check === "state")),
    delaySeconds: longest("delay") ?? 0,
    settleSeconds: longest("settle") ?? SETTLE_SECONDS,
    holdSeconds: longest("hold") ?? 0,
  };
}

/** A wildcard or a table would switch off more of the default check than the check that has it. */
export function namesOneThing(exception: string): boolean {
  return !exception.includes("*") && !TABLE_NAMES.some((table) => table === exception);
}

function exceptionsOf(spec: CheckSpec): readonly string[] {
  if (spec.check === "interface") return spec.state === "down" ? [spec.name] : [];
  if (spec.check === "bgp-peer") return spec.state === "down" ? [subjectId(peerSubject(spec.address, spec.vrf))] : [];
  return "except" in spec ? (spec.except ?? []) : [];
}

/** Adds `192.0.2.1 vrf red`, the key of a session, for `192.0.2.1@red`. */
export function exceptPatterns(stated: readonly string[]): string[] {
  const patterns = stated.flatMap((each) =>
    each.includes("@") || each.includes(":") ? [each, sessionPattern(each)] : each,
  );
  return [...new Set(patterns)].sort();
}

/** The strictest of the checks. */
function countTerms(specs: readonly StateSpec[]): Pick<StateTerms, "prefixes" | "tolerance"> {
  const prefixes = [...new Set(specs.flatMap((spec) => spec.prefixes ?? []))].sort();
  const tolerance =
    specs.length === 0 ? DEFAULT_TOLERANCE : Math.min(...specs.map((spec) => spec.tolerance ?? DEFAULT_TOLERANCE));
  return {
    ...(prefixes.length > 0 && { prefixes }),
    ...(tolerance !== DEFAULT_TOLERANCE && { tolerance }),
  };
}

/** The mark of a device in the terms of a check. */
export function countsOnlyMark({ shell }: DeviceProfile): Pick<StateTerms, "countsOnly"> {
  return shell?.prefixes === undefined ? { countsOnly: true } : {};
}

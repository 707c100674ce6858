/** When a plan's approvals allow it to be applied. Times are epoch milliseconds. */
import { DEFAULT_ZONE, spanText, timestampText } from "../text/time-text.ts";

export interface TimedApproval {
  readonly hold: "hold" | "start";
  readonly at?: number | undefined;
  readonly expires: number | undefined;
  /** The approver gave `--until`. Otherwise `expires` comes from `approval.expiresAfter`. */
  readonly hasEnd?: true | undefined;
}

export interface ApprovalWindow {
  readonly at: number | undefined;
  readonly until: number | undefined;
  /** `manual`: an approver asked for `--hold`, so only `plan apply` starts the plan. */
  readonly start: "automatic" | "manual";
}

export const ANY_TIME: ApprovalWindow = { at: undefined, until: undefined, start: "automatic" };

/** The year 2100. Temporal's timers do not reach much further. */
export const LATEST_TIME = 4_102_444_800_000;

/** A start this far in the past still counts as now. */
const GRACE_MS = 60_000;

/** A window may be open already. If it opened longer ago than this, its month or year is taken for a typo. */
export const OLDEST_START_DAYS = 14;

export function isOldStart(at: number, now: number): boolean {
  return at < now - OLDEST_START_DAYS * 86_400_000;
}

/** The time that all approvals have in common. */
export function commonWindow(approvals: readonly TimedApproval[]): ApprovalWindow {
  const starts = approvals.flatMap(({ at }) => at ?? []);
  const ends = approvals.flatMap(({ expires }) => expires ?? []);
  return {
    at: starts.length === 0 ? undefined : Math.max(...starts),
    until: ends.length === 0 ? undefined : Math.min(...ends),
    start: approvals.some(({ hold, at }) => hold === "hold" && at === undefined) ? "manual" : "automatic",
  };
}

/** `start`: approved with `--at` or `--hold`. `end`: with `--until` alone. */
export type Condition = "start" | "end";

export function conditionOf({ hold, at, hasEnd }: TimedApproval): Condition | undefined {
  if (hold === "hold" || at !== undefined) return "start";
  return hasEnd ? "end" : undefined;
}

export function hasExpired({ until }: ApprovalWindow, now: number): boolean {
  return until !== undefined && until <= now;
}

/** Allows for a small difference between two clocks. */
export function isTooEarly({ at }: ApprovalWindow, now: number): boolean {
  return at !== undefined && now < at - GRACE_MS;
}

export interface WindowRequest extends Pick<TimedApproval, "hold" | "at"> {
  readonly until?: number | undefined;
}

export interface WindowContext {
  readonly now: number;
  readonly zone?: string;
  readonly earlier: readonly TimedApproval[];
  readonly expiresAfterMs: number | undefined;
}

/** The times to journal with an approval. One that starts later holds the plan. */
export function timedApproval(
  { hold, at, until }: WindowRequest,
  { now, expiresAfterMs }: WindowContext,
): TimedApproval {
  const expires = expiresAfterMs === undefined ? until : Math.min(until ?? Infinity, now + expiresAfterMs);
  if (at === undefined) return { hold, expires, ...(until !== undefined && { hasEnd: true }) };
  return { hold: at > now ? "hold" : hold, at, expires };
}

/** Why the requested window cannot be used; undefined if it can. */
export function windowRefusal(request: WindowRequest, context: WindowContext): string | undefined {
  const { hold, at, until } = request;
  const { now, zone = DEFAULT_ZONE, earlier, expiresAfterMs = Infinity } = context;
  const shown = (time: number): string => timestampText(time, zone);
  if (until !== undefined && until <= now) return `--until ${shown(until)} is in the past`;
  if (at !== undefined) {
    if (hold === "hold") return "--at and --hold cannot be combined";
    if (until !== undefined && until <= at) return "--until must be later than --at";
    // A mistyped date must not apply tonight's change right now.
    if (until === undefined && at < now - GRACE_MS) return `--at ${shown(at)} is in the past`;
    if (at >= now + expiresAfterMs)
      return `this approval would expire at ${shown(now + expiresAfterMs)}, before --at (approval.expiresAfter in config.yaml)`;
  }
  const common = commonWindow([...earlier, timedApproval(request, context)]);
  if (!hasExpired(common, Math.max(common.at ?? now, now))) return undefined;
  return `earlier approvals are valid only ${windowText(commonWindow(earlier), zone)}, and this one does not overlap`;
}

/** Empty for a window without limits. */
export function windowText({ at, until }: ApprovalWindow, zone: string | undefined): string {
  return spanText({ from: at, until }, zone ?? DEFAULT_ZONE);
}

/** What a held plan waits for. */
export function heldText(window: ApprovalWindow, zone: string | undefined): string {
  const isScheduled = window.start === "automatic" && (window.at ?? window.until) !== undefined;
  return `${isScheduled ? "the maintenance window" : "plan apply"} ${windowText(window, zone)}`.trimEnd();
}

/** For Temporal's UI, which shows its own times in UTC. */
export function utcText(time: number): string {
  return timestampText(time, DEFAULT_ZONE);
}

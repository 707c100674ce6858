/** The health checks of one device. They are part of its plan section, and so of the approved digest. */
import type { Stored } from "./fields.ts";
import type * as schemas from "./health-check-schema.ts";

export type StayUpCheck = Stored<typeof schemas.stayUpCheck>;
export type StatusCheck = Stored<typeof schemas.statusCheck>;
export type PrefixCheck = Stored<typeof schemas.prefixCheck>;
export type PingCheck = Stored<typeof schemas.pingCheck>;
export type PathCheck = Stored<typeof schemas.pathCheck>;
export type CheckSubject = StayUpCheck | StatusCheck | PrefixCheck | PingCheck | PathCheck;
export type CheckTiming = Stored<typeof schemas.checkTiming>;
export type HealthCheck = Stored<typeof schemas.healthCheck>;
export type StateTerms = Stored<typeof schemas.stateTerms>;
export type Reach = Stored<typeof schemas.reach>;
export type MonitoredKind = StatusCheck["of"];

export function longestTiming(timings: readonly CheckTiming[]): Required<CheckTiming> {
  const longest = (field: keyof CheckTiming): number =>
    timings.reduce((most, each) => Math.max(most, each[field] ?? 0), 0);
  return {
    delaySeconds: longest("delaySeconds"),
    settleSeconds: longest("settleSeconds"),
    holdSeconds: longest("holdSeconds"),
  };
}

/** Defined if the checks do not fit into the time from the first write to the decision. */
export function timingRefusal(timings: readonly CheckTiming[], decisionMs: number): string | undefined {
  const { delaySeconds, settleSeconds, holdSeconds } = longestTiming(timings);
  const [needed, available] = [Math.max(delaySeconds + settleSeconds, holdSeconds), decisionMs / 1000];
  if (timings.length === 0 || needed < available) return undefined;
  return `the health checks may take ${String(needed)}s, but the decision is due after ${String(available)}s; shorten their delay, settling or hold time, or raise transaction.confirmWindow`;
}

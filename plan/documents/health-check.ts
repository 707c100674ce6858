/** The health checks of one device. They are part of its plan section, and so of the approved digest. */
import { type Shape, arrayOf, count, described, objectOf, oneOf, text, unionOf } from "./document-shape.ts";

export const MONITORED_KINDS = ["Interface", "BGPPeer"] as const;
export type MonitoredKind = (typeof MONITORED_KINDS)[number];

/** Everything of this kind that is up before the change must be up after it. */
export interface StayUpCheck {
  readonly kind: "stay-up";
  readonly of: MonitoredKind;
  /** Ids, in which `*` is a wildcard. Includes those that the plan removes or disables. */
  readonly except: readonly string[];
}

export interface StatusCheck {
  readonly kind: "status";
  readonly of: MonitoredKind;
  /** An interface name, a peer address, or `ADDRESS vrf NAME`. */
  readonly id: string;
  readonly state: "up" | "down";
}

/** Sessions that are established before the change keep a share of their accepted prefixes. */
export interface PrefixCheck {
  readonly kind: "prefixes";
  readonly percent: number;
  /** One session, spelled as in StatusCheck. Absent: all but those in `except`. */
  readonly id?: string;
  readonly except: readonly string[];
}

export interface PathCheck {
  readonly kind: "path";
  readonly path: string;
  /** CEL. */
  readonly condition: string;
}

export type CheckSubject = StayUpCheck | StatusCheck | PrefixCheck | PathCheck;

export interface CheckTiming {
  /** From the last write to the first read. */
  readonly delaySeconds: number;
  /** From the first read until a failure is final. */
  readonly settleSeconds: number;
  /** From the last write until a check that passed before it may end. Absent in plans of earlier versions. */
  readonly holdSeconds?: number;
}

export type HealthCheck = CheckSubject & CheckTiming & { readonly service?: string };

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

type Members = Readonly<Record<string, Shape>>;

function checkShape(members: Members, optional: Members = {}): Shape {
  return objectOf(
    { kind: text, ...members, delaySeconds: count, settleSeconds: count },
    { ...optional, holdSeconds: count, service: text },
  );
}

export const healthChecksShape: Shape = described(
  arrayOf(
    unionOf("kind", {
      "stay-up": checkShape({ of: oneOf(MONITORED_KINDS), except: arrayOf(text) }),
      status: checkShape({ of: oneOf(MONITORED_KINDS), id: text, state: oneOf(["up", "down"]) }),
      prefixes: checkShape({ percent: count, except: arrayOf(text) }, { id: text }),
      path: checkShape({ path: text, condition: text }),
    }),
  ),
  "Health checks that must pass before the change is confirmed.",
);

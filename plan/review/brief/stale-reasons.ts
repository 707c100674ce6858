/** The reasons why a plan is stale, once for each cause. */
import { namesText } from "../../text/value-text.ts";
import { deviceRanges } from "../device-ranges.ts";
import { groupBy } from "../../../model/grouped.ts";
import { type Reason, type ReasonCode, type ReasonFacts, deviceOf } from "../reason.ts";

/** A plan or revision that came after the stale plan was made. */
export interface LaterChange {
  readonly label: string;
  /** Those of the stale plan's devices that it changed. */
  readonly devices: readonly string[];
  /** False: it changed desired state only. */
  readonly isSent: boolean;
}

/** Several reasons with one of these codes share a sentence, which names their subjects. */
const FOLDS: Readonly<Partial<Record<ReasonCode, (names: readonly string[]) => string>>> = {
  "desired-changed": (names) => `the desired state of ${deviceRanges(names)} changed`,
  "running-changed": (names) => `the running configuration of ${deviceRanges(names)} changed`,
  "changed-out-of-band": (names) => `${deviceRanges(names)} were changed out of band`,
  "service-changed": (names) => `services ${namesText(names)} were changed`,
};

/**
 * A later change replaces the reasons that it explains. Given `desired-changed` for r1, r2, r3 and r4, and a plan p-1
 * that wrote to r1 and r2, the result is "plan p-1 changed r1, r2" and "the desired state of r3, r4 changed".
 */
export function reasonsByCause(reasons: readonly Reason[], later: readonly LaterChange[] = []): readonly string[] {
  const causes = later.filter((change) => reasons.some((reason) => explains(change, reason)));
  const others = reasons.filter(
    (reason) => !causes.some((change) => explains(change, reason) || reason.code === "omitted"),
  );
  return [
    ...causes.map(
      ({ label, devices, isSent }) =>
        `${label} changed ${isSent ? "" : "the desired state of "}${deviceRanges(devices)}`,
    ),
    ...groupBy(others, ({ code, message }) => (code in FOLDS ? code : message)).map((same) => {
      const fold = FOLDS[same[0].code];
      if (fold === undefined || same.length === 1) return same[0].message;
      return fold([...new Set(same.flatMap(({ subject }) => subject?.name ?? []))]);
    }),
  ];
}

export interface ExplainedOutcome {
  readonly name: string;
  readonly message?: string | undefined;
  readonly reason?: ReasonFacts | undefined;
}

/** The outcome of a device as a reason of its plan, if the cause is that a device changed. */
export function staleReasonOf({ name, message = "", reason }: ExplainedOutcome): Reason | undefined {
  if (reason?.code === "desired-changed") return { ...reason, message };
  if (reason?.code !== "running-changed") return undefined;
  // A worker's report does not name its own device.
  return { ...reason, message: deviceOf(reason) === name ? `${name}: ${message}` : message };
}

function explains({ devices, isSent }: LaterChange, reason: Reason): boolean {
  const isEffect = reason.code === "desired-changed" || (isSent && reason.code === "running-changed");
  return isEffect && devices.some((name) => name === deviceOf(reason));
}

/** The reasons why a plan is stale, once for each cause. Plans store their reasons only as sentences, so these are parsed. */
import { namesText } from "../../text/value-text.ts";
import { deviceRanges } from "../device-ranges.ts";
import { groupBy } from "../../../model/grouped.ts";

/** A plan or revision that came after the stale plan was made. */
export interface LaterChange {
  readonly label: string;
  /** Those of the stale plan's devices that it changed. */
  readonly devices: readonly string[];
  /** False: it changed desired state only. */
  readonly isSent: boolean;
}

const DESIRED =
  /^([^\s:]+) \/.*(?:: its |: now refers |: required by |…$)|^the desired configuration of (\S+) (?:has )?changed(?! at)/u;
const RUNNING = /^(\S+)(?:: the running configuration changed since the plan| was changed by plan)/u;
const MORE = /^and \d+ more$/u;

/** Each pattern captures a name. Several reasons of one pattern share a sentence. */
const FOLDS: readonly (readonly [RegExp, (names: readonly string[]) => string])[] = [
  [DESIRED, (names) => `the desired state of ${deviceRanges(names)} changed`],
  [RUNNING, (names) => `the running configuration of ${deviceRanges(names)} changed`],
  [/^(\S+) was changed out of band$/u, (names) => `${deviceRanges(names)} were changed out of band`],
  [/^service (\S+) was changed since the plan was made$/u, (names) => `services ${namesText(names)} were changed`],
];

export function reasonsByCause(reasons: readonly string[], later: readonly LaterChange[] = []): readonly string[] {
  const causes = later.filter((change) => reasons.some((reason) => explains(change, reason)));
  const others = reasons.filter((reason) => !causes.some((change) => explains(change, reason) || MORE.test(reason)));
  const foldOf = (reason: string) => FOLDS.find(([pattern]) => pattern.test(reason));
  return [
    ...causes.map(
      ({ label, devices, isSent }) =>
        `${label} changed ${isSent ? "" : "the desired state of "}${deviceRanges(devices)}`,
    ),
    ...groupBy(others, (reason) => foldOf(reason)?.[0].source ?? reason).map((same) => {
      const fold = foldOf(same[0]);
      if (fold === undefined || same.length === 1) return same[0];
      const [pattern, sentence] = fold;
      return sentence([...new Set(same.flatMap((reason) => subjectOf(pattern, reason) ?? []))]);
    }),
  ];
}

/** The message of a device's outcome as a reason of its plan, if it says that the device changed. */
export function staleReasonOf({
  name,
  message = "",
}: {
  readonly name: string;
  readonly message?: string | undefined;
}): string | undefined {
  return [message, `${name}: ${message}`].find((text) => DESIRED.test(text) || RUNNING.test(text));
}

function explains({ devices, isSent }: LaterChange, reason: string): boolean {
  const device = subjectOf(DESIRED, reason) ?? (isSent ? subjectOf(RUNNING, reason) : undefined);
  return device !== undefined && devices.includes(device);
}

function subjectOf(pattern: RegExp, reason: string): string | undefined {
  return pattern.exec(reason)?.slice(1).find(Boolean);
}

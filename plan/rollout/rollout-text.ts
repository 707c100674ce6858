import { deviceRanges } from "../review/device-ranges.ts";
import { counted } from "../text/value-text.ts";
import type { Rollout, RolloutCounts } from "./rollout.ts";
import { durationText } from "../../model/duration.ts";

/** The terms that an approver agrees to, then a line for each batch. */
export function rolloutLines(rollout: Rollout | undefined): readonly string[] {
  if (rollout === undefined) return [];
  const { batches, canary, waitSeconds, maxFailures } = rollout;
  const size = Math.max(...batches.map(({ length }) => length));
  const extent = batches.length === 1 ? "1 batch of" : `${String(batches.length)} batches of up to`;
  const wait =
    waitSeconds === 0 || batches.length === 1 ? "" : `, waiting ${durationText(waitSeconds)} between batches`;
  const limit =
    maxFailures === 0
      ? "at the first failed device"
      : `after ${canary ? "a failed canary or " : ""}more than ${counted(maxFailures, "failed device")}`;
  return [
    `Rollout in ${extent} ${counted(size, "device")}${wait}. Stops ${limit}.`,
    ...batches.map(
      (names, index) => `Batch ${String(index + 1)}${canary && index === 0 ? " (canary)" : ""}: ${deviceRanges(names)}`,
    ),
  ];
}

export function countsText({ devices, applied, failed, batch, batches }: RolloutCounts): string {
  const place = batches === 1 ? "" : `batch ${String(batch)} of ${String(batches)}, `;
  return `${place}${String(applied)} of ${counted(devices, "device")} applied, ${String(failed)} failed`;
}

import { workflowInfo } from "@temporalio/workflow";
import type { DriftOutcome } from "../../contract/workflows/observation.ts";
import { graph, readFrom, watchControl } from "../activity-proxies.ts";
import { cutText } from "../../contract/temporal/cut-outcomes.ts";
import { failureText } from "../failure-text.ts";
import { recordReachable, recordUnreachable } from "../devices/record-reach.ts";
import { withLocks } from "../with-locks.ts";
import type { DriftJob } from "../../contract/workflows/fleet.ts";
import { PACE_OPTIONS, type Pace, needsSlowPace } from "./comparison-pace.ts";

/**
 * Under the device's lock, since a read that overlaps an apply would show a provisional state: it comes before the
 * apply or after it.
 */
export function checkDevice(input: DriftJob, device: string): Promise<DriftOutcome> {
  const request = {
    request: `drift/${input.submission}/${device}`,
    keys: [`device/${device}`],
    workflowId: workflowInfo().workflowId,
    transaction: undefined,
    reads: device,
  };
  return withLocks(request, () => checkOne(input, device)).catch((error: unknown): DriftOutcome => {
    const words = failureText(error);
    return { kind: "failed", device, code: words.type, message: cutText(words.message, 300) };
  });
}

async function checkOne(job: DriftJob, device: string, pace: Pace = "normal"): Promise<DriftOutcome> {
  try {
    const target = await graph.planTarget({ device, proposal: undefined });
    let outcome: DriftOutcome;
    let observation: string | undefined;
    try {
      const reads = readFrom(`drift of ${target.device.name}`, target.device, PACE_OPTIONS[pace]);
      ({ observation, ...outcome } = await reads.checkDriftOf({ target }));
    } catch (error) {
      if (needsSlowPace(pace, error)) return await checkOne(job, device, "slow");
      const words = await recordUnreachable(device, error);
      return { kind: "failed", device, code: words.type, message: words.message };
    }
    await recordReachable(device);
    if (job.isWatch && outcome.kind === "drift" && (await watchControl.deferIfApplying({ device })))
      return {
        kind: "failed",
        device,
        code: "Deferred",
        message: "a plan is changing the device; it is checked later",
      };
    if (outcome.kind !== "failed")
      await graph.recordSyncState({
        device,
        inSync: outcome.kind === "in-sync" ? "yes" : "no",
        revision: outcome.revision,
        ...(job.isWatch && { isWatch: true }),
        ...(observation === undefined ? {} : { observation }),
        ...(outcome.scopeReport === undefined ? {} : { scopeReport: outcome.scopeReport }),
      });
    return outcome;
  } catch (error) {
    const words = failureText(error);
    return { kind: "failed", device, code: words.type, message: cutText(words.message, 300) };
  }
}

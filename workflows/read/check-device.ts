import { workflowInfo } from "@temporalio/workflow";
import type { DriftOutcome } from "../../contract/workflows/observation.ts";
import { graph, readFrom, watchControl } from "../activity-proxies.ts";
import { cutText } from "../../contract/cut-outcomes.ts";
import { failureWords } from "../failure-words.ts";
import { recordAnswered, recordSilent } from "../record-reach.ts";
import { withLocks } from "../with-locks.ts";
import type { DriftJob } from "../../contract/workflows/fleet.ts";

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
    const words = failureWords(error);
    return { kind: "failed", device, code: words.type, message: cutText(words.message, 300) };
  });
}

async function checkOne({ isWatch }: DriftJob, device: string): Promise<DriftOutcome> {
  try {
    const target = await graph.planTarget({ device, proposal: undefined });
    let outcome: DriftOutcome;
    let observation: string | undefined;
    try {
      ({ observation, ...outcome } = await readFrom(`drift of ${target.device.name}`, target.device).checkDriftOf({
        target,
      }));
    } catch (error) {
      const words = await recordSilent(device, error);
      return { kind: "failed", device, code: words.type, message: words.message };
    }
    await recordAnswered(device);
    if (isWatch && outcome.kind === "drift" && (await watchControl.deferIfApplying({ device })))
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
        ...(observation === undefined ? {} : { observation }),
        ...(outcome.scopeReport === undefined ? {} : { scopeReport: outcome.scopeReport }),
      });
    return outcome;
  } catch (error) {
    const words = failureWords(error);
    return { kind: "failed", device, code: words.type, message: cutText(words.message, 300) };
  }
}

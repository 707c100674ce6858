import { ApplicationFailure } from "@temporalio/workflow";
import { cutText } from "../../contract/temporal/cut-outcomes.ts";
import { FailureType } from "../../contract/failure.ts";
import type { PlannedDevice } from "../../contract/planned-devices.ts";
import type { PlanJob } from "../../contract/workflows/fleet.ts";
import { graph, readFrom } from "../activity-proxies.ts";
import { failureText } from "../failure-text.ts";
import { recordUnreachable } from "../devices/record-reach.ts";
import { PACE_OPTIONS, type Pace, needsSlowPace } from "./comparison-pace.ts";
import { hasPatch } from "../patches.ts";

/** Throws if the request is refused. An all-or-nothing plan reads on past an unreachable device, so that it can name all. */
export async function planDevice(job: PlanJob, device: string, pace: Pace = "normal"): Promise<PlannedDevice> {
  const { proposal, direction, options, paths, decisionMs } = job;
  const target = await graph.planTarget({ device, proposal, options });
  const { name } = target.device;
  try {
    const request = { target, direction, options, paths, decisionMs };
    const section = await readFrom(`plan ${name}`, target.device, PACE_OPTIONS[pace]).planDevice(request);
    return { ...section, device, name };
  } catch (error) {
    if (needsSlowPace(pace, error)) return planDevice(job, device, "slow");
    const failure = failureText(error);
    // An invalid path says nothing about the device's reachability.
    const words = failure.type === FailureType.refused ? failure : await recordUnreachable(device, error);
    const mayBeUnread = options.policy === "per-device" || job.reportsUnread === true;
    const isListed = (): boolean => words.type === FailureType.unreachable && hasPatch("all-unreachable");
    if (words.type === FailureType.refused || !(mayBeUnread || isListed()))
      throw ApplicationFailure.nonRetryable(`${name}: ${words.message}`, words.type, words.details);
    const advice = words.details?.remedy ?? words.details?.providerRemedy;
    return { device, name, message: cutText(words.message, 200), ...(advice && { remedy: cutText(advice, 140) }) };
  }
}

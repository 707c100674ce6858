import { ApplicationFailure } from "@temporalio/workflow";
import { cutText } from "../../contract/temporal/cut-outcomes.ts";
import { FailureType } from "../../contract/failure.ts";
import type { PlannedDevice } from "../../contract/planned-devices.ts";
import type { PlanJob } from "../../contract/workflows/fleet.ts";
import { graph, readFrom } from "../activity-proxies.ts";
import { failureText } from "../failure-text.ts";
import { recordUnreachable } from "../devices/record-reach.ts";
import { PACE_OPTIONS, type Pace, needsSlowPace } from "./comparison-pace.ts";

const PER_DEVICE =
  "The requested change concerns this device; unless it is an adoption, --policy per-device plans the others without it";

/** Throws if the request is refused, or if the plan is all-or-nothing and the device cannot be read. */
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
    const isRefused = words.type === FailureType.refused;
    const isStep = (options.preview ?? options.step) !== undefined;
    const remedy = isRefused || isStep || proposal === undefined ? "" : `. ${PER_DEVICE}`;
    if (isRefused || (options.policy === "all-or-nothing" && job.reportsUnread !== true))
      throw ApplicationFailure.nonRetryable(`${name}: ${words.message}${remedy}`, words.type, words.details);
    const advice = words.details?.remedy ?? words.details?.providerRemedy;
    return { device, name, message: cutText(words.message, 200), ...(advice && { remedy: cutText(advice, 140) }) };
  }
}

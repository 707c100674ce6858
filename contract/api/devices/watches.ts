import { z } from "zod";
import { strings } from "../common.ts";
import type { Output } from "../schema.ts";
import { SUBSCRIPTION_STATES } from "../workers/requests.ts";
import { syncState } from "./views.ts";

/** As it is stored. */
const driftWatch = z.object({
  name: z.string(),
  devices: strings.describe("Devices and selectors. An empty list means all devices."),
  everyMs: z.int(),
  jitterMs: z.int(),
  debounceMs: z.int(),
  notifications: z.boolean(),
  startedBy: z.string(),
  since: z.string(),
});
export type DriftWatch = Output<typeof driftWatch>;

export const watchView = driftWatch
  .extend({ matched: z.int().describe("The number of watched devices.") })
  .meta({ id: "DriftWatch" });
export type WatchView = Output<typeof watchView>;

const scheduleState = z.object({
  state: z
    .enum(["active", "checking", "paused", "missing"])
    .describe("`paused` and `missing` result from a change made in Temporal."),
  lastRun: z.string().optional(),
  nextRun: z.string().optional(),
});
export type ScheduleState = Output<typeof scheduleState>;

export const driftWatchStatus = z
  .object({
    watches: z.array(
      watchView
        .extend(scheduleState.shape)
        .extend({ problem: z.string().optional().describe("Why all its checks fail now.") }),
    ),
    devices: z.array(
      z.object({
        name: z.string(),
        sync: syncState,
        notifications: z.enum([...SUBSCRIPTION_STATES, "unassigned", "off"]),
        problem: z.string().optional().describe("Why checks are deferred, or why a check or the subscription failed."),
      }),
    ),
  })
  .meta({ id: "DriftWatchStatus" });
export type DriftWatchStatus = Output<typeof driftWatchStatus>;

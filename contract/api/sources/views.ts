import { z } from "zod";
import { PlanState } from "../../plan-state.ts";
import { errorBody, strings } from "../common.ts";
import type { Output } from "../schema.ts";

const counts = z.record(z.string(), z.int()).describe("The number of rows of each kind.");
const planShape = { plan: z.string(), state: z.enum(PlanState) };

const leftOut = z
  .array(z.object({ reason: z.string(), path: z.string(), devices: strings }).meta({ id: "SourceOmission" }))
  .describe("The locations of secrets and other values that are not imported.");

export const sourceSnapshot = z
  .object({
    source: z.string(),
    url: z.string(),
    time: z.string(),
    counts,
    leftOut,
    stackedPeers: z.array(z.int()).optional().describe("The ids of the cable peers that are in a virtual chassis."),
    devices: z.array(
      z
        .object({
          id: z.int().describe("In the source."),
          name: z.string(),
          status: z.string(),
          address: z.string().optional(),
          aliases: strings.optional().describe("Names that match a device of Tenure if the address does too."),
          otherAddresses: strings.optional().describe("Its other primary and out-of-band addresses."),
          chassis: z.int().optional().describe("The id of the virtual chassis that it stands for."),
          hiddenRows: z.int().optional().describe("Interfaces and addresses that the source counts but does not list."),
          problem: z.string().optional().describe("Why its labels and variables are not used."),
          labels: z.record(z.string(), z.string()),
          variables: z.record(z.string(), z.unknown()),
        })
        .meta({ id: "SourceDevice" }),
    ),
  })
  .meta({ id: "SourceSnapshot" });
export type SourceSnapshot = Output<typeof sourceSnapshot>;

export const sourceNote = z
  .object({
    kind: z.enum([
      "vanished",
      "inactive",
      "not-added",
      "skipped",
      "renamed",
      "address",
      "conflict",
      "failed",
      "left-out",
    ]),
    device: z.string().optional(),
    service: z.string().optional(),
    message: z.string(),
  })
  .meta({ id: "SourceNote" });
export type SourceNote = Output<typeof sourceNote>;

export const syncAttempt = z
  .object({ time: z.string(), trigger: z.enum(["request", "schedule", "webhook"]), error: errorBody.optional() })
  .meta({ id: "SyncAttempt" });
export type SyncAttempt = Output<typeof syncAttempt>;

const viewShape = {
  name: z.string(),
  kind: z.string(),
  url: z.string(),
  everySeconds: z.number().optional(),
  webhook: z.boolean(),
  counts: counts.optional(),
  lastSuccess: z.string().optional(),
  lastAttempt: syncAttempt.optional(),
  plan: z.object(planShape).meta({ id: "SourcePlan" }).optional(),
};
export const sourceView = z.object(viewShape).meta({ id: "Source" });
export type SourceView = Output<typeof sourceView>;

export const sourceDetail = z
  .object({ ...viewShape, filters: z.record(z.string(), strings), notes: z.array(sourceNote) })
  .meta({ id: "SourceDetail" });
export type SourceDetail = Output<typeof sourceDetail>;

const rowDrop = z
  .object({
    kind: z.string(),
    before: z.int(),
    after: z.int(),
    hidden: z.boolean().optional().describe("The rows exist, but the token may not view them."),
  })
  .meta({ id: "RowDrop" });
export type RowDrop = Output<typeof rowDrop>;

const deviceChange = z
  .object({
    device: z.string(),
    action: z.enum(["add", "update", "failed"]),
    changes: strings,
    error: z.object({ code: z.string(), message: z.string() }).meta({ id: "SyncDeviceError" }).optional(),
  })
  .meta({ id: "SyncDeviceChange" });
export type DeviceChange = Output<typeof deviceChange>;

export const syncReport = z
  .object({
    source: z.string(),
    preview: z.boolean(),
    counts,
    drops: z.array(rowDrop),
    confirm: z.string().optional().describe("The code that accepts these drops."),
    leftOut,
    devices: z.array(deviceChange).describe("A device with a new address and other changes has two entries."),
    notes: z.array(sourceNote),
    services: strings.describe("The outdated services that are to be planned."),
    plan: z
      .object({
        ...planShape,
        action: z
          .enum(["opened", "kept", "declined", "deferred"])
          .describe(
            "kept: an open plan has these changes. declined: somebody ended the plan for them. deferred: this plan has to end before the next.",
          ),
      })
      .meta({ id: "SyncPlan" })
      .optional(),
    withdrawn: z.string().optional().describe("The source's earlier plan, if this sync withdrew it."),
    planError: errorBody.optional().describe("The inventory was updated, but the services could not be planned."),
  })
  .meta({ id: "SyncReport" });
export type SyncReport = Output<typeof syncReport>;

import { z } from "zod";
import { UPKEEP_TASKS } from "../../workflows/upkeep.ts";
import { strings } from "../common.ts";
import { deviceView } from "../devices/views.ts";
import { nearFreezes } from "../freezes/views.ts";
import { nextCommand, planSummary } from "../plans/views.ts";
import type { Output } from "../schema.ts";
import { outdatedReason, overrideView } from "../services/views.ts";
import { HALT_REASONS } from "../../halt-reasons.ts";
import { originStatus } from "./origins.ts";

export const healthView = z
  .object({
    version: z.string(),
    pid: z.int(),
    dataFolder: z.string(),
    revision: z.int(),
    timeZone: z.string().optional().describe("The team's time zone."),
    zoneRules: z.string().optional().describe("The version of the server's time zone rules, such as `2026e`."),
    leader: z
      .object({ holder: z.string(), epoch: z.int() })
      .optional()
      .describe("This server, if it leads a PostgreSQL database."),
    temporal: z.object({
      address: z.string(),
      namespace: z.string(),
      ui: z.string().optional(),
      failedPlansUrl: z.string().optional().describe("Lists the aborted, partial and failed plans in Temporal's UI."),
    }),
  })
  .meta({ id: "Health" });
export type HealthView = Output<typeof healthView>;

const lockLine = z
  .object({
    request: z.object({
      /** Idempotency key of the request; the transaction, import or commit it is for. */
      request: z.string(),
      keys: strings.describe("`device/ID`, `instance/NAME`, `definition/NAME`, `target/ID` or `host/NAME`."),
      /** Workflow whose end frees the lock when it forgot to. */
      workflowId: z.string(),
      /** Set when the holder is a transaction. If its workflow ends early, recovery frees the locks. */
      transaction: z.string().optional(),
      /** The plan of that transaction. */
      plan: z.string().exactOptional(),
      /** The request is refused while that configuration may still be rolled back. */
      reads: z
        .string()
        .exactOptional()
        .describe("The id of a device whose running configuration the holder relies on."),
    }),
    since: z.string(),
    token: z.int().optional().describe("Absent while the request waits."),
  })
  .meta({ id: "Lock" });
export type LockLine = Output<typeof lockLine>;

const upkeepView = z
  .object({
    task: z.enum(UPKEEP_TASKS),
    everySeconds: z.int(),
    ageSeconds: z.int().describe("Since the last success, or since the task was switched on."),
    lastSuccess: z.string().optional(),
    error: z.string().optional().describe("Why the last run failed."),
  })
  .meta({ id: "Upkeep" });
export type UpkeepView = Output<typeof upkeepView>;

const alertView = z
  .object({
    code: z.string().describe("Such as `temporal-unavailable`."),
    severity: z.enum(["error", "warning"]).describe("With an error, plans cannot proceed."),
    message: z.string(),
    details: strings.optional(),
    remedy: z.string().optional(),
  })
  .meta({ id: "Alert" });
export type Alert = Output<typeof alertView>;

const spoiledView = z.object({ plan: z.string(), message: z.string() }).meta({ id: "SpoiledChange" });
export type SpoiledView = Output<typeof spoiledView>;

const owedView = z
  .object({
    device: z.string(),
    plan: z.string(),
    title: z.string(),
    state: z.enum(["waiting", "blocked", "expired"]).describe("Only a `waiting` device gets the change by itself."),
    message: z.string(),
  })
  .meta({ id: "OwedChange" });
export type OwedView = Output<typeof owedView>;

const unrevertedView = z
  .object({
    device: z.string(),
    procedure: z.string().describe("The id of the halted procedure."),
    step: z.string().describe("The step that made the change, such as `step 1 (drain)`."),
    plan: z.string().describe("The plan of that step. After a refresh, it belongs to the earlier procedure."),
    reason: z.enum(HALT_REASONS).describe("It has stopped, or waits for an approval or an overdue confirmation."),
    since: z.string().describe("When the procedure stopped, or came to the step at which it waits."),
    warning: z.string().optional().describe("A partner of the drained device may no longer carry the traffic."),
    next: z.array(nextCommand),
  })
  .meta({ id: "UnrevertedChange" });
export type UnrevertedView = Output<typeof unrevertedView>;

const unrecordedPlan = z
  .object({
    plan: z.string().describe("Until it is recorded, it can only be cancelled."),
    submission: z.string(),
    actor: z.string().optional(),
    title: z.string().optional(),
    since: z.string(),
  })
  .meta({ id: "UnrecordedPlan" });
export type UnrecordedPlan = Output<typeof unrecordedPlan>;

export const statusView = z
  .object({
    alerts: z.array(alertView).optional().describe("Problems of the server itself, errors first."),
    health: healthView,
    devices: z.array(deviceView),
    openPlans: z.array(planSummary),
    planning: z.array(unrecordedPlan).optional().describe("Submissions that are still being compiled or planned."),
    pendingPlans: z.array(planSummary).optional().describe("Partial plans whose other devices catch up by themselves."),
    failedPlans: z
      .array(planSummary)
      .optional()
      .describe("Failed, aborted and partial plans whose change needs attention."),
    spoiled: z.array(spoiledView).optional().describe("Approved changes that cannot be applied as approved."),
    owed: z.array(owedView).optional().describe("The approved changes that late devices lack."),
    unreverted: z.array(unrevertedView).optional().describe("The temporary changes of halted procedures, by device."),
    origins: z.array(originStatus).optional().describe("How Git and the network differ."),
    freezes: nearFreezes,
    inconsistentServices: strings,
    overrides: z.array(overrideView).optional().describe("The newest 20 on the listed devices."),
    overrideCount: z.int().optional().describe("The number of all on the listed devices."),
    outdatedServices: z.array(z.object({ name: z.string(), outdated: z.array(outdatedReason) })).optional(),
    pausedServices: strings,
    waitingServices: strings.optional().describe("Services with a precondition that is not met."),
    attention: z
      .array(z.object({ device: z.string(), type: z.string(), message: z.string() }))
      .optional()
      .describe("Devices that are quarantined or whose configuration is not saved."),
    upkeep: z.array(upkeepView).optional().describe("The scheduled tasks that are switched on."),
    lastBackup: z.string().optional().describe("When the last backup was made without a schedule."),
    holders: z.array(lockLine),
    waiters: z.array(lockLine),
  })
  .meta({ id: "Status" });
export type StatusView = Output<typeof statusView>;

export const acceptedLoss = z
  .object({
    lost: strings.describe("What is known to be lost."),
    advice: z.string(),
    plans: strings.describe("The plans that were open. Each ends by itself."),
    pending: strings.optional().describe("The changes that late devices no longer get by themselves, as lines."),
    run: z.string().optional().describe("The drift check of the other devices."),
  })
  .meta({ id: "AcceptedLoss" });
export type AcceptedLoss = Output<typeof acceptedLoss>;

export const readiness = z.object({
  status: z.enum(["ok", "unavailable"]),
  checks: z.record(z.string(), z.enum(["ok", "failed"])),
  warnings: strings.optional().describe("Alert codes, such as `disk-low`. They do not change the status."),
});
export type Readiness = Output<typeof readiness>;

export const policyAcceptance = z
  .object({ digest: z.string(), changed: strings.describe("The settings that differed.") })
  .meta({ id: "PolicyAcceptance" });
export type PolicyAcceptance = Output<typeof policyAcceptance>;

export const policyReload = z
  .object({
    policy: z.string().describe("The name of the approval policy that is now in effect."),
    isChanged: z.boolean(),
    digest: z.string().describe("Of all accepted policies."),
    stalePlans: strings.describe("The open plans whose approvals or requirement do not meet it."),
  })
  .meta({ id: "PolicyReload" });
export type PolicyReload = Output<typeof policyReload>;

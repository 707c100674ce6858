import { z } from "zod";
import { TEST_STEPS, type TestReport } from "../../../plan/device-test/report.ts";
import { writeRules } from "../../../plan/device/profile/write-rules.ts";
import { PLAN_DIRECTIONS } from "../../../plan/documents/header-schema.ts";
import { DEVICE_PHASES } from "../../messages.ts";
import { DEVICE_OUTCOME_KINDS, type DeviceOutcome } from "../../plan-state.ts";
import { diagnostic, pageShape, retriedStep, strings } from "../common.ts";
import { type Output, schemaOf } from "../schema.ts";
import { decisionSource } from "../identity/views.ts";
import { complianceFinding } from "../../../plan/documents/compliance-findings.ts";
import { consentReason } from "../../../plan/documents/team-consent.ts";
import { commitLink, attribution } from "../ci/commits.ts";
import { reasonFacts, reasonList } from "../reasons.ts";
import { stateReportSchema } from "../../../plan/state/state-schema.ts";
import { planState as state } from "./plan-run.ts";
import { procedureStatus } from "./procedure-status.ts";
import { changeDetail, changeSummary } from "./change.ts";

const text = z.string().optional();
export const outcomeKind = z.enum(DEVICE_OUTCOME_KINDS).meta({ id: "OutcomeKind" });

export const planSummary = z
  .object({
    plan: z.string(),
    title: z.string(),
    comment: text,
    devices: strings.describe("The first 20 names."),
    deviceCount: z.int(),
    services: strings,
    digest: z.string().describe("An approval names this digest."),
    direction: z.enum(PLAN_DIRECTIONS),
    policy: z.enum(["all-or-nothing", "per-device"]),
    author: z.string(),
    ...attribution,
    commit: commitLink.optional(),
    state,
    change: changeSummary.optional(),
    opened: z.string(),
    since: z.string().describe("When it entered its state."),
    operations: z.int(),
    proposal: text,
    follows: text.describe("The plan that this one refreshes or reverts."),
    followsAs: z.enum(["refresh", "revert"]).optional(),
    reverts: text.describe("The plan that it reverts, also if it refreshes another revert."),
    isProcedure: z.boolean().optional().describe("Each of its steps gets a plan of its own."),
    stepOf: text.describe("The procedure whose step it carries out."),
    staleBecause: strings.optional().describe("Why a plan that has not started is already known to be stale."),
    staleReasons: reasonList.describe("`staleBecause` as data."),
    isPlannedAgain: z.boolean().optional().describe("It is stale, and Tenure will replace it under its approvals."),
    isSuperseded: z.boolean().optional().describe("It has not started, and a later commit has replaced it."),
    reason: text.describe("Why it is in its state."),
    reasons: reasonList.describe("`reason` as data."),
    revision: z.int().optional(),
    waitsFor: text.describe("The missing approvals, the start of a held plan, or Temporal during an outage."),
    plannedWindow: z
      .object({ at: text, until: text })
      .optional()
      .describe("The window that its approvers or its author chose. For a held plan, as its calendars narrow it."),
    startsManually: z.boolean().optional().describe("An approver has held it until somebody applies it."),
  })
  .meta({ id: "PlanSummary" });
export type PlanSummary = Output<typeof planSummary>;

const planApproval = z
  .object({
    kind: z.enum(["approval", "refusal"]),
    actor: z.string(),
    what: z.string().describe("The decision that was made or refused."),
    message: text,
    time: z.string(),
    teamsOnly: strings.optional().describe("An author's consent for these teams. Another person must still approve."),
    carry: z.boolean().optional().describe("The approval lasts while the change is the same."),
    carriedFrom: z.string().optional().describe("The plan from which the approval was carried over."),
    ...decisionSource,
  })
  .meta({ id: "PlanApproval" });
export type PlanApproval = Output<typeof planApproval>;

const overrides = writeRules
  .pick({ commitClass: true, locks: true, validation: true, insertAttributes: true })
  .extend({ save: z.literal("none").optional() })
  .meta({ id: "ProfileOverrides" });

const testVerdict = z.enum(["passed", "failed", "unverified", "skipped", "not-run"]);

export const testReport = schemaOf<TestReport>()(
  z.object({
    passed: z.boolean(),
    steps: z.array(
      z.object({
        step: z.enum(TEST_STEPS),
        verdict: testVerdict,
        detail: z.string(),
        overrides: overrides.optional(),
      }),
    ),
    overrides,
    tickets: z.array(z.object({ name: z.string(), verdict: testVerdict, detail: z.string() })).optional(),
    notTried: z.array(z.string()).optional(),
    walkReport: z.string().optional(),
    profile: z.object({ name: z.string(), yaml: z.string() }).optional(),
  }),
).meta({ id: "DeviceTestReport" });

const planOutcome = schemaOf<
  Omit<DeviceOutcome, "transaction" | "shown" | "baseline" | "failureType"> & { readonly name: string }
>()(
  z.object({
    device: z.string(),
    name: z.string(),
    kind: outcomeKind,
    message: text,
    reason: reasonFacts.optional().describe("Why the change was not applied to the device."),
    observation: text.describe("The digest of the read that shows the outcome."),
    differences: z.array(
      z.object({
        path: z.string(),
        expected: text,
        found: text,
        lines: text.describe("The same for people, on a CLI device."),
      }),
    ),
    undo: strings.optional().describe("The commands that were sent to a CLI device to undo the change."),
    warnings: strings.optional(),
    rejected: z.literal(true).optional().describe("The device rejected the change, and would reject a retry."),
    state: z
      .array(stateReportSchema)
      .optional()
      .describe("Operational state before and after, of the device and of witnesses."),
    test: testReport.optional(),
  }),
).meta({ id: "PlanOutcome" });
export type PlanOutcome = Output<typeof planOutcome>;

export const nextCommand = z.object({ purpose: z.string(), command: z.string() }).meta({ id: "NextCommand" });
export type NextCommand = Output<typeof nextCommand>;

const compliance = z
  .object({
    findings: z.array(
      z.object({
        ...complianceFinding.shape,
        unknown: z.literal(true).optional().describe("The rule could not be evaluated there."),
      }),
    ),
    more: z.int().optional().describe("The number of further findings."),
  })
  .meta({ id: "PlanCompliance", description: "The violations of compliance rules that a plan adds." });

const consent = z
  .object({
    team: z.string(),
    approvals: z.int(),
    because: z.array(z.object(consentReason.shape)),
    more: z.int().optional().describe("The number of further services."),
  })
  .meta({ id: "TeamConsent", description: "A team that must approve a plan, and why." });

export const scheduleSlot = z
  .object({
    devices: strings.describe("The first 20 names."),
    deviceCount: z.int(),
    calendars: strings,
    selected: text.describe("The devices that the calendars select, as text, unless they select all."),
    isStated: z.boolean().optional().describe("The approvals state this window, and the calendars allow it."),
    isOpen: z.boolean(),
    from: text.describe("Absent if they have no window while the approval lasts."),
    until: text,
    zones: strings.optional().describe("The time zones of the calendars, and then the team's."),
    freeze: text.describe("The reason of a freeze that applies to them now."),
  })
  .meta({ id: "ScheduleSlot", description: "Devices of a plan, and the next window in which they may be written." });

export const exceptionReply = z
  .object({ plan: z.string(), calendars: strings, until: z.string(), notice: text })
  .meta({ id: "CalendarException" });
export type ExceptionAnswer = Output<typeof exceptionReply>;

export const planDetail = planSummary
  .extend({
    change: changeDetail.optional(),
    remarks: strings.describe("Warnings to read before approving or starting it."),
    cautions: strings.optional().describe("The remarks that its documents do not show, such as paused writes."),
    weakTransports: strings.optional().describe("Those of the cautions that concern TLS."),
    blockedBy: reasonList.describe("What is known to stop the apply of a plan that has not started."),
    compliance: compliance.optional(),
    consent: z.array(consent).optional(),
    staleSummary: strings.optional().describe("Why the plan is stale, once for each cause."),
    commitAuthors: strings.optional().describe("They count as authors of the plan."),
    workflowUrl: text.describe("Its summary in Temporal's UI."),
    sections: z.record(z.string(), z.string()).describe("Section digests by device name."),
    approvals: z.array(planApproval),
    rejection: z.object({ actor: z.string(), time: z.string(), ...decisionSource }).optional(),
    outcomes: z.array(planOutcome),
    window: z.object({ at: text, until: text }).optional().describe("When its approvals allow it to be applied."),
    requestedWindow: z
      .object({ at: text, until: z.string() })
      .optional()
      .describe("The window that its author asked for. It is in the digest."),
    possibleApprovers: strings.optional().describe("Of a waiting plan: up to 20 users whose approval would count."),
    mayLast: z.boolean().optional().describe("Of a waiting plan: its approval can outlast the plan."),
    url: text.describe("Its page in the console, if `auth.publicUrl` is set."),
    schedule: z.array(scheduleSlot).optional().describe("Of an open plan to which a calendar applies: the first 50."),
    exceptions: z.array(z.object({ calendar: z.string(), message: z.string() })).optional(),
    exceptionHint: text.describe("While a calendar is closed for it: how it can get an exception."),
    exceptionsBy: text.describe("While a calendar is closed for it: the people who may grant an exception, as text."),
    exceptionsFrom: text.describe("If its window is far ahead: from when an exception would last into it."),
    leavesBehind: strings.optional().describe("Of an open plan: the origins whose files lack its change."),
    directories: strings.optional().describe("Of a put that lists something as not corrected: its origins."),
    lateDevices: strings.optional().describe("Of a partial plan: the devices that get its change by themselves."),
    procedure: procedureStatus.optional(),
    next: z.array(nextCommand).optional().describe("Commands that continue a failed or stale plan."),
  })
  .meta({ id: "PlanDetail" });
export type PlanDetail = Output<typeof planDetail>;

const planAction = z
  .object({
    allowed: z.boolean(),
    code: text.describe(
      "Why not: `forbidden`, `author`, `issued-by-author`, `already-approved`, `wrong-approver`, `wrong-state`, `stale`, `reserved`, or another error code of the request.",
    ),
    reason: text,
    leadsTo: state
      .optional()
      .describe("For `approve`: the plan's state after an approval without hold or window. `stale` also for `apply`."),
  })
  .meta({ id: "PlanAction" });
export type PlanAction = Output<typeof planAction>;

export const planActions = z
  .object({
    plan: z.string(),
    state: state.describe("The state that the answers hold for."),
    approve: planAction,
    approvalAdvice: text.describe("If the caller's approval does not count: the next steps, for people."),
    needsWindow: text.describe("Why every approval must state a time, such as the end of a pull request's window."),
    reject: planAction,
    apply: planAction,
    cancel: planAction,
    retry: planAction,
    refresh: planAction,
    revert: planAction,
    except: planAction.optional(),
    continue: planAction.optional().describe("Of a procedure."),
    back: planAction.optional().describe("Of a procedure: `continue` with `back`."),
  })
  .meta({ id: "PlanActions" });
export type PlanActions = Output<typeof planActions>;

export const planProgress = z
  .object({
    plan: z.string(),
    state,
    waitingFor: text,
    waitsOnlyForItself: z.boolean().optional().describe("`waitingFor` only counts the plan's own transactions."),
    counts: z
      .object({ devices: z.int(), applied: z.int(), failed: z.int(), batch: z.int(), batches: z.int() })
      .optional()
      .describe("Of a rollout or a large per-device plan. `devices` then holds only the devices in progress."),
    devices: z.array(
      z.object({ device: z.string(), name: z.string(), phase: z.enum(DEVICE_PHASES), outcome: outcomeKind.optional() }),
    ),
    retrying: z.array(retriedStep),
    procedure: procedureStatus.optional(),
  })
  .meta({ id: "PlanProgress" });
export type PlanProgressView = Output<typeof planProgress>;

export const planReviewPage = z
  .object({
    ...pageShape,
    digest: z.string(),
    terms: strings.describe("Policy, scope and other terms that the approval covers."),
    approvalTerms: strings.describe("Those of `terms` that say who must approve."),
    rows: z.array(
      z.object({
        kind: z.enum(["heading", "context", "create", "update", "delete", "move", "note"]),
        depth: z.int(),
        text: z.string(),
        remark: text.describe("Position in a list, default value, or cause."),
        risk: text.describe("What the change may disrupt."),
      }),
    ),
    isCounted: z.boolean().optional().describe("Of the brief form: the full one lists what this one counts."),
    above: strings.describe("The heading and parents of the first row."),
    warnings: strings,
    breaks: strings.describe("The services that the plan makes inconsistent, in natural order."),
    onlyOverrides: z
      .literal(true)
      .optional()
      .describe(
        "In the brief form: a pull makes all of `breaks` consistent again, so they are in `terms` and no warning.",
      ),
    foldedWarnings: z
      .array(
        z.object({
          text: z.string(),
          findings: strings.optional().describe("The first findings about a filter. `details` has the others."),
          details: strings.describe("The warnings that `text` summarizes; empty for a single warning."),
          moreDetails: z.int().describe("The number of further details, which are among `warnings` and the last rows."),
        }),
      )
      .describe("All warnings, with repetitive ones under a summary. The first names the services that break, if any."),
    weakTransports: strings.optional().describe("Those of the cautions that concern TLS."),
    blockedBy: reasonList.describe("What is known to stop the apply of a plan that has not started."),
    compliance: compliance.optional(),
    moreWarnings: z.int().describe("The number of further warnings, which are the last rows."),
    totals: z.object({ create: z.int(), update: z.int(), delete: z.int(), move: z.int(), devices: z.int() }),
    summary: z.string().describe("The totals as a sentence."),
  })
  .meta({ id: "PlanReviewPage" });
export type PlanReviewPage = Output<typeof planReviewPage>;

export const deviceRequests = z
  .object({
    name: z.string(),
    requests: strings.describe("In the order of sending. Secrets are redacted."),
    wholeLists: strings.describe("Paths of lists that are set as a whole although only a part changes."),
    warnings: strings.optional().describe("To be shown with the requests."),
    problems: z.array(diagnostic).describe("Changes that the protocol cannot express. There are no requests then."),
  })
  .meta({ id: "DeviceRequests" });
export type DeviceRequests = Output<typeof deviceRequests>;

export const decisionReply = z
  .object({
    plan: z.string(),
    state,
    waitsFor: text.describe("The missing approvals, or the start of a held plan."),
    notice: text,
  })
  .meta({ id: "DecisionReply" });
export type DecisionAnswer = Output<typeof decisionReply>;

export const approvalSignalReply = z
  .object({
    workflowId: z.string(),
    input: z
      .object({ digest: z.string(), approver: z.string(), hold: z.enum(["hold", "start"]), proof: z.string() })
      .describe("The argument of the signal `approve`. It is valid once, for 15 minutes, and only unchanged."),
  })
  .meta({ id: "ApprovalSignal" });
export type ApprovalSignalView = Output<typeof approvalSignalReply>;

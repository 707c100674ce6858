import { z } from "zod";
import { startedSubmission } from "../common.ts";
import type { RouteTable } from "../route.ts";
import {
  applyRequest,
  approveRequest,
  commentRequest,
  continueRequest,
  createRequest,
  exceptionRequest,
  planFilter,
  planWatch,
  procedureRequest,
  refreshRequest,
  rejectRequest,
  retryRequest,
  revertRequest,
  reviewQuery,
} from "./requests.ts";
import { changeEvent } from "./timeline.ts";
import {
  approvalSignalReply,
  decisionReply,
  deviceRequests,
  exceptionReply,
  planActions,
  planDetail,
  planProgress,
  planReviewPage,
  planSummary,
} from "./views.ts";

const planning = { role: "operator", status: 202, reply: startedSubmission } as const;
const decision = { role: ["operator", "approver"], scope: "plan", reply: decisionReply } as const;

export const planRoutes = {
  "GET /v1/plans": { role: "viewer", summary: "List plans", query: planFilter, reply: z.array(planSummary) },
  "GET /v1/plan-count": {
    role: "viewer",
    summary: "Count plans",
    query: planFilter.pick({ device: true }),
    reply: z.object({ total: z.int() }).meta({ id: "PlanCount" }),
  },
  "GET /v1/inbox": {
    role: "approver",
    scope: "filtered",
    summary: "List the plans that need the caller's approval",
    reply: z.array(planSummary),
  },
  "GET /v1/plans/:plan": {
    role: "viewer",
    summary: "Get a plan, or wait for its next state",
    query: planWatch,
    reply: planDetail,
  },
  "GET /v1/plans/:plan/actions": {
    role: "viewer",
    summary: "Get what the caller can do with a plan, and the reasons for what it cannot",
    reply: planActions,
  },
  "GET /v1/plans/:plan/timeline": {
    role: "viewer",
    summary: "List the events of a plan's change, through all its plans and runs",
    reply: z.array(changeEvent),
  },
  "GET /v1/plans/:plan/progress": {
    role: "viewer",
    summary: "Get the progress of a plan by device",
    query: planWatch,
    reply: planProgress,
  },
  "GET /v1/plans/:plan/review": {
    role: "viewer",
    summary: "Get one page of a plan's nested diff, with its warnings and totals",
    query: reviewQuery,
    reply: planReviewPage,
  },
  "GET /v1/plans/:plan/list-orders": {
    role: "viewer",
    summary: "Get the keys and ordering of a plan's lists, by module set and path",
    reply: z.record(
      z.string(),
      z.record(
        z.string(),
        z.object({
          orderedBy: z.enum(["system", "user"]),
          keys: z.array(z.string()),
          line: z
            .object({
              words: z.array(z.union([z.string(), z.object({ slot: z.string() })])),
              value: z.string().optional(),
              negation: z.string(),
              isInline: z.boolean(),
            })
            .optional()
            .describe("The words of a CLI device's line. A line that is no list has an entry without keys."),
        }),
      ),
    ),
  },
  "GET /v1/plans/:plan/as/:form": {
    role: "viewer",
    summary: "Render a plan as NETCONF, RESTCONF or gNMI requests",
    description: "`form` is `netconf`, `restconf`, `gnmi`, `cli`, or `undo` for the commands of the predicted undo.",
    reply: z.array(deviceRequests),
  },
  "GET /v1/devices/:device/drift/:digest/commands": {
    role: "viewer",
    summary: "Get the CLI commands that would correct a device's drift",
    description: "`digest` is the `section` of the outcome of a drift check.",
    reply: deviceRequests,
  },
  "GET /v1/plans/:plan/observations/:device": {
    role: "viewer",
    summary: "Get the running configuration that a plan is based on",
    media: ["application/json"],
  },
  "POST /v1/plans": {
    ...planning,
    scope: "devices",
    summary: "Create a plan that enforces desired state or accepts drift",
    body: createRequest,
  },
  "POST /v1/procedures": {
    ...planning,
    scope: "compiled",
    notForLinks: true,
    summary: "Create the plan of a procedure",
    body: procedureRequest,
  },
  "POST /v1/plans/:plan/refresh": {
    ...planning,
    scope: "plan",
    summary: "Plan the same request again",
    body: refreshRequest,
  },
  "POST /v1/plans/:plan/revert": {
    ...planning,
    scope: "plan",
    summary: "Plan the inverse of an applied plan",
    body: revertRequest,
  },
  "POST /v1/plans/:plan/approve": {
    ...decision,
    role: "approver",
    summary: "Approve a change by the digest of its plan",
    body: approveRequest,
  },
  "POST /v1/plans/:plan/approval-signal": {
    ...decision,
    role: "approver",
    summary: "Get a Temporal signal that approves a plan",
    body: approveRequest,
    reply: approvalSignalReply,
  },
  "POST /v1/plans/:plan/reject": { ...decision, role: "approver", summary: "Reject a plan", body: rejectRequest },
  "POST /v1/plans/:plan/lift": {
    ...decision,
    role: "approver",
    summary: "Let other plans send a held plan's changes",
    body: commentRequest,
  },
  "POST /v1/plans/:plan/except": {
    ...decision,
    summary: "Exempt a plan from its calendars for 4 hours",
    description: "The caller must have the role, or be in the group, that a calendar names in `exceptions`.",
    body: exceptionRequest,
    reply: exceptionReply,
  },
  "POST /v1/plans/:plan/apply": { ...decision, summary: "Start a held plan", body: applyRequest },
  "POST /v1/plans/:plan/cancel": {
    ...decision,
    summary: "Cancel a change, or a submission that is still being planned",
    body: commentRequest,
  },
  "POST /v1/plans/:plan/continue": {
    ...decision,
    summary: "Confirm a step, or continue a stopped procedure under its approval",
    body: continueRequest,
  },
  "POST /v1/plans/:plan/retry": { ...decision, summary: "Retry a plan under its approval", body: retryRequest },
} as const satisfies RouteTable;

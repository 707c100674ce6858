import { startedSubmission, waitQuery } from "../common.ts";
import { reviewQuery } from "../plans/requests.ts";
import type { RouteTable } from "../route.ts";
import { agentPlanRequest, decommissionRequest, editRequest, restoreRequest, rollbackRequest } from "./requests.ts";
import { previewReview, submissionView } from "./views.ts";

export const changeRoutes = {
  "POST /v1/edits": {
    role: "operator",
    scope: "devices",
    summary: "Set, delete or load configuration without a service",
    body: editRequest,
    status: 202,
    reply: startedSubmission,
  },
  "POST /v1/rollbacks": {
    role: "operator",
    scope: "compiled",
    summary: "Plan a rollback to a revision",
    body: rollbackRequest,
    status: 202,
    reply: startedSubmission,
  },
  "POST /v1/devices/:device/restore": {
    role: "operator",
    scope: "device",
    summary: "Plan a return to a version of a device's running configuration",
    body: restoreRequest,
    status: 202,
    reply: startedSubmission,
  },
  "POST /v1/decommissions": {
    role: "operator",
    scope: "devices",
    summary: "Plan to take devices out of their services and remove them",
    body: decommissionRequest,
    status: 202,
    reply: startedSubmission,
  },
  "POST /v1/agent-plans": {
    role: "operator",
    scope: "compiled",
    forAgents: true,
    summary: "Propose a change as an agent",
    description: "The plan is marked with the name in the header `x-tenure-agent`, or else with `unnamed`.",
    body: agentPlanRequest,
    status: 202,
    reply: startedSubmission,
  },
  "GET /v1/submissions/:submission": {
    role: "viewer",
    summary: "Get the state of a submission",
    query: waitQuery,
    reply: submissionView,
  },
  "GET /v1/submissions/:submission/review": {
    role: "viewer",
    summary: "Get one page of the review of a preview",
    description:
      "Status 404 with `no-review` unless the submission asked for `review` and is `compiled`. Not for agents.",
    query: reviewQuery,
    reply: previewReview,
  },
} as const satisfies RouteTable;

import { z } from "zod";
import { waitQuery } from "../common.ts";
import type { RouteTable } from "../route.ts";
import { commitLink, originView } from "./commits.ts";
import { ciApplyRequest, ciCheckRequest, ciMergesRequest, ciPlanRequest } from "./requests.ts";
import { ciCheckView, ciJobView } from "./views.ts";

export const ciRoutes = {
  "GET /v1/origins": {
    role: "viewer",
    summary: "List the last applied commit of each origin",
    reply: z.array(originView),
  },
  "POST /v1/ci/plan": {
    role: "operator",
    notForLinks: true,
    summary: "Show the plan of a pull request in a comment, without opening it",
    body: ciPlanRequest,
    status: 202,
    reply: ciJobView,
  },
  "POST /v1/ci/apply": {
    role: "operator",
    notForLinks: true,
    summary: "Plan a merged commit, and count the reviews of its pull request as approvals",
    body: ciApplyRequest,
    status: 202,
    reply: ciJobView,
  },
  "POST /v1/ci/merges": {
    role: "operator",
    summary: "List the merges of a push that are to be applied before its last commit, oldest first",
    body: ciMergesRequest,
    reply: z.array(commitLink),
  },
  "POST /v1/ci/check": {
    role: "operator",
    summary: "Try the server's rights on a forge, with a test status and a test comment",
    body: ciCheckRequest,
    reply: ciCheckView,
  },
  "GET /v1/ci/jobs/:job": {
    role: "viewer",
    summary: "Get the state of a CI job",
    description: "`wait` ends once the job has a result and the forge shows it, or has failed to.",
    query: waitQuery,
    reply: ciJobView,
  },
} as const satisfies RouteTable;

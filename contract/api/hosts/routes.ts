import { z } from "zod";
import { windowShape } from "../changes/requests.ts";
import { startedSubmission } from "../common.ts";
import type { RouteTable } from "../route.ts";
import { hostView } from "./views.ts";

export const hostRoutes = {
  "GET /v1/hosts": { role: "viewer", summary: "List hosts with an exported goal file", reply: z.array(hostView) },
  "POST /v1/hosts/:host/goals": {
    role: "operator",
    summary: "Plan a new goal file for a host",
    body: z.strictObject({ goal: z.string(), ...windowShape }),
    status: 202,
    reply: startedSubmission,
  },
  "GET /v1/hosts/:host/goal": {
    role: "viewer",
    summary: "Get the exported goal file of a host",
    media: ["application/json"],
  },
} as const satisfies RouteTable;

import { z } from "zod";
import { startedSubmission } from "../common.ts";
import type { RouteTable } from "../route.ts";
import { endFreezeRequest, startFreezeRequest } from "./requests.ts";
import { freezeView } from "./views.ts";

const planning = { role: "operator", status: 202, reply: startedSubmission } as const;

export const freezeRoutes = {
  "GET /v1/freezes": { role: "viewer", summary: "List the active and coming freezes", reply: z.array(freezeView) },
  "POST /v1/freezes": { ...planning, summary: "Plan a freeze, in a calendar of its own", body: startFreezeRequest },
  "POST /v1/freezes/end": {
    ...planning,
    summary: "Plan the end of a freeze",
    description: "It ends the calendar's active freezes, or else its next one. A calendar from a directory is refused.",
    body: endFreezeRequest,
  },
} as const satisfies RouteTable;

import { z } from "zod";
import { startedSubmission } from "../common.ts";
import { revisionQuery } from "../history/requests.ts";
import { runningFlag } from "../queries/requests.ts";
import type { RouteTable } from "../route.ts";
import { fixRequest } from "./requests.ts";
import { complianceReport } from "./views.ts";

const reportQuery = revisionQuery.extend({
  selector: z.string().min(1).optional().describe("A device name or a selector. The default is all devices."),
  running: runningFlag.describe(
    "The default is the last read of each device. `false`, `revision` and `at` check desired state.",
  ),
  rule: z.string().min(1).optional(),
});

export const complianceRoutes = {
  "GET /v1/compliance": {
    role: "viewer",
    summary: "Check the last reads or desired state against the compliance rules",
    query: reportQuery.extend({
      detail: z.enum(["all", "counts"]).default("all").describe("`counts` leaves `results` and `reads` empty."),
    }),
    reply: complianceReport,
  },
  "GET /v1/compliance/file": {
    role: "viewer",
    summary: "Get the compliance report as CSV or HTML",
    query: reportQuery.extend({ as: z.enum(["csv", "html"]).default("csv") }),
    media: ["text/csv", "text/html"],
  },
  "POST /v1/compliance/:rule/fix": {
    role: "operator",
    scope: "compiled",
    summary: "Plan the correction of a rule's violations",
    description:
      "`warnings` names the violations and unknown results that the plan leaves. " +
      "Status 409: `no-violation` if there is nothing to correct, `no-fix` if nothing can be corrected.",
    body: fixRequest,
    status: 202,
    reply: startedSubmission,
  },
} as const satisfies RouteTable;

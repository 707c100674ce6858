import type { RouteTable } from "../route.ts";
import { changeReportQuery, reportFileQuery, unfinishedQuery } from "./requests.ts";
import { changeReport, unfinishedList } from "./views.ts";

export const reportRoutes = {
  "GET /v1/changes": {
    role: "viewer",
    summary: "List the changes that are neither applied nor cancelled",
    query: unfinishedQuery,
    reply: unfinishedList,
  },
  "GET /v1/change-report": {
    role: "viewer",
    summary: "Report the writes to devices and the out-of-band changes of a period",
    query: changeReportQuery,
    reply: changeReport,
  },
  "GET /v1/change-report/file": {
    role: "viewer",
    summary: "Get the change report as CSV or HTML",
    query: reportFileQuery,
    media: ["text/csv", "text/html"],
  },
} as const satisfies RouteTable;

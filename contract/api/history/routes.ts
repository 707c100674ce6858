import { z } from "zod";
import { pageQuery, pageShape, startedRun, waitQuery } from "../common.ts";
import type { RouteTable } from "../route.ts";
import { diffView } from "./diff.ts";
import { checkView, maintenanceRun } from "./maintenance.ts";
import { configurationQuery, pruneRequest, revisionNumber, subtreeQuery } from "./requests.ts";
import { secretExport, secretExportRequest } from "./secret-export.ts";
import { blameLine, configurationNode, historyLine, revisionLine } from "./views.ts";

export const historyRoutes = {
  "GET /v1/devices/:device/config": {
    role: "viewer",
    summary: "Get the desired configuration of a device",
    query: configurationQuery,
    media: ["application/json", "application/xml", "text/plain"],
  },
  "POST /v1/devices/:device/secret-export": {
    role: "admin",
    summary: "Export a device's configuration as loadable text, with its secrets",
    description: "The reply is sent only after the audit log has recorded the export.",
    body: secretExportRequest,
    reply: secretExport,
  },
  "GET /v1/devices/:device/blame": {
    role: "viewer",
    summary: "List the owner and last change of each data node",
    query: subtreeQuery,
    reply: z.array(blameLine),
  },
  "GET /v1/devices/:device/history": {
    role: "viewer",
    summary: "List the versions of a data node",
    query: z.object({
      path: z.string().min(1),
      subtree: z.enum(["true", "false"]).optional().describe("Also list the versions of the nodes below it."),
    }),
    reply: z.array(historyLine),
  },
  "GET /v1/devices/:device/tree": {
    role: "viewer",
    summary: "List the children of a node of the desired configuration, with their owners",
    query: pageQuery.extend({
      path: z.string().min(1).default("/"),
    }),
    reply: z.object({ ...pageShape, rows: z.array(configurationNode) }).meta({ id: "ConfigurationPage" }),
  },
  "GET /v1/revisions": {
    role: "viewer",
    summary: "List revisions",
    query: z.object({
      limit: z.coerce.number<number>().int().min(1).max(1000).default(100),
      to: z.coerce.number<number>().int().optional().describe("The newest revision to list."),
    }),
    reply: z.array(revisionLine),
  },
  "GET /v1/diff": {
    role: "viewer",
    summary: "Compare two revisions",
    query: z.object({ from: revisionNumber, to: revisionNumber }),
    reply: diffView,
  },
  "GET /v1/documents/:digest": { role: "viewer", summary: "Get a stored document", media: ["text/plain"] },
  "GET /v1/check": { role: ["operator", "admin"], summary: "Check the consistency of stored data", reply: checkView },
  "POST /v1/history/prune": {
    role: "admin",
    summary: "Prune old history",
    body: pruneRequest,
    status: 202,
    reply: startedRun,
  },
  "POST /v1/backups": {
    role: "admin",
    summary: "Write a backup on the server",
    body: z.strictObject({ folder: z.string().min(1) }),
    status: 202,
    reply: startedRun,
  },
  "GET /v1/runs/upkeep/:id": {
    role: "admin",
    summary: "Get the state of a prune or backup",
    query: waitQuery,
    reply: maintenanceRun,
  },
} as const satisfies RouteTable;

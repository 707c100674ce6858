import { z } from "zod";
import type { RouteTable } from "../route.ts";
import { expectedText, exportedDevice } from "./views.ts";

export const exportRoutes = {
  "GET /v1/running/devices": {
    role: "viewer",
    summary: "List all devices, also removed ones, with their latest versions",
    reply: z.array(exportedDevice),
  },
  "GET /v1/plans/:plan/expected/:device": {
    role: "viewer",
    summary: "Get the configuration that a device is expected to run after a plan",
    reply: expectedText,
  },
  "POST /v1/devices/:device/accept-guessed-secrets": {
    role: "viewer",
    summary: "Record in the audit log that the caller exports a device whose secrets are guessed",
    reply: z.object({ actor: z.string().describe("The caller's name in the audit log.") }),
  },
} as const satisfies RouteTable;

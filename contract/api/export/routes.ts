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
    summary: "Accept that the secrets of a device are only guessed, for an export, viewers and agents",
    reply: z.object({ actor: z.string().describe("The caller's name in the audit log.") }),
  },
} as const satisfies RouteTable;

import { z } from "zod";
import type { RouteTable } from "../route.ts";
import { loginAttempt, loginResult } from "./requests.ts";
import { loginPermission, suspendedCredential } from "./views.ts";

export const credentialRoutes = {
  "GET /v1/credentials": {
    role: "viewer",
    summary: "List suspended device credentials",
    reply: z.array(suspendedCredential),
  },
  "POST /v1/credentials/retry": {
    role: "operator",
    summary: "Allow one trial login with suspended credentials",
    body: z.strictObject({ reference: z.string().max(4096).optional().describe("Absent: all that are suspended.") }),
    reply: z.array(suspendedCredential),
  },
  "POST /internal/v1/login-permits": {
    role: "worker",
    summary: "Wait for permission to send a credential to a device",
    body: loginAttempt,
    reply: z.object({ permission: loginPermission }),
  },
  "POST /internal/v1/login-results": {
    role: "worker",
    summary: "Report whether a device accepted a credential",
    body: z.strictObject({ attempt: loginAttempt, result: loginResult }),
    status: 204,
  },
} as const satisfies RouteTable;

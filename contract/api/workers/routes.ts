/** The routes for workers. Both ends are the same build, so a reply that is a stored record has only a type. */
import { z } from "zod";
import { tracedSession } from "../../../model/trace.ts";
import type { DeviceReference } from "../../device-reference.ts";
import type { Claim, JobAnswer } from "../../transaction-record.ts";
import { strings } from "../common.ts";
import type { RouteTable } from "../route.ts";
import { claimRequest, fenceRequest, learnedBehaviour, readReport, reportRequest, workerReport } from "./requests.ts";
import { assignment, workerSettings } from "./views.ts";

const deviceLock = z.strictObject({ device: z.string(), token: z.number() });
const role = "worker";

export const workerRoutes = {
  "GET /internal/v1/worker-settings": {
    role,
    summary: "Get the settings that workers share with the server",
    reply: workerSettings,
  },
  "GET /internal/v1/documents/:digest": { role, summary: "Get a stored document", media: ["text/plain"] },
  "POST /internal/v1/documents": {
    role,
    summary: "Store documents",
    body: z.strictObject({ contents: strings }),
    reply: z.object({ digests: strings }),
  },
  "POST /internal/v1/claims": {
    role,
    summary: "Claim a device of a transaction",
    body: claimRequest,
    reply: z.custom<JobAnswer & Pick<Claim, "claim">>(),
  },
  "POST /internal/v1/fence": {
    role,
    summary: "Ask for permission to write to a device",
    body: fenceRequest,
    reply: z.custom<JobAnswer>(),
  },
  "POST /internal/v1/save-checks": {
    role,
    summary: "Ask whether a read of a device has drift that must not be saved",
    body: z.strictObject({ observation: z.string(), plan: z.string().optional() }),
    reply: z.object({ refusal: z.string().optional() }),
  },
  "POST /internal/v1/save-intents": {
    role,
    summary: "Announce a save outside a transaction",
    body: deviceLock,
    status: 204,
  },
  "POST /internal/v1/lock-checks": {
    role,
    summary: "Ask whether a token still holds the lock of a device",
    body: deviceLock,
    reply: z.boolean(),
  },
  "POST /internal/v1/reports": {
    role,
    summary: "Report the state of a device in a transaction",
    body: reportRequest,
    reply: z.custom<JobAnswer>(),
  },
  "POST /internal/v1/devices/:device/lessons": {
    role,
    summary: "Record learned device behaviour",
    body: learnedBehaviour,
    status: 204,
  },
  "POST /internal/v1/reads": { role, summary: "Report a read for running history", body: readReport, status: 204 },
  "POST /internal/v1/traces": { role, summary: "Report a traced session", body: tracedSession, status: 204 },
  "POST /internal/v1/concurrent-changes": {
    role,
    summary: "List what other plans may have written to a device since a revision",
    body: z.strictObject({ device: z.string(), revision: z.int().min(0) }),
    reply: z.array(z.object({ undoes: z.int(), matches: z.string(), differs: z.string().optional() })),
  },
  "PUT /internal/v1/ciphertexts/:keyId/:hmac": {
    role,
    summary: "Store an encrypted secret",
    body: z.instanceof(Uint8Array),
    status: 204,
  },
  "GET /internal/v1/ciphertexts/:keyId/:hmac": { role, summary: "Get an encrypted secret" },
  "POST /internal/v1/subscriptions": {
    role,
    summary: "Report subscriptions and get the devices to subscribe to",
    body: workerReport,
    reply: assignment,
  },
  "GET /internal/v1/subscriptions/:device": {
    role,
    summary: "Get the connection settings for a subscription",
    reply: z.custom<DeviceReference>(),
  },
} as const satisfies RouteTable;

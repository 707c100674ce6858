import { z } from "zod";
import { strings } from "../common.ts";
import type { Output } from "../schema.ts";

export const payloadKeySchema = z.object({ key: z.string().regex(/^[\w+/]{43}=$/u), since: z.number() });

/** Workers of every release read this to decide whether they match the server, so fields are only ever added. */
export const workerSettings = z.object({
  version: z.string(),
  build: z.string().optional().describe("The digest of the server's sources. Absent before 0.2.0."),
  namespace: z.string(),
  scope: z.string().describe("The prefix of task queues and workflow ids."),
  providers: strings.optional().describe("The enabled providers. Absent: all."),
  secretKey: z.string().describe("The id of the key that encrypts new secrets."),
  payloadKey: payloadKeySchema.optional().describe("Encrypts Temporal's payloads. Absent before 0.31.0."),
});
export type WorkerSettings = Output<typeof workerSettings>;

/** The devices that a worker subscribes to: by id, a version that changes with the connection settings. */
export const assignment = z.record(z.string(), z.string());
export type Assignment = Output<typeof assignment>;

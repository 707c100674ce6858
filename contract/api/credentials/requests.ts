import { z } from "zod";
import type { Output } from "../schema.ts";

export const credentialUse = z.enum(["login", "enable", "jump-host"]);

/** One secret that a worker is about to send. */
export const loginAttempt = z.strictObject({
  id: z.string(),
  reference: z.string(),
  site: z.string().describe("Empty for the devices without a site."),
  use: credentialUse,
  fingerprint: z.string().describe("An HMAC of the use, user and secret under the secrets key."),
  device: z.string().describe("The name of the device, or the address of the jump host."),
  isNew: z.boolean().describe("The device is being added, so no login to it is known to have worked."),
});
export type LoginAttempt = Output<typeof loginAttempt>;

/** Another result follows `slow`, which means that the device is working on a request and has not rejected it so far. */
export const loginResult = z.enum(["accepted", "rejected", "unknown", "slow"]);
export type LoginResult = Output<typeof loginResult>;

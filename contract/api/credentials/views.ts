import { z } from "zod";
import { strings } from "../common.ts";
import type { Output } from "../schema.ts";
import { credentialUse } from "./requests.ts";

export const loginPermission = z.enum(["granted", "suspended", "ask-again"]);
export type LoginPermission = Output<typeof loginPermission>;

export const suspendedCredential = z
  .object({
    references: strings.describe("References with the same user and secret share one state."),
    sites: strings,
    use: credentialUse,
    rejectedBy: strings.describe("The devices or jump hosts that rejected it since it was last accepted."),
    othersAreTried: z.boolean().describe("The fault may be in those devices, so another one may still be tried."),
    lastRejected: z.string(),
    nextTrial: z.string().optional().describe("Absent: the next login is a trial."),
  })
  .meta({ id: "SuspendedCredential" });
export type SuspendedCredential = Output<typeof suspendedCredential>;

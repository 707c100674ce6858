import { z } from "zod";
import type { Output } from "../schema.ts";

export const hostView = z
  .object({
    host: z.string(),
    digest: z.string().describe("The digest of the goal file."),
    message: z.string().describe("Names the plan that exported it."),
    since: z.string(),
  })
  .meta({ id: "Host", description: "The goal file that a host may fetch." });
export type HostView = Output<typeof hostView>;

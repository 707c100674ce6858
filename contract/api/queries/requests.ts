import { z } from "zod";
import { revisionQuery } from "../history/requests.ts";
import type { Output } from "../schema.ts";

export const runningFlag = z
  .enum(["true", "false"])
  .optional()
  .describe("Use the running configuration of each device as last read, in place of desired state.");

export const fleetQuery = revisionQuery.extend({
  running: runningFlag,
  selector: z.string().min(1).describe("A device name or a selector."),
  path: z.string().min(1).optional().describe("A list without keys means all its entries."),
  kind: z.string().min(1).optional().describe("A resource kind, in place of `path`."),
  where: z.string().min(1).optional().describe("A CEL condition on `value`."),
  groupBy: z.enum(["value"]).optional(),
  limit: z.coerce.number<number>().int().min(1).max(5000).default(500),
  cursor: z.string().optional().describe("The `next` of the previous page. It pins the revision of the first page."),
});
export type FleetQuery = Output<typeof fleetQuery>;

export const searchQuery = z.object({
  running: runningFlag,
  text: z
    .string()
    .trim()
    .min(1)
    .max(200)
    .describe("Part of a line, an IP address, an IP prefix, or a VLAN as in `vlan 20`."),
  devices: z.string().min(1).optional().describe("A device name or a selector. Default: all devices."),
  limit: z.coerce.number<number>().int().min(1).max(5000).default(100).describe("For `rows`, and for `parameters`."),
});
export type SearchQuery = Output<typeof searchQuery>;

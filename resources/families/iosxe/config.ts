import { z } from "zod";
import { integer } from "../../kinds/fields.ts";

export const configSchema = z.strictObject({
  platform: z
    .enum(["switch", "router"])
    .optional()
    .describe("A switch needs `no switchport` and `ip routing`. Default: switch if it has `switch N provision`."),
  loadInterval: integer(30, 600).multipleOf(30).optional().describe("`load-interval` of an Interface, in seconds."),
  bfd: z.boolean().default(false).describe("`fall-over bfd` for a BGPPeer."),
  secretType: z.literal([5, 8, 9]).default(9).describe("The type of a User's passwordHash: 5, 8 or 9 (default)."),
});

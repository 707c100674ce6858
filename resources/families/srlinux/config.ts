import { z } from "zod";
import { name } from "../../kinds/fields.ts";

export const configSchema = z.strictObject({
  peerGroup: name
    .optional()
    .describe("An existing group for a BGPPeer, whose policies then apply. Default: a group named tenure."),
  portSpeed: z
    .string()
    .regex(/^\d+[MGT]$/u, "expected a speed such as 25G")
    .optional()
    .describe("`port-speed` of an Ethernet Interface and `member-speed` of a LAG, such as 25G."),
});

import { z } from "zod";
import { name } from "../../kinds/fields.ts";

export const configSchema = z.strictObject({
  defaultInstance: name
    .optional()
    .describe("Name of the default network instance. Default: the existing one, else DEFAULT (EOS: default)."),
  bgpName: name.optional().describe("Name of the BGP protocol instance. Default: the existing one, else BGP."),
  mtuIncludesHeader: z
    .boolean()
    .optional()
    .describe(
      "The device counts the Ethernet header in config/mtu. Default: true if its modules have an IP MTU. No effect on EOS.",
    ),
});

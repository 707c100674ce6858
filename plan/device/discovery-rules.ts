/** Profile fields that apply to the first contact with a device. */
import { z } from "zod";

export const discoveryRules = z.object({
  lineFeedAfterHello: z.enum(["refuse", "ignore-one"]).exactOptional(),
  advice: z
    .array(z.strictObject({ unlessAdvertised: z.string().min(1).exactOptional(), text: z.string().min(1) }))
    .exactOptional()
    .describe("Settings to enable on the device, shown by device probe."),
});

export type DiscoveryRules = Readonly<z.output<typeof discoveryRules>>;

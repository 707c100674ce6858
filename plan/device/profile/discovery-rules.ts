/** Profile fields that apply to the first contact with a device. */
import { z } from "zod";

export const discoveryRules = z.object({
  lineFeedAfterHello: z.enum(["refuse", "ignore-one"]).exactOptional(),
  yangLibrary: z
    .enum(["auto", "modules-state", "none"])
    .exactOptional()
    .describe("The NETCONF YANG library to read. Default: auto, which tries yang-library and then modules-state."),
  absentFeatures: z
    .record(z.string(), z.array(z.string()))
    .exactOptional()
    .describe("By module: the YANG features that are off where a device or file does not name its features."),
  advice: z
    .array(
      z.strictObject({
        unlessAdvertised: z.string().min(1).exactOptional(),
        commitClass: z.literal("direct").exactOptional().describe("Only for a device of this class."),
        text: z.string().min(1),
      }),
    )
    .exactOptional()
    .describe("Settings to enable on the device, shown by device probe, add and set."),
});

export type DiscoveryRules = Readonly<z.output<typeof discoveryRules>>;

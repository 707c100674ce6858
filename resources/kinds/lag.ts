import { z } from "zod";
import { integer, listOf, name } from "./fields.ts";
import { type Kind, named } from "./kind.ts";

const lag = z.strictObject({
  name: name.describe("The device's name for it. An Interface of that name gives it addresses or VLANs."),
  members: listOf(name).min(1).describe("List of ports."),
  lacp: z.enum(["active", "passive", "off"]).optional().describe("active (default), passive, or off."),
  minLinks: integer(1, 64).optional(),
});

export type LagSpec = z.output<typeof lag>;

export const lagKind: Kind<LagSpec> = {
  schema: lag,
  lists: { members: {} },
  defersRefusals: true,
  defaults: () => ({ lacp: "active" }),
  identify: (spec) => named(spec.name),
};

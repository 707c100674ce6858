import { z } from "zod";
import { integer, listOf, name } from "./fields.ts";
import { type Kind, named } from "./kind.ts";
import { splitName } from "./interface.ts";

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
  refusals: ({ members }, present) =>
    members
      .filter((member) => splitName(member).unit > 0 && present?.members.includes(member) !== true)
      .map((member) => ({ field: "members", message: `${member} is a subinterface; give its port` })),
  identify: (spec) => named(spec.name),
};

import { z } from "zod";
import type { RouteTable } from "../route.ts";
import type { Output } from "../schema.ts";

const linkEnd = z
  .object({
    device: z.string(),
    port: z.string(),
    addresses: z.array(z.string()).describe("Those of the port that the link uses, as ADDRESS/LENGTH."),
    vrf: z.string().optional(),
  })
  .meta({ id: "LinkEnd" });

const linkView = z
  .object({
    kind: z
      .enum(["subnet", "cable", "bgp"])
      .describe(
        "`cable`: connected ports that share no subnet. `bgp`: a session between other ports, such as loopbacks.",
      ),
    near: linkEnd,
    far: linkEnd,
    protocols: z.array(z.enum(["OSPF", "IS-IS", "BGP"])).describe("Those that both ends configure."),
  })
  .meta({ id: "Link" });
export type LinkView = Output<typeof linkView>;

export const linkRoutes = {
  "GET /v1/devices/:device/links": {
    role: "viewer",
    summary: "List a device's links to other managed devices",
    description:
      "They are derived from the subnets and BGP peers in desired state, and from NetBox's cables. An ambiguous link is left out.",
    reply: z.array(linkView),
  },
} as const satisfies RouteTable;

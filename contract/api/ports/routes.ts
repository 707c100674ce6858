import { z } from "zod";
import { changeOptionsShape, permissionsShape } from "../changes/requests.ts";
import { startedSubmission } from "../common.ts";
import type { RouteTable } from "../route.ts";
import type { Output } from "../schema.ts";

const mode = z.enum(["access", "trunk", "routed"]);
const vlanId = z.int().min(1).max(4094);

const portSettings = z
  .object({
    unread: z.string().optional().describe("Why the port cannot be read as an Interface. No setting is known then."),
    description: z.string().optional(),
    enabled: z.boolean().optional().describe("As configured. It says nothing about the link."),
    mode: mode.optional(),
    accessVlan: z.int().optional(),
    trunkVlans: z.string().optional().describe("`all`, or ranges such as `10,20-29`."),
    nativeVlan: z.int().optional(),
    tag: z.int().optional().describe("Of a subinterface."),
    addresses: z.array(z.string()),
    vrf: z.string().optional(),
    unreadVlans: z.string().optional().describe("Why the mode and VLANs are not fully known."),
    unreadAddresses: z.string().optional().describe("Why the addresses are not fully known."),
    followsLag: z.boolean().optional().describe("The device copies the VLANs from the port's LAG."),
  })
  .meta({ id: "PortSettings" });
export type PortSettings = Output<typeof portSettings>;

const portView = z
  .object({
    name: z.string(),
    desired: portSettings.optional().describe("Absent for a port that only the device has."),
    differs: z.boolean().optional().describe("The last read of the device shows other settings."),
    running: portSettings.optional().describe("Only with `differs`. Absent if the device lacks the port."),
    owners: z.array(z.object({ service: z.string(), kind: z.enum(["interface", "native", "template"]) })),
    obstacle: z.string().optional().describe("Why the port cannot be edited as a port."),
    digest: z.string().describe("Of its desired settings and its services, for `expect`."),
  })
  .meta({ id: "Port" });
export type PortView = Output<typeof portView>;

const devicePorts = z
  .object({
    unavailable: z
      .enum(["not-imported", "no-kind"])
      .optional()
      .describe("`no-kind`: the device's model family has no Interface kind."),
    ports: z.array(portView),
    vlans: z.array(z.object({ id: z.int(), name: z.string().optional() })),
    readAt: z.string().optional().describe("The time of the read with which the ports are compared."),
    doubts: z.array(z.string()).describe("Why the device may differ in more than `differs` shows."),
  })
  .meta({ id: "DevicePorts" });
export type DevicePorts = Output<typeof devicePorts>;

const portChanges = z
  .strictObject({
    description: z
      .string()
      .regex(/^\P{Cc}{0,1000}$/u, "expected one line of text")
      .optional()
      .describe("An empty string deletes it."),
    enabled: z.boolean().optional(),
    mode: mode.optional(),
    accessVlan: vlanId.optional(),
    trunkVlans: z
      .strictObject({
        action: z.enum(["replace", "add", "remove"]),
        vlans: z.string().min(1).max(20_000).describe("`all`, or ranges such as `10,20-29`."),
      })
      .optional(),
    nativeVlan: vlanId.nullable().optional().describe("`null` returns to the device's default."),
    addresses: z.array(z.string().max(100)).max(100).optional().describe("All IPv4 and IPv6 addresses of one port."),
  })
  .refine((changes) => Object.keys(changes).length > 0, "give at least one field");

const portEditRequest = z
  .strictObject({
    ports: z
      .array(
        z.strictObject({
          name: z.string().min(1).max(255),
          expect: z.string().min(1).max(100).optional().describe("Refuse the edit unless the port has this `digest`."),
        }),
      )
      .min(1)
      .max(2000),
    changes: portChanges.describe("A field that is absent stays as it is on each port."),
    mode: changeOptionsShape.mode,
    ...permissionsShape,
  })
  .refine(({ ports, changes }) => ports.length === 1 || changes.addresses === undefined, {
    path: ["changes", "addresses"],
    error: "addresses can be given to only one port at a time",
  });
export type PortEditRequest = Output<typeof portEditRequest>;

export const portRoutes = {
  "GET /v1/devices/:device/ports": {
    role: "viewer",
    summary: "List a device's ports, with their settings and owners",
    reply: devicePorts,
  },
  "POST /v1/devices/:device/ports": {
    role: "operator",
    scope: "device",
    summary: "Plan an edit of ports, as a put of their Interface documents",
    description: "A port that shares its document with others gets a copy. A port in no service gets a new document.",
    body: portEditRequest,
    status: 202,
    reply: startedSubmission,
  },
} as const satisfies RouteTable;

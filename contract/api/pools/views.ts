import { z } from "zod";
import { strings } from "../common.ts";
import type { Output } from "../schema.ts";

const count = (what: string): z.ZodString =>
  z.string().describe(`${what} A decimal string, because an IPv6 pool can have more than 2^53 values.`);

const poolShape = {
  name: z.string(),
  type: z.enum(["number", "ipv4", "ipv6"]),
  values: z.string().describe("`100-199`, `10.0.0.0/24 by /31`, or `100-199 except 110, 150-159`."),
  space: z.string().optional(),
  inUse: strings,
  size: count("The number of values."),
  held: z.int(),
  reserved: z.int().describe("Values that an unfinished plan may have left on a device."),
  skipped: count("Other values that devices use at the `inUse` paths."),
  free: count("The remaining values."),
  next: z.string().optional().describe("The lowest free value."),
};

export const poolView = z.object(poolShape).meta({ id: "Pool" });
export type PoolView = Output<typeof poolView>;

const holding = { pool: z.string(), value: z.string(), service: z.string(), key: z.string() };

export const poolDetail = z
  .object({
    ...poolShape,
    allocations: z.array(z.object(holding)),
    reservations: z.array(z.object({ ...holding, plan: z.string(), devices: strings })),
    skippedValues: z
      .array(z.object({ from: z.string(), to: z.string(), device: z.string(), path: z.string() }))
      .describe("Each with one of the nodes that use it."),
  })
  .meta({ id: "PoolDetail" });
export type PoolDetail = Output<typeof poolDetail>;

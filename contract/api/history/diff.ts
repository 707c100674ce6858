import { z } from "zod";
import { item, strings, value } from "../common.ts";
import type { Output } from "../schema.ts";
import { linkRelation, secretParameters, serviceStatus } from "../services/views.ts";

const [device, path, service] = [z.string(), z.string(), z.string()];
const change = z.enum(["added", "removed", "changed"]);
const definitionVersion = z.object({ version: z.string(), document: z.string() });

const instanceForm = z
  .object({ definition: definitionVersion.extend({ name: z.string() }), parameters: z.unknown(), targets: strings })
  .meta({ id: "InstanceForm" });
export type InstanceForm = Output<typeof instanceForm>;

function sides<Schema extends z.ZodType>(schema: Schema) {
  return { before: schema.optional(), after: schema.optional() };
}

const rows = z.array(z.string()).readonly();

export const diffView = z
  .object({
    from: z.int().describe("May be later than `to`."),
    to: z.int(),
    moduleSets: z.array(z.object({ device, ...sides(z.string()) })),
    items: z.array(
      z.object({
        device,
        path,
        ...sides(item),
        lines: z
          .object({ context: rows, before: rows, after: rows })
          .optional()
          .describe("On a CLI device: the changed lines, and those of the blocks around them."),
      }),
    ),
    links: z
      .array(
        z.object({
          device,
          path,
          service,
          relation: linkRelation,
          change,
          absent: z.literal(true).optional().describe("The service requires that the node does not exist."),
          exclusive: z.literal(true).optional().describe("The list may have no entries but those of the service."),
          ...sides(value),
        }),
      )
      .describe("Owners and dependants, with the values that they require."),
    services: z.array(
      z.object({
        service,
        change,
        differs: z.array(z.enum(["definition", "parameters", "targets"])),
        ...sides(instanceForm),
        secretParameters: secretParameters.optional(),
      }),
    ),
    statuses: z.array(z.object({ service, ...sides(serviceStatus) })),
    definitions: z.array(z.object({ definition: z.string(), ...sides(definitionVersion) })),
  })
  .meta({ id: "Diff", description: "`before` or `after` is absent if the subject does not exist in that revision." });
export type DiffView = Output<typeof diffView>;

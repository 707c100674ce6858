import { z } from "zod";
import { revisionQuery } from "../history/requests.ts";
import { changeOptionsShape, repairShape } from "../changes/requests.ts";
import { deviceSelection, pageQuery } from "../common.ts";
import type { Output } from "../schema.ts";
import { allowDiverged, checkout } from "../ci/commits.ts";

export const putServicesRequest = z
  .strictObject({
    files: z.array(
      z.strictObject({
        name: z.string().min(1),
        text: z.string(),
        directory: z.string().optional(),
        isExported: z.boolean().optional().describe("It was exported, and is refused if it lacks a later edit."),
      }),
    ),
    directories: z.array(z.string().min(1)).optional().describe("The directories that were submitted whole."),
    prune: z.boolean().optional().describe("Remove the instances of these directories that no file defines."),
    skipped: z
      .array(z.string().min(1))
      .optional()
      .describe("Subdirectories whose files were left out. A prune is refused if it would remove an instance of one."),
    adopt: z.boolean().optional().describe("Only take ownership: refuse the request if any device would change."),
    expect: z
      .array(z.strictObject({ service: z.string().min(1), digest: z.string().min(1).optional() }))
      .optional()
      .describe(
        "Refuse the request unless each service has this `digest` in its form. Without one, it must not exist.",
      ),
    fromForm: z
      .boolean()
      .optional()
      .describe(
        "The documents are in no file. `pull` adds a new one to the directory of its devices, and one is refused if another service has its object.",
      ),
    ...repairShape,
    commit: checkout.optional().describe("The Git commit of the files."),
    allowDiverged,
    ...changeOptionsShape,
  })
  .refine(({ files, prune }) => files.length > 0 || prune === true, { path: ["files"], error: "at least one file" });
export type PutServicesRequest = Output<typeof putServicesRequest>;

export const removeServiceRequest = z.strictObject({
  keep: z.boolean().optional().describe("Leave the service's configuration on the devices, as unowned nodes."),
  ...changeOptionsShape,
});
export type RemoveServiceRequest = Output<typeof removeServiceRequest>;

const serviceNames = z.array(z.string().min(1)).min(1).optional();

export const refreshServicesRequest = z.strictObject({
  services: serviceNames.describe("The default is all outdated services."),
  ...repairShape,
  ...changeOptionsShape,
});
export type RefreshServicesRequest = Output<typeof refreshServicesRequest>;

export const upgradeServicesRequest = z.strictObject({
  to: z.string().min(1).describe("A version that is stored, in use or in the history."),
  services: serviceNames.describe("The default is all instances of the definition."),
  repair: repairShape.repair,
  ...changeOptionsShape,
});
export type UpgradeServicesRequest = Output<typeof upgradeServicesRequest>;

export const exportServicesRequest = z.strictObject({
  services: serviceNames.describe("The default is all services and all stored documents."),
});

export const discoveryQuery = z.object({
  kinds: z.string().min(1).optional().describe("Resource kinds, separated by commas. The default is all."),
  definition: z.string().min(1).optional().describe("Find instances of this definition instead of resources."),
});
export type DiscoveryQuery = Output<typeof discoveryQuery>;

export const discoveryRequest = z.strictObject({ devices: deviceSelection, ...discoveryQuery.shape });
export type DiscoveryRequest = Output<typeof discoveryRequest>;

export const definitionQuery = revisionQuery.extend({
  version: z.string().min(1).optional().describe("A version that is the newest or in use. The default is the newest."),
  document: z.string().min(1).optional().describe("The start of a digest, for a version with several texts."),
});
export type DefinitionQuery = Output<typeof definitionQuery>;

export const graphQuery = pageQuery.extend({
  group: z.string().min(1).optional().describe("Only the members of this group, in natural order."),
  find: z.string().max(500).default("").describe("Text in a path or a device name."),
});
export type GraphQuery = Output<typeof graphQuery>;

export const serviceFormQuery = z
  .object({
    definition: z
      .string()
      .min(1)
      .optional()
      .describe("For a new instance of its newest version, or of a built-in kind."),
    service: z.string().min(1).optional().describe("For editing this instance."),
  })
  .refine(({ definition, service }) => (definition === undefined) !== (service === undefined), {
    error: "give either definition or service",
  });
export type ServiceFormQuery = Output<typeof serviceFormQuery>;

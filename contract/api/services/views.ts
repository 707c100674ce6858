import { z } from "zod";
import { DOCUMENT_KINDS } from "../../../plan/review/services/document-label.ts";
import type { Placement, ServiceStatus } from "../../../services/desired-state.ts";
import { type Findings, RELATIONS, REST_REASONS, SKIP_REASONS } from "../../../services/discovery/findings.ts";
import { conditionLine, resourceConditionShape, strings, value } from "../common.ts";
import { type Output, schemaOf } from "../schema.ts";
import { OUTDATED_KINDS, type OutdatedReason } from "../../../services/inputs/outdated-reason.ts";
import { fileEdit } from "../../../plan/documents/file-edits.ts";
import { revisionFacts } from "../../../plan/documents/revision-facts.ts";

export const linkRelation = z.enum(["owns", "depends"]).meta({ id: "LinkRelation" });

const absent = z.literal(true).optional().describe("The service requires the node to be absent.");
const exclusive = z.literal(true).optional().describe("The list may have no entries but those of the service.");

export const placement = schemaOf<Placement>()(
  z.object({
    where: z.enum(["first", "last", "before", "after", "listed"]),
    anchor: z.string().optional().describe("The key of the entry that `before` and `after` refer to."),
    count: z.int().optional().describe("The number of the service's entries that share `first` or `last`."),
  }),
).meta({ id: "Placement", description: "The position of an entry in a user-ordered list." });

const inconsistency = z.object({
  reason: z.enum(["overridden", "missing", "contradicted"]),
  device: z.string(),
  path: z.string(),
  required: value.optional(),
  found: value.optional(),
  absent,
  exclusive: z.literal(true).optional().describe("The path is a foreign entry of an exclusive list."),
  insert: placement.optional(),
  by: z.string().optional().describe("The service that overrode the value."),
  when: z.string().optional().describe("The false `when` condition that keeps the node off the device."),
  revision: z.int(),
});

export const serviceStatus = schemaOf<ServiceStatus>()(
  z.discriminatedUnion("kind", [
    z.object({ kind: z.literal("consistent") }),
    z.object({
      kind: z.literal("inconsistent"),
      because: z.array(inconsistency),
    }),
  ]),
).meta({ id: "ServiceStatus" });

export const overrideView = inconsistency
  .extend({ service: z.string(), ...revisionFacts.shape, revision: z.int() })
  .meta({ id: "Override", description: "A node of a service that a later revision changed. Pruned facts are absent." });
export type OverrideView = Output<typeof overrideView>;

const serviceUse = z
  .object({ service: z.string(), relation: linkRelation, absent, exclusive })
  .meta({ id: "ServiceUse" });
export type ServiceUse = Output<typeof serviceUse>;

const chain = strings
  .optional()
  .describe("If a nested definition gives the node: the definitions from the service's own to that one.");

export const serviceNode = z
  .object({
    path: z.string(),
    relation: linkRelation,
    absent,
    chain,
    exclusive,
    devices: strings,
    sharedWith: z.array(serviceUse),
  })
  .meta({
    id: "ServiceNode",
    description: "A path that a service owns or depends on, on all devices where the same other services use it.",
  });
export type ServiceNode = Output<typeof serviceNode>;

export const serviceNodeGroup = serviceNode
  .extend({
    group: z.string().describe("Selects its members in the service's graph."),
    label: z.string().describe("The path in words, with `*` for each key that varies."),
    path: z.string().optional().describe("Present if all members have this path."),
    paths: z.int().describe("The number of different paths."),
    nodes: z.int().describe("The number of data nodes on all devices together."),
    sharedWith: z.array(serviceUse.extend({ nodes: z.int().describe("How many of the nodes that service uses.") })),
  })
  .meta({ id: "ServiceNodeGroup", description: "Nodes of a service that differ only in list keys and devices." });
export type ServiceNodeGroup = Output<typeof serviceNodeGroup>;

export const secretParameters = strings.describe(
  "Names of members, at any depth, that may hold secrets. `params` means all.",
);

export const serviceForm = z
  .object({
    definition: z.object({ name: z.string(), version: z.string(), description: z.string().optional() }),
    schema: z.unknown().describe("The JSON Schema of the parameters, or of the `spec` of a built-in kind."),
    secretParameters,
    instance: z
      .object({
        text: z.string().describe("Its document, as `service export` writes it."),
        digest: z.string().describe("Of the text, for `expect` in a put."),
        origin: z.string().optional().describe("The directory that it was put from."),
      })
      .optional(),
  })
  .meta({ id: "ServiceForm" });
export type ServiceForm = Output<typeof serviceForm>;

export const outdatedReason = schemaOf<OutdatedReason>()(
  z.object({
    kind: z.enum(OUTDATED_KINDS),
    name: z.string().optional().describe("The label, variable, model family or document."),
    devices: strings.optional(),
    message: z.string(),
    remedy: z.enum(["refresh", "upgrade", "import"]),
    version: z.string().optional().describe("The newest version of the definition, if the service uses another."),
  }),
).meta({ id: "OutdatedReason", description: "An input of a service that changed since it was compiled." });

export const serviceView = z
  .object({
    name: z.string(),
    definition: z.object({ name: z.string(), version: z.string() }),
    targets: strings.describe("Device names."),
    team: z.string().optional().describe("A group of the approval policy."),
    onRemove: z.enum(["keep", "restore"]).optional(),
    /** `onRemove: delete-object`. */
    deletesObjects: z.literal(true).optional(),
    status: serviceStatus,
    families: z
      .record(z.string(), z.object({ name: z.string(), version: z.int() }))
      .optional()
      .describe("By device, the model family that mapped the service's resources."),
    waiting: z
      .array(z.object({ ...resourceConditionShape, device: z.string() }))
      .optional()
      .describe("The failed preconditions of the service's resources."),
    empty: z.boolean().optional().describe("True if its last put gave it no data node on any device."),
    outdated: z.array(outdatedReason).optional().describe("Absent if it is not outdated, and for an earlier revision."),
    revision: z.int(),
    paused: z.enum(["paused", "active"]).optional().describe("Absent for an earlier revision."),
  })
  .meta({ id: "Service" });
export type ServiceView = Output<typeof serviceView>;

export const serviceDetail = serviceView
  .extend({
    origin: z.string().optional().describe("The directory that it was put from."),
    file: z.string().optional().describe("The file that it was put from, or its directory with a final slash."),
    overrides: z.array(overrideView).optional().describe("Newest first. Absent if there are none."),
    repairable: z.literal(true).optional().describe("It owns an overridden node, which a repair restores."),
    fileEdits: z
      .object({
        edits: z.array(z.object(fileEdit.shape)),
        remaining: z.int().describe("The number of nodes that would still differ."),
      })
      .optional()
      .describe("The edits that make its document agree with the overrides. Absent if none was found."),
    pullOrigin: z.string().optional().describe("The origin whose pull writes the overrides into its document."),
    selectors: strings.optional().describe("The selectors among its targets. Absent if they are unknown."),
    pinned: z.boolean().optional().describe("Whether a refresh keeps its version. Absent if that is unknown."),
    inputsRecorded: z.boolean().optional().describe("False if it was put by a release that recorded no inputs."),
    parameters: z.unknown(),
    allocations: z
      .array(z.object({ pool: z.string(), key: z.string(), value: z.string() }))
      .optional()
      .describe("The pool values that it holds."),
    objects: z
      .array(z.object({ object: z.string(), devices: strings }))
      .optional()
      .describe("Its resources. On a device without any, the innermost list entries that it configures."),
    conditions: z
      .array(
        conditionLine.extend({
          terminal: z.boolean().optional(),
          device: z.string().optional(),
          source: z.string().optional(),
        }),
      )
      .describe("Includes those in `waiting`. Empty for an earlier revision."),
    links: z.array(
      z.object({
        device: z.string(),
        path: z.string(),
        relation: linkRelation,
        value: value.optional(),
        scope: z.enum(["node", "subtree"]),
        onRemove: z.enum(["delete", "keep"]),
        restores: value.optional().describe("Under `onRemove: restore`, the earlier value that the node gets back."),
        absent,
        exclusive,
        insert: placement.optional(),
        chain,
      }),
    ),
  })
  .meta({ id: "ServiceDetail" });
export type ServiceDetail = Output<typeof serviceDetail>;

export const serviceExport = z
  .object({
    files: z.array(z.object({ path: z.string().describe("Relative."), text: z.string() })),
    outdated: strings.describe("The services that a put of the files would refresh."),
  })
  .meta({ id: "ServiceExport" });
export type ServiceExport = Output<typeof serviceExport>;

const definitionTextShape = {
  version: z.string(),
  document: z.string().describe("A digest."),
  instances: z.int().describe("How many instances were compiled from this text, directly or nested."),
};

export const definitionView = z
  .object({
    name: z.string().describe("`config.NAME` for a vendor document, `pool.NAME` for a pool."),
    kind: z.enum(DOCUMENT_KINDS),
    ...definitionTextShape,
    revision: z.int().describe("The revision that stored the newest text."),
    older: z.array(z.object(definitionTextShape)).describe("Other versions and texts that instances still use."),
  })
  .meta({ id: "Definition" });

export const definitionDetail = definitionView.extend({ content: z.unknown() }).meta({ id: "DefinitionDetail" });
export type DefinitionDetail = Output<typeof definitionDetail>;
export type DefinitionView = Output<typeof definitionView>;

const coverageShape = {
  owned: z.int(),
  dependedOn: z.int().describe("Nodes that services depend on and none owns."),
  unowned: z.int(),
  unmanaged: z.int().describe("An unmanaged subtree counts once."),
  total: z.int().describe("The sum of the four counts."),
  share: z.number().describe("`owned` divided by `total`; 0 without nodes."),
};

export const coverageView = z
  .object({
    ...coverageShape,
    devices: z.array(
      z.object({
        name: z.string(),
        ...coverageShape,
        areas: z.array(z.object({ area: z.string(), ...coverageShape })),
      }),
    ),
    notImported: strings.describe("Selected devices that have no desired state."),
  })
  .meta({ id: "Coverage" });
export type CoverageView = Output<typeof coverageView>;

const subjectShape = {
  kind: z.string().describe("A resource kind or a definition. Empty for the whole device."),
  name: z.string().describe("Empty for an object that a device has once."),
};

const discoveredShare = z.object({
  values: z.int().describe("The number of the device's configured values."),
  inFiles: z.int().describe("Those that the documents give an empty device."),
  owned: z.int().describe("Those that existing services give it."),
  rest: z.array(
    z.object({
      path: z.string(),
      reason: z.enum(REST_REASONS),
      values: z.int().describe("The number of values at or below the path that are missing for this reason."),
      message: z.string().optional(),
    }),
  ),
  added: strings.describe("Paths of the values that the documents would add on an empty device."),
});

export const deviceDiscovery = schemaOf<Findings & { readonly device: string; readonly revision: number }>()(
  z.object({
    device: z.string(),
    revision: z.int(),
    proved: z.array(
      z.object({
        ...subjectShape,
        head: z.string().describe("The YAML lines of the document before `name` and `targets`."),
        body: z.string().describe("The YAML lines after them."),
        nodes: z.int().describe("The number of data nodes that it owns or depends on."),
        obstacles: strings.optional().describe("Only for a Native document: why its kind cannot express the object."),
        omitted: strings.optional().describe("Paths of the configuration in the object that no document states."),
        tenant: z.string().optional().describe("The name of a VRF, or `VNI N`. Only if all kinds were searched."),
        vni: z.int().optional().describe("Only for a tenant's EVPNInstance."),
        service: z.string().optional().describe("An existing service that is to take the object in its place."),
      }),
    ),
    related: z
      .array(
        z.object({
          service: z.string(),
          file: z.string().optional(),
          relation: z.enum(RELATIONS).describe("`unknown`: it has rules, or cannot be evaluated for the device."),
          targeted: z.boolean().describe("One of its selectors covers the device."),
          objects: z.array(z.object(subjectShape)),
        }),
      )
      .optional()
      .describe("The services of other devices that describe, or may describe, some of the objects."),
    unreadFields: z
      .array(z.object({ ...subjectShape, field: z.string(), message: z.string() }))
      .optional()
      .describe("Fields that could not be read. Without a name, that holds for every object of the kind."),
    share: discoveredShare.optional().describe("Only if all kinds were searched."),
    skipped: z.array(
      z.object({
        ...subjectShape,
        reason: z.enum(SKIP_REASONS),
        message: z.string(),
        differences: z
          .array(
            z.object({
              change: z.enum(["create", "update", "delete", "reorder"]),
              path: z.string(),
              before: z.string().optional(),
              after: z.string().optional(),
            }),
          )
          .optional()
          .describe("The first ten. Secrets have no values."),
      }),
    ),
  }),
).meta({ id: "DeviceDiscovery" });
export type DeviceDiscovery = Output<typeof deviceDiscovery>;

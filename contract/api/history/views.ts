import { z } from "zod";
import type { Setter } from "../../../services/desired-state.ts";
import { item, strings, value } from "../common.ts";
import { type Output, schemaOf } from "../schema.ts";
import { linkRelation } from "../services/views.ts";
import { commitLink, attribution } from "../ci/commits.ts";

const plan = z.string();

const setter = schemaOf<Setter>()(
  z.discriminatedUnion("kind", [
    z.object({ kind: z.literal("import") }),
    z.object({ kind: z.literal("service"), service: z.string() }),
    z.object({ kind: z.literal("edit"), actor: z.string() }),
    z.object({ kind: z.literal("accept"), plan }),
    z.object({ kind: z.literal("adopted"), plan }),
    z.object({ kind: z.literal("rollback"), revision: z.int() }),
  ]),
).meta({ id: "Setter", description: "The source of a data node's value." });

const request = z.enum(["rollback", "revert", "refresh"]).describe("Set if it writes services without their files.");
const changeCause = { commit: commitLink.optional(), request: request.optional() };

export const revisionCause = z
  .discriminatedUnion("kind", [
    z.object({ kind: z.literal("import"), submission: z.string(), observation: z.string() }),
    z.object({ kind: z.literal("change"), plan, ...changeCause }),
    z.object({
      kind: z.literal("record"),
      submission: z.string(),
      title: z.string().optional(),
      comment: z.string().optional(),
      translates: z
        .int()
        .optional()
        .describe("Set if it only moves a CLI device, as of this revision, to another dialect."),
      ...changeCause,
    }),
    z.object({ kind: z.literal("accept"), plan }),
    z.object({ kind: z.literal("rekey"), from: strings.describe("Ids of secret keys."), to: z.string() }),
    z.object({ kind: z.literal("adopted"), plan }),
  ])
  .meta({ id: "RevisionCause" });

const why = z.string().optional().describe("The title and comment of the plan or recorded change.");

export const revisionLine = z
  .object({
    revision: z.int(),
    time: z.string(),
    actor: z.string(),
    ...attribution,
    cause: revisionCause,
    why,
    devices: strings,
  })
  .meta({ id: "Revision" });
export type RevisionLine = Output<typeof revisionLine>;

export const historyLine = z
  .discriminatedUnion("kind", [
    z.object({
      kind: z.enum(["present", "deleted"]),
      path: z.string().optional().describe("Only for a node below the given path."),
      from: z.int(),
      until: z.int().optional(),
      item: item.optional(),
      setBy: setter.optional(),
      time: z.string().optional().describe("Absent, like `actor` and `cause`, if the revision was pruned."),
      actor: z.string().optional(),
      ...attribution,
      cause: revisionCause.optional(),
      why,
      evidence: z
        .object({
          kind: z.enum(["not-deployed", "disappeared", "contradicted"]),
          expected: value.optional(),
          found: value.optional(),
          observation: z.string(),
          services: strings,
        })
        .optional()
        .describe("How the running configuration differed from the desired one."),
    }),
    z.object({ kind: z.literal("pruned"), until: z.int().describe("Earlier versions may have been deleted.") }),
  ])
  .meta({ id: "NodeVersion" });
export type HistoryLine = Output<typeof historyLine>;

export const blameLine = z
  .object({
    path: z.string(),
    item: item
      .optional()
      .describe("Absent, like `setBy` and `since`, if services refer to a node that does not exist."),
    setBy: setter.optional(),
    since: z.int().optional(),
    commit: commitLink.optional().describe("The commit behind revision `since`."),
    actor: z.string().optional(),
    ...attribution,
    retained: z.boolean().describe("The node has no owner left, and is kept for its dependants."),
    absent: z.literal(true).optional().describe("A service requires that the node does not exist."),
    exclusive: z.literal(true).optional().describe("A service allows only its own entries in this list."),
    owners: strings,
    dependants: z.array(z.object({ service: z.string(), value: value.optional() })),
    chains: z
      .array(z.object({ service: z.string(), relation: linkRelation, definitions: strings }))
      .optional()
      .describe("For each service that uses the node through nested definitions, their names from its own inwards."),
  })
  .meta({ id: "BlameLine" });
export type BlameLine = Output<typeof blameLine>;

export const configurationNode = z
  .object({
    path: z.string(),
    label: z.string(),
    hasChildren: z.boolean(),
    blame: blameLine.optional().describe("Absent for a non-presence container."),
  })
  .meta({ id: "ConfigurationNode" });
export type ConfigurationNode = Output<typeof configurationNode>;

import { z } from "zod";
import { strings } from "../common.ts";
import type { Output } from "../schema.ts";
import { attribution, commitLink } from "../ci/commits.ts";

const value = z.unknown().describe("As conditions see it. An integer beyond 2^53 is a decimal string.");

export const queryRow = z
  .object({
    device: z.string(),
    path: z.string().describe("The instance path. For a resource, its kind and id."),
    value,
    text: z.string().describe("The value on one line."),
    default: z.boolean().describe("The node is not configured; this is the YANG default in effect."),
    defaults: strings.optional().describe("The members of a configured value that are defaults, as relative paths."),
    owners: strings.describe("The services that own a node at or below the path."),
    changed: z
      .object({
        revision: z.int(),
        time: z.string().optional(),
        actor: z.string().optional(),
        ...attribution,
        commit: commitLink.optional(),
      })
      .optional()
      .describe("The last change at or below the path. A pruned revision has no `time` or `actor`."),
  })
  .meta({ id: "QueryRow" });
export type QueryRow = Output<typeof queryRow>;

export const deviceNote = z
  .object({
    device: z.string(),
    reason: z
      .enum(["not-imported", "not-read", "unmanaged", "not-in-model", "not-evaluated", "drifted"])
      .describe("A `drifted` device has answered from desired state. For other reasons, rows may be missing."),
    message: z.string(),
  })
  .meta({ id: "QueryDeviceNote" });
export type DeviceNote = Output<typeof deviceNote>;

const deviceRead = z
  .object({
    device: z.string(),
    version: z.int().optional().describe("Absent if the device was never read."),
    readAt: z.string().optional().describe("When the device was last seen with this version."),
    ageSeconds: z.int().optional(),
    readError: z.string().optional().describe("Why a later read failed."),
  })
  .meta({ id: "DeviceRead" });
export type DeviceRead = Output<typeof deviceRead>;

export const deviceReads = z.array(deviceRead).optional().describe("With `running`: the read of each selected device.");

export const queryPage = z
  .object({
    revision: z.int(),
    timeDoubt: z.string().optional().describe("Why `at` may have selected the wrong revision."),
    devices: z.int().describe("The number of selected devices."),
    answered: z.int().describe("The number of those that were searched. The others are in `notes`."),
    reads: deviceReads,
    removed: strings.describe("Selected devices that are no longer in the inventory."),
    total: z.int().describe("The number of rows, or of groups, on all pages."),
    rows: z.array(queryRow).describe("Empty with `groupBy`."),
    groups: z
      .array(z.object({ value, text: z.string(), count: z.int(), defaults: z.int(), devices: strings }))
      .optional(),
    notes: z.array(deviceNote).describe("Those of the whole result, on every page."),
    next: z.string().optional().describe("The cursor of the next page."),
  })
  .meta({ id: "QueryPage" });
export type QueryPage = Output<typeof queryPage>;

const found = {
  text: z.string().describe("The value, the keys of a list entry, or the line. Cut after 1,000 characters."),
  match: z
    .enum(["exact", "text", "inside", "covers"])
    .describe(
      "`text`: a part of it. `inside` the given prefix. `covers`: a prefix, VLAN list or port that contains what was given.",
    ),
};

export const searchResult = queryPage
  .pick({ revision: true, devices: true, answered: true, reads: true })
  .extend({
    kind: z.enum(["text", "address", "prefix"]).describe("How the text was read."),
    vlan: z.int().optional().describe("For a text such as `vlan 20`. Lists, ranges and ports with it match too."),
    total: z.int().describe("The number of matching nodes, including those beyond the limit."),
    rows: z.array(queryRow.pick({ device: true, path: true, owners: true }).extend(found)).describe("Closest first."),
    totalParameters: z.int(),
    parameters: z.array(z.object({ service: z.string(), parameter: z.string(), ...found })).describe("Closest first."),
    notes: z.array(deviceNote).describe("Devices that were not searched, were searched in part, or have drift."),
  })
  .meta({ id: "SearchResult" });
export type SearchResult = Output<typeof searchResult>;

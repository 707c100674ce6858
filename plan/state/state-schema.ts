/** State tables and their comparisons in the API and in snapshot files. */
import { z } from "zod";
import { VERDICTS } from "./state-change.ts";
import type { StateDiff, StateSnapshot } from "./snapshots.ts";
import type { StateReport } from "./state-report.ts";
import { PROTOCOLS, TABLE_NAMES } from "./tables.ts";

const table = z.enum(TABLE_NAMES);
const value = z.union([z.string(), z.number()]).describe("A status, or a number of prefixes or routes.");
const marker = z.literal(true).optional();
const named = { device: z.string(), name: z.string() };

const texts = z.array(z.string());

const prefixList = z
  .object({
    key: z.string(),
    groups: z.array(z.object({ protocol: z.string().optional(), port: z.string().optional(), prefixes: texts })),
    named: texts.optional().describe("The table is too large to list, so only these prefixes were looked up."),
  })
  .meta({ id: "PrefixList" });

const stateTable = z
  .object({
    name: table,
    rows: z.array(z.object({ key: z.string(), value, of: z.string().optional(), internal: marker })).optional(),
    problem: z.string().optional().describe("In place of `rows`: why the table is unknown."),
    lists: z.array(prefixList).optional().describe("The prefixes that the rows count."),
  })
  .meta({ id: "StateTable" });

export const stateSnapshot: z.ZodType<StateSnapshot> = z
  .object({
    snapshot: z.string(),
    devices: z.array(z.object({ ...named, time: z.string().optional(), tables: z.array(stateTable) })),
  })
  .meta({ id: "StateSnapshot" });

const comparison = {
  compared: z.array(table).describe("The compared tables that have rows."),
  notCompared: z.array(
    z.object({
      table,
      reason: z.string(),
      hadRows: marker,
      empty: marker.describe("Both reads succeeded without a row."),
    }),
  ),
  changes: z.array(
    z
      .object({
        table,
        key: z.string(),
        prefix: z.string().optional(),
        before: value.optional(),
        after: value.optional(),
        verdict: z.enum(VERDICTS),
        since: z.int().optional().describe("The second of the check from which each read has shown this loss."),
      })
      .meta({ id: "StateChange" }),
  ),
  counted: z.array(table).optional().describe("The tables in which a total decided in place of its prefixes."),
  moved: z.int().optional().describe("The number of prefixes that use another path."),
};

export const stateDiff: z.ZodType<StateDiff> = z
  .object({ from: z.string(), to: z.string(), devices: z.array(z.object({ ...named, ...comparison })) })
  .meta({ id: "StateDiff" });

export const stateReportSchema: z.ZodType<StateReport> = z
  .object({
    ...named,
    witness: marker,
    checked: marker.describe("A loss fails the plan."),
    isDefault: marker.describe("Nobody asked for the check by name."),
    reach: z
      .object({
        ports: texts,
        cuts: texts,
        filters: texts,
        severs: texts,
        announces: texts.exactOptional(),
        opens: texts.exactOptional(),
        removesVrfs: texts.exactOptional(),
        movesOverlay: z.literal(true).exactOptional(),
        stubsArea: z.literal(true).exactOptional(),
        movesRoutes: z.literal(true).exactOptional(),
      })
      .optional()
      .describe("What the change could harm, as in the plan's section."),
    keepsSessions: marker.describe("The transaction cannot reset a session or adjacency."),
    down: z.object({ interfaces: texts, sessions: texts }).optional().describe("The plan lists their loss."),
    peers: z.record(z.string(), z.string()).optional().describe("The ids of managed neighbors, by their addresses."),
    unchecked: texts.optional().describe("The neighbors that were not read, because the transaction has too many."),
    awaited: z
      .array(
        z.object({
          table: z.enum(PROTOCOLS),
          key: z.string(),
          seconds: z.number(),
          messages: z.object({ sent: z.number(), received: z.number() }).optional(),
        }),
      )
      .optional()
      .describe("The sessions and adjacencies that had not yet shown that they work."),
    failedReads: z.int().optional().describe("The number of the latest reads, in a row, that lacked a table."),
    excused: texts.optional().describe("The prefixes that came and went by themselves during the check."),
    except: texts.optional(),
    expectLoss: texts.optional().describe("The prefixes, peers and ports whose loss the request states."),
    expectGain: texts.optional().describe("The prefixes and peers whose new advertisements the request states."),
    suppliers: texts.optional().describe("Snapshots of the devices on which a stated peer or port supplies prefixes."),
    deleted: texts.optional().describe("The prefixes of the static routes and addresses that the plan deletes."),
    listed: z.string().optional().describe("The digest of the prefixes that the plan lists for all its devices."),
    prefixes: texts.optional().describe("They are compared even in a table that is too large to list."),
    tolerance: z.int().optional().describe("The percentage by which a count may fall."),
    isUndo: marker.describe("The plan undoes another, so an unreadable table does not stop it."),
    original: z.string().optional().describe("A snapshot of the device before the reverted plan."),
    before: z.string().optional().describe("A snapshot of the device."),
    after: z.string().optional().describe("A snapshot of the device."),
    ...comparison,
    omitted: z.int().optional().describe("The number of further changes."),
    repeated: marker.describe("It was compared again after the wait of a rollout."),
    undone: marker.describe("It was compared again after the change was undone."),
  })
  .meta({ id: "StateBeforeAndAfter" });

/** The tools that answer questions about desired configuration. */
import type { McpServer } from "@modelcontextprotocol/server";
import { z } from "zod";
import type { ApiClient } from "../../contract/api/client.ts";
import type { ImpactView } from "../../contract/api/impact/views.ts";
import type { DeviceNote, DeviceRead } from "../../contract/api/queries/views.ts";
import { groupBy } from "../../model/grouped.ts";
import { deviceRanges } from "../../plan/review/device-ranges.ts";
import { failedDevices, oldestRead } from "../../plan/text/read-ages.ts";
import { usageError } from "../cli-error.ts";
import { addTool, limit, name, paged, paging, path, selector, text } from "./tool.ts";

const NOT_LIVE = "This is desired state. No device was read.";
const LAST_READS = "This is running configuration as last read; data.oldestRead has the greatest age.";

const running = z.boolean().optional().describe("Use running configuration as last read, in place of desired state.");

export function addQueryTools(server: McpServer, api: ApiClient): void {
  addTool(server, "search", {
    description:
      "Find part of a line, an IP address or a prefix in desired configuration and service parameters. `vlan 20` also finds the ranges and ports with that VLAN. Start here to learn paths. Secrets are not searched.",
    input: z.strictObject({ text: text.max(200), devices: selector.optional(), running, limit }),
    run: async (input) => {
      const { notes, reads, ...found } = await api.call("GET /v1/search", { query: asQuery(input) });
      return {
        data: { ...found, ...readFacts(reads), notes: groupedNotes(notes) },
        totals: { rows: found.total, parameters: found.totalParameters },
        unknown: gaps(notes, reads),
      };
    },
  });

  addTool(server, "query", {
    description:
      "Read a path or a vendor-neutral resource kind on many devices, with owners and last changes. A list without keys means all its entries.",
    input: z.strictObject({
      devices: selector.default("*"),
      path: path.optional(),
      kind: text.optional().describe("In place of path: a resource kind such as Interface, ACL or BGPPeer."),
      where: text.optional().describe("A CEL condition, such as value.mtu > 1500."),
      groupBy: z.literal("value").optional().describe("Count the nodes with each value."),
      at: text.optional().describe("An earlier time, such as 2030-01-31T12:00:00Z."),
      running,
      cursor: text.optional().describe("The next of the previous result."),
      limit,
    }),
    run: async ({ devices, ...query }) => {
      const { notes, next, reads, ...page } = await api.call("GET /v1/query", {
        query: { ...asQuery(query), selector: devices },
      });
      return {
        data: { ...page, ...readFacts(reads), notes: groupedNotes(notes) },
        totals: { [page.groups === undefined ? "rows" : "groups"]: page.total },
        next,
        unknown: gaps(notes, reads),
      };
    },
  });

  addTool(server, "explain", {
    description:
      "Explain why configuration exists: the value, owners, author and approvers of each node at or below a path, and the history of the node at the path, newest first.",
    input: z.strictObject({ device: name, path: path.optional(), ...paging }),
    run: async ({ device, path: at, ...page }) => {
      const params = { device };
      const [{ sync, scope }, nodes, versions] = await Promise.all([
        api.call("GET /v1/devices/:device", { params }),
        api.call("GET /v1/devices/:device/blame", { params, query: { path: at } }),
        at === undefined ? undefined : api.call("GET /v1/devices/:device/history", { params, query: { path: at } }),
      ]);
      const { unmanaged = [], excludedModules = [] } = scope ?? {};
      return {
        ...paged(nodes, page, { sync, history: versions?.slice().reverse() }),
        unknown: [
          NOT_LIVE,
          sync.kind !== "in-sync" && "The device is not known to match desired state; see data.sync.",
          unmanaged.length + excludedModules.length > 0 &&
            "Unmanaged configuration is missing; show the device to see its scope.",
          versions?.some(({ kind }) => kind === "pruned") === true && "Older history was pruned.",
        ],
      };
    },
  });

  addTool(server, "impact", {
    description: "List what breaks without a data node (give device and path) or without a service (give service).",
    input: z.strictObject({ device: name.optional(), path: path.optional(), service: name.optional() }),
    run: async (subject) => {
      const data = await readImpact(api, subject);
      return { data, unknown: [NOT_LIVE, !data.complete && "More may be affected; see data.warnings."] };
    },
  });

  addTool(server, "compliance", {
    description:
      "Check the last read of each device against the compliance rules. The rows are the failed, unknown and waived results.",
    input: z.strictObject({
      devices: selector.optional(),
      rule: text.optional(),
      running: z.boolean().optional().describe("False checks desired state."),
      ...paging,
    }),
    run: async ({ devices, rule: only, running: isRunning, ...page }) => {
      const query = { selector: devices, rule: only, running: isRunning === false ? "false" : undefined } as const;
      const { rules, reads, ...report } = await api.call("GET /v1/compliance", { query });
      const rows = rules.flatMap(({ rule, results }) =>
        results
          .filter(({ result, violations }) => result === "fail" || result === "unknown" || violations.length > 0)
          .map((each) => ({ rule: rule.name, ...each })),
      );
      return {
        ...paged(rows, page, {
          ...report,
          ...readFacts(reads),
          rules: rules.map(({ rule, counts }) => ({ ...rule, counts })),
        }),
        unknown: [
          ...sourceNotes(reads),
          report.totals.pass + report.totals.fail === 0 && "No rule was evaluated on any device.",
          report.totals.unknown > 0 && "Some results are unknown. They are not passes.",
          report.drifted.length + (report.unverified?.length ?? 0) > 0 &&
            "The devices in data.drifted and data.unverified may not run the configuration that was checked. Repeat without running.",
        ],
      };
    },
  });
}

function readImpact(
  api: ApiClient,
  { device, path: at, service }: Partial<Record<"device" | "path" | "service", string | undefined>>,
): Promise<ImpactView> {
  if (service === undefined && device !== undefined && at !== undefined)
    return api.call("GET /v1/devices/:device/impact", { params: { device }, query: { path: at } });
  if (service !== undefined && (device ?? at) === undefined)
    return api.call("GET /v1/services/:service/impact", { params: { service } });
  throw usageError("give either device and path, or service");
}

function groupedNotes(notes: readonly DeviceNote[]): readonly object[] {
  return groupBy(notes, ({ reason, message }) => reason + message).map((group) => ({
    devices: deviceRanges(group.map(({ device }) => device)),
    reason: group[0].reason,
    message: group[0].message,
  }));
}

function asQuery<Input extends { readonly running?: boolean | undefined }>({
  running: isRunning,
  ...query
}: Input): Omit<Input, "running"> & { readonly running: "true" | undefined } {
  return { ...query, running: isRunning === true ? "true" : undefined };
}

function readFacts(reads: readonly DeviceRead[] | undefined): object {
  if (reads === undefined) return {};
  return { oldestRead: oldestRead(reads), readFailed: deviceRanges(failedDevices(reads)) || undefined };
}

function sourceNotes(reads: readonly DeviceRead[] | undefined): readonly (string | false)[] {
  if (reads === undefined) return [NOT_LIVE];
  return [LAST_READS, failedDevices(reads).length > 0 && "A later read failed on the devices in data.readFailed."];
}

function gaps(notes: readonly DeviceNote[], reads: readonly DeviceRead[] | undefined): readonly (string | false)[] {
  return [
    ...sourceNotes(reads),
    notes.some(({ reason }) => reason !== "drifted") && "Rows may be missing for some devices; see data.notes.",
    notes.some(({ reason }) => reason === "drifted") && "Some devices differ from desired state; see data.notes.",
  ];
}

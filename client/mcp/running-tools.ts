/** The tool that reads the versions of a running configuration. */
import type { McpServer } from "@modelcontextprotocol/server";
import { z } from "zod";
import type { ApiClient } from "../../contract/api/client.ts";
import { type Answer, addTool, name, paged, paging, path } from "./tool.ts";

const LAST_READ = "This is running configuration as it was read then. The device may have changed since.";
const MISSED = "A later read was not recorded; see data.missed.";

const version = z.int().min(1);

const input = z.strictObject({
  device: name,
  show: z.enum(["versions", "text", "diff"]),
  version: version.optional().describe("The default is the latest. Of versions: the newest one to list."),
  from: z
    .union([version, z.literal("desired")])
    .optional()
    .describe("Of a diff: the other side. The default is the version before."),
  path: path.optional().describe("Of a text: only this subtree."),
  ...paging,
});

export function addRunningTool(server: McpServer, api: ApiClient): void {
  addTool(server, "running", {
    description:
      "Read the recorded running configuration of a device: its versions with their authors, newest first, or the lines of one version's text or unified diff. Secrets are masked.",
    input,
    run: (request) => readRunning(api, request),
  });
}

async function readRunning(api: ApiClient, request: z.infer<typeof input>): Promise<Answer> {
  const { device, show, version: to, from, path: at, ...page } = request;
  const params = { device };
  switch (show) {
    case "versions": {
      const route = "GET /v1/devices/:device/running/versions";
      const { rows, total, ...state } = await api.call(route, { params, query: { to, limit: 1000 } });
      return {
        ...paged(rows, page, { ...state, kept: total }),
        unknown: [
          state.latest === undefined
            ? "The device was never read, so its running configuration is unknown."
            : LAST_READ,
          state.missed !== undefined && MISSED,
        ],
      };
    }
    case "text": {
      const query = { version: to, path: at };
      const { text, ...facts } = await api.call("GET /v1/devices/:device/running/config", { params, query });
      return {
        ...paged(linesOf(text), page, facts),
        unknown: [
          LAST_READ,
          facts.missed !== undefined && MISSED,
          facts.omitted.length > 0 && "The text lacks the nodes in data.omitted.",
        ],
      };
    }
    case "diff": {
      const { patch, ...facts } = await api.call("GET /v1/devices/:device/running/diff", {
        params,
        query: { from, to },
      });
      return { ...paged(linesOf(patch), page, facts), unknown: [LAST_READ] };
    }
  }
}

function linesOf(text: string): readonly string[] {
  return text === "" ? [] : text.replace(/\n$/u, "").split("\n");
}

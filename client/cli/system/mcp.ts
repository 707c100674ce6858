import type { Command } from "commander";
import { AGENT_NAME, AGENT_NAME_FORM } from "../../../contract/api/protocol.ts";
import { createApiClient } from "../../api-client.ts";
import { usageError } from "../../cli-error.ts";
import { type CliRun, addCommand, option } from "../command.ts";
import { ExitCode } from "../exit-code.ts";

export function addMcp(program: Command, cli: CliRun): void {
  addCommand<{ readonly name: string }>(program, cli, {
    usage: "mcp",
    summary:
      "Serve the Model Context Protocol on standard input and output. An agent can read and propose, not approve.",
    examples: ["tenure mcp", "tenure mcp --name helpdesk"],
    options: [option("--name <name>", "the agent's name in plans, history and the audit log").default("mcp")],
    run: async ({ session, options: { name: agent } }) => {
      if (!AGENT_NAME.test(agent)) throw usageError(`--name must be ${AGENT_NAME_FORM}`);
      const { dataFolder, actor, terminal } = session;
      // Loaded here, so that help and completion do not load the SDK.
      const { serveAgent } = await import("../../mcp/server.ts");
      if (terminal.ask !== undefined)
        session.remark("Waiting for MCP messages. Add this command to your agent's MCP settings; Ctrl-D ends it.");
      const api = createApiClient({ dataFolder, actor, agent, environment: terminal.environment });
      serveAgent(api, { onerror: ({ message }) => session.remark(`error: ${message}`) });
      return ExitCode.ok;
    },
  });
}

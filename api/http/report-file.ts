/** Sends a report as a file to save. */
import type { FastifyReply, FastifyRequest } from "fastify";
import { shownReply } from "../../server/integrations/agents/redact-reply.ts";
import type { ServerContext } from "../../server/inventory/server-context.ts";

type Format = "csv" | "html";

interface FileCall {
  readonly query: { readonly as: Format };
  readonly request: FastifyRequest;
  readonly reply: FastifyReply;
}

interface ReportFile<Report> extends Readonly<Record<Format, (report: Report) => string>> {
  /** Without the extension. */
  readonly name: string;
  readonly report: Report;
}

export async function reportFile<Report>(
  context: ServerContext,
  { query, request, reply }: FileCall,
  file: ReportFile<Report>,
): Promise<string> {
  // The hook that redacts replies does not see a text.
  const isAgent = request.caller?.agent !== undefined;
  const report = (await shownReply(context, isAgent, file.report, {})) as Report;
  reply.header("content-disposition", `attachment; filename="${file.name}.${query.as}"`);
  if (query.as === "html") reply.type("text/html; charset=utf-8");
  return file[query.as](report);
}

import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { AuditEntry } from "../../contract/api/identity/views.ts";
import type { AuditLog } from "../../graph/audit/audit-log.ts";
import { parseDuration } from "../../model/duration.ts";
import { legacyRoute } from "../http/route.ts";
import { readInstant } from "../../server/history/revision-query.ts";

const time = z.string().describe("A time with an offset, or a duration before now such as 24h").optional();

const auditQuery = z.object({
  actor: z.string().optional(),
  subject: z.string().optional(),
  action: z.string().describe("The start of an action, such as plan or plan.approve").optional(),
  result: z.enum(["ok", "refused", "failed"]).optional(),
  since: time,
  until: time,
  before: z.coerce.number().int().min(1).describe("For the next page: the last id of this one").optional(),
  limit: z.coerce.number().int().min(1).max(1000).default(100),
});

export function addAuditRoutes(app: FastifyInstance, audit: AuditLog): void {
  legacyRoute(app, "GET /v1/audit", {
    role: "viewer",
    summary: "List decisions and refusals, newest first",
    query: auditQuery,
    handle: async ({ query }): Promise<readonly AuditEntry[]> => {
      const matches = filterOf(query);
      const found: AuditEntry[] = [];
      for await (const entry of audit.before(query.before)) {
        if (matches(entry)) found.push(entry);
        if (found.length === query.limit) break;
      }
      return found;
    },
  });
}

function filterOf(query: z.infer<typeof auditQuery>): (entry: AuditEntry) => boolean {
  const [since, until] = [query.since, query.until].map(pastTime);
  return (entry) =>
    (["actor", "subject", "result"] as const).every(
      (field) => query[field] === undefined || query[field] === entry[field],
    ) &&
    entry.action.startsWith(query.action ?? "") &&
    (since === undefined || entry.time >= since) &&
    (until === undefined || entry.time <= until);
}

function pastTime(text: string | undefined): string | undefined {
  if (text === undefined) return undefined;
  const ago = parseDuration(text);
  return (ago === undefined ? readInstant(text) : new Date(Date.now() - ago)).toISOString();
}

import type { AuditQuery } from "../../../contract/api/identity/requests.ts";
import type { AuditEntry } from "../../../contract/api/identity/views.ts";
import type { AuditLog } from "../../../graph/audit/audit-log.ts";
import { parseDuration } from "../../../model/duration.ts";
import { readInstant } from "../read-instant.ts";

/** Newest first. */
export async function queryAudit(audit: AuditLog, query: AuditQuery): Promise<readonly AuditEntry[]> {
  const filter = { ...query, since: pastTime(query.since), until: pastTime(query.until) };
  const found: AuditEntry[] = [];
  for await (const entry of audit.before(query.before, filter)) {
    found.push(entry);
    if (found.length === query.limit) break;
  }
  return found;
}

function pastTime(text: string | undefined): string | undefined {
  if (text === undefined) return undefined;
  const ago = parseDuration(text);
  return (ago === undefined ? readInstant(text) : new Date(Date.now() - ago)).toISOString();
}
